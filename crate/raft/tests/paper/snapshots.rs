//! §7: a snapshot replaces a log's first entries, and a leader sends it to a follower that lacks them.
//! `installing` covers the follower's side.

use playground_raft::raft::{Appended, Event, Impossibility, LogIndex, Message, Micros, ReadWay, Term};

use super::messages::{
    append, carried, conflict, install, matched, of_round, received, received_whole, round, s, snapshot,
    vote_request, voters,
};
use super::node_rig::{Rig, Sent, cluster_of};
use super::small_network::SmallNetwork;

/// The heartbeat interval.
const BEAT: Micros = Micros::from_millis(50);

/// S1 leads term 2 and has compacted its log [1, 1, 1, 1, 1, 1, 2] up to entry 6; all but S2 have it. A part of its
/// snapshot is two bytes long.
fn compacted_leader() -> Rig {
    let setup = cluster_of(3).log(&[1; 6]).settings(|settings| settings.snapshot_chunk = 2);
    let mut rig = setup.without_no_op().leader();
    rig.hears(3, matched(2, 6));
    rig.is_asked(2);
    rig.hears(3, matched(2, 7));
    assert_eq!(rig.commit(), 7);
    rig.compacts(6);
    rig.events();
    rig
}

/// The same, when S2 has said that it has nothing and the first part is on its way.
fn leader_that_sends_its_snapshot() -> Rig {
    let mut rig = compacted_leader();
    assert_eq!(rig.hears(2, conflict(2, 6, (0, 0))), [(s(2), install(2, (6, 1), 0, 2))]);
    rig
}

/// S2 answers the chunk that began at `offset`, with the bytes it has so far.
fn part_received(leader: &mut Rig, offset: u64, bytes: u64) -> Vec<Sent> {
    leader.hears(2, received(2, 6, offset, bytes))
}

#[test]
fn a_replica_compacts_only_committed_entries() {
    // "Each server takes snapshots independently, covering just the committed entries in its log."
    let mut rig = cluster_of(3).log(&[1, 1, 1]).follower();
    rig.hears(2, append(1, (3, 1), &[], 2));
    rig.compacts(3);
    assert_eq!((rig.base(), rig.terms()), ((0, 0), vec![1, 1, 1]), "entry 3 is not known to be committed");
    rig.compacts(2);
    assert_eq!((rig.base(), rig.terms()), ((2, 1), vec![1]));
    assert!(rig.events().contains(&Event::Compacted { index: LogIndex(2), bytes: 2 }));
}

#[test]
fn only_a_later_snapshot_replaces_an_earlier_one() {
    // "It may delete all log entries up through the last included index, as well as any prior snapshot."
    let mut rig = cluster_of(3).log(&[1, 1, 1]).follower();
    rig.hears(2, append(1, (3, 1), &[], 3));
    rig.compacts(1);
    rig.compacts(3);
    assert_eq!((rig.base(), rig.terms()), ((3, 1), vec![]));
    rig.compacts(2);
    assert_eq!((rig.base(), rig.durable_base()), ((3, 1), (3, 1)));
}

#[test]
fn the_consistency_check_after_a_snapshot_uses_its_last_term() {
    // "These are preserved to support the AppendEntries consistency check for the first log entry following the
    // snapshot."
    let follower = || cluster_of(3).log(&[1, 2]).compacted(2).term(3).follower();
    assert_eq!(follower().hears(2, append(3, (2, 2), &[3], 0)), [(s(2), matched(3, 3))]);
    assert_eq!(follower().hears(2, append(3, (3, 3), &[3], 0)), [(s(2), conflict(3, 3, (2, 2)))]);
}

#[test]
fn a_vote_uses_the_last_entry_even_if_it_is_in_a_snapshot() {
    // §5.4.1.
    let voter = || cluster_of(3).log(&[1, 2]).compacted(2).follower();
    for (last_index, last_term, granted) in [(2, 2, true), (1, 2, false), (9, 1, false), (1, 3, true)] {
        let answer = voter().hears(2, vote_request(4, last_index, last_term));
        assert_eq!(answer, [(s(2), Message::Vote { term: Term(4), granted })], "{last_index}, {last_term}");
    }
    let mut candidate = cluster_of(3).log(&[1, 2]).compacted(2).follower();
    assert_eq!(candidate.times_out()[0].1, vote_request(3, 2, 2));
}

#[test]
fn an_append_that_begins_before_the_end_of_the_snapshot_agrees_with_it() {
    // Everything in a snapshot is committed, so every leader has it.
    let mut rig = cluster_of(3).log(&[1, 1, 1]).compacted(3).follower();
    assert_eq!(rig.hears(2, append(1, (0, 0), &[1, 1], 2)), [(s(2), matched(1, 2))], "all of it is old");
    assert_eq!(rig.terms(), [0; 0]);
    assert_eq!(rig.hears(2, append(1, (1, 1), &[1, 1, 1, 1], 4)), [(s(2), matched(1, 5))]);
    assert_eq!((rig.terms(), rig.commit(), rig.applied()), (vec![1, 1], 4, &[4][..]));
    assert_eq!(rig.hears(2, append(1, (2, 1), &[1, 1], 4)), [(s(2), matched(1, 4))], "it is late");
    assert_eq!(rig.terms(), [1, 1], "and removes nothing");
}

#[test]
fn a_leader_sends_its_snapshot_when_a_follower_needs_a_compacted_entry() {
    // "This happens when the leader has already discarded the next log entry that it needs to send to a follower."
    let mut rig = compacted_leader();
    assert_eq!(rig.hears(2, conflict(2, 6, (5, 1))), [(s(2), install(2, (6, 1), 0, 2))]);
    assert_eq!((rig.sends_snapshot_to(2), rig.progress(2), rig.in_flight(2)), (Some(6), (0, 7), 1));
    assert!(rig.events().contains(&Event::SnapshotSent { to: s(2), index: LogIndex(6) }));
}

#[test]
fn a_leader_keeps_entries_that_a_responsive_follower_needs_soon() {
    // The first of the entries in flight may be lost, and a snapshot may cost more than they do.
    let compacted = |idle: Micros, batch: usize, last: u64| {
        let setup = cluster_of(3).log(&[1; 6]).settings(|settings| {
            (settings.window, settings.max_batch) = (1, batch);
        });
        let mut rig = setup.leader();
        rig.hears(2, matched(2, 6));
        for number in 8..=last {
            rig.is_asked(number);
        }
        rig.hears(3, matched(2, last));
        rig.idles(idle);
        rig.compacts(last);
        (rig.base().0, rig.durable_base().0)
    };
    assert_eq!(compacted(BEAT, 64, 8), (6, 8), "no one needs it from the disk");
    assert_eq!(compacted(BEAT, 2, 8), (6, 8), "two entries may be under way");
    assert_eq!(compacted(BEAT, 1, 8), (8, 8), "it lags by more than that");
    assert_eq!(compacted(BEAT, 2, 10), (10, 10), "by more than the two that may be under way");
    assert_eq!(compacted(Micros::from_millis(150), 64, 8), (8, 8), "it answers no more");
}

#[test]
fn retained_entries_are_not_snapshotted_again() {
    let mut rig = cluster_of(3).log(&[1; 6]).leader();
    rig.hears(2, matched(2, 6));
    rig.hears(3, matched(2, 7));
    rig.compacts(7);
    rig.compacts(6);
    assert_eq!((rig.base(), rig.durable_base()), ((6, 1), (7, 2)));
}

#[test]
fn a_leader_that_still_has_the_entry_sends_it() {
    let mut rig = compacted_leader();
    let sent = rig.hears(2, conflict(2, 7, (6, 1)));
    assert_eq!(sent, [], "what is answered was never sent");
    assert_eq!(rig.hears(2, matched(2, 6)), [(s(2), append(2, (6, 1), &[2], 7))]);
    assert_eq!(rig.sends_snapshot_to(2), None);
}

#[test]
fn each_answer_triggers_the_next_chunk_and_the_last_one_the_following_entries() {
    // Figure 13.
    let mut rig = leader_that_sends_its_snapshot();
    assert_eq!(part_received(&mut rig, 0, 2), [(s(2), install(2, (6, 1), 2, 4))]);
    assert_eq!(part_received(&mut rig, 2, 4), [(s(2), install(2, (6, 1), 4, 6))]);
    assert_eq!(rig.hears(2, received_whole(2, 6)), [(s(2), append(2, (6, 1), &[2], 7))]);
    assert_eq!((rig.sends_snapshot_to(2), rig.progress(2)), (None, (6, 8)));
}

#[test]
fn a_repeated_or_late_answer_triggers_nothing() {
    let mut rig = leader_that_sends_its_snapshot();
    part_received(&mut rig, 0, 2);
    assert_eq!(part_received(&mut rig, 0, 2), [], "repeated");
    part_received(&mut rig, 2, 4);
    assert_eq!(part_received(&mut rig, 0, 2), [], "late");
    assert_eq!(rig.hears(2, received(2, 5, 4, 5)), [], "of another snapshot");
    assert_eq!(rig.hears(2, received(1, 6, 4, 6)), [], "of an earlier term");
    assert_eq!(rig.hears(2, conflict(2, 6, (0, 0))), [], "the refusal that began it");
    assert_eq!(part_received(&mut rig, 4, 5), [(s(2), install(2, (6, 1), 5, 6))]);
}

#[test]
fn an_unanswered_chunk_is_resent_with_the_next_heartbeat() {
    // §5.5: a leader retries indefinitely.
    let mut rig = leader_that_sends_its_snapshot();
    part_received(&mut rig, 0, 2);
    for _ in 0..3 {
        let sent = rig.waits(BEAT);
        assert!(sent.contains(&(s(2), install(2, (6, 1), 2, 4))), "{sent:?}");
        assert!(!sent.iter().any(|(to, message)| *to == s(2) && carried(message).is_some()), "{sent:?}");
    }
}

#[test]
fn a_leader_goes_on_with_the_snapshot_that_it_began_to_send() {
    let mut rig = leader_that_sends_its_snapshot();
    rig.idles(Micros::from_millis(200));
    rig.compacts(7);
    assert_eq!(part_received(&mut rig, 0, 2), [(s(2), install(2, (6, 1), 2, 4))]);
    part_received(&mut rig, 2, 4);
    let sent = rig.hears(2, received_whole(2, 6));
    assert_eq!(sent, [(s(2), append(2, (6, 1), &[2], 7))], "entry 7 was kept for it");
}

#[test]
fn a_leader_keeps_the_entries_after_a_snapshot_it_is_sending_to_a_responsive_follower() {
    // Otherwise a follower of a busy leader would be sent one snapshot after another.
    let mut rig = leader_that_sends_its_snapshot();
    rig.idles(Micros::from_millis(100));
    part_received(&mut rig, 0, 2);
    rig.idles(Micros::from_millis(100));
    rig.compacts(7);
    assert_eq!((rig.base(), rig.durable_base()), ((6, 1), (7, 2)));
    part_received(&mut rig, 2, 4);
    assert_eq!(rig.hears(2, received_whole(2, 6)), [(s(2), append(2, (6, 1), &[2], 7))]);
}

#[test]
fn a_follower_that_has_forgotten_its_chunks_gets_them_again() {
    let mut rig = leader_that_sends_its_snapshot();
    part_received(&mut rig, 0, 2);
    part_received(&mut rig, 2, 4);
    assert_eq!(part_received(&mut rig, 4, 0), [(s(2), install(2, (6, 1), 0, 2))], "it crashed");
    part_received(&mut rig, 0, 2);
    rig.compacts(7);
    assert_eq!(part_received(&mut rig, 2, 0), [(s(2), install(2, (7, 2), 0, 2))], "those of the newest");
}

#[test]
fn a_far_follower_gets_the_same_first_chunk_until_its_answer_arrives() {
    let mut rig = leader_that_sends_its_snapshot();
    rig.compacts(7);
    for _ in 0..10 {
        assert!(rig.waits(BEAT).contains(&(s(2), install(2, (6, 1), 0, 2))));
    }
    assert_eq!(part_received(&mut rig, 0, 2), [(s(2), install(2, (6, 1), 2, 4))]);
}

#[test]
fn a_transfer_target_caught_up_by_a_snapshot_is_asked_to_stand() {
    // Dissertation §3.10.
    let mut rig = compacted_leader();
    rig.compacts(7);
    rig.is_to_hand_over_to(2);
    assert_eq!(rig.hears(2, conflict(2, 6, (0, 0))), [(s(2), install(2, (7, 2), 0, 2))]);
    assert_eq!(rig.hears(2, received_whole(2, 7)), [(s(2), Message::TimeoutNow { term: Term(2) })]);
}

#[test]
fn entries_in_flight_can_make_a_snapshot_unnecessary() {
    let mut rig = leader_that_sends_its_snapshot();
    assert_eq!(rig.hears(2, matched(2, 5)), [], "entry 6 is still missing");
    assert_eq!(rig.sends_snapshot_to(2), Some(6));
    assert_eq!(rig.hears(2, matched(2, 6)), [(s(2), append(2, (6, 1), &[2], 7))]);
    assert_eq!((rig.sends_snapshot_to(2), rig.progress(2)), (None, (6, 8)));
    assert_eq!(part_received(&mut rig, 0, 2), [], "the parts need no more");
}

#[test]
fn an_answer_to_an_unsent_chunk_is_ignored() {
    let mut rig = leader_that_sends_its_snapshot();
    rig.events();
    assert_eq!(rig.hears(2, received_whole(2, 7)), []);
    assert_eq!(rig.progress(2).0, 0);
    assert_eq!(rig.events(), [Event::Impossible { from: s(2), why: Impossibility::NeverSent }]);
    for bytes in [6, 99] {
        assert_eq!(part_received(&mut rig, 0, bytes), [], "with all 6 bytes the snapshot would be installed");
        assert_eq!(rig.events(), [Event::Impossible { from: s(2), why: Impossibility::NeverSent }]);
    }
}

#[test]
fn a_heartbeat_names_no_entry_if_the_followers_last_known_one_is_compacted() {
    let mut rig = cluster_of(3).log(&[1; 6]).leader();
    rig.hears(2, matched(2, 6));
    rig.is_asked(2);
    rig.hears(3, matched(2, 8));
    rig.idles(Micros::from_millis(200));
    rig.compacts(8);
    rig.hears(2, matched(2, 7));
    assert_eq!((rig.base().0, rig.progress(2)), (8, (7, 9)), "entry 8 is on its way");
    let sent = rig.waits(Micros(0));
    assert!(sent.contains(&(s(2), append(2, (0, 0), &[], 8))), "{sent:?}");
    let mut follower = cluster_of(3).log(&[1; 6]).named(2).follower();
    let answers = follower.hears(1, append(2, (0, 0), &[], 8));
    assert_eq!(answers, [(s(1), matched(2, 0))], "nothing is said of entries, and nothing commits");
    assert_eq!(follower.commit(), 0);
}

/// S3 of three is cut off while the others replicate this many commands and compact.
fn network_with_a_slow_follower(commands: u64) -> SmallNetwork {
    let setup = || cluster_of(3).settings(|settings| settings.snapshot_chunk = 3);
    let mut network = SmallNetwork::of([setup(), setup(), setup()]);
    network.elect(1).only(&[1, 2]);
    for command in 0..commands {
        network.ask(1, command).settle();
    }
    // Until nobody waits for an answer from S3.
    network.beat(1).beat(1).beat(1).beat(1);
    for number in [1, 2] {
        let commit = network.s(number).commit();
        assert_eq!(commit, commands + 1);
        network.s(number).compacts(commit);
    }
    network
}

#[test]
fn a_follower_that_was_slow_catches_up_by_the_snapshot_of_its_leader() {
    let mut network = network_with_a_slow_follower(20);
    network.only(&[1, 2, 3]).beat(1);
    network.ask(1, 99).settle().beat(1);
    for number in [1, 2, 3] {
        let rig = network.s(number);
        assert_eq!((rig.base(), rig.commit(), rig.terms()), ((21, 1), 22, vec![1]), "S{number}");
    }
    assert_eq!(network.s(3).restored(), [snapshot(21, 1)]);
    assert_eq!(network.s(3).applied(), [22], "all before came with the snapshot");
}

#[test]
fn a_follower_that_was_slow_catches_up_also_by_the_snapshot_of_another_leader() {
    // §5.4: the winner has everything that the snapshots cover.
    let mut network = network_with_a_slow_follower(5);
    network.only(&[2, 3]).elect(2).beat(2).beat(2);
    assert_eq!(network.leaders().last(), Some(&(s(2), 2)));
    assert_eq!((network.s(3).base(), network.s(3).commit()), ((6, 1), 7));
}

#[test]
fn a_refusal_after_a_snapshot_leads_to_where_the_logs_agree() {
    // §5.3: S2 has a tail that S1 lacks, and both have a snapshot of the same entries.
    let log = |tail: &[u64]| [&[1; 4][..], tail].concat();
    let setups = [
        cluster_of(3).log(&log(&[3, 3])).compacted(4).term(3),
        cluster_of(3).log(&log(&[2, 2, 2, 2])).compacted(4).term(3),
        cluster_of(3).log(&log(&[3, 3])).compacted(2).term(3),
    ];
    let mut network = SmallNetwork::of(setups);
    network.elect(1).beat(1);
    assert_eq!(network.logs(), [vec![3, 3, 4], vec![3, 3, 4], vec![1, 1, 3, 3, 4]]);
    assert!((1..=3).all(|number| network.s(number).commit() == 7));
}

#[test]
fn a_refused_append_hints_at_an_index_that_is_not_compacted() {
    let mut rig = cluster_of(3).log(&[1, 1, 2]).compacted(2).term(3).follower();
    let [(_, Message::AppendAnswer { outcome: Appended::Conflict { hint_index, hint_term, .. }, .. })] =
        &rig.hears(2, append(3, (9, 1), &[], 0))[..]
    else {
        panic!("an append far behind the log is refused")
    };
    assert_eq!((*hint_index, *hint_term), (LogIndex(2), Term(1)));
}

#[test]
fn a_read_is_confirmed_by_a_follower_that_is_being_sent_a_snapshot_also_if_its_heartbeat_was_lost() {
    // Dissertation §6.4: a chunk has no round, so each chunk comes with a heartbeat until S2 has answered
    // one.
    let mut rig = leader_that_sends_its_snapshot();
    let lost = rig.reads(1, ReadWay::ReadIndex);
    assert!(lost.iter().any(|(to, message)| *to == s(2) && round(message) == Some(1)), "{lost:?}");
    let next = part_received(&mut rig, 0, 2);
    assert_eq!(next.iter().filter_map(|(_, message)| round(message)).collect::<Vec<_>>(), [1]);
    rig.hears(2, of_round(1, matched(2, 0)));
    assert_eq!(rig.answered(), [(1, 7)]);
    assert_eq!(part_received(&mut rig, 2, 4), [(s(2), install(2, (6, 1), 4, 6))], "no heartbeat is wanted");
}

#[test]
fn a_follower_that_confirmed_a_read_gets_only_chunks_while_the_read_waits() {
    // Dissertation §6.4.
    let setup = cluster_of(5).log(&[1; 6]).settings(|settings| settings.snapshot_chunk = 2);
    let mut rig = setup.without_no_op().leader();
    rig.is_asked(2);
    for follower in [3, 4] {
        rig.hears(follower, matched(2, 7));
    }
    rig.compacts(6);
    rig.hears(2, conflict(2, 6, (0, 0)));
    rig.reads(1, ReadWay::ReadIndex);
    rig.hears(2, of_round(1, matched(2, 0)));
    assert_eq!(rig.answered(), [], "S1 and S2 are no quorum of five");
    let next = part_received(&mut rig, 0, 2);
    assert!(matches!(next.as_slice(), [(_, Message::InstallSnapshot { offset: 2, .. })]), "{next:?}");
}

#[test]
fn a_replica_that_waits_to_be_added_makes_the_same_snapshot_as_the_others() {
    // §6, §7: until a configuration is in the log, the initial one is in force.
    for number in [1, 4] {
        let mut rig = cluster_of(3).among(4).named(number).log(&[1, 1]).follower();
        rig.hears(2, append(1, (2, 1), &[], 2));
        rig.compacts(2);
        let founders = rig.durable_snapshot().map(|snapshot| snapshot.configuration);
        assert_eq!(founders, Some(voters(&[1, 2, 3])), "made by S{number}");
    }
}
