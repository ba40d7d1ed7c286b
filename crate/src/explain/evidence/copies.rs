//! Who holds an entry, and why the leader does not count another replica.

use crate::explain::answer::Reason;
use crate::raft::{
    AppendRefusal, Event, LogIndex, Message, Node, NodeId, NodeSet, Pace, Progress, Rule, Term,
};
use crate::sim::{Body, Envelope, Kind, Replica};

use super::case::Case;

/// Identifies an entry. Entries with the same index and term are equal (§5.3).
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct EntryId {
    pub index: LogIndex,
    pub term: Term,
}

impl EntryId {
    /// Whether the replica holds it on its disk.
    pub(crate) fn is_durable_at(self, replica: &Replica) -> bool {
        replica.disk().durable().1.term_at(self.index) == Some(self.term)
    }

    /// Whether the replica holds it, on its disk or not.
    pub(crate) fn is_at(self, replica: &Replica) -> bool {
        replica.log().term_at(self.index) == Some(self.term)
    }
}

impl Case<'_> {
    /// The replicas whose logs have the entry.
    pub(crate) fn holders(self, entry_id: EntryId) -> NodeSet {
        self.cluster.replicas().iter().filter(|replica| entry_id.is_at(replica)).map(Replica::id).collect()
    }

    /// The members that the leader knows to hold the entry.
    pub(crate) fn known_holders(self, leader: &Node, index: LogIndex) -> NodeSet {
        let known = |id: &NodeId| leader.progress(*id).is_some_and(|progress| progress.matched >= index);
        leader.configuration().members().iter().filter(known).collect()
    }

    /// Why the leader does not know that `to` holds the entry.
    pub(crate) fn lacks(self, leader: &Node, to: NodeId, entry_id: EntryId) -> Reason {
        let from = leader.id();
        let (Some(replica), Some(progress)) = (self.cluster.replica(to), leader.progress(to)) else {
            return Reason::of(format!("{from} does not know about {to} yet."));
        };
        if to == from {
            return own_copy(replica);
        }
        if replica.node().is_none() {
            return self.down(to);
        }
        if self.is_cut(from, to) {
            return self.cut(from, to);
        }
        if self.is_cut(to, from) {
            return self.answers_are_cut(from, to);
        }
        if entry_id.is_at(replica) {
            self.is_not_acknowledged(leader, replica, progress, entry_id)
        } else {
            self.has_not_arrived(leader, replica, progress, entry_id)
        }
    }

    /// The follower holds it, but the leader does not know yet.
    fn is_not_acknowledged(
        self,
        leader: &Node,
        replica: &Replica,
        known: &Progress,
        entry_id: EntryId,
    ) -> Reason {
        let (from, to) = (leader.id(), replica.id());
        if !entry_id.is_durable_at(replica) && replica.held_back().any(|(receiver, _)| receiver == from) {
            let due = replica.disk().deadline();
            return Reason::of(format!(
                "{to} has it, and answers when it is on its disk: the next write is durable at {due} ms."
            ))
            .by(Rule::PersistBeforeReply);
        }
        let answers = |body: &Body| {
            matches!(body, Body::Raft(Message::AppendAnswer { .. }))
                && body.term() == leader.term()
                && body.index() >= entry_id.index
        };
        if let Some(answer) = self.under_way(to, from, |envelope| answers(&envelope.body)) {
            return Reason::of(format!(
                "{to} has it, and its answer would arrive at {from} at {} ms.",
                answer.arrives
            ));
        }
        if let Some(unread) = self.unread(to, from, answers) {
            return unread;
        }
        let lost = self.lost(to, from, self.since(0), |message| {
            message.kind == Kind::AppendAnswer
                && message.term == leader.term()
                && message.covers(entry_id.index)
        });
        let appends =
            |envelope: &Envelope| matches!(envelope.body, Body::Raft(Message::AppendEntries { .. }));
        let next = match self.under_way(from, to, appends) {
            Some(next) => format!("its next message would arrive at {to} at {} ms", next.arrives),
            None => format!("it contacts {to} again {}", self.by_when(from, known.due)),
        };
        Reason::of(format!("{to} has it, but {from} does not know that yet: {next}."))
            .since(lost.and_then(|lost| self.moment(lost)))
    }

    /// The follower does not hold it yet.
    fn has_not_arrived(
        self,
        leader: &Node,
        replica: &Replica,
        known: &Progress,
        entry_id: EntryId,
    ) -> Reason {
        let (from, to) = (leader.id(), replica.id());
        if let Some(term) = replica.node().map(Node::term)
            && term > leader.term()
            && self.rules().on(Rule::RefuseStaleTerm)
        {
            return Reason::of(format!("{to} is already in term {term}, so it rejects {from}'s entries."))
                .by(Rule::RefuseStaleTerm);
        }

        let carries = |body: &Body| match body {
            Body::Raft(Message::AppendEntries { term, previous_index, entries, .. })
                if *term == leader.term() =>
            {
                let last = previous_index.0 + entries.len() as u64;
                *previous_index < entry_id.index && entry_id.index.0 <= last
            }
            _ => false,
        };
        if let Some(append) = self.under_way(from, to, |envelope| carries(&envelope.body)) {
            return Reason::of(format!(
                "It is in flight to {to}, and would arrive at {} ms.",
                append.arrives
            ));
        }
        if let Some(unread) = self.unread(from, to, carries) {
            return unread;
        }
        let when = self.by_when(from, known.due);
        match &known.pace {
            Pace::Snapshot { snapshot, offset } => {
                let (last, bytes) = (snapshot.last_index, snapshot.state.len());
                let begun = self.last_of(
                    from,
                    |event| matches!(event, Event::SnapshotSent { to: receiver, .. } if *receiver == to),
                );
                Reason::of(format!(
                    "{to} first needs {from}'s snapshot up to entry {last}, and has confirmed {offset} of its {bytes} bytes."
                ))
                .since(begun.and_then(|begun| self.moment(begun)))
            }
            Pace::Probe { waiting: false } if known.next <= leader.log().base() => Reason::of(format!(
                "{from} has compacted entry {}, {to}'s nextIndex, so it has to send its snapshot first.",
                known.next
            )),
            Pace::Probe { .. } => {
                let refused = self.last_of(
                    to,
                    |event| matches!(event, Event::AppendRefused { leader, why: AppendRefusal::Missing { .. } | AppendRefusal::Mismatch { .. } } if *leader == from),
                );
                let refused = refused.filter(|&refused| self.elected(from) < Some(refused));
                Reason::of(format!(
                    "{from} is probing for where {to}'s log matches its own, now at nextIndex {}, and retries {when}.",
                    known.next
                ))
                .by(Rule::ConsistencyCheck)
                .since(refused.and_then(|refused| self.moment(refused)))
            }
            Pace::Replicate { in_flight } if known.next <= entry_id.index => {
                let settings = &self.cluster.replica_config().settings;
                let why = match in_flight.len() {
                    count if count >= settings.window => {
                        format!(": it has reached its limit of {} unanswered AppendEntries", settings.window)
                    }
                    _ if settings.thrifty => ": it sends new entries to a quorum first".into(),
                    _ => String::new(),
                };
                Reason::of(format!("{from} has not sent it to {to} yet{why}. It contacts {to} again {when}."))
            }
            Pace::Replicate { .. } => {
                let lost = self.lost(from, to, self.since(0), |message| {
                    message.kind == Kind::Append
                        && message.term == leader.term()
                        && message.covers(entry_id.index)
                });
                Reason::of(format!(
                    "{from} has sent it to {to}, which does not hold it; {from} contacts {to} again {when}."
                ))
                .since(lost.and_then(|lost| self.moment(lost)))
            }
        }
    }
}

/// The leader's own copy is not durable.
fn own_copy(leader: &Replica) -> Reason {
    let (id, due) = (leader.id(), leader.disk().deadline());
    Reason::of(format!("{id} counts its own copy when that is durable: its next write is at {due} ms."))
        .by(Rule::LeaderCountsItselfWhenDurable)
}
