//! Explains why a test fails. The earliest finding of a run may have nothing to do with that.

use crate::cs3700::Report;
use crate::protocols::cs3700::adapter::LOOPBACK;
use crate::protocols::cs3700::transcript::{ErrorRecord, Purpose};
use crate::raft::Micros;
use crate::report::words::{counted, list, seconds};
use crate::rules::finding::{Finding, Kind};

use super::lookup::Lookup;
use super::problem::Problem;
use super::view::View;
use super::{elections, requests, tiers};

/// The reason why a finished test has failed, or else the reason for each tier below full credit.
pub fn of_test(view: &View<'_>) -> Vec<Problem> {
    let report = view.adapter.exam.report();
    let Some(reason) = report.verdict.reasons.first() else { return tiers::lost(view, &report) };

    let problem = death(view)
        .or_else(|| incorrect(view, &report))
        .or_else(|| too_few_answers(view, &report))
        .unwrap_or_else(|| {
            Problem::new(reason.at.unwrap_or_default(), format!("The test fails because {}.", reason.text))
        });
    vec![with_thread_error(view, problem)]
}

/// A thread's exception fails no test by itself, but it may be what has caused the problem.
pub fn with_thread_error(view: &View<'_>, mut problem: Problem) -> Problem {
    if let Some(survived) = view.transcript.errors.first().filter(|error| !error.is_fatal) {
        problem.details.insert(0, of_error(view, survived).after("A thread also ends with an error:"));
    }
    problem
}

pub fn of_error(view: &View<'_>, error: &ErrorRecord) -> Problem {
    let step = &view.transcript.steps[error.step];
    let finding = Finding::failed(step.at, step.replica.into(), error.failure.clone());
    let lookup = error.failure.place.clone().map_or(Lookup::Exit(error.step), Lookup::Known);
    let mut problem = of_finding(view, &finding).marking([lookup]);

    // Replaying an endless loop or a full memory would take long.
    if error.failure.cause.is_none() && !error.is_stuck {
        problem.scope = Some(view.scope(step.replica, step.at, step.at));
    }
    problem
}

/// An exception is often about a field of a message, so the mistake may be at the sender.
pub fn with_last_message(view: &View<'_>, mut problem: Problem) -> Problem {
    let error = view.transcript.errors.iter().find(|error| error.is_fatal && error.failure.place.is_some());
    if let Some(message) = error.and_then(|error| view.received(error.step)) {
        let text = format!("It had just received {}, which {} sent", message.name, view.name(message.from));
        problem.details.push(Problem::new(message.at, text).marking(view.sender(message)));
    }
    problem
}

fn of_finding(view: &View<'_>, finding: &Finding) -> Problem {
    Problem::new(finding.at, finding.report(&view.adapter.names).text)
}

/// The first replica that the grader counts as dead.
pub fn death(view: &View<'_>) -> Option<Problem> {
    if let Some(error) = view.transcript.errors.iter().find(|error| error.is_fatal) {
        return Some(of_error(view, error));
    }
    let died = view.adapter.exam.report().counts.died;
    if died == 0 {
        return None;
    }

    let mut findings = view.run.observer.findings();
    if let Some(finding) = findings.find(|one| matches!(one.kind, Kind::Failed { .. })) {
        return Some(of_finding(view, finding));
    }

    let silent = view.adapter.names.all().without(view.adapter.greeted);
    if !silent.is_empty() {
        let names = list(silent.iter().map(|id| view.name(id)));
        let text = format!(
            "No \"hello\" comes from {names} by {}. Each replica must begin by sending one to FFFF.",
            seconds(view.run.now)
        );
        return invalid_message(view).or(Some(Problem::new(Micros::ZERO, text)));
    }

    // In real time, the order of the steps is a guess, but we know whether a message arrived.
    let mut early = view.peer_messages(Micros::ZERO).filter(|one| one.precedes_hello);
    let Some(first) = early.find(|one| one.arrivals.len() < one.receivers) else {
        let text = format!(
            "The grader counts {} as dead. Check that each replica says hello as soon as it starts.",
            counted(died as usize, "replica")
        );
        return invalid_message(view).or(Some(Problem::new(Micros::ZERO, text)));
    };

    let text =
        "A message goes to a replica that has not said hello yet, so the grader counts that replica as dead.";
    Some(Problem::new(first.at, text).marking(view.sender(first)))
}

/// The first message that the grader rejects.
pub fn invalid_message(view: &View<'_>) -> Option<Problem> {
    let finding = view.run.observer.findings().find(|one| matches!(one.kind, Kind::Incorrect(_)))?;
    let problem = of_finding(view, finding);

    // The grader reads an answer when it arrives, and any other message when it leaves.
    let own = view.transcript.messages.iter().filter(|one| finding.process == Some(one.from.into()));
    let suspects = Vec::from_iter(own.filter(|one| match one.purpose {
        Purpose::ToReplicas | Purpose::Other => one.at == finding.at && one.arrivals.is_empty(),
        _ => one.at <= finding.at && finding.at <= one.at.after(LOOPBACK),
    }));
    match suspects.first() {
        Some(first) if suspects.iter().all(|one| one.name == first.name) => {
            Some(problem.marking(view.sender(first)))
        }
        _ => Some(problem),
    }
}

fn incorrect(view: &View<'_>, report: &Report) -> Option<Problem> {
    if report.counts.incorrect == 0 {
        return None;
    }

    let is_of_value = |one: &&Finding| {
        matches!(one.kind, Kind::OverlappingPut { .. } | Kind::LostPut(_) | Kind::NeverPut { .. })
    };
    requests::wrong_value(view, &view.operations(&|_| true))
        .or_else(|| invalid_message(view))
        .or_else(|| Some(of_finding(view, view.run.observer.findings().find(is_of_value)?)))
}

fn too_few_answers(view: &View<'_>, report: &Report) -> Option<Problem> {
    if view.has_hit_message_limit() {
        return Some(tiers::messages(view).after("The test ends early, at its limit of messages."));
    }

    // A few lost requests fail no test, so they are not the reason.
    let all = view.history.operations().len();
    let unserved = view.operations(&|one| one.returned.is_none());
    let gets = view.operations(&|one| one.request.value.is_none()).len() as u64;
    if 4 * unserved.len() <= all && 2 * report.verdict.unanswered_gets <= gets {
        return None;
    }

    let crash = view.transcript.crashes.last();
    let since = crash.map_or(Micros::ZERO, |&(at, _)| at);
    let later = unserved.iter().filter(|&&number| view.operation(number).invoked >= since).count();
    let problem = if view.leaders(since).is_empty() && !view.has_served(since) && 2 * later > unserved.len() {
        let when = crash.map(|&(at, id)| format!(" after {} crashes at {}", view.name(id), seconds(at)));
        elections::no_leader(view, since)
            .after(&format!("No replica acts as the leader{}.", when.unwrap_or_default()))
    } else {
        requests::unserved(view, &unserved)?
    };
    Some(problem.after(&format!("{} of {all} requests get no \"ok\".", unserved.len())))
}
