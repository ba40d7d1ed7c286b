//! What each sentence of an answer claims, as a condition on the witness's account.

mod commits;
mod elections;
mod entries;
mod faults;
mod majorities;
mod requests;
mod timers;
mod votes;
mod waits;

use raft_playground::explain::{Answer, Question, RecordedMoment};
use raft_playground::raft::{Node, NodeId, NodeSet};
use raft_playground::sim::{Address, Cluster, Record};

use crate::pattern::{Found, find};
use crate::witness::{Sent, State, Witness};

/// A pattern, and whether a sentence that matches it is true. `None` counts as false: evidence is missing.
pub(crate) type Claim = (&'static str, fn(&Said<'_>, &Found) -> Option<bool>);

pub(crate) fn all() -> Vec<Claim> {
    [
        commits::CLAIMS,
        majorities::CLAIMS,
        waits::CLAIMS,
        elections::CLAIMS,
        entries::CLAIMS,
        faults::CLAIMS,
        requests::CLAIMS,
        timers::CLAIMS,
        votes::CLAIMS,
    ]
    .concat()
}

/// A verdict or a reason, in its context.
pub(crate) struct Said<'a> {
    pub witness: &'a Witness,
    pub cluster: &'a Cluster,
    pub question: Question,
    pub answer: &'a Answer,
    pub text: &'a str,
    pub moments: &'a [RecordedMoment],
}

impl Said<'_> {
    fn last_step(&self) -> usize {
        self.witness.steps.len() - 1
    }

    fn time(&self, step: usize) -> u64 {
        self.witness.steps[step].at.0
    }

    fn after(&self, step: usize, id: NodeId) -> &State {
        &self.witness.steps[step].states[id.index()]
    }

    fn before(&self, step: usize, id: NodeId) -> &State {
        self.after(step - 1, id)
    }

    fn now(&self, id: NodeId) -> &State {
        self.after(self.last_step(), id)
    }

    /// Whether a condition has held for a replica ever since this step.
    fn since(&self, step: usize, id: NodeId, holds: impl Fn(&State) -> bool) -> bool {
        (step..=self.last_step()).all(|step| holds(self.after(step, id)))
    }

    /// Whether anybody has led a later term than this replica's by this step.
    fn is_replaced(&self, id: NodeId, step: usize) -> bool {
        self.witness.steps[step].newest_led_term > self.after(step, id).term
    }

    fn is_leader(&self, id: NodeId) -> bool {
        self.now(id).leads() && !self.is_replaced(id, self.last_step())
    }

    fn leader(&self) -> Option<&Node> {
        self.node(self.replicas(|id| self.is_leader(id)).iter().last()?)
    }

    fn node(&self, id: NodeId) -> Option<&Node> {
        self.cluster.replica(id)?.node()
    }

    fn replicas(&self, wanted: impl Fn(NodeId) -> bool) -> NodeSet {
        self.cluster.replica_config().roster.replicas.iter().filter(|&id| wanted(id)).collect()
    }

    /// The running replicas whose links with this one work in both directions.
    fn group_of(&self, id: NodeId) -> NodeSet {
        self.replicas(|other| {
            let state = self.now(other);
            let is_linked = !state.cannot_reach.contains(id) && !self.now(id).cannot_reach.contains(other);
            other == id || state.role.is_some() && !state.is_paused && is_linked
        })
    }

    /// The step of the nth moment that the reason cites.
    fn cited(&self, nth: usize) -> Option<usize> {
        Some(self.witness.records[self.moments.get(nth)?.event].1)
    }

    fn last_cited(&self) -> Option<usize> {
        self.cited(self.moments.len().checked_sub(1)?)
    }

    fn cited_record(&self, nth: usize) -> Option<Record> {
        Some(self.witness.records[self.moments.get(nth)?.event].0)
    }

    /// The record that the question is about, and its step.
    pub(crate) fn event(&self) -> Option<(Record, usize)> {
        let Question::Event { event } = self.question else { return None };
        Some(self.witness.records[event])
    }

    /// The message that was read or lost in a step.
    fn message_in(&self, step: usize) -> Option<&Sent> {
        Some(self.witness.message(self.witness.steps[step].message?))
    }

    fn messages(&self, from: NodeId, to: NodeId) -> impl Iterator<Item = &Sent> {
        self.witness.messages.iter().filter(move |sent| sent.links(from, to))
    }

    /// Whether a chain of messages leads from a replica's step to another step.
    fn leads_to(&self, id: NodeId, cause: usize, effect: usize) -> bool {
        self.witness.steps[effect].clock[id.index()] >= cause
    }

    /// Finds a pattern in any sentence of the answer.
    fn elsewhere(&self, pattern: &str) -> Option<Found> {
        let in_reasons = || self.answer.reasons.iter().find_map(|reason| find(pattern, &reason.text));
        find(pattern, &self.answer.verdict).or_else(in_reasons)
    }
}

fn replica(address: Option<Address>) -> Option<NodeId> {
    match address? {
        Address::Replica(id) => Some(id),
        Address::Client(_) => None,
    }
}
