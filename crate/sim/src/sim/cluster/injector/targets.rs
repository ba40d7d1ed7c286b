//! Chooses the replicas that faults hit, and the ones that take over the leadership.

use crate::raft::{Micros, Node, NodeId, NodeSet};
use crate::scenario::{Action, FaultKind, FaultTarget, Link, Site};
use crate::sim::cluster::Cluster;
use crate::sim::cluster::notice::NoticeKind;
use crate::sim::replica::Replica;

/// With PreVote, an election takes two round trips. Each of these messages may wait for a disk.
const MESSAGES_IN_ELECTION: u64 = 4;

impl Cluster {
    pub(super) fn replicas_up(&self) -> NodeSet {
        self.replicas.iter().filter_map(Replica::node).map(Node::id).collect()
    }

    pub(super) fn is_newest_leader(&self, id: NodeId) -> bool {
        self.newest_leader().is_some_and(|leader| leader.id() == id)
    }

    /// Chooses a replica for a fault, and records the choice, or that there was none.
    pub(super) fn choose(&mut self, kind: FaultKind, target: FaultTarget, except: NodeSet) -> Option<NodeId> {
        let leader: NodeSet = self.newest_leader().map(Node::id).into_iter().collect();
        let with_role = match target {
            FaultTarget::Leader => leader,
            FaultTarget::Follower => self.prefer_healthy(self.voters_up().without(leader).without(except)),
            FaultTarget::Any => self.newest_configuration().members(),
            FaultTarget::Replica(id) => NodeSet::only(id),
        };

        let chosen = with_role.within(self.replicas_up()).without(except).drawn(&mut self.injector.random);
        self.record_notice(match chosen {
            Some(replica) => NoticeKind::Hit { kind, target, replica },
            None => NoticeKind::Missed { kind, target },
        });
        chosen
    }

    /// Chooses two different replicas as the ends of a link.
    pub(super) fn choose_link(&mut self, mut ends: [FaultTarget; 2]) -> Option<Link> {
        // A random choice comes last, so that it cannot take the only replica that fits the other end.
        if matches!(ends[0], FaultTarget::Follower | FaultTarget::Any) {
            ends.reverse();
        }

        let one = self.choose(FaultKind::Cut, ends[0], NodeSet::default())?;
        let other = self.choose(FaultKind::Cut, ends[1], NodeSet::only(one))?;
        Some((one, other))
    }

    pub(super) fn voters_up(&self) -> NodeSet {
        self.newest_configuration().all_voters().within(self.replicas_up())
    }

    /// The candidates that are neither paused nor isolated, or all if there are no such.
    fn prefer_healthy(&self, candidates: NodeSet) -> NodeSet {
        let is_healthy = |&id: &NodeId| {
            let others = self.replica_config.roster.replicas.without(NodeSet::only(id));
            let reached = others.without(self.transport.network.cuts_from(id));
            !reached.is_empty() && !self.replicas[id.index()].is_paused()
        };

        let healthy: NodeSet = candidates.iter().filter(is_healthy).collect();
        if healthy.is_empty() { candidates } else { healthy }
    }

    /// The first of the candidates that have the most up-to-date log (§5.4.1).
    pub(super) fn best_successor(&self, candidates: NodeSet) -> Option<NodeId> {
        self.prefer_healthy(candidates).iter().min_by_key(|id| {
            let log = self.replicas[id.index()].log();
            std::cmp::Reverse((log.last_term(), log.last_index()))
        })
    }

    /// Has a voter at a site take over: by a transfer, or by an election if nobody leads.
    pub(in crate::sim) fn move_leader(&mut self, site: &Site) {
        let candidates = self.layout().replicas_at(site, self.voters_up());
        let Some(successor) = self.best_successor(candidates) else {
            self.record_no_effect(&format!("no voter is up at {site}"));
            return;
        };

        match self.newest_leader().map(Node::id) {
            Some(leader) if candidates.contains(leader) => {
                self.record_no_effect(&format!("{leader} already leads"));
            }
            Some(_) => self.operate(&Action::Transfer(successor)),
            None => {
                self.postpone_rivals(successor);
                self.with_replica(successor, Replica::time_out);
            }
        }
    }

    /// Extends the other replicas' timers by the length of an election, so that even a distant candidate comes first.
    fn postpone_rivals(&mut self, candidate: NodeId) {
        let rivals = self.replica_config.roster.replicas.without(NodeSet::only(candidate));
        let delay_to = |id: NodeId| {
            let (_, latency) = self.latency_between(candidate.into(), id.into(), self.now);
            latency.after(self.replica_config.sync_at(id).max(self.replica_config.sync_at(candidate)))
        };
        let slowest = rivals.iter().map(delay_to).max().unwrap_or_default();

        for id in rivals.iter() {
            let replica = &mut self.replicas[id.index()];
            let Some(timer) = replica.node().and_then(Node::timer) else { continue };
            if replica.is_paused() {
                continue;
            }

            replica
                .set_election_due(replica.time_of(timer.due).after(Micros(slowest.0 * MESSAGES_IN_ELECTION)));
            self.refresh_deadline(id);
        }
    }
}
