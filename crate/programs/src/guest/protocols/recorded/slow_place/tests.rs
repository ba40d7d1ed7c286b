use super::SlowPlaceRun::{Paused, Shortened, Undelayed};
use super::SlowPlaceStep::{Count, RunShortened, RunUndelayed};
use super::TestEnding::{NoFailure, Race};
use super::TestHang::{BusyLoop, Deadlock, StuckCall, Timeout};
use super::{SlowPlaceRun, SlowPlaceRuns, SlowPlaceStep, TestEnding, TestHang};

const NO_AGREEMENT: &str = "one(7) failed to reach agreement";
const NO_LEADER: &str = "expected one leader, got none";

fn message(text: &str, at_ms: f64) -> TestEnding {
    TestEnding::Message { text: text.into(), at_ms: Some(at_ms) }
}

fn panic_in(file: &str, text: &str) -> TestEnding {
    TestEnding::Panic { text: text.into(), file: Some(file.into()) }
}

fn hang(cause: TestHang) -> TestEnding {
    TestEnding::Hang { cause, at_ms: 600_000.2, is_group_down: false }
}

fn hang_with_group_down(cause: TestHang) -> TestEnding {
    TestEnding::Hang { cause, at_ms: 600_000.2, is_group_down: true }
}

fn counts(run: SlowPlaceRun) -> SlowPlaceStep {
    Count { run, is_excused: false }
}

fn first_step(paused: TestEnding) -> SlowPlaceStep {
    SlowPlaceRuns { paused, shortened: None, undelayed: None }.next_step()
}

#[test]
fn a_wrong_result_counts_at_once() {
    for text in [
        "term 3 has 2 (>1) leaders",
        "apply error: server 2 apply out of order, expected index 10, got 12",
        "apply error: commit index=4 server=4 1024 != server=0 1030",
        "apply error: server 1 snapshot doesn't match m.SnapshotIndex",
        "committed values do not match: index 3, 101, 102",
        "committed values at index 3 do not match (101 != 102)",
        "snapshot decode error",
        "nil snapshot",
        "1 committed but no majority",
        "history is not linearizable",
        "get wrong value, key 3, wanted:",
        "Get(a): expected:",
        "0 missing element x 0 3 y in Append result x 0 2 y",
        "Put in minority completed with version = 3",
        "Get in minority completed",
        "Unreliable: Wrong number of puts: server 9 clnts &{4 4}",
        "7 appends in val != puts on server 9",
        "1: skipped puts 3 on server > 2 maybe",
    ] {
        assert_eq!(first_step(message(text, 20_000.0)), counts(Paused), "{text}");
    }
}

#[test]
fn a_message_that_a_delay_can_cause_needs_a_run_without_delays() {
    for text in [
        "Operations completed too slowly 41ms/op > 33.333333ms/op",
        "test took longer than 120 seconds",
        "Put did not complete",
        "expected 5 completions with one shard dead; got 4",
        "too many RPCs (61) for 10 entries",
        "logs were not trimmed (8100 > 8*1000)",
        "servers disagree on term",
        "term changed too often",
        "leader rejected Start()",
        "got index 3 but expected 2",
        "expected no leader among connected servers, but 1 claims to be leader",
        "Reliable: Wrong number of puts: server 9 clnts &{8 1}",
        "Dec's in minority completed; Submit returns {}",
        "Submit 7 in minority completed &{1}",
        "Get(1) returns (1, 2) != (1, 1)",
        "checkCounter: only 2 srvs have 5 instead of 3",
        "Put err ErrMaybe",
        "a deadline of the student's own",
        "",
    ] {
        assert_eq!(first_step(message(text, 20_000.0)), RunUndelayed, "{text}");
    }
}

#[test]
fn other_endings_have_their_first_step() {
    let nil = "panic: runtime error: invalid memory address or nil pointer dereference";
    for (ending, step) in [
        (NoFailure, counts(Paused)),
        (Race, counts(Paused)),
        (panic_in("/lab/src/raft1/raft.go", nil), counts(Paused)),
        (panic_in("/lab/src/kvraft1/server.go", nil), counts(Paused)),
        (panic_in("/tester1/src/raft/raft.go", nil), counts(Paused)),
        (panic_in("/lab/src/raft1/server.go", nil), RunUndelayed),
        (panic_in("C:\\lab\\src\\raft\\config.go", nil), RunUndelayed),
        (panic_in("/lab/src/tester1/group.go", nil), RunUndelayed),
        (panic_in("/lab/src/raft/raft.go", "panic: Lock held too long"), RunUndelayed),
        (TestEnding::Panic { text: nil.into(), file: None }, RunUndelayed),
        (hang(Deadlock), counts(Paused)),
        (hang(StuckCall), counts(Paused)),
        (hang(Timeout), RunShortened { until_ms: 600_001.0 }),
        (hang(BusyLoop), RunShortened { until_ms: 600_001.0 }),
        (hang_with_group_down(StuckCall), RunUndelayed),
        (hang_with_group_down(Timeout), RunUndelayed),
        (message(NO_AGREEMENT, 20_000.0), RunShortened { until_ms: 10_500.0 }),
        (message(NO_LEADER, 20_000.0), RunShortened { until_ms: 15_500.0 }),
        // Without retries, `one` gives up after 2 s.
        (message(NO_AGREEMENT, 3000.0), RunUndelayed),
        // To the runtime, 0 means that the pauses never end.
        (message(NO_AGREEMENT, 9500.0), RunUndelayed),
        (TestEnding::Message { text: NO_AGREEMENT.into(), at_ms: None }, RunUndelayed),
    ] {
        assert_eq!(first_step(ending.clone()), step, "{ending:?}");
    }
}

#[test]
fn a_stall_counts_only_if_it_outlasts_the_pauses() {
    let stall = || message(NO_AGREEMENT, 20_000.0);
    for (paused, shortened, step) in [
        (stall(), message("one(8) failed to reach agreement", 19_950.0), counts(Shortened)),
        (stall(), message("apply error: commit index=4", 11_000.0), counts(Shortened)),
        (stall(), message(NO_AGREEMENT, 12_000.0), RunUndelayed),
        (stall(), message("test took longer than 120 seconds", 130_000.0), RunUndelayed),
        (stall(), NoFailure, RunUndelayed),
        (hang(Timeout), hang(Timeout), counts(Shortened)),
        (hang(BusyLoop), hang(BusyLoop), counts(Shortened)),
        (hang(Timeout), hang_with_group_down(Timeout), RunUndelayed),
        (hang(Timeout), message("test took longer than 120 seconds", 700_000.0), RunUndelayed),
        (hang(BusyLoop), NoFailure, RunUndelayed),
    ] {
        let runs = SlowPlaceRuns { paused, shortened: Some(shortened), undelayed: None };
        assert_eq!(runs.next_step(), step, "{runs:?}");
    }
}

#[test]
fn the_run_without_delays_has_the_last_word() {
    for (undelayed, is_excused) in
        [(NoFailure, true), (message("late", 900.0), false), (hang(Timeout), false)]
    {
        let runs =
            SlowPlaceRuns { paused: message("late", 900.0), shortened: None, undelayed: Some(undelayed) };
        assert_eq!(runs.next_step(), Count { run: Undelayed, is_excused }, "{runs:?}");
    }
}
