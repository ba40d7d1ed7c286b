//! Other correct ways to write step 7. None of them may be accused.

use super::snapshots::{inside_snapshot, offered, reject};
use super::{Change, assert_passes_with, change_messages, deliver, only_smaller};
use crate::process::Input;
use crate::sample::sample_size;
use crate::{AppendEntriesResponse, Command, Entry, InstallSnapshot, Message, Replica, Role, Snapshot, Step};

#[track_caller]
fn assert_allowed(change: Change) {
    assert_passes_with(Step::Snapshot, only_smaller(Step::Snapshot, sample_size(3, 1)), change);
}

#[test]
fn a_follower_may_reject_a_request_inside_its_snapshot_if_the_leader_then_moves_on() {
    assert_allowed(|raft, input| {
        if inside_snapshot(raft, &input).is_some() {
            reject(raft, input);
            return None;
        }
        if let Input::Message(from, Message::AppendEntriesResponse(response)) = &input
            && (response.term, Role::Leader) == (raft.state.current_term, raft.state.role)
            && !response.success
        {
            raft.next_index.insert(*from, response.commit_index + 1);
        }
        Some(input)
    });
}

#[test]
fn a_follower_may_acknowledge_its_commit_index_for_what_its_snapshot_covers() {
    assert_allowed(|raft, input| {
        let is_inside = inside_snapshot(raft, &input).is_some();
        if is_inside {
            reject(raft, input);
        } else {
            deliver(raft, input);
        }

        let committed = raft.state.commit_index;
        change_messages(|message| match message {
            Message::AppendEntriesResponse(response) if is_inside => {
                *response = AppendEntriesResponse { success: true, match_index: committed, ..*response };
            }
            Message::InstallSnapshotResponse(response) => response.match_index = committed,
            _ => {}
        });
        None
    });
}

#[test]
fn a_follower_that_has_the_last_entry_of_a_snapshot_need_not_install_it() {
    assert_allowed(|raft, input| {
        let Some(snapshot) = offered(raft, &input) else { return Some(input) };
        let position = snapshot.last_included_index.saturating_sub(raft.state.snapshot.last_included_index);
        if raft.state.log.get(position).is_none_or(|own| own.term != snapshot.last_included_term) {
            return Some(input);
        }

        // The solution then takes the snapshot for outdated.
        let applied = std::mem::replace(&mut raft.last_applied, usize::MAX);
        deliver(raft, input);
        raft.last_applied = applied;
        None
    });
}

#[test]
fn a_follower_may_compact_its_log_with_a_snapshot_that_it_has_applied() {
    assert_allowed(|raft, input| {
        let first = raft.state.snapshot.last_included_index;
        if let Some(snapshot) = offered(raft, &input)
            && (first..=raft.last_applied).contains(&snapshot.last_included_index)
        {
            raft.state.log.drain(..snapshot.last_included_index - first);
            raft.state.snapshot = snapshot;
            raft.host.save(&raft.state);
        }
        Some(input)
    });
}

#[test]
fn a_leader_may_send_a_fresh_snapshot_and_begin_with_a_no_op() {
    assert_allowed(|raft, input| {
        let was_leader = raft.state.role == Role::Leader;
        deliver(raft, input);

        if raft.state.role == Role::Leader && !was_leader {
            raft.state.log.push(Entry::new(raft.state.current_term, Command::NoOp));
            raft.host.save(&raft.state);
        }
        change_messages(|message| {
            let Message::InstallSnapshot(InstallSnapshot { snapshot, .. }) = message else { return };
            *snapshot = Snapshot {
                last_included_index: raft.last_applied,
                last_included_term: raft.state.log[raft.last_applied - snapshot.last_included_index].term,
                store: raft.state.store.clone(),
            };
        });
        None
    });
}

#[test]
fn a_replica_may_compact_without_being_told() {
    let change: Change = |raft, input| {
        deliver(raft, input);
        raft.on_compact();
        None
    };
    assert_allowed(change);
    assert_passes_with(Step::Cluster, only_smaller(Step::Cluster, 2), change);
}
