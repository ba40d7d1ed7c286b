//! The sentences about a key-value service and its clerks.

use crate::engine::client_action::{ClientAction, Verb, value_of};
use crate::engine::message::Names;
use crate::raft::NodeId;
use crate::rules::key_value::{ClerkOp, Fate, Hint, ServiceBug, Wrong};

use super::title::Title;
use super::words::{list, seconds};

pub const fn method(verb: Verb) -> &'static str {
    match verb {
        Verb::Get => "Get",
        Verb::Put => "Put",
        Verb::Append => "Append",
    }
}

/// A long value is cut at its start, since appends make the end differ.
pub fn quoted(value: &str) -> String {
    let skipped = value.chars().count().saturating_sub(40);
    format!("\"{}{}\"", if skipped > 0 { "…" } else { "" }, String::from_iter(value.chars().skip(skipped)))
}

/// The text of a command or a reply, which may be long.
pub fn cut(text: &str) -> String {
    let start = String::from_iter(text.chars().take(120));
    if start.len() < text.len() { start + "…" } else { start }
}

/// `Append("x", "v3;")`
pub fn call(ClerkOp { verb, key, value, version, .. }: &ClerkOp) -> String {
    let value = if *verb == Verb::Get { String::new() } else { format!(", {}", quoted(value)) };
    let version = version.map_or_default(|version| format!(", {version}"));
    format!("{}({}{value}{version})", method(*verb), quoted(key))
}

pub fn action(action: &ClientAction, names: &Names) -> String {
    match action {
        &ClientAction::Call { client, verb, ref key, first, count } => {
            let value = if first == 0 { "…".into() } else { value_of(first) };
            let one = call(&ClerkOp { clerk: client, verb, key: key.clone(), value, version: None });
            let more = match (count.saturating_sub(1), verb) {
                (0, _) => String::new(),
                (_, Verb::Get) => format!(" {count} times"),
                (more, _) => format!(", and then {more} more with the next values"),
            };
            format!("{} calls {one}{more}.", names.of(client))
        }
        ClientAction::Reach { client, replicas } => {
            let reached = match replicas.len() {
                0 => "no server. Messages in flight are lost".into(),
                count if count == names.replicas.len() => "all servers again".into(),
                _ => format!("only {}", servers(replicas, names)),
            };
            format!("{} can reach {reached}.", names.of(*client))
        }
        ClientAction::HoldRequest(client) => {
            format!("{}'s in-flight request is held back, and its Call fails.", names.of(*client))
        }
    }
}

fn servers(ids: &[NodeId], names: &Names) -> String {
    list(ids.iter().map(|&id| names.of(id)))
}

pub fn describe(bug: &ServiceBug, who: &str, names: &Names) -> (Title, String) {
    let (title, what, rule) = parts(&bug.wrong, who, names, &|op| names.of(op.clerk).into());
    let unexplained = bug.unexplained.as_ref().map(|(op, result)| {
        format!(
            "No order of operations explains why {} by {} returns {result}.",
            call(op),
            names.of(op.clerk)
        )
    });
    let hints = bug.hints.iter().map(|one| hint(one, names));
    let rule = Some(rule.to_owned()).filter(|rule| !rule.is_empty());
    (title, Vec::from_iter([what].into_iter().chain(unexplained).chain(hints).chain(rule)).join(" "))
}

/// The title, what has happened, and what the rule asks for. `clerk_of` names the clerk of an operation.
#[rustfmt::skip]
pub fn parts(wrong: &Wrong, who: &str, names: &Names, clerk_of: &dyn Fn(&ClerkOp) -> String) -> (Title, String, &'static str) {
    let of = |op: &ClerkOp| format!("{} by {}", call(op), clerk_of(op));
    match wrong {
        Wrong::Twice { write, indexes } => {
            let places = match &indexes[..] {
                [] => String::new(),
                [only] => format!(" It is in the log only at index {only}."),
                _ => format!(" It is in the log at indexes {}.", list(indexes.iter().map(i64::to_string))),
            };
            (Title::WriteTwice, format!("{who} applies {} twice.{places}", of(write)),
                "Every server must recognize a duplicate request when it applies it, even after a restart or a snapshot (§8).")
        }
        Wrong::RetryIsNew { write, first, later } =>
            (Title::RetryIsNew, format!("{who} retries {} as a new request, and it takes effect twice. One attempt has {first}, and a later one has {later}.", call(write)),
                "Every retry of an operation must use the same IDs (§8)."),
        Wrong::Lost { write, index: Some(index) } =>
            (Title::WriteLost, format!("{} is lost, although applyCh delivered it at index {index}.", of(write)),
                "Each new write must reach the store, and stay there across snapshots."),
        Wrong::Lost { write, index: None } =>
            (Title::WriteLost, format!("{} is reported as successful, but no command on applyCh made it take effect.", of(write)),
                "A server must apply a write before it replies."),
        Wrong::OtherCommand { op, index, other } =>
            (Title::OtherCommand, format!("{who} answers {} as if it had been applied at index {index}, but that index holds {}.", of(op), cut(other)),
                "The index from Start is not a guarantee: a handler must check that its own command was applied there."),
        Wrong::EarlyReply { op, index, waited, reply, is_line_of_select } => {
            let line = if *is_line_of_select { " The marked line is the case that the handler took in its last select." } else { "" };
            (Title::EarlyReply, format!("{who} replies to {} after {} ms, before applyCh has delivered its index {index}, and the clerk treats the reply {} as a success.{line}", of(op), waited.0 / 1_000, cut(reply)),
                "Report success only after the command has been applied. On any other path, such as a timeout, the reply must make the clerk retry.")
        }
        Wrong::Stale { get, missed, was_completed, was_started } => {
            let known = if *was_completed { "completed" } else { "another Get had returned" };
            let how = if *was_started { "" } else { " The server never called Start for it." };
            (Title::StaleGet, format!("{who} answers {} without {}, which {known} before that Get began.{how}", of(get), of(missed)),
                "A Get must read the store after all earlier commands, for example at its own position in the log (§8).")
        }
        Wrong::MaybeDue { write, index, tries } => {
            let index = index.map_or_default(|index| format!(" at index {index}"));
            (Title::MaybeDue, format!("{who} returns ErrVersion for {} after {tries} attempts, but one of them took effect{index}.", call(write)),
                "After any earlier attempt, even one that got ErrWrongLeader, the clerk must return ErrMaybe.")
        }
        Wrong::NotFromReply { op, reply } => {
            let last = reply.as_ref().map_or_else(|| "It received no reply.".into(), |reply| format!("Its last reply was {}.", cut(reply)));
            (Title::NotFromReply, format!("{who} returns from {} with a result that no server sent. {last}", call(op)),
                "A clerk must retry until a server answers, with a new reply struct for each attempt.")
        }
        Wrong::Unexplained { stored } => {
            let stored = stored.as_ref().map_or_default(|value| format!(" At that moment, it stores {}.", quoted(value)));
            (Title::Linearizability, format!("{who} gives a wrong answer.{stored}"), "")
        }
        Wrong::NotTrimmed { bytes, max, last, snapshot } => {
            let called = snapshot.map_or_else(|| "Its service never called Snapshot".into(), |index| format!("Its service last called Snapshot at index {index}"));
            (Title::NotTrimmed, format!("{who} keeps {bytes} bytes of Raft state at index {last}, with a maxraftstate of {max}. {called}."),
                "The lab's tests allow eight times maxraftstate, on every server.")
        }
        Wrong::NeverAnswers { op, since, index, fate } => {
            let (what, rule) = fate_of_index(*fate);
            let index = index.map_or_default(|index| format!(" Start gave it index {index}, and {what}."));
            (Title::NeverAnswers, format!("{who} never answers {}: its handler has been waiting since {}.{index}", of(op), seconds(*since)), rule)
        }
        Wrong::StopsReading { last, state } => {
            let state = state.as_ref().map_or_default(|state| format!(" The goroutine that reads it is blocked in {state}."));
            (Title::Deadlock, format!("{who} is deadlocked: its service has not read applyCh since index {last}, and Raft has more to deliver.{state}"),
                "The goroutine that reads applyCh must never wait for a handler that may have returned.")
        }
        Wrong::NeverFindsLeader { op, leader, since, asked } => {
            let asked = if asked.is_empty() { "It sends nothing".into() } else { format!("It only asks {}", servers(asked, names)) };
            (Title::NeverFindsLeader, format!("{who} never finds the leader for {}. {asked}, although {} has been the leader since {}.", call(op), names.of(*leader), seconds(*since)),
                "After a failed Call or ErrWrongLeader, a clerk must try another server.")
        }
        Wrong::NeverServed { op, tries, reply } =>
            (Title::NeverServed, format!("{} never completes, although all servers are connected and Raft has a leader. That leader replied to {tries} attempts, most recently with {}.", of(op), cut(reply)), ""),
        Wrong::OldSnapshot { index, last } =>
            (Title::ApplyOutOfOrder, format!("{who} sends a snapshot with index {index} on applyCh, after it has sent index {last}."),
                "A snapshot must not roll the service back."),
    }
}

/// What happened at the index that a handler waits for, and what the handler must do about that.
pub const fn fate_of_index(fate: Option<Fate>) -> (&'static str, &'static str) {
    match fate {
        Some(Fate::OwnCommand) => (
            "applyCh delivered its own command at that index",
            "The command may be applied before the handler starts to wait, or together with later ones. Check the condition \
             that ends the wait, and what wakes the handler.",
        ),
        Some(Fate::OtherCommand) => (
            "applyCh delivered another command at that index",
            "The clerk's Call waits as long as the handler, so a handler must also return if another command takes its index.",
        ),
        Some(Fate::Snapshot) => (
            "the server skipped that index by installing a snapshot",
            "The clerk's Call waits as long as the handler, so a handler must also return if a snapshot covers its index.",
        ),
        None => (
            "applyCh is past that index",
            "The clerk's Call waits as long as the handler, so a handler must return whatever becomes of its command.",
        ),
    }
}

#[rustfmt::skip]
pub fn hint(hint: &Hint, names: &Names) -> String {
    match hint {
        Hint::EqualIds { other, ids } =>
            format!("It was sent with the same IDs as {} by {}: {ids}.", call(other), names.of(other.clerk)),
        Hint::ChangedField { first, later } =>
            format!("One attempt has {first}, and a later one has {later}. The run does not show that the servers identify a request by that field. If they do, the clerk must keep it the same."),
        Hint::EqualField(field) => format!("Both commands have {field}."),
        Hint::Forgotten { server, field, is_total: true } =>
            format!("{} restored a snapshot without its field {field}.", names.of(*server)),
        Hint::Forgotten { server, field, is_total: false } =>
            format!("{} restored a snapshot without some of the values in its field {field}.", names.of(*server)),
        Hint::NotRestored { server, is_saved: true } =>
            format!("After its restart, {} did not restore its state from the saved snapshot, which holds the store.", names.of(*server)),
        Hint::NotRestored { server, is_saved: false } =>
            format!("{} did not restore its state from a snapshot on applyCh, which holds the store.", names.of(*server)),
        Hint::StoresDiffer { index, one, other } =>
            format!("After index {index}, {} stores {} and {} stores {}.", names.of(one.0), quoted(&one.1), names.of(other.0), quoted(&other.1)),
        Hint::AfterRaft(server) =>
            format!("Before that, {}'s applyCh delivered something wrong, so fix Raft first.", names.of(*server)),
    }
}
