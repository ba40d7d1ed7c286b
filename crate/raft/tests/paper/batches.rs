//! Proposing several commands with one write (dissertation §10.2.2).

use playground_raft::raft::LogIndex;

use super::messages::{carried, conflict, granted, matched};
use super::node_rig::{Sent, cluster_of};

fn entries_per_message(sent: &[Sent]) -> Vec<usize> {
    sent.iter().filter_map(|(_, message)| carried(message)).map(|(_, terms)| terms.len()).collect()
}

#[test]
fn a_batch_takes_one_write_and_one_message_and_commits_once_it_is_durable() {
    let mut leader = cluster_of(2).slow_disk().candidate();
    leader.syncs(1);
    leader.hears(2, granted(1));
    leader.syncs(1);
    leader.hears(2, matched(1, 1));

    let (first, sent) = leader.proposes_all(3, 10);
    assert_eq!((first, leader.unsynced()), (Some(LogIndex(2)), 1));
    assert_eq!(entries_per_message(&sent), [3]);

    leader.hears(2, matched(1, 4));
    assert_eq!(leader.commit(), 1);
    leader.syncs(1);
    assert_eq!(leader.applied(), [1, 2, 3, 4]);
}

#[test]
fn a_batch_that_is_too_large_for_one_message_is_split() {
    for (count, bytes, expected) in [(70, 1, [64, 6]), (3, 4_000, [2, 1])] {
        let mut leader = cluster_of(2).leader();
        leader.hears(2, matched(1, 1));

        let (_, sent) = leader.proposes_all(count, bytes);
        assert_eq!(entries_per_message(&sent), expected);
    }
}

#[test]
fn a_batch_is_dropped_by_a_follower_during_a_transfer_or_if_it_is_empty() {
    let mut transferring = cluster_of(3).leader();
    transferring.is_to_hand_over_to(2);

    for (mut node, count) in [(cluster_of(3).follower(), 2), (transferring, 2), (cluster_of(3).leader(), 0)] {
        let before = node.terms();
        assert_eq!(node.proposes_all(count, 1), (None, Vec::new()));
        assert_eq!(node.terms(), before);
    }
}

#[test]
fn a_large_batch_follows_a_rejection_at_once_only_if_the_hint_shows_where_the_logs_match() {
    // With the second hint, the follower has even lost the entry that it acknowledged.
    for (hint, expected) in [((1, 1), [2]), ((0, 0), [0])] {
        let mut leader = cluster_of(2).leader();
        leader.hears(2, matched(1, 1));
        leader.proposes_all(1, 2_000);
        leader.proposes_all(1, 2_000);

        let sent = leader.hears(2, conflict(1, 2, hint));
        assert_eq!(entries_per_message(&sent), expected);
    }
}
