//! How the tests of a course would show a bug, and whether its schedule keeps to a network like theirs.

use std::collections::BTreeSet;

use serde::Serialize;

use crate::engine::action::Action;
use crate::engine::client_action::ClientAction;
use crate::raft::{Micros, NodeId, NodeSet};
use crate::report::words::list;
use crate::sim::{self, Scenario};

use super::schedule::Schedule;

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct InTests {
    /// A test that fails by this bug prints one of these. "…" stands for a value.
    pub messages: Vec<String>,
    /// Whether a test would notice what went wrong in this very run.
    pub noticed: bool,
    /// Whether the schedule has no differences.
    pub reproduced: bool,
    pub differences: Vec<Difference>,
    /// All of that in sentences.
    pub text: String,
}

const NOT_REPRODUCED: &str = "We have not reproduced it on a network like theirs: this schedule";

impl InTests {
    /// Another schedule has shown the same bug without any difference.
    pub fn note_milder_run(&mut self) {
        let reproduced = "We also reproduced it on a network like theirs, though the schedule shown here";
        self.text = self.text.replace(NOT_REPRODUCED, reproduced);
    }
}

/// What a schedule does, and the tests do not.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum Difference {
    Repetition,
    Loss,
    Delay,
    PartialCut,
    Partition,
    Restarts,
    UnputKeys,
    AmongOurs,
    SlowService,
    LateRequest,
    SmallState,
    UnevenSnapshots,
    Pauses,
}

impl Difference {
    const fn clause(self) -> &'static str {
        match self {
            Self::Repetition => "repeats messages",
            Self::SlowService => "slows the service down",
            Self::LateRequest => {
                "delivers a clerk's request after its Call has failed, which the lab's network never does"
            }
            Self::SmallState => "has a smaller maxraftstate than 1000",
            Self::UnevenSnapshots => "lets each service take its snapshots at other indexes",
            Self::Loss => "loses more messages",
            Self::Delay => "delays messages in another way",
            Self::PartialCut => "cuts single links",
            Self::Partition => "splits the cluster in another way",
            Self::Restarts => "restarts a replica",
            Self::Pauses => "pauses a replica",
            Self::UnputKeys => "may get a key that nobody has put",
            Self::AmongOurs => "has our replicas as peers",
        }
    }
}

/// What the tests print. Without `is_noticed`, only a worse run would make them print it.
pub struct Symptom {
    pub messages: &'static [&'static str],
    pub is_noticed: bool,
}

/// The most that any test of a course does to a cluster.
pub struct Tester {
    /// "the lab's tests"
    pub name: &'static str,
    pub max_loss: f64,
    pub longest_delay: Micros,
    pub restarts: bool,
    /// Whether the tests make a partition with these sizes of groups.
    pub makes_partition: fn(&[usize]) -> bool,
}

impl Tester {
    pub fn differences(&self, schedule: &Schedule) -> BTreeSet<Difference> {
        let (all, mut found) = (NodeSet::first(schedule.replicas), BTreeSet::new());
        let mut links = sim::Network::new(Scenario::default().network, 0);
        // Links that change at one time never exist in between.
        for moment in schedule.script.chunk_by(|one, other| one.at == other.at) {
            for timed in moment {
                match &timed.action {
                    Action::Scenario(sim::Action::Host(..)) => found.extend([Difference::Pauses]),
                    Action::Hold(_) | Action::Scenario(sim::Action::Message(_, sim::Handling::Delay(_))) => {
                        found.extend([Difference::Delay]);
                    }
                    Action::Scenario(sim::Action::Message(_, sim::Handling::Duplicate)) => {
                        found.extend([Difference::Repetition]);
                    }
                    Action::Client(ClientAction::HoldRequest(_)) => found.extend([Difference::LateRequest]),
                    Action::ConnectOnly { center, with } => {
                        let stays_up = |one: NodeId, other| one == *center && with.contains(&other);
                        let cut =
                            all.links().filter(|&(from, to)| !stays_up(from, to) && !stays_up(to, from));
                        links.change_links(&sim::Action::HealAll, all);
                        links.change_links(&sim::Action::Cut(cut.collect()), all);
                    }
                    Action::Scenario(sim::Action::Tune(change)) => {
                        let is_slow = change.latency.is_some_and(|(_, max)| max > self.longest_delay);
                        found.extend(is_slow.then_some(Difference::Delay));
                        found.extend((change.loss > Some(self.max_loss)).then_some(Difference::Loss));
                        found.extend((change.duplication > Some(0.0)).then_some(Difference::Repetition));
                    }
                    Action::Scenario(sim::Action::Restart(_)) if !self.restarts => {
                        found.extend([Difference::Restarts]);
                    }
                    Action::Scenario(
                        action @ (sim::Action::Isolate(_)
                        | sim::Action::Partition(_)
                        | sim::Action::Cut(_)
                        | sim::Action::Heal(_)
                        | sim::Action::HealAll),
                    ) => {
                        links.change_links(action, all);
                    }
                    _ => {}
                }
            }
            found.extend(self.difference_in(&links, all));
        }
        found
    }

    fn difference_in(&self, links: &sim::Network, all: NodeSet) -> Option<Difference> {
        let reached = |from: NodeId| -> NodeSet {
            all.iter().filter(|&to| to == from || !links.is_cut((from, to))).collect()
        };
        if all.iter().any(|one| reached(one).iter().any(|other| reached(other) != reached(one))) {
            return Some(Difference::PartialCut);
        }
        let firsts = all.iter().filter(|&id| reached(id).iter().next() == Some(id));
        let sizes = Vec::from_iter(firsts.map(|id| reached(id).len()));
        (!(self.makes_partition)(&sizes)).then_some(Difference::Partition)
    }

    pub fn describe(&self, symptom: &Symptom, differences: BTreeSet<Difference>) -> InTests {
        let (name, quoted) = (self.name, symptom.messages.iter().map(|message| format!("\"{message}\"")));
        let quoted = Vec::from_iter(quoted).join(" or ");
        let shown = match symptom {
            Symptom { messages: [], .. } => format!("We know of no message by which {name} would show it."),
            Symptom { is_noticed: true, .. } => format!("If {name} meet this bug, they print {quoted}."),
            _ => format!(
                "We did not see this bug alone do anything that {name} check. If it does, they may print {quoted}."
            ),
        };
        let network = if differences.is_empty() {
            "We reproduced it on a network like theirs.".into()
        } else {
            let clauses = list(differences.iter().map(|difference| difference.clause()));
            format!("{NOT_REPRODUCED} {clauses}.")
        };
        InTests {
            messages: symptom.messages.iter().map(|&message| message.into()).collect(),
            noticed: symptom.is_noticed,
            reproduced: differences.is_empty(),
            differences: differences.into_iter().collect(),
            text: format!("{shown} {network}"),
        }
    }
}
