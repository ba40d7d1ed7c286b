//! Dissertation §6.4.1: a leader that reads without asking anyone, and the followers' promise that allows it.

use playground_raft::raft::{Message, Micros, ReadWay, Role, Rule};

use super::messages::{append, granted, matched, of_round, refused, round, s, timeout_now, vote_request};
use super::node_rig::{Rig, Setup, cluster_of};
use super::reads::settled;

const HEARTBEAT: Micros = Micros::from_millis(50);
const TIMEOUT_MIN: Micros = Micros::from_millis(150);
const TIMEOUT_MAX: Micros = Micros::from_millis(300);

pub(crate) fn with_leases(setup: Setup) -> Setup {
    setup.settings(|settings| settings.reads = ReadWay::Lease)
}

/// A leader of three in term 1 whose lease began now.
fn leasing(setup: Setup) -> Rig {
    let mut rig = with_leases(setup).leader();
    rig.hears(2, of_round(1, matched(1, 1)));
    assert!(rig.lease_until() > Some(rig.now()), "its first messages were a round, and are answered");
    rig
}

#[test]
fn a_leader_with_a_lease_reads_without_asking_anyone() {
    // Dissertation §6.4.1.
    let mut rig = leasing(cluster_of(3));
    rig.idles(Micros::from_millis(100));
    assert_eq!(rig.reads(1, ReadWay::Lease), []);
    assert_eq!(rig.answered(), [(1, 1)]);
}

#[test]
fn a_lease_counts_from_the_sending_of_its_round_and_not_from_the_answer() {
    let mut rig = with_leases(cluster_of(3)).leader();
    let sent = rig.now();
    rig.idles(Micros::from_millis(100));
    rig.hears(2, of_round(1, matched(1, 1)));
    let until = rig.lease_until().expect("it has a lease");
    assert!(until < sent.after(TIMEOUT_MIN), "{until} ms");
}

#[test]
fn every_heartbeat_prolongs_the_lease() {
    let mut rig = leasing(cluster_of(3));
    for beat in 2..50 {
        let sent = rig.waits(HEARTBEAT);
        let begun = sent.iter().find_map(|(to, message)| round(message).filter(|_| *to == s(2)));
        assert_eq!(begun, Some(beat), "each interval has its round");
        rig.hears(2, of_round(beat, matched(1, 1)));
        assert_eq!(rig.lease_until(), Some(rig.now().after(Micros(TIMEOUT_MIN.0 * 9 / 10))));
        rig.reads(beat, ReadWay::Lease);
        assert_eq!(rig.answered(), [(beat, 1)]);
    }
}

#[test]
fn the_answer_to_a_round_prolongs_the_lease_though_the_next_one_has_begun() {
    let mut rig = leasing(cluster_of(3));
    rig.waits(HEARTBEAT);
    let second = rig.now();
    rig.waits(HEARTBEAT);
    rig.hears(2, of_round(2, matched(1, 1)));
    assert_eq!(rig.lease_until(), Some(second.after(Micros(TIMEOUT_MIN.0 * 9 / 10))));
}

#[test]
fn a_lease_needs_a_quorum() {
    let mut rig = with_leases(cluster_of(5)).leader();
    rig.hears(2, of_round(1, matched(1, 1)));
    assert_eq!(rig.lease_until(), None, "two of five");
    rig.hears(3, matched(1, 1));
    assert_eq!(
        (rig.commit(), rig.lease_until()),
        (1, None),
        "a third holds the entry, by an answer to no round"
    );
    assert_eq!(rig.reads(1, ReadWay::Lease).len(), 4, "so it asks");
}

#[test]
fn a_leader_whose_lease_is_over_asks_whether_it_still_leads() {
    // LeaseShorterThanTimeout, dissertation §6.4.1.
    let mut rig = leasing(cluster_of(3));
    rig.events();
    rig.idles(Micros(TIMEOUT_MIN.0 * 9 / 10));
    let sent = rig.reads(1, ReadWay::Lease);
    assert_eq!((sent.len(), rig.answered()), (2, vec![]));
    assert_eq!(rig.cited(), [Rule::LeaseShorterThanTimeout]);
    rig.hears(3, of_round(2, matched(1, 1)));
    assert_eq!(rig.answered(), [(1, 1)]);
    rig.reads(2, ReadWay::Lease);
    assert_eq!(rig.answered(), [(2, 1)], "the round has given it another lease");
}

#[test]
fn an_expired_lease_is_reported_only_if_there_was_one_and_the_read_uses_it() {
    let mut rig = settled(with_leases(cluster_of(3)), 3);
    rig.reads(1, ReadWay::Lease);
    assert_eq!(rig.cited(), [], "there was none yet");
    let mut rig = leasing(cluster_of(3));
    rig.events();
    rig.idles(TIMEOUT_MIN);
    rig.reads(1, ReadWay::ReadIndex);
    assert_eq!(rig.cited(), [], "this read does not rest on it");
}

#[test]
fn without_lease_shorter_than_timeout_a_lease_outlasts_the_promise_it_rests_on() {
    let mut rig = leasing(cluster_of(3).without(Rule::LeaseShorterThanTimeout));
    rig.idles(TIMEOUT_MAX);
    rig.reads(1, ReadWay::Lease);
    assert_eq!(rig.answered(), [(1, 1)], "by now every follower may have elected another leader");
}

#[test]
fn where_leases_are_off_a_read_by_lease_makes_a_round() {
    let mut rig = settled(cluster_of(3), 3);
    assert_eq!(rig.reads(1, ReadWay::Lease).len(), 2);
    assert_eq!((rig.answered(), rig.lease_until()), (vec![], None));
}

#[test]
fn with_leases_a_read_that_asks_for_a_round_gets_one() {
    let mut rig = leasing(cluster_of(3));
    assert_eq!(rig.reads(1, ReadWay::ReadIndex).len(), 2);
    assert_eq!(rig.answered(), []);
}

#[test]
fn a_lease_ends_with_the_leadership() {
    let mut rig = leasing(cluster_of(3));
    rig.hears(3, refused(2));
    rig.times_out();
    rig.hears(2, granted(3));
    assert_eq!((rig.role(), rig.lease_until()), (Role::Leader, None));
}

#[test]
fn a_settings_change_ends_the_lease_and_older_rounds_grant_none() {
    let mut rig = leasing(cluster_of(3));
    rig.waits(HEARTBEAT);
    rig.changes(|settings| settings.election_timeout_least = TIMEOUT_MAX);
    assert_eq!(rig.lease_until(), None);
    rig.hears(2, of_round(2, matched(1, 1)));
    assert_eq!(rig.lease_until(), None, "followers heard that round under the shorter timeout");
    let sent = rig.waits(HEARTBEAT);
    let begun = sent.iter().filter_map(|(_, message)| round(message)).max().expect("it beats");
    rig.hears(2, of_round(begun, matched(1, 1)));
    assert!(rig.lease_until().is_some());
}

#[test]
fn a_follower_stays_with_its_leader_as_long_as_a_lease_may_last() {
    // Dissertation §6.4.1, by §4.2.3: it neither votes nor enters the candidate's term.
    let mut rig = with_leases(cluster_of(3)).term(1).follower();
    rig.hears(2, append(1, (0, 0), &[], 0));
    rig.events();
    rig.idles(Micros(TIMEOUT_MIN.0 - 1));
    assert_eq!(rig.hears(3, vote_request(2, 9, 1)), [(s(3), refused(1))]);
    assert_eq!((rig.term(), rig.leader(), rig.cited()), (1, Some(s(2)), vec![Rule::LeaseShorterThanTimeout]));
    rig.idles(Micros(1));
    assert_eq!(rig.hears(3, vote_request(2, 9, 1)), [(s(3), granted(2))]);
}

#[test]
fn a_follower_keeps_its_promise_also_in_a_term_that_it_entered_since() {
    let mut rig = with_leases(cluster_of(4)).term(1).follower();
    rig.hears(2, append(1, (0, 0), &[], 0));
    rig.hears(4, refused(2));
    assert_eq!(rig.term(), 2);
    assert_eq!(rig.hears(3, vote_request(2, 9, 1)), [(s(3), refused(2))]);
    rig.idles(TIMEOUT_MIN);
    assert_eq!(rig.hears(3, vote_request(2, 9, 1)), [(s(3), granted(2))]);
}

#[test]
fn without_leases_a_follower_votes_for_any_eligible_candidate() {
    // §5.2.
    let mut rig = cluster_of(3).term(1).follower();
    rig.hears(2, append(1, (0, 0), &[], 0));
    assert_eq!(rig.hears(3, vote_request(2, 9, 1)), [(s(3), granted(2))]);
}

#[test]
fn a_replica_that_restarts_has_forgotten_whom_it_heard_and_waits_before_it_votes() {
    let mut rig = with_leases(cluster_of(3)).term(1).follower();
    rig.hears(2, append(1, (0, 0), &[], 0));
    rig.idles(Micros::from_millis(20));
    rig.crashes_and_restarts();
    rig.idles(Micros(TIMEOUT_MIN.0 - 1));
    assert_eq!(rig.hears(3, vote_request(2, 9, 1)), [(s(3), refused(1))]);
    rig.idles(Micros(1));
    assert_eq!(rig.hears(3, vote_request(2, 9, 1)), [(s(3), granted(2))]);
}

#[test]
fn a_replica_at_its_first_start_has_heard_no_leader_and_votes() {
    let mut rig = with_leases(cluster_of(3)).follower();
    assert_eq!(rig.hears(3, vote_request(1, 0, 0)), [(s(3), granted(1))]);
}

#[test]
fn a_forced_timeout_does_not_break_the_promise() {
    let mut rig = with_leases(cluster_of(3)).term(1).follower();
    rig.hears(2, append(1, (0, 0), &[], 0));
    rig.events();
    assert_eq!(rig.times_out(), []);
    assert_eq!((rig.role(), rig.cited()), (Role::Follower, vec![Rule::LeaseShorterThanTimeout]));
    rig.idles(TIMEOUT_MIN);
    assert_eq!(rig.times_out().len(), 2, "it stands now");
}

#[test]
fn a_leader_that_has_told_another_to_stand_has_no_lease_in_this_term_any_more() {
    // Dissertation §6.4.1: TimeoutNow may arrive late, and the other gets votes in spite of all promises.
    let mut rig = leasing(cluster_of(3));
    let sent = rig.is_to_hand_over_to(2);
    assert!(
        sent.iter().any(|(_, message)| matches!(message, Message::TimeoutNow { .. })),
        "S2 holds the whole log"
    );
    assert_eq!(rig.lease_until(), None);
    for _ in 0..20 {
        for (to, message) in rig.waits(HEARTBEAT) {
            if let Some(begun) = round(&message) {
                rig.hears(to.0 + 1, of_round(begun, matched(1, 1)));
            }
        }
        assert_eq!(rig.lease_until(), None, "also when S2 has not taken over in time");
    }
    rig.reads(1, ReadWay::Lease);
    assert_eq!(rig.answered(), [], "it has to ask");
}

#[test]
fn a_transfer_target_gets_votes_despite_the_promise() {
    let mut candidate = with_leases(cluster_of(3)).named(2).term(1).follower();
    candidate.hears(1, append(1, (0, 0), &[], 0));
    let sent = candidate.hears(1, timeout_now(1));
    let (_, request) = sent.into_iter().find(|(to, _)| *to == s(3)).expect("it asks S3");
    let mut voter = with_leases(cluster_of(3)).named(3).term(1).follower();
    voter.hears(1, append(1, (0, 0), &[], 0));
    assert_eq!(voter.hears(2, request), [(s(2), granted(2))]);
}

#[test]
fn a_lease_has_ended_before_any_follower_that_granted_it_may_vote() {
    // Dissertation §6.4.1, in the worst case: followers receive the round at once and vote as early as they
    // may.
    let mut leader = leasing(cluster_of(3));
    for beat in 2..20 {
        let mut follower = with_leases(cluster_of(3)).named(2).term(1).seed(beat).follower();
        let mut restarted = with_leases(cluster_of(3)).named(2).term(1).seed(beat).follower();
        let sent = leader.waits(HEARTBEAT);
        let start = leader.now();
        let (_, heartbeat) = sent.into_iter().find(|(to, _)| *to == s(2)).expect("it beats");
        follower.idles(start);
        restarted.idles(start);
        for (_, answer) in follower.hears(1, heartbeat.clone()) {
            // It already has its entry; only the round matters here.
            let begun = round(&answer).expect("it is an answer");
            leader.hears(2, of_round(begun, matched(1, 1)));
        }
        restarted.hears(1, heartbeat);
        restarted.crashes_and_restarts();
        let end = leader.lease_until().expect("it has a lease");
        assert!(end > start, "beat {beat}");
        for mut voter in [follower, restarted] {
            voter.idles(Micros(end.0 - start.0));
            assert_eq!(
                voter.hears(3, vote_request(2, 9, 1)),
                [(s(3), refused(1))],
                "beat {beat}, at the lease's end"
            );
            assert!(voter.deadline() > end, "and it does not stand itself");
        }
    }
}
