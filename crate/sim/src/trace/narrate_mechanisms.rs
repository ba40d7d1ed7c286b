//! Describes transfers, snapshots and reads in words. The page needs most of this only later.

use crate::raft::{Assurance, Event, TransferRefusal};

use super::narrate::entries;

/// Describes a leadership transfer (dissertation §3.10).
#[inline(never)]
pub(super) fn describe_transfer(who: &str, event: &Event) -> String {
    match *event {
        Event::TransferStarted { to, .. } => format!("{who} begins to hand over to {to}"),
        Event::TransferRefused { to, why } => match why {
            TransferRefusal::NotLeader => format!("{who} has nothing to hand over to {to}: it does not lead"),
            TransferRefusal::ToItself => format!("{who} does not hand over to itself: it leads"),
            TransferRefusal::NoVoter => format!("{who} does not hand over to {to}, which is not a voter"),
            TransferRefusal::UnderWay { to: other } => {
                format!("{who} does not hand over to {to}: it is handing over to {other}")
            }
        },
        Event::TransferGivenUp { to, .. } => {
            format!("{who} stays leader: {to} has not taken over within an election timeout")
        }
        Event::ToldToStand { by, .. } => format!("{who} is told by {by} to start an election at once"),
        Event::ProposalRefused { to } => format!("{who} accepts no commands while it hands over to {to}"),
        // Described elsewhere.
        _ => String::new(),
    }
}

/// Describes how a snapshot is taken, sent or installed (§7).
#[inline(never)]
pub(super) fn describe_snapshot(who: &str, event: &Event) -> String {
    match *event {
        Event::Compacted { index, bytes } => {
            format!("{who} compacts its log up to entry {index} into a snapshot of {bytes} bytes")
        }
        Event::SnapshotSent { to, index } => {
            format!("{who} sends {to} its snapshot up to entry {index}: what {to} lacks is compacted")
        }
        Event::Installed { leader, index, kept, .. } => {
            let rest = match kept {
                0 => "and discards its log".into(),
                _ => format!("and keeps {} after it", entries(kept)),
            };
            format!("{who} installs {leader}'s snapshot up to entry {index} {rest}")
        }
        Event::SnapshotNotNeeded { leader, index } => {
            format!("{who} does not need {leader}'s snapshot: it already has everything up to entry {index}")
        }
        // Described elsewhere.
        _ => String::new(),
    }
}

/// Describes a read that bypasses the log (§8; dissertation §6.4).
#[inline(never)]
pub(super) fn describe_read(who: &str, event: &Event) -> String {
    match *event {
        Event::ReadAsked { read } => format!("{who} receives read {read}"),
        Event::ReadHeld { read } => {
            format!("{who} lets read {read} wait: no entry of its own term is committed yet")
        }
        Event::NotConfirmed { from, read } => {
            format!("{who} does not take {from}'s answer as proof for read {read}, which arrived later")
        }
        Event::LeaseOver { until } => {
            format!("{who}'s lease ended at {until} ms: it has to ask whether it still leads")
        }
        Event::ReadServed { read, index, sure } => {
            let how = match sure {
                Assurance::Quorum => "confirmed by a quorum",
                Assurance::Lease => "under its lease",
                Assurance::Nothing => "without asking whether it still leads",
            };
            format!("{who} answers read {read} at entry {index}, {how}")
        }
        Event::ReadDropped { read } => format!("{who} is no longer leader and cannot answer read {read}"),
        // Described elsewhere.
        _ => String::new(),
    }
}
