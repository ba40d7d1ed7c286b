//! Code for a later step that is not written yet costs no earlier step.
#![allow(clippy::todo, reason = "a student writes it")]

use super::{Change, Raft, assert_fails, assert_passes, assert_passes_sample, deliver, run, start_with};
use crate::check::try_step;
use crate::host::{EFFECTS, Effect};
use crate::process::{Input, has_on_compact};
use crate::{Host, Message, Replica, ReplicaId, Request, RequestVoteResponse, State, Step};

/// What the starter's `on_message` does before it calls a handler.
fn adopt_term(raft: &mut Raft, from: ReplicaId, message: &Message) {
    if message.term() > raft.state.current_term {
        raft.on_message(from, RequestVoteResponse { term: message.term(), vote_granted: false }.into());
    }
}

/// The solution applies after it has taken the entries, and before it responds.
fn panic_in_apply(raft: &mut Raft, input: Input) -> Option<Input> {
    let Input::Message(_, Message::AppendEntries(_)) = input else { return Some(input) };
    deliver(raft, input);

    let is_success = |(effect, _): &mut (Effect, _)| matches!(effect, Effect::Send(_, sent) if sent.acknowledged().is_some());
    if EFFECTS.with_borrow_mut(|effects| effects.as_mut().unwrap().pop_if(is_success)).is_some() {
        todo!();
    }
    None
}

#[test]
fn a_todo_in_step_4_fails_only_from_that_step_on() {
    let change: Change = |raft, input| match &input {
        Input::Request(_) => todo!(),
        Input::Message(from, response @ Message::AppendEntriesResponse(_)) => {
            adopt_term(raft, *from, response);
            todo!()
        }
        _ => Some(input),
    };
    for step in [Step::Vote, Step::Append, Step::Election] {
        assert_passes_sample(step, change);
    }
    assert_fails(Step::Commit, &["Panic", "not yet implemented"], change);
}

#[test]
fn step_1_passes_with_a_todo_in_every_other_method() {
    let change: Change = |raft, input| match &input {
        Input::Message(_, Message::RequestVote(_)) => Some(input),
        Input::Message(from, message) => {
            adopt_term(raft, *from, message);
            todo!()
        }
        _ => todo!(),
    };
    assert_passes(Step::Vote, change);
    assert!(run(Step::Vote, change).excused_panic.is_some());
    assert_fails(Step::Append, &["Panic", ": AppendEntries {"], change);
}

#[test]
fn a_panic_in_apply_fails_step_2_but_not_step_1() {
    assert_passes(Step::Vote, panic_in_apply);
    assert_fails(Step::Append, &["Panic", ": AppendEntries {"], panic_in_apply);
}

#[test]
fn the_cases_after_a_panic_are_still_checked() {
    assert_fails(Step::Vote, &["Vote for an older log"], |raft, mut input| {
        if let Input::Message(_, Message::RequestVote(request)) = &mut input {
            request.last_log_term = u64::MAX;
        }
        panic_in_apply(raft, input)
    });
}

#[test]
fn a_panic_before_the_term_of_a_response_is_adopted_fails_step_3() {
    assert_fails(Step::Election, &["Panic", ": AppendEntriesResponse {"], |_, input| match input {
        Input::Message(_, Message::AppendEntriesResponse(_)) => todo!(),
        _ => Some(input),
    });
}

struct SixSteps(Raft);

impl Replica for SixSteps {
    fn start(host: Host, state: State) -> Self {
        Self(Raft::start(host, state))
    }

    fn state(&self) -> &State {
        self.0.state()
    }

    fn on_timeout(&mut self) {
        self.0.on_timeout();
    }

    fn on_message(&mut self, from: ReplicaId, message: Message) {
        self.0.on_message(from, message);
    }

    fn on_request(&mut self, request: Request) {
        self.0.on_request(request);
    }
}

#[test]
fn step_7_is_not_run_only_for_code_without_on_compact() {
    let start = |host, state| -> Box<dyn Replica> { Box::new(SixSteps::start(host, state)) };
    let report = try_step(Step::Snapshot, &start, "no-such-folder/failed.jsonl").unwrap_err();
    assert!(report.starts_with("Step 7 was not run"), "{report}");

    assert!(has_on_compact(&start_with(|_, _| None)));
    assert!(has_on_compact(&start_with(|_, _| todo!())));
}
