//! What a replay is asked to observe, and what it reports. Times are in µs.

use serde::{Deserialize, Serialize};

use crate::engine::process::SourceLocation;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct RunFilter {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replica: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub from: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<u64>,
}

/// `replica`, `from` and `to` limit everything else. Both times are included.
#[derive(Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct ReplayWatch {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replica: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub from: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<u64>,
    /// Later steps do not count, even if they have the same time. Only for Python and JavaScript.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub last_step: Option<u64>,
    /// Asks for the indexes that are out of range in these sites. Go's panic already names them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub indexes: Vec<usize>,
    /// Asks for the tallies of these sites.
    pub count: Vec<usize>,
    /// Asks for the last passes through these sites.
    pub trace: Vec<usize>,
    /// Asks for the first passes of this step, through any site.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub step: Option<u64>,
    /// Asks for this variable's last writes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub variable: Option<String>,
    /// Asks for the replicas' states at this time.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub state_at: Option<u64>,
    /// Asks for the first sightings of this text.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub value: Option<String>,
    /// The limit for passes, for writes and for sightings.
    pub keep: usize,
}

impl ReplayWatch {
    pub(super) fn within(filter: &RunFilter) -> Self {
        Self { replica: filter.replica.clone(), from: filter.from, to: filter.to, ..Self::default() }
    }
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct ReplayFacts {
    pub tallies: Vec<SiteTally>,
    /// The sites that also ran where the replica is not known. A watch for one replica does not count those passes.
    pub unassigned: Vec<usize>,
    pub passes: Vec<SitePass>,
    pub writes: Vec<VariableWrite>,
    pub sightings: Vec<ValueSighting>,
    pub states: Vec<ProcessState>,
    pub indexes: Vec<BadIndex>,
    /// How the watched step failed, such as "raises KeyError (raft.py:12)".
    pub errors: Vec<String>,
    /// How many facts were beyond the watch's limit.
    pub dropped: u64,
    /// Sentences about what the runtime could not observe.
    pub notes: Vec<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct When {
    pub at: u64,
    /// The same in every replay of the run.
    pub step: u64,
    /// Empty for code that belongs to no replica.
    pub replica: String,
    /// The message that began the step.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
}

/// How often a site ran with one outcome. `when` and `values` describe the last time.
#[derive(Clone, Debug, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct SiteTally {
    pub site: usize,
    #[serde(default)]
    pub outcome: Option<bool>,
    pub count: u64,
    /// Whether this is a loop that has taken its items in random order.
    #[serde(default, rename = "isUnordered")]
    pub is_unordered: bool,
    /// Whether the count includes a pass through a condition that began before the watch's `from`.
    #[serde(default, rename = "beganEarlier")]
    pub began_earlier: bool,
    pub when: When,
    #[serde(default)]
    pub values: Vec<(String, String)>,
    /// The tests that were evaluated in that last pass.
    #[serde(default)]
    pub tests: Vec<SitePass>,
}

impl SiteTally {
    /// A statement's result, which is its last value, if that is true or false.
    pub(super) fn truth(&self) -> Option<bool> {
        self.values.last()?.1.to_lowercase().parse().ok()
    }
}

/// The last time that an index was out of range at one place in a site.
#[derive(Debug, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct BadIndex {
    pub site: usize,
    pub line: u32,
    pub step: u64,
    /// As written in the source.
    pub collection: String,
    pub index: String,
    pub length: u64,
}

/// One time that a site ran.
#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct SitePass {
    pub site: usize,
    #[serde(default)]
    pub outcome: Option<bool>,
    pub when: When,
    /// Names with their values, written as in the program's language.
    #[serde(default)]
    pub values: Vec<(String, String)>,
    /// How many of the program's calls were open.
    #[serde(default)]
    pub depth: usize,
    /// Marks a function's second pass, which has its results.
    #[serde(default)]
    pub is_return: bool,
    /// The passes through this site's tests. A runtime may instead list them before this pass.
    #[serde(default)]
    pub tests: Vec<SitePass>,
}

#[derive(Clone, Debug, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct VariableWrite {
    pub when: When,
    #[serde(default)]
    pub site: Option<usize>,
    pub name: String,
    #[serde(default)]
    pub before: Option<String>,
    pub value: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum SightingKind {
    Sent,
    Received,
    Entered,
    Left,
    /// The replica crashed while it had the value.
    Crashed,
}

#[derive(Clone, Debug, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct ValueSighting {
    pub when: When,
    #[serde(default)]
    pub site: Option<usize>,
    pub kind: SightingKind,
    /// A message's type, or a variable's name.
    pub holder: String,
    /// The other end of a message.
    #[serde(default)]
    pub peer: Option<String>,
    /// The message, or the item that has the value.
    #[serde(default)]
    pub text: Option<String>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct ProcessState {
    pub replica: String,
    #[serde(default)]
    pub is_down: bool,
    #[serde(default)]
    pub variables: Vec<(String, String)>,
    #[serde(default)]
    pub threads: Vec<WaitingThread>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WaitingThread {
    /// What it waits in, such as "chan receive".
    pub state: String,
    pub place: SourceLocation,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub since: Option<u64>,
}

impl ReplayFacts {
    /// Facts come from the process that runs a student's code, so their site numbers are not trusted.
    pub(super) fn without_unknown_sites(mut self, sites: usize) -> Self {
        self.tallies.retain(|tally| tally.site < sites && tally.count > 0);
        self.tallies.retain(|tally| tally.tests.iter().all(|test| test.site < sites));
        self.passes.retain(|pass| pass.site < sites && pass.tests.iter().all(|test| test.site < sites));
        self.indexes.retain(|index| index.site < sites);
        self.writes.retain(|write| write.site.is_none_or(|site| site < sites));
        self.sightings.retain(|sighting| sighting.site.is_none_or(|site| site < sites));
        self
    }
}
