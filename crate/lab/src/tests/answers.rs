//! What a leader tells its clients.

use super::{assert_fails, change_answers, deliver};
use crate::process::Input;
use crate::{Command, Role, Step};

#[test]
fn a_put_is_answered_with_a_value() {
    assert_fails(Step::Commit, &["Wrong answer", "the right value is None"], |raft, input| {
        deliver(raft, input);
        change_answers(|request, answer| {
            if let Command::Put { value, .. } = &request.command {
                *answer = Some(value.clone());
            }
        });
        None
    });
}

#[test]
fn a_get_is_always_answered_with_none() {
    let expected = ["Wrong answer", "with None, but the right value is Some(", "the last put of"];
    assert_fails(Step::Commit, &expected, |raft, input| {
        deliver(raft, input);
        change_answers(|_, answer| *answer = None);
        None
    });
}

#[test]
fn a_missing_key_is_answered_with_an_empty_value() {
    let expected = [r#"with Some(""), but the right value is None"#, "there is no put of"];
    assert_fails(Step::Commit, &expected, |raft, input| {
        deliver(raft, input);
        change_answers(|request, answer| {
            if let Command::Get { .. } = request.command {
                answer.get_or_insert_default();
            }
        });
        None
    });
}

#[test]
fn a_get_without_an_entry_is_compared_with_the_committed_log() {
    let expected = ["Wrong answer", "when the request arrived"];
    assert_fails(Step::Cluster, &expected, |raft, input| match input {
        Input::Request(request) if matches!(request.command, Command::Get { .. }) => {
            raft.host.answer(request, Some("other".into()));
            None
        }
        other => Some(other),
    });
}

#[test]
fn a_request_waits_under_the_next_index() {
    assert_fails(Step::Commit, &["Client left waiting", "Check that `waiting`"], |raft, input| {
        let is_request = matches!(input, Input::Request(_)) && raft.state.role == Role::Leader;
        deliver(raft, input);

        let index = raft.state.log.len() - 1;
        if is_request && let Some(request) = raft.waiting.remove(&index) {
            raft.waiting.insert(index + 1, request);
        }
        None
    });
}

#[test]
fn a_get_removes_its_key() {
    let expected = ["wrong store", "changes from Some(", "to None, but its log"];
    assert_fails(Step::Commit, &expected, |raft, input| {
        let applied = raft.last_applied;
        deliver(raft, input);

        for entry in &raft.state.log[applied + 1..=raft.last_applied] {
            if let Command::Get { key } = &entry.command {
                raft.state.store.remove(key);
            }
        }
        None
    });
}
