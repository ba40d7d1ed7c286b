//! A replica's own snapshot: how it takes one, saves it, and starts from it (§7).

use playground_programs::report::title::Title;

use crate::host::Saved;
use crate::past::Past;
use crate::process::{Call, Input};
use crate::rule::{Broken, NewTitle, Verdict, broken};
use crate::whole_log::store_of;
use crate::{Entry, Snapshot, words};

pub(super) fn start_restores_snapshot(call: &Call, _: &Past) -> Verdict {
    let (saved, new) = (&call.before.snapshot, &call.after);
    let index = saved.last_included_index;
    if !call.is_start() || index == 0 {
        return Ok(());
    }

    if new.snapshot != *saved {
        return broken!(
            Title::SnapshotLost,
            "changes its snapshot when it starts. It must go on with the snapshot that it gets from its disk, because its log no longer has those entries (§7)."
        );
    }
    let mistake = if new.store != saved.store {
        words::difference("its store", &new.store, "the snapshot", &saved.store)
    } else if new.commit_index != index {
        format!("its commit_index is {}", new.commit_index)
    } else {
        return Ok(());
    };
    broken!(
        NewTitle::SnapshotNotRestored,
        "restarts with a snapshot up to index {index}, but {mistake}. It cannot apply the compacted entries again, so `start` must take the store from the snapshot, and set commit_index and last_applied to {index} (§7)."
    )
}

/// "Each server takes snapshots independently, covering just the committed entries in its log."
pub(super) fn snapshot_is_of_committed_entries(call: &Call, past: &Past) -> Verdict {
    let (old, new) = (&call.before.snapshot, &call.after.snapshot);
    if old == new {
        return Ok(());
    }

    if new.last_included_index < old.last_included_index {
        return broken!(
            Title::SnapshotLost,
            "goes back from a snapshot up to index {} to one up to index {}. last_included_index is an index, and not a position in the log, so it only ever rises (§7).",
            old.last_included_index,
            new.last_included_index
        );
    }
    if call.install_snapshot().is_some_and(|request| request.snapshot == *new) {
        return Ok(());
    }
    match flaw_of(new, &call.after.log, past.committed) {
        Some(flaw) => broken!(Title::WrongSnapshot, "takes a snapshot {flaw} (§7)."),
        None => Ok(()),
    }
}

/// Continues from "a snapshot". `log` is whole.
pub(super) fn flaw_of(snapshot: &Snapshot, log: &[Entry], committed: usize) -> Option<String> {
    let Snapshot { last_included_index: index, last_included_term: term, store } = snapshot;
    let Some(last) = log.get(*index).filter(|_| *index <= committed) else {
        return Some(format!(
            "up to index {index}, but has committed only up to index {committed}. A snapshot covers only entries that are applied"
        ));
    };

    let right = store_of(&log[..=*index]);
    if *store != right {
        return Some(format!(
            "up to index {index}, but {}. A snapshot's store is the one after exactly the entries that it covers",
            words::difference("its store", store, "the log up to that index", &right)
        ));
    }
    (last.term != *term).then(|| {
        format!(
            "with last_included_term {term}, but its entry at index {index} is from term {}. That field is the term of the snapshot's last entry",
            last.term
        )
    })
}

pub(super) fn replica_compacts(call: &Call, _: &Past) -> Verdict {
    let (old, new) = (&call.before, &call.after);
    if !matches!(call.input, Input::Compact) {
        return Ok(());
    }

    // Only a put shows in the store that it has been applied.
    let index = new.snapshot.last_included_index;
    if new.snapshot.store != old.store && new.snapshot.store != new.store {
        let what = if old.snapshot == new.snapshot {
            "takes no snapshot".into()
        } else {
            format!("its snapshot covers only the entries up to index {index}")
        };
        return broken!(
            NewTitle::NotCompacted,
            "is told to compact its log, but {what}. The task asks it to replace all entries that it has applied with a snapshot of its store (§7)."
        );
    }
    if new.log == old.log {
        return Ok(());
    }

    let (title, what) = if call.kept_after.log.len() >= call.kept_before.log.len() {
        (NewTitle::NotCompacted.text(), "does not remove the entries that it covers")
    } else if new.log.len() < old.log.len() {
        (Title::EntryRemoved.text(), "removes too many entries")
    } else {
        (Title::EntryMisplaced.text(), "keeps the wrong entries")
    };
    Broken::verdict(
        title,
        format!(
            "has a snapshot up to index {index}, but {what}. log[0] stands for index {index}, so that log[1] is the entry after it (§7). Its log should be {}.",
            words::entries_after(&new.snapshot, &old.log)
        ),
    )
}

/// "The last included index and term are preserved to support the AppendEntries consistency check."
pub(super) fn placeholder_has_term_of_snapshot(call: &Call, _: &Past) -> Verdict {
    let Snapshot { last_included_index: index, last_included_term: term, .. } = call.after.snapshot;
    let mistake = match call.kept_after.log.first() {
        Some(placeholder) if placeholder.term == term => return Ok(()),
        Some(placeholder) => format!("log[0] has term {}", placeholder.term),
        None => "its log has no placeholder".into(),
    };
    broken!(
        Title::WrongLastEntry,
        "has a snapshot up to index {index} of term {term}, but {mistake}. The task asks that log[0] has the snapshot's term. While no entry follows, that is the last term in elections, and the term that an AppendEntries must match (§7)."
    )
}

pub(super) fn snapshot_is_saved(call: &Call, past: &Past) -> Verdict {
    let (saved, needed) = (past.saved_after(call), Saved::of(&call.kept_after));
    let (index, on_disk) = (needed.snapshot.last_included_index, saved.snapshot.last_included_index);
    let is_new = call.before.snapshot != call.after.snapshot;

    if !call.saves() {
        if !is_new {
            return Ok(());
        }
        return broken!(
            Title::NotSaved,
            "has a new snapshot up to index {index}, but does not save it. The task asks it to save in each call that changes the snapshot, and before it responds (Figure 13)."
        );
    }
    if saved.snapshot != needed.snapshot {
        let what = match on_disk {
            0 => "no snapshot".into(),
            _ => format!("another one, up to index {on_disk}"),
        };
        return broken!(
            Title::SnapshotLost,
            "has a snapshot up to index {index}, but the state that it saves has {what}. A restart would lose the compacted entries, so save the snapshot and the log together, after you have changed both (§7)."
        );
    }
    if is_new && !saved.has_same_log(&needed) {
        return broken!(
            Title::NotSaved,
            "saves its new snapshot with a log that does not fit it. After a restart, its entries would have the wrong indexes or terms, so save after you have changed both (§7)."
        );
    }
    Ok(())
}
