//! Carries out actions.

use crate::grader::FaultTarget;
use crate::raft::{Micros, NodeId, NodeSet};
use crate::scenario::{Action, Cs3700Event, Handling, Link, MessageId};
use crate::sim::network::envelope::MessageOutcome;
use crate::sim::network::transport::Slot;
use crate::sim::replica::Replica;
use crate::trace::record::{Handled, Record, RecordKind};

use super::Cluster;

/// An action's command for a message in flight. Only the driver can run it, because it holds the queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QueueCommand {
    /// The message.
    pub message: MessageId,
    /// What to do with it.
    pub handling: Handling,
}

#[doc(hidden)]
impl Cluster {
    /// Carries out an action. If it concerns a message in flight, returns what the driver has to do.
    pub fn act(&mut self, action: &Action, now: Micros) -> Option<QueueCommand> {
        self.begin(now);
        self.transport.hash.mix(now.0);

        if self.injector.deadline() != Micros::NEVER {
            self.keep_effect_of(action);
        }

        match action {
            Action::Crash(id) => self.with_replica(*id, Replica::crash),
            Action::CrashTorn(id) => self.with_replica(*id, Replica::crash_torn),
            Action::Restart(id) => self.restart(*id),
            Action::TimeOut(id) => self.with_replica(*id, Replica::time_out),
            Action::Compact(id) => self.with_replica(*id, Replica::compact),
            Action::AlignTimers => self.set_timers(true),
            Action::SpreadTimers => self.set_timers(false),
            Action::Isolate(id) => self.isolate(NodeSet::only(*id)),
            Action::Partition(groups) => self.partition(groups),
            Action::Cut(links) => self.set_cuts(links, true),
            Action::Heal(links) => self.set_cuts(links, false),
            Action::HealAll => self.heal_all(),
            Action::Request { client, to, op, way } => self.ask(*client, *to, op.clone(), *way),
            Action::Transfer(_) | Action::Change(_) | Action::Ask { .. } => self.operate(action),
            Action::Tune(change) => self.tune(change),
            Action::Cs3700(event) => self.cs3700_event(*event),
            Action::Host(id, fault) => self.inject_fault(*id, *fault),
            Action::Cluster(action) => self.perform_on_cluster(action),
            &Action::Message(message, handling) => return Some(QueueCommand { message, handling }),
        }
        None
    }

    /// Sets all running election timers: to expire together, or one after the other.
    #[inline(never)]
    pub(super) fn set_timers(&mut self, aligned: bool) {
        let min_timeout = self.replica_config.settings.election_timeout_least;
        let spread = self.replica_config.settings.election_timeout_most.0.saturating_sub(min_timeout.0);

        let waiting: Vec<NodeId> =
            self.replicas.iter().filter(|replica| replica.awaits_election()).map(Replica::id).collect();
        let gaps = (waiting.len() as u64).saturating_sub(1).max(1);

        for (nth, &id) in (0..).zip(&waiting) {
            let offset = if aligned { 0 } else { spread * nth / gaps };
            let due = self.now.after(min_timeout).after(Micros(offset));

            // The user sets the timer, so this does not count as an event of the replica.
            self.replicas[id.index()].set_election_due(due);
            self.refresh_deadline(id);
        }

        self.record(None, RecordKind::TimersSet { aligned });
    }

    /// Cuts or heals these directed links.
    #[inline(never)]
    pub(super) fn set_cuts(&mut self, links: &[Link], cut: bool) {
        let mut changed = Vec::new();
        for &link in links {
            if self.transport.network.is_cut(link) != cut {
                self.transport.network.set_cut(link, cut);
                changed.push(link);
            }
        }

        // Cuts that add up to a partition are recorded as one.
        if cut && let Some(side) = self.side_cut_off_by(&changed) {
            self.record(None, RecordKind::CutOff { side });
            return;
        }

        // Both directions of a link make one record.
        for &(from, to) in &changed {
            let both_ways = changed.contains(&(to, from));
            if !both_ways || from < to {
                self.record(None, RecordKind::Link { from, to, cut, both_ways });
            }
        }
    }

    /// The smaller side, if `links` are exactly the links between a set of replicas and the rest.
    fn side_cut_off_by(&self, links: &[Link]) -> Option<NodeSet> {
        // If so, the far side is whatever the first link's sender can no longer reach.
        let &(sender, _) = links.first()?;
        let far_side: NodeSet =
            links.iter().filter(|&&(from, _)| from == sender).map(|&(_, to)| to).collect();
        let near_side = self.replica_config.roster.replicas.without(far_side);

        let crosses = |&(from, to): &Link| near_side.contains(from) != near_side.contains(to);
        if links.len() != 2 * near_side.len() * far_side.len() || !links.iter().all(crosses) {
            return None;
        }

        Some(if near_side.len() <= far_side.len() { near_side } else { far_side })
    }

    #[inline(never)]
    pub(super) fn heal_all(&mut self) {
        self.heal_links_and_regions();
        self.record(None, RecordKind::HealedAll);
    }

    fn heal_links_and_regions(&mut self) {
        self.transport.network.heal_all();
        if self.layout().regions.iter().any(|region| region.is_isolated) {
            self.reconnect_regions();
        }
    }

    /// Cuts all links between a set of replicas and the rest. Links within either side stay as they are.
    #[inline(never)]
    pub(super) fn isolate(&mut self, set: NodeSet) {
        let all = self.replica_config.roster.replicas;
        self.transport.network.cut_off(set, all);

        let rest = all.without(set);
        let side = if set.len() <= rest.len() { set } else { rest };
        // In a cluster of one, there is nobody to be cut off from.
        if !side.is_empty() {
            self.record(None, RecordKind::CutOff { side });
        }
    }

    #[inline(never)]
    pub(super) fn partition(&mut self, groups: &[Vec<NodeId>]) {
        self.transport.network.partition(groups, self.replica_config.roster.replicas);
        let cuts = self.replicas.iter().map(|replica| self.transport.network.cuts_from(replica.id()));
        self.partitions.push((self.now, cuts.collect()));

        // All groups but the largest count as cut off.
        let largest = groups.iter().max_by_key(|group| group.len());
        for group in groups.iter().filter(|&group| Some(group) != largest) {
            self.record(None, RecordKind::CutOff { side: group.iter().copied().collect() });
        }
    }

    /// The times of the partitions that left this link open. Records do not show that: a partition heals the links
    /// within each group, and does not touch a replica that is in none.
    pub fn partitions_sparing(&self, (from, to): Link) -> impl Iterator<Item = Micros> {
        self.partitions.iter().filter(move |(_, cuts)| !cuts[from.index()].contains(to)).map(|&(at, _)| at)
    }

    /// Carries out an event from a CS 3700 test. The grader chooses whom it affects.
    #[inline(never)]
    pub(super) fn cs3700_event(&mut self, event: Cs3700Event) {
        let living: NodeSet =
            self.replicas.iter().filter(|replica| replica.node().is_some()).map(Replica::id).collect();
        let all = self.replica_config.roster.replicas;
        let Some(fault) = self.transport.grader.fault_of(event, living, all) else { return };

        match fault.strikes {
            FaultTarget::Down(id) => self.with_replica(id, Replica::crash),
            FaultTarget::Apart(set) => {
                self.heal_links_and_regions();
                self.isolate(set);
            }
            FaultTarget::Nobody => self.heal_all(),
        }

        if fault.resets_beliefs {
            self.clients.forget_leader();
        }
    }

    /// The user drops a message in flight.
    pub fn drop_message(&mut self, slot: Slot) {
        if let Some(envelope) = self.transport.take(slot) {
            self.transport.hash.mix(envelope.id.0 << 3 | MessageOutcome::Dropped as u64);
            self.record_end(&envelope, MessageOutcome::Dropped);
        }
    }

    /// The user duplicates a message in flight. The copy arrives with the original.
    pub fn duplicate_message(&mut self, slot: Slot) {
        self.record_handled(slot, Handled::Duplicated);
        self.transport.duplicate(slot);
    }

    /// The user reschedules a message in flight: to now, or by `by` microseconds. The message can no longer get lost.
    /// Returns its new time of arrival.
    pub fn reschedule_message(&mut self, slot: Slot, by: Option<i64>) -> Micros {
        let how = if by.is_some() { Handled::Delayed } else { Handled::Delivered };
        self.record_handled(slot, how);

        let arrives = self.transport.envelope(slot).map_or(self.now, |envelope| envelope.arrives);
        let time = match by {
            Some(by) => Micros(arrives.0.saturating_add_signed(by)).max(self.now),
            None => self.now,
        };
        self.transport.arrive_at(slot, time);
        time
    }

    /// An action named a message that is no longer in flight.
    pub fn message_gone(&mut self, id: MessageId) {
        self.records.push(Record {
            at: self.now,
            subject: None,
            kind: RecordKind::MessageGone,
            message: Some(id),
        });
    }

    fn record_handled(&mut self, slot: Slot, how: Handled) {
        let Some(envelope) = self.transport.envelope(slot) else { return };

        let kind = RecordKind::Handled { to: envelope.to, kind: envelope.body.kind(), how };
        self.records.push(Record {
            at: self.now,
            subject: Some(envelope.from),
            kind,
            message: Some(envelope.id),
        });
    }
}
