//! What the waiting requests need besides a majority. A client that retries finds any leader that it can reach. One that
//! does not retry depends on the replica that has its request.

use crate::explain::lost_requests::{in_flight, is_lost};
use crate::raft::{Log, LogIndex, Micros, NodeId, NodeSet};
use crate::sim::{Body, ClientId, ClientOperation, Cluster, Inbox, Wait};

use super::diagnosis::Diagnosis;

/// A client whose request may get no answer, although a majority is back.
#[derive(Clone, Copy)]
pub(crate) enum Unanswered {
    /// Every waiting request is lost.
    Lost(ClientId),
    /// Other requests can still be answered.
    OneLost(ClientId),
    Doubtful(ClientId),
}

#[derive(Default)]
pub(crate) struct Waiting {
    /// The replicas that a waiting client cannot reach.
    pub cut_off: NodeSet,
    /// The replicas that have a request which will not be retried.
    holders: NodeSet,
    /// Those requests' clients, each with its request's entry if there is one.
    held: Vec<(ClientId, Option<LogIndex>)>,
    /// For each client whose new request gets only one try: whom it believes to lead.
    beliefs: Vec<Option<NodeId>>,
    /// The leaders to which followers may redirect the requests that they have yet to read.
    redirects: Vec<Option<NodeId>>,
    lost: Option<ClientId>,
    is_all_lost: bool,
}

impl Waiting {
    /// Looks at the newest request, and at each client's oldest one.
    pub(crate) fn new(diagnosis: &Diagnosis<'_>) -> Self {
        let cluster = diagnosis.case.cluster;
        let history = cluster.clients().history();
        let newest = history.len().checked_sub(1).and_then(|last| history.get(last));
        let oldest = diagnosis.oldest_requests().map(|(_, operation)| operation);

        let mut waiting = Self::default();
        for operation in oldest.chain(newest).filter(|operation| operation.is_awaited()) {
            waiting.add(cluster, operation);
        }

        waiting.is_all_lost = waiting.lost.is_some() && are_all_lost(cluster);
        waiting
    }

    fn add(&mut self, cluster: &Cluster, operation: &ClientOperation) {
        let (client, clients) = (operation.client, cluster.clients());
        let is_separated = |id: &NodeId| cluster.transport().network.separates(client.into(), (*id).into());
        let everyone = cluster.replica_config().roster.replicas;
        self.cut_off = self.cut_off.with(everyone.iter().filter(is_separated).collect());

        // A client always retries to open its session.
        let Some((request, to)) = operation.last_request() else { return };
        if clients.asks_again_at(request).is_some() || operation.is_held_back() {
            return;
        }

        let Some(replica) = cluster.replica(to) else { return };
        if let Some(wait) = replica.waits_for(request) {
            let entry = if let Wait::Entry { index, .. } = wait { Some(index) } else { None };
            self.holders.insert(to);
            self.held.push((client, entry));
            return;
        }

        let (Some(message), Some(node)) = (in_flight(cluster, request), replica.node()) else {
            self.lost = Some(client);
            if clients.retry() == Micros::ZERO {
                self.beliefs.push(clients.beliefs().leader(client));
            }
            return;
        };

        if matches!(message.body, Body::Request { .. }) {
            let entry = (node.leader() == Some(to)).then(|| node.log().last_index().next());
            self.holders.insert(to);
            self.held.push((client, entry));
        }
        // A follower redirects the client.
        if let Some(leader) = node.leader().filter(|&leader| leader != to && operation.asks_again()) {
            self.redirects.push(Some(leader));
        }
    }

    /// The replicas that must hear from the leader, if those in `up` are up.
    pub(crate) fn asked(&self, up: NodeSet) -> NodeSet {
        self.holders.with(receivers(&self.beliefs, up))
    }

    /// The replicas at which a request may end up, depending on timing and chance.
    pub(crate) fn maybe_asked(&self, up: NodeSet) -> NodeSet {
        receivers(&self.redirects, up)
    }

    /// `logs` are those of the replicas that may come to lead.
    pub(crate) fn unanswered(&self, logs: &[&Log], has_no_op: bool) -> Option<Unanswered> {
        if let Some(client) = self.lost {
            return Some(if self.is_all_lost {
                Unanswered::Lost(client)
            } else {
                Unanswered::OneLost(client)
            });
        }

        // An old leader answers when it applies an entry at the request's index. A new leader adds only its no-op, and
        // its snapshot does not say what was at that index.
        let is_decided = |index: LogIndex| {
            has_no_op && logs.iter().all(|log| log.base() < index && index <= log.last_index().next())
        };
        let doubtful = self.held.iter().find(|(_, entry)| !entry.is_none_or(is_decided));
        doubtful.map(|&(client, _)| Unanswered::Doubtful(client))
    }
}

/// Whom clients ask if they believe in these leaders. A client that knows no living leader asks a random replica.
fn receivers(leaders: &[Option<NodeId>], up: NodeSet) -> NodeSet {
    let mut receivers = NodeSet::default();
    for leader in leaders {
        receivers = receivers.with(leader.filter(|&id| up.contains(id)).map_or(up, NodeSet::only));
    }
    receivers
}

/// Whether a request is on its way, and slow because of a fault.
pub(super) fn is_delayed_now(cluster: &Cluster, operation: &ClientOperation) -> bool {
    operation.is_delayed() && !operation.has_timed_out() && !is_lost(cluster, operation)
}

/// Whether no waiting request of any client can be answered.
fn are_all_lost(cluster: &Cluster) -> bool {
    let clients = cluster.clients();
    let is_retried = |operation: &ClientOperation| {
        operation.last_request().is_some_and(|(request, _)| clients.asks_again_at(request).is_some())
    };

    let inboxes = (0..clients.count() as u8).filter_map(|client| clients.inbox(ClientId(client)));
    let mut open = inboxes.flat_map(Inbox::open).filter_map(|&index| clients.history().get(index));
    open.all(|operation| !is_retried(operation) && is_lost(cluster, operation))
}
