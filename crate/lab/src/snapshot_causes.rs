//! Explains a panic or a wrong store by the replica's snapshot. Like `causes.rs`, this never decides a verdict.

use crate::causes::Cause;
use crate::platform::Panic;
use crate::process::{Call, Input};
use crate::rules::fits;
use crate::words::seconds;
use crate::{Message, Role};

fn is_about_position(panic: &Panic) -> bool {
    ["index", "subtract", "None"].iter().any(|word| panic.is_about(word))
}

/// For the last call, if its replica has applied nothing since it started from a snapshot or installed one. The lab
/// cannot see `last_applied`, so a wrong value shows only now.
pub(crate) fn of_wrong_apply(calls: &[Call]) -> Option<Cause> {
    let (last, earlier) = calls.split_last()?;
    let mut own = earlier.iter().enumerate().filter(|(_, call)| call.replica == last.replica);
    let (nth, call) = own.rfind(|(_, call)| call.is_start() || call.before.store != call.after.store)?;

    let index = call.after.snapshot.last_included_index;
    let what = if call.is_start() && index > 0 {
        "restarts from"
    } else {
        call.install_snapshot().map(|_| "installs")?
    };
    let text = format!(
        "{what} a snapshot up to index {index} at {}, but does not set last_applied to {index}. It then applies compacted entries again (§7).",
        seconds(call.at)
    );
    Some(Cause { call: nth, text })
}

#[derive(Clone, Copy, PartialEq)]
enum WayToApply {
    Acknowledgement,
    Entries,
    EntriesInsideSnapshot,
}

/// None if the call has no reason to apply anything.
fn way_to_apply(call: &Call) -> Option<WayToApply> {
    let Input::Message(_, message) = &call.input else { return None };
    match message {
        _ if message.term() < call.before.current_term => None,
        Message::AppendEntries(_) if call.gets_entries_inside_snapshot() => {
            Some(WayToApply::EntriesInsideSnapshot)
        }
        Message::AppendEntries(request) => fits(request, &call.before.log).then_some(WayToApply::Entries),
        _ => message.acknowledged().map(|_| WayToApply::Acknowledgement),
    }
}

/// For a panic in the last call, if that call may have tried to apply compacted entries.
pub(crate) fn of_panic(calls: &[Call], panic: &Panic) -> Option<Cause> {
    let (last, earlier) = calls.split_last().filter(|_| is_about_position(panic))?;
    let cause = of_wrong_apply(calls)?;

    // The same kind of call must have worked with a snapshot before. Otherwise, that code is the likelier cause.
    let kind = way_to_apply(last)?;
    let has_worked = earlier.iter().any(|call| {
        let has_snapshot = call.before.snapshot.last_included_index > 0;
        has_snapshot && way_to_apply(call) == Some(kind)
    });
    let has_applied_since = earlier[cause.call..]
        .iter()
        .skip(1)
        .any(|call| call.replica == last.replica && call.after.commit_index > call.before.commit_index);

    (has_worked && !has_applied_since).then_some(cause)
}

pub(crate) fn hint_for_panic(call: &Call, panic: &Panic) -> Option<String> {
    let index = call.before.snapshot.last_included_index;
    if index == 0 || !is_about_position(panic) {
        return None;
    }

    let is_outdated =
        call.install_snapshot().is_some_and(|request| request.snapshot.last_included_index < index);
    let advice = if call.gets_entries_inside_snapshot() {
        "This AppendEntries starts inside that snapshot. Skip the entries that the snapshot covers, and take the rest".into()
    } else if is_outdated {
        "The snapshot in this request is older. A snapshot can arrive late or twice, so check for that first"
            .into()
    } else if call.before.role == Role::Leader {
        format!(
            "Check that you subtract {index} from an index to get its position in the log, and that you send the snapshot to a peer whose next index is {index} or below"
        )
    } else {
        format!(
            "Check that you subtract {index} from an index to get its position in the log, and that the entry is in the log"
        )
    };
    Some(format!("Its snapshot ends at index {index}. {advice} (§7)."))
}
