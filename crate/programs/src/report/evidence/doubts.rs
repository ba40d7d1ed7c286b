//! Checks a finding's line against the run. A rule marks the line at which it saw something go wrong, and that line may
//! only have acted on bad input. The report then says so, and gives advice that fits.

use crate::engine::message::Message;
use crate::engine::rpc::{Command, RpcKind};
use crate::observe::journal::Happening;
use crate::observe::visibility::Need;

use crate::raft::NodeId;
use crate::rules::bugs::KeptConflict;
use crate::rules::description::RaftPart;
use crate::rules::finding::{Explanation, Finding, Kind, MissedPut};
use crate::rules::kind::CHECK_AND_REPLACE;
use crate::sim::Address;

use super::messages::{self, Certainty};
use super::past::Past;

pub struct Doubt {
    /// Why the line may well be correct. None if only the usual advice does not fit.
    pub why: Option<String>,
    /// Takes the place of the rule's usual advice.
    pub advice: Option<&'static str>,
}

pub const SURFACED: &str = "The bug surfaced at this line, which may well be correct.";

/// `moment` is the position at which the finding's line ran, and `end` is the position of the finding.
pub fn about(past: &Past<'_>, finding: &Finding, moment: Option<usize>, end: usize) -> Option<Doubt> {
    finding.place.as_ref()?;
    let has_cause = finding.earlier.as_ref().is_some_and(|earlier| earlier.what.is_cause());
    let of_old_leader = moment.and_then(|moment| obeys_old_leader(past, finding, moment));

    match finding.kind {
        Kind::TermForgotten { .. } | Kind::VoteForgotten { .. } | Kind::LogForgotten { .. } => {
            saved_but_forgotten(past, finding, moment?, end, has_cause)
        }
        _ if has_cause => None,
        _ if of_old_leader.is_some() => of_old_leader,
        Kind::RemovedWithoutConflict { .. } | Kind::LeaderOverwrites { .. } if is_compacting(finding) => {
            Some(Doubt {
                why: None,
                advice: Some(
                    "Snapshot discards the entries up to its index, and must keep all later ones (§7).",
                ),
            })
        }
        Kind::RemovedWithoutConflict { .. } => {
            handled(past, finding, moment?, RpcKind::InstallSnapshot)?;
            Some(Doubt {
                why: None,
                advice: Some(
                    "Ignore a snapshot that is no newer than your own. If your log holds the snapshot's last entry, with the same term, keep the entries after it (Figure 13).",
                ),
            })
        }
        Kind::StaleRead(MissedPut { by, .. }) => misses_own_put(past, finding, by, end),
        Kind::CommitPastMatch { entry, .. } => commit_within_request(past, finding, moment?, entry),
        Kind::CommitWithoutMajority { .. } if is_follower(past, finding, end) => Some(Doubt {
            why: None,
            advice: Some(
                "A follower commits no further than the leaderCommit of a request that it has accepted (Figure 2).",
            ),
        }),
        Kind::ApplyOutOfOrder { last, .. } => ahead_of_snapshot(past, finding)
            .or_else(|| first_apply_after_restart(past, finding, moment?, last)),
        Kind::WrongSnapshot { .. } => Some(Doubt {
            why: Some(SURFACED.into()),
            advice: Some(
                "Wherever you store, send, save or load a snapshot, handle its index and its bytes together, under one lock (§7).",
            ),
        }),
        Kind::AppliedWithoutMajority { .. } if !past.visibility.has(Need::COMMIT) => Some(surfaced(
            "We cannot read your commit index, so we do not know which line committed the entry.",
        )),
        Kind::ApplyDiffers { .. } if !past.sees_logs(end) => {
            Some(surfaced("We could not read the logs in this run."))
        }
        Kind::TwoLeaders { .. }
        | Kind::CommittedLost { .. }
        | Kind::CommittedDiffers { .. }
        | Kind::CommittedOverwritten { .. }
        | Kind::LostPut(_)
        | Kind::NotLinearizable { .. } => Some(surfaced("We did not find the step that caused it.")),
        _ => None,
    }
}

/// What a follower does in this finding, if the run shows that it has kept a conflicting entry.
pub fn kept_conflict(
    past: &Past<'_>,
    finding: &Finding,
    moment: Option<usize>,
    end: usize,
) -> Option<KeptConflict> {
    let log = &past.state(finding.process?, end).log;
    let term_of = |entry: usize| log.get(entry.checked_sub(1)?).map(|one| one.term);
    match finding.kind {
        Kind::AcceptedAfterConflict { .. } => Some(KeptConflict::StoresAfterIt),
        // An entry that is merely stored twice has the same term in both places.
        Kind::Misplaced { entry, at } if entry < at && term_of(entry) != term_of(at) => {
            Some(KeptConflict::StoresAfterIt)
        }
        Kind::FalseAcknowledgement { entry, .. } if entry <= log.len() => Some(KeptConflict::Acknowledges),
        Kind::CommitPastMatch { entry, .. } => {
            commit_within_request(past, finding, moment?, entry).map(|_| KeptConflict::Commits)
        }
        _ => None,
    }
}

fn surfaced(reason: &str) -> Doubt {
    Doubt { why: Some(format!("{SURFACED} {reason}")), advice: None }
}

/// The line has changed the log or the commit index for a request that its handler had to reject.
fn obeys_old_leader(past: &Past<'_>, finding: &Finding, moment: usize) -> Option<Doubt> {
    let is_about_log = finding.kind.describe().part == Some(RaftPart::Logs);
    if !is_about_log || !matches!(past.records[moment].what, Happening::Changes(_)) {
        return None;
    }

    // The term must have been higher when the request arrived, since it may rise while a handler runs.
    let (receipt, request) = handled(past, finding, moment, RpcKind::AppendEntries)?;
    let (term, own) = request.rpc.term.zip(past.state(finding.process?, receipt).term)?;
    (term < own).then(|| Doubt {
        why: Some(format!(
            "This line should not have run: the request is from term {term}, and {} was already in term {own}.",
            past.who(receipt)
        )),
        advice: Some(
            "If a request's term is lower than your own, reject it and return. None of the later steps may run (Figure 2).",
        ),
    })
}

/// Whether the line ran because the service called `Snapshot`.
fn is_compacting(finding: &Finding) -> bool {
    let Some(place) = finding.place.as_deref() else { return false };
    place.callers.last().unwrap_or(place).function.as_deref() == Some("Snapshot")
}

fn is_follower(past: &Past<'_>, finding: &Finding, end: usize) -> bool {
    // A leader may commit and step down in one step, so this goes by the state before that step too.
    let Some(process) = finding.process.filter(|_| past.visibility.has(Need::ROLE) && end > 0) else {
        return false;
    };
    !past.leads(process, end) && !past.leads(process, past.step_around(end - 1).start)
}

/// A replica that has acknowledged the put itself needs no other replica to know about it.
fn misses_own_put(past: &Past<'_>, finding: &Finding, by: NodeId, end: usize) -> Option<Doubt> {
    // A follower may only have passed the leader's answers on.
    if finding.process != Some(by.into()) || !past.leads(by, end) || past.last_crash(by, end).is_some() {
        return None;
    }
    Some(Doubt {
        advice: Some(
            "Apply each committed entry once and in order, and apply a put before you acknowledge it (§5.3).",
        ),
        ..surfaced(&format!(
            "{} acknowledged that put itself, so its store should have the value.",
            past.names.of(by)
        ))
    })
}

fn ahead_of_snapshot(past: &Past<'_>, finding: &Finding) -> Option<Doubt> {
    let Explanation::SnapshotNotDelivered { index } = finding.earlier.as_ref()?.what else { return None };
    Some(surfaced(&format!(
        "{} has installed a snapshot with index {index}, but its service has not received that snapshot yet.",
        past.names.of(finding.process?)
    )))
}

/// The first command of a new process depends on how the restart has set lastApplied, unless a newer snapshot has come since.
fn first_apply_after_restart(past: &Past<'_>, finding: &Finding, moment: usize, last: i64) -> Option<Doubt> {
    let Some(Address::Replica(id)) = finding.process else { return None };
    past.last_crash(id, moment)?;

    let has_moved_on = past.back_in(id.into(), moment).any(|(_, record)| match record.what {
        Happening::Applies { .. } | Happening::Installs { .. } => true,
        Happening::Saves { snapshot, .. } => snapshot > last,
        _ => false,
    });
    if has_moved_on {
        return None;
    }

    let start = if last > 0 {
        format!("from the saved snapshot with index {last}")
    } else {
        "without a snapshot".into()
    };
    let reason = format!(
        "This is the first command since {} restarted, and its service restarted {start}.",
        past.names.of(id)
    );
    Some(Doubt {
        advice: Some(
            "After a restart, apply from the entry after the saved snapshot, or from index 1 if there is none. Set lastApplied accordingly, and do not restore its old value (Figure 2, §7).",
        ),
        ..surfaced(&reason)
    })
}

/// The request that the replica was certainly handling, with the position of its receipt.
pub fn handled<'a>(
    past: &Past<'a>,
    finding: &Finding,
    moment: usize,
    kind: RpcKind,
) -> Option<(usize, &'a Message)> {
    let (receipt, certainty) = messages::behind(past, moment, finding.place.as_deref())?;
    let request = past.message(receipt)?;
    (certainty == Certainty::Handling && request.rpc.is_request(kind)).then_some((receipt, &**request))
}

/// If a save has followed the line, the value was lost on its way to the disk or back.
fn saved_but_forgotten(
    past: &Past<'_>,
    finding: &Finding,
    moment: usize,
    end: usize,
    has_cause: bool,
) -> Option<Doubt> {
    let Some(Address::Replica(id)) = finding.process else { return None };
    let until_crash = past.records.get(moment..past.last_crash(id, end)?)?;
    let mut own = until_crash.iter().filter(|record| record.process == id.into());
    if has_cause {
        return Some(Doubt {
            why: Some("This line set the value that was lost, and may well be correct.".into()),
            advice: None,
        });
    }
    // Only the lab reports saves, so elsewhere their absence proves nothing.
    if !past.records.iter().any(|record| matches!(record.what, Happening::Persists)) {
        let why = "This line set the value that was lost. We cannot see whether a save followed it.";
        return Some(Doubt { why: Some(why.into()), advice: None });
    }
    own.find(|record| matches!(record.what, Happening::Persists))?;
    Some(Doubt {
        why: Some(format!(
            "This line set the value that was lost, and may well be correct: {} saved its state afterward, before it crashed.",
            past.names.of(id)
        )),
        advice: Some(
            "Check that the save includes term, vote and log, that a restart loads all three in the same order, and that nothing resets them afterward (Figure 2).",
        ),
    })
}

/// A follower may commit an entry that an accepted request has covered. Its log should have matched the leader's by then.
fn commit_within_request(past: &Past<'_>, finding: &Finding, moment: usize, entry: usize) -> Option<Doubt> {
    let (receipt, request) = handled(past, finding, moment, RpcKind::AppendEntries)?;
    let reply = past.message(messages::reply_to(past, receipt)?)?;
    if reply.rpc.accepted != Some(true) {
        return None;
    }
    let leader_log = &past.state(past.sender_of(receipt)?, receipt).log;
    let is_last_sent =
        |value: usize| Some(Command::named(past.reader.command(value))) == request.rpc.last_command;
    let carries_entry = leader_log.iter().skip(entry - 1).filter_map(|one| one.value).any(is_last_sent);
    // No-ops and gets have no value, so only their number shows how far the request goes.
    let count = request.rpc.append(&past.reader.describe(request)).entries.unwrap_or_default() as i64;
    let previous = request.rpc.numbers.of_append().previous_index;
    let reaches_entry = previous.is_some_and(|previous| previous.saturating_add(count) >= entry as i64);
    // An entry that the leader lacks was not in the request, however the program counts.
    (carries_entry || reaches_entry && entry <= leader_log.len()).then(|| Doubt {
        why: Some(format!(
            "{SURFACED} The request covers entry {entry}, and {} accepted it although its own entry {entry} still differs from the leader's.",
            past.who(receipt)
        )),
        advice: Some(CHECK_AND_REPLACE),
    })
}
