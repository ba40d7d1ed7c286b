//! What holds for every call: the disk, the term and the store.

use playground_programs::report::title::Title;

use crate::host::Effect;
use crate::past::{Past, index_of_store};
use crate::process::{Call, Input};
use crate::rule::{NewTitle, Verdict, broken};
use crate::{Message, Role, words};

pub(super) fn start_keeps_what_was_saved(call: &Call, _: &Past) -> Verdict {
    let (disk, new) = (&call.before, &call.after);
    let (title, field) = if !call.is_start() {
        return Ok(());
    } else if new.current_term < disk.current_term {
        (Title::TermForgotten, "current_term")
    } else if new.current_term == disk.current_term && new.voted_for != disk.voted_for {
        (Title::VoteForgotten, "voted_for")
    } else if new.log != disk.log {
        (Title::LogForgotten, "log")
    } else {
        return Ok(());
    };
    broken!(
        title,
        "changes {field} when it starts. It must go on with the term, vote and log that it gets from its disk (Figure 2)."
    )
}

/// "Updated on stable storage before responding to RPCs."
pub(super) fn state_is_saved_first(call: &Call, past: &Past) -> Verdict {
    let mut saved = &past.saved;
    for (effect, _) in &call.effects {
        let (term, acknowledged) = match effect {
            Effect::Save(state) => {
                saved = state;
                continue;
            }
            Effect::Send(_, response) if response.kind().ends_with("Response") => {
                (response.term(), response.acknowledged())
            }
            _ => continue,
        };

        // A response with a wrong term or index is a different mistake.
        if saved.current_term < term && term == call.after.current_term {
            return broken!(
                Title::NotSaved,
                "responds in term {term}, but its disk still has term {}. Save a new term before you respond (Figure 2).",
                saved.current_term
            );
        }
        if let Some(index) = acknowledged.filter(|&index| index < call.after.log.len())
            && !saved.has_entry(index, &call.after)
        {
            return broken!(
                Title::NotSaved,
                "acknowledges index {index}, but has not saved its log up to that entry. Save after each change to the log, and before you respond (Figure 2)."
            );
        }
    }

    // A leader may send entries before it saves them, but its own copy counts only on disk.
    let index = call.after.commit_index;
    let holders = past.acknowledged.values().filter(|&&matched| matched >= index).count();
    let counts_itself =
        call.after.role == Role::Leader && index > call.before.commit_index && holders < past.majority();
    if counts_itself && !past.saved_after(call).has_entry(index, &call.after) {
        return broken!(
            Title::NotSaved,
            "counts its own copy to commit index {index}, but has not saved that entry. A leader must save after it appends to its own log (Figure 2)."
        );
    }
    Ok(())
}

/// "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to follower."
pub(super) fn higher_term_is_adopted(call: &Call, _: &Past) -> Verdict {
    let (old, new) = (&call.before, &call.after);
    let (was, term, theirs) = (old.current_term, new.current_term, call.term_seen());

    if term < was {
        return broken!(
            Title::TermFalls,
            "lowers current_term from {was} to {term}. A term only ever rises, so adopt a message's term only if it is higher (§5.1)."
        );
    }
    if term < theirs {
        let is_led = old.leader.is_some() && matches!(call.input, Input::Message(_, Message::RequestVote(_)));
        let note = if is_led { " The task asks for that even while a leader is alive." } else { "" };
        return broken!(
            Title::TermNotAdopted,
            "sees term {theirs}, but ends the call in term {term}. Every request and every response with a higher term sets current_term (§5.1).{note}"
        );
    }
    if was < theirs && term == theirs && new.role != Role::Follower {
        return broken!(
            Title::NoStepDown,
            "adopts the higher term {term}, but is a {:?} in it. It must become a follower (§5.1).",
            new.role
        );
    }
    Ok(())
}

/// "If commitIndex > lastApplied: increment lastApplied, apply log\[lastApplied\] to state machine."
pub(super) fn committed_entries_are_applied(call: &Call, past: &Past) -> Verdict {
    // Figure 2 does not say how soon a follower applies.
    const PATIENCE_MICROS: u64 = 1_000_000;
    const PATIENCE_CALLS: usize = 8;

    let (committed, before) = (past.committed, past.applied_before);
    let Some(applied) = past.applied else {
        if let Some(index) = index_of_store(call, before, usize::MAX) {
            return broken!(
                Title::AppliedWithoutMajority,
                "applies its log up to index {index}, but has committed only up to index {committed}. Apply an entry only once it is committed (§5.3)."
            );
        }
        return broken!(
            Title::ApplyOutOfOrder,
            "ends with the wrong store: {}. Apply each committed entry once and in order, and change the store in no other way (§5.3).",
            words::wrong_key(call, committed)
        );
    };

    match past.unapplied {
        Some((since, calls)) if calls >= PATIENCE_CALLS && call.at > since.at + PATIENCE_MICROS => {
            let verdict = broken!(
                Title::LateApply,
                "commits the put at index {}, but has still not applied it to its store a second later. Every replica, even a follower, applies each entry up to commit_index, and skips none (§5.3).",
                applied + 1
            );
            verdict.map_err(|broken| broken.in_call(since).into_omission())
        }
        _ => Ok(()),
    }
}

pub(super) fn leader_stays_until_higher_term(call: &Call, _: &Past) -> Verdict {
    let (old, new) = (&call.before, &call.after);
    let term = old.current_term;

    let has_reason = call.term_seen() > term || call.current_leader().is_some();
    if old.role == Role::Leader && new.role != Role::Leader && !has_reason {
        return broken!(
            NewTitle::NeedlessStepDown,
            "leads term {term}, but becomes a {:?} without seeing a higher term. The task asks a leader to keep sending heartbeats until it sees one.",
            new.role
        );
    }
    Ok(())
}
