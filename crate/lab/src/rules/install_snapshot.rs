//! InstallSnapshot and its response (Figure 13).

use playground_programs::report::title::Title;

use super::compaction::flaw_of;
use crate::figure_2::name;
use crate::past::Past;
use crate::process::{Call, Input};
use crate::rule::{NewTitle, Verdict, broken};
use crate::{Message, Role, Snapshot, words};

/// The snapshot, if the current leader has sent it.
fn offered(call: &Call) -> Option<&Snapshot> {
    call.install_snapshot().filter(|_| call.current_leader().is_some()).map(|request| &request.snapshot)
}

pub(super) fn request_is_answered(call: &Call, _: &Past) -> Verdict {
    let Input::Message(from, request) = &call.input else { return Ok(()) };
    if !call.lacks_response() {
        return Ok(());
    }
    broken!(
        Title::NoResponse,
        "does not respond to the {} from {}. The task asks for an immediate response to every request, even to an outdated one.",
        request.kind(),
        name(*from)
    )
}

/// "If instead the follower receives a snapshot that describes a prefix of its log (due to retransmission or by
/// mistake) ..."
pub(super) fn outdated_snapshot_undoes_nothing(call: &Call, past: &Past) -> Verdict {
    let (old, new) = (&call.before, &call.after);
    let Some(index) = offered(call).map(|snapshot| snapshot.last_included_index) else { return Ok(()) };

    let damage = if index < past.applied_before && past.applied.is_none() {
        "puts its store back, which undoes entries that it has applied".into()
    } else if index < old.commit_index && new.commit_index < old.commit_index {
        format!("lowers commit_index to {}", new.commit_index)
    } else if new.snapshot.last_included_index < old.snapshot.last_included_index {
        format!("gives up its own snapshot up to index {}", old.snapshot.last_included_index)
    } else {
        return Ok(());
    };
    broken!(
        Title::OldSnapshot,
        "has committed up to index {}, but takes an outdated snapshot up to index {index}, and {damage}. A snapshot can arrive late or twice, so install it only if it goes beyond what you have committed (§7).",
        old.commit_index
    )
}

/// "6. If existing log entry has same index and term as snapshot's last included entry, retain log entries following
/// it and reply. 7. Discard the entire log."
pub(super) fn follower_takes_snapshot(call: &Call, _: &Past) -> Verdict {
    let Some(snapshot) = offered(call) else { return Ok(()) };
    let (old, new) = (&call.before, &call.after);
    let Snapshot { last_included_index: index, last_included_term: term, .. } = *snapshot;

    // A replica that has the snapshot's last entry need not install it: it will apply its own entries.
    if old.log.get(index).is_some_and(|own| own.term == term) {
        if new.log == old.log {
            return Ok(());
        }

        let right = words::entries_after(&new.snapshot, &old.log);
        if new.log.len() < old.log.len() && index + 1 < old.log.len() {
            return broken!(
                Title::EntryRemoved,
                "discards entries after the snapshot, although its own entry at index {index} has the snapshot's term {term}. It may have acknowledged them, so it must keep them (Figure 13, rule 6). Its log should be {right}."
            );
        }
        return broken!(
            Title::EntryMisplaced,
            "has the snapshot's last entry at index {index}, but ends with the wrong entries after its snapshot. log[0] stands for the snapshot's last index, and the later entries keep their indexes (Figure 13, rule 6). Its log should be {right}."
        );
    }

    if new.snapshot != *snapshot {
        return broken!(
            NewTitle::SnapshotNotInstalled,
            "has no entry of term {term} at index {index}, but does not put the leader's snapshot into state.snapshot. Only that snapshot can give it the compacted entries (Figure 13, rule 5)."
        );
    }
    if new.log.len() > index + 1 {
        return broken!(
            Title::ConflictAccepted,
            "installs the snapshot, but keeps entries after it, although it had no entry of term {term} at index {index}. It must discard its entire log, and keep only a placeholder (Figure 13, rule 7)."
        );
    }
    Ok(())
}

/// "8. Reset state machine using snapshot contents."
pub(super) fn follower_applies_snapshot(call: &Call, past: &Past) -> Verdict {
    let Some(snapshot) = offered(call) else { return Ok(()) };
    let (old, new) = (&call.before, &call.after);
    let index = snapshot.last_included_index;

    let limit = old.commit_index.max(index);
    if new.commit_index > limit {
        return broken!(
            Title::CommitPastMatch,
            "sets commit_index to {}, but it should be {limit}. A snapshot commits only the entries that it covers (§7).",
            new.commit_index
        );
    }
    if old.snapshot == new.snapshot {
        return Ok(());
    }

    let mistake = if new.commit_index < index {
        format!("its commit_index is {}", new.commit_index)
    } else if past.applied < Some(index) && new.store != snapshot.store {
        words::difference("its store", &new.store, "the snapshot", &snapshot.store)
    } else {
        return Ok(());
    };
    broken!(
        NewTitle::SnapshotNotInstalled,
        "takes a snapshot up to index {index} from the leader, but {mistake}. It must replace its store with the snapshot's, and raise commit_index and last_applied to {index} (Figure 13, rule 8)."
    )
}

pub(super) fn response_names_snapshot(call: &Call, _: &Past) -> Verdict {
    let Some(Message::InstallSnapshotResponse(response)) = call.response() else { return Ok(()) };
    let term = call.after.current_term;

    if response.term != term {
        return broken!(
            Title::WrongTerm,
            "responds with term {}, but its current term is {term} (Figure 13).",
            response.term
        );
    }
    let Some(index) = offered(call).map(|snapshot| snapshot.last_included_index) else {
        if !response.success {
            return Ok(());
        }
        return broken!(
            Title::OldLeaderObeyed,
            "is in term {term}, but responds with success to an InstallSnapshot from term {} (Figure 13, rule 1).",
            call.term_seen()
        );
    };

    if !response.success {
        return broken!(
            Title::EntriesRefused,
            "rejects the current leader's snapshot. The task asks for success even if it needs no snapshot, because the leader would otherwise send it again and again."
        );
    }
    // Every leader has all committed entries, so a replica may acknowledge those too.
    if !(index..=index.max(call.after.commit_index)).contains(&response.match_index) {
        return broken!(
            Title::WrongMatchIndex,
            "responds with match_index {}, but the snapshot's last_included_index is {index}. The task asks for that index, because the leader goes on from there.",
            response.match_index
        );
    }
    Ok(())
}

pub(super) fn leader_sends_its_snapshot(call: &Call, past: &Past) -> Verdict {
    let new = &call.after;
    for (_, message) in call.sent() {
        let Message::InstallSnapshot(request) = message else { continue };

        if new.role != Role::Leader || request.term != new.current_term {
            return broken!(
                Title::WrongTerm,
                "sends an InstallSnapshot with term {}, but is a {:?} in term {}. Only a leader sends one, with its current term (Figure 13).",
                request.term,
                new.role,
                new.current_term
            );
        }
        if request.snapshot != new.snapshot
            && let Some(flaw) = flaw_of(&request.snapshot, &new.log, past.committed)
        {
            return broken!(
                Title::WrongSnapshot,
                "sends a snapshot {flaw}, so send state.snapshot unchanged (§7)."
            );
        }
    }
    Ok(())
}
