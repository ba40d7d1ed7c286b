//! One step of one replica. This is the only place where the explorer runs `raft::Node`.

use std::rc::Rc;

use crate::check::Invariant;
use crate::raft::{
    self, Change, Effects, Entry, Event, HardState, Log, LogIndex, Message, Micros, Node, NodeId, NodeSet,
    Payload, Persist, PersistId, ReadId, ReadWay, Role, Roster, Rules, Settings, Snapshot, Term,
};

use super::invariants::Broken;

/// What happens to a replica in a step. `M` is a message with its sender, or the number of one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Input<M = u32> {
    Deliver(M),
    TimeOut,
    Put,
    /// A get that must see this many entries, because they were committed when it arrived.
    Get(u8),
    Remove(NodeId),
    /// It crashes and restarts. A longer downtime is the same as no message arriving.
    Crash,
}

impl Input {
    pub(super) fn with<M>(self, message: impl FnOnce(u32) -> M) -> Input<M> {
        match self {
            Self::Deliver(number) => Input::Deliver(message(number)),
            Self::TimeOut => Input::TimeOut,
            Self::Put => Input::Put,
            Self::Get(committed) => Input::Get(committed),
            Self::Remove(id) => Input::Remove(id),
            Self::Crash => Input::Crash,
        }
    }
}

/// What nodes are built from.
#[derive(Clone, Debug)]
pub(super) struct NodeConfig {
    pub replicas: u8,
    pub settings: Settings,
    pub rules: Rules,
    pub seed: u64,
}

impl NodeConfig {
    fn node(&self, id: NodeId, disk: (HardState, Log), now: Micros) -> Node {
        Node::new(id, Roster::of(self.replicas), self.settings.clone(), self.rules, self.seed, disk, now)
    }
}

/// A log entry, as far as the invariants tell entries apart.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Item {
    pub term: u8,
    pub is_put: bool,
    /// The bits of a configuration's voters; zero for other entries.
    pub voters: u8,
}

impl Item {
    fn of(entry: &Entry) -> Self {
        let voters = if let Payload::Internal(Some(of)) = &entry.payload { of.voters.0 as u8 } else { 0 };
        Self { term: entry.term.0 as u8, is_put: matches!(entry.payload, Payload::Command(_)), voters }
    }
}

#[derive(Clone, Debug)]
pub(super) struct Replica {
    pub node: Node,
    /// Its first vote in its current term. A broken node forgets or changes its own record of that.
    vote: Option<NodeId>,
    pub log: Vec<Item>,
}

/// What a step did that the invariants of the cluster must know.
#[derive(Debug, Default)]
pub(super) struct Report {
    pub elected: bool,
    /// How many entries of the log come before those that it appended, if it appended any.
    pub appended_after: Option<usize>,
    /// Each new commit index, and whether it was the leader then.
    pub commits: Vec<(usize, bool)>,
    /// How many gets it answered.
    pub served: usize,
    /// The invariants that the step breaks, whatever the other replicas hold.
    pub broken: Broken,
}

impl Replica {
    pub(super) fn new(id: NodeId, node_config: &NodeConfig, now: Micros) -> Self {
        Self { node: node_config.node(id, Default::default(), now), vote: None, log: Vec::new() }
    }

    pub(super) fn leads(&self) -> bool {
        self.node.role() == Role::Leader
    }

    pub(super) const fn term(&self) -> u8 {
        self.node.term().0 as u8
    }

    pub(super) const fn commit(&self) -> usize {
        self.node.commit_index().0 as usize
    }

    pub(super) const fn voters(&self) -> NodeSet {
        self.node.configuration().voters
    }

    pub(super) fn term_at(&self, index: usize) -> Option<u8> {
        Some(self.log.get(index.checked_sub(1)?)?.term)
    }

    pub(super) fn fingerprint(&self, now: Micros) -> Box<[u64]> {
        let mut words = self.node.fingerprint(now);
        words.push(self.vote.map_or(0, |id| u64::from(id.0) + 1));
        words.into()
    }

    pub(super) fn renamed(&self, names: &[NodeId]) -> Self {
        Self::of(self.node.renamed(names), self.vote.map(|id| names[id.index()]))
    }

    fn of(node: Node, vote: Option<NodeId>) -> Self {
        Self { log: node.log().from(LogIndex(1)).map(Item::of).collect(), node, vote }
    }

    /// The replica after an input, the messages that it sends, and what it did.
    pub(super) fn step(
        &self,
        input: Input<(NodeId, &Message)>,
        node_config: &NodeConfig,
        now: Micros,
    ) -> (Self, Vec<(NodeId, Message)>, Report) {
        let mut node = self.node.clone();
        let mut host = Host { leads: self.leads(), ..Host::default() };
        let mut give = |input| node.step(now, input, &mut host);
        match input {
            Input::Deliver((from, message)) => give(raft::Input::Message { from, message: message.clone() }),
            Input::TimeOut => give(raft::Input::TimeOut),
            Input::Put => give(raft::Input::Propose(Payload::Command(Rc::from([])))),
            Input::Get(committed) => {
                give(raft::Input::Read { read: ReadId(committed.into()), way: ReadWay::ReadIndex });
            }
            Input::Remove(id) => give(raft::Input::Change(Change::Remove(id))),
            Input::Crash => {
                let hard_state = HardState { term: node.term(), voted_for: node.voted_for() };
                node = node_config.node(node.id(), (hard_state, node.log().clone()), now);
            }
        }
        let Host { sent, votes, mut report, .. } = host;
        let mut vote = self.vote.filter(|_| node.term() == self.node.term());
        for (_, candidate) in votes.into_iter().filter(|&(term, _)| term == node.term()) {
            report.broken.unless(*vote.get_or_insert(candidate) == candidate, Invariant::VoteOnce);
        }
        let after = Self::of(node, vote);
        if input != Input::Crash {
            super::invariants::of_one_replica(self, &after, &sent, &mut report);
        }
        (after, sent, report)
    }
}

/// A host whose disk is durable at once.
#[derive(Default)]
struct Host {
    leads: bool,
    sent: Vec<(NodeId, Message)>,
    votes: Vec<(Term, NodeId)>,
    report: Report,
}

impl Effects for Host {
    fn persist(&mut self, write: Persist) -> bool {
        if let Some(HardState { term, voted_for: Some(candidate) }) = write.hard_state {
            self.votes.push((term, candidate));
        }
        true
    }

    fn send(&mut self, to: NodeId, message: Message, _: Option<PersistId>) {
        if let Message::Vote { term, granted: true } = message {
            self.votes.push((term, to));
        }
        self.sent.push((to, message));
    }

    fn tell(&mut self, event: Event) {
        match event {
            Event::BecameLeader { .. } => (self.leads, self.report.elected) = (true, true),
            Event::BecameFollower { .. } => self.leads = false,
            Event::Appended { first, .. } => {
                self.report.appended_after.get_or_insert(first.previous().0 as usize);
            }
            Event::Committed { index } => self.report.commits.push((index.0 as usize, self.leads)),
            _ => {}
        }
    }

    fn read_ready(&mut self, committed: ReadId, index: LogIndex) {
        self.report.served += 1;
        self.report.broken.unless(index.0 >= committed.0, Invariant::ReadFresh);
    }

    fn apply(&mut self, _: &Log, _: LogIndex, _: LogIndex) {}

    fn led_by(&mut self, _: Option<NodeId>) {}

    fn is_state(&self, _: &Rc<[u8]>) -> bool {
        true
    }

    fn restore(&mut self, _: Rc<Snapshot>) {}

    fn read_lost(&mut self, _: ReadId) {}
}
