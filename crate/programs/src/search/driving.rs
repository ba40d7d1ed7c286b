//! Tries to drive a broken rule to a consequence. Right after the finding, each possible majority has to go on alone, so
//! that a wrong log or vote gets to decide an election.

use crate::engine::action::{Action, TimedAction};
use crate::raft::{Micros, NodeId};
use crate::report::findings::BugReport;
use crate::schedules::cases::FaultKind;
use crate::schedules::trial::TrialOutcome;
use crate::sim;

use super::candidate::Candidate;
use super::sighting::{BugKey, Sighting};

/// When the network splits, in µs after the finding: at once, or after the messages of that step have arrived.
const SPLITS_AFTER: [u64; 2] = [1, 30_000];

/// When the new leader gets commands and when the network heals, in µs after the split.
const COMMANDS_AFTER: [u64; 2] = [1_500_000, 2_500_000];
const HEALS_AFTER: u64 = 3_000_000;

/// A later finding leaves no room for more faults in its run, in µs.
const LATEST: u64 = 30_000_000;

/// No schedule has values this high.
const FIRST_VALUE: u32 = 90_001;

pub struct Driving {
    pub sighting: Sighting,
    /// Whether the runs are traced, to check that the bug stays in its function.
    pub traces: bool,
    pub attempts: Vec<Candidate>,
}

impl Driving {
    /// Has no attempts unless `faults` allows cuts.
    pub fn new(sighting: Sighting, traces: bool, faults: &[FaultKind]) -> Self {
        let (candidate, at) = (&sighting.candidate, sighting.bug.finding.at);
        let replicas = candidate.schedule.replicas;
        let minorities =
            (0..1_u32 << replicas).filter(|set| set.count_ones() == u32::from((replicas - 1) / 2));
        let attempts = SPLITS_AFTER
            .into_iter()
            .filter(|_| faults.contains(&FaultKind::Cuts) && at <= LATEST)
            .flat_map(|delay| minorities.clone().map(move |minority| split(candidate, at + delay, minority)))
            .collect();
        Self { sighting, traces, attempts }
    }

    /// When the faults of every attempt are over.
    pub const fn end(&self) -> Micros {
        Micros(self.sighting.bug.finding.at + SPLITS_AFTER[1] + HEALS_AFTER)
    }

    /// The same bug with a consequence, and its place among that run's bugs.
    pub fn success<'a>(&self, outcome: &'a TrialOutcome) -> Option<(usize, &'a BugReport)> {
        let key = BugKey::of(&self.sighting.bug.finding);
        outcome.bugs.iter().enumerate().find(|(_, bug)| key.fits(&bug.finding) && bug.consequence.is_some())
    }

    /// The sighting of the `nth` attempt if that one has succeeded, and otherwise the original.
    pub fn best(mut self, last: Option<(usize, &TrialOutcome)>) -> Sighting {
        let Some((nth, (order, bug))) = last.and_then(|(nth, outcome)| Some((nth, self.success(outcome)?)))
        else {
            return self.sighting;
        };
        Sighting { candidate: self.attempts.swap_remove(nth), bug: bug.clone(), is_later: order > 0 }
    }
}

/// The schedule up to `at`, and then a split. `minority` has a bit for each replica of the smaller side.
fn split(original: &Candidate, at: u64, minority: u32) -> Candidate {
    let mut attempt = original.clone();
    let script = &mut attempt.schedule.script;
    // A Raft that only elects gets no commands.
    let has_commands = script.iter().any(|timed| {
        matches!(timed.action, Action::Puts { .. } | Action::Scenario(sim::Action::Request { .. }))
    });
    script.retain(|timed| timed.at.0 < at);
    let (few, most): (Vec<_>, Vec<_>) =
        (0..original.schedule.replicas).map(NodeId).partition(|id| minority & (1 << id.0) != 0);
    let mut add = |after: u64, action: Action| script.push(TimedAction { at: Micros(at + after), action });
    add(0, sim::Action::HealAll.into());
    add(0, sim::Action::Partition(vec![few, most.clone()]).into());
    let commands = COMMANDS_AFTER.into_iter().flat_map(|after| most.iter().map(move |&to| (after, to)));
    for ((after, to), first) in commands.zip(FIRST_VALUE..).filter(|_| has_commands) {
        add(after, Action::Puts { to, key: "x".into(), first, count: 1 });
    }
    add(HEALS_AFTER, sim::Action::HealAll.into());
    attempt.protocol.end_faults(at + HEALS_AFTER);
    attempt
}
