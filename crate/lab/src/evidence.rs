//! The call that a report shows, in the words that the terminal and the page share.

use playground_programs::report::title::Title;

use crate::figure_2::name;
use crate::host::Effect;
use crate::process::{Call, Input};
use crate::recording::Recording;
use crate::search::Failure;
use crate::words::{self, seconds};
use crate::{Step, background};

const MAX_EFFECTS: usize = 7;

pub(crate) struct Evidence {
    /// The mistake's text, after its cause if that is known.
    pub text: String,
    /// Which of the run's calls it shows.
    pub call: usize,
    /// The sentences before the call, and those after it.
    pub before: Vec<String>,
    pub after: Vec<String>,

    pub heading: String,
    pub had: [String; 2],
    pub got: String,
    pub did: Vec<String>,
}

/// Why a report shows a call.
#[derive(Clone, Copy, PartialEq)]
enum Reason {
    /// It made the mistake, or probably led to it.
    Blamed,
    IgnoredRequest,
    LastCall,
}

impl Evidence {
    pub(crate) fn of(step: Step, failure: &Failure, recording: &Recording) -> Self {
        let Failure { mistake, run } = failure;
        let (nth, reason) = choose_call(step, failure, recording);
        let call = &run.calls[nth];
        let earlier = Vec::from_iter(run.calls[..nth].iter().filter(|other| other.replica == call.replica));

        let mut text = mistake.text.clone();
        let mut before = Vec::new();
        if mistake.needs_background {
            match background::answer_for_overwritten_entry(&earlier, call) {
                Some(cause) => text = format!("{cause} {text}"),
                None => before.extend(background::last_restart(&earlier)),
            }
        }

        let mut after = Vec::new();
        let (replica, fails_at) = (name(call.replica), seconds(mistake.at));

        if reason != Reason::Blamed {
            let which = if reason == Reason::IgnoredRequest { "request to" } else { "call of" };
            before.push(format!(
                "The failure shows at {fails_at}, in no single call. This was the last {which} {replica}:"
            ));
            after.push(match call.timer {
                Some(timer) => format!("Its running timer was {}.", words::timer(timer)),
                None => "After that call, it has no running timer.".into(),
            });
        } else if mistake.cause.is_some() && call.at < mistake.at {
            before.push(format!("The failure shows at {fails_at}. This earlier call has the likely cause:"));
        }

        Self {
            text,
            call: nth,
            before,
            after,
            heading: format!("At {}, {replica}", seconds(call.at)),
            had: [
                format!("has {}", words::fields(&call.before).join(", ")),
                format!("has log: {}", words::log(&call.kept_before)),
            ],
            got: words::input(&call.input, earlier.last().and_then(|previous| previous.timer)),
            did: outcome(call),
        }
    }
}

/// The call that made the mistake, or else the nearest one.
fn choose_call(step: Step, failure: &Failure, recording: &Recording) -> (usize, Reason) {
    let mistake = &failure.mistake;
    if let Some(nth) = mistake.cause.or(mistake.call) {
        return (nth, Reason::Blamed);
    }

    let replica = mistake.replica.clone().filter(|_| !step.is_among_ours()).unwrap_or_else(|| name(0));
    let calls = failure.calls_until_mistake().iter().enumerate();
    let own = Vec::from_iter(calls.filter(|(_, call)| name(call.replica) == replica));

    // A wrong answer shows only when it reaches its client. If several calls answered at once, we cannot tell which.
    let answered_at = recording.answered_at(mistake);
    let answers = Vec::from_iter(own.iter().filter(|(_, call)| {
        Some(call.at) == answered_at
            && call.effects.iter().any(|(effect, _)| matches!(effect, Effect::Answer(..)))
    }));
    if let [(nth, _)] = answers[..] {
        return (*nth, Reason::Blamed);
    }

    let last_request = own.iter().rfind(|(_, call)| matches!(call.input, Input::Request(_)));
    if let Some((nth, call)) = last_request
        && mistake.is_one_of(&[Title::ClientNeverServed])
        && call.effects_without_prints().next().is_none()
        && call.before.is_same(&call.after)
    {
        return (*nth, Reason::IgnoredRequest);
    }

    // A failure needs at least the first call, in which a replica starts.
    (own.last().map_or(0, |(nth, _)| *nth), Reason::LastCall)
}

/// What the call does, and how it changes the state.
fn outcome(call: &Call) -> Vec<String> {
    let mut lines = effects(call);
    if lines.len() > MAX_EFFECTS {
        let left_out = MAX_EFFECTS / 2..lines.len() - MAX_EFFECTS / 2;
        lines.splice(left_out.clone(), [format!("… and {} more lines", left_out.len())]);
    }

    let (before, after) = (words::fields(&call.before), words::fields(&call.after));
    let mut changed = Vec::from_iter(after.into_iter().filter(|field| !before.contains(field)));
    if call.kept_after.log != call.kept_before.log || call.after.snapshot != call.before.snapshot {
        changed.push(format!("log: {}", words::log(&call.kept_after)));
    }

    if call.panic.is_some() || call.excused_panic.is_some() {
        lines.push("panics".into());
    } else if !changed.is_empty() {
        lines.push(format!("ends with {}", changed.join(", ")));
    }
    lines
}

/// One line for each effect, in order. A message that one line sends to several peers counts as one, and
/// so do the saves of a loop.
fn effects(call: &Call) -> Vec<String> {
    let all = Vec::from_iter(call.effects_without_prints());
    let groups = all.chunk_by(|(one, line), (next, next_line)| match (one, next) {
        (Effect::Send(to, message), Effect::Send(next_to, next_message)) => {
            to < next_to && message == next_message && line == next_line
        }
        (Effect::Save(_), Effect::Save(_)) => line == next_line,
        _ => false,
    });
    let mut lines = Vec::from_iter(groups.map(words::effect));

    let is_silent = all.iter().all(|(effect, _)| matches!(effect, Effect::Save(_) | Effect::SetTimer(_)));
    if is_silent && call.panic.is_none() && !call.is_start() && !matches!(call.input, Input::Compact) {
        lines.push("sends nothing".into());
    }
    lines
}
