//! Feeds a run whatever a program could send.

use crate::engine::process::{Failure, Key, Output, ProcessCall, ProcessStep, VariableChange};
use crate::engine::random::Bytes;
use crate::observe::variables::Meaning;
use crate::rules::conformance::Check;
use crate::run::adapter::Baseline;
use crate::schedules::cases::FaultKind;
use crate::schedules::protocol::Protocol;
use crate::schedules::trial::Purpose;

use super::adapter::Cs3700Adapter;
use super::ending::finding_of_schedule;
use super::layout::Layout;
use super::schedules::drawn;
use super::settings::Cs3700;

const TYPES: [&str; 12] = [
    "hello",
    "ok",
    "fail",
    "redirect",
    "get",
    "put",
    "RequestVote",
    "RequestVoteResponse",
    "AppendEntries",
    "AppendEntriesResponse",
    "vote",
    "",
];
const ADDRESSES: [&str; 10] = ["0000", "0001", "0002", "0004", "FFFF", "ffff", "0015", "001c", "0099", "é"];
const FIELDS: [&str; 13] = [
    "term",
    "lastLogIndex",
    "lastLogTerm",
    "prevLogIndex",
    "prevLogTerm",
    "leaderCommit",
    "matchIndex",
    "voteGranted",
    "success",
    "entries",
    "MID",
    "key",
    "value",
];
const VALUES: [&str; 18] = [
    "0",
    "1",
    "2",
    "3",
    "-1",
    "9007199254740991",
    "1e300",
    "0.5",
    "true",
    "false",
    "null",
    "[]",
    r#""0015-1""#,
    r#""x""#,
    r#"[{"term": 1, "op": "put", "value": "1"}]"#,
    r#"[{"term": 2}, {"term": 2}]"#,
    r#""\ud800""#,
    "NaN",
];
const VARIABLES: [&str; 6] = ["role", "term", "voted_for", "log", "commit_index", "x"];
const TEXTS: [&str; 11] =
    ["'leader'", "'follower'", "'0001'", "None", "0", "1", "-1", "7", "{'term': 1}", "(2, 'x', '1')", "é("];

impl Bytes<'_> {
    /// Mostly valid, since a run ends at its first finding.
    fn datagram(&mut self, src: &str) -> String {
        if self.below(64) == 63 {
            return (0..self.below(20)).map(|_| char::from(self.below(256) as u8)).collect();
        }
        let addresses = if self.below(16) == 15 { &ADDRESSES[..] } else { &ADDRESSES[..5] };
        let (dst, leader, name) = (self.pick(addresses), self.pick(addresses), self.pick(&TYPES));
        let usual = FIELDS[..7].iter().map(|field| format!(r#", "{field}": {}"#, self.pick(&VALUES[..3])));
        let usual: String = usual.collect();
        let odd: String = (0..self.below(4))
            .map(|_| format!(r#", "{}": {}"#, self.pick(&FIELDS), self.pick(&VALUES)))
            .collect();
        let head = format!(r#""src": "{src}", "dst": "{dst}", "leader": "{leader}", "type": "{name}""#);
        format!(r#"{{{head}, "voteGranted": true, "success": true, "entries": []{usual}{odd}}}"#)
    }

    fn change(&mut self) -> VariableChange {
        let items =
            (0..self.below(3)).map(|_| (Key::Index(self.below(5)), Some(self.pick(&TEXTS).into()))).collect();
        let size = [None, Some(0), Some(2), Some(usize::MAX)][self.below(4)];
        let (name, text) = (self.pick(&VARIABLES).into(), Some(self.pick(&TEXTS).into()));
        VariableChange { name, text, size, items, whole: self.below(2) == 0 }
    }

    fn step(&mut self, src: &str, now: u64) -> ProcessStep {
        let output = (0..self.below(4)).map(|_| match self.below(64) {
            0 => Output::Exit(Failure::of("exits")),
            1 => Output::Error(Failure::of("raises")),
            2..8 => Output::Print { line: String::new(), place: None },
            8..24 => Output::Variables { changes: vec![self.change()], place: None },
            _ => Output::Send { datagram: self.datagram(src), place: None },
        });
        let output = output.collect();
        let wakes = [now as f64 + 50_000.0, now as f64 + 400_000.0, f64::INFINITY, f64::NAN, -1.0, 1e300];
        ProcessStep { wake: Some(wakes[self.below(wakes.len())]), output, work: None }
    }
}

/// Runs a schedule in which the bytes decide every step of the program.
///
/// # Panics
/// Only if the run does.
pub fn program(mut bytes: Bytes<'_>) {
    let cs3700 = Cs3700::of_schedule(bytes.below(2) == 0, &Check::ALL);
    let schedule = drawn(bytes.below(256) as u64, cs3700.among_ours, &FaultKind::ALL);
    // Findings end neither a probe nor a baseline run, so the run also goes through the states that follow them.
    let mut plan = schedule.plan(if bytes.below(4) == 0 { Purpose::Baseline } else { Purpose::Probe });
    let variables =
        Meaning::ALL.into_iter().zip(["term", "role", "voted_for", "log", "commit_index"].map(String::from));
    let layout =
        Layout { variables: variables.collect(), leader: Some("'leader'".into()), ..Layout::default() };
    plan.setup.baseline = Some(Baseline::of(&layout));
    let mut trial = cs3700.trial(plan).expect("a drawn schedule is valid");
    while let Some(call) = trial.next().filter(|_| !bytes.is_empty()) {
        if let ProcessCall::Step { process, now, seed, .. } = call {
            let src = format!("{process:04X}");
            let mut step = bytes.step(&src, now);
            if seed.is_some() {
                let datagram =
                    format!(r#"{{"src": "{src}", "dst": "FFFF", "leader": "FFFF", "type": "hello"}}"#);
                step.output.insert(0, Output::Send { datagram, place: None });
            }
            trial.run.took(step);
        }
    }
    trial.outcome();
    let run = &trial.run;
    let graded = run
        .adapter_as::<Cs3700Adapter>()
        .expect("the run is the course's")
        .graded(&run.observer, run.has_exited);
    for finding in [graded.finding, finding_of_schedule(run)].into_iter().flatten() {
        assert!(!finding.report(&run.observer.names).text.is_empty());
    }
}
