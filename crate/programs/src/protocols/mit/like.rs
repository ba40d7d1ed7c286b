//! The lab's tests by name, and schedules like theirs.

use crate::engine::action::{Action, TimedAction};
use crate::engine::random::Random;
use crate::raft::{Micros, NodeId, NodeSet};
use crate::report::words::list;
use crate::schedules::cases::{Case, FaultKind};
use crate::schedules::like::Like;
use crate::schedules::schedule::Schedule;
use crate::sim::{self, Target};

use super::network::LabNetwork::{self, Lossy, Reordering};
use super::profile::LabPart::{self, A, B, C, D};
use super::schedules::{Drawn, FAULTS_END_MS, command, fitting_cases};

/// The tests with the same faults. All of them disconnect peers.
pub struct Group {
    pub part: LabPart,
    pub network: Option<LabNetwork>,
    restarts: bool,
    /// Each name without "Test" and the part, and its number of peers. Seven count as five.
    tests: &'static [(&'static str, u8)],
}

#[rustfmt::skip]
const GROUPS: [Group; 8] = [
    Group { part: A, network: None, restarts: false, tests: &[("InitialElection", 3), ("ReElection", 3), ("ManyElections", 5)] },
    Group { part: B, network: None, restarts: false, tests: &[
        ("BasicAgree", 3), ("RPCBytes", 3), ("FollowerFailure", 3), ("LeaderFailure", 3), ("FailAgree", 3),
        ("FailNoAgree", 5), ("ConcurrentStarts", 3), ("Rejoin", 3), ("Backup", 5), ("Count", 3),
    ] },
    Group { part: C, network: None, restarts: true, tests: &[
        ("Persist1", 3), ("Persist2", 5), ("Persist3", 3), ("Figure8", 5), ("ReliableChurn", 5),
    ] },
    Group { part: C, network: Some(Lossy), restarts: false, tests: &[("UnreliableAgree", 5)] },
    Group { part: C, network: Some(Reordering), restarts: false, tests: &[("Figure8Unreliable", 5)] },
    Group { part: C, network: Some(Lossy), restarts: true, tests: &[("UnreliableChurn", 5)] },
    Group { part: D, network: None, restarts: true, tests: &[("SnapshotBasic", 3), ("SnapshotInstall", 3), ("SnapshotInstallCrash", 3)] },
    Group { part: D, network: Some(Lossy), restarts: true, tests: &[
        ("SnapshotInstallUnreliable", 3), ("SnapshotInstallUnCrash", 3), ("SnapshotAllCrash", 3), ("SnapshotInit", 3),
    ] },
];

pub const SNAPSHOT_EVERY: u8 = 10;

#[derive(Clone, Copy)]
pub struct Test {
    pub name: &'static str,
    pub group: &'static Group,
    peers: u8,
}

fn all_tests() -> impl Iterator<Item = Test> {
    GROUPS.iter().flat_map(|group| group.tests.iter().map(move |&(name, peers)| Test { name, group, peers }))
}

impl Test {
    /// The lab's number differs from year to year, and some courses have no suffix.
    pub fn named(given: &str) -> Result<Self, String> {
        let lower = given.trim().to_ascii_lowercase();
        let name =
            ["testfor2023test", "test"].iter().find_map(|start| lower.strip_prefix(start)).unwrap_or(&lower);
        let fits = |test: &Self| {
            let suffix = name.strip_prefix(&test.name.to_ascii_lowercase()).map(str::as_bytes);
            matches!(suffix, Some([] | [b'0'..=b'9', b'a'..=b'd']))
        };
        all_tests().find(fits).ok_or_else(|| {
            let known = list(all_tests().map(|test| format!("Test{}", test.name)));
            format!(
                "the lab has no such test. Its tests are {known}, each with or without a suffix such as 3B"
            )
        })
    }

    pub fn like(self) -> Like {
        let Group { part, network, restarts, .. } = *self.group;
        let faults = [
            (FaultKind::Restarts, restarts, "restarts"),
            (FaultKind::Cuts, true, "disconnects"),
            (FaultKind::Loss, network.is_some(), "lost messages"),
            (FaultKind::Delay, network == Some(Reordering), "late replies"),
        ];
        let faults = faults.iter().filter(|(_, is_on, _)| *is_on);
        let load = match part {
            A => "no commands",
            B | C => "bursts of commands",
            D => "snapshots",
        };
        Like {
            test: format!("Test{}", self.name),
            faults: faults.clone().map(|&(kind, ..)| kind).collect(),
            about: format!("{} peers, {}", self.peers, list(faults.map(|&(.., words)| words).chain([load]))),
        }
    }

    /// Targeted schedules have no unreliable network, since a lost message would keep them from their case.
    pub fn nth(self, nth: usize) -> (Drawn, Option<LabNetwork>) {
        let needs_five = |case: &Case| matches!(case, Case::LateVoteRequest | Case::LateResponses);
        let cases =
            fitting_cases(self.group.part).into_iter().filter(|case| self.peers == 5 || !needs_five(case));
        if let Some((case, seed)) = self.like().case(nth, cases) {
            let snapshot_every = if self.group.part == D { 3 } else { 0 };
            return (Drawn { schedule: Schedule::targeted(seed, self.peers, case), snapshot_every }, None);
        }
        let mut random = Random::new(nth as u64);
        let snapshot_every = if self.group.part == D { random.pick(&[SNAPSHOT_EVERY, 5]) } else { 0 };
        let mut script = self.faults(&mut random);
        script.extend(self.commands(&mut random));
        script.sort_by_cached_key(|timed| timed.at);
        (
            Drawn { schedule: Schedule::new(nth as u64, self.peers, script), snapshot_every },
            self.group.network,
        )
    }

    fn faults(self, random: &mut Random) -> Vec<TimedAction> {
        let (all, gap) = (NodeSet::first(self.peers), random.pick(&[600, 1_200, 2_400]));
        let (mut script, mut ms) = (Vec::new(), 700 + random.below(gap));
        while ms < FAULTS_END_MS {
            let mut add = |ms: u64, action| script.push(timed(ms.min(FAULTS_END_MS), action));
            let mut peers = Vec::from_iter(all.iter());
            peers.sort_by_cached_key(|_| random.bits());
            // Now and then no majority is left.
            let max = usize::from(self.peers / 2);
            peers.truncate(random.pick(&[0, 1, max, max, max, max + 1]));
            if self.group.restarts && random.below(2) == 0 {
                let back = ms + random.pick(&[10, 10, 200, 1_200]);
                peers.iter().for_each(|&id| add(ms, sim::Action::Crash(id)));
                peers.iter().for_each(|&id| add(back, sim::Action::Restart(id)));
            } else {
                add(ms, sim::Action::HealAll);
                peers.iter().for_each(|&id| add(ms, sim::Action::Isolate(id)));
            }
            ms += 1 + random.below(gap);
        }
        script
    }

    fn commands(self, random: &mut Random) -> Vec<TimedAction> {
        let (mut script, mut ms, mut first) = (Vec::new(), 600, 1);
        while self.group.part > A && ms < FAULTS_END_MS {
            // The tests also call `Start` on a leader that is disconnected.
            let (to, count) = (NodeId(random.below(self.peers.into()) as u8), random.pick(&[1, 3, 8]));
            script.push(timed(ms, command(Target::Leader, first.into())));
            script.push(timed(ms, Action::Puts { to, key: "x".into(), first: first + 1, count }));
            (ms, first) = (ms + 1 + random.below(500), first + 1 + count);
        }
        script
    }
}

fn timed(ms: u64, action: impl Into<Action>) -> TimedAction {
    TimedAction { at: Micros::from_millis(ms), action: action.into() }
}

#[cfg(test)]
mod tests {
    use super::super::symptoms::TESTER;
    use super::*;

    #[test]
    fn a_name_may_have_any_suffix_of_a_year() {
        for (given, name) in [
            ("TestFigure8Unreliable3C", "Figure8Unreliable"),
            ("TestFigure82C", "Figure8"),
            ("TestPersist13C", "Persist1"),
            ("TestPersist3", "Persist3"),
            (" snapshotinstall2d", "SnapshotInstall"),
            ("TestFor2023TestLeaderFailure2B", "LeaderFailure"),
        ] {
            assert_eq!(Test::named(given).unwrap().name, name);
        }
        for given in ["", "Test", "TestPersist3C", "TestBackup3Bx", "crash-3", "Täst"] {
            assert!(Test::named(given).is_err_and(|why| why.contains("TestBackup, TestCount")), "{given}");
        }
    }

    #[test]
    fn random_schedules_do_only_what_the_tests_do() {
        for (test, nth) in all_tests().flat_map(|test| (0..12).map(move |nth| (test, nth))) {
            let schedule = test.nth(nth).0.schedule;
            let restarts =
                |timed: &TimedAction| matches!(timed.action, Action::Scenario(sim::Action::Restart(_)));
            assert!(TESTER.differences(&schedule).is_empty(), "{} {nth}", test.name);
            assert!(test.group.restarts || !schedule.script.iter().any(restarts), "{} {nth}", test.name);
        }
    }
}
