//! Messages that come too late (§5.1): they change nothing, and the node says by which rule.

use playground_raft::raft::{Event, Lateness, LogIndex, Message, Micros, Role, Rule, Term};

use super::messages::{
    conflict, granted, install, matched, pre_granted, received, received_whole, refused, s, timeout_now,
};
use super::node_rig::{Rig, cluster_of};

/// Asserts that S`from`'s message is ignored for this reason and by this rule, and gets no answer.
#[track_caller]
fn ignores(rig: &mut Rig, from: u8, message: Message, why: Lateness, rule: Option<Rule>) {
    rig.events();
    let (role, term) = (rig.role(), rig.term());
    let sent = rig.hears(from, message);
    let events = rig.events();
    assert_eq!(events, [Event::TooLate { from: s(from), why }]);
    assert_eq!(events[0].rule(), rule);
    assert_eq!((rig.role(), rig.term(), sent), (role, term, Vec::new()));
}

#[test]
fn a_vote_after_the_election_is_decided_is_ignored() {
    // §5.2: three of five are enough.
    let mut rig = cluster_of(5).candidate();
    rig.hears(2, granted(1));
    rig.hears(3, granted(1));
    assert_eq!(rig.role(), Role::Leader);
    let why = Lateness::NoCandidate { term: Term(1) };
    ignores(&mut rig, 4, granted(1), why, Some(Rule::CountVotersOfThisTerm));
    ignores(&mut rig, 5, refused(1), why, Some(Rule::CountVotersOfThisTerm));
}

#[test]
fn an_answer_with_a_later_term_is_not_late() {
    // §5.1: it is why the node steps down.
    for mut rig in [cluster_of(3).candidate(), cluster_of(3).leader()] {
        let answer = if rig.role() == Role::Leader { conflict(7, 1, (0, 0)) } else { refused(7) };
        rig.hears(2, answer);
        assert!(!rig.events().iter().any(|event| matches!(event, Event::TooLate { .. })));
        assert_eq!((rig.role(), rig.term()), (Role::Follower, 7));
    }
}

#[test]
fn a_pre_vote_after_the_election_began_is_ignored() {
    // Dissertation §9.6
    let mut rig = cluster_of(3).pre_vote().candidate();
    let why = Lateness::NoPreCandidate { asked: Term(1) };
    ignores(&mut rig, 3, pre_granted(0, 1), why, Some(Rule::CountVotersOfThisTerm));
}

#[test]
fn an_answer_to_what_a_leader_sent_in_an_earlier_term_is_ignored() {
    // §5.1
    let why = Lateness::OldAnswer { theirs: Term(1), mine: Term(3) };
    let mut leader = cluster_of(3).term(2).leader();
    ignores(&mut leader, 2, matched(1, 0), why, Some(Rule::RefuseStaleTerm));
    ignores(&mut leader, 2, received(1, 4, 0, 2), why, Some(Rule::RefuseStaleTerm));
    let mut deposed = cluster_of(3).term(3).follower();
    ignores(&mut deposed, 2, matched(1, 0), why, Some(Rule::RefuseStaleTerm));
}

#[test]
fn an_answer_is_ignored_once_the_replica_no_longer_leads_that_term() {
    // Dissertation §6.2: no quorum answered, so it follows in its own term.
    let mut rig = cluster_of(3).check_quorum().leader();
    while rig.role() == Role::Leader {
        rig.waits(Micros::from_millis(50));
    }
    ignores(&mut rig, 2, matched(1, 1), Lateness::NoLeader { deposed: false }, None);
}

#[test]
fn an_answer_to_a_leader_that_a_later_term_has_deposed_is_ignored() {
    // §5.1: S3 refuses what S1 sent, in the term of which S1 has heard by now.
    let mut rig = cluster_of(3).leader();
    rig.hears(2, refused(2));
    let why = Lateness::NoLeader { deposed: true };
    ignores(&mut rig, 3, conflict(2, 1, (0, 0)), why, Some(Rule::StepDownOnHigherTerm));
}

#[test]
fn an_acknowledgement_that_a_later_one_overtook_is_ignored() {
    // Figure 2: matchIndex increases monotonically.
    let mut rig = cluster_of(3).log(&[1, 1]).leader();
    rig.hears(2, matched(2, 3));
    assert_eq!(rig.progress(2).0, 3);
    let why = Lateness::Overtaken { index: LogIndex(1), matched: LogIndex(3) };
    ignores(&mut rig, 2, matched(2, 1), why, Some(Rule::MatchNeverFalls));
    assert_eq!(rig.progress(2).0, 3);
    // One that acknowledges exactly matchIndex answers a heartbeat.
    rig.hears(2, matched(2, 3));
    assert_eq!(rig.events(), []);
}

#[test]
fn a_refusal_of_entries_known_to_match_is_ignored() {
    // §5.3
    let mut rig = cluster_of(3).log(&[1, 1]).leader();
    rig.hears(2, matched(2, 3));
    let why = Lateness::OldRefusal { previous: LogIndex(2) };
    ignores(&mut rig, 2, conflict(2, 2, (1, 1)), why, Some(Rule::MatchNeverFalls));
}

#[test]
fn a_repeated_answer_to_a_snapshot_chunk_is_ignored() {
    // Figure 13
    let mut rig = cluster_of(3).log(&[1, 1, 1, 1]).compacted(4).leader();
    let why = Lateness::OldPart { index: LogIndex(4) };
    ignores(&mut rig, 2, received(2, 4, 0, 2), why, Some(Rule::MatchNeverFalls));
    rig.hears(2, matched(2, 5));
    let why = Lateness::Overtaken { index: LogIndex(4), matched: LogIndex(5) };
    ignores(&mut rig, 2, received_whole(2, 4), why, Some(Rule::MatchNeverFalls));
}

#[test]
fn an_answer_to_a_snapshot_is_not_late_if_it_confirms_match_index() {
    let mut rig = cluster_of(3).log(&[1, 1, 1, 1]).compacted(4).leader();
    rig.hears(2, matched(2, 4));
    rig.events();

    rig.hears(2, received_whole(2, 4));
    assert!(!rig.events().iter().any(|event| matches!(event, Event::TooLate { .. })));
}

#[test]
fn a_leaders_request_of_an_earlier_term_is_ignored() {
    // §5.1; dissertation §3.10
    let why = Lateness::OldRequest { theirs: Term(1), mine: Term(2) };
    let mut rig = cluster_of(3).term(2).follower();
    ignores(&mut rig, 2, timeout_now(1), why, Some(Rule::RefuseStaleTerm));
    // So is its snapshot, but the answer tells the leader of the later term.
    let sent = rig.hears(2, install(1, (2, 1), 0, 1));
    assert_eq!(rig.events(), [Event::TooLate { from: s(2), why }]);
    assert_eq!(sent, [(s(2), received(2, 2, 0, 0))]);
}

#[test]
fn an_election_timeout_reports_when_a_leader_was_last_heard() {
    // §5.2
    let mut rig = cluster_of(3).follower();
    let set = rig.timer().expect("a voter has one").set;
    rig.waits(Micros::from_millis(400));
    assert_eq!(rig.events().first(), Some(&Event::HeardNoLeader { since: set }));
    // A forced timeout says nothing about a leader.
    let mut rig = cluster_of(3).follower();
    rig.times_out();
    assert!(matches!(rig.events().first(), Some(Event::BecameCandidate { .. })));
}

#[test]
fn an_answer_with_index_0_is_late_unless_the_followers_last_entry_is_compacted() {
    let mut rig = cluster_of(3).leader();
    rig.hears(2, matched(1, 1));
    rig.compacts(1);

    let why = Lateness::Overtaken { index: LogIndex(0), matched: LogIndex(1) };
    ignores(&mut rig, 2, matched(1, 0), why, Some(Rule::MatchNeverFalls));
}
