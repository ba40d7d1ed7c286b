//! Turns the declarations in `declarations.rs` into code: the reader and the writer of each action, its TypeScript
//! type, and the tables behind the reference, the schemas and the editor of exercises.

/// What a run needs to know about a kind of action.
#[derive(Clone, Copy, Debug)]
pub struct Declared {
    /// The value of "do".
    pub name: &'static str,
    /// Whether an exercise can allow it.
    pub can_be_allowed: bool,
    /// Whether one of its keys names replicas, so that an exercise can limit it to some.
    pub names_replicas: bool,
    /// Whether it is a [`HostFault`](crate::scenario::HostFault).
    pub is_host_fault: bool,
}

/// What the manual, the schemas and the editor of exercises say about a kind of action.
#[cfg(test)]
pub(crate) struct Description {
    pub name: &'static str,
    pub help: &'static str,
    /// Its other keys, in the order in which they are written.
    pub keys: &'static [Key],
    /// `None` if no exercise can allow it.
    pub choice: Option<Choice>,
}

/// How the editor of exercises offers an action.
#[cfg(test)]
#[derive(Clone, Copy)]
pub(crate) struct Choice {
    /// Its position in the list.
    pub place: u8,
    /// The label of its checkbox.
    pub label: &'static str,
    /// Whether the editor offers to limit it to some replicas.
    pub per_replica: bool,
}

#[cfg(test)]
pub(crate) struct Key {
    pub name: &'static str,
    pub is_required: bool,
    pub schema: &'static str,
    pub example: &'static str,
}

macro_rules! declare {
    (@choice) => { None };
    (@choice Anyone $place:tt $label:tt) => { Some(Choice { place: $place, label: $label, per_replica: false }) };
    (@choice PerReplica $place:tt $label:tt) => { Some(Choice { place: $place, label: $label, per_replica: true }) };

    (@key $key:ident $holds:ident $is_required:literal) => {
        Key {
            name: stringify!($key),
            is_required: $is_required,
            schema: arguments::$holds::SCHEMA,
            example: arguments::$holds::EXAMPLE,
        }
    };

    (@if_allowed [] $then:expr, $otherwise:expr) => { $otherwise };
    (@if_allowed [$by:ident] $then:expr, $otherwise:expr) => { $then };

    (@if_of_host [Host $($rest:tt)*] $then:expr, $otherwise:expr) => { $then };
    (@if_of_host $variants:tt $then:expr, $otherwise:expr) => { $otherwise };

    (@read $keys:ident $required:tt $optional:tt $reader:ident) => { readers::$reader($keys)? };
    (@read $keys:ident [$($key:ident: $holds:ident)*] [$($more:ident: $of:ident $(= $default:expr)?;)*]) => {
        (
            $($keys.need::<arguments::$holds>(stringify!($key))?,)*
            $($keys.optional::<arguments::$of>(stringify!($more))?$(.unwrap_or($default))?,)*
        )
    };

    ($(
        $(#[doc = $help:literal])+
        $name:ident { $($key:ident: $holds:ident),* $(; $($more:ident: $of:ident $(= $default:expr)?),+)? }
        $(read_by $reader:ident)?
        $(for $by:ident ($place:literal, $label:literal);)?
        $(($($values:tt)*) = $variant:ident $(($($tuple:tt)*))? $({ $($named:tt)* })?;)+
    )+) => {
        #[allow(unused_variables, reason = "each pattern serves all three functions, and not all need its fields")]
        impl Action {
            /// Its name in files.
            #[must_use]
            pub fn name(&self) -> &'static str {
                match self {
                    $($(Self::$variant $(($($tuple)*))? $({ $($named)* })? => stringify!($name),)+)+
                }
            }

            /// Reads the action of this name, if there is one.
            pub(super) fn read(name: &str, keys: &mut Keys<'_, '_>) -> Result<Option<Self>, BadInput> {
                $(if name == stringify!($name) {
                    // With a function for each action, a first visit loads only the readers that it uses.
                    #[inline(never)]
                    fn read(keys: &mut Keys<'_, '_>) -> Result<Option<Action>, BadInput> {
                        let values = declare!(
                            @read keys [$($key: $holds)*] [$($($more: $of $(= $default)?;)+)?] $($reader)?
                        );
                        Ok(Some(match values {
                            $(($($values)*) => Action::$variant $(($($tuple)*))? $({ $($named)* })?,)+
                        }))
                    }
                    return read(keys);
                })+
                Ok(None)
            }

            /// The names of its keys, and their values.
            pub(super) fn arguments(&self) -> (&'static [&'static str], Box<dyn Values>) {
                let action = self.clone();
                $(let action = 'other: {
                    let values = match action {
                        $(Self::$variant $(($($tuple)*))? $({ $($named)* })? => ($($values)*),)+
                        other => break 'other other,
                    };
                    return (&[$(stringify!($key),)* $($(stringify!($more),)+)?], Box::new(values));
                };)+
                unreachable!("`name` compiles only if every variant is declared")
            }
        }

        /// Every action, in the order of the reference.
        pub const ACTIONS: &[Declared] = &[$(Declared {
            name: stringify!($name),
            can_be_allowed: declare!(@if_allowed [$($by)?] true, false),
            names_replicas: false
                $(| arguments::$holds::NAMES_REPLICAS)* $($(| arguments::$of::NAMES_REPLICAS)+)?,
            is_host_fault: declare!(@if_of_host [$($variant)+] true, false),
        }),+];

        #[cfg(test)]
        pub(crate) const DESCRIPTIONS: &[Description] = &[$(Description {
            name: stringify!($name),
            help: concat!($($help),+),
            keys: &[$(declare!(@key $key $holds true),)* $($(declare!(@key $more $of false),)+)?],
            choice: declare!(@choice $($by $place $label)?),
        }),+];

        /// The TypeScript type of actions, and the names of some kinds.
        pub const TYPES: &str = concat!(
            "/** What a person, or a scenario, does to a run. In files it carries `at_ms`. */\nexport type Action =",
            $(
                "\n  /**", $($help,)+ " */\n  | { do: '", stringify!($name), "'",
                $("; ", stringify!($key), ": ", typescript!($holds),)*
                $($("; ", stringify!($more), "?: ", typescript!($of),)+)?
                " }",
            )+
            ";\n\n/** The actions that exercises can allow. */\nexport type ActionName =",
            $(declare!(@if_allowed [$($by)?] concat!("\n  | '", stringify!($name), "'"), ""),)+
            ";\n\n/** The actions that hit a replica's host. */\nexport type HostFaultName =",
            $(declare!(@if_of_host [$($variant)+] concat!("\n  | '", stringify!($name), "'"), ""),)+
            ";\n",
        );
    };
}

pub(super) use declare;
