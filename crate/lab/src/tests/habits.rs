//! Correct habits that come close to breaking a rule. None of them may be accused.

use std::cell::RefCell;

use super::{Change, assert_passes, assert_passes_with, change_answers, deliver, only_smaller};
use crate::host::{EFFECTS, Effect};
use crate::process::Input;
use crate::sample::sample_size;
use crate::{Command, Entry, Message, Replica, RequestVoteResponse, Role, Step};

thread_local! {
    /// When each replica's timer is due, in ms.
    static DEADLINES: RefCell<[u64; 5]> = const { RefCell::new([0; 5]) };
}

/// The habit passes `step` at every size. It also gets more schedules of the last two steps with smaller clusters.
#[track_caller]
fn assert_allowed(step: Step, change: Change) {
    assert_passes(step, change);
    for later in [Step::Crash, Step::Cluster] {
        assert_passes_with(later, only_smaller(later, sample_size(8, 1)), change);
    }
}

/// A [`Change`] does not see a replica start, and would keep the deadline of an earlier run or instance.
pub fn note_first_timer(raft: &super::Raft) {
    EFFECTS.with_borrow(|effects| {
        if let Some((Effect::SetTimer(ms), _)) = effects.iter().flatten().last() {
            DEADLINES.with_borrow_mut(|deadlines| deadlines[raft.host.id()] = raft.host.now_ms() + ms);
        }
    });
}

/// Moves the timer that the solution sets in this call into [`DEADLINES`], and returns the time until then.
fn deliver_with_deadline(raft: &mut super::Raft, input: Input) -> u64 {
    let now = raft.host.now_ms();
    let id = raft.host.id();
    let deadline = || DEADLINES.with_borrow(|deadlines| deadlines[id]);

    if !matches!(input, Input::Timeout) || now >= deadline() {
        deliver(raft, input);
    }

    EFFECTS.with_borrow_mut(|effects| {
        effects.as_mut().unwrap().retain(|(effect, _)| {
            let Effect::SetTimer(ms) = effect else { return true };
            DEADLINES.with_borrow_mut(|deadlines| deadlines[id] = now + ms);
            false
        });
    });
    deadline().saturating_sub(now)
}

#[test]
fn the_timer_may_be_a_tick() {
    assert_allowed(Step::Election, |raft, input| {
        let rest = deliver_with_deadline(raft, input);
        raft.host.set_timer_ms(rest.min(100));
        None
    });
}

#[test]
fn the_timer_may_be_set_to_the_rest_of_a_deadline() {
    assert_allowed(Step::Election, |raft, input| {
        let rest = deliver_with_deadline(raft, input);
        raft.host.set_timer_ms(rest);
        None
    });
}

#[test]
fn a_new_term_may_reset_the_election_timer() {
    assert_allowed(Step::Election, |raft, input| {
        if matches!(&input, Input::Message(_, message) if message.term() > raft.state.current_term) {
            raft.host.set_timer_ms(raft.host.random(600..1000));
        }
        Some(input)
    });
}

#[test]
fn a_follower_may_remove_the_conflicting_entry_when_it_rejects() {
    assert_allowed(Step::Crash, |raft, input| {
        if let Input::Message(_, Message::AppendEntries(request)) = &input
            && request.term >= raft.state.current_term
            && raft.state.log.get(request.prev_log_index).is_some_and(|own| own.term != request.prev_log_term)
        {
            raft.state.log.truncate(request.prev_log_index);
            raft.host.save(&raft.state);
        }
        Some(input)
    });
}

#[test]
fn a_follower_may_note_its_leader_as_its_vote_without_saving() {
    assert_allowed(Step::Crash, |raft, input| {
        let has_entries = matches!(input, Input::Message(_, Message::AppendEntries(_)));
        deliver(raft, input);

        if has_entries && raft.state.voted_for.is_none() {
            raft.state.voted_for = raft.state.leader;
        }
        None
    });
}

#[test]
fn a_follower_may_follow_rule_5_to_the_letter_and_note_its_leader_as_its_vote() {
    assert_allowed(Step::Commit, |raft, input| {
        let Input::Message(from, Message::AppendEntries(request)) = input else { return Some(input) };
        let committed = raft.state.commit_index;
        if request.term < raft.state.current_term {
            return Some(Input::Message(from, request.into()));
        }

        // The denial makes the solution adopt the term, so that the vote is saved before the response.
        raft.on_message(from, RequestVoteResponse { term: request.term, vote_granted: false }.into());
        raft.state.voted_for.get_or_insert(from);
        raft.host.save(&raft.state);
        raft.on_message(from, request.clone().into());

        let previous = raft.state.log.get(request.prev_log_index);
        if request.leader_commit > committed && previous.is_some_and(|own| own.term == request.prev_log_term)
        {
            raft.state.commit_index =
                request.leader_commit.min(request.prev_log_index + request.entries.len());
        }
        None
    });
}

#[test]
fn a_leader_may_send_new_entries_only_with_its_next_heartbeat() {
    assert_allowed(Step::Crash, |raft, input| match input {
        Input::Request(request) if raft.state.role == Role::Leader => {
            if !raft.waiting.values().any(|waiting| *waiting == request) {
                raft.state.log.push(Entry::new(raft.state.current_term, request.command.clone()));
                raft.host.save(&raft.state);
                raft.waiting.insert(raft.state.log.len() - 1, request);
            }
            None
        }
        other => Some(other),
    });
}

#[test]
fn a_leader_may_begin_with_a_no_op_and_read_after_it_has_applied_all_committed_entries() {
    assert_allowed(Step::Commit, |raft, input| {
        let was_leader = raft.state.role == Role::Leader;
        deliver(raft, input);

        if raft.state.role == Role::Leader && !was_leader {
            raft.state.log.push(Entry::new(raft.state.current_term, Command::NoOp));
            raft.host.save(&raft.state);
        }
        change_answers(|request, value| {
            if let Command::Get { key } = &request.command {
                *value = raft.state.store.get(key).cloned();
            }
        });
        None
    });
}
