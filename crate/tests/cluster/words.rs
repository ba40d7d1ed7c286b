//! The description of an event does not change later in the run.

use raft_playground::raft::{Event, Micros};
use raft_playground::sim::{Cluster, Record, RecordKind, Run, Scenario, Watcher, describe};

/// Every entry that was appended alone, with its description at that time.
#[derive(Default)]
struct Appends(Vec<(Record, String)>);

impl Watcher for Appends {
    fn see(&mut self, cluster: &Cluster, records: &[Record]) {
        let appends = records.iter().filter(
            |record| matches!(record.kind, RecordKind::Node(Event::Appended { first, last, .. }) if first == last),
        );
        self.0.extend(appends.map(|record| (*record, describe(record, cluster))));
    }
}

/// The caption under the stage, after each event that changes it.
#[derive(Default)]
struct Line(Vec<(Record, String)>);

impl Watcher for Line {
    fn see(&mut self, cluster: &Cluster, records: &[Record]) {
        for record in records {
            let outdated = self.0.last().is_some_and(|(shown, _)| record.outdates(|| Some(*shown)));
            if record.notable() || outdated {
                self.0.push((*record, describe(record, cluster)));
            }
        }
    }
}

#[test]
fn the_not_committed_line_is_replaced_once_the_entry_commits() {
    // §5.4.2: S1 comes back with an entry of term 1, which it commits with the first of its new term.
    let text = r#"{"replicas": 1, "disk": {"sync_ms": 20},
                   "actions": [{"at_ms": 1000, "do": "crash", "replica": "S1"},
                               {"at_ms": 1001, "do": "restart", "replica": "S1"}]}"#;
    let mut run = Run::new(&Scenario::read(text).expect("it reads"), Line::default());
    run.run_until(Micros::from_millis(3_000));
    let said: Vec<&str> = run.watcher.0.iter().map(|(_, words)| words.as_str()).collect();
    let held_back = "S1 does not commit entry 1 by counting copies: it is from the earlier term 1";
    let index = said.iter().position(|&words| words == held_back).expect("it is held back");
    assert_eq!(said[index + 1..], ["S1 commits up to entry 2"], "{said:#?}");
}

#[test]
fn a_partition_is_described_as_one_event_and_other_cuts_one_by_one() {
    let said = |links: &str| {
        let text =
            format!(r#"{{"replicas": 3, "actions": [{{"at_ms": 1, "do": "cut", "links": {links}}}]}}"#);
        let mut run = Run::new(&Scenario::read(&text).expect("it reads"), Line::default());
        run.run_until(Micros::from_millis(2));
        run.watcher.0.into_iter().map(|(_, words)| words).collect::<Vec<_>>()
    };
    let parted = r#"[["S1", "S2"], ["S1", "S3"], ["S2", "S1"], ["S3", "S1"]]"#;
    assert_eq!(said(parted), ["S1 is cut off from the rest"]);
    let one_way = r#"[["S1", "S2"], ["S1", "S3"]]"#;
    assert_eq!(said(one_way), ["The link from S1 to S2 is cut", "The link from S1 to S3 is cut"]);
    let one_link = r#"[["S1", "S2"], ["S2", "S1"]]"#;
    assert_eq!(said(one_link), ["The link between S1 and S2 is cut"]);
}

#[test]
fn an_entry_keeps_its_description_when_overwritten_or_lost_in_a_crash() {
    // §5.3: entries that a leader wrote without its majority are removed when it follows again.
    let overwritten = include_str!("../../scenarios/minority-leader.json");
    // §5.1: a crash loses what is not durable.
    let lost = r#"{ "replicas": 3, "disk": { "sync_ms": 30 }, "actions": [
        { "at_ms": 10, "do": "time_out", "replica": "S1" },
        { "at_ms": 500, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "1" },
        { "at_ms": 525, "do": "crash", "replica": "S1" }, { "at_ms": 526, "do": "crash", "replica": "S2" },
        { "at_ms": 527, "do": "crash", "replica": "S3" }] }"#;
    for text in [overwritten, lost] {
        tells_all_by_the_same_words(text);
    }
}

fn tells_all_by_the_same_words(text: &str) {
    let scenario = Scenario::read(text).expect("it reads");
    let mut run = Run::new(&scenario, Appends::default());
    while run.step() && run.cluster().now().0 < 6_000_000 {}
    let sentences: Vec<_> =
        run.watcher.0.iter().map(|(record, then)| (then, describe(record, run.cluster()))).collect();
    let is_held = |record: &Record| match record.kind {
        RecordKind::Node(Event::Appended { last, term, .. }) => {
            run.cluster().replicas().iter().any(|replica| replica.log().term_at(last) == Some(term))
        }
        _ => true,
    };
    assert!(!run.watcher.0.iter().all(|(record, _)| is_held(record)), "nothing is gone: {sentences:?}");
    for (then, now) in &sentences {
        assert_eq!(*then, now);
    }
}

/// Collects the descriptions of settings changes.
#[derive(Default)]
struct Changes(Vec<String>);

impl Watcher for Changes {
    fn see(&mut self, cluster: &Cluster, records: &[Record]) {
        let changes = records.iter().filter(|record| matches!(record.kind, RecordKind::Tuned { .. }));
        self.0.extend(changes.map(|record| describe(record, cluster)));
    }
}

/// The descriptions of these changes, made one millisecond apart in a cluster of five.
fn describe_changes(changes: &[&str]) -> Vec<String> {
    let actions: Vec<String> = (1..)
        .zip(changes)
        .map(|(at, change)| format!(r#"{{"at_ms": {at}, "do": "tune", {change}}}"#))
        .collect();
    let text = format!(r#"{{"actions": [{}]}}"#, actions.join(", "));
    let mut run = Run::new(&Scenario::read(&text).expect("it reads"), Changes::default());
    run.run_until(Micros::from_millis(100));
    run.watcher.0
}

#[test]
fn a_setting_change_shows_its_name_and_old_and_new_value() {
    for (change, expected) in [
        (r#""network": {"latency_ms": [80, 160.5]}"#, "One-way latency: 10–20 → 80–160.5 ms"),
        (r#""network": {"latency_ms": [7, 7]}"#, "One-way latency: 10–20 → 7 ms"),
        (r#""network": {"loss": 0.07}"#, "Loss: 0% → 7%"),
        (r#""network": {"duplication": 0.125}"#, "Duplication: 0% → 12.5%"),
        (r#""raft": {"election_timeout_ms": [1000, 2000]}"#, "Election timeout: 150–300 → 1000–2000 ms"),
        (r#""raft": {"heartbeat_ms": 100}"#, "Heartbeat interval: 50 → 100 ms"),
        (r#""raft": {"max_batch": 1}"#, "Max entries per AppendEntries: 64 → 1"),
        (r#""raft": {"window": 8}"#, "Max in-flight AppendEntries per follower: 4 → 8"),
        (r#""raft": {"resend_ms": 1.5}"#, "Resend unanswered messages after: a heartbeat → 1.5 ms"),
        (r#""raft": {"thrifty": true}"#, "Send new entries to a quorum first: off → on"),
        (r#""raft": {"commit_at_once": true}"#, "Announce commits at once: off → on"),
        (r#""raft": {"no_op": false}"#, "A new leader writes a no-op: on → off"),
        (r#""disk": {"sync_ms": 5}"#, "A write is durable after: 0 → 5 ms"),
        (r#""disk": {"sync_ms_of": {"S1": 2000}}"#, "A write is durable on S1 after: 0 → 2000 ms"),
        (r#""disk": {"sync_ms_of": {"S1": 0}}"#, "The disk of S1 has its own write time: 0 ms"),
        (r#""disk": {"blocks": true}"#, "A replica waits for its disk: off → on"),
        (r#""raft": {"pre_vote": true}"#, "PreVote: off → on"),
        (r#""raft": {"check_quorum": true}"#, "CheckQuorum: off → on"),
        (r#""raft": {"reads": "lease"}"#, "A get is answered: through the log → by lease"),
        (r#""asking": {"retry_ms": 400}"#, "Clients retry after: never → 400 ms"),
        (r#""asking": {"sessions": true}"#, "Sessions: off → on"),
        (r#""raft": {"snapshot_threshold": 100}"#, "Entries between snapshots: none → 100"),
        (r#""raft": {"snapshot_chunk": 512}"#, "Snapshot chunk size: 4096 → 512 bytes"),
        (r#""workload": {"rate": 20}"#, "Requests: 0 → 20 per second"),
        (r#""workload": {"gets": 0.9}"#, "Share of gets: 50% → 90%"),
    ] {
        assert_eq!(describe_changes(&[change]), [expected]);
    }
}

#[test]
fn simultaneous_setting_changes_are_reported_together_with_their_old_values() {
    assert_eq!(
        describe_changes(&[
            r#""raft": {"heartbeat_ms": 20, "pre_vote": true}, "network": {"loss": 0.1}"#,
            r#""raft": {"heartbeat_ms": 30, "pre_vote": true}"#,
            r#""raft": {"heartbeat_ms": 30}"#,
        ]),
        [
            "Loss: 0% → 10%; Heartbeat interval: 50 → 20 ms; PreVote: off → on",
            "Heartbeat interval: 20 → 30 ms",
            "No settings changed",
        ]
    );
}

#[test]
fn resetting_a_disks_write_time_is_reported() {
    let own = |sync| format!(r#""disk": {{"sync_ms_of": {{"S2": {sync}}}}}"#);
    let [first, again] =
        ["A write is durable on S2 after: 0 → 40 ms", "A write is durable on S2 after: 40 → 0 ms"];
    assert_eq!(describe_changes(&[&own("40"), &own("null")]), [first, again]);
    let [first, again] = [
        "The disk of S2 has its own write time: 0 ms",
        "The disk of S2 has the default write time again: 0 ms",
    ];
    assert_eq!(describe_changes(&[&own("0"), &own("null")]), [first, again]);
}

#[test]
fn a_write_time_for_all_disks_is_also_reported_for_disks_that_had_their_own() {
    assert_eq!(
        describe_changes(&[r#""disk": {"sync_ms_of": {"S2": 40, "S4": 5}}"#, r#""disk": {"sync_ms": 5}"#]),
        [
            "A write is durable on S2 after: 0 → 40 ms; A write is durable on S4 after: 0 → 5 ms",
            "A write is durable after: 0 → 5 ms; A write is durable on S2 after: 40 → 5 ms",
        ]
    );
}
