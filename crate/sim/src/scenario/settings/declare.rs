//! The macro that turns the rows of settings into tables. Everything else reads these tables.

/// Turns each row into a [`Row`](super::Row), its words and help, a field of [`SettingsChange`](super::SettingsChange),
/// and a [`Place`](super::Place).
macro_rules! declare {
    (@words) => { Words::NONE };
    (@words $label:literal $words:expr) => { $words.label($label) };

    (@place $structs:ident) => { Place::Nowhere };
    (@place $structs:ident $owner:ident) => { Place::from($structs.$owner) };
    (@place $structs:ident $owner:ident.$field:ident) => { Place::from(&mut $structs.$owner.$field) };
    (@place $structs:ident $owner:ident.$min:ident, $same:ident.$max:ident) => {
        Place::Range(&mut $structs.$owner.$min, &mut $structs.$same.$max)
    };

    (@type Flag) => { "boolean" };
    (@type Range) => { "[number, number]" };
    (@type Way) => { "ReadWay" };
    (@type Disks) => { "Record<string, number | null>" };
    (@type $number:ident) => { "number" };

    ($(
        #[doc = $about:literal]
        $section:ident $interface:ident {
            $(
                $(#[doc = $help:literal])+
                $key:ident $written:ident $kind:ident $(($($limit:expr),+))? at ($($($place:ident).+),*)
                $(=> $field:ident: $type:ty, $label:literal, $words:expr)?;
            )+
        }
    )+) => {
        /// How many settings there are.
        pub const COUNT: usize = [$($(stringify!($key)),+),+].len();

        /// The label and the notes of each.
        pub const WORDS: &[Words; COUNT] = &[$($(declare!(@words $($label $words)?)),+),+];

        /// Every setting, in the order of files.
        pub static ROWS: [Row; COUNT] = [$($(Row {
            section: stringify!($section),
            key: stringify!($key),
            kind: Kind::$kind $(($($limit),+))?,
        }),+),+];

        /// Whether the key of each is always written.
        pub const WRITTEN: &[Written; COUNT] = &[$($(Written::$written),+),+];

        /// The description of each in the reference.
        pub static HELP: [&str; COUNT] = [$($(concat!($($help),+)),+),+];

        /// Each section as a TypeScript interface.
        pub const TYPES: &str = concat!($(
            "/**", $about, " */\nexport interface ", stringify!($interface), " {\n",
            $("  /**", $($help,)+ " */\n  ", stringify!($key), ": ", declare!(@type $kind), ";\n",)+
            "}\n\n",
        )+);

        /// Settings to change. `None` keeps a setting as it is.
        #[derive(Clone, Debug, Default, PartialEq)]
        pub struct SettingsChange {
            $($($(
                #[doc = concat!($label, ": `", stringify!($section), ".", stringify!($key), "` of a scenario file.")]
                pub $field: Option<$type>,
            )?)+)+
            /// How long writes take on the disks of single replicas. These apply after `sync`; `None` gives a disk the
            /// common time again.
            pub sync_of: Vec<(NodeId, Option<Micros>)>,
        }

        impl Eq for SettingsChange {}

        impl SettingsChange {
            /// The value of each setting that changes, in the order of [`ROWS`].
            #[must_use]
            pub fn values(&self) -> Values {
                [$($(None $(.or(self.$field.map(SettingType::value)))?),+),+]
            }
        }

        impl From<Values> for SettingsChange {
            fn from(values: Values) -> Self {
                let mut change = Self::default();
                let mut values = values.into_iter();

                $($(
                    let _value = values.next().flatten();
                    $(change.$field = _value.and_then(SettingType::of);)?
                )+)+
                change
            }
        }

        impl<'a> SettingStructs<'a> {
            /// Where each setting's value is stored, in the order of [`ROWS`].
            pub fn places(self) -> Places<'a> {
                let structs = self;
                [$($(declare!(@place structs $($($place).+),*)),+),+]
            }
        }
    };
}
