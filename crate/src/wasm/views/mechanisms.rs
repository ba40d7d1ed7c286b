//! The facts from which the stage draws Raft's mechanisms. `web/src/engine/protocol/mechanisms.ts` documents each field.
//!
//! Most are read from the cluster when a frame is made. What the cluster no longer knows by then, such as why a vote
//! was denied, is kept in [`Recent`]. That is part of every saved moment, so going back shows the same facts.

use serde::Serialize;
use tsify::Tsify;

use crate::explain::words::label;
use crate::kv::{Op, Text};
use crate::raft::{Event, LogIndex, Node, NodeId, NodeSet, ReadWay, Role};
use crate::sim::{Address, Cluster, Record, RecordKind, Replica};
use crate::wasm::bridge::packed::time;
use crate::wasm::run::simulation::RunMoment;

use super::clients::ClientView;
use super::quorums::{DenialView, Denials, LeaderView, TallyView};
use super::repairs::{RepairView, Repairs};
use super::stores::lacking_key;
pub(in crate::wasm) use super::values::LabelView;
use super::values::{StoreView, recent_keys};

/// The events of the current elections, repairs and restarts.
#[derive(Clone, Default)]
pub(in crate::wasm) struct Recent {
    denials: Denials,
    repairs: Repairs,
    /// The replicas whose last leadership overlapped with one of a later term.
    pub replaced: NodeSet,
    /// By replica: how much of the log that it restarted with had once been applied to its store.
    applied_before: Vec<LogIndex>,
    /// Whether a request has asked to store an empty value. The workload never does.
    pub(super) has_empty_writes: bool,
}

impl Recent {
    /// Takes in a record. The cluster is as its event left it.
    #[inline]
    pub(in crate::wasm) fn see(&mut self, record: &Record, cluster: &Cluster) {
        let Some(Address::Replica(replica)) = record.subject else { return };
        if let RecordKind::Restarted { last, .. } = record.kind {
            self.note_restart(replica, last, cluster);
        }

        let RecordKind::Node(event) = &record.kind else { return };
        // Nearly all records of a busy run end here.
        match event {
            Event::Committed { .. } => return,
            Event::Appended { .. } if !self.repairs.is_open(replica) => return,
            Event::BecameLeader { .. } => self.note_election(replica, cluster),
            _ => {}
        }
        self.denials.see(replica, event, cluster);
        self.repairs.see(replica, event, cluster);
    }

    /// Takes in the request that an action has made.
    pub(in crate::wasm) fn note_request(&mut self, op: &Op) {
        if let Op::Put { value, .. } | Op::CompareAndSet { value, .. } = op {
            self.has_empty_writes |= value.is_empty();
        }
    }

    #[cold]
    fn note_restart(&mut self, id: NodeId, last: LogIndex, cluster: &Cluster) {
        let Some(replica) = cluster.replica(id) else { return };
        self.applied_before.resize(cluster.replicas().len(), LogIndex::ZERO);

        // It may have crashed again while it was rebuilding. A wiped disk has no log to rebuild from.
        let applied = &mut self.applied_before[id.index()];
        *applied = replica.commit_at_crash().max(*applied).min(last);
    }

    /// Whether a replica has restarted, and has yet to apply entries that its store had before.
    pub(super) fn is_rebuilding(&self, replica: &Replica) -> bool {
        let before = self.applied_before.get(replica.id().index());
        before.is_some_and(|&before| replica.applied() < before.min(replica.log().last_index()))
    }

    #[cold]
    fn note_election(&mut self, winner: NodeId, cluster: &Cluster) {
        self.replaced = self.replaced.without(NodeSet::only(winner));

        let newest_term = cluster.newest_leader().map(Node::term);
        for node in cluster.replicas().iter().filter_map(Replica::node) {
            if node.role() == Role::Leader && Some(node.term()) < newest_term {
                self.replaced.insert(node.id());
            }
        }
    }
}

/// When a leader's lease ends.
#[derive(Serialize, Tsify)]
pub struct LeaseView {
    replica: f64,
    until: f64,
}

/// Everything that the stage draws beside replicas and on the logs.
#[derive(Default, Serialize, Tsify)]
pub struct MechanismsView {
    keys: Vec<String>,
    stores: Vec<StoreView>,
    clients: Vec<ClientView>,
    leases: Vec<LeaseView>,
    tallies: Vec<TallyView>,
    denials: Vec<DenialView>,
    repairs: Vec<RepairView>,
    leaders: Vec<LeaderView>,
    voters: Vec<f64>,
}

impl MechanismsView {
    pub(in crate::wasm) fn new(moment: &RunMoment) -> Self {
        let RunMoment { cluster, recent, .. } = moment;
        let lacking = lacking_keys(cluster);
        let mut keys = recent_keys(cluster);
        for key in lacking.iter().flatten() {
            if !keys.contains(&key) {
                keys.push(key);
            }
        }

        let mut view = Self { clients: ClientView::all(moment), ..Self::default() };
        for (replica, lacks) in cluster.replicas().iter().zip(&lacking) {
            let configuration = replica.node().map_or_default(Node::configuration);
            view.voters.push(configuration.voters.0.into());
            view.voters.push(configuration.outgoing.0.into());
            let Some(node) = replica.node() else { continue };
            if !keys.is_empty() {
                view.stores.push(StoreView::new(replica, &keys, lacks.as_ref(), moment));
            }
            match node.role() {
                Role::Candidate | Role::PreCandidate => {
                    view.tallies.push(TallyView::new(node, cluster));
                    recent.denials.show(node, &mut view.denials);
                }
                Role::Leader => {
                    view.leaders.push(LeaderView::new(node, cluster));
                    if let Some(until) = node.lease_until()
                        && cluster.replica_config().settings.reads == ReadWay::Lease
                    {
                        let until = time(replica.time_of(until));
                        view.leases.push(LeaseView { replica: node.id().0.into(), until });
                    }
                }
                Role::Follower => {}
            }
            if let Some(repair) = recent.repairs.show(node, cluster) {
                view.repairs.push(repair);
            }
        }
        for key in keys {
            view.keys.push(label(key));
        }
        view
    }
}

/// For each replica that is up, the latest write that its store lacks.
fn lacking_keys(cluster: &Cluster) -> Vec<Option<Text>> {
    let is_up = |replica: &&Replica| replica.node().is_some();
    let newest = cluster.replicas().iter().filter(is_up).max_by_key(|replica| replica.applied());

    cluster.replicas().iter().map(|replica| lacking_key(Some(replica).filter(is_up)?, newest?)).collect()
}
