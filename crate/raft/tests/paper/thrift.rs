//! What leaders and candidates resend, and when (§5.1: servers retry), and how many followers a thrifty
//! leader sends an entry to.

use playground_raft::raft::{Change, Message, Micros, NodeId, NodeSet, Settings};

use super::messages::{
    append, carried, commit_notice, conflict, granted, leader_commit, matched, pre_granted, pre_refused,
    refused, s, set,
};
use super::node_rig::{Rig, Sent, Setup, cluster_of};

const HEARTBEAT: Micros = Micros::from_millis(50);
const RESEND: Micros = Micros::from_millis(5);

fn resending(settings: &mut Settings) {
    settings.resend = RESEND;
}

fn resending_with(settings: &mut Settings, pre_vote: bool) {
    settings.resend = RESEND;
    settings.pre_vote = pre_vote;
}

fn thrifty(settings: &mut Settings) {
    settings.resend = RESEND;
    settings.thrifty = true;
}

/// The receivers of these messages.
fn receivers(sent: &[Sent]) -> Vec<NodeId> {
    sent.iter().map(|&(to, _)| to).collect()
}

/// For each append: its receiver, the index before its entries, and their number.
fn entries(sent: &[Sent]) -> Vec<(NodeId, u64, usize)> {
    let carry = |(to, message): &Sent| carried(message).map(|(index, terms)| (*to, index, terms.len()));
    sent.iter().filter_map(carry).collect()
}

/// S1 leads `count` replicas, which all hold its no-op.
fn led_by_s1(count: u8, setup: impl FnOnce(Setup) -> Setup) -> Rig {
    let mut rig = setup(cluster_of(count)).leader();
    rig.waits(Micros::ZERO);
    for follower in 2..=count {
        rig.hears(follower, matched(1, 1));
    }
    rig
}

fn thrifty_leader(count: u8) -> Rig {
    led_by_s1(count, |setup| setup.settings(thrifty))
}

#[test]
fn a_thrifty_leader_sends_an_entry_to_just_a_quorum() {
    for (replicas, chosen) in [(1, 0), (2, 1), (3, 1), (4, 2), (5, 2), (7, 3)] {
        let sent = thrifty_leader(replicas).is_asked(1);
        let expected: Vec<NodeId> = (2..2 + chosen).map(s).collect();
        assert_eq!(receivers(&sent), expected, "of {replicas}");
        assert!(sent.iter().all(|(_, message)| *message == append(1, (1, 1), &[1], 1)));
    }
}

#[test]
fn a_thrifty_leader_commits_with_its_chosen_followers() {
    let mut rig = thrifty_leader(5);
    rig.is_asked(1);
    assert_eq!((rig.hears(2, matched(1, 2)), rig.commit()), (vec![], 1));
    assert_eq!((rig.hears(3, matched(1, 2)), rig.commit()), (vec![], 2));
}

#[test]
fn a_thrifty_leader_makes_its_election_known_to_all_at_once() {
    let mut rig = cluster_of(5).settings(thrifty).leader();
    assert_eq!(entries(&rig.waits(Micros::ZERO)), [(s(4), 0, 1), (s(5), 0, 1)], "the others have its no-op");
}

#[test]
fn a_thrifty_leader_announces_only_the_first_commit_of_its_term_at_once() {
    let mut rig = cluster_of(5).settings(thrifty).leader();
    rig.waits(Micros::ZERO);
    assert_eq!(rig.hears(2, matched(1, 1)), []);
    assert_eq!(
        rig.hears(3, matched(1, 1)),
        [(s(2), append(1, (1, 1), &[], 1)), (s(3), append(1, (1, 1), &[], 1))]
    );
    assert_eq!(rig.hears(4, matched(1, 1)), [(s(4), append(1, (1, 1), &[], 1))]);
    assert_eq!(rig.hears(5, matched(1, 1)), [(s(5), append(1, (1, 1), &[], 1))]);
    rig.is_asked(1);
    assert_eq!([rig.hears(2, matched(1, 2)), rig.hears(3, matched(1, 2))], [vec![], vec![]]);
    assert_eq!(rig.commit(), 2);
}

#[test]
fn unchosen_followers_catch_up_in_one_message_with_their_heartbeat() {
    let mut rig = thrifty_leader(5);
    for number in 1..=3 {
        rig.is_asked(number);
        rig.hears(2, matched(1, number + 1));
        rig.hears(3, matched(1, number + 1));
    }
    let expected = [(s(2), 4, 0), (s(3), 4, 0), (s(4), 1, 3), (s(5), 1, 3)];
    assert_eq!(entries(&rig.waits(HEARTBEAT)), expected);
    assert_eq!(rig.hears(4, matched(1, 4)), []);
    rig.is_asked(4);
    assert_eq!(rig.hears(4, matched(1, 4)), [], "and the next with the next one");
}

fn thrifty_with_commit_notices(settings: &mut Settings) {
    thrifty(settings);
    settings.commit_at_once = true;
}

#[test]
fn with_commit_at_once_unchosen_followers_catch_up_on_commit() {
    let mut rig = led_by_s1(5, |setup| setup.settings(thrifty_with_commit_notices));
    assert_eq!(receivers(&rig.is_asked(1)), [s(2), s(3)]);
    assert_eq!(rig.hears(2, matched(1, 2)), []);
    let (notice, brought) = (commit_notice(1, (2, 1), 2), append(1, (1, 1), &[1], 2));
    assert_eq!(
        rig.hears(3, matched(1, 2)),
        [(s(2), notice.clone()), (s(3), notice), (s(4), brought.clone()), (s(5), brought)]
    );
    assert_eq!([rig.hears(4, matched(1, 2)), rig.hears(5, matched(1, 2))], [vec![], vec![]]);
}

#[test]
fn a_follower_with_a_full_window_gets_a_committed_entry_after_its_next_answer() {
    let one_by_one = |settings: &mut Settings| {
        (settings.thrifty, settings.commit_at_once, settings.window) = (true, true, 1);
    };
    let mut rig = led_by_s1(3, |setup| setup.settings(one_by_one));
    rig.is_asked(1);
    assert_eq!(entries(&rig.hears(2, matched(1, 2))), [(s(2), 2, 0), (s(3), 1, 1)]);
    assert_eq!(receivers(&rig.is_asked(2)), [s(2)]);
    assert_eq!(entries(&rig.hears(2, matched(1, 3))), [(s(2), 3, 0)], "S3 has not answered");
    assert_eq!(entries(&rig.hears(3, matched(1, 2))), [(s(3), 2, 1)]);
}

#[test]
fn with_commit_at_once_a_follower_without_room_is_skipped_for_one_with_room() {
    let one_by_one = |settings: &mut Settings| {
        thrifty_with_commit_notices(settings);
        settings.window = 1;
    };
    let mut rig = led_by_s1(3, |setup| setup.settings(one_by_one));
    rig.is_asked(1);
    assert_eq!(entries(&rig.hears(2, matched(1, 2))), [(s(2), 2, 0), (s(3), 1, 1)]);
    assert_eq!(entries(&rig.is_asked(2)), [(s(2), 2, 1)], "S3 has not answered");
}

#[test]
fn the_first_commit_of_a_term_also_reaches_followers_that_lack_new_entries_at_once() {
    let mut rig = cluster_of(5).settings(thrifty_with_commit_notices).leader();
    rig.waits(Micros::ZERO);
    rig.is_asked(1);
    rig.hears(2, matched(1, 1));
    let sent = rig.hears(3, matched(1, 1));
    let knows = |follower| {
        let announces_commit = |(to, message): &Sent| *to == s(follower) && leader_commit(message) == Some(1);
        sent.iter().any(announces_commit)
    };
    assert!(knows(2) && knows(3), "{sent:?}");
}

#[test]
fn a_thrifty_leader_that_is_leaving_sends_to_a_majority_of_the_others() {
    // §6: it does not count itself.
    let mut rig = thrifty_leader(4);
    rig.is_to(Change::Configure { voters: set(&[2, 3, 4]), learners: NodeSet::default() });
    rig.waits(Micros::ZERO);
    assert_eq!(receivers(&rig.is_asked(1)).len(), 2);
}

#[test]
fn without_a_resend_time_entries_are_resent_after_a_heartbeat_interval() {
    let mut rig = led_by_s1(3, |setup| setup.settings(|settings| settings.thrifty = true));
    assert_eq!(entries(&rig.is_asked(1)), [(s(2), 1, 1)]);
    assert_eq!(entries(&rig.waits(HEARTBEAT)), [(s(2), 1, 1), (s(3), 1, 1)]);
}

/// One message at a time, with two entries at most.
fn thrifty_by_twos(settings: &mut Settings) {
    thrifty(settings);
    settings.max_batch = 2;
    settings.window = 1;
}

#[test]
fn a_follower_that_lacks_more_than_one_batch_gets_the_rest_at_once() {
    let mut rig = led_by_s1(3, |setup| setup.settings(thrifty_by_twos));
    for number in 1..=5 {
        rig.is_asked(number);
        rig.hears(2, matched(1, number + 1));
    }
    assert_eq!(entries(&rig.waits(HEARTBEAT)), [(s(2), 6, 0), (s(3), 1, 2)]);
    assert_eq!(entries(&rig.hears(3, matched(1, 3))), [(s(3), 3, 2)], "three are left");
    assert_eq!(entries(&rig.hears(3, matched(1, 5))), [], "one is left");
    rig.is_asked(6);
    rig.hears(2, matched(1, 7));
    assert_eq!(entries(&rig.hears(3, matched(1, 5))), [], "two are left, which the next heartbeat brings");
}

#[test]
fn a_chosen_follower_that_times_out_is_replaced_by_the_next_best() {
    let mut rig = thrifty_leader(5);
    rig.is_asked(1);
    rig.hears(2, matched(1, 2));
    assert_eq!(rig.waits(Micros(RESEND.0 - 1)), [], "S3 has its time");
    assert_eq!(entries(&rig.waits(Micros(1))), [(s(4), 1, 1)]);
    rig.hears(4, matched(1, 2));
    assert_eq!(rig.commit(), 2);
    let sent = rig.waits(HEARTBEAT);
    assert_eq!(entries(&sent).iter().find(|(to, ..)| *to == s(3)), Some(&(s(3), 1, 1)), "with its heartbeat");
}

#[test]
fn each_follower_gets_its_missing_entries_instead_of_its_heartbeat() {
    let mut rig = thrifty_leader(5);
    for (number, (one, other), (index, count)) in [
        (1, (2, 3), (1, 1)),
        (2, (4, 5), (1, 2)),
        (3, (2, 3), (2, 2)),
        (4, (4, 5), (3, 2)),
        (5, (2, 3), (4, 2)),
    ] {
        assert_eq!(rig.waits(Micros(HEARTBEAT.0 / 3)), [], "before entry {number}");
        assert_eq!(entries(&rig.is_asked(number)), [(s(one), index, count), (s(other), index, count)]);
        rig.hears(one, matched(1, number + 1));
        rig.hears(other, matched(1, number + 1));
    }
}

#[test]
fn a_silent_follower_is_left_out_while_others_answer() {
    let mut rig = thrifty_leader(3);
    assert_eq!(receivers(&rig.is_asked(1)), [s(2)]);
    // S2 is dead.
    assert_eq!(entries(&rig.waits(RESEND)), [(s(3), 1, 1)]);
    rig.hears(3, matched(1, 2));
    for number in 2..=9 {
        assert_eq!(receivers(&rig.is_asked(number)), [s(3)]);
        rig.hears(3, matched(1, number + 1));
    }
    assert_eq!(
        receivers(&rig.waits(Micros(HEARTBEAT.0 - RESEND.0))),
        [s(2)],
        "a heartbeat after the last time"
    );
}

#[test]
fn a_silent_follower_that_is_sent_a_snapshot_is_left_out_too() {
    // §7: no entry can follow before the snapshot is there.
    let mut rig = cluster_of(3).log(&[1, 1]).compacted(2).settings(thrifty).leader();
    rig.waits(Micros::ZERO);
    rig.hears(2, matched(2, 3));
    rig.hears(3, conflict(2, 2, (0, 0)));
    assert_eq!(rig.sends_snapshot_to(3), Some(2));
    // S3 is dead.
    for number in 1..=9 {
        rig.waits(Micros(HEARTBEAT.0 / 3));
        assert_eq!(receivers(&rig.is_asked(number)), [s(2)], "command {number}");
        rig.hears(2, matched(2, number + 3));
    }
}

#[test]
fn a_thrifty_leader_without_a_quorum_tries_all_and_backs_off_to_heartbeats() {
    let mut rig = thrifty_leader(5);
    rig.is_asked(1);
    let first = rig.waits(HEARTBEAT);
    for follower in 2..=5 {
        assert!(receivers(&first).contains(&s(follower)), "S{follower} is tried");
    }
    rig.waits(HEARTBEAT);
    let later = rig.waits(Micros(20 * HEARTBEAT.0)).len();
    assert!((80..=84).contains(&later), "{later} messages in twenty heartbeat intervals");
    rig.hears(4, matched(1, 2));
    rig.hears(5, matched(1, 2));
    assert_eq!(rig.commit(), 2);
}

#[test]
fn a_thrifty_leader_of_a_joint_configuration_sends_to_a_quorum_of_both() {
    // §6: the voters change from S1, S2, S3 to S1, S4, S5.
    let mut rig = led_by_s1(3, |setup| setup.among(5).settings(thrifty));
    rig.is_to(Change::Configure { voters: set(&[1, 4, 5]), learners: NodeSet::default() });
    rig.waits(Micros::ZERO);
    for (follower, index) in [(2, 2), (3, 2), (4, 2), (5, 2)] {
        rig.hears(follower, matched(1, index));
    }
    assert!(rig.configuration().is_joint());
    rig.waits(Micros::ZERO);
    let sent = rig.is_asked(1);
    let side =
        |numbers: &[u8]| receivers(&sent).iter().filter(|to| numbers.iter().any(|&n| s(n) == **to)).count();
    assert_eq!((side(&[2, 3]), side(&[4, 5])), (1, 1), "{sent:?}");
}

#[test]
fn a_transfer_target_gets_the_whole_log_at_once() {
    // §3.10 of the dissertation.
    let mut rig = thrifty_leader(5);
    rig.is_asked(1);
    rig.hears(2, matched(1, 2));
    rig.hears(3, matched(1, 2));
    assert_eq!(entries(&rig.is_to_hand_over_to(5)), [(s(5), 1, 1)]);
    let sent = rig.hears(5, matched(1, 2));
    assert!(matches!(sent.as_slice(), [(to, Message::TimeoutNow { .. })] if *to == s(5)), "{sent:?}");
}

#[test]
fn an_awaited_follower_gets_even_a_small_remainder_at_once() {
    let mut rig = led_by_s1(3, |setup| setup.settings(thrifty_by_twos));
    for number in 1..=3 {
        rig.is_asked(number);
        rig.hears(2, matched(1, number + 1));
    }
    assert_eq!(entries(&rig.is_to_hand_over_to(3)), [(s(3), 1, 2)]);
    assert_eq!(entries(&rig.hears(3, matched(1, 3))), [(s(3), 3, 1)], "the others wait for it to lead");

    let mut rig = led_by_s1(3, |setup| setup.among(4).settings(thrifty_by_twos));
    rig.is_asked(1);
    rig.is_to(Change::AddLearner(s(4)));
    assert!(entries(&rig.waits(Micros::ZERO)).contains(&(s(4), 3, 0)));
    assert_eq!(entries(&rig.hears(4, conflict(1, 3, (0, 0)))), [(s(4), 0, 2)]);
    assert_eq!(entries(&rig.hears(4, matched(1, 2))), [(s(4), 2, 1)], "it is to catch up");
}

#[test]
fn without_thrift_all_get_every_entry_at_once() {
    let mut rig = led_by_s1(5, |setup| setup.settings(resending));
    assert_eq!(receivers(&rig.is_asked(1)), NodeSet::first(5).iter().skip(1).collect::<Vec<_>>());
}

#[test]
fn the_resend_timeout_doubles_up_to_a_heartbeat_interval() {
    let mut rig = led_by_s1(2, |setup| setup.settings(resending));
    rig.is_asked(1);
    for millis in [5, 10, 20, 40, 50, 50, 50] {
        assert_eq!(rig.waits(Micros(millis * 1_000 - 1)), [], "within {millis} ms");
        assert_eq!(entries(&rig.waits(Micros(1))), [(s(2), 1, 1)], "after {millis} ms");
    }
    rig.hears(2, matched(1, 2));
    rig.is_asked(2);
    assert_eq!(entries(&rig.waits(RESEND)), [(s(2), 2, 1)], "who answers has only so long again");
}

#[test]
fn an_answer_restarts_the_timeout_of_the_remaining_messages() {
    let mut rig = led_by_s1(2, |setup| setup.settings(resending));
    rig.is_asked(1);
    rig.is_asked(2);
    rig.idles(Micros(RESEND.0 - 1));
    rig.hears(2, matched(1, 2));
    assert_eq!(rig.waits(Micros(RESEND.0 - 1)), []);
    assert_eq!(entries(&rig.waits(Micros(1))), [(s(2), 2, 1)]);
}

#[test]
fn an_up_to_date_follower_gets_only_heartbeats() {
    let mut rig = led_by_s1(2, |setup| setup.settings(resending));
    rig.is_asked(1);
    rig.hears(2, matched(1, 2));
    assert_eq!(rig.waits(Micros(HEARTBEAT.0 - 1)), []);
    assert_eq!(entries(&rig.waits(Micros(1))), [(s(2), 2, 0)]);
}

#[test]
fn a_candidate_retries_silent_voters_like_a_leader_resends_entries() {
    for pre_vote in [false, true] {
        let mut rig = cluster_of(5).settings(|settings| resending_with(settings, pre_vote)).follower();
        let asked = rig.times_out();
        assert_eq!(receivers(&asked), [s(2), s(3), s(4), s(5)]);
        rig.hears(3, if pre_vote { pre_granted(0, 1) } else { granted(1) });
        for millis in [5, 10, 20, 40, 50] {
            assert_eq!(rig.waits(Micros(millis * 1_000 - 1)), [], "within {millis} ms");
            let again = rig.waits(Micros(1));
            assert_eq!(receivers(&again), [s(2), s(4), s(5)], "after {millis} ms");
            assert!(again.iter().all(|(_, message)| *message == asked[0].1), "the same, word for word");
        }
    }
}

#[test]
fn a_candidate_retries_refusing_voters_only_at_the_heartbeat_interval() {
    for pre_vote in [false, true] {
        let mut rig = cluster_of(5).settings(|settings| resending_with(settings, pre_vote)).follower();
        rig.times_out();
        rig.hears(2, if pre_vote { pre_refused(0, 1) } else { refused(1) });
        for millis in [5, 10, 20] {
            assert_eq!(
                receivers(&rig.waits(Micros(millis * 1_000))),
                [s(3), s(4), s(5)],
                "after {millis} ms"
            );
        }
        assert_eq!(receivers(&rig.waits(Micros(40_000))), [s(2), s(3), s(4), s(5)]);
    }
}

#[test]
fn without_resending_a_candidate_waits_for_its_next_election() {
    let mut rig = cluster_of(5).candidate();
    assert_eq!(rig.waits(Micros(2 * HEARTBEAT.0)), []);
}

#[test]
fn an_adaptive_leader_waits_longer_for_a_follower_that_has_been_slow() {
    let adapting = |settings: &mut Settings| {
        settings.resend = RESEND;
        settings.resend_adapts = true;
    };
    let mut rig = led_by_s1(3, |setup| setup.settings(adapting));

    // S2 answers at once, and S3 just before the leader would resend.
    for index in 2..6 {
        rig.is_asked(index);
        rig.hears(2, matched(1, index));
        rig.waits(Micros::from_millis(4));
        rig.hears(3, matched(1, index));
    }

    rig.is_asked(6);
    assert_eq!(receivers(&rig.waits(RESEND)), [s(2)]);
    assert_eq!(receivers(&rig.waits(Micros::from_millis(3))), [s(3)]);
}

#[test]
fn the_estimated_response_time_rises_quickly_and_falls_slowly() {
    let mut rig = led_by_s1(3, |setup| setup.settings(resending));

    for (index, measured, estimate) in [(2, 3_200, 1_600), (3, 3_200, 2_400), (4, 800, 2_300)] {
        rig.is_asked(index);
        rig.idles(Micros(measured));
        rig.hears(2, matched(1, index));
        assert_eq!(rig.response_time(2), Micros(estimate));
    }
}
