//! §7, Figure 13: a follower receives its leader's snapshot chunk by chunk, and installs it.

use playground_raft::raft::{Event, Impossibility, LogIndex, Message, Micros, Role, Rule, Term};

use super::messages::{append, conflict, install, matched, received, received_whole, s, snapshot, voters};
use super::node_rig::{Rig, Setup, cluster_of};

/// S2 is in term 2 with this log, of which `commit` entries are committed, and hears the snapshot of the leader S1
/// up to entry 4 of term 1, in one part.
fn install_over(setup: Setup, log: &[u64], commit: u64) -> Rig {
    let mut rig = setup.named(2).log(log).term(2).follower();
    if commit > 0 {
        rig.hears(1, append(2, (commit, log[commit as usize - 1]), &[], commit));
    }
    rig.events();
    assert_eq!(rig.hears(1, install(2, (4, 1), 0, 4)), [(s(1), received_whole(2, 4))]);
    rig
}

#[test]
fn a_snapshot_replaces_a_shorter_log_and_the_state_machine() {
    // "The follower discards its entire log; it is all superseded by the snapshot". Figure 13, 7 and 8.
    for log in [&[][..], &[1], &[1, 1, 1]] {
        let rig = install_over(cluster_of(3), log, 0);
        assert_eq!((rig.base(), rig.terms()), ((4, 1), vec![]), "{log:?}");
        assert_eq!((rig.commit(), rig.restored()), (4, &[snapshot(4, 1)][..]));
        assert_eq!(rig.durable_base(), (4, 1));
    }
}

#[test]
fn a_snapshot_drops_a_log_that_conflicts_with_it() {
    // "... and may possibly have uncommitted entries that conflict with the snapshot."
    for log in [[1, 1, 2, 2, 2, 2], [2, 2, 2, 2, 2, 2]] {
        let mut rig = install_over(cluster_of(3), &log, 0);
        assert_eq!((rig.base(), rig.terms(), rig.commit()), ((4, 1), vec![], 4), "{log:?}");
        assert_eq!((rig.durable_base(), rig.durable().2), ((4, 1), vec![]));
        let (leader, index) = (s(1), LogIndex(4));
        assert!(rig.events().contains(&Event::Installed { leader, index, term: Term(1), kept: 0 }));
    }
}

#[test]
fn a_snapshot_of_a_prefix_keeps_the_later_entries() {
    // "Entries following the snapshot are still valid and must be retained." Figure 13, 6.
    let mut rig = install_over(cluster_of(3), &[1, 1, 1, 1, 1, 2], 2);
    assert_eq!((rig.base(), rig.terms(), rig.commit()), ((4, 1), vec![1, 2], 4));
    assert_eq!((rig.durable_base(), rig.durable().2), ((4, 1), vec![1, 2]));
    assert_eq!(rig.applied(), [1, 2], "the rest comes with the snapshot");
    assert_eq!(rig.cited(), [Rule::InstallKeepsMatchingTail]);
}

#[test]
fn without_keeping_entries_after_a_snapshot_a_follower_loses_acknowledged_ones() {
    let after_install = |setup: Setup| {
        let mut rig = setup.named(2).term(2).follower();
        rig.hears(1, append(2, (0, 0), &[1, 1, 1, 1], 0));
        let acknowledged = rig.hears(1, append(2, (4, 1), &[2, 2], 0));
        assert_eq!(acknowledged, [(s(1), matched(2, 6))]);
        // It was sent before the leader heard of any of this.
        rig.hears(1, install(2, (4, 1), 0, 4));
        (rig.terms(), rig.durable().2)
    };
    assert_eq!(after_install(cluster_of(3)), (vec![2, 2], vec![2, 2]));
    let without = after_install(cluster_of(3).without(Rule::InstallKeepsMatchingTail));
    assert_eq!(without, (vec![], vec![]), "acknowledged, and gone");
}

#[test]
fn a_snapshot_of_known_committed_entries_changes_nothing() {
    for (compacted, commit) in [(0, 4), (4, 4), (5, 6)] {
        let setup = cluster_of(3).named(2).log(&[1, 1, 1, 1, 1, 2]).compacted(compacted);
        let mut rig = setup.follower();
        rig.hears(1, append(2, (commit, if commit > 5 { 2 } else { 1 }), &[], commit));
        let before = (rig.base(), rig.terms(), rig.commit());
        assert_eq!(rig.hears(1, install(2, (4, 1), 0, 4)), [(s(1), received_whole(2, 4))]);
        assert_eq!((rig.base(), rig.terms(), rig.commit()), before);
        assert_eq!(rig.restored(), []);
        let not_needed = Event::SnapshotNotNeeded { leader: s(1), index: LogIndex(4) };
        assert!(rig.events().contains(&not_needed));
    }
}

#[test]
fn a_snapshot_of_an_earlier_term_is_refused_and_answered() {
    // §5.1; Figure 13, 1.
    let mut rig = cluster_of(3).named(2).term(3).follower();
    assert_eq!(rig.hears(1, install(2, (4, 1), 0, 4)), [(s(1), received(3, 4, 0, 0))]);
    assert_eq!((rig.base(), rig.leader()), ((0, 0), None));
    let mut rig = cluster_of(3).named(2).term(3).without(Rule::RefuseStaleTerm).follower();
    rig.hears(1, install(2, (4, 1), 0, 4));
    assert_eq!(rig.base(), (4, 1), "without the rule a deposed leader is heard");
}

#[test]
fn a_snapshot_chunk_counts_as_a_heartbeat() {
    // §5.2: it comes from the leader of the term.
    let mut rig = cluster_of(3).named(2).term(1).candidate();
    rig.idles(Micros::from_millis(200));
    rig.hears(1, install(2, (4, 1), 0, 2));
    assert_eq!((rig.role(), rig.leader()), (Role::Follower, Some(s(1))));
    assert!(rig.deadline().0 >= rig.now().0 + 150_000, "its election timer begins anew");
}

#[test]
fn an_impossible_leader_or_snapshot_is_ignored() {
    let mut rig = cluster_of(3).log(&[1]).leader();
    assert_eq!(rig.hears(2, install(2, (4, 1), 0, 4)), [], "two leaders in one term");
    for (last, why) in [((0, 0), Impossibility::EmptySnapshot), ((4, 3), Impossibility::LaterThanSender)] {
        let mut rig = cluster_of(3).named(2).term(2).follower();
        let message = Message::InstallSnapshot {
            term: Term(2),
            last_index: LogIndex(last.0),
            last_term: Term(last.1),
            configuration: voters(&[1, 2, 3]),
            offset: 0,
            data: [].into(),
            done: true,
        };
        assert_eq!(rig.hears(1, message), []);
        assert_eq!((rig.base(), rig.events()), ((0, 0), vec![Event::Impossible { from: s(1), why }]));
    }
}

fn follower() -> Rig {
    cluster_of(3).named(2).term(2).follower()
}

#[test]
fn chunks_are_assembled_in_order_and_installed_with_the_last() {
    // Figure 13, 2 to 5.
    let mut rig = follower();
    assert_eq!(rig.hears(1, install(2, (6, 1), 0, 2)), [(s(1), received(2, 6, 0, 2))]);
    assert_eq!(rig.hears(1, install(2, (6, 1), 2, 4)), [(s(1), received(2, 6, 2, 4))]);
    assert_eq!(rig.incoming(), Some((6, 4)));
    assert_eq!((rig.base(), rig.restored()), ((0, 0), &[][..]), "not before it is whole");
    assert_eq!(rig.hears(1, install(2, (6, 1), 4, 6)), [(s(1), received_whole(2, 6))]);
    assert_eq!(rig.incoming(), None);
    assert_eq!((rig.base(), rig.restored()), ((6, 1), &[snapshot(6, 1)][..]));
}

#[test]
fn repeated_and_early_chunks_are_ignored() {
    let mut rig = follower();
    rig.hears(1, install(2, (6, 1), 0, 2));
    assert_eq!(rig.hears(1, install(2, (6, 1), 0, 2)), [(s(1), received(2, 6, 0, 2))], "repeated");
    assert_eq!(rig.hears(1, install(2, (6, 1), 4, 6)), [(s(1), received(2, 6, 4, 2))], "too early");
    rig.hears(1, install(2, (6, 1), 2, 4));
    assert_eq!(rig.hears(1, install(2, (6, 1), 0, 2)), [(s(1), received(2, 6, 0, 4))], "late");
    rig.hears(1, install(2, (6, 1), 4, 6));
    assert_eq!(rig.restored(), [snapshot(6, 1)]);
    assert_eq!(rig.hears(1, install(2, (6, 1), 4, 6)), [(s(1), received_whole(2, 6))], "repeated");
    assert_eq!(rig.hears(1, install(2, (6, 1), 0, 2)), [(s(1), received_whole(2, 6))], "late");
    assert_eq!(rig.restored().len(), 1, "it is installed once");
}

#[test]
fn the_first_chunk_of_another_snapshot_starts_over() {
    // Figure 13, 5: "discard any existing or partial snapshot with a smaller index".
    let mut rig = follower();
    rig.hears(1, install(2, (6, 1), 0, 4));
    assert_eq!(rig.hears(1, install(2, (8, 2), 4, 6)), [(s(1), received(2, 8, 4, 0))], "no first part");
    assert_eq!(rig.hears(1, install(2, (8, 2), 0, 4)), [(s(1), received(2, 8, 0, 4))]);
    assert_eq!(rig.hears(1, install(2, (6, 1), 4, 6)), [(s(1), received(2, 6, 4, 0))], "given up");
    assert_eq!(rig.hears(1, install(2, (8, 2), 4, 8)), [(s(1), received_whole(2, 8))]);
    assert_eq!(rig.restored(), [snapshot(8, 2)]);
}

#[test]
fn chunks_from_two_leaders_are_never_joined() {
    let mut rig = follower();
    rig.hears(1, install(2, (6, 1), 0, 4));

    // S3's snapshot covers the same entries, but its bytes may differ.
    assert_eq!(rig.hears(3, install(3, (6, 1), 4, 6)), [(s(3), received(3, 6, 4, 0))]);
    assert_eq!(rig.incoming(), None);
    assert_eq!(rig.hears(3, install(3, (6, 1), 0, 2)), [(s(3), received(3, 6, 0, 2))]);
    assert_eq!(rig.restored(), []);

    rig.hears(3, install(3, (6, 1), 2, 6));
    assert_eq!(rig.restored(), [snapshot(6, 1)]);
}

#[test]
fn an_append_that_overtakes_the_last_chunk_makes_it_unnecessary() {
    let mut rig = cluster_of(3).named(2).log(&[1, 1]).term(2).follower();
    rig.hears(1, install(2, (4, 1), 0, 2));
    // A message that was lost on the way to this follower, and resent.
    assert_eq!(rig.hears(1, append(2, (2, 1), &[1, 1, 2], 5)), [(s(1), matched(2, 5))]);
    assert_eq!(rig.hears(1, install(2, (4, 1), 2, 4)), [(s(1), received_whole(2, 4))]);
    assert_eq!((rig.base(), rig.terms()), ((0, 0), vec![1, 1, 1, 1, 2]));
    assert_eq!((rig.applied(), rig.restored()), (&[1, 2, 3, 4, 5][..], &[][..]));
}

#[test]
fn an_append_that_overtakes_the_install_is_refused_and_comes_again() {
    let mut rig = follower();
    assert_eq!(rig.hears(1, append(2, (4, 1), &[2], 5)), [(s(1), conflict(2, 4, (0, 0)))]);
    rig.hears(1, install(2, (4, 1), 0, 4));
    assert_eq!(rig.hears(1, append(2, (4, 1), &[2], 5)), [(s(1), matched(2, 5))]);
    assert_eq!((rig.base(), rig.terms(), rig.applied()), ((4, 1), vec![2], &[5][..]));
}

#[test]
fn an_append_from_before_the_install_changes_nothing_after_it() {
    let mut rig = follower();
    rig.hears(1, install(2, (4, 1), 0, 4));
    rig.hears(1, append(2, (4, 1), &[2], 4));
    assert_eq!(rig.hears(1, append(2, (1, 1), &[1, 1], 2)), [(s(1), matched(2, 3))]);
    assert_eq!((rig.base(), rig.terms(), rig.commit()), ((4, 1), vec![2], 4));
}

#[test]
fn a_crash_in_the_middle_of_an_install_forgets_the_chunks() {
    let mut rig = cluster_of(3).named(2).log(&[1]).term(2).follower();
    rig.hears(1, install(2, (6, 1), 0, 4));
    rig.crashes_and_restarts();
    assert_eq!((rig.base(), rig.terms(), rig.restored()), ((0, 0), vec![1], &[][..]));
    assert_eq!(rig.hears(1, install(2, (6, 1), 4, 6)), [(s(1), received(2, 6, 4, 0))]);
    assert_eq!(rig.hears(1, install(2, (6, 1), 0, 6)), [(s(1), received_whole(2, 6))]);
}

#[test]
fn an_install_is_one_write_and_is_acknowledged_when_it_is_durable() {
    let mut rig = cluster_of(3).named(2).log(&[1, 2]).slow_disk().follower();
    assert_eq!(rig.hears(1, install(3, (4, 1), 0, 4)), [], "not yet");
    assert_eq!((rig.base(), rig.unsynced()), ((4, 1), 1), "term, removal and snapshot together");
    assert_eq!((rig.durable_base(), rig.durable().2), ((0, 0), vec![1, 2]), "a crash now leaves the log");
    assert_eq!(rig.syncs(1), [(s(1), received_whole(3, 4))]);
    assert_eq!((rig.durable_base(), rig.durable()), ((4, 1), (3, None, vec![])));
}

#[test]
fn a_crash_before_the_install_is_durable_leaves_the_log_as_it_was() {
    let mut rig = cluster_of(3).named(2).log(&[1, 2]).slow_disk().follower();
    rig.hears(1, install(3, (4, 1), 0, 4));
    rig.crashes_and_restarts();
    assert_eq!((rig.base(), rig.terms(), rig.commit()), ((0, 0), vec![1, 2], 0));
}

#[test]
fn a_restart_begins_with_the_snapshot_and_the_entries_after_it() {
    let mut rig = install_over(cluster_of(3), &[1, 1, 1, 1, 1, 2], 0);
    rig.crashes_and_restarts();
    assert_eq!((rig.base(), rig.terms(), rig.last_durable()), ((4, 1), vec![1, 2], 6));
    assert_eq!(rig.commit(), 4, "what a snapshot stands for was committed");
    assert_eq!(rig.hears(1, append(2, (6, 2), &[], 6)), [(s(1), matched(2, 6))]);
    assert_eq!(rig.applied(), [5, 6]);
}

#[test]
fn a_late_sync_of_entries_that_an_install_dropped_does_not_count_for_those_that_follow_it() {
    // The race of an overwritten entry, with a snapshot instead of the overwriting entry.
    let mut rig = cluster_of(3).named(2).log(&[1]).term(2).slow_disk().follower();
    rig.hears(1, append(2, (1, 1), &[2, 2, 2, 2, 2], 0));
    rig.hears(3, install(3, (4, 3), 0, 4));
    rig.hears(3, append(3, (4, 3), &[3, 3], 0));
    assert_eq!((rig.terms(), rig.unsynced()), (vec![3, 3], 3));
    rig.syncs(1);
    assert_eq!(rig.last_durable(), 0, "entries 2 to 6 of term 2 are durable, and no longer in the log");
    rig.syncs(1);
    assert_eq!((rig.last_durable(), rig.durable_base()), (4, (4, 3)));
    rig.syncs(1);
    assert_eq!((rig.last_durable(), rig.durable().2), (6, vec![3, 3]));
}

#[test]
fn a_compaction_that_is_not_durable_yet_lets_durable_entries_count() {
    let mut rig = cluster_of(3).log(&[1, 1]).slow_disk().leader();
    rig.syncs(rig.unsynced());
    rig.hears(2, matched(2, 3));
    rig.compacts(2);
    assert_eq!((rig.last_durable(), rig.durable_base(), rig.durable().2), (3, (0, 0), vec![1, 1, 2]));
    rig.syncs(1);
    assert_eq!((rig.last_durable(), rig.durable_base(), rig.durable().2), (3, (2, 1), vec![2]));
}

#[test]
fn chunks_are_dropped_when_their_entries_arrive_another_way() {
    let mut rig = cluster_of(3).named(2).log(&[1, 1]).term(2).follower();
    rig.hears(3, install(3, (4, 1), 0, 2));
    rig.hears(3, append(3, (2, 1), &[1], 3));
    assert_eq!((rig.commit(), rig.incoming()), (3, Some((4, 2))), "entry 4 is still missing");
    rig.hears(3, append(3, (3, 1), &[1, 3], 4));
    assert_eq!((rig.commit(), rig.incoming()), (4, None));
}
