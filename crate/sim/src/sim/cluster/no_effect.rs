//! Says why an action had no effect. A test must not pass because its fault never happened, so `Cluster` asks this after
//! each action, in Rust and in JavaScript.

use crate::raft::{Event, LogIndex, NodeId, Role};
use crate::scenario::{Action, ClusterAction, Cs3700Event, FaultKind, HostFault, OperatorRequest};
use crate::sim::replica::Replica;
use crate::trace::narrate::describe;
use crate::trace::record::{Record, RecordKind};

use super::Cluster;

#[doc(hidden)]
impl Cluster {
    /// Why the action of the last event had no effect, if it had none. `records` are those of that event.
    ///
    /// An action that only makes sure of a state counts as done, such as the crash of a replica that is down. So does a
    /// fault that can still hit later.
    #[must_use]
    pub fn why_no_effect(&self, action: &Action, records: &[Record]) -> Option<String> {
        let must_hit = match *action {
            Action::Host(_, HostFault::Resume) => return None,
            Action::Host(id, HostFault::Pause) if self.replicas[id.index()].is_paused() => return None,
            Action::Cluster(ClusterAction::Fault(fault))
                if fault.every.is_none() && fault.within.is_none() =>
            {
                // A pause of a replica that is paused already has a record which reads like a refusal.
                if fault.kind == FaultKind::Pause && self.has_fault_hit(self.faults_started()) {
                    return None;
                }
                true
            }
            _ => false,
        };

        match records.iter().find(|record| self.is_refusal(record, must_hit)) {
            Some(record) => Some(describe(record, self)),
            None => {
                self.unrecorded_reason(action, records).map(|reason| format!("Nothing changes: {reason}"))
            }
        }
    }

    fn unrecorded_reason(&self, action: &Action, records: &[Record]) -> Option<String> {
        let has = |is_effect: fn(&RecordKind) -> bool| records.iter().any(|record| is_effect(&record.kind));

        match *action {
            Action::Restart(id) if records.is_empty() => {
                Some(format!("{id} is up, and the action `restart` only starts a crashed replica"))
            }
            Action::Restart(id) if self.is_down(id) => {
                let damage = self.replicas[id.index()].damage()?.text();
                Some(format!(
                    "{id} refuses to start: {damage}. To replace its disk, remove it from the members, use the action \
                     `rejoin`, and add it again"
                ))
            }
            Action::TimeOut(id) => self.why_no_election(id, records),
            Action::Compact(id) if !has(|kind| matches!(kind, RecordKind::Node(Event::Compacted { .. }))) => {
                // A replica that has just taken a snapshot by itself has the state that the action asks for.
                let has_snapshot = self.replicas[id.index()].log().snapshot_index() > LogIndex::ZERO;
                let has_no_entry =
                    (!has_snapshot).then(|| format!("{id} has applied no entry that it could compact"));
                self.why_not_running(id).or(has_no_entry)
            }
            Action::Transfer(id) | Action::Ask { request: OperatorRequest::Transfer(id), .. } => {
                self.why_not_running(id).map(|reason| format!("{reason}, so it cannot take over"))
            }
            Action::AlignTimers | Action::SpreadTimers
                if !self.replicas.iter().any(Replica::awaits_election) =>
            {
                Some("no election timer is running".into())
            }
            Action::Cut(ref links) if links.is_empty() => Some("it names no link".into()),
            Action::Isolate(_) | Action::Cs3700(Cs3700Event::PartEasy | Cs3700Event::PartHard)
                if !has(|kind| matches!(kind, RecordKind::CutOff { .. })) =>
            {
                Some("the cluster has too few replicas to cut one off".into())
            }
            Action::Cs3700(Cs3700Event::KillLeader)
                if !has(|kind| matches!(kind, RecordKind::Crashed { .. })) =>
            {
                Some("the course's grader knows of no leader that is up".into())
            }
            Action::Cs3700(Cs3700Event::KillNonLeader)
                if !has(|kind| matches!(kind, RecordKind::Crashed { .. })) =>
            {
                Some("no other replica is up".into())
            }
            Action::Cluster(ClusterAction::Link(ref link)) => self.why_loss_hits_nothing(link),
            Action::Cluster(ClusterAction::CrashRegion(ref name)) if self.replicas_in(name).is_empty() => {
                Some(format!("the region {name} has no replica"))
            }
            _ => None,
        }
    }

    fn why_no_election(&self, id: NodeId, records: &[Record]) -> Option<String> {
        if let Some(reason) = self.why_not_running(id) {
            return Some(reason);
        }
        let node = self.replicas[id.index()].node()?;

        // Its own record comes first. A replica that is alone wins at once, which leaves more.
        if node.role() == Role::Leader && records.len() == 1 {
            return Some(format!("{id} leads, and a leader has no election timer"));
        }
        if !node.can_campaign() {
            return Some(format!("{id} is not a voter, so it starts no election"));
        }

        let is_promised =
            |record: &&Record| matches!(record.kind, RecordKind::Node(Event::VoteRefused { .. }));
        records
            .iter()
            .find(is_promised)
            .map(|_| format!("a leader's lease keeps {id} from starting an election"))
    }

    fn why_not_running(&self, id: NodeId) -> Option<String> {
        if self.is_down(id) {
            return Some(format!("{id} is down"));
        }
        self.replicas[id.index()].is_paused().then(|| format!("{id} is paused"))
    }

    fn is_down(&self, id: NodeId) -> bool {
        self.replicas[id.index()].node().is_none()
    }
}
