//! Each invariant detects its violation. Where no fault can cause one, the test adds an impossible record or message to
//! a correct run.

use crate::raft::{
    Appended, Entries, Event, LogIndex, Message, Micros, NodeId, NodeSet, Progress, Round, Term,
};
use crate::sim::{Address, Body, Cluster, Record, RecordKind, Run, Scenario, Watcher};

use super::Invariant::{
    self, CommitOwnTerm, CommittedOnQuorum, LeaderAppendOnly, LeaderCompleteness, Monotone, Order,
    PersistBeforeSend, ReadFresh, VoteOnce,
};
use super::{Broken, Checker, Look, Violation};

const S1: NodeId = NodeId(0);
const S2: NodeId = NodeId(1);
const S3: NodeId = NodeId(2);

/// A harmless record, so that the checker looks at S1.
const TOUCHED: Record = Record {
    at: Micros::ZERO,
    subject: Some(Address::Replica(S1)),
    kind: RecordKind::TimedOut,
    message: None,
};

/// Three replicas on a 20 ms network, run for `millis`. `more` is the rest of the scenario as JSON.
fn run(more: &str, millis: u64) -> Run<Checker> {
    let raft = r#""raft": { "election_timeout_ms": [1500, 3000], "heartbeat_ms": 200 },"#;
    let raft = if more.contains(r#""raft""#) { "" } else { raft };
    let file = format!(r#"{{ "replicas": 3, "network": {{ "latency_ms": [20, 20] }}, {raft} {more} }}"#);
    let mut run = Run::new(&Scenario::read(&file).expect("it reads"), Checker::default());
    run.run_until(Micros::from_millis(millis));
    run
}

/// S1 leads term 1 and has replicated its no-op. Two later puts are only in its own log.
const STALE_TAIL: &str = r#""actions": [
    { "at_ms": 50, "do": "time_out", "replica": "S1" },
    { "at_ms": 400, "do": "isolate", "replica": "S1" },
    { "at_ms": 410, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "1" },
    { "at_ms": 420, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "2" },
    { "at_ms": 500, "do": "time_out", "replica": "S2" },
    { "at_ms": 600, "do": "crash", "replica": "S2" }
]"#;

/// The violations after adding `event` to a correct run.
fn added(run: &Run<Checker>, to: NodeId, event: Event) -> Vec<Violation> {
    recorded(run, to, RecordKind::Node(event))
}

fn recorded(run: &Run<Checker>, to: NodeId, kind: RecordKind) -> Vec<Violation> {
    let mut checker = run.watcher.clone();
    assert_eq!(checker.violation(), None, "the run itself breaks nothing");
    let record = Record { at: run.cluster().now(), subject: Some(to.into()), kind, message: None };
    checker.look_at(to, run.cluster(), &[record]);
    checker.violations().to_vec()
}

/// The violations after adding `message` to a correct run.
fn sent(run: &Run<Checker>, from: NodeId, to: NodeId, message: Message) -> Vec<Violation> {
    let mut checker = run.watcher.clone();
    assert_eq!(checker.violation(), None, "the run itself breaks nothing");
    let mut cluster: Cluster = run.cluster().clone();
    let now = cluster.now();
    cluster.transport_mut().send(
        now,
        Address::Replica(from),
        Address::Replica(to),
        None,
        Body::Raft(message),
    );
    checker.look_at(from, &cluster, &[]);
    checker.violations().to_vec()
}

fn names(violations: &[Violation]) -> Vec<Invariant> {
    violations.iter().map(|violation| violation.invariant).collect()
}

fn log(terms: &[u64], run: &Run<Checker>, id: NodeId) {
    let replica = run.cluster().replica(id).expect("it is there");
    let found: Vec<u64> = replica.log().from(LogIndex(1)).map(|entry| entry.term.0).collect();
    assert_eq!(found, terms, "the log of {id}");
}

#[test]
fn a_leader_that_removes_or_overwrites_an_entry_is_caught() {
    // §5.3, LeaderAppendOnly.
    let run = run(STALE_TAIL, 480);
    log(&[1, 1, 1], &run, S1);
    let (index, last, term) = (LogIndex(3), LogIndex(3), Term(1));
    for event in [
        Event::Truncated { from: index, last },
        Event::Appended { first: index, last, term },
        Event::Appended { first: LogIndex(1), last, term },
    ] {
        let [violation] = &added(&run, S1, event)[..] else { panic!("{event:?} breaks one invariant") };
        assert_eq!(
            (violation.invariant, &violation.replicas[..]),
            (LeaderAppendOnly, &[S1][..]),
            "{event:?}"
        );
    }
    assert_eq!(added(&run, S2, Event::Truncated { from: index, last }), [], "a follower may");
}

#[test]
fn a_leader_that_steps_down_on_its_own_may_truncate_afterwards() {
    // §5.3, LeaderAppendOnly: a leader also steps down through CheckQuorum, or when it is removed from the
    // configuration.
    let run = run(STALE_TAIL, 480);
    let truncated = RecordKind::Node(Event::Truncated { from: LogIndex(3), last: LogIndex(3) });
    for end in [
        Event::LostQuorum { term: Term(1), answered: NodeSet::default() },
        Event::Resigned { index: LogIndex(1), term: Term(1) },
    ] {
        let mut checker = run.watcher.clone();
        let record = |kind| Record { kind, ..TOUCHED };
        checker.look_at(S1, run.cluster(), &[record(RecordKind::Node(end)), record(truncated)]);
        assert_eq!(checker.violations(), [], "after {end:?}");
    }
}

#[test]
fn a_leader_whose_log_silently_gets_shorter_is_caught() {
    // §5.3, LeaderAppendOnly: a checker that has seen three entries is shown an earlier S1, with one entry.
    let mut later = run(STALE_TAIL, 480).watcher;
    later.look_at(S1, run(STALE_TAIL, 390).cluster(), &[TOUCHED]);
    let violation = later.violations().iter().find(|violation| violation.invariant == LeaderAppendOnly);
    assert_eq!(violation.expect("it is broken").index, Some(LogIndex(3)));
}

#[test]
fn a_second_durable_vote_in_a_term_is_caught() {
    // §5.2, VoteOnce.
    let run = run(STALE_TAIL, 390);
    let vote = |candidate| RecordKind::VoteDurable { term: Term(1), voted_for: Some(candidate) };
    assert_eq!(names(&recorded(&run, S2, vote(S3))), [VoteOnce], "it voted for S1");
    assert_eq!(recorded(&run, S2, vote(S1)), []);
}

#[test]
fn a_next_index_that_is_not_above_match_index_is_caught() {
    // Figure 2, Order: matchIndex < nextIndex.
    let run = run(STALE_TAIL, 390);
    let replica = run.cluster().replica(S1).expect("it is there");
    let mut seen = run.watcher.seen[S1.index()].clone();
    let look = Look { node: S1, replica, seen: &mut seen, cluster: run.cluster() };
    let mut known = Progress::new(LogIndex(3), Micros::ZERO);
    let mut broken = Broken::default();
    known.matched = LogIndex(3);
    Checker::learnt(&mut broken, &look, S2, &known);
    assert_eq!(broken.0, []);
    known.matched = LogIndex(4);
    Checker::learnt(&mut broken, &look, S2, &known);
    assert_eq!((names(&broken.0), &broken.0[0].replicas[..]), (vec![Order], &[S1, S2][..]));
}

#[test]
fn a_commit_without_a_durable_quorum_is_caught() {
    // §5.3, CommittedOnQuorum.
    let run = run(STALE_TAIL, 480);
    let violations = added(&run, S1, Event::Committed { index: LogIndex(3) });
    assert_eq!(names(&violations), [CommittedOnQuorum]);
    assert!(violations[0].text.ends_with("only on S1"), "{}", violations[0].text);
}

#[test]
fn a_leader_that_commits_an_entry_of_an_older_term_is_caught() {
    // §5.4.2, CommitOwnTerm.
    let run = run(STALE_TAIL, 590);
    log(&[1, 2], &run, S2);
    let violations = added(&run, S2, Event::Committed { index: LogIndex(1) });
    assert_eq!(names(&violations), [CommitOwnTerm]);
    assert_eq!(violations[0].index, Some(LogIndex(1)));
    assert_eq!(added(&run, S3, Event::Committed { index: LogIndex(1) }), [], "a follower may");
}

#[test]
fn a_commit_missing_from_a_later_leaders_log_is_caught_after_that_leader_crashed() {
    // §5.4, LeaderCompleteness.
    let run = run(STALE_TAIL, 700);
    log(&[1, 1, 1], &run, S1);
    assert!(run.cluster().replica(S2).is_some_and(|replica| replica.node().is_none()), "S2 is down");
    let violations = added(&run, S1, Event::Committed { index: LogIndex(3) });
    let found = violations.iter().find(|violation| violation.invariant == LeaderCompleteness);
    let violation = found.expect("it is broken");
    assert_eq!((&violation.replicas[..], violation.index), (&[S2][..], Some(LogIndex(3))));
    assert!(violation.text.contains("S2 leads term 2"), "{}", violation.text);
}

#[test]
fn a_commit_in_the_log_of_every_later_leader_is_fine() {
    // §5.4: S1 commits what it appended before it was cut off, and S2 was elected with that entry.
    let run = run(
        r#""actions": [
            { "at_ms": 50, "do": "time_out", "replica": "S1" },
            { "at_ms": 120, "do": "isolate", "replica": "S1" },
            { "at_ms": 150, "do": "time_out", "replica": "S2" },
            { "at_ms": 195, "do": "crash", "replica": "S2" }
        ]"#,
        300,
    );
    assert_eq!(added(&run, S1, Event::Committed { index: LogIndex(1) }), []);
}

#[test]
fn a_vote_or_acknowledgement_that_is_not_durable_is_caught() {
    // §5.1, PersistBeforeSend.
    let run = run(STALE_TAIL, 480);
    let term = Term(1);
    let round = Round::ZERO;
    let ack = |index| Message::AppendAnswer { term, outcome: Appended::Matched(LogIndex(index)), round };
    assert_eq!(names(&sent(&run, S2, S1, ack(2))), [PersistBeforeSend], "its disk ends at 1");
    assert_eq!(sent(&run, S2, S1, ack(1)), []);

    let vote = |granted| Message::Vote { term, granted };
    let promised = sent(&run, S2, S3, vote(true));
    assert!(names(&promised).contains(&PersistBeforeSend), "its disk has a vote for S1: {promised:?}");
    assert_eq!(sent(&run, S2, S1, vote(true)), []);
    assert_eq!(sent(&run, S2, S3, vote(false)), []);
}

#[test]
fn an_answer_in_a_term_that_is_not_durable_is_caught() {
    // §5.1, PersistBeforeSend: with a slow disk, S3 is in term 1 before its disk is.
    let run = run(
        r#""disk": { "sync_ms": 100 }, "actions": [{ "at_ms": 50, "do": "time_out", "replica": "S1" }]"#,
        200,
    );
    let refusal = Message::Vote { term: Term(1), granted: false };
    assert_eq!(names(&sent(&run, S3, S1, refusal)), [PersistBeforeSend]);
}

#[test]
fn a_leader_that_counts_its_own_copy_before_it_is_durable_is_caught() {
    // §5.3, PersistBeforeSend: with LeaderCountsItselfWhenDurable off, S1 sends its commit index with the next put.
    let run = run(
        r#""rules_off": ["LeaderCountsItselfWhenDurable"], "actions": [
            { "at_ms": 50, "do": "time_out", "replica": "S1" },
            { "at_ms": 300, "do": "isolate", "replica": "S3" },
            { "at_ms": 400, "do": "tune", "disk": { "sync_ms": 300 } },
            { "at_ms": 400, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "1" },
            { "at_ms": 430, "do": "tune", "disk": { "sync_ms": 0 } },
            { "at_ms": 470, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "2" }
        ]"#,
        500,
    );
    assert_eq!(names(run.watcher.violations()), [CommittedOnQuorum, PersistBeforeSend]);
}

#[test]
fn a_stale_get_through_the_log_is_caught() {
    // §8, ReadFresh: S1 is cut off with a get in its log while S2 commits three entries. S1 could only commit the get
    // if other invariants were violated too, so the test adds that record.
    let asked_at = |millis: u64| {
        let actions = format!(
            r#""actions": [
                {{ "at_ms": 50, "do": "time_out", "replica": "S1" }},
                {{ "at_ms": 400, "do": "isolate", "replica": "S1" }},
                {{ "at_ms": {millis}, "do": "request", "client": "C1", "to": "S1", "op": "get", "key": "x" }},
                {{ "at_ms": 500, "do": "time_out", "replica": "S2" }},
                {{ "at_ms": 600, "do": "request", "client": "C1", "to": "S2", "op": "put", "key": "x", "value": "1" }},
                {{ "at_ms": 600, "do": "request", "client": "C1", "to": "S2", "op": "put", "key": "x", "value": "2" }}
            ]"#
        );
        let run = run(&actions, 900);
        let violations = added(&run, S1, Event::Committed { index: LogIndex(2) });
        violations.into_iter().find(|violation| violation.invariant == ReadFresh)
    };
    let stale = asked_at(800).expect("it is broken");
    assert_eq!((&stale.replicas[..], stale.index), (&[S1][..], Some(LogIndex(4))));
    assert_eq!(stale.text, "S1 serves a read at entry 1, but entry 4 was committed before the read began");
    assert_eq!(asked_at(450), None, "then no more than entry 1 was committed");
}

#[test]
fn a_value_that_decreases_is_caught() {
    // Figure 2, Monotone: a checker that has seen the whole run is shown an earlier S1.
    let mut run = run(STALE_TAIL, 300);
    let before = run.cluster().clone();
    assert_eq!(before.active_replica(), Some(S1), "S1 hears an answer to its heartbeat, or sends one");
    run.run_until(Micros::from_millis(350));
    let mut later = run.watcher.clone();
    later.see(&before, &[]);
    assert_eq!(later.violation(), None, "nothing moved meanwhile");

    let earlier = self::run(STALE_TAIL, 50).cluster().clone();
    assert_eq!(earlier.active_replica(), Some(S1));
    later.see(&earlier, &[TOUCHED]);
    assert!(names(later.violations()).contains(&Monotone), "{:?}", later.violations());
}

#[test]
fn a_follower_that_truncates_committed_entries_is_caught() {
    // Figure 2, Order: the commit index would be beyond the end of the log.
    let run = run(STALE_TAIL, 390);
    let commit = run.cluster().replica(S2).and_then(|replica| Some(replica.node()?.commit_index()));
    assert_eq!(commit, Some(LogIndex(1)), "the heartbeat has told S2");
    let truncated = Event::Truncated { from: LogIndex(1), last: LogIndex(1) };
    assert_eq!(names(&added(&run, S2, truncated)), [Order]);
}

#[test]
fn a_message_with_a_later_term_than_its_senders_is_caught() {
    // §5.1, Order.
    let run = run(STALE_TAIL, 480);
    let message = Message::AppendEntries {
        term: Term(2),
        previous_index: LogIndex(1),
        previous_term: Term(1),
        entries: Entries::default(),
        commit: LogIndex(1),
        round: Some(Round::ZERO),
    };
    assert_eq!(names(&sent(&run, S1, S2, message)), [Order]);
}

#[test]
fn every_invariant_has_a_statement_and_a_source() {
    for invariant in Invariant::ALL {
        assert!(!invariant.statement().is_empty(), "{}", invariant.name());
        assert!(invariant.source().contains('§'), "{}", invariant.name());
    }
}

/// A client puts `value`, with S3 cut off or not.
fn put(value: &str, cut_off: bool) -> Run<Checker> {
    let cut = if cut_off { r#"{ "at_ms": 400, "do": "isolate", "replica": "S3" },"# } else { "" };
    run(
        &format!(
            r#""actions": [{{ "at_ms": 50, "do": "time_out", "replica": "S1" }}, {cut}
               {{ "at_ms": 410, "do": "request", "client": "C1", "to": "S1", "op": "put",
                 "key": "x", "value": "{value}" }}]"#
        ),
        900,
    )
}

#[test]
fn applying_a_command_other_than_the_committed_one_is_caught() {
    // §5.4.3, StateMachineSafety: a checker that saw x = 1 committed without S3 is shown the S3 of another run.
    for (value, broken) in [("1", false), ("2", true)] {
        let mut checker = put("1", true).watcher;
        checker.look_at(S3, put(value, false).cluster(), &[TOUCHED]);
        let found = names(checker.violations()).contains(&Invariant::StateMachineSafety);
        assert_eq!(found, broken, "S3 applied x = {value}");
    }
}

#[test]
fn compaction_keeps_the_ledgers_small() {
    let long = run(
        r#""clients": 2, "asking": { "sessions": true }, "workload": { "rate": 50, "gets": 0 },
           "raft": { "snapshot_threshold": 100 }"#,
        60_000,
    );
    let Checker { ledgers, broken, .. } = long.watcher;
    assert_eq!(broken.0, []);
    let mut committed = ledgers.committed;
    let (last, gone) = (committed.last().0, committed.forget_before(LogIndex::ZERO).0);
    assert!(last > 2_500 && last - gone < 700, "of {last} committed entries {gone} are forgotten");
}
