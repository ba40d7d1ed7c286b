//! StateMachineSafety: all replicas commit and apply the same entry at each index (§5.4.3, Figure 3).
//!
//! Checked whenever a commit index advances, and again on what the store applied: the store's digest must equal the
//! digest of all committed commands in order. That covers commands that arrived in a snapshot, too.

use crate::kv::Digest;
use crate::raft::{Entry, Event, LogIndex, Payload, Term};
use crate::sim::RecordKind;

use super::ledgers::{Committed, Ledgers};
use super::{Check, CheckResult, Invariant, Look};

pub(super) struct StateMachineSafety;

impl Check for StateMachineSafety {
    #[inline]
    fn happened(ledgers: &mut Ledgers, look: &Look<'_>, kind: &RecordKind) -> CheckResult {
        match *kind {
            RecordKind::Node(Event::Installed { index, term, .. }) => at_snapshot(ledgers, look, index, term),
            RecordKind::Restarted { .. } => {
                let log = look.replica.log();
                at_snapshot(ledgers, look, log.base(), log.term_at(log.base()).unwrap_or_default())
            }
            _ => Ok(()),
        }
    }

    #[inline]
    fn committed(ledgers: &mut Ledgers, look: &Look<'_>, index: LogIndex) -> CheckResult {
        at_commit(ledgers, look, index)
    }

    /// Compares the store's digest at the end of an event.
    #[inline]
    fn changed(ledgers: &mut Ledgers, look: &Look<'_>) -> CheckResult {
        let applied = look.replica.applied();
        if applied == look.seen.applied || look.replica.store().digest() == digest_at(ledgers, applied) {
            return Ok(());
        }
        look.broken(Invariant::StateMachineSafety, Some(applied), move || {
            format!(
                "{} has applied commands up to entry {applied} that differ from the committed ones",
                look.node
            )
        })
    }
}

/// A replica starts from a snapshot up to `last`, its own or the leader's. Everything in it counts as committed and
/// applied.
fn at_snapshot(ledgers: &Ledgers, look: &Look<'_>, last: LogIndex, term: Term) -> CheckResult {
    if last == LogIndex::ZERO || ledgers.agrees(last, term) {
        return Ok(());
    }
    look.broken(Invariant::StateMachineSafety, Some(last), move || {
        format!(
            "{} takes a snapshot up to entry {last} of term {term}, which differs from the committed entry",
            look.node
        )
    })
}

/// The commit index of a replica advances to `last`.
fn at_commit(ledgers: &mut Ledgers, look: &Look<'_>, last: LogIndex) -> CheckResult {
    let Some(node) = look.replica.node() else { return Ok(()) };
    let mut index = look.seen.commit.next();
    while index <= last {
        let Some(entry) = node.log().entry(index) else {
            return look.broken(Invariant::StateMachineSafety, Some(index), move || {
                format!("{} commits entry {index}, which is not in its log", look.node)
            });
        };
        match ledgers.committed_at(index) {
            // LogMatching checks that entries with equal index and term have equal content.
            Some(known) if known.term == entry.term => {}
            Some(known) => {
                let committed = known.term;
                return look.broken(Invariant::StateMachineSafety, Some(index), move || {
                    format!(
                        "{} commits entry {index} of term {}, but an entry of term {committed} is already committed there",
                        look.node, entry.term
                    )
                });
            }
            None => commit(ledgers, index, entry),
        }
        index = index.next();
    }
    Ok(())
}

/// Records the first commit at `index`.
#[inline]
fn commit(ledgers: &mut Ledgers, index: LogIndex, entry: &Entry) {
    let mut digest = digest_at(ledgers, index.previous());
    if let Payload::Command(command) = &entry.payload {
        digest.mix_command(index, command);
    }
    ledgers.committed.push(Committed { term: entry.term, digest });
}

/// The digest of all commands up to the committed entry `index`.
#[inline]
fn digest_at(ledgers: &Ledgers, index: LogIndex) -> Digest {
    ledgers.committed_at(index).map_or_else(Digest::default, |committed| committed.digest)
}
