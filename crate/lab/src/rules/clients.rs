//! What a leader tells its clients (§8).

use playground_programs::report::title::Title;

use crate::host::Effect;
use crate::past::Past;
use crate::process::Call;
use crate::rule::{Broken, Verdict, broken};
use crate::{Command, Entry, Request, Role};

/// "Respond after entry applied to state machine." Only a put shows in the store that it has been applied.
pub(super) fn applied_put_is_answered(call: &Call, past: &Past) -> Verdict {
    let new = &call.after;
    let Some(applied) = past.applied.filter(|_| new.role == Role::Leader) else { return Ok(()) };

    for (request, index) in &past.appended {
        let is_due = (past.applied_before + 1..=applied).contains(index)
            && matches!(request.command, Command::Put { .. })
            && new.log.get(*index) == Some(&Entry::new(new.current_term, request.command.clone()));

        if is_due && !past.answered.contains(request) {
            return broken!(
                Title::ClientLeftWaiting,
                "commits and applies the {:?} at index {index}, but does not answer client {}. The task asks for the answer in this call. Check that `waiting` has the request under its entry's index, which is {index}, and that `apply` looks it up there.",
                request.command,
                request.client
            )
            .map_err(Broken::into_omission);
        }
    }
    Ok(())
}

/// An answer for an entry that is not committed is a different mistake, which the other checks report.
pub(super) fn answer_has_right_value(call: &Call, past: &Past) -> Verdict {
    let log = &call.after.log;
    let committed = &log[..log.len().min(past.committed.saturating_add(1))];

    for (effect, _) in &call.effects {
        let Effect::Answer(request, value) = effect else { continue };
        let command = &request.command;

        match command {
            Command::Get { key } => check_read(request, key, value.as_ref(), committed, past)?,
            _ if value.is_some() && committed.iter().any(|entry| entry.command == *command) => {
                return broken!(
                    Title::WrongAnswer,
                    "answers the {command:?} with {value:?}, but the right value is None. The task asks for a value only in the answer to a get."
                );
            }
            _ => {}
        }
    }
    Ok(())
}

fn check_read(get: &Request, key: &str, value: Option<&String>, committed: &[Entry], past: &Past) -> Verdict {
    let indexes_in = |list: &[(Request, usize)]| {
        Vec::from_iter(list.iter().filter(|(request, _)| request == get).map(|&(_, index)| index))
    };
    let appended = indexes_in(&past.appended);
    let has_entry = |&index: &usize| committed.get(index).is_some_and(|entry| entry.command == get.command);

    // A leader may also confirm a read without an entry (§8).
    let (earliest, part) = if appended.is_empty() {
        (indexes_in(&past.arrived).first().copied(), "what it had committed when the request arrived")
    } else {
        (appended.into_iter().find(has_entry), "the request's entry")
    };
    let Some(earliest) = earliest.filter(|&index| index < committed.len()) else { return Ok(()) };

    // A leader may apply all committed entries before it answers. The later puts overlap the get, so it may see them.
    let read_at = |index: usize| last_put(&committed[..=index], key);
    if (earliest..committed.len()).any(|index| read_at(index).map(|(_, read)| read) == value) {
        return Ok(());
    }

    let right = read_at(earliest).map(|(_, read)| read);
    let reason = match read_at(earliest) {
        Some((index, _)) => format!("the last put of {key:?} is at index {index}"),
        None => format!("there is no put of {key:?}"),
    };
    broken!(
        Title::WrongAnswer,
        "answers the {:?} with {value:?}, but the right value is {right:?}. In its log up to {part} (index {earliest}), {reason}.",
        get.command
    )
}

/// The put's index and value.
fn last_put<'a>(log: &'a [Entry], wanted: &str) -> Option<(usize, &'a String)> {
    log.iter().enumerate().rev().find_map(|(index, entry)| match &entry.command {
        Command::Put { key, value } if key == wanted => Some((index, value)),
        _ => None,
    })
}

/// The starter asks a leader that steps down to forget its waiting requests.
pub(super) fn appended_put_is_not_redirected(call: &Call, past: &Past) -> Verdict {
    for (effect, _) in &call.effects {
        let Effect::Redirect(request @ Request { command: Command::Put { .. }, .. }, _) = effect else {
            continue;
        };
        let Some((_, index)) = past.appended.iter().rfind(|(appended, _)| appended == request) else {
            continue;
        };

        if call.after.log.get(*index).is_some_and(|entry| entry.command == request.command) {
            return broken!(
                Title::WrongRedirect,
                "redirects a put that is in its log at index {index}. That entry may still be committed, and the client's retry would then apply the put twice. The task asks a leader that steps down to forget its waiting requests."
            );
        }
    }
    Ok(())
}
