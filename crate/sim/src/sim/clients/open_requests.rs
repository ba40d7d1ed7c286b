//! The requests that clients have sent, and whose answers still matter.
//!
//! A long outage leaves many thousands of them, so no operation here may scan or shift the whole list each time.

use crate::raft::Micros;
use crate::sim::network::envelope::RequestId;

/// Sweeping a shorter list is not worth the time.
const MIN_SWEEP: usize = 16;

/// Maps request IDs to their operations in the history. `is_pending` says whether an operation still lacks its answer.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct OpenRequests {
    /// In the order of sending.
    requests: Vec<Request>,
    /// The length at which closed requests are swept out.
    sweep_at: usize,
}

#[derive(Clone, Copy, Debug)]
struct Request {
    id: RequestId,
    /// The history index of its operation. An answered request has `None` until the next sweep.
    index: Option<usize>,
    trip: Option<Trip>,
}

/// A request's way to its replica.
#[derive(Clone, Copy, Debug)]
pub(in crate::sim) struct Trip {
    pub sent: Micros,
    pub arrived: Micros,
}

impl OpenRequests {
    /// Adds the newest request, which is for the operation at `index` in the history.
    pub fn add(&mut self, id: RequestId, index: usize, is_pending: impl Fn(usize) -> bool) {
        if self.requests.len() >= self.sweep_at {
            self.requests.retain(|request| request.index.is_some_and(&is_pending));
            self.sweep_at = MIN_SWEEP.max(2 * self.requests.len());
        }

        self.requests.push(Request { id, index: Some(index), trip: None });
    }

    /// The history index of a request's operation, unless the request or the operation is answered.
    pub fn get(&self, id: RequestId, is_pending: impl Fn(usize) -> bool) -> Option<usize> {
        self.requests[self.position(id)?].index.filter(|&index| is_pending(index))
    }

    /// Like `get`, and marks the request as answered.
    pub fn close(&mut self, id: RequestId, is_pending: impl Fn(usize) -> bool) -> Option<usize> {
        let position = self.position(id)?;
        self.requests[position].index.take().filter(|&index| is_pending(index))
    }

    /// Notes that a request has arrived. If the user duplicated it, the first copy counts.
    pub fn set_trip(&mut self, id: RequestId, trip: Trip) {
        if let Some(position) = self.position(id) {
            self.requests[position].trip.get_or_insert(trip);
        }
    }

    /// The trip of a request that has arrived.
    pub fn trip(&self, id: RequestId) -> Option<Trip> {
        self.requests[self.position(id)?].trip
    }

    fn position(&self, id: RequestId) -> Option<usize> {
        self.requests.binary_search_by_key(&id, |request| request.id).ok()
    }
}
