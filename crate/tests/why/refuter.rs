//! Watches a run for counterexamples to each law, whether or not the law claims to hold.

use std::collections::{BTreeMap, BTreeSet};

use raft_playground::check::{Checker, Invariant};
use raft_playground::explain::Law;
use raft_playground::raft::{
    Assurance, Configuration, Event, LogIndex, Message, Node, NodeId, NodeSet, Role, Rules, Term, majority_of,
};
use raft_playground::sim::HostEvent;
use raft_playground::sim::{Address, Body, Cluster, Envelope, Record, RecordKind, Replica, Trace, Watcher};

/// An answer has said that every leader after some term has an entry.
#[derive(Clone, Copy)]
pub(crate) struct Promise {
    pub index: LogIndex,
    pub term: Term,
    pub after: Term,
}

#[derive(Clone, Default)]
pub(crate) struct Refuter {
    pub trace: Trace,
    pub checker: Checker,
    pub promises: Vec<Promise>,
    refuted: BTreeSet<Law>,
    /// The votes that have left each replica, by term.
    votes: BTreeMap<(NodeId, Term), NodeId>,
    /// Each replica before the current event.
    before: BTreeMap<NodeId, (Term, Configuration)>,
    arriving: Option<Envelope>,
    has_used_lease: bool,
}

impl Refuter {
    pub(crate) fn refutes(&self, law: Law, cluster: &Cluster) -> bool {
        let violates = |invariant| self.checker.violations().iter().any(|one| one.invariant == invariant);
        let rules = cluster.replica_config().rules;

        self.refuted.contains(&law)
            || match law {
                Law::MajoritiesOverlap => {
                    (1..=cluster.replicas().len()).any(|voters| 2 * majority_of(voters, rules) <= voters)
                }
                Law::LogMatching => violates(Invariant::LogMatching),
                Law::LeaderCompleteness => {
                    violates(Invariant::LeaderCompleteness) || violates(Invariant::StateMachineSafety)
                }
                Law::AppliedOnce => violates(Invariant::ExactlyOnce),
                Law::ConfirmedReads => !self.has_used_lease && violates(Invariant::ReadFresh),
                Law::SafeWithoutClocks => !self.has_used_lease && self.checker.violation().is_some(),
                Law::LeaseMargin => {
                    violates(Invariant::ReadFresh)
                        && Law::ConfirmedReads.holds(cluster)
                        && has_only_small_drift(cluster)
                }
                _ => false,
            }
    }

    fn require(&mut self, law: Law, is_true: bool) {
        if !is_true {
            self.refuted.insert(law);
        }
    }

    fn check_record(&mut self, node: &Node, kind: RecordKind) {
        let id = node.id();
        let earlier = self.before.get(&id).map_or_else(|| node.configuration(), |&(_, earlier)| earlier);
        let is_majority = |these| earlier.is_quorum(these, NodeSet::default(), Rules::default());

        match kind {
            RecordKind::Node(Event::BecameLeader { term, votes }) => {
                self.require(Law::MajorityNeeded, is_majority(votes));

                let log = node.log();
                let is_kept = |promise: &Promise| {
                    term <= promise.after
                        || promise.index < log.base()
                        || log.term_at(promise.index) == Some(promise.term)
                };
                self.require(Law::LeaderCompleteness, self.promises.iter().all(is_kept));
            }
            RecordKind::Node(Event::Committed { index })
                if node.role() == Role::Leader && earlier == node.configuration() =>
            {
                let has_it =
                    |&voter: &NodeId| node.progress(voter).is_some_and(|known| known.matched >= index);
                self.require(
                    Law::MajorityNeeded,
                    is_majority(earlier.all_voters().iter().filter(has_it).collect()),
                );
            }
            RecordKind::Restarted { .. } if node.invitation().is_none() => {
                let keeps_term = self.votes.keys().all(|&(voter, term)| voter != id || term <= node.term());
                let forgets_commit = node.commit_index() == node.log().snapshot_index();
                self.require(Law::RestartKeeps, keeps_term && forgets_commit);
            }
            RecordKind::Node(Event::ReadServed { sure: Assurance::Lease, .. }) => self.has_used_lease = true,
            _ => {}
        }
    }

    /// Checks a replica that has read a message and not rejected it.
    fn check_receiver(&mut self, node: &Node, message: &Message, records: &[Record]) {
        let is_later = self.before.get(&node.id()).is_some_and(|&(term, _)| term < message.term());
        if is_later
            && !matches!(
                message,
                Message::RequestVote { .. } | Message::PreVote { .. } | Message::TimeoutNow { .. }
            )
        {
            self.require(Law::StepDown, node.role() != Role::Leader);
        }

        if let Message::AppendEntries { previous_index, entries, .. } = message {
            if records.iter().any(|record| matches!(record.kind, RecordKind::Node(Event::Truncated { .. }))) {
                let end = previous_index.0 + entries.len() as u64;
                self.require(Law::LeadersLogWins, node.log().last_index().0 == end);
            }
            for (index, entry) in (previous_index.next().0..).map(LogIndex).zip(entries.as_slice()) {
                self.require(
                    Law::LeadersLogWins,
                    index <= node.log().base() || node.log().entry(index) == Some(entry),
                );
            }
        }
    }

    fn check_sent(&mut self, envelope: &Envelope) {
        let (Address::Replica(from), Address::Replica(to)) = (envelope.from, envelope.to) else { return };
        let candidate = match envelope.body {
            Body::Raft(Message::Vote { granted: true, .. }) => to,
            Body::Raft(Message::RequestVote { .. }) => from,
            _ => return,
        };

        let first = *self.votes.entry((from, envelope.body.term())).or_insert(candidate);
        self.require(Law::OneVotePerTerm, first == candidate);
    }
}

impl Watcher for Refuter {
    fn expect<'a>(&mut self, message: impl FnOnce() -> Option<&'a Envelope>) {
        self.arriving = message().cloned();
    }

    fn see(&mut self, cluster: &Cluster, records: &[Record]) {
        let node_at = |address| match address {
            Address::Replica(id) => cluster.replica(id).and_then(Replica::node),
            Address::Client(_) => None,
        };

        self.checker.see(cluster, records);
        for record in records {
            self.trace.push(record);
            if let Some(node) = record.subject.and_then(node_at) {
                self.check_record(node, record.kind);
            }
        }

        let stops_message = |record: &Record| {
            matches!(
                record.kind,
                RecordKind::Ended { .. }
                    | RecordKind::Node(Event::AppendRefused { .. } | Event::Impossible { .. })
            )
        };
        if let Some(Envelope { to, body: Body::Raft(message), .. }) = self.arriving.take()
            && let Some(node) = node_at(to)
            && !records.iter().any(stops_message)
        {
            self.check_receiver(node, &message, records);
        }

        for (_, envelope) in cluster.transport().fresh() {
            self.check_sent(envelope);
        }
        if let Some(node) = cluster.active_replica().and_then(|id| node_at(id.into())) {
            self.before.insert(node.id(), (node.term(), node.configuration()));
        }
    }
}

fn has_only_small_drift(cluster: &Cluster) -> bool {
    let is_small =
        |event| !matches!(event, HostEvent::ClockRuns(rate) if !(0.95..=1.05).contains(&rate.factor()));
    cluster.defenses().off().next().is_none()
        && cluster.incidents().iter().all(|incident| is_small(incident.event))
}
