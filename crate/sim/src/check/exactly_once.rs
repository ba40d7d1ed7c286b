//! ExactlyOnce: each command of a session takes effect once in the state machine (§8; dissertation §6.3).
//!
//! Every replica applies each command, and applies it again after a restart. So the check is that a command always
//! takes effect at the same log index.

use crate::chunks::Chunks;
use crate::kv::{Effect, Sequence};
use crate::raft::LogIndex;
use crate::sim::RecordKind;

use super::ledgers::Ledgers;
use super::{Check, CheckResult, Invariant, Look};

pub(super) struct ExactlyOnce;

/// The log index at which each command of a session took effect.
#[derive(Clone, Debug, Default)]
pub(super) struct Effects {
    /// By sequence number; zero for a command that has not taken effect yet.
    entries: Chunks<LogIndex>,
    /// How many of the first commands were dropped, because their entries are compacted and cannot be applied again.
    gone: usize,
}

impl Effects {
    /// Records that a command took effect at `index`. Returns where it took effect first, unless that was dropped.
    fn took(&mut self, sequence: Sequence, index: LogIndex) -> Option<LogIndex> {
        // Clients number their commands from 1 without gaps, but the commands may arrive out of order.
        let offset = (sequence.0.saturating_sub(1) as usize).checked_sub(self.gone)?;
        while self.entries.len() <= offset {
            self.entries.push(LogIndex::ZERO);
        }
        let first = self.entries.get_mut(offset)?;
        if *first == LogIndex::ZERO {
            *first = index;
        }
        Some(*first)
    }

    /// Drops the oldest commands, up to the first one that did not take effect before `floor`.
    pub(super) fn forget_before(&mut self, floor: LogIndex) {
        let before = |index: LogIndex| index != LogIndex::ZERO && index < floor;
        let over = self.entries.iter_from(0).take_while(|&&index| before(index)).count();
        self.gone += self.entries.forget_before(over);
    }
}

impl Check for ExactlyOnce {
    /// A replica applies a session's command from the entry at `index`.
    #[inline]
    fn happened(ledgers: &mut Ledgers, look: &Look<'_>, kind: &RecordKind) -> CheckResult {
        match *kind {
            RecordKind::InSession { effect: Effect::Done(session, sequence), index } => {
                at_effect(ledgers, look, session, sequence, index)
            }
            _ => Ok(()),
        }
    }
}

fn at_effect(
    ledgers: &mut Ledgers,
    look: &Look<'_>,
    session: LogIndex,
    sequence: Sequence,
    index: LogIndex,
) -> CheckResult {
    let before = ledgers.effects.entry(session).or_default().took(sequence, index);
    if before == Some(index) {
        return Ok(());
    }
    look.broken(Invariant::ExactlyOnce, Some(index), move || {
        let before = before.map_or_else(|| "a compacted entry".into(), |before| format!("entry {before}"));
        format!(
            "{} applies command {} of session {session} for entry {index}, but it already took effect for {before}",
            look.node, sequence.0
        )
    })
}
