//! ConfigSafety: a log has at most one uncommitted configuration, and a replica uses the latest configuration in its
//! log (§6; dissertation §4.1).
//!
//! A configuration counts as committed once any replica has committed it, because followers learn that late. With the
//! rule `ConfigInForceFromAppend` off, replicas use older configurations on purpose, and only the first half is
//! checked.

use crate::raft::{Configuration, Entry, Event, LogIndex, Node, NodeId, Payload, Rule};
use crate::sim::RecordKind;

use super::ledgers::Ledgers;
use super::{Check, CheckResult, Invariant, Look, Write};

pub(super) struct ConfigSafety;

/// The configurations in each replica's log.
#[derive(Clone, Debug, Default)]
pub(super) struct InLogs {
    /// In log order for each replica.
    entries: Vec<(NodeId, LogIndex, Configuration)>,
    /// Whether this event changed the configurations of the replica at work.
    changed: bool,
}

impl Check for ConfigSafety {
    #[inline]
    fn wrote(ledgers: &mut Ledgers, look: &Look<'_>, &Write { index, entry, .. }: &Write<'_>) -> CheckResult {
        ledgers.configurations.note(look.node, index, entry);
        Ok(())
    }

    /// Keeps the list in step with truncated, replaced and reloaded logs.
    #[inline]
    fn happened(ledgers: &mut Ledgers, look: &Look<'_>, kind: &RecordKind) -> CheckResult {
        let in_logs = &mut ledgers.configurations;
        match *kind {
            RecordKind::Node(Event::Truncated { from, .. }) => in_logs.forget(look.node, from),
            // A restart loses entries that were not durable, and may bring back entries that they had overwritten.
            RecordKind::Restarted { .. } | RecordKind::Node(Event::Installed { .. }) => {
                in_logs.read_again(look);
            }
            _ => {}
        }
        Ok(())
    }

    /// Checked at the end of an event, and only if it changed the configurations.
    #[inline]
    fn changed(ledgers: &mut Ledgers, look: &Look<'_>) -> CheckResult {
        if !std::mem::take(&mut ledgers.configurations.changed) {
            return Ok(());
        }
        let Some(node) = look.replica.node() else { return Ok(()) };
        one_at_a_time(ledgers, look)?;
        last_in_force(ledgers, look, node)
    }
}

impl InLogs {
    #[inline]
    fn note(&mut self, node: NodeId, index: LogIndex, entry: &Entry) {
        if let Payload::Internal(Some(configuration)) = &entry.payload {
            self.entries.push((node, index, **configuration));
            self.changed = true;
        }
    }

    /// Starts with the configuration in the snapshot, if there is one.
    fn read_again(&mut self, look: &Look<'_>) {
        self.forget(look.node, LogIndex::ZERO);
        let log = look.replica.log();
        if let Some(snapshot) = log.snapshot() {
            self.entries.push((look.node, snapshot.last_index, snapshot.configuration));
            self.changed = true;
        }
        let first = log.base().next();
        for (index, entry) in (first.0..).map(LogIndex).zip(log.from(first)) {
            self.note(look.node, index, entry);
        }
    }

    fn forget(&mut self, node: NodeId, from: LogIndex) {
        let before = self.entries.len();
        self.entries.retain(|&(holder, index, _)| holder != node || index < from);
        if self.entries.len() < before {
            self.changed = true;
        }
    }

    fn of(&self, node: NodeId) -> impl Iterator<Item = (LogIndex, Configuration)> {
        let of_it = self.entries.iter().filter(move |&&(holder, ..)| holder == node);
        of_it.map(|&(_, index, configuration)| (index, configuration))
    }
}

fn one_at_a_time(ledgers: &Ledgers, look: &Look<'_>) -> CheckResult {
    let committed = ledgers.committed.last();
    let mut open = ledgers.configurations.of(look.node).filter(|&(index, _)| index > committed);
    let (Some((first, _)), Some((second, _))) = (open.next(), open.next()) else { return Ok(()) };
    look.broken(Invariant::ConfigSafety, Some(second), move || {
        format!("{} holds configurations {first} and {second}, neither of them committed", look.node)
    })
}

fn last_in_force(ledgers: &Ledgers, look: &Look<'_>, node: &Node) -> CheckResult {
    let last = ledgers.configurations.of(look.node).last();
    let replica_config = look.cluster.replica_config();
    let initial = match look.replica.invitation {
        Some(_) => Configuration::default(),
        None => replica_config.roster.configuration_of(look.node),
    };
    let (index, configuration) = last.unwrap_or((LogIndex::ZERO, initial));
    if node.configuration() == configuration || !replica_config.rules.on(Rule::ConfigInForceFromAppend) {
        return Ok(());
    }
    look.broken(Invariant::ConfigSafety, Some(index), move || {
        format!("{} does not use configuration {index}, the last in its log", look.node)
    })
}
