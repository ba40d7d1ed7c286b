//! Turns the declarations in `action.rs` into code: the reader and the writer of each action, its
//! TypeScript type, and the tables behind the reference, the schemas and the editor of exercises.

pub use super::action::{ACTIONS, CHOICES, HELP, TYPES};

/// How an action is written in scenario files.
#[derive(Clone, Copy, Debug)]
pub struct Declared {
    /// The value of "do".
    pub name: &'static str,
    /// Who may do it.
    pub by: By,
    /// Its other keys, in the order in which they are written.
    pub keys: &'static [Key],
}

/// Who may do an action.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum By {
    /// Any user; in an exercise, only if it allows the action.
    Anyone,
    /// Only a test of the course. No exercise can allow it.
    Grader,
}

/// How the editor of exercises offers an action.
#[derive(Clone, Copy, Debug)]
pub struct Choice {
    /// Its position in the list.
    pub place: u8,
    /// The label of its checkbox.
    pub label: &'static str,
    /// Whether the editor offers to limit it to some replicas.
    pub per_replica: bool,
}

/// A key of an action.
#[derive(Clone, Copy, Debug)]
pub struct Key {
    /// Its name.
    pub name: &'static str,
    /// The type of its value.
    pub holds: Argument,
    /// Whether the key is required.
    pub needed: bool,
}

/// The type of an action's argument.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Argument {
    /// A replica.
    Replica,
    /// Some replicas.
    Replicas,
    /// Groups of replicas.
    Groups,
    /// Links, each from one replica to another.
    Links,
    /// A client.
    Client,
    /// A replica, or "leader".
    Target,
    /// What a client asks for.
    Op,
    /// A key or a value of the store.
    Text,
    /// How a get is answered.
    Way,
    /// The number of a message.
    Message,
    /// A delay in ms. Negative means earlier.
    Delay,
    /// `true` or `false`.
    Flag,
    /// "voter" or "learner".
    Member,
    /// An object of settings, by its name.
    Settings,
}

impl Declared {
    /// Whether the action targets named replicas.
    #[must_use]
    pub fn names_replicas(&self) -> bool {
        use Argument::{Groups, Links, Replica, Replicas, Target};
        self.keys.iter().any(|key| matches!(key.holds, Replica | Replicas | Groups | Links | Target))
    }
}

macro_rules! declare {
    (@type Replica $key:ident) => { "string" };
    (@type Replicas $key:ident) => { "string[]" };
    (@type Groups $key:ident) => { "string[][]" };
    (@type Links $key:ident) => { "[string, string][]" };
    (@type Client $key:ident) => { "string" };
    (@type Target $key:ident) => { "string" };
    (@type Op $key:ident) => { playground_raft::op_names_type!() };
    (@type Text $key:ident) => { "string" };
    (@type Way $key:ident) => { "ReadWay" };
    (@type Message $key:ident) => { "number" };
    (@type Delay $key:ident) => { "number" };
    (@type Flag $key:ident) => { "boolean" };
    (@type Member $key:ident) => { "'voter' | 'learner'" };
    (@type Settings $key:ident) => { concat!("NonNullable<Tuning['", stringify!($key), "']>") };

    (@allowed Grader $name:ident) => { "" };
    (@allowed $by:ident $name:ident) => { concat!("\n  | '", stringify!($name), "'") };

    (@by Grader) => { By::Grader };
    (@by $by:ident) => { By::Anyone };

    (@choice Grader) => { None };
    (@choice Anyone $place:tt $label:tt) => { Some(Choice { place: $place, label: $label, per_replica: false }) };
    (@choice PerReplica $place:tt $label:tt) => { Some(Choice { place: $place, label: $label, per_replica: true }) };

    (@read $keys:ident $needed:tt $optional:tt $reader:ident) => { readers::$reader($keys)? };
    (@read $keys:ident [$($key:ident)*] [$($more:ident)*]) => {
        ($($keys.need(stringify!($key))?,)* $($keys.optional(stringify!($more))?,)*)
    };

    ($(
        $(#[doc = $help:literal])+
        $name:ident { $($key:ident: $holds:ident),* $(; $($more:ident: $of:ident),+)? } $(read_by $reader:ident)?
        for $by:ident $(($place:literal, $label:literal))?;
        $(($($values:tt)*) = $variant:ident $(($($tuple:tt)*))? $({ $($named:tt)* })?;)+
    )+) => {
        #[allow(unused_variables, reason = "each pattern serves all three functions, and not all need its fields")]
        impl Action {
            /// Its name in files.
            #[must_use]
            pub fn name(&self) -> &'static str {
                match self {
                    $($(Self::$variant $(($($tuple)*))? $({ $($named)* })? => stringify!($name),)+)+
                    Self::Host(_, fault) => fault.name(),
                    Self::Cluster(action) => action.name(),
                }
            }

            /// Reads the action of this name, if there is one.
            pub(crate) fn read(name: &str, keys: &mut Keys<'_, '_>) -> Result<Option<Self>, BadInput> {
                $(if name == stringify!($name) {
                    return Ok(Some(match declare!(@read keys [$($key)*] [$($($more)+)?] $($reader)?) {
                        $(($($values)*) => Self::$variant $(($($tuple)*))? $({ $($named)* })?,)+
                    }));
                })+
                Ok(None)
            }

            /// The names of its keys, and their values. The faults of hosts and the actions on the cluster have their own.
            pub(crate) fn arguments(&self) -> (&'static [&'static str], Box<dyn Values>) {
                let action = self.clone();
                $(let action = 'other: {
                    let values = match action {
                        $(Self::$variant $(($($tuple)*))? $({ $($named)* })? => ($($values)*),)+
                        other => break 'other other,
                    };
                    return (&[$(stringify!($key),)* $($(stringify!($more),)+)?], Box::new(values));
                };)+
                unreachable!("`name` compiles only if every other variant is declared")
            }
        }

        /// Every action, in the order of the reference.
        pub const ACTIONS: &[Declared] = &[$(Declared {
            name: stringify!($name),
            by: declare!(@by $by),
            keys: &[
                $(Key { name: stringify!($key), holds: Argument::$holds, needed: true },)*
                $($(Key { name: stringify!($more), holds: Argument::$of, needed: false },)+)?
            ],
        }),+];

        /// Each action's description in the reference.
        pub const HELP: &[&str] = &[$(concat!($($help),+)),+];

        /// How the editor offers each; `None` if no exercise can allow it.
        pub const CHOICES: &[Option<Choice>] = &[$(declare!(@choice $by $($place $label)?)),+];

        /// The TypeScript type of actions, and the names of those that exercises can allow.
        pub const TYPES: &str = concat!(
            "/** What a person, or a scenario, does to a run. In files it carries `at_ms`. */\nexport type Action =",
            $(
                "\n  /**", $($help,)+ " */\n  | { do: '", stringify!($name), "'",
                $("; ", stringify!($key), ": ", declare!(@type $holds $key),)*
                $($("; ", stringify!($more), "?: ", declare!(@type $of $more),)+)?
                " }",
            )+
            "\n  | HostFault\n  | ClusterAction;\n\n/** The actions that exercises can allow. */\nexport type ActionName =",
            $(declare!(@allowed $by $name),)+
            ";\n",
        );
    };
}

pub(crate) use declare;
