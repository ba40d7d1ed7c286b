//! The longer effects of actions. `action.rs` declares which action has which.

use crate::raft::{Micros, NodeId, NodeSet};

use super::action::{Action, CourseEvent, Handling, Link, MessageId, Order};
use super::cluster::Cluster;
use super::envelope::Outcome;
use super::operator::Ask;
use super::post::Slot;
use super::replica::Replica;
use crate::grader::FaultTarget;
use crate::scenario::{Scripted, write_action};
use crate::trace::record::{Handled, Record, What};

/// An action's command for a message in flight. Only the driver can run it, because it holds the queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QueueCommand {
    /// The message.
    pub message: MessageId,
    /// What to do with it.
    pub handling: Handling,
}

impl QueueCommand {
    /// What the queue must do for an action on a message.
    pub(super) const fn of(action: &Action) -> Option<Self> {
        if let Action::Message(message, handling) = *action { Some(Self { message, handling }) } else { None }
    }
}

impl Cluster {
    /// Carries out an action. If it concerns a message in flight, returns what the driver has to do.
    pub fn act(&mut self, action: &Action, now: Micros) -> Option<QueueCommand> {
        self.begin(now);
        self.post.hash.mix(now.0);
        action.perform(self)
    }

    /// Like [`Cluster::act`], for an action of any kind. `now` may be later than the action's own time.
    pub fn perform(&mut self, scripted: &Scripted, now: Micros) -> Option<QueueCommand> {
        match *scripted {
            Scripted::Base(ref timed) => return self.act(&timed.action, now),
            Scripted::Host { replica, fault, .. } => self.strike(replica, fault, now),
        }
        None
    }

    /// Passes on an action that only a leader can carry out.
    #[cold]
    #[inline(never)]
    pub(super) fn order(&mut self, action: &Action) {
        if let &Action::Transfer(to) = action {
            return self.give(Order::HandOver(to));
        }
        // Configurations are in entries, which the hash does not cover otherwise.
        self.post.hash.mix_bytes(write_action(action).as_bytes());
        match *action {
            Action::Change(change) => self.give(Order::Change(change)),
            Action::Ask { whom, order } => self.pass_on(Ask { whom, order, named: true }),
            _ => unreachable!("only orders are declared with this effect"),
        }
    }

    /// Sets all running election timers: to expire together, or one after the other.
    #[inline(never)]
    pub(super) fn set_timers(&mut self, aligned: bool) {
        let settings = &self.blueprint.settings;
        let (least, most) = (settings.election_timeout_least.0, settings.election_timeout_most.0);
        let waiting: Vec<NodeId> =
            self.replicas.iter().filter(|replica| replica.awaits_election()).map(Replica::id).collect();
        let steps = (waiting.len() as u64).saturating_sub(1).max(1);
        for (nth, &id) in (0..).zip(&waiting) {
            let later = if aligned { 0 } else { most.saturating_sub(least) * nth / steps };
            let due = self.now.after(Micros(least)).after(Micros(later));
            // The user sets the timer, not the replica, so no replica is at work.
            self.replicas[id.index()].set_election_due(due);
            self.refresh_deadline(id);
        }
        self.tell(None, What::TimersSet { aligned });
    }

    #[inline(never)]
    pub(super) fn set_cuts(&mut self, links: &[Link], cut: bool) {
        let mut changed = Vec::new();
        for &link in links {
            if self.post.network.is_cut(link) != cut {
                self.post.network.set_cut(link, cut);
                changed.push(link);
            }
        }
        if let Some(side) = self.cut_off_by(&changed).filter(|_| cut) {
            return self.tell(None, What::CutOff { side });
        }
        // Both directions of a link make one record.
        for &(from, to) in &changed {
            let both_ways = changed.contains(&(to, from));
            if !both_ways || from < to {
                self.tell(None, What::Link { from, to, cut, both_ways });
            }
        }
    }

    /// If these are all the links between a set of replicas and the rest: the smaller side.
    fn cut_off_by(&self, links: &[Link]) -> Option<NodeSet> {
        let &(one, _) = links.first()?;
        let beyond: NodeSet = links.iter().filter(|&&(from, _)| from == one).map(|&(_, to)| to).collect();
        let side = self.blueprint.roster.replicas.without(beyond);
        let crosses = |&(from, to): &Link| side.contains(from) != side.contains(to);
        let all = links.len() == 2 * side.len() * beyond.len() && links.iter().all(crosses);
        all.then_some(if side.len() <= beyond.len() { side } else { beyond })
    }

    #[inline(never)]
    pub(super) fn heal_all(&mut self) {
        self.post.network.heal_all();
        self.tell(None, What::HealedAll);
    }

    /// Cuts all links between a set of replicas and the rest. Links within either side stay as they are.
    #[inline(never)]
    pub(super) fn isolate(&mut self, set: NodeSet) {
        let all = self.blueprint.roster.replicas;
        self.post.network.cut_off(set, all);
        let rest = all.without(set);
        let side = if set.len() <= rest.len() { set } else { rest };
        // A single replica has no one to be cut off from.
        if !side.is_empty() {
            self.tell(None, What::CutOff { side });
        }
    }

    #[inline(never)]
    pub(super) fn partition(&mut self, groups: &[Vec<NodeId>]) {
        self.post.network.partition(groups, self.blueprint.roster.replicas);
        let cuts = self.replicas.iter().map(|replica| self.post.network.cuts_from(replica.id()));
        self.partitions.push((self.now, cuts.collect()));

        // All groups but the largest count as cut off.
        let greatest = groups.iter().max_by_key(|group| group.len());
        for group in groups.iter().filter(|&group| Some(group) != greatest) {
            self.tell(None, What::CutOff { side: group.iter().copied().collect() });
        }
    }

    /// The times of the partitions that left this link open. Records do not show that: a partition heals the links
    /// within each group, and does not touch a replica that is in none.
    #[doc(hidden)]
    pub fn partitions_sparing(&self, (from, to): Link) -> impl Iterator<Item = Micros> {
        self.partitions.iter().filter(move |(_, cuts)| !cuts[from.index()].contains(to)).map(|&(at, _)| at)
    }

    #[inline(never)]
    pub(super) fn course_event(&mut self, event: CourseEvent) {
        let living: NodeSet =
            self.replicas.iter().filter(|replica| replica.node().is_some()).map(Replica::id).collect();
        let all = self.blueprint.roster.replicas;
        let Some(fault) = self.post.grader.fault_of(event, living, all) else { return };
        match fault.strikes {
            FaultTarget::Down(id) => self.at(id, Replica::crash),
            FaultTarget::Apart(set) => {
                self.post.network.heal_all();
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
        if let Some(envelope) = self.post.take(slot) {
            self.post.hash.mix(envelope.id.0 << 3 | Outcome::Dropped as u64);
            self.tell_end(&envelope, Outcome::Dropped);
        }
    }

    /// The user duplicates a message in flight. The copy arrives with the original.
    pub fn duplicate_message(&mut self, slot: Slot) {
        self.tell_handled(slot, Handled::Duplicated);
        self.post.duplicate(slot);
    }

    /// The user reschedules a message in flight: to now, or by `by` microseconds. The message can no longer get lost.
    /// Returns its new time of arrival.
    pub fn reschedule_message(&mut self, slot: Slot, by: Option<i64>) -> Micros {
        let how = if by.is_some() { Handled::Delayed } else { Handled::Delivered };
        self.tell_handled(slot, how);
        let arrives = self.post.envelope(slot).map_or(self.now, |envelope| envelope.arrives);
        let time = by.map_or(self.now, |by| Micros(arrives.0.saturating_add_signed(by)).max(self.now));
        self.post.arrive_at(slot, time);
        time
    }

    /// An action named a message that is no longer in flight.
    pub fn message_gone(&mut self, id: MessageId) {
        let (at, message) = (self.now, Some(id));
        self.records.push(Record { at, subject: None, what: What::MessageGone, message });
    }

    fn tell_handled(&mut self, slot: Slot, how: Handled) {
        let Some(envelope) = self.post.envelope(slot) else { return };
        let what = What::Handled { to: envelope.to, kind: envelope.body.kind(), how };
        let (subject, message) = (Some(envelope.from), Some(envelope.id));
        self.records.push(Record { at: self.now, subject, what, message });
    }
}
