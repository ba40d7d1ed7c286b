//! Explains why requests get no `ok`, or a wrong value.

use crate::protocols::cs3700::transcript::{Attempt, Input, MessageRecord, Purpose};
use crate::raft::{Micros, NodeSet};
use crate::report::evidence::Awaited;
use crate::report::words::{counted, seconds, short};
use crate::rules::clients::check_read;
use crate::rules::finding::Kind;

use super::lost_value::LostValue;
use super::missing::Missing;
use super::problem::Problem;
use super::view::{MAX_PROBED_STEPS, View};

/// A leader that batches entries sends them within this time.
const LONGEST_BATCH: Micros = Micros(1_000_000);

/// A report quotes this many characters of a value that is not a string.
const LONGEST_JSON: usize = 80;

/// Explains the larger group among operations without an `ok`: those that are turned away, or those without any reply.
pub fn unserved(view: &View<'_>, operations: &[usize]) -> Option<Problem> {
    let last_attempts = operations.iter().filter_map(|&operation| view.last_attempt(operation));
    let (refused, ignored): (Vec<_>, Vec<_>) = last_attempts.partition(|attempt| attempt.answer.is_some());
    if refused.len() > ignored.len() { turned_away(view, &refused) } else { unanswered(view, &ignored) }
}

fn turned_away(view: &View<'_>, refused: &[&Attempt]) -> Option<Problem> {
    let operation = refused.first()?.operation;
    let answers = Vec::from_iter(view.attempts(operation).filter_map(|attempt| view.answer(attempt)));
    let last = answers.last().filter(|last| last.purpose != Purpose::Ok)?;

    // The earliest answer of the same kind needs the shortest replay.
    let answer = answers
        .iter()
        .find(|one| (one.from, one.purpose, one.leader) == (last.from, last.purpose, last.leader))?;
    let replica = view.name(answer.from);
    let answers_with =
        format!("answers a {} with \"{}\"", view.operation(operation).request.op(), answer.name);
    let last_claim = view.peer_messages(Micros::ZERO).rfind(|one| one.is_claim && one.step <= answer.step);
    let has_led = last_claim.is_some_and(|claim| claim.from == answer.from);
    let what = match answer.leader {
        Some(leader) if leader == answer.from && has_led => format!("The leader, {replica}, {answers_with}."),
        Some(leader) if leader == answer.from => {
            format!("{replica} {answers_with}, and names itself as the leader.")
        }
        Some(leader) if view.is_up(leader) => {
            format!("{replica} {answers_with}, and names {} as the leader.", view.name(leader))
        }
        Some(leader) => {
            format!("{replica} {answers_with}, and names the crashed {} as the leader.", view.name(leader))
        }
        None => format!("{replica} {answers_with}, and names no leader."),
    };

    let text = format!("{what} The client asks {}, and never gets \"ok\".", counted(answers.len(), "time"));
    Some(Problem::new(answer.at, text).marking(view.sender(answer)))
}

/// Explains one of these attempts, none of which has an answer.
pub fn unanswered(view: &View<'_>, attempts: &[&Attempt]) -> Option<Problem> {
    let steps = &view.transcript.steps;

    // Another request at the same moment would mix its lines with those of this one.
    let is_clear = |attempt: &&&Attempt| {
        let own = aftermath(view, attempt.step);
        let answers_another =
            own.iter().flat_map(|&step| view.sent_in(step)).any(|one| one.purpose == Purpose::Ok);
        view.is_up(steps[attempt.step].replica) && own.len() > 1 && !answers_another
    };
    let attempt = attempts.iter().find(is_clear).or(attempts.first())?;
    let step = &steps[attempt.step];
    let op = view.operation(attempt.operation).request.op();
    let text = format!(
        "{} receives a {op} at {}, and the client gets no reply at all.",
        view.name(step.replica),
        seconds(step.at)
    );
    let mut problem = Problem::new(step.at, text);

    if let Some((at, _)) = view.transcript.crashes.iter().find(|(_, id)| *id == step.replica) {
        problem.text.push_str(&format!(" That replica crashes at {}.", seconds(*at)));
        return Some(problem);
    }

    let is_overwrite = |attempt: &&Attempt| {
        let operation = view.operation(attempt.operation);
        operation.request.value.is_some() && view.earlier_puts(operation) > 0
    };
    if attempts.len() >= 5 && attempts.iter().all(is_overwrite) {
        problem.text.push_str(" Every such put is for a key that already exists.");
    }

    follow_request(view, attempt, &mut problem);
    Some(problem)
}

/// A step and its replica's next steps, until another request arrives. Idle steps are left out.
fn aftermath(view: &View<'_>, first: usize) -> Vec<usize> {
    let steps = &view.transcript.steps;
    let own = view.steps_of(steps[first].replica, first);
    let until_next = own.take_while(|&step| step == first || !matches!(steps[step].input, Input::Request(_)));
    let busy = until_next.filter(|&step| steps[step].input != Input::Timer || !steps[step].sent.is_empty());
    busy.take(MAX_PROBED_STEPS).collect()
}

/// The steps in which a put's value arrives from the replica that got the request. It may go with a later heartbeat.
fn arrivals_of_value(view: &View<'_>, attempt: &Attempt) -> Vec<usize> {
    let steps = &view.transcript.steps;
    let request = &steps[attempt.step];
    let value = view.operation(attempt.operation).request.value.as_deref().unwrap_or_default();

    let mut arrivals = view.transcript.first_copies(value);
    arrivals.retain(|&step| {
        let is_passed_on = |one: &MessageRecord| one.from == request.replica && one.step >= attempt.step;
        view.received(step).is_some_and(is_passed_on) && steps[step].at <= request.at.after(LONGEST_BATCH)
    });
    arrivals
}

/// Explains a request that leads to no message.
fn stops_at_replica(view: &View<'_>, attempt: &Attempt, problem: &mut Problem) {
    let leads = view.leader_at(attempt.step) == Some(view.transcript.steps[attempt.step].replica);
    if let Some(value) = view.operation(attempt.operation).request.value.as_deref()
        && leads
        && view.transcript.first_copies(value).is_empty()
    {
        problem.text.push_str(" No message brings the value to another replica in readable form.");
    }

    problem.lookups.extend(view.blocked(attempt.step));
    misses_answer(view, attempt, problem);
    problem.lookups.extend(view.handling(attempt.step));
}

/// Follows the messages that a request has caused, to where they end.
fn follow_request(view: &View<'_>, attempt: &Attempt, problem: &mut Problem) {
    let to_peers = |step: usize| view.sent_in(step).iter().filter(|one| one.purpose == Purpose::ToReplicas);

    let mut arrivals = arrivals_of_value(view, attempt);
    let carrier = arrivals.first().and_then(|&step| view.received(step));
    let Some(sent) = carrier.or_else(|| to_peers(attempt.step).next()) else {
        return stops_at_replica(view, attempt, problem);
    };
    if carrier.is_none() {
        arrivals.extend(to_peers(attempt.step).flat_map(|one| &one.arrivals));
    }

    let responses = Vec::from_iter(arrivals.iter().flat_map(|&step| to_peers(step)));
    let refusals = Vec::from_iter(responses.iter().filter(|one| one.refuses));
    problem.text.push_str(&format!(
        " The replica sends {}, which reaches {}",
        sent.name,
        counted(reached(view, &arrivals), "replica")
    ));

    if arrivals.is_empty() || (sent.is_claim && reached(view, &arrivals) + 1 < view.majority()) {
        // A partition or a loss may be the reason, so no line is to blame.
        problem.text.push('.');
    } else if responses.is_empty() {
        problem.text.push_str(", and none responds right away.");
        problem.lookups.extend(view.handling(arrivals[0]));
    } else if 2 * refusals.len() > responses.len() {
        problem.text.push_str(", and most responses reject it.");
        problem.lookups.extend(view.sender(refusals[0]));
    } else {
        problem.text.push_str(&format!(", and the response is {}.", responses[0].name));
        misses_answer(view, attempt, problem);

        // The response that completes a majority should lead to the answer.
        let mut returned = Vec::from_iter(responses.iter().flat_map(|one| &one.arrivals).copied());
        returned.sort_unstable();
        if let Some(&step) = returned.get(view.majority() - 2).or(returned.last()) {
            problem.lookups.extend(view.handling(step));
        }
    }
}

fn reached(view: &View<'_>, arrivals: &[usize]) -> usize {
    NodeSet::from_iter(arrivals.iter().map(|&step| view.transcript.steps[step].replica)).len()
}

/// Asks what kept the leader from answering. An answered request of the same type shows the way.
fn misses_answer(view: &View<'_>, attempt: &Attempt, problem: &mut Problem) {
    let steps = &view.transcript.steps;
    let request = &steps[attempt.step];

    // A follower rightly takes another path than the leader.
    if view.leader_at(attempt.step) != Some(request.replica) {
        return;
    }

    let op = |one: &Attempt| view.operation(one.operation).request.op();
    let alike = view.transcript.attempts.iter().filter(|other| op(other) == op(attempt));
    let answers = alike.filter_map(|other| view.answer(other)).filter(|answer| answer.purpose == Purpose::Ok);
    let Some(answer) = answers.min_by_key(|answer| answer.step.abs_diff(attempt.step)) else {
        return problem.misses(
            Missing::Step(Awaited::Answer),
            view.scope(request.replica, request.at, request.at.after(LONGEST_BATCH)),
        );
    };

    // Without a step of the kind that answers, the paths would part at the dispatch, which is correct.
    let failed = aftermath(view, attempt.step);
    if let Some(&last) = failed.iter().rfind(|&&step| view.input_name(step) == view.input_name(answer.step)) {
        problem.misses(
            Missing::Message(view.sending(answer)),
            view.scope(request.replica, request.at, steps[last].at),
        );
    }
}

/// The first of these operations that reads a value which no order of the puts explains.
pub fn wrong_value(view: &View<'_>, operations: &[usize]) -> Option<Problem> {
    operations.iter().find_map(|&number| {
        let get = view.operation(number);
        let (_, read) = get.returned.as_ref()?;
        let Kind::StaleRead(missed) = check_read(view.history, get)? else { return None };
        let answer = view.answer(view.last_attempt(number)?)?;

        let text = format!(
            "{} answers a get of {} with {}, but {} acknowledged the value {} at {}.",
            view.name(answer.from),
            short(&missed.key),
            if answer.has_text_value { short(read) } else { read.chars().take(LONGEST_JSON).collect() },
            view.name(missed.by),
            short(&missed.value),
            seconds(missed.acknowledged),
        );
        let mut problem = Problem::new(answer.at, text).marking(view.sender(answer));
        problem.lost = Some(LostValue {
            value: missed.value,
            answerer: view.name(answer.from).into(),
            acknowledger: view.name(missed.by).into(),
            acknowledged: missed.acknowledged,
        });
        Some(problem)
    })
}
