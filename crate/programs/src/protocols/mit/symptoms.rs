//! What the lab's tests do to a cluster, and what they print when they meet a bug.

use crate::raft::Micros;
use crate::report::findings::{BugReport, Severity};
use crate::report::title::Title;
use crate::rules::bugs::StallKind;
use crate::rules::list::MonitorRule;
use crate::schedules::in_tests::{Symptom, Tester};

use super::profile::LabPart;

/// The tests only disconnect single peers, so at most one group can talk.
pub const TESTER: Tester = Tester {
    name: "the lab's tests",
    max_loss: 0.1,
    longest_delay: Micros(27_000),
    restarts: true,
    makes_partition: |sizes| sizes.iter().filter(|&&size| size > 1).count() <= 1,
};

const TWO_LEADERS: &str = "term … has 2 (>1) leaders";
const OTHER_COMMAND: &str = "apply error: commit index=… server=… != server=…";
const OUT_OF_ORDER: &str = "apply error: server … apply out of order";
pub const NO_LEADER: &str = "expected one leader, got none";
pub const NO_AGREEMENT: &str = "one(…) failed to reach agreement";

pub fn symptom(bug: &BugReport, part: LabPart) -> Symptom {
    let seen = bug.consequence.as_ref().unwrap_or(&bug.finding);
    let noticed = |messages: &'static [&'static str]| Symptom { messages, is_noticed: true };
    let possible = |messages: &'static [&'static str]| Symptom { messages, is_noticed: false };
    match seen.name {
        Title::TwoLeaders if part == LabPart::A => noticed(&[TWO_LEADERS]),
        // Only some tests ask who leads. The others see what two leaders do to the log.
        Title::TwoLeaders => noticed(&[TWO_LEADERS, OTHER_COMMAND]),
        Title::ApplyOutOfOrder => noticed(&[OUT_OF_ORDER]),
        // If all peers apply the same wrong command, the test waits in vain for the right one.
        Title::ApplyDiffers if bug.consequence.is_none() => noticed(&[OTHER_COMMAND, NO_AGREEMENT]),
        Title::ApplyDiffers | Title::CommittedEntryDiffers => noticed(&[OTHER_COMMAND]),
        Title::CommittedEntryLost => noticed(&[OTHER_COMMAND, NO_AGREEMENT]),
        Title::WrongSnapshot => {
            noticed(&["snapshot doesn't match m.SnapshotIndex", "snapshot decode error", "nil snapshot"])
        }
        Title::SnapshotLost => possible(&[OUT_OF_ORDER, "nil snapshot"]),
        // The tests wait for the Raft's lock in `GetState` or `Start`, until `go test` gives up.
        Title::Deadlock => noticed(&["panic: test timed out", NO_AGREEMENT]),
        Title::Storm => noticed(&["too many RPCs", NO_AGREEMENT]),
        Title::Error => noticed(&["panic: …", "fatal error: …", "exit status …"]),
        // Go preempts such a loop, so it only costs the tests processor time, unless it holds the lock.
        Title::BusyLoop => possible(&[NO_AGREEMENT, "panic: test timed out"]),
        Title::NeedlessElections => possible(&["term changed too often", NO_AGREEMENT]),
        // Most tests start another command sooner or later, which hides this.
        Title::LateApply => possible(&[NO_AGREEMENT]),
        _ if seen.rule == Some(MonitorRule::Progress) && part == LabPart::A => {
            noticed(&[NO_LEADER, "servers disagree on term"])
        }
        _ if bug.stall.is_some_and(StallKind::has_leader) => noticed(&[NO_AGREEMENT]),
        _ if seen.rule == Some(MonitorRule::Progress) => noticed(&[NO_AGREEMENT, NO_LEADER]),
        _ if bug.severity != Severity::Latent => noticed(&[]),
        _ if part == LabPart::A => possible(&[TWO_LEADERS]),
        Title::TwoVotes
        | Title::NoMajority
        | Title::TermFalls
        | Title::TermForgotten
        | Title::VoteForgotten => possible(&[TWO_LEADERS, OTHER_COMMAND]),
        _ => possible(&[OTHER_COMMAND, NO_AGREEMENT]),
    }
}
