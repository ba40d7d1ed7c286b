//! Storms and stalls, with the leader's mistake that explains them.

use super::{assert_fails, deliver};
use crate::process::Input;
use crate::{AppendEntriesResponse, Message, RequestVoteResponse, Step};

#[test]
fn a_leader_does_not_back_up() {
    let expected = ["Client never served", "repeats a rejected request without backing up", "success: false"];
    assert_fails(Step::Commit, &expected, |raft, input| match input {
        Input::Message(
            _,
            Message::AppendEntriesResponse(AppendEntriesResponse { term, success: false, .. }),
        ) if term == raft.state.current_term => None,
        _ => Some(input),
    });
}

#[test]
fn a_leader_does_not_move_on() {
    let expected = ["Client never served", "has already acknowledged", "success: true"];
    assert_fails(Step::Crash, &expected, |raft, input| {
        let Input::Message(_, Message::AppendEntriesResponse(AppendEntriesResponse { success: true, .. })) =
            input
        else {
            return Some(input);
        };
        let next_index = raft.next_index.clone();
        deliver(raft, input);
        raft.next_index = next_index;
        None
    });
}

#[test]
fn a_stall_names_its_line() {
    assert_fails(Step::Cluster, &["Client never served", "The line at "], |raft, input| {
        let Input::Message(from, Message::RequestVote(request)) = input else { return Some(input) };
        let denial =
            RequestVoteResponse { term: request.term.max(raft.state.current_term), vote_granted: false };

        // The denial makes the solution adopt the term.
        deliver(raft, Input::Message(from, denial.into()));
        raft.host.send(from, denial);
        None
    });
}
