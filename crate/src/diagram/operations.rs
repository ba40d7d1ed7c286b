//! Maps client messages to their operations.

use crate::raft::Micros;
use crate::sim::{Body, ClientOperation, Cluster, RequestId};

use super::arrows::Arrow;

/// A client's operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation {
    /// Its 1-based position in the run.
    pub place: u32,
    /// When the client asked first.
    pub asked: Micros,
    /// As it is written, such as "put x=3".
    pub text: String,
}

/// Which operation each request was sent for.
#[derive(Clone, Debug, Default)]
pub(super) struct Operations {
    /// By the number of the request; 0 where it is not known.
    positions: Vec<u32>,
}

/// How far back to search for the operation of a retried request.
const LOOK_BACK: usize = 1000;

impl Operations {
    /// The 1-based position of a new message's operation; 0 if it has none.
    pub(super) fn of_message(&mut self, body: &Body, cluster: &Cluster) -> u32 {
        match body {
            Body::Raft(_) => 0,
            Body::Answer { id, .. } => self.positions.get(id.0 as usize).copied().unwrap_or_default(),
            Body::Request { id, .. } => {
                let position = sent_for(*id, cluster);
                let number = id.0 as usize;
                if self.positions.len() <= number {
                    self.positions.resize(number + 1, 0);
                }
                // A copy of a request is known already, and its client may have sent another one since.
                if self.positions[number] == 0 {
                    self.positions[number] = position;
                }
                self.positions[number]
            }
        }
    }
}

fn sent_for(id: RequestId, cluster: &Cluster) -> u32 {
    let history = cluster.clients().history();
    let newest = (0..history.len()).rev().take(LOOK_BACK);
    let sent = |operation: &ClientOperation| operation.last_request().is_some_and(|(last, _)| last == id);
    let index = newest.into_iter().find(|&index| history.get(index).is_some_and(sent));
    index.map_or(0, |index| u32::try_from(index + 1).unwrap_or(0))
}

/// The operations of these messages, without duplicates.
pub(super) fn of(arrows: &[Arrow], cluster: &Cluster) -> Vec<Operation> {
    let clients = arrows.iter().filter(|arrow| arrow.is_of_client());
    let mut positions: Vec<u32> = clients.map(|arrow| arrow.index).filter(|&position| position > 0).collect();
    positions.sort_unstable();
    positions.dedup();
    let history = cluster.clients().history();
    let operation_at = |position: u32| {
        let operation = history.get(position as usize - 1)?;
        Some(Operation { place: position, asked: operation.asked, text: operation.op.to_string() })
    };
    positions.into_iter().filter_map(operation_at).collect()
}
