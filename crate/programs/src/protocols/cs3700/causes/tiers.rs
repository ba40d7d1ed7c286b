//! Explains each measurement of a passed test that earns less than full credit.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use crate::cs3700::{Report, Tier};
use crate::protocols::cs3700::transcript::{Input, MessageRecord, Purpose};
use crate::raft::Micros;
use crate::report::words::counted;

use super::lookup::Lookup;
use super::problem::Problem;
use super::requests;
use super::view::View;

const MAX_MESSAGE_GROUPS: usize = 4;

pub fn lost(view: &View<'_>, report: &Report) -> Vec<Problem> {
    let mut problems = Vec::new();
    for figure in &report.verdict.figures {
        let credit = match figure.tier {
            Some(Tier::None) => "no",
            Some(Tier::Partial) => "partial",
            _ => continue,
        };
        let problem = match figure.name {
            "total_msgs" => Some(messages(view)),
            "failures" => failures(view, report),
            "duplicates" => duplicates(view),
            _ => latency(view),
        };
        problems
            .extend(problem.map(|problem| problem.after(&format!("{} earns {credit} credit.", figure.name))));
    }
    problems
}

/// Groups the messages between replicas by their type, and by what their sender was handling.
pub fn messages(view: &View<'_>) -> Problem {
    let mut groups = BTreeMap::<_, (usize, &MessageRecord)>::new();
    for message in view.peer_messages(Micros::ZERO) {
        let key = (message.name.as_str(), view.input_name(message.step));
        groups.entry(key).or_insert((0, message)).0 += message.receivers;
    }

    let mut groups = Vec::from_iter(groups.into_values());
    groups.sort_by_cached_key(|&(count, _)| Reverse(count));

    let mut problem =
        Problem::new(Micros::ZERO, "The most frequent messages, each with the line that first sent it:");
    for (count, first) in groups.into_iter().take(MAX_MESSAGE_GROUPS) {
        let trigger =
            view.input_name(first.step).map_or_else(|| "a timer".into(), |name| format!("receiving {name}"));
        let text = format!("{count} {} after {trigger}", first.name);
        problem.details.push(Problem::new(first.at, text).marking(view.sender(first)));
    }
    problem
}

fn failures(view: &View<'_>, report: &Report) -> Option<Problem> {
    let failed = report.counts.failed_get + report.counts.failed_put;
    let ignored = report.verdict.unanswered_gets + report.verdict.unanswered_puts;
    let counts = format!("Requests answered with \"fail\": {failed}. Requests without a reply: {ignored}.");

    if failed > ignored {
        let first = view.transcript.messages.iter().find(|one| one.purpose == Purpose::Fail)?;
        let text = format!("{counts} {} sends the first \"fail\".", view.name(first.from));
        return Some(Problem::new(first.at, text).marking(view.sender(first)));
    }

    let attempts = Vec::from_iter(view.transcript.attempts.iter().filter(|one| one.answer.is_none()));
    Some(match requests::unanswered(view, &attempts) {
        Some(problem) => problem.after(&counts),
        None => Problem::new(Micros::ZERO, counts),
    })
}

fn duplicates(view: &View<'_>) -> Option<Problem> {
    let first = &view.transcript.messages[*view.transcript.repeated_answers.first()?];
    let text = format!("{} answers a request that already has an answer.", view.name(first.from));
    Some(Problem::new(first.at, text).marking(view.sender(first)))
}

fn latency(view: &View<'_>) -> Option<Problem> {
    let steps = &view.transcript.steps;
    let mut answered = Vec::new();
    for attempt in &view.transcript.attempts {
        if let Some(answer) = view.answer(attempt) {
            answered.push((Micros(answer.at.0 - steps[attempt.step].at.0), attempt, answer));
        }
    }

    let retries = answered.iter().filter(|(.., answer)| answer.purpose != Purpose::Ok).count();
    answered.sort_by_cached_key(|&(wait, ..)| wait);
    let &(wait, attempt, answer) = answered.get(answered.len() / 2)?;
    if 2 * retries > answered.len() {
        let text = format!("{retries} of {} answers are \"redirect\" or \"fail\".", answered.len());
        return Some(Problem::new(answer.at, text));
    }

    // Walks back from the answer through the messages that caused it.
    let mut origin = answer.step;
    let mut hops = 0;
    while let Input::Message(number) = steps[origin].input
        && view.transcript.messages[number].step >= attempt.step
    {
        origin = view.transcript.messages[number].step;
        hops += 1;
    }

    let arrival = &steps[attempt.step];
    let takes = format!("The median request takes {} at {}", milliseconds(wait), view.name(arrival.replica));
    if origin == attempt.step {
        return Some(Problem::new(
            arrival.at,
            format!("{takes}, for {} in a row.", counted(hops, "message")),
        ));
    }

    let trigger = view.input_name(origin).map_or_else(|| "a timer".into(), |name| format!("a later {name}"));
    let next = if origin == answer.step { answer } else { view.sent_in(origin).first()? };
    let text = format!(
        "{takes}. It waits {} until {trigger} makes {} send {}.",
        milliseconds(Micros(steps[origin].at.0 - arrival.at.0)),
        view.name(next.from),
        next.name,
    );
    Some(Problem::new(arrival.at, text).marking([Lookup::Storage(attempt.step)]).marking(view.sender(next)))
}

fn milliseconds(time: Micros) -> String {
    format!("{:.1} ms", time.0 as f64 / 1e3)
}
