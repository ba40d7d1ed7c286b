//! What only the module's `Cluster` reads from a run.

use tsify::Ts;
use wasm_bindgen::prelude::*;

use crate::predicate::awaited;
use crate::raft::{Micros, NodeSet, Term};
use crate::sim::campaign::{self, CampaignStep};
use crate::wasm::bridge::convert::{refusal, shown};

use super::simulation::Simulation;

#[wasm_bindgen]
impl Simulation {
    /// The keys that are set in a replica's store, each followed by its value.
    ///
    /// # Errors
    /// A `BadInput` if there is no such replica.
    pub fn keys_and_values(&self, replica: &str) -> Result<Vec<String>, JsValue> {
        // Before revision 6, a key that compare-and-set has released keeps an empty value.
        let pairs = self.find(replica)?.store().iter().filter(|(_, value)| !value.is_empty());
        Ok(pairs.flat_map(|(key, value)| [key.to_string(), value.to_string()]).collect())
    }

    /// The digest of the commands that a replica's store has applied. It changes whenever a key does.
    ///
    /// # Errors
    /// A `BadInput` if there is no such replica.
    pub fn store_digest(&self, replica: &str) -> Result<String, JsValue> {
        Ok(self.find(replica)?.store().digest().to_string())
    }

    /// Whether exactly the replicas whose bits are set are the committed configuration.
    #[must_use]
    pub fn has_committed_voters(&self, bits: u32) -> bool {
        let replicas = NodeSet::first(self.scenario.replicas);
        let voters = replicas.iter().filter(|id| (bits >> id.0) & 1 == 1).collect();
        self.moment.cluster.has_committed_voters(voters)
    }

    /// The leader's name, if it would start a change now. `asked_in` is the term in which the caller last asked, or 0.
    #[must_use]
    pub fn leader_to_ask(&self, asked_in: f64) -> Option<String> {
        let leader = self.moment.cluster.leader_to_ask(Term(asked_in as u64))?;
        Some(leader.id().to_string())
    }

    /// One line for each replica, for the message of a wait that has timed out.
    #[must_use]
    pub fn replica_states(&self) -> String {
        awaited::replica_states(&self.moment.cluster)
    }

    /// The same, unless one replica leads and all others follow it.
    #[must_use]
    pub fn replica_states_in_trouble(&self) -> Option<String> {
        awaited::replica_states_in_trouble(&self.moment.cluster)
    }
}

/// The expression of one call of `waitFor`: see [`awaited::Awaited`].
#[wasm_bindgen]
#[derive(Debug)]
pub struct Awaited(awaited::Awaited);

#[wasm_bindgen]
impl Awaited {
    /// Parses the expression.
    ///
    /// # Errors
    /// A `BadInput`: what is wrong at which column.
    #[wasm_bindgen(constructor)]
    pub fn new(run: &Simulation, expression: &str) -> Result<Self, JsValue> {
        awaited::Awaited::parse(expression, run.scenario.cluster_size()).map(Self).map_err(refusal)
    }

    /// Whether it holds after the last event.
    #[must_use]
    pub fn holds(&self, run: &Simulation) -> bool {
        self.0.holds(&run.eval_context(&run.records_of_now()))
    }

    /// Whether it holds at the end of a wait, in µs.
    #[must_use]
    pub fn holds_at(&self, run: &Simulation, now: f64) -> bool {
        self.0.holds_at(&run.eval_context(&run.records_of_now()), Micros(now as u64))
    }
}

/// One call of `elect`: see [`campaign::Campaign`]. Times are in µs.
#[wasm_bindgen]
#[derive(Debug)]
pub struct Campaign(campaign::Campaign);

#[wasm_bindgen]
impl Campaign {
    /// Starts to make a replica the leader.
    ///
    /// # Errors
    /// A `BadInput` if there is no such replica.
    #[wasm_bindgen(constructor)]
    pub fn new(run: &Simulation, replica: &str, now: f64) -> Result<Self, JsValue> {
        let candidate = run.find(replica)?.id();
        Ok(Self(campaign::Campaign::new(&run.moment.cluster, candidate, Micros(now as u64))))
    }

    /// Whether the replica is the newest leader, and has not been replaced.
    #[must_use]
    pub fn has_won(&self, run: &Simulation) -> bool {
        self.0.has_won(&run.moment.cluster)
    }

    /// What to do now, if the replica has not won.
    ///
    /// # Errors
    /// Only if JavaScript is out of memory.
    pub fn next_step(&mut self, run: &Simulation, now: f64) -> Result<Ts<CampaignStep>, JsValue> {
        shown(&self.0.next_step(&run.moment.cluster, Micros(now as u64)))
    }
}
