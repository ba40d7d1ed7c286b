//! The milestones of a run without faults.
//!
//! Each function grades the run so far. `Failed` is final, such as after a wrong value. `Overdue` fails the milestone
//! only if the rest of the run does not change it.

use std::collections::BTreeMap;

use crate::protocols::cs3700::causes::problem::Problem;
use crate::protocols::cs3700::causes::view::View;
use crate::protocols::cs3700::causes::{elections, requests};
use crate::protocols::cs3700::transcript::{Attempt, Input, MessageRecord, Purpose, VALUE_LENGTH};
use crate::raft::{Micros, NodeId, NodeSet};
use crate::report::words::{counted, seconds};

use super::outcome::{MIN_REQUESTS, MilestoneOutcome, PATIENCE, elects, serves};

/// A follower has had time to learn who leads.
const WELL_KNOWN: Micros = Micros(1_000_000);

/// Passes once a leader lasts, or the cluster serves requests under one. Warns if that took a client's request.
pub fn elects_leader(view: &View<'_>) -> MilestoneOutcome {
    match (elects(view, Micros::ZERO), elections::waits_for_clients(view)) {
        (MilestoneOutcome::Passed, Some(wait)) => {
            MilestoneOutcome::Warning(wait, "but only after a client's request")
        }
        (MilestoneOutcome::Overdue(mut problem), Some(wait)) => {
            problem.details.push(wait);
            MilestoneOutcome::Overdue(problem)
        }
        (outcome, _) => outcome,
    }
}

/// Passes if followers help with more requests than they ignore. To help is to answer `ok`, or to name the leader in
/// any answer. A request that a follower forwards does not count as ignored.
pub fn redirects(view: &View<'_>) -> MilestoneOutcome {
    let steps = &view.transcript.steps;
    let leaders = view.leaders(Micros::ZERO);
    let mut helped = 0;
    let mut ignored = Vec::new();
    let mut unhelpful = Vec::new();

    for attempt in &view.transcript.attempts {
        let step = &steps[attempt.step];
        let known = leaders.partition_point(|claim| claim.step < attempt.step);
        let Some(leader) = leaders[..known].last().filter(|claim| claim.from != step.replica) else {
            continue;
        };

        let passes_on = view.sent_in(attempt.step).iter().any(|one| one.purpose == Purpose::ToReplicas);
        match view.answer(attempt) {
            Some(answer) if answer.purpose == Purpose::Ok || answer.leader == Some(leader.from) => {
                helped += 1;
            }
            Some(answer) if leader.at.after(WELL_KNOWN) <= step.at => unhelpful.push((answer, *leader)),
            None if !passes_on && step.at.after(PATIENCE) <= view.run.now => ignored.push(attempt),
            _ => {}
        }
    }

    // A few ignored requests do not show that redirects are missing, so helping more often is enough.
    if helped > ignored.len() {
        return MilestoneOutcome::Passed;
    }

    let may_forward_later =
        view.peer_messages(Micros::ZERO).any(|one| one.has_request && !one.is_claim && !one.is_response);
    if helped == 0
        && !may_forward_later
        && ignored.len() >= MIN_REQUESTS
        && let Some(problem) = requests::unanswered(view, &ignored)
    {
        return MilestoneOutcome::Overdue(
            problem.after("Followers leave requests unanswered instead of redirecting them."),
        );
    }

    // The CS 3700 client then asks a random replica, so it finds the leader in the end.
    if helped == 0
        && unhelpful.len() >= MIN_REQUESTS
        && unhelpful.iter().all(|(answer, _)| answer.leader.is_none())
        && let Some(problem) =
            unhelpful.iter().find_map(|(answer, claim)| names_no_leader(view, answer, claim))
    {
        return MilestoneOutcome::Warning(problem, "followers name no leader, so clients have to guess");
    }
    MilestoneOutcome::Unknown("too few followers named the leader to a client")
}

/// Explains a follower's answer without a leader. None unless it has heard from the sender of `claim` before.
fn names_no_leader(view: &View<'_>, answer: &MessageRecord, claim: &MessageRecord) -> Option<Problem> {
    let mut earlier = view.steps_of(answer.from, claim.step).take_while(|&step| step < answer.step);
    let heard = earlier
        .find(|&step| view.received(step).is_some_and(|one| one.is_claim && one.from == claim.from))?;

    let text = format!(
        "{} answers a client with \"{}\" at {} and names no leader, although it has received {} from the leader {}.",
        view.name(answer.from),
        answer.name,
        seconds(answer.at),
        view.input_name(heard)?,
        view.name(claim.from),
    );

    let mut own = view.transcript.messages.iter().filter(|one| one.from == answer.from && one.step >= heard);
    if own.any(|one| one.leader == Some(claim.from) && one.step <= answer.step) {
        let text = format!("{text} Put the leader's ID into the \"leader\" field of that answer.");
        return Some(Problem::new(answer.at, text).marking(view.sender(answer)));
    }

    let text = format!(
        "{text} Check that it learns the leader from that message, and puts it into the \"leader\" field."
    );
    Some(Problem::new(answer.at, text).marking(view.handling(heard)).marking(view.sender(answer)))
}

/// Passes if puts of new keys, and gets of keys written once, are each answered at least half of the time (and at
/// least `MIN_REQUESTS` times). Fails if such a get returns a wrong value.
pub fn answers(view: &View<'_>) -> MilestoneOutcome {
    let puts = view.operations(&|one| one.request.value.is_some() && view.earlier_puts(one) == 0);
    let gets = view.operations(&|one| one.request.value.is_none() && view.earlier_puts(one) == 1);
    if let Some(problem) = requests::wrong_value(view, &gets) {
        return MilestoneOutcome::Failed(problem);
    }
    serves(view, &puts, "puts of a new key").and_then(|| serves(view, &gets, "gets"))
}

/// Like `answers`, for puts of existing keys and gets of overwritten keys.
pub fn overwrites(view: &View<'_>) -> MilestoneOutcome {
    let puts = view.operations(&|one| one.request.value.is_some() && view.earlier_puts(one) > 0);
    let gets = view.operations(&|one| one.request.value.is_none() && view.earlier_puts(one) > 1);
    if let Some(problem) = requests::wrong_value(view, &gets) {
        return MilestoneOutcome::Failed(problem);
    }
    serves(view, &puts, "puts of an existing key")
        .and_then(|| serves(view, &gets, "gets of an overwritten key"))
}

/// Passes if at least `MIN_REQUESTS` puts are answered, and none before a majority can have confirmed it.
///
/// CS 3700 tells students to commit on a majority, but its grader cannot see an early `ok`. So an early `ok` is only a
/// warning, unless the program seems to send no values to other replicas at all. Then the milestone is `Overdue`.
pub fn replicates(view: &View<'_>) -> MilestoneOutcome {
    let puts = view.operations(&|one| one.request.value.is_some() && one.returned.is_some());
    for &put in &puts {
        // A client repeats a value while its put is open, and a replica may recognize that.
        let request = &view.operation(put).request;
        if view.history.operations()[..put].iter().any(|earlier| earlier.request == *request) {
            continue;
        }

        let Some(first) = view.attempts(put).next() else { continue };
        let Some(answer) = view.last_attempt(put).and_then(|last| view.answer(last)) else { continue };
        let others = witnesses(view, first, answer.step).without(NodeSet::only(answer.from)).len();
        if others + 1 < view.majority() {
            let heard = if others == 0 {
                "no other replica".into()
            } else {
                format!("only {}", counted(others, "other replica"))
            };
            let text = format!(
                "{} answers a put with \"ok\" when {heard} can have confirmed it. It needs {} confirmations, or a crash can lose the put.",
                view.name(answer.from),
                view.majority() - 1,
            );
            let problem = Problem::new(answer.at, text).marking(view.sender(answer));
            if may_send_values(view) {
                return MilestoneOutcome::Warning(
                    problem,
                    "it answers too early, but the course's grader accepts that",
                );
            }
            return MilestoneOutcome::Overdue(
                problem.after("No message carries a put's value to another replica."),
            );
        }
    }

    if puts.len() >= MIN_REQUESTS {
        MilestoneOutcome::Passed
    } else {
        MilestoneOutcome::Unknown("too few puts were answered")
    }
}

/// Whether any message between replicas might carry a put's value. The program may encode values, so this goes by size.
/// The message needs a field with room for a value. If its type appeared before the first request, it must also be at
/// least `VALUE_LENGTH` longer than the shortest of those earlier messages.
fn may_send_values(view: &View<'_>) -> bool {
    let Some(first_request) = view.transcript.attempts.first() else { return false };
    let mut shortest = BTreeMap::new();

    for message in view.peer_messages(Micros::ZERO) {
        let name = message.name.as_str();
        if message.step < first_request.step {
            let length = shortest.entry(name).or_insert(message.length);
            *length = message.length.min(*length);
        } else if message.has_room_for_value
            && shortest.get(name).is_none_or(|length| message.length >= length + VALUE_LENGTH)
        {
            return true;
        }
    }
    false
}

/// The replicas on any chain of messages from a request to the step `last`. No other replica can have confirmed the
/// request, however the program encodes its entries.
fn witnesses(view: &View<'_>, request: &Attempt, last: usize) -> NodeSet {
    let transcript = view.transcript;
    let mut by_replica = BTreeMap::<NodeId, NodeSet>::new();
    let mut by_step = Vec::new();

    for step in &transcript.steps[request.step..=last] {
        let news = match step.input {
            Input::Request(number) if transcript.attempts[number].operation == request.operation => {
                NodeSet::only(step.replica)
            }
            Input::Message(number) => {
                let sent_in = transcript.messages[number].step.checked_sub(request.step);
                sent_in.map_or_default(|nth| by_step[nth])
            }
            _ => NodeSet::default(),
        };

        let known = by_replica.entry(step.replica).or_default();
        if !news.is_empty() {
            *known = known.with(news).with(NodeSet::only(step.replica));
        }
        by_step.push(*known);
    }
    by_step.pop().unwrap_or_default()
}
