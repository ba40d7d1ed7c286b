//! What a run asks of a process, and what the process reports back. `web/debugger/runtimes/guest.ts` is the other side.

use serde::{Deserialize, Serialize};

use crate::raft::Micros;

/// What the driver has to do next. Processes are numbered from 0, replicas before clients. Times are in µs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "do", rename_all = "camelCase", rename_all_fields = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify), tsify(missing_as_null))]
pub enum ProcessCall {
    /// Lets a process work until it waits again. With a `seed` the process has to be started first.
    Step { process: u8, now: u64, datagram: Option<String>, seed: Option<u32> },
    /// With a slow disk the process also loses what it has written but not synced.
    Kill { process: u8, slow_disk: bool },
}

/// What a process did between two waits.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct ProcessStep {
    /// When it wants to go on, in µs; none or infinity if it only waits for datagrams.
    pub wake: Option<f64>,
    pub output: Vec<Output>,
    /// How much it has computed, as a share of what would count as stuck.
    pub work: Option<f64>,
}

impl ProcessStep {
    pub fn wake(&self) -> Micros {
        self.wake.filter(|at| !at.is_nan()).map_or(Micros::NEVER, |at| Micros(at as u64))
    }

    /// How many datagrams left before the first sync; none if the step has no sync.
    pub fn sent_before_sync(&self) -> Option<usize> {
        let sync = self.output.iter().position(|output| matches!(output, Output::Synced))?;
        Some(self.output[..sync].iter().filter(|output| matches!(output, Output::Send { .. })).count())
    }
}

/// One thing that a process did. Runtimes write it as a list: its type, then the fields in order.
#[derive(Clone, Debug, Deserialize)]
#[serde(tag = "type", rename_all = "kebab-case")]
pub enum Output {
    Send {
        datagram: String,
        #[serde(default)]
        place: Option<SourceLocation>,
    },
    /// What our own code inside the process has seen. The protocol's adapter reads it.
    Report {
        text: String,
    },
    Variables {
        changes: Vec<VariableChange>,
        /// The line that made these changes.
        #[serde(default)]
        place: Option<SourceLocation>,
    },
    Print {
        line: String,
        place: Option<SourceLocation>,
    },
    /// An error that the process survives, such as one that ends a single thread.
    Error(Failure),
    Exit(Failure),
    /// It never waits again.
    Stuck(Failure),
    /// After a restart it has read what an earlier process wrote.
    ReadsBack,
    /// The process has synced its disk. Only the first sync of a step is reported.
    Synced,
}

#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Failure {
    /// Continues a sentence that begins with the replica's name: "raises KeyError".
    pub text: String,
    pub place: Option<SourceLocation>,
    #[serde(default)]
    pub cause: Option<Cause>,
}

impl Failure {
    pub fn of(text: impl Into<String>) -> Self {
        Self { text: text.into(), place: None, cause: None }
    }
}

/// Causes of a failure that change the verdict or the advice.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum Cause {
    Memory,
    /// It reaches for the network, or for files that are not its own.
    Trespass,
    Python2,
    /// It was written for the CS 3700 protocol of 2021 and before.
    UnixSocket,
    /// The program needs what our runtime lacks, such as asyncio, standard input or a module.
    Unsupported,
    /// Our own code around the program has failed.
    Harness,
    /// The program's source has a syntax error.
    Syntax,
}

impl Cause {
    /// Whether the failure comes from where the program runs, so that it says nothing about the program's Raft.
    pub const fn is_ours(self) -> bool {
        !matches!(self, Self::Memory | Self::Syntax)
    }
}

/// A line of a program. It is usually shared in an `Rc`, since the rules keep one for each entry of a log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct SourceLocation {
    pub file: String,
    pub line: u32,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub function: Option<String>,
    /// The program's own lines that led here, innermost first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub callers: Vec<SourceLocation>,
}

/// How one variable changed. Values are texts, written as in the program's language.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify), tsify(missing_as_null))]
pub struct VariableChange {
    pub name: String,
    /// The value, or the type of a collection; none once the variable is gone.
    pub text: Option<String>,
    /// Only for collections: how many items there are now.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(target_arch = "wasm32", tsify(optional, type = "number"))]
    pub size: Option<usize>,
    /// The items that changed. An item without a text is removed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(target_arch = "wasm32", tsify(type = "[number | string, string | null][]"))]
    pub items: Vec<(Key, Option<String>)>,
    /// Whether `items` replaces all earlier ones.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub whole: bool,
}

/// An index in a list, or a key in a dictionary.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub enum Key {
    Index(usize),
    Name(String),
}
