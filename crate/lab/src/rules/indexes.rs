//! What a replica with a snapshot says about its log. Code that takes a position for an index goes wrong here.
//!
//! The checks of messages in `playground-programs` follow only a replica among ours, so they cannot see this.

use playground_programs::report::title::Title;

use super::append_entries::fits;
use crate::past::Past;
use crate::process::{Call, Input};
use crate::rule::{Verdict, broken};
use crate::{Message, State};

/// The term and the index, in the order in which §5.4.1 compares them.
fn last_entry(state: &State) -> (u64, usize) {
    (state.log.last().map_or(0, |entry| entry.term), state.log.len().saturating_sub(1))
}

/// A sentence about the snapshot, if it has one.
fn advice(state: &State) -> String {
    match state.snapshot.last_included_index {
        0 => String::new(),
        index if index + 1 == state.log.len() => {
            format!(
                " No entry follows its snapshot, so the snapshot's index {index} and its term count (§7)."
            )
        }
        index => format!(" Its snapshot ends at index {index}, so log[1] has index {} (§7).", index + 1),
    }
}

pub(super) fn candidate_names_last_entry(call: &Call, _: &Past) -> Verdict {
    let (term, index) = last_entry(&call.after);
    for (_, message) in call.sent() {
        if let Message::RequestVote(request) = message
            && call.starts_election()
            && (request.last_log_term, request.last_log_index) != (term, index)
        {
            return broken!(
                Title::WrongLastEntry,
                "asks for votes with last_log_index {} and last_log_term {}, but its last entry has index {index} and term {term}.{}",
                request.last_log_index,
                request.last_log_term,
                advice(&call.after)
            );
        }
    }
    Ok(())
}

pub(super) fn voter_compares_last_entry(call: &Call, _: &Past) -> Verdict {
    let Input::Message(_, Message::RequestVote(request)) = &call.input else { return Ok(()) };
    let new = &call.after;
    let (term, index) = last_entry(new);

    let is_up_to_date = (request.last_log_term, request.last_log_index) >= (term, index);
    let is_free = request.term == new.current_term && new.voted_for.is_none();
    let (title, what) = match call.grants_vote() {
        true if !is_up_to_date => (Title::VoteForOlderLog, "votes for a candidate whose log is older"),
        false if is_up_to_date && is_free => {
            (Title::VoteRefused, "has not voted, but denies its vote to a candidate whose log is no older")
        }
        _ => return Ok(()),
    };
    broken!(
        title,
        "{what} than its own, which ends with index {index} of term {term} (§5.4.1).{}",
        advice(new)
    )
}

pub(super) fn follower_finds_previous_entry(call: &Call, _: &Past) -> Verdict {
    let Some(request) = call.append_entries().filter(|_| call.current_leader().is_some()) else {
        return Ok(());
    };
    let old = &call.before;
    let (index, term) = (request.prev_log_index, request.prev_log_term);
    let last = index + request.entries.len();

    let (title, mistake) = match (call.acknowledged(), fits(request, &old.log)) {
        // The leader may go on from the response's commit index. `catch_up.rs` sees to it that it does.
        (None, true) if call.gets_entries_inside_snapshot() => return Ok(()),
        (None, true) => (
            Title::EntriesRefused,
            format!("rejects this AppendEntries, although its entry at index {index} has term {term}"),
        ),
        (Some(_), false) => (
            if index < old.log.len() { Title::ConflictAccepted } else { Title::GapAccepted },
            format!("accepts this AppendEntries, although it has no entry of term {term} at index {index}"),
        ),
        (Some(said), true) if said != last && !call.acknowledges_committed_entries() => (
            Title::WrongMatchIndex,
            format!("responds with match_index {said}, but the request's entries end at index {last}"),
        ),
        _ => return Ok(()),
    };
    broken!(title, "{mistake} (§5.3).{}", advice(old))
}
