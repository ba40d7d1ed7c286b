//! A leader sends AppendEntries, and commits by the responses (§5.3, §5.4.2).

use playground_programs::report::title::Title;

use crate::past::Past;
use crate::process::{Call, Input};
use crate::rule::{Broken, NewTitle, Verdict, broken};
use crate::{AppendEntries, Entry, Message, Role, advice, words};

/// "If command received from client: append entry to local log."
pub(super) fn only_leader_appends(call: &Call, _: &Past) -> Verdict {
    let (old, new) = (&call.before, &call.after);
    if call.request_of_leader().is_some() || old.log == new.log {
        return Ok(());
    }

    if new.role != Role::Leader {
        return broken!(
            NewTitle::LogChanged,
            "changes its log as a {:?}, without an AppendEntries. Only the leader appends commands, and only a conflict with the leader's entries removes any (§5.3).",
            new.role
        );
    }
    let Some(added) = new.log.strip_prefix(&old.log[..]) else {
        return broken!(
            Title::LeaderOverwrites,
            "is the leader, but removes or changes its entry at index {}. A leader only appends to its log (§5.3).",
            old.common_entries(new)
        );
    };
    if let Some(entry) = added.iter().find(|entry| entry.term != new.current_term) {
        return broken!(
            NewTitle::LogChanged,
            "appends an entry of term {}, but leads term {}. A new entry gets the leader's current term (§5.3).",
            entry.term,
            new.current_term
        );
    }
    Ok(())
}

/// "prevLogIndex: index of log entry immediately preceding new ones. prevLogTerm: term of prevLogIndex entry."
pub(super) fn leader_sends_its_log(call: &Call, _: &Past) -> Verdict {
    let log = &call.after.log;
    for (_, request) in call.sent_entries().filter(|_| call.after.role == Role::Leader) {
        let (index, said) = (request.prev_log_index, request.prev_log_term);
        let Some(previous) = log.get(index) else {
            return broken!(
                Title::WrongPreviousEntry,
                "sends prev_log_index {index}, but its log has no such entry. That index is the peer's next index minus 1 (§5.3)."
            );
        };

        if !log[index + 1..].starts_with(&request.entries) {
            if let Some((index, sent)) = entry_with_other_term(request, log) {
                return broken!(
                    Title::WrongEntries,
                    "sends its entry at index {index} with term {}, but that entry has term {} in its own log. An entry keeps the term in which it was first appended, so send it unchanged (§5.3).",
                    sent.term,
                    log[index].term
                );
            }
            return broken!(
                Title::WrongEntries,
                "sends entries that are not the ones after prev_log_index {index} in its own log. The entries begin at the peer's next index, and prev_log_index is the index just before that (§5.3)."
            );
        }
        if previous.term != said {
            return broken!(
                Title::WrongPreviousEntry,
                "sends prev_log_term {said}, but its entry at prev_log_index {index} is from term {} (§5.3).",
                previous.term
            );
        }
    }
    Ok(())
}

/// The first such entry and its index, if the request has the log's commands and differs only in terms.
fn entry_with_other_term<'a>(request: &'a AppendEntries, log: &[Entry]) -> Option<(usize, &'a Entry)> {
    let mut sent = (request.prev_log_index + 1..).zip(&request.entries);
    let has_own_commands =
        sent.clone().all(|(index, entry)| log.get(index).is_some_and(|own| own.command == entry.command));

    if !has_own_commands {
        return None;
    }
    sent.find(|&(index, entry)| log[index].term != entry.term)
}

/// "If there exists an N such that N > commitIndex, a majority of matchIndex\[i\] ≥ N, and log\[N\].term == currentTerm:
/// set commitIndex = N."
pub(super) fn leader_commits_only_with_majority(call: &Call, past: &Past) -> Verdict {
    let new = &call.after;
    let (was, index, term) = (call.before.commit_index, new.commit_index, new.current_term);
    let is_restored = call.is_start() && index == new.snapshot.last_included_index;
    if index == was || is_restored || call.request_of_leader().is_some() {
        return Ok(());
    }

    if index < was {
        return broken!(
            NewTitle::CommitIndexFalls,
            "lowers commit_index from {was} to {index}. A committed entry stays committed, even in a new term (Figure 2)."
        );
    }
    if new.role != Role::Leader {
        return broken!(
            Title::CommitWithoutMajority,
            "raises commit_index to {index} as a {:?}, without an AppendEntries. Only the leader can tell which entries are committed (§5.3).",
            new.role
        );
    }
    if index > past.index_of_majority() {
        let advice = advice::on_early_commit(call, past);
        return broken!(
            Title::CommitWithoutMajority,
            "commits index {index}, but no majority is known to hold it: {}. {advice} (§5.3).",
            words::acknowledgements(past)
        );
    }
    if let Some(entry) = new.log.get(index).filter(|entry| entry.term != term) {
        return broken!(
            Title::CommitOfOldTerm,
            "commits index {index}, but that entry is from term {}, and not from its current term {term}. The task asks it to commit by Figure 2's rule, which needs an entry of the current term. A majority does not make an older entry safe (§5.4.2).",
            entry.term
        );
    }
    Ok(())
}

/// The starter asks a leader to commit in the call in which it learns that a majority has the entry.
pub(super) fn leader_commits_at_once(call: &Call, past: &Past) -> Verdict {
    let new = &call.after;
    let Input::Message(_, Message::AppendEntriesResponse(_)) = call.input else { return Ok(()) };

    let index = past.index_of_majority();
    let is_of_own_term = new.log.get(index).is_some_and(|entry| entry.term == new.current_term);
    if new.role == Role::Leader && is_of_own_term && new.commit_index < index {
        return broken!(
            Title::CommitMissed,
            "does not commit index {index}, although a majority holds that entry of its term: {}.",
            words::acknowledgements(past)
        )
        .map_err(Broken::into_omission);
    }
    Ok(())
}
