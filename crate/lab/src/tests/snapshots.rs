//! Mistakes with snapshots, each in the call that makes it.

use super::{Change, Changed, Raft, assert_fails, assert_outcome_fails, change_messages, deliver};
use crate::host::{EFFECTS, Effect};
use crate::process::Input;
use crate::search::{self, Sample};
use crate::{
    AppendEntries, AppendEntriesResponse, Command, Entry, Host, Message, Replica, Snapshot, State, Step,
};

const IN_COMPACTION: &str = "is told to compact its log\n";
const IN_INSTALLATION: &str = ": InstallSnapshot {";
const IN_START: &str = "starts with what it has saved";

#[track_caller]
fn assert_found(expected: &[&str], change: Change) {
    assert_fails(Step::Snapshot, expected, change);
}

#[track_caller]
fn assert_found_after_start(expected: &[&str], change: fn(&mut Raft)) {
    let start = |host: Host, state: State| -> Box<dyn Replica> {
        let mut replica = Changed::start(host, state);
        change(&mut replica.raft);
        Box::new(replica)
    };
    assert_outcome_fails(Step::Snapshot, search::run(Step::Snapshot, Sample::WHOLE, &start), expected);
}

/// The current leader's snapshot.
pub fn offered(raft: &Raft, input: &Input) -> Option<Snapshot> {
    let Input::Message(_, Message::InstallSnapshot(request)) = input else { return None };
    (request.term >= raft.state.current_term).then(|| request.snapshot.clone())
}

/// The current leader's request, if it starts inside the snapshot.
pub fn inside_snapshot(raft: &Raft, input: &Input) -> Option<AppendEntries> {
    let Input::Message(_, Message::AppendEntries(request)) = input else { return None };
    let is_inside = request.prev_log_index < raft.state.snapshot.last_included_index;
    (is_inside && request.term >= raft.state.current_term).then(|| request.clone())
}

/// Makes the solution follow the sender, and reject its request.
pub fn reject(raft: &mut Raft, mut input: Input) {
    if let Input::Message(_, Message::AppendEntries(request)) = &mut input {
        request.prev_log_index = 1_000_000;
    }
    deliver(raft, input);
}

fn remove_effects(is_removed: fn(&Effect) -> bool) {
    EFFECTS.with_borrow_mut(|effects| effects.as_mut().unwrap().retain(|(effect, _)| !is_removed(effect)));
}

#[test]
fn a_replica_never_compacts() {
    assert_found(&["Log not compacted", IN_COMPACTION], |_, input| {
        (!matches!(input, Input::Compact)).then_some(input)
    });
}

#[test]
fn compaction_leaves_the_entries_in_the_log() {
    assert_found(&["does not remove the entries", IN_COMPACTION], |raft, input| {
        let Input::Compact = input else { return Some(input) };
        let log = raft.state.log.clone();
        raft.on_compact();
        raft.state.log = log;
        None
    });
}

#[test]
fn compaction_drops_the_entries_after_the_snapshot() {
    assert_found(&["removes too many entries", IN_COMPACTION], |raft, input| {
        let Input::Compact = input else { return Some(input) };
        raft.on_compact();
        raft.state.log.truncate(1);
        None
    });
}

#[test]
fn a_snapshot_gets_the_wrong_index_or_term() {
    assert_found(&["but has committed only", IN_COMPACTION], |raft, input| {
        let Input::Compact = input else { return Some(input) };
        raft.on_compact();
        raft.state.snapshot.last_included_index = usize::MAX;
        None
    });
    assert_found(&["with last_included_term", IN_COMPACTION], |raft, input| {
        let Input::Compact = input else { return Some(input) };
        raft.on_compact();
        raft.state.snapshot.last_included_term = raft.state.log.last().unwrap().term;
        None
    });
}

#[test]
fn a_save_drops_the_snapshot() {
    assert_found(&["Snapshot lost", "has no snapshot", IN_COMPACTION], |raft, input| {
        let Input::Compact = input else { return Some(input) };
        raft.on_compact();
        raft.host.save(&State { snapshot: Snapshot::default(), ..raft.state.clone() });
        None
    });
}

#[test]
fn an_installed_snapshot_is_not_saved() {
    assert_found(&["Not saved", IN_INSTALLATION], |raft, input| {
        let Some(_) = offered(raft, &input) else { return Some(input) };
        deliver(raft, input);
        remove_effects(|effect| matches!(effect, Effect::Save(_)));
        None
    });
}

#[test]
fn the_last_term_is_wrong_once_the_log_is_empty() {
    assert_found(&["log[0] has term 0", IN_COMPACTION], |raft, input| {
        deliver(raft, input);
        raft.state.log[0] = Entry::new(0, Command::NoOp);
        None
    });
    assert_found(&["Wrong last entry", "No entry follows its snapshot", "times out"], |raft, input| {
        deliver(raft, input);
        change_messages(|message| match message {
            Message::RequestVote(request) if raft.state.log.len() == 1 => request.last_log_term = 0,
            _ => {}
        });
        None
    });
    assert_found(&["Vote for an older log", "No entry follows its snapshot"], |raft, mut input| {
        if let Input::Message(_, Message::RequestVote(request)) = &mut input
            && raft.state.log.len() == 1
        {
            request.last_log_term = u64::MAX;
        }
        Some(input)
    });
}

#[test]
fn a_restart_applies_compacted_entries_again() {
    assert_found_after_start(&["Snapshot not restored", IN_START], |raft| raft.state.store.clear());
    assert_found_after_start(&["Snapshot not restored", IN_START], |raft| raft.state.commit_index = 0);
    assert_found_after_start(&["does not set last_applied", IN_START], |raft| raft.last_applied = 0);
}

#[test]
fn an_outdated_snapshot_undoes_applied_entries() {
    assert_found(&["Old snapshot", "undoes entries", IN_INSTALLATION], |raft, input| {
        let snapshot = offered(raft, &input);
        if snapshot
            .is_some_and(|snapshot| snapshot.last_included_index >= raft.state.snapshot.last_included_index)
        {
            raft.last_applied = 0;
        }
        Some(input)
    });
}

#[test]
fn installing_discards_the_matching_entries() {
    assert_found(&["Entry removed", "rule 6", IN_INSTALLATION], |raft, input| {
        if offered(raft, &input).is_some_and(|snapshot| snapshot.last_included_index > raft.last_applied) {
            raft.state.log.truncate(1);
        }
        Some(input)
    });
}

#[test]
fn installing_keeps_conflicting_entries() {
    assert_found(&["Conflict accepted", "rule 7", IN_INSTALLATION], |raft, input| {
        if let Some(snapshot) = offered(raft, &input)
            && let Some(position) =
                snapshot.last_included_index.checked_sub(raft.state.snapshot.last_included_index)
            && let Some(own) = raft.state.log.get_mut(position)
        {
            own.term = snapshot.last_included_term;
        }
        Some(input)
    });
}

#[test]
fn installing_leaves_the_store_or_last_applied() {
    assert_found(&["Snapshot not installed", IN_INSTALLATION], |raft, input| {
        let Some(_) = offered(raft, &input) else { return Some(input) };
        let store = raft.state.store.clone();
        deliver(raft, input);
        raft.state.store = store;
        None
    });
    assert_found(&["does not set last_applied", IN_INSTALLATION], |raft, input| {
        let Some(_) = offered(raft, &input) else { return Some(input) };
        let applied = raft.last_applied;
        deliver(raft, input);
        raft.last_applied = applied;
        None
    });
}

#[test]
fn a_snapshot_gets_no_response() {
    assert_found(&["No response", IN_INSTALLATION], |raft, input| {
        let Input::Message(_, Message::InstallSnapshot(request)) = &input else { return Some(input) };
        (request.term > raft.state.current_term).then_some(input)
    });
}

#[test]
fn the_next_index_is_not_advanced_after_a_snapshot() {
    assert_found(&["Snapshot sent again", ": InstallSnapshotResponse {"], |raft, input| match &input {
        Input::Message(_, Message::InstallSnapshotResponse(response))
            if response.term == raft.state.current_term =>
        {
            None
        }
        _ => Some(input),
    });
}

#[test]
fn a_leader_never_sends_its_snapshot() {
    assert_found(&["Snapshot not sent", "nothing"], |raft, input| {
        deliver(raft, input);
        remove_effects(|effect| matches!(effect, Effect::Send(_, Message::InstallSnapshot(_))));
        None
    });
    assert_found(&["Snapshot not sent", "has rejected"], |raft, mut input| {
        let index = raft.state.snapshot.last_included_index;
        raft.next_index.values_mut().for_each(|next| *next = (index + 1).max(*next));

        if let Input::Message(_, Message::AppendEntriesResponse(response)) = &mut input {
            response.commit_index = index.max(response.commit_index);
        }
        Some(input)
    });
}

#[test]
fn a_leader_sends_its_current_store_with_the_index_of_its_snapshot() {
    assert_found(&["Wrong snapshot", "sends a snapshot up to index"], |raft, input| {
        deliver(raft, input);
        change_messages(|message| {
            if let Message::InstallSnapshot(request) = message {
                request.snapshot.store.clone_from(&raft.state.store);
            }
        });
        None
    });
}

#[test]
fn a_request_inside_the_snapshot_panics() {
    assert_found(&["Panic", "starts inside that snapshot", ": AppendEntries {"], |raft, input| {
        if let Some(request) = inside_snapshot(raft, &input) {
            std::hint::black_box(request.prev_log_index - raft.state.snapshot.last_included_index);
        }
        Some(input)
    });
}

#[test]
fn a_request_inside_the_snapshot_is_never_accepted() {
    assert_found(&["Entries refused", "start inside its snapshot", ": AppendEntries {"], |raft, input| {
        let Some(_) = inside_snapshot(raft, &input) else { return Some(input) };
        reject(raft, input);
        None
    });
}

#[test]
fn a_response_has_a_position_for_an_index() {
    assert_found(&["Wrong match_index", ": AppendEntries {"], |raft, input| {
        deliver(raft, input);
        change_messages(|message| {
            if let Message::AppendEntriesResponse(AppendEntriesResponse { match_index, .. }) = message {
                *match_index = match_index.saturating_sub(raft.state.snapshot.last_included_index);
            }
        });
        None
    });
}
