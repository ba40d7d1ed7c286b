//! §8 and the dissertation's §6.4: reads that write nothing to the log. Those by lease are in `leases`.

use playground_raft::raft::{Assurance, Event, Impossibility, LogIndex, Micros, ReadId, ReadWay, Role, Rule};

use super::messages::{append, conflict, granted, matched, of_round, refused, round, s};
use super::node_rig::{Rig, Setup, cluster_of};

const HEARTBEAT: Micros = Micros::from_millis(50);
const TIMEOUT_MAX: Micros = Micros::from_millis(300);

/// The leader of term 1, with its first entry committed and all answers in.
pub(crate) fn settled(setup: Setup, replicas: u8) -> Rig {
    let mut rig = setup.leader();
    for follower in 2..=replicas {
        rig.hears(follower, matched(1, 1));
    }
    assert_eq!(rig.commit(), 1);
    rig.events();
    rig
}

#[test]
fn a_leader_confirms_by_a_round_of_heartbeats_that_it_still_leads_before_it_reads() {
    // ReadIndex, dissertation §6.4, steps 1 to 4.
    let mut rig = settled(cluster_of(5), 5);
    let heartbeat = of_round(1, append(1, (1, 1), &[], 1));
    let all: Vec<_> = (2..=5).map(|follower| (s(follower), heartbeat.clone())).collect();
    assert_eq!(rig.reads(7, ReadWay::ReadIndex), all);
    rig.hears(2, of_round(1, matched(1, 1)));
    rig.hears(2, of_round(1, matched(1, 1)));
    assert_eq!(
        rig.answered(),
        [],
        "one follower and the leader are no quorum of five, however often it answers"
    );
    rig.hears(3, of_round(1, matched(1, 1)));
    assert_eq!(rig.answered(), [(7, 1)]);
    assert_eq!(
        rig.events(),
        [
            Event::ReadAsked { read: ReadId(7) },
            Event::ReadServed { read: ReadId(7), index: LogIndex(1), sure: Assurance::Quorum }
        ]
    );
}

#[test]
fn without_read_after_confirmation_a_leader_reads_without_asking_whether_it_still_leads() {
    // §8: it may have been deposed long ago.
    let mut rig = settled(cluster_of(5).without(Rule::ReadAfterConfirmation), 5);
    rig.idles(Micros(3 * TIMEOUT_MAX.0));
    for way in [ReadWay::ReadIndex, ReadWay::Lease] {
        assert_eq!(rig.reads(1, way), [], "{way:?}");
        assert_eq!(rig.answered(), [(1, 1)], "{way:?}");
        let sure = Assurance::Nothing;
        assert!(rig.events().contains(&Event::ReadServed { read: ReadId(1), index: LogIndex(1), sure }));
    }
}

#[test]
fn a_replica_alone_in_its_cluster_reads_at_once() {
    let mut rig = cluster_of(1).leader();
    for way in [ReadWay::ReadIndex, ReadWay::Lease] {
        assert_eq!(rig.reads(1, way), []);
        assert_eq!(rig.answered(), [(1, 1)], "{way:?}");
    }
}

#[test]
fn a_read_sees_at_least_the_commit_index_at_its_arrival() {
    let mut rig = settled(cluster_of(3), 3);
    rig.is_asked(5);
    rig.reads(1, ReadWay::ReadIndex);
    rig.hears(2, matched(1, 2));
    assert_eq!((rig.commit(), rig.answered()), (2, vec![]), "a commit confirms no read");
    rig.reads(2, ReadWay::ReadIndex);
    rig.hears(2, of_round(1, matched(1, 2)));
    rig.hears(2, of_round(2, matched(1, 2)));
    assert_eq!(rig.answered(), [(1, 1), (2, 2)]);
}

#[test]
fn a_new_leader_does_not_read_before_an_entry_of_its_own_term_is_committed() {
    // ReadAfterOwnCommit, dissertation §6.4, step 1.
    let mut rig = cluster_of(3).log(&[1]).leader();
    assert_eq!(rig.reads(1, ReadWay::ReadIndex), []);
    assert_eq!(rig.cited(), [Rule::ReadAfterOwnCommit]);
    let sent = rig.hears(2, matched(2, 2));
    assert_eq!(rig.commit(), 2, "entry 1 is committed with it, and may have been before");
    assert!(
        sent.iter().any(|(_, message)| round(message) == Some(1)),
        "only now does the read have its round"
    );
    rig.hears(2, of_round(1, matched(2, 2)));
    assert_eq!(rig.answered(), [(1, 2)]);
}

#[test]
fn a_leader_without_a_no_op_lets_reads_wait_for_its_first_command() {
    for way in [ReadWay::ReadIndex, ReadWay::Lease] {
        let mut rig = cluster_of(3).log(&[1]).without_no_op().leader();
        rig.changes(|settings| settings.reads = way);
        rig.hears(2, matched(2, 1));
        rig.reads(1, way);
        rig.waits(Micros(3 * HEARTBEAT.0));
        assert_eq!(rig.answered(), [], "{way:?}: entry 1 may be committed, and the leader cannot know");
        rig.is_asked(5);
        rig.hears(2, matched(2, 2));
        let begun = rig.waits(HEARTBEAT).iter().filter_map(|(_, message)| round(message)).max();
        rig.hears(2, of_round(begun.expect("it beats"), matched(2, 2)));
        assert_eq!(rig.answered(), [(1, 2)], "{way:?}");
    }
}

#[test]
fn without_read_after_own_commit_a_new_leader_misses_what_was_committed() {
    let mut rig = cluster_of(3).log(&[1]).without(Rule::ReadAfterOwnCommit).leader();
    rig.reads(1, ReadWay::ReadIndex);
    rig.hears(2, of_round(1, conflict(2, 1, (0, 0))));
    assert_eq!(rig.answered(), [(1, 0)], "entry 1 may have been committed in term 1");
}

#[test]
fn an_answer_confirms_only_reads_that_were_asked_before_its_round() {
    // ConfirmationBoundToRead, dissertation §6.4: the heartbeats come after the read.
    let mut rig = settled(cluster_of(3), 3);
    rig.reads(1, ReadWay::ReadIndex);
    rig.hears(2, matched(1, 1));
    assert_eq!(rig.answered(), [], "this answer was under way before the read was asked");
    assert_eq!(rig.cited(), [Rule::ConfirmationBoundToRead]);
    rig.reads(2, ReadWay::ReadIndex);
    let sent = rig.hears(2, of_round(1, matched(1, 1)));
    assert_eq!(rig.answered(), [(1, 1)], "the second read came after that round had begun");
    assert!(sent.iter().all(|(_, message)| round(message) == Some(2)), "it gets a round of its own");
    rig.hears(2, of_round(1, matched(1, 1)));
    rig.hears(3, of_round(1, matched(1, 1)));
    assert_eq!(rig.answered(), [], "late answers to the first read do not serve its retry");
    rig.hears(3, of_round(2, matched(1, 1)));
    assert_eq!(rig.answered(), [(2, 1)]);
}

#[test]
fn without_confirmation_bound_to_read_any_answer_confirms() {
    let mut rig = settled(cluster_of(3).without(Rule::ConfirmationBoundToRead), 3);
    rig.reads(1, ReadWay::ReadIndex);
    rig.hears(2, matched(1, 1));
    assert_eq!(rig.answered(), [(1, 1)]);
}

#[test]
fn reads_that_come_while_others_wait_share_the_next_round() {
    let mut rig = settled(cluster_of(3), 3);
    assert_eq!(rig.reads(1, ReadWay::ReadIndex).len(), 2);
    for read in 2..=100 {
        assert_eq!(rig.reads(read, ReadWay::ReadIndex), [], "read {read} waits for the round after this");
    }
    assert_eq!(rig.hears(2, of_round(1, matched(1, 1))).len(), 2, "one round for all that wait");
    assert_eq!(rig.answered(), [(1, 1)]);
    assert_eq!(rig.hears(3, of_round(2, matched(1, 1))), []);
    assert_eq!(rig.answered(), (2..=100).map(|read| (read, 1)).collect::<Vec<_>>());
}

#[test]
fn a_waiting_read_shows_its_index_and_round_or_that_it_came_too_early() {
    let mut rig = cluster_of(3).leader();
    rig.reads(1, ReadWay::ReadIndex);
    assert_eq!(rig.pending_reads(), [(1, None)]);
    rig.hears(2, matched(1, 1));
    rig.reads(2, ReadWay::ReadIndex);
    assert_eq!(rig.pending_reads(), [(1, Some((1, 1))), (2, Some((1, 2)))]);
    rig.hears(2, of_round(1, matched(1, 1)));
    assert_eq!(rig.pending_reads(), [(2, Some((1, 2)))]);
}

#[test]
fn reads_do_not_wait_for_a_round_whose_messages_were_lost() {
    let mut rig = settled(cluster_of(3), 3);
    rig.reads(1, ReadWay::ReadIndex);
    rig.reads(2, ReadWay::ReadIndex);
    let again = rig.waits(HEARTBEAT);
    assert_eq!(again.iter().filter_map(|(_, message)| round(message)).collect::<Vec<_>>(), [2, 2]);
    rig.hears(3, of_round(2, matched(1, 1)));
    assert_eq!(rig.answered(), [(1, 1), (2, 1)], "the later round confirms both");
}

#[test]
fn frequent_reads_do_not_delay_resending_lost_entries() {
    let mut rig = settled(cluster_of(3), 3);
    rig.is_asked(5);
    let mut carried = 0;
    for read in 0..20 {
        rig.reads(read, ReadWay::ReadIndex);
        let begun = of_round(read + 1, matched(1, 1));
        rig.hears(3, begun);
        let sent = rig.waits(Micros::from_millis(10));
        carried +=
            sent.iter().filter(|(to, message)| *to == s(2) && *message != append(1, (1, 1), &[], 1)).count();
    }
    assert!(carried >= 3, "S2 was sent its entry {carried} times in 200 ms");
}

#[test]
fn answers_may_arrive_out_of_order() {
    let mut rig = settled(cluster_of(5), 5);
    rig.reads(1, ReadWay::ReadIndex);
    rig.reads(2, ReadWay::ReadIndex);
    rig.waits(HEARTBEAT);
    rig.hears(2, of_round(2, matched(1, 1)));
    rig.hears(2, of_round(1, matched(1, 1)));
    rig.hears(3, of_round(2, matched(1, 1)));
    assert_eq!(rig.answered(), [(1, 1), (2, 1)], "that S2 answered the later round is not forgotten");
}

#[test]
fn a_follower_that_lacks_entries_confirms_that_its_leader_leads_all_the_same() {
    let mut rig = settled(cluster_of(3), 2);
    rig.reads(1, ReadWay::ReadIndex);
    rig.hears(3, of_round(1, conflict(1, 1, (0, 0))));
    assert_eq!(rig.answered(), [(1, 1)]);
}

#[test]
fn refusing_a_message_of_an_earlier_term_does_not_echo_its_round() {
    // Dissertation §6.4: its sender may lead again by now, and rounds restart with each leadership. The
    // answer has the current term, so it would confirm a round of the current leadership that nobody has
    // received.
    let mut rig = cluster_of(3).term(5).follower();
    let refused = rig.hears(2, of_round(7, append(3, (0, 0), &[], 0)));
    assert_eq!(refused, [(s(2), of_round(0, conflict(5, 0, (0, 0))))]);
}

#[test]
fn an_answer_to_an_unknown_round_is_ignored() {
    let mut rig = settled(cluster_of(3), 3);
    rig.reads(1, ReadWay::ReadIndex);
    rig.hears(2, of_round(2, matched(1, 1)));
    assert_eq!(rig.answered(), []);
    assert!(rig.events().contains(&Event::Impossible { from: s(2), why: Impossibility::NeverSent }));
}

#[test]
fn a_follower_repeats_the_round_in_its_answer() {
    let mut rig = cluster_of(3).term(1).follower();
    assert_eq!(rig.hears(2, of_round(4, append(1, (0, 0), &[1], 0))), [(s(2), of_round(4, matched(1, 1)))]);
    let refusal = of_round(5, conflict(1, 3, (1, 1)));
    assert_eq!(rig.hears(2, of_round(5, append(1, (3, 1), &[], 0))), [(s(2), refusal)]);
}

#[test]
fn a_non_leader_answers_no_read() {
    for mut rig in [cluster_of(3).follower(), cluster_of(3).candidate()] {
        rig.reads(1, ReadWay::ReadIndex);
        rig.reads(2, ReadWay::Lease);
        assert_eq!((rig.answered(), rig.lost()), (vec![], vec![1, 2]), "{:?}", rig.role());
    }
}

#[test]
fn a_leader_that_steps_down_redirects_waiting_reads() {
    let mut rig = settled(cluster_of(3), 3);
    rig.reads(1, ReadWay::ReadIndex);
    rig.reads(2, ReadWay::ReadIndex);
    rig.hears(3, refused(2));
    assert_eq!((rig.role(), rig.lost(), rig.answered()), (Role::Follower, vec![1, 2], vec![]));
    let mut early = cluster_of(3).log(&[1]).leader();
    early.reads(3, ReadWay::Lease);
    early.hears(3, refused(7));
    assert_eq!(early.lost(), [3], "also for one that waited for the first commit");
}

#[test]
fn answers_from_an_earlier_leadership_confirm_nothing() {
    let mut rig = settled(cluster_of(3), 3);
    rig.reads(1, ReadWay::ReadIndex);
    rig.hears(3, refused(2));
    rig.times_out();
    rig.hears(2, granted(3));
    assert_eq!(rig.role(), Role::Leader);
    rig.hears(2, matched(3, 2));
    rig.reads(2, ReadWay::ReadIndex);
    rig.hears(2, of_round(1, matched(1, 1)));
    assert_eq!(rig.answered(), [], "that answer is of term 1");
    rig.hears(2, of_round(1, matched(3, 2)));
    assert_eq!(rig.answered(), [(2, 2)]);
}

#[test]
fn a_leader_without_a_quorum_redirects_waiting_reads() {
    // CheckQuorum, dissertation §6.2.
    let mut rig = settled(cluster_of(3).settings(|settings| settings.check_quorum = true), 3);
    rig.reads(1, ReadWay::ReadIndex);
    rig.waits(Micros(3 * TIMEOUT_MAX.0));
    assert_ne!(rig.role(), Role::Leader);
    assert_eq!((rig.answered(), rig.lost()), (vec![], vec![1]));
}
