//! Faults that Raft's model leaves out: a process pauses, a clock is wrong, a disk loses what it has stored. They affect
//! the host, which gives a node its clock and its disk. The node itself does not know about them.
//!
//! Each fault is declared once. Its reader, writer, TypeScript type, reference and schema follow from that.
//!
//! A declaration reads:
//!
//! ```text
//! /// its description in scenarios.md
//! name_in_files => Variant {
//!     /// what the key holds
//!     field: Type = "key_in_files" from least to most,
//! };
//! ```
//!
//! Every fault has the key `replica`. Its other keys are optional numbers.

use crate::raft::LogIndex;

use super::BadInput;
use super::arguments::{Keys, Value};

/// The speed of a clock, in thousandths of the right speed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Rate(pub(crate) u32);

impl Rate {
    /// The speed of a clock that is right.
    pub const RIGHT: Self = Self(1_000);

    /// A rate in thousandths, limited to the range from 0.1 to 10 times the right speed.
    #[must_use]
    pub fn of_thousandths(thousandths: u32) -> Self {
        Self(thousandths.clamp(100, 10_000))
    }

    /// The rate as in files: 1 is right.
    #[must_use]
    pub fn factor(self) -> f64 {
        f64::from(self.0) / 1_000.0
    }
}

/// A fault in files.
#[cfg(test)]
pub(crate) struct Declared {
    pub name: &'static str,
    pub help: &'static str,
    /// Each optional key, with its least and its greatest value.
    pub keys: &'static [(&'static str, f64, f64)],
}

macro_rules! declare {
    ($(
        $(#[doc = $help:literal])+
        $name:ident => $variant:ident
        $({ $(#[doc = $about:literal] $field:ident: $type:ty = $key:literal from $least:literal to $most:literal,)+ })?;
    )+) => {
        /// What happens to the host of a replica.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum HostFault {
            $($(#[doc = $help])+ $variant $({ $(#[doc = $about] $field: Option<$type>,)+ })?,)+
        }

        impl HostFault {
            /// The names in files.
            pub const NAMES: &[&str] = &[$(stringify!($name)),+];

            /// Its name in files.
            #[must_use]
            pub const fn name(self) -> &'static str {
                match self {
                    $(Self::$variant { .. } => stringify!($name),)+
                }
            }

            /// Reads the fault of this name, if there is one.
            pub(crate) fn read(name: &str, keys: &mut Keys<'_, '_>) -> Result<Option<Self>, BadInput> {
                Ok(Some(match name {
                    $(stringify!($name) => Self::$variant $({ $($field: keys.optional($key)?,)+ })?,)+
                    _ => return Ok(None),
                }))
            }

            /// Its optional keys, and their values.
            pub(crate) fn arguments(&self) -> Vec<(&'static str, &dyn Value)> {
                match self {
                    $(Self::$variant $({ $($field,)+ })? => vec![$($(($key, $field)),+)?],)+
                }
            }
        }

        #[cfg(test)]
        pub(crate) const DECLARED: &[Declared] = &[$(Declared {
            name: stringify!($name),
            help: concat!($($help),+),
            keys: &[$($(($key, $least, $most)),+)?],
        }),+];

        /// The TypeScript type of these faults.
        pub const TYPES: &str = concat!(
            "/** What happens to the host of a replica. */\nexport type HostFault =",
            $(
                "\n  /**", $($help,)+ " */\n  | { do: '", stringify!($name), "'; replica: string",
                $($("; ", $key, "?: number",)+)?
                " }",
            )+
            ";\n",
        );
    };
}

declare! {
    /// the process stops and keeps its memory; messages to it wait
    pause => Pause;

    /// a paused process resumes. It reads the waiting requests of clients first, then the messages of replicas
    resume => Resume;

    /// the replica's clock runs at `rate` from now on, where 1 is normal speed. Its wall clock jumps ahead by
    /// `jump_ms`, or back if that is negative
    clock => Clock {
        /// The new speed of the clock.
        rate: Rate = "rate" from 0.1 to 10.0,
        /// How far the wall clock jumps, in microseconds.
        jump: i64 = "jump_ms" from -1e9 to 1e9,
    };

    /// the replica restarts with an empty disk
    wipe => Wipe;

    /// the stored entry at `index` is damaged, by default the last one, and the replica restarts
    corrupt => Corrupt {
        /// The entry.
        index: LogIndex = "index" from 1.0 to 9007199254740991.0,
    };

    /// the replica's disk is copied, for `restore`
    backup => Backup;

    /// the replica restarts from the last copy of its disk; without a `backup`, from the disk that it had at 0 ms
    restore => Restore;

    /// a removed replica restarts with an empty disk, and waits for `add`. It needs a leader that has committed the removal
    rejoin => Rejoin;
}
