//! Which of a student's code a run judges. All of it runs, but a step does not fail on code that a later step asks for.

use crate::host::Effect;
use crate::past::Past;
use crate::process::{Call, Input};
use crate::rule::Broken;
use crate::rules::RULES;
use crate::{Message, Step, advice};

#[derive(Clone)]
pub(crate) struct Scope {
    pub step: Step,
    /// The later steps that are judged too, to explain a failure.
    pub later: Vec<Step>,
    pub allows_omissions: bool,
}

impl Scope {
    pub(crate) fn of(step: Step) -> Self {
        Self { step, later: Vec::new(), allows_omissions: false }
    }

    /// Adds the later steps whose code has had an effect in these calls.
    pub(crate) fn with_code_in(&self, calls: &[Call]) -> Self {
        let mut later = Vec::from_iter(calls.iter().map(step_of_effects).filter(|&step| step > self.step));
        later.sort_unstable();
        later.dedup();
        Self { later, ..self.clone() }
    }

    fn has(&self, step: Step) -> bool {
        step <= self.step || self.later.contains(&step)
    }

    /// Whether only a later step is about this input, so that the run goes on after a panic.
    pub(crate) fn excuses_panic(&self, input: &Input) -> bool {
        let step = match input {
            // Step 3 needs only the response's term, and the rules still check that it was adopted.
            Input::Message(_, Message::AppendEntriesResponse(_)) => Step::Commit,
            _ => step_of_input(input),
        };
        step > self.step
    }

    /// The first rule that this call breaks.
    pub(crate) fn broken_rule(&self, call: &Call, past: &Past) -> Option<Broken> {
        // "No response" says more about such a call, whose method is probably still empty.
        // Step 7 has its own rule for that.
        let is_unanswered = call.lacks_response() && self.step < Step::Snapshot;
        if !self.has(step_of_input(&call.input)) || is_unanswered {
            return None;
        }

        RULES.iter().filter(|(step, _)| self.has(*step)).find_map(|&(step, rule)| {
            let is_excused = self.allows_omissions || step.max(step_of_input(&call.input)) > self.step;
            let mut broken = rule(call, past).err().filter(|broken| !(broken.is_omission && is_excused))?;
            if step < Step::Snapshot {
                broken.text += &advice::on_positions(call, broken.title).unwrap_or_default();
            }
            Some(broken)
        })
    }
}

/// The first step that asks for code for this input.
fn step_of_input(input: &Input) -> Step {
    match input {
        Input::Start { .. } | Input::Message(_, Message::RequestVote(_)) => Step::Vote,
        Input::Message(_, Message::AppendEntries(_)) => Step::Append,
        Input::Compact
        | Input::Message(_, Message::InstallSnapshot(_) | Message::InstallSnapshotResponse(_)) => {
            Step::Snapshot
        }
        Input::Timeout | Input::Message(..) => Step::Election,
        Input::Request(_) => Step::Commit,
    }
}

/// The latest step whose code has had an effect in this call.
fn step_of_effects(call: &Call) -> Step {
    let of_effect = |(effect, _): &(Effect, _)| match effect {
        Effect::Answer(..) => Step::Commit,
        Effect::Send(_, Message::RequestVote(_) | Message::AppendEntries(_)) => Step::Election,
        Effect::Send(_, Message::AppendEntriesResponse(_)) => Step::Append,
        _ => Step::Vote,
    };
    let of_log = match call.input {
        _ if call.before.log == call.after.log => Step::Vote,
        Input::Request(_) => Step::Commit,
        _ => Step::Append,
    };
    call.effects.iter().map(of_effect).fold(of_log, Step::max)
}
