//! A replica gets an AppendEntries (§5.3). The first two rules hold for an InstallSnapshot too.

use playground_programs::report::title::Title;

use crate::figure_2::name;
use crate::past::Past;
use crate::process::Call;
use crate::rule::{Broken, NewTitle, Verdict, broken};
use crate::{AppendEntries, Entry, Role, words};

/// "1. Reply false if term < currentTerm."
pub(super) fn old_leader_is_ignored(call: &Call, _: &Past) -> Verdict {
    let (old, new) = (&call.before, &call.after);
    let Some((_, request)) = call.request_of_leader() else { return Ok(()) };

    let is_unchanged = (old.role, old.leader, old.commit_index) == (new.role, new.leader, new.commit_index)
        && old.log == new.log
        && old.snapshot == new.snapshot;
    if request.term() < old.current_term && !is_unchanged && !call.starts_election() {
        return broken!(
            Title::OldLeaderObeyed,
            "is in term {}, but changes its state for an {} from term {}. Reject such a request before you do anything else (§5.1).",
            old.current_term,
            request.kind(),
            request.term()
        );
    }
    Ok(())
}

/// "If AppendEntries RPC received from new leader: convert to follower."
pub(super) fn current_leader_is_followed(call: &Call, _: &Past) -> Verdict {
    let Some((leader, request)) = call.request_of_leader().filter(|_| call.current_leader().is_some()) else {
        return Ok(());
    };
    let new = &call.after;

    if new.role != Role::Follower {
        return broken!(
            Title::NoStepDown,
            "hears from the leader of its own term, but stays a {:?}. It must become a follower, even if the entries do not fit (§5.2).",
            new.role
        );
    }
    if call.acknowledged().is_some() && new.leader != Some(leader) {
        return broken!(Title::WrongLeader, "accepts the {} of {}, but does not set leader to Some({leader}). The task asks it to keep that field up to date, so that it can redirect clients.", request.kind(), name(leader)).map_err(Broken::into_omission);
    }
    Ok(())
}

/// "2. Reply false if log doesn't contain an entry at prevLogIndex whose term matches prevLogTerm."
pub(super) fn rejected_request_changes_nothing(call: &Call, _: &Past) -> Verdict {
    let (old, new) = (&call.before, &call.after);
    let Some(request) = call.append_entries().filter(|_| !call.accepts_entries()) else { return Ok(()) };
    if fits(request, &old.log) {
        return Ok(());
    }

    // The entry at `prev_log_index` conflicts, so it may go at once.
    let removes_conflict = old.log.get(..request.prev_log_index) == Some(&new.log[..]);
    if new.log != old.log && !removes_conflict {
        let title = if old.log.starts_with(&new.log) { Title::EntryRemoved } else { Title::EntryMisplaced };
        return broken!(
            title,
            "rejects this AppendEntries, but changes its log. Check prev_log_index and prev_log_term before you remove or append anything (§5.3)."
        );
    }
    if new.commit_index != old.commit_index {
        return broken!(
            Title::CommitPastMatch,
            "rejects this AppendEntries, but changes commit_index. Its log may differ from the leader's, so only a request that fits can commit entries (§5.3)."
        );
    }
    Ok(())
}

pub(crate) fn fits(request: &AppendEntries, log: &[Entry]) -> bool {
    log.get(request.prev_log_index).is_some_and(|own| own.term == request.prev_log_term)
}

/// The request, if the call accepts it and is right to.
fn accepted(call: &Call) -> Option<&AppendEntries> {
    let is_accepted = call.current_leader().is_some() && call.accepts_entries() && !call.skips_request();
    call.append_entries().filter(|request| is_accepted && fits(request, &call.before.log))
}

/// "3. If an existing entry conflicts with a new one, delete the existing entry and all that follow it.
/// 4. Append any new entries not already in the log."
pub(super) fn follower_takes_entries(call: &Call, _: &Past) -> Verdict {
    let Some(request) = accepted(call) else { return Ok(()) };
    let (old, new) = (&call.before.log, &call.after.log);

    let first = request.prev_log_index + 1;
    let held =
        old[first..].iter().zip(&request.entries).take_while(|(own, sent)| own.term == sent.term).count();
    let lacking = &request.entries[held..];
    let kept = if lacking.is_empty() { old.len() } else { first + held };

    let common = old.iter().zip(new).take_while(|(was, is)| was.term == is.term).count();
    if common >= kept && new[kept..] == *lacking {
        return Ok(());
    }

    let right = words::entries_after(&call.after.snapshot, &[&old[..kept], lacking].concat());
    let (title, mistake) = if common < kept && common == new.len() {
        (
            Title::EntryRemoved,
            format!(
                "removes its entries from index {common} on, although they do not conflict with it. A request can arrive late, so only a conflict removes entries"
            ),
        )
    } else if common < kept {
        (
            Title::EntryMisplaced,
            format!(
                "overwrites its entry at index {common}, which does not conflict with it. The request's first entry belongs at prev_log_index + 1"
            ),
        )
    } else if kept < old.len() && common > kept {
        (
            Title::ConflictAccepted,
            format!(
                "keeps its entry at index {kept}, which has another term than the request's. It must remove that entry and all that follow it"
            ),
        )
    } else if kept < old.len() && new[kept..].starts_with(lacking) {
        (
            Title::ConflictAccepted,
            format!(
                "keeps old entries that came after the conflict at index {kept}. It must remove the conflicting entry and all that follow it"
            ),
        )
    } else if new.len() < kept + lacking.len() {
        (
            Title::FalseAcknowledgement,
            "does not store all of the request's entries. It must append each entry that it lacks".into(),
        )
    } else {
        (Title::EntryMisplaced, "stores other entries than the ones that it lacks. Each entry belongs at its own index after prev_log_index, unchanged and only once".into())
    };
    broken!(title, "accepts this AppendEntries, but {mistake} (§5.3). Its log should be {right}.")
}

/// "5. If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry)."
pub(super) fn follower_commits(call: &Call, _: &Past) -> Verdict {
    let Some(request) = accepted(call) else { return Ok(()) };
    let (was, index) = (call.before.commit_index, call.after.commit_index);
    let limit = request.leader_commit.min(request.prev_log_index + request.entries.len());
    let right = was.max(limit);

    // To the letter, the rule lowers the index if the request is short.
    let is_literal = request.leader_commit > was && index == limit;
    // Some followers wait for an entry of the current term, as a leader must.
    let waits = index == was && call.after.log.get(limit).is_some_and(|entry| entry.term != request.term);

    if index == right || is_literal || waits {
        Ok(())
    } else if index > right {
        let verb = if right == was { "stay" } else { "be" };
        broken!(
            Title::CommitPastMatch,
            "sets commit_index to {index}, but it should {verb} {right}. A follower commits up to min(leader_commit, prev_log_index + entries.len()), because its later entries may differ from the leader's (§5.3)."
        )
    } else if index < was {
        broken!(
            NewTitle::CommitIndexFalls,
            "lowers commit_index from {was} to {index}. A request can be late, or come from a new leader that knows less, so take leader_commit only if it is higher (Figure 2)."
        )
    } else {
        broken!(Title::CommitMissed, "ends with commit_index {index}, but it should be {right}. Each request that fits, even a heartbeat, raises it to min(leader_commit, prev_log_index + entries.len()) (§5.3).").map_err(Broken::into_omission)
    }
}
