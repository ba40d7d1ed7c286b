//! What a search on a program is asked to do.

use serde::Deserialize;

use crate::protocols::AnyProtocol;
use crate::schedules::cases::{Case, FaultKind};
use crate::schedules::like::Like;

use super::sighting::BugKey;

#[derive(Clone, Debug, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct SearchPlan {
    pub protocol: AnyProtocol,
    pub faults: Vec<FaultKind>,
    /// Whether to leave restarts out for a program that does not read back what it wrote.
    #[serde(default)]
    pub probes: bool,
    pub seeds: u32,
    /// How many schedules to leave out, because an earlier search of the same code has tried them.
    #[serde(default)]
    pub skip: u32,
    /// The case that all schedules build, for a step of "Write Raft".
    #[serde(default)]
    pub aim: Option<Case>,
    /// Whether the search goes on after the first bug.
    #[serde(default)]
    pub all: bool,
    /// Whether the search goes on even if the program never elects a leader.
    #[serde(default)]
    pub exhaustive: bool,
    /// Rules, titles and functions whose bugs are not reported.
    #[serde(default)]
    pub ignore: Vec<String>,
    /// The bug of the stored schedule. The search then goes on past other bugs, until it meets this one.
    #[serde(default)]
    pub expects: Option<BugKey>,
    /// The name of a test of the course, on whose cluster, faults and load the search concentrates.
    #[serde(default)]
    pub like: Option<String>,
}

impl SearchPlan {
    /// Adjusts the protocol to the test that the plan names.
    ///
    /// # Errors
    /// Which tests are known.
    pub fn read_like(&mut self) -> Result<Option<Like>, String> {
        self.like.as_deref().map(|test| self.protocol.like(test)).transpose()
    }
}
