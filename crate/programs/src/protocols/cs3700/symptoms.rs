//! What the CS 3700 tests do to a cluster, and what its grader prints when they meet a bug.

use crate::report::findings::{BugReport, Severity};
use crate::report::title::Title;
use crate::rules::list::MonitorRule;
use crate::schedules::in_tests::{Symptom, Tester};
use crate::schedules::schedule::SCHEDULE_HOP;

/// The tests split the cluster into two sides, and never delay a datagram.
pub const TESTER: Tester = Tester {
    name: "the course's tests",
    max_loss: 0.3,
    longest_delay: SCHEDULE_HOP,
    restarts: false,
    makes_partition: |sizes| sizes.len() <= 2,
};

/// The grader counts malformed datagrams under this message too.
const INCORRECT: &str = ">0 incorrect responses to get()";
const UNANSWERED: &str = "insufficient … requests answered";
const FAILURES: &str = "Total Failures and Unanswered Requests: …, No credit";

pub fn symptom(bug: &BugReport) -> Symptom {
    let seen = bug.consequence.as_ref().unwrap_or(&bug.finding);
    let noticed = |messages: &'static [&'static str]| Symptom { messages, is_noticed: true };
    match seen.name {
        Title::StaleRead
        | Title::LostPut
        | Title::WrongAnswer
        | Title::Linearizability
        | Title::IncorrectDatagram => noticed(&[INCORRECT]),
        // An error may end only one thread, or the replica may hang.
        Title::Error => noticed(&[">0 replicas died unexpectedly", UNANSWERED]),
        Title::Storm => noticed(&["Total Messages Between Replicas: …, No credit", UNANSWERED]),
        // A few lost requests only cost a tier, and only in some tests.
        Title::NoAnswer | Title::NeedlessElections => Symptom { messages: &[FAILURES], is_noticed: false },
        _ if seen.rule == Some(MonitorRule::Progress) => noticed(&[UNANSWERED, FAILURES]),
        _ if bug.consequence.is_none() && bug.severity == Severity::Visible => noticed(&[]),
        // The grader only sees the answers to its clients, and neither leaders nor logs.
        _ => Symptom { messages: &[INCORRECT], is_noticed: false },
    }
}
