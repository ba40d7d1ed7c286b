//! What the lab's tests of the service do to a cluster, and what they print when they meet a bug.

use crate::raft::Micros;
use crate::report::findings::{BugReport, Severity};
use crate::report::title::Title;
use crate::rules::list::MonitorRule;
use crate::schedules::in_tests::{Symptom, Tester};

/// The tests split the servers into two groups.
pub const TESTER: Tester = Tester {
    name: "the lab's tests",
    max_loss: 0.1,
    longest_delay: Micros(27_000),
    restarts: true,
    makes_partition: |sizes| sizes.len() <= 2,
};

const NOT_LINEARIZABLE: &str = "history is not linearizable";
const TIMED_OUT: &str = "panic: test timed out";

pub fn symptom(bug: &BugReport, has_versions: bool) -> Symptom {
    let seen = bug.consequence.as_ref().unwrap_or(&bug.finding);
    let messages: &[&str] = match (seen.name, seen.rule) {
        (Title::Error, _) => &["panic: …", "fatal error: …", "exit status …"],
        (Title::TooSlow, _) => &["Operations completed too slowly"],
        (Title::NotTrimmed, _) => &["logs were not trimmed"],
        (Title::Deadlock | Title::Storm | Title::BusyLoop, _)
        | (_, Some(MonitorRule::Progress | MonitorRule::HandlerAnswers | MonitorRule::FindsLeader)) => {
            &[TIMED_OUT, "test took longer than 120 seconds"]
        }
        _ if has_versions => &[NOT_LINEARIZABLE, "Wrong number of puts"],
        (Title::WriteTwice | Title::RetryIsNew, _) => {
            &[NOT_LINEARIZABLE, "duplicate element … in Append result"]
        }
        (Title::WriteLost, _) => &[NOT_LINEARIZABLE, "missing element … in Append result"],
        _ => &[NOT_LINEARIZABLE, "get wrong value"],
    };
    // These tests only see what the clerks see.
    let is_rafts_own = seen.rule.is_none()
        && !matches!(seen.name, Title::Error | Title::TooSlow | Title::Deadlock | Title::Storm);
    let may_pass = bug.severity == Severity::Latent || seen.name == Title::NeedlessElections;
    Symptom { messages, is_noticed: !may_pass && !is_rafts_own }
}
