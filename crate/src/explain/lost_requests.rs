//! Finds out whether a request without an answer can still get one.

use crate::sim::{Body, ClientOperation, Cluster, Envelope, RequestId};

/// Whether a request that was sent is neither at its replica nor on its way, and no answer is.
pub(super) fn is_lost(cluster: &Cluster, operation: &ClientOperation) -> bool {
    let Some((request, to)) = operation.last_request() else { return false };
    let is_held = cluster.replica(to).is_some_and(|replica| replica.waits_for(request).is_some());

    !is_held && !operation.is_held_back() && in_flight(cluster, request).is_none()
}

/// Whether a request for one replica is lost. Its client never sends it again.
pub(super) fn is_lost_for_good(cluster: &Cluster, operation: &ClientOperation) -> bool {
    let is_retried = |(request, _)| cluster.clients().asks_again_at(request).is_some();
    !operation.asks_again()
        && !operation.last_request().is_some_and(is_retried)
        && is_lost(cluster, operation)
}

/// The message that carries a request or its answer.
pub(super) fn in_flight(cluster: &Cluster, request: RequestId) -> Option<&Envelope> {
    cluster.transport().in_flight().find(|envelope| {
        matches!(envelope.body, Body::Request { id, .. } | Body::Answer { id, .. } if id == request)
    })
}
