//! What a test's `wait_for` waits for. The `Cluster`s of Rust and JavaScript share it, so they accept the same
//! expressions and fail with the same words.

use crate::json::BadInput;
use crate::raft::{Micros, Node};
use crate::scenario::ClusterSize;
use crate::sim::{Cluster, Replica};

use super::{EvalContext, Expression, Predicate};

/// A predicate about a single moment.
#[derive(Debug)]
pub struct Awaited(Predicate);

impl Awaited {
    /// Parses it for a cluster of this size.
    ///
    /// # Errors
    /// What is wrong at which column.
    pub fn parse(text: &str, size: ClusterSize) -> Result<Self, BadInput> {
        // This refuses `ever` and `never`, which a predicate allows. A test's cluster keeps no record of its past.
        Expression::parse(text, size)?;
        Predicate::parse(text, size).map(Self)
    }

    /// Whether it holds after the last event.
    #[must_use]
    pub fn holds(&self, context: &EvalContext<'_>) -> bool {
        self.0.holds(context)
    }

    /// Whether it holds at the end of a wait. A cluster's `time` is that of its last event, which may be long ago.
    #[must_use]
    pub fn holds_at(&self, context: &EvalContext<'_>, now: Micros) -> bool {
        self.holds(&EvalContext { cluster: &context.cluster.idle_until(now), ..*context })
    }
}

/// One line for each replica, which a wait that has timed out adds to its message.
#[must_use]
pub fn replica_states(cluster: &Cluster) -> String {
    let lines: Vec<String> = cluster.replicas().iter().map(state_of).collect();
    lines.join("\n")
}

/// Like [`replica_states`], but `None` if one replica leads, and all others run and follow it.
#[must_use]
pub fn replica_states_in_trouble(cluster: &Cluster) -> Option<String> {
    let is_healthy = |leader: &Node, replica: &Replica| {
        let follows = |node: &Node| {
            node.is_outside() || (node.term(), node.leader()) == (leader.term(), Some(leader.id()))
        };
        !replica.is_paused() && replica.node().is_some_and(follows)
    };

    let are_all_healthy = |leader| cluster.replicas().iter().all(|replica| is_healthy(leader, replica));
    (!cluster.newest_leader().is_some_and(are_all_healthy)).then(|| replica_states(cluster))
}

fn state_of(replica: &Replica) -> String {
    let (name, last_index) = (replica.id(), replica.log().last_index());

    let Some(node) = replica.node() else {
        let term = replica.disk().durable().0.term;
        return format!("{name}: down, with term {term} and lastIndex {last_index} on its disk");
    };

    let paused = if replica.is_paused() { "paused, " } else { "" };
    let (role, term, commit_index) = (node.role().name(), node.term(), node.commit_index());
    format!("{name}: {paused}{role}, term {term}, lastIndex {last_index}, commitIndex {commit_index}")
}
