//! Each breach, beside the nearest case that is none. The checked replica is 0000, one of five.

use std::rc::Rc;

use serde_json::{Value, json};

use crate::protocols::cs3700::adapter::Cs3700Adapter;
use crate::raft::{Micros, NodeId};
use crate::run::adapter::Adapter;
use crate::schedules::schedule::empty_test;

use super::{Breach, Check, Conformance, Position};

/// Among the messages that a step sends, the moment of its sync.
const SYNC: Value = Value::Null;

/// Only this helper knows how a run calls the check.
struct Replica {
    check: Conformance,
    adapter: Cs3700Adapter,
    now: Micros,
}

impl Replica {
    fn with(checks: &[Check]) -> Self {
        let adapter = Cs3700Adapter::new(&empty_test(5), 1).unwrap();
        Self { check: Conformance::new(NodeId(0), adapter.names.all(), checks), adapter, now: Micros::ZERO }
    }

    /// Fills in the replica's address and leader where a message has none. "client" stands for a client's address.
    fn try_step(&mut self, received: Option<Value>, sent: &[Value]) -> Option<Breach> {
        let names = &self.adapter.names;
        let head = json!({ "src": "0000", "dst": "0000", "leader": self.check.leader.map_or("FFFF", |id| names.of(id)) });
        let read = |message: &Value| {
            let text = with(head.clone(), message.clone()).to_string();
            self.adapter.read(&text.replace("client", &names.clients[0]))
        };
        let messages: Vec<_> = sent.iter().filter(|one| **one != SYNC).map(read).map(Rc::new).collect();
        let sync = sent.iter().position(|one| *one == SYNC);
        self.check.step(self.now, received.map(|message| read(&message)).as_ref(), &messages, sync, names)
    }

    fn wait(&mut self, ms: u64) -> Option<Breach> {
        self.now = self.now.after(Micros::from_millis(ms));
        self.check.wait(self.now)
    }

    fn restarted(mut self) -> Self {
        self.check.restart(self.now);
        self
    }

    fn gets(mut self, received: Value, sent: &[Value]) -> Option<Breach> {
        self.try_step(Some(received), sent)
    }

    fn sends(mut self, sent: &[Value]) -> Option<Breach> {
        self.try_step(None, sent)
    }

    /// A step on the way to a case, which must be no breach.
    #[track_caller]
    fn after(mut self, received: impl Into<Option<Value>>, sent: &[Value]) -> Self {
        assert_eq!(self.try_step(received.into(), sent), None);
        self
    }

    #[track_caller]
    fn after_ms(mut self, ms: u64) -> Self {
        assert_eq!(self.wait(ms), None);
        self
    }
}

fn with(mut message: Value, fields: Value) -> Value {
    let Value::Object(fields) = fields else { panic!("{fields} is no object") };
    message.as_object_mut().unwrap().extend(fields);
    message
}

fn from(peer: u8, message: Value) -> Value {
    with(message, json!({ "src": format!("000{peer}") }))
}

fn to(peer: u8, message: Value) -> Value {
    with(message, json!({ "dst": format!("000{peer}") }))
}

fn to_all(message: Value) -> Value {
    with(message, json!({ "dst": "FFFF" }))
}

const fn at(index: i64, term: i64) -> Position {
    Position { term, index }
}

fn ask(term: i64, last: Position) -> Value {
    json!({ "type": "RequestVote", "term": term, "lastLogIndex": last.index, "lastLogTerm": last.term })
}

fn vote(term: i64, granted: bool) -> Value {
    json!({ "type": "RequestVoteResponse", "term": term, "voteGranted": granted })
}

fn append(term: i64, after: Position, entries: &[Value], commit: i64) -> Value {
    json!({
        "type": "AppendEntries", "term": term, "leaderId": "0000", "prevLogIndex": after.index, "prevLogTerm": after.term,
        "entries": entries, "leaderCommit": commit,
    })
}

fn accept(term: i64, matched: i64, hint: i64) -> Value {
    json!({ "type": "AppendEntriesResponse", "term": term, "success": true, "matchIndex": matched, "rejectHint": hint })
}

fn refuse(term: i64) -> Value {
    with(accept(term, 0, 0), json!({ "success": false }))
}

fn no_op(term: i64) -> Value {
    json!({ "term": term, "op": "no_op" })
}

/// A request for the key x. A put's value is its `id`.
fn request(op: &str, id: &str) -> Value {
    json!({ "type": op, "src": "client", "MID": id, "key": "x", "value": id })
}

fn entry(op: &str, id: &str) -> Value {
    json!({ "term": 1, "op": op, "MID": id, "key": "x", "value": id })
}

fn answer(kind: &str, id: &str) -> Value {
    json!({ "type": kind, "dst": "client", "MID": id, "value": "" })
}

fn fresh() -> Replica {
    Replica::with(&Check::ALL)
}

/// Follows 0001 in term 2, with two entries of that term. None is committed.
fn follower() -> Replica {
    fresh().after(from(1, append(2, at(0, 0), &[no_op(2), no_op(2)], 0)), &[SYNC, to(1, accept(2, 2, 0))])
}

/// Has voted for 0001 in term 1.
fn voter() -> Replica {
    fresh().after(from(1, ask(1, at(0, 0))), &[SYNC, to(1, vote(1, true))])
}

/// Stands in term 1, and lacks one vote.
fn candidate() -> Replica {
    fresh().after(None, &[SYNC, to_all(ask(1, at(0, 0)))]).after(from(1, vote(1, true)), &[])
}

/// Leads in term 1, and has sent its no-op.
fn leader() -> Replica {
    candidate().after(from(2, vote(1, true)), &[to_all(append(1, at(0, 0), &[no_op(1)], 0))])
}

/// Leads, and has appended the request "a" at index 2. One more copy commits it.
fn leader_with(op: &str) -> Replica {
    leader()
        .after(request(op, "a"), &[to_all(append(1, at(1, 1), &[entry(op, "a")], 0))])
        .after(from(1, accept(1, 2, 0)), &[])
}

fn heartbeat() -> Value {
    from(1, append(2, at(2, 2), &[], 0))
}

#[test]
fn a_message_needs_its_fields() {
    let malformed = |message: &str, field| Some(Breach::Malformed { message: message.into(), field });
    let asks = |fields| fresh().sends(&[SYNC, with(to_all(ask(1, at(0, 0))), fields)]);
    assert_eq!(asks(json!({ "term": "1" })), malformed("RequestVote", "term"));
    assert_eq!(asks(json!({ "lastLogIndex": -1 })), malformed("RequestVote", "lastLogIndex"));
    assert_eq!(asks(json!({ "term": 1.0 })), None);
    let beats = |fields| leader().sends(&[with(to_all(append(1, at(1, 1), &[], 0)), fields)]);
    assert_eq!(beats(json!({ "entries": [{}] })), malformed("AppendEntries", "entries"));
    assert_eq!(beats(json!({ "leaderId": "0001" })), malformed("AppendEntries", "leaderId"));
    assert_eq!(beats(json!({})), None);
    let responds = |fields| follower().gets(heartbeat(), &[with(to(1, accept(2, 2, 0)), fields)]);
    assert_eq!(responds(json!({ "success": 1 })), malformed("AppendEntriesResponse", "success"));
    assert_eq!(responds(json!({ "rejectHint": null })), malformed("AppendEntriesResponse", "rejectHint"));
    assert_eq!(responds(json!({})), None);
}

#[test]
fn a_response_goes_to_the_sender_alone_and_has_the_current_term() {
    let responds = |response| follower().gets(from(2, ask(1, at(2, 2))), &[response]);
    let silence = Some(Breach::NoResponse { message: "RequestVote".into(), to: NodeId(2) });
    assert_eq!(responds(to(3, vote(2, false))), silence);
    assert_eq!(responds(to_all(vote(2, false))), silence);
    assert_eq!(responds(to(2, refuse(2))), silence);
    let wrong_term = Breach::WrongTerm { message: "RequestVoteResponse".into(), term: 1, right: 2 };
    assert_eq!(responds(to(2, vote(1, false))), Some(wrong_term));
    assert_eq!(responds(to(2, vote(2, false))), None);
}

#[test]
fn a_deadline_in_whole_milliseconds_is_not_early() {
    let mut replica = follower();
    replica.now = Micros(299_001);
    assert_eq!(replica.sends(&[SYNC, to_all(ask(3, at(2, 2)))]), None);
}

#[test]
fn a_follower_may_remove_a_conflict_when_it_rejects() {
    let rejected = || follower().after(from(2, append(3, at(2, 3), &[], 0)), &[SYNC, to(2, refuse(3))]);
    let stands = |last| rejected().after_ms(300).sends(&[SYNC, to_all(ask(4, last))]);

    assert_eq!(stands(at(2, 2)), None);
    assert_eq!(stands(at(1, 2)), None);
    assert_eq!(stands(at(0, 0)), Some(Breach::WrongLastEntry { said: at(0, 0), own: at(2, 2) }));
    assert_eq!(rejected().gets(from(3, ask(4, at(1, 2))), &[SYNC, to(3, vote(4, true))]), None);
    assert_eq!(rejected().gets(from(3, append(4, at(2, 2), &[], 0)), &[SYNC, to(3, refuse(4))]), None);
}

#[test]
fn a_crash_is_blamed_only_for_what_was_lost() {
    let stands = |term, last| follower().restarted().sends(&[SYNC, to_all(ask(term, last))]);
    let message = || "RequestVote".to_owned();
    assert_eq!(
        stands(1, at(2, 2)),
        Some(Breach::TermForgotten { message: message(), term: 1, right: 3, reached: 2 })
    );
    assert_eq!(stands(4, at(2, 2)), Some(Breach::WrongTerm { message: message(), term: 4, right: 3 }));
    let mistake = Breach::WrongLastEntry { said: at(0, 0), own: at(2, 2) };
    assert_eq!(stands(3, at(0, 0)), Some(Breach::LogForgotten(Box::new(mistake.clone()))));
    assert_eq!(follower().after_ms(300).sends(&[SYNC, to_all(ask(3, at(0, 0)))]), Some(mistake));
    assert_eq!(stands(3, at(2, 2)), None);
}

#[test]
fn a_vote_goes_exactly_to_a_log_that_is_as_up_to_date() {
    let (candidate, own) = (NodeId(2), at(2, 2));
    let votes = |theirs, granted| follower().gets(from(2, ask(4, theirs)), &[SYNC, to(2, vote(4, granted))]);
    for theirs in [at(2, 2), at(1, 3)] {
        assert_eq!(votes(theirs, false), Some(Breach::VoteRefused { candidate, term: 4, theirs, own }));
        assert_eq!(votes(theirs, true), None);
    }
    for theirs in [at(1, 2), at(9, 1)] {
        assert_eq!(votes(theirs, true), Some(Breach::VoteForOlderLog { candidate, theirs, own }));
        assert_eq!(votes(theirs, false), None);
    }
}

#[test]
fn no_vote_goes_to_an_old_term() {
    let votes = |term| follower().gets(from(2, ask(term, at(2, 2))), &[SYNC, to(2, vote(2, true))]);
    assert_eq!(votes(1), Some(Breach::VoteInOldTerm { candidate: NodeId(2), term: 1, own: 2 }));
    assert_eq!(votes(2), None);
}

#[test]
fn a_term_has_one_vote_which_may_be_repeated() {
    let grants = |voter: Replica, peer| voter.gets(from(peer, ask(1, at(0, 0))), &[to(peer, vote(1, true))]);
    let twice =
        |after_crash| Some(Breach::TwoVotes { candidate: NodeId(2), term: 1, first: NodeId(1), after_crash });
    assert_eq!(grants(voter(), 2), twice(false));
    assert_eq!(grants(voter().restarted(), 2), twice(true));
    assert_eq!(grants(voter(), 1), None);
    assert_eq!(voter().gets(from(2, ask(1, at(0, 0))), &[to(2, vote(1, false))]), None);
}

#[test]
fn an_election_begins_after_300_ms_to_2_s_of_silence() {
    let stands = |replica: Replica, ms, request| replica.after_ms(ms).sends(&[SYNC, to_all(request)]);
    let early = Some(Breach::EarlyElection { after_ms: 299, has_earlier_title: false });
    assert_eq!(stands(voter(), 299, ask(2, at(0, 0))), early);
    assert_eq!(stands(follower(), 299, ask(3, at(2, 2))), early);
    assert_eq!(stands(voter(), 300, ask(2, at(0, 0))), None);
    assert_eq!(follower().after_ms(2_000).wait(1), Some(Breach::NoElection));
    let hears = |term, response| {
        follower().after_ms(2_000).after(from(1, append(term, at(2, 2), &[], 0)), &[to(1, response)])
    };
    assert_eq!(hears(1, refuse(2)).wait(1), Some(Breach::NoElection));
    assert_eq!(hears(2, accept(2, 2, 0)).wait(2_000), None);
}

#[test]
fn a_candidate_asks_every_peer() {
    let asks = |count| {
        fresh().sends(&Vec::from_iter(
            [SYNC].into_iter().chain((1..=count).map(|peer| to(peer, ask(1, at(0, 0))))),
        ))
    };
    assert_eq!(asks(3), Some(Breach::PeerNotAsked { term: 1, peer: NodeId(4) }));
    assert_eq!(asks(4), None);
    assert_eq!(candidate().sends(&[to(4, ask(1, at(0, 0)))]), None);
}

#[test]
fn a_candidate_leads_exactly_with_a_majority_and_once() {
    let first = [to_all(append(1, at(0, 0), &[no_op(1)], 0))];
    assert_eq!(candidate().gets(from(2, vote(1, true)), &[]), Some(Breach::SilentWinner { term: 1 }));
    for no_new_vote in [from(1, vote(1, true)), from(2, vote(1, false)), from(2, vote(0, true))] {
        assert_eq!(candidate().gets(no_new_vote.clone(), &first), Some(Breach::NoMajority { term: 1 }));
        assert_eq!(candidate().gets(no_new_vote, &[]), None);
    }
    let on_third_vote =
        |entries| leader().gets(from(3, vote(1, true)), &[to_all(append(1, at(1, 1), entries, 0))]);
    let second_no_op = [no_op(1)];
    assert_eq!(on_third_vote(&second_no_op), Some(Breach::ElectedTwice { term: 1 }));
    assert_eq!(on_third_vote(&[]), None);
}

#[test]
fn a_message_names_the_leader_unless_that_has_just_changed() {
    let naming = |leader: &str, message| with(message, json!({ "leader": leader }));
    let wrong =
        Breach::WrongLeader { message: "AppendEntriesResponse".into(), said: None, right: Some(NodeId(1)) };
    assert_eq!(follower().gets(heartbeat(), &[naming("FFFF", to(1, accept(2, 2, 0)))]), Some(wrong));
    assert_eq!(follower().gets(heartbeat(), &[naming("0001", to(1, accept(2, 2, 0)))]), None);
    assert_eq!(follower().after_ms(300).sends(&[SYNC, naming("0001", to_all(ask(3, at(2, 2))))]), None);
}

#[test]
fn each_peer_gets_a_heartbeat_every_300_ms() {
    let beats = |count| {
        leader()
            .after_ms(300)
            .after(None, &Vec::from_iter((1..=count).map(|peer| to(peer, append(1, at(1, 1), &[], 0)))))
    };
    assert_eq!(beats(3).wait(1), Some(Breach::NoHeartbeat { term: 1, peer: NodeId(4) }));
    assert_eq!(beats(4).wait(300), None);
}

#[test]
fn a_leader_sends_what_its_log_holds() {
    let sends = |after, entries: &[Value]| leader().sends(&[to_all(append(1, after, entries, 0))]);
    assert_eq!(sends(at(1, 0), &[]), Some(Breach::WrongPreviousEntry(at(1, 0))));
    assert_eq!(sends(at(2, 0), &[]), Some(Breach::WrongPreviousEntry(at(2, 0))));
    assert_eq!(sends(at(1 << 40, 1), &[]), Some(Breach::WrongPreviousEntry(at(1 << 40, 1))));
    assert_eq!(sends(at(2, 1), &[]), None, "it may have an entry that it has not sent yet");
    assert_eq!(sends(at(0, 0), &[entry("put", "a")]), Some(Breach::WrongEntries { index: 1 }));
    assert_eq!(sends(at(1, 1), &[no_op(0)]), Some(Breach::WrongEntries { index: 2 }));
    assert_eq!(sends(at(0, 0), &[no_op(1), entry("put", "a")]), None);
}

#[test]
fn a_leader_sends_between_one_entry_and_a_batch() {
    let sends = |count| leader().sends(&[to_all(append(1, at(0, 0), &vec![no_op(1); count], 0))]);
    assert_eq!(sends(0), Some(Breach::WrongBatch { after: 0, count: 0 }));
    assert_eq!(sends(51), Some(Breach::WrongBatch { after: 0, count: 51 }));
    assert_eq!([sends(1), sends(50)], [None, None]);
    assert_eq!(leader_with("put").sends(&[to(2, append(1, at(0, 0), &[no_op(1)], 0))]), None);
}

/// Stands in term 3 with the follower's two entries, and lacks one vote.
fn candidate_with_old_entries() -> Replica {
    follower().after_ms(300).after(None, &[SYNC, to_all(ask(3, at(2, 2)))]).after(from(1, vote(3, true)), &[])
}

#[test]
fn a_new_leader_begins_at_the_end_of_its_log() {
    let wins = |after, entries: &[Value]| {
        candidate_with_old_entries().gets(from(2, vote(3, true)), &[to_all(append(3, after, entries, 0))])
    };
    assert_eq!(wins(at(1, 2), &[no_op(2), no_op(3)]), Some(Breach::WrongNextIndex { said: 1, right: 2 }));
    assert_eq!(wins(at(2, 2), &[no_op(3)]), None);
}

#[test]
fn a_follower_accepts_exactly_what_fits_its_log() {
    let responds =
        |term, after, response| follower().gets(from(1, append(term, after, &[], 0)), &[to(1, response)]);
    let obeyed = Breach::OldLeaderObeyed { leader: NodeId(1), term: 1, own: 2 };
    for (term, after, breach) in [
        (1, at(0, 0), obeyed),
        (2, at(3, 2), Breach::GapAccepted { after: at(3, 2), own: at(2, 2) }),
        (2, at(2, 1), Breach::ConflictAccepted { after: at(2, 1), own: 2 }),
    ] {
        assert_eq!(responds(term, after, accept(2, after.index, 0)), Some(breach));
        assert_eq!(responds(term, after, refuse(2)), None);
    }
    assert_eq!(responds(2, at(1, 2), refuse(2)), Some(Breach::EntriesRefused { after: at(1, 2) }));
    assert_eq!(
        responds(2, at(1, 2), accept(2, 2, 0)),
        Some(Breach::WrongMatchIndex { said: "2".into(), right: 1 })
    );
    assert_eq!(responds(2, at(1, 2), accept(2, 1, 0)), None);
}

#[test]
fn only_a_conflict_cuts_the_log() {
    let refuses_the_second = |term| {
        follower()
            .after(from(1, append(3, at(0, 0), &[no_op(term)], 0)), &[SYNC, to(1, accept(3, 1, 0))])
            .gets(from(1, append(3, at(2, 2), &[], 0)), &[to(1, refuse(3))])
    };
    assert_eq!(refuses_the_second(2), Some(Breach::EntriesRefused { after: at(2, 2) }));
    assert_eq!(refuses_the_second(3), None);
}

#[test]
fn a_follower_commits_up_to_the_leaders_index_and_not_beyond_the_message() {
    let short = || from(1, append(2, at(1, 2), &[], 2));
    let hints = |replica: Replica, hint| replica.gets(short(), &[to(1, accept(2, 1, hint))]);
    assert_eq!(
        hints(follower(), 2),
        Some(Breach::HintTooHigh { said: 2, known: 1, has_earlier_title: false })
    );
    // The response may have been filled in before the commit.
    assert_eq!([hints(follower(), 1), hints(follower(), 0)], [None, None]);
    let informed = || follower().after(from(1, append(2, at(2, 2), &[], 2)), &[to(1, accept(2, 2, 2))]);
    assert_eq!(hints(informed(), 0), Some(Breach::HintTooLow { said: 0, known: 1 }));
    // Figure 2 lets the index fall, and a replica may or may not keep it over a crash.
    assert_eq!([hints(informed(), 1), hints(informed(), 2)], [None, None]);
    assert_eq!([hints(informed().restarted(), 0), hints(informed().restarted(), 2)], [None, None]);
}

#[test]
fn a_leader_announces_what_a_majority_holds_of_its_own_term() {
    let announces = |matched: [i64; 2], commit| {
        candidate_with_old_entries()
            .after(from(2, vote(3, true)), &[to_all(append(3, at(2, 2), &[no_op(3)], 0))])
            .after(from(1, accept(3, matched[0], 0)), &[])
            .after(from(2, accept(3, matched[1], 0)), &[])
            .sends(&[to_all(append(3, at(3, 3), &[], commit))])
    };
    assert_eq!(announces([3, 0], 3), Some(Breach::EarlyCommit { said: 3, known: 0 }));
    assert_eq!(announces([3, 2], 2), Some(Breach::EarlyCommit { said: 2, known: 0 }));
    assert_eq!(announces([3, 3], 2), Some(Breach::CommitMissed { said: 2, known: 3 }));
    assert_eq!([announces([3, 2], 0), announces([3, 3], 3)], [None, None]);
}

#[test]
fn a_promise_follows_its_sync() {
    let unsaved = |message: &str, what| Some(Breach::NotSaved { message: message.into(), what });
    let (request, grant) = (to_all(ask(1, at(0, 0))), to(1, vote(1, true)));
    assert_eq!(fresh().sends(&[request.clone(), SYNC]), unsaved("RequestVote", "its new term and vote"));
    assert_eq!(fresh().after(None, &[SYNC]).sends(&[request]), None);
    assert_eq!(
        fresh().gets(from(1, ask(1, at(0, 0))), &[grant, SYNC]),
        unsaved("RequestVoteResponse", "its vote")
    );
    let takes_unsynced = |after: Position| {
        follower().gets(from(1, append(2, after, &[no_op(2)], 0)), &[to(1, accept(2, after.index + 1, 0))])
    };
    assert_eq!(takes_unsynced(at(2, 2)), unsaved("AppendEntriesResponse", "the new entries"));
    assert_eq!(takes_unsynced(at(1, 2)), None);
}

#[test]
fn a_request_enters_the_log_once() {
    for op in ["put", "get"] {
        let appends =
            |id| leader_with(op).gets(request(op, id), &[to_all(append(1, at(2, 1), &[entry(op, id)], 0))]);
        assert_eq!(appends("a"), Some(Breach::AppendedTwice { op, index: 3 }));
        assert_eq!(appends("b"), None);
    }
}

#[test]
fn a_client_hears_ok_with_the_commit_and_no_more_often_than_it_asked() {
    let (op, copy, ok) = ("put", || from(2, accept(1, 2, 0)), || answer("ok", "a"));
    assert_eq!(leader_with(op).sends(&[ok()]), Some(Breach::EarlyAnswer { op }));
    assert_eq!(leader().gets(request(op, "a"), &[ok()]), Some(Breach::EarlyAnswer { op }));
    assert_eq!(leader_with(op).gets(copy(), &[]), Some(Breach::ClientLeftWaiting { op, index: 2 }));
    assert_eq!(leader_with(op).gets(copy(), &[ok()]), None);
    assert_eq!(leader_with(op).gets(copy(), &[ok(), ok()]), Some(Breach::AnsweredTwice { op }));
    assert_eq!(leader_with(op).after(request(op, "a"), &[]).gets(copy(), &[ok(), ok()]), None);
}

#[test]
fn an_entry_of_an_earlier_term_is_answered_with_one_of_the_leaders_own() {
    let answers = |matched| {
        leader_with("put")
            .after(from(1, refuse(2)), &[])
            .after_ms(300)
            .after(None, &[SYNC, to_all(ask(3, at(2, 1)))])
            .after(from(1, vote(3, true)), &[])
            .after(from(2, vote(3, true)), &[to_all(append(3, at(2, 1), &[no_op(3)], 0))])
            .after(from(1, accept(3, 3, 0)), &[])
            .gets(from(2, accept(3, matched, 0)), &[answer("ok", "a")])
    };
    assert_eq!(answers(2), Some(Breach::OldEntryAnswered { op: "put", index: 2, term: 1 }));
    assert_eq!(answers(3), None);
}

#[test]
fn a_get_outside_the_log_waits_for_a_majority() {
    let asked = || leader().after(request("get", "a"), &[]).after(from(1, accept(1, 1, 0)), &[]);
    assert_eq!(asked().gets(from(1, accept(1, 1, 0)), &[answer("ok", "a")]), Some(Breach::UnconfirmedRead));
    assert_eq!(asked().gets(from(2, accept(1, 1, 0)), &[answer("ok", "a")]), None);
}

#[test]
fn a_get_reads_the_log_between_its_entry_and_the_commit_index() {
    let reads = |value: &str| {
        let entries = [entry("put", "old"), entry("put", "new"), entry("get", "a"), entry("put", "next")];
        leader()
            .after(request("get", "a"), &[to_all(append(1, at(1, 1), &entries, 0))])
            .after(from(1, accept(1, 5, 0)), &[])
            .gets(from(2, accept(1, 5, 0)), &[with(answer("ok", "a"), json!({ "value": value }))])
    };
    assert_eq!(reads("old"), Some(Breach::WrongValue { index: 4, said: "old".into(), right: "new".into() }));
    assert_eq!([reads("new"), reads("next")], [None, None]);
}

#[test]
fn a_deposed_leader_answers_once_it_learns_of_the_commit() {
    let learns = |commit, answers: &[Value]| {
        let sent = [answers, &[to(1, accept(2, 2, commit))]].concat();
        leader_with("put").gets(from(1, append(2, at(2, 1), &[], commit)), &sent)
    };
    assert_eq!(learns(2, &[]), Some(Breach::CommittedButUnanswered { op: "put", index: 2 }));
    assert_eq!([learns(2, &[answer("ok", "a")]), learns(1, &[])], [None, None]);
    let redirect = with(answer("redirect", "a"), json!({ "leader": "0001" }));
    assert_eq!(
        learns(2, std::slice::from_ref(&redirect)),
        Some(Breach::CommittedButUnanswered { op: "put", index: 2 })
    );
    let copy_without_id = with(entry("put", "a"), json!({ "MID": null }));
    let sent_back = from(1, append(2, at(1, 1), &[copy_without_id], 2));
    assert_eq!(leader_with("put").gets(sent_back, &[redirect, to(1, accept(2, 2, 2))]), None);
}

#[test]
fn a_follower_redirects_to_its_leader() {
    let redirect = |leader: &str| [with(answer("redirect", "a"), json!({ "leader": leader }))];
    let wrong = |to: &str| Some(Breach::WrongRedirect { to: to.into() });
    assert_eq!(follower().gets(request("get", "a"), &redirect("0002")), wrong("0002"));
    assert_eq!(fresh().gets(request("get", "a"), &redirect("FFFF")), wrong("FFFF"));
    assert_eq!(leader().gets(request("get", "a"), &redirect("0000")), wrong("0000"));
    assert_eq!(
        follower().gets(request("get", "a"), &[]),
        Some(Breach::NotRedirected { op: "get", leader: NodeId(1) })
    );
    assert_eq!(follower().gets(request("get", "a"), &redirect("0001")), None);
    assert_eq!(fresh().gets(request("get", "a"), &[answer("fail", "a")]), Some(Breach::RequestFailed));
    assert_eq!(fresh().gets(request("get", "a"), &[]), None);
}

#[test]
fn a_client_that_comes_back_waits_for_the_next_heartbeat() {
    let redirected = || follower().after(request("get", "a"), &[answer("redirect", "a")]);
    let (again, redirect, response) =
        (|| request("get", "b"), || answer("redirect", "b"), || to(1, accept(2, 2, 0)));
    assert_eq!(redirected().gets(again(), &[redirect()]), Some(Breach::RedirectedAgain));
    assert_eq!(redirected().after(heartbeat(), &[response()]).gets(again(), &[redirect()]), None);
    let waiting = || redirected().after(again(), &[]);
    assert_eq!(
        waiting().gets(heartbeat(), &[response()]),
        Some(Breach::NotRetried { op: "get", leader: NodeId(1) })
    );
    assert_eq!(waiting().gets(heartbeat(), &[redirect(), response()]), None);
    assert_eq!(waiting().gets(from(2, append(1, at(0, 0), &[], 0)), &[to(2, refuse(2))]), None);
}

#[test]
fn the_checks_of_the_first_release_ask_for_nothing_new() {
    let unsynced_with_wrong_hint = |checks| {
        Replica::with(checks).gets(from(1, append(1, at(0, 0), &[no_op(1)], 0)), &[to(1, accept(1, 1, 1))])
    };
    let first =
        [Check::Votes, Check::Elections, Check::Heartbeats, Check::Entries, Check::Commits, Check::Clients];
    assert_eq!(unsynced_with_wrong_hint(&first), None);
    assert!(matches!(unsynced_with_wrong_hint(&[Check::Saves]), Some(Breach::NotSaved { .. })));
    assert!(matches!(
        unsynced_with_wrong_hint(&[Check::Hints]),
        Some(Breach::HintTooHigh { has_earlier_title: true, .. })
    ));
}

#[test]
fn entries_that_a_leader_sends_only_in_a_later_term_are_still_checked() {
    let elected_again = || {
        leader()
            .after(request("put", "a"), &[])
            .after(from(1, refuse(2)), &[])
            .after_ms(300)
            .after(None, &[SYNC, to_all(ask(3, at(2, 1)))])
            .after(from(1, vote(3, true)), &[])
            .after(from(2, vote(3, true)), &[to_all(append(3, at(2, 1), &[no_op(3)], 0))])
    };
    let repair = |entry| [to_all(append(3, at(1, 1), &[entry, no_op(3)], 0))];
    assert_eq!(elected_again().sends(&repair(no_op(3))), Some(Breach::WrongEntries { index: 2 }));

    let answers = |matched| {
        elected_again()
            .after(None, &repair(entry("put", "a")))
            .after(from(1, accept(3, 3, 0)), &[])
            .gets(from(2, accept(3, matched, 0)), &[answer("ok", "a")])
    };
    assert_eq!(answers(2), Some(Breach::OldEntryAnswered { op: "put", index: 2, term: 1 }));
    assert_eq!(answers(3), None);
}

#[test]
fn an_entry_may_come_back_as_our_replicas_write_it() {
    let resends =
        |op, fields| leader_with(op).sends(&[to(2, append(1, at(1, 1), &[with(entry(op, "a"), fields)], 0))]);
    assert_eq!(resends("get", json!({ "value": null })), None);
    assert_eq!(resends("put", json!({ "value": null })), Some(Breach::WrongEntries { index: 2 }));

    let without_op = json!({ "term": 1, "key": "x", "value": "a" });
    assert_eq!(leader_with("put").sends(&[to(2, append(1, at(1, 1), &[without_op], 0))]), None);
}

#[test]
fn a_crash_may_lose_a_term_that_no_message_has_promised() {
    let informed = || candidate().after(from(2, vote(5, false)), &[]);
    let stands = |replica: Replica, term| replica.after_ms(300).sends(&[SYNC, to_all(ask(term, at(0, 0)))]);
    assert_eq!([stands(informed().restarted(), 2), stands(informed().restarted(), 6)], [None, None]);
    assert!(matches!(stands(informed().restarted(), 1), Some(Breach::TermForgotten { .. })));
    assert!(matches!(stands(informed(), 2), Some(Breach::WrongTerm { .. })));

    let second_vote = informed().restarted().gets(from(3, ask(1, at(0, 0))), &[SYNC, to(3, vote(1, true))]);
    assert!(matches!(second_vote, Some(Breach::TwoVotes { .. })));
}

#[test]
fn a_deposed_leader_may_answer_a_committed_get_whose_entry_has_no_id() {
    let answers = |commit| {
        let without_id = with(entry("get", "a"), json!({ "MID": null }));
        leader().after(request("get", "a"), &[to_all(append(1, at(1, 1), &[without_id], 0))]).gets(
            from(1, append(2, at(2, 1), &[], commit)),
            &[answer("ok", "a"), to(1, accept(2, 2, commit))],
        )
    };
    assert_eq!([answers(1), answers(2)], [Some(Breach::UnconfirmedRead), None]);
}
