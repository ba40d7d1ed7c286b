//! The invariants of Raft, checked after every event, and on request whether the answers to clients are linearizable
//! ([`linearizability`]) and whether the cluster stalled ([`stalls`]).
//!
//! A [`Checker`] watches a run. Each event shows it the new records, the messages sent, and the replica that was at
//! work. Each invariant has one file that implements `Check`, and one line in the list below with its statement and
//! source. `Ledgers` keep the history of the run and `Seen` the last known state of each replica, so a check costs no
//! more than what changed.
//!
//! Two things are judged independently of what a node believes: voter majorities are computed in `quorum`, and
//! durability is read from the disks.
//!
//! A replica whose disk is wiped or restored loses its term and its vote through no fault of its Raft. So the checks
//! forget these too, and report only what follows from the loss: two leaders, lost entries or a stale read.
//!
//! Only the first violation of each invariant is kept, because one violation tends to cause more.

mod by_index;
mod commit_own_term;
mod committed_on_quorum;
mod config_safety;
mod election_safety;
mod exactly_once;
#[doc(hidden)]
pub mod failure_rates;
mod leader_append_only;
mod leader_completeness;
mod ledgers;
pub mod linearizability;
mod log_matching;
mod monotone;
mod order;
mod persist_before_send;
mod quorum;
mod read_fresh;
mod seen;
pub mod stalls;
mod state_machine_safety;
#[cfg(test)]
mod tests;
mod vote_once;

use std::fmt;

use crate::raft::{Entry, Event, Log, LogIndex, Message, Micros, Node, NodeId, Pace, Progress, Term};
use crate::sim::{Address, Body, Cluster, Record, RecordKind, Replica, Watcher};

use ledgers::Ledgers;
use seen::Seen;

/// The hooks of an invariant. An invariant implements those for the events that can break it.
///
/// Each ledger is written by one invariant. Others may read it, but must not depend on whether it was already updated
/// in this event.
trait Check {
    /// A replica appends entries, starting at `first`. Called before `wrote` is called for each of them.
    #[inline]
    fn appended(_: &mut Ledgers, _: &Look<'_>, _first: LogIndex) -> CheckResult {
        Ok(())
    }

    /// A replica appends one entry.
    #[inline]
    fn wrote(_: &mut Ledgers, _: &Look<'_>, _: &Write<'_>) -> CheckResult {
        Ok(())
    }

    /// The commit index of a replica advances to `index`.
    #[inline]
    fn committed(_: &mut Ledgers, _: &Look<'_>, _index: LogIndex) -> CheckResult {
        Ok(())
    }

    /// Any other record about a replica.
    #[inline]
    fn happened(_: &mut Ledgers, _: &Look<'_>, _: &RecordKind) -> CheckResult {
        Ok(())
    }

    /// A replica sends a message to another.
    #[inline]
    fn sent(_: &mut Ledgers, _: &Look<'_>, _: &Message, _to: NodeId) -> CheckResult {
        Ok(())
    }

    /// The event is over, and it left records about this replica. `look.seen` is still its previous state.
    #[inline]
    fn changed(_: &mut Ledgers, _: &Look<'_>) -> CheckResult {
        Ok(())
    }

    /// A leader has heard from another replica, or updated its own progress.
    #[inline]
    fn learnt(_: &Look<'_>, _of: NodeId, _known: &Progress) -> CheckResult {
        Ok(())
    }
}

/// `Err` holds the violation.
type CheckResult = Result<(), Box<Violation>>;

macro_rules! invariants {
    ($($file:ident::$name:ident: $statement:literal, $source:literal;)+) => {
        /// An invariant. The file of the same name implements its check.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Invariant {
            $(#[doc = $statement] $name,)+
        }

        impl Invariant {
            /// All invariants, in the order in which they are checked.
            pub const ALL: &[Self] = &[$(Self::$name,)+];

            /// The name used on the page, in tests and in the docs.
            #[must_use]
            pub const fn name(self) -> &'static str {
                match self { $(Self::$name => stringify!($name),)+ }
            }

            /// The property it states.
            #[must_use]
            pub const fn statement(self) -> &'static str {
                match self { $(Self::$name => $statement,)+ }
            }

            /// The section of the paper or dissertation that states it.
            #[must_use]
            pub const fn source(self) -> &'static str {
                match self { $(Self::$name => $source,)+ }
            }
        }

        impl Checker {
            #[inline]
            fn appended(ledgers: &mut Ledgers, broken: &mut Broken, look: &Look<'_>, first: LogIndex) {
                $(broken.note($file::$name::appended(ledgers, look, first));)+
            }

            #[inline]
            fn wrote(ledgers: &mut Ledgers, broken: &mut Broken, look: &Look<'_>, write: &Write<'_>) {
                $(broken.note($file::$name::wrote(ledgers, look, write));)+
            }

            #[inline]
            fn committed(ledgers: &mut Ledgers, broken: &mut Broken, look: &Look<'_>, index: LogIndex) {
                $(broken.note($file::$name::committed(ledgers, look, index));)+
            }

            fn happened(ledgers: &mut Ledgers, broken: &mut Broken, look: &Look<'_>, kind: &RecordKind) {
                $(broken.note($file::$name::happened(ledgers, look, kind));)+
            }

            #[inline]
            fn sent(ledgers: &mut Ledgers, broken: &mut Broken, look: &Look<'_>, message: &Message, to: NodeId) {
                $(broken.note($file::$name::sent(ledgers, look, message, to));)+
            }

            #[inline]
            fn changed(ledgers: &mut Ledgers, broken: &mut Broken, look: &Look<'_>) {
                $(broken.note($file::$name::changed(ledgers, look));)+
            }

            #[inline]
            fn learnt(broken: &mut Broken, look: &Look<'_>, of: NodeId, known: &Progress) {
                $(broken.note($file::$name::learnt(look, of, known));)+
            }
        }
    };
}

invariants! {
    election_safety::ElectionSafety: "Each term has at most one leader.", "§5.2, Figure 3";
    leader_append_only::LeaderAppendOnly: "A leader only appends to its log.", "§5.3, Figure 3";
    log_matching::LogMatching: "Logs that share an entry's index and term are identical up to it.", "§5.3, Figure 3";
    leader_completeness::LeaderCompleteness:
        "A committed entry is in every later leader's log.", "§5.4, Figure 3";
    state_machine_safety::StateMachineSafety:
        "Replicas never commit or apply different entries at the same index.", "§5.4.3, Figure 3";
    committed_on_quorum::CommittedOnQuorum:
        "Committed entries are durable on a quorum.", "§5.3, §5.4.2";
    commit_own_term::CommitOwnTerm:
        "A leader's commit index advances only to an entry from its own term.", "§5.4.2, Figure 8";
    vote_once::VoteOnce: "A replica votes once per term, even across crashes.", "§5.2, Figure 2";
    persist_before_send::PersistBeforeSend:
        "State is durable before a message reports it.", "Figure 2; dissertation §3.8";
    monotone::Monotone:
        "A term never decreases; nor do commit index and last applied until a crash, or matchIndex in a term.", "§5.1, Figure 2";
    order::Order:
        "Snapshot ≤ last applied ≤ commit index ≤ last index; matchIndex < nextIndex; no message has \
         a later term than its sender.", "§5.1, §5.3, Figure 2";
    config_safety::ConfigSafety:
        "A log holds at most one uncommitted configuration, and its latest one applies.",
        "§6; dissertation §4.1";
    read_fresh::ReadFresh:
        "A read sees everything committed before it began.", "§8; dissertation §6.4";
    exactly_once::ExactlyOnce: "Each command in a session takes effect only once.", "§8; dissertation §6.3";
}

/// A violated invariant.
#[derive(Clone, Debug, PartialEq)]
pub struct Violation {
    /// The invariant.
    pub invariant: Invariant,
    /// When it was violated.
    pub at: Micros,
    /// What happened, as a sentence.
    pub text: String,
    /// The replicas involved.
    pub replicas: Vec<NodeId>,
    /// The log index involved, if any.
    pub index: Option<LogIndex>,
}

impl fmt::Display for Violation {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{} is broken at {} ms: {}", self.invariant.name(), self.at, self.text)
    }
}

/// Watches a run and keeps the first violation of each invariant.
#[derive(Clone, Debug, Default)]
pub struct Checker {
    ledgers: Ledgers,
    /// The last known state of each replica.
    seen: Vec<Seen>,
    broken: Broken,
}

/// The first violation of each invariant, in order of occurrence.
#[derive(Clone, Debug, Default)]
struct Broken(Vec<Violation>);

impl Broken {
    #[inline]
    fn note(&mut self, result: CheckResult) {
        if let Err(violation) = result {
            self.add(*violation);
        }
    }

    #[cold]
    fn add(&mut self, violation: Violation) {
        if self.0.iter().all(|known| known.invariant != violation.invariant) {
            self.0.push(violation);
        }
    }
}

/// What a check can see: a replica after the event, its previous state, and the cluster.
struct Look<'a> {
    node: NodeId,
    replica: &'a Replica,
    seen: &'a mut Seen,
    cluster: &'a Cluster,
}

/// An entry being appended.
struct Write<'a> {
    index: LogIndex,
    entry: &'a Entry,
    /// The term of the preceding entry in the same log.
    previous_term: Term,
}

impl<'a> Look<'a> {
    /// The node, if it is the leader.
    #[inline]
    fn leader(&self) -> Option<&'a Node> {
        if self.seen.leads { self.replica.node() } else { None }
    }

    /// A violation by this replica. The text is built lazily from copied values (`move` closures): borrowing them would
    /// force the compared values into memory on the hot path, where nothing is wrong.
    #[cold]
    fn broken(
        &self,
        invariant: Invariant,
        index: Option<LogIndex>,
        text: impl FnOnce() -> String,
    ) -> CheckResult {
        self.broken_by(invariant, &[self.node], index, text())
    }

    /// Like `broken`, but names all replicas involved.
    #[cold]
    fn broken_by(
        &self,
        invariant: Invariant,
        replicas: &[NodeId],
        index: Option<LogIndex>,
        text: String,
    ) -> CheckResult {
        Err(Box::new(Violation { invariant, at: self.cluster.now(), text, replicas: replicas.into(), index }))
    }
}

impl Checker {
    /// The first violation of the run.
    #[must_use]
    pub fn violation(&self) -> Option<&Violation> {
        self.violations().first()
    }

    /// The highest index ever committed, even if every replica that knew of it has crashed since.
    #[must_use]
    pub const fn last_committed(&self) -> LogIndex {
        self.ledgers.newest_committed
    }

    /// The term of the entry that was committed first at `index`, if one was.
    #[must_use]
    pub fn committed_term(&self, index: LogIndex) -> Option<Term> {
        self.ledgers.committed_at(index).map(|committed| committed.term)
    }

    /// The entry that was committed first at `index`, unless the checker has forgotten it since a snapshot.
    #[doc(hidden)]
    #[must_use]
    pub fn committed_entry(&self, index: LogIndex) -> Option<&Entry> {
        let written = self.ledgers.written_at(index, self.committed_term(index)?)?;
        Some(&written.entry)
    }

    /// The first violation of each violated invariant, in order of occurrence.
    #[must_use]
    pub fn violations(&self) -> &[Violation] {
        &self.broken.0
    }
}

impl Watcher for Checker {
    /// In one event only the replica at work changes or sends. None is at work when the user duplicates a message,
    /// which makes no new promise.
    #[inline]
    fn see(&mut self, cluster: &Cluster, records: &[Record]) {
        if let Some(node) = cluster.active_replica() {
            self.look_at(node, cluster, records);
        }
    }
}

impl Checker {
    fn look_at(&mut self, node: NodeId, cluster: &Cluster, records: &[Record]) {
        let Self { ledgers, seen, broken } = self;
        let replica = &cluster.replicas()[node.index()];
        if seen.len() <= node.index() {
            seen.resize_with(node.index() + 1, Seen::default);
        }
        let mut look = Look { node, replica, seen: &mut seen[node.index()], cluster };
        for record in records {
            match record.kind {
                RecordKind::Node(Event::Appended { first, last, .. }) => {
                    Self::appended(ledgers, broken, &look, first);
                    Self::look_at_entries(ledgers, broken, &look, (first, last));
                    look.seen.last = last;
                }
                RecordKind::Node(Event::Committed { index }) => {
                    Self::committed(ledgers, broken, &look, index);
                    look.seen.commit = index;
                }
                ref kind => Self::look_at_the_rest(ledgers, broken, &mut look, kind),
            }
        }
        for (_, envelope) in cluster.transport().fresh() {
            if let (Body::Raft(message), Address::Replica(to)) = (&envelope.body, envelope.to) {
                Self::sent(ledgers, broken, &look, message, to);
            }
        }
        if !records.is_empty() {
            Self::changed(ledgers, broken, &look);
            look.seen.changed(replica);
        }
        if let Some(leader) = look.leader()
            && let Some(of) = cluster.active_peer()
            && let Some(known) = leader.progress(of)
        {
            Self::learnt(broken, &look, of, known);
            look.seen.learnt(of, known);
        }
    }

    #[inline]
    fn look_at_entries(
        ledgers: &mut Ledgers,
        broken: &mut Broken,
        look: &Look<'_>,
        (first, last): (LogIndex, LogIndex),
    ) {
        let Some(log) = look.replica.node().map(Node::log) else { return };
        let mut previous_term = log.term_at(first.previous()).unwrap_or_default();
        let mut index = first;
        while index <= last
            && let Some(entry) = log.entry(index)
        {
            Self::wrote(ledgers, broken, look, &Write { index, entry, previous_term });
            previous_term = entry.term;
            index = index.next();
        }
    }

    /// Kept out of line because most events have no such record.
    #[inline(never)]
    fn look_at_the_rest(ledgers: &mut Ledgers, broken: &mut Broken, look: &mut Look<'_>, kind: &RecordKind) {
        Self::happened(ledgers, broken, look, kind);
        look.seen.happened(kind);
        if gives_entries_up(kind) {
            ledgers.forget_before(needed_from(look.cluster));
        }
        if let RecordKind::Incident(incident) = kind {
            Self::look_at_incident(ledgers, look, *incident);
        }
    }

    #[cold]
    #[inline(never)]
    fn look_at_incident(ledgers: &mut Ledgers, look: &mut Look<'_>, number: usize) {
        if look.cluster.incidents().get(number).is_some_and(|incident| incident.event.replaces_disk()) {
            look.seen.durable_term = Term::ZERO;
            ledgers.votes.retain(|&(_, voter), _| voter != look.node);
        }
    }
}

/// Whether the log was compacted or replaced by a snapshot.
const fn gives_entries_up(kind: &RecordKind) -> bool {
    matches!(kind, RecordKind::Node(Event::Compacted { .. } | Event::Installed { .. }))
}

/// The lowest index that a log, a disk, a backup or an in-flight message may still refer to. Replicas with an empty log don't
/// count: whatever they are sent comes from another log.
#[cold]
fn needed_from(cluster: &Cluster) -> LogIndex {
    let replicas = cluster.replicas();
    let logs = replicas.iter().flat_map(|replica| [replica.log(), replica.disk().durable().1]);
    let logs = logs.chain(replicas.iter().filter_map(Replica::backed_up_log));
    let bases = logs.filter(|log| log.last_index() > LogIndex::ZERO).map(Log::base);
    // A leader finishes sending a snapshot even after it has taken a newer one.
    let nodes = replicas.iter().filter_map(Replica::node);
    let known = nodes.flat_map(|node| replicas.iter().filter_map(|replica| node.progress(replica.id())));
    let begun = known.filter_map(|known| match &known.pace {
        Pace::Snapshot { snapshot, .. } => Some(snapshot.last_index),
        Pace::Probe { .. } | Pace::Replicate { .. } => None,
    });
    let carried = cluster.transport().in_flight().filter_map(|envelope| match &envelope.body {
        Body::Raft(
            Message::AppendEntries { previous_index: before, .. }
            | Message::InstallSnapshot { last_index: before, .. },
        ) => Some(*before),
        _ => None,
    });
    bases.chain(begun).chain(carried).min().unwrap_or_default()
}
