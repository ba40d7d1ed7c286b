//! Bounds and steps in words.

use crate::raft::{Appended, Message, Rule};
use crate::words::list;

use super::bounds::Bounds;
use super::model::{Model, ModelStep};
use super::replica::Input;

/// "1 put", "2,048 states".
pub(super) fn count(number: usize, noun: &str) -> String {
    let mut digits = number.to_string();
    for at in (1..digits.len().saturating_sub(2)).rev().step_by(3) {
        digits.insert(at, ',');
    }
    let ending = match number {
        1 => "",
        _ if noun.ends_with("sh") => "es",
        _ => "s",
    };
    format!("{digits} {noun}{ending}")
}

/// "3 replicas, with up to 2 terms, 1 put, …".
pub(super) fn bounds(bounds: Bounds) -> String {
    let Bounds { replicas, terms, puts, gets, crashes, removals, no_op, harm_only, .. } = bounds;
    let most =
        [(terms, "term"), (puts, "put"), (gets, "get"), (crashes, "crash"), (removals, "removed member")];
    let most = list(most.map(|(number, noun)| count(number.into(), noun)));
    let no_op = if no_op { "" } else { " New leaders do not append a no-op." };
    let harm = if harm_only { " Only the properties of Figure 3 and stale reads count." } else { "" };
    format!("{replicas} replicas, with up to {most}.{no_op}{harm}")
}

/// What it means that nothing breaks within the bounds `tried`, although `rule` is off.
pub(super) fn nothing_found(rule: Rule, tried: Bounds) -> String {
    let name = rule.name();

    // A preset is only known to break some invariant, which need not be one that does harm.
    if tried.harm_only {
        return format!("This does not show that Raft is safe without {name}. Larger bounds may show harm.");
    }

    let Ok(preset) = Bounds::preset(rule) else {
        return format!("The model cannot show why {name} is needed.");
    };
    let mut text =
        format!("These bounds do not show why {name} is needed. Its preset has {}", bounds(preset));
    if preset.stale_requests && !tried.stale_requests {
        text.push_str(" It also lets requests arrive in a later term.");
    }
    text
}

/// What no schedule within the bounds has.
pub(super) fn left_out(bounds: Bounds) -> Vec<&'static str> {
    let mut parts = vec![
        "clocks",
        "leases",
        "slow disks",
        "snapshots",
        "PreVote",
        "CheckQuorum",
        "adding members",
        "leadership transfers",
        "clients that retry",
        "periodic heartbeats",
        "resending after a timeout",
    ];
    parts.extend((!bounds.stale_requests).then_some("requests that arrive in a later term"));
    parts.extend((!bounds.repeats).then_some("messages that arrive twice"));
    parts
}

/// "entry 2", "entries 2 to 3": those after `unchanged`, up to `last`.
fn entries(unchanged: usize, last: usize) -> String {
    if last <= unchanged + 1 {
        format!("entry {last}")
    } else {
        format!("entries {} to {last}", unchanged + 1)
    }
}

/// What happens to the replica in a step, and what it does.
pub(super) fn sentence(model: &Model, step: &ModelStep) -> String {
    let me = model.replicas[step.before].node.id();
    let cause = match step.input {
        Input::Crash => return format!("{me} crashes, and restarts with its term, vote and log."),
        Input::TimeOut => format!("{me} times out"),
        Input::Put => format!("{me} receives a put"),
        Input::Get(_) => format!("{me} receives a get"),
        Input::Remove(id) if id == me => format!("{me} is asked to remove itself"),
        Input::Remove(id) => format!("{me} is asked to remove {id}"),
        Input::Deliver(number) => {
            let envelope = &model.envelopes[number];
            format!("{me} receives {}'s {}", envelope.from, message(&envelope.message))
        }
    };
    match &effects(model, step)[..] {
        [] => format!("{cause}."),
        effects => format!("{cause}. It {}.", list(effects)),
    }
}

fn message(message: &Message) -> String {
    let what = match *message {
        Message::RequestVote { .. } => "vote request".into(),
        Message::Vote { granted: true, .. } => "vote".into(),
        Message::AppendEntries { ref entries, .. } if entries.is_empty() => "heartbeat".into(),
        Message::AppendEntries { previous_index, entries: ref sent, .. } => {
            entries(previous_index.0 as usize, previous_index.0 as usize + sent.len())
        }
        Message::AppendAnswer { outcome: Appended::Matched(index), .. } if index.0 == 0 => "answer".into(),
        Message::AppendAnswer { outcome: Appended::Matched(index), .. } => {
            format!("acknowledgment of entry {index}")
        }
        _ => "refusal".into(),
    };
    format!("{what}, sent in term {}", message.term())
}

fn effects(model: &Model, step: &ModelStep) -> Vec<String> {
    let (before, after, report) = (&model.replicas[step.before], &model.replicas[step.after], &step.report);
    let mut effects = Vec::new();
    let mut note = |happens: bool, text: String| effects.extend(happens.then_some(text));
    let (term, is_later) = (after.term(), after.term() > before.term());
    let verb = match step.input {
        Input::TimeOut => "starts an election in",
        _ if after.leads() => "remains leader in",
        _ if before.leads() => "steps down in",
        _ => "moves to",
    };
    note(is_later, format!("{verb} term {term}"));
    note(report.elected, format!("becomes the leader of term {term}"));
    let unchanged = before.log.iter().zip(&after.log).take_while(|(old, new)| old == new).count();
    note(unchanged < before.log.len(), format!("removes its {}", entries(unchanged, before.log.len())));
    note(unchanged < after.log.len(), format!("appends {}", entries(unchanged, after.log.len())));
    note(after.commit() > before.commit(), format!("commits {}", entries(before.commit(), after.commit())));
    note(before.leads() && !after.leads() && !is_later, "steps down".into());
    note(report.served > 0, "answers a get".into());
    for envelope in step.sent.iter().map(|&number| &model.envelopes[number]) {
        match envelope.message {
            Message::Vote { granted: true, .. } => note(true, format!("votes for {}", envelope.to)),
            Message::Vote { .. } | Message::AppendAnswer { outcome: Appended::Conflict { .. }, .. } => {
                note(true, "refuses".into());
            }
            Message::AppendAnswer { outcome: Appended::Matched(index), .. }
                if unchanged == after.log.len() =>
            {
                note(index.0 > 0, format!("acknowledges entry {index}"));
            }
            _ => {}
        }
    }
    effects
}
