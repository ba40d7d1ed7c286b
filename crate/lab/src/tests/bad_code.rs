//! Code that panics, never ends, or does not repeat.

use std::sync::atomic::{AtomicU64, Ordering};

use super::{assert_fails, failure, run};
use crate::process::Input;
use crate::search::Verdict;
use crate::{Message, RequestVoteResponse, Step, println};

const ANY_MESSAGE: RequestVoteResponse = RequestVoteResponse { term: 0, vote_granted: false };

#[test]
fn a_panic_keeps_the_message_and_the_prints_of_its_call() {
    let expected = ["panics in on_message: index out of bounds", "0000] about to fail", ": AppendEntries {"];
    assert_fails(Step::Append, &expected, |raft, input| {
        if let Input::Message(_, Message::AppendEntries(_)) = input {
            println!("about to fail");
            raft.state.log[99].term = 1;
        }
        Some(input)
    });
}

#[test]
fn a_panic_has_its_line_in_the_report_and_in_the_file() {
    let line = format!("oops ({}:{}).", file!(), line!() + 1);
    let (report, file) = failure(Step::Vote, |_, _| panic!("oops")).unwrap();

    let header: serde_json::Value = serde_json::from_str(file.lines().next().unwrap()).unwrap();
    assert!(report.contains(&line), "{report}");
    assert!(header["rustLab"]["text"].as_str().unwrap().contains(&line));
}

#[test]
#[allow(clippy::todo, reason = "a student writes it")]
fn a_todo_is_explained() {
    assert_fails(Step::Vote, &["instead of writing todo!()"], |_, _| todo!());
}

#[test]
fn an_unknown_peer_is_named() {
    assert_fails(Step::Vote, &["replica 0 sends to 5, but its peers are [1, 2, 3, 4]"], |raft, _| {
        raft.host.send(5, ANY_MESSAGE);
        None
    });
    assert_fails(Step::Commit, &["replica 0 redirects to 7"], |raft, input| {
        let Input::Request(request) = input else { return Some(input) };
        raft.host.redirect(request, Some(7));
        None
    });
}

#[test]
fn endless_sending_in_one_call_ends() {
    assert_fails(Step::Vote, &["endless loop", "more lines"], |raft, _| {
        for term in 0..=u64::MAX {
            raft.host.send(1, RequestVoteResponse { term, ..ANY_MESSAGE });
        }
        None
    });
}

#[test]
fn endless_sending_between_replicas_ends() {
    assert_fails(Step::Cluster, &["Too much work", "bad_code.rs:"], |raft, _| {
        for peer in raft.host.peers() {
            raft.host.send(peer, ANY_MESSAGE);
        }
        raft.host.set_timer_ms(600);
        None
    });
}

#[test]
fn a_timer_of_zero_cannot_stop_the_time() {
    assert_fails(Step::Election, &["keeps setting a timer of 0 ms"], |raft, input| {
        let Input::Timeout = input else { return Some(input) };
        raft.host.set_timer_ms(0);
        None
    });
}

#[test]
fn a_correct_replica_that_does_not_repeat_passes_with_a_warning() {
    static CALLS: AtomicU64 = AtomicU64::new(0);

    let outcome = run(Step::Vote, |raft, input| {
        raft.host.set_timer_ms(600 + CALLS.fetch_add(1, Ordering::Relaxed));
        Some(input)
    });
    assert!(matches!(outcome.verdict, Verdict::Passed));
    assert!(outcome.unrepeated.is_some());
}
