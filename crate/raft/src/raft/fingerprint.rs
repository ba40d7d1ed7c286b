//! What `search::explore` needs from a node: which part of its state counts, and the same node under other names.
//!
//! Both hold only in the explorer's model: no timer expires by itself, writes are durable at once, all replicas are
//! founders, and members are only removed. Every struct is taken apart without `..`, so a new field does not compile
//! until this file deals with it.

use super::configuration::Configuration;
use super::event::Role;
use super::log::{Entries, Entry, Log, Payload};
use super::membership::Membership;
use super::node::{Ballot, DiskView, Node};
use super::nodes::NodeSet;
use super::progress::{Pace, Progress};
use super::reads::{Reads, Waiting};
use super::types::{LogIndex, Micros, NodeId};

impl NodeSet {
    /// The same set if replica `i` were called `names[i]`.
    #[doc(hidden)]
    pub fn renamed(self, names: &[NodeId]) -> Self {
        self.iter().map(|id| names[id.index()]).collect()
    }
}

impl Configuration {
    fn renamed(self, names: &[NodeId]) -> Self {
        let Self { voters, learners, outgoing } = self;
        debug_assert!(learners.is_empty() && outgoing.is_empty(), "members are only removed, one by one");
        Self { voters: voters.renamed(names), ..self }
    }
}

impl Entry {
    #[doc(hidden)]
    pub fn renamed(&self, names: &[NodeId]) -> Self {
        let payload = match &self.payload {
            Payload::Internal(Some(of)) => Payload::Internal(Some(of.renamed(names).into())),
            other => other.clone(),
        };
        Self { term: self.term, payload }
    }

    /// Leaves out the bytes of a command, which Raft never reads.
    #[doc(hidden)]
    pub fn fingerprint(&self) -> [u64; 2] {
        let payload = match &self.payload {
            Payload::Internal(None) => 0,
            Payload::Command(_) => 1,
            Payload::Internal(Some(configuration)) => 2 * u64::from(configuration.voters.0),
        };
        [self.term.0, payload]
    }
}

impl Node {
    /// Nodes with equal fingerprints answer all inputs alike, and have equal fingerprints afterwards.
    #[doc(hidden)]
    pub fn fingerprint(&self, now: Micros) -> Vec<u64> {
        let Self {
            id,
            configuration,
            membership,
            term,
            voted_for,
            log,
            commit,
            role,
            leader,
            ballot,
            progress,
            reads,
            // The same in all nodes.
            settings,
            rules: _,
            // Timers: the explorer decides when one expires.
            random: _,
            election: _,
            // Only read with PreVote, CheckQuorum or leases.
            answered: _,
            silent_until: _,
            promised_until: _,
            // Asserted to carry nothing.
            last_batch,
            incoming,
            transfer,
            disk,
        } = self;
        debug_assert!(!settings.pre_vote && !settings.check_quorum && !self.leases());
        debug_assert!(settings.resend == Micros::ZERO && !settings.thrifty && !settings.commit_at_once);
        debug_assert!(incoming.is_none() && transfer.is_none() && log.snapshot().is_none());
        debug_assert!(disk.is_idle(log));

        let name = |id: Option<NodeId>| id.map_or(0, |id| u64::from(id.0) + 1);
        let mut out = vec![id.0.into(), term.0, name(*voted_for), commit.0, *role as u64, name(*leader)];
        out.extend([configuration.voters.0.into(), log.last_index().0]);
        out.extend(log.from(LogIndex(1)).flat_map(Entry::fingerprint));
        membership.add_to(&mut out);
        match role {
            Role::Candidate => ballot.add_to(&mut out, configuration.voters),
            Role::Leader => {
                let cached = last_batch.1.as_slice();
                debug_assert!(cached.iter().eq(log.from(last_batch.0).take(cached.len())));
                // A removed replica never returns, so its progress is never read again.
                for member in configuration.members().with(NodeSet::only(*id)).iter() {
                    progress[member.index()].add_to(&mut out);
                }
                reads.add_to(&mut out, now);
            }
            Role::Follower | Role::PreCandidate => {}
        }
        out
    }

    /// The same node if replica `i` were called `names[i]`, as far as the fingerprint goes.
    #[doc(hidden)]
    pub fn renamed(&self, names: &[NodeId]) -> Self {
        let name = |id: NodeId| names[id.index()];
        let mut node = self.clone();
        node.id = name(self.id);
        node.voted_for = self.voted_for.map(name);
        node.leader = self.leader.map(name);
        node.configuration = self.configuration.renamed(names);
        node.membership.latest = self.membership.latest.renamed(names);
        node.ballot.granted = self.ballot.granted.renamed(names);
        node.ballot.counted = self.ballot.counted.renamed(names);
        node.log = Log::default();
        self.log.from(LogIndex(1)).for_each(|entry| node.log.push(entry.renamed(names)));
        node.last_batch = (LogIndex::ZERO, Entries::default());
        if self.role == Role::Leader {
            node.progress = vec![Progress::new(LogIndex::ZERO, Micros::ZERO); names.len()];
            for (name, known) in names.iter().zip(&self.progress) {
                node.progress[name.index()] = known.clone();
            }
        }
        node
    }
}

impl DiskView {
    fn is_idle(&self, log: &Log) -> bool {
        let Self { issued, durable, done, hard_state_changed, hard_state_late, under_way, last_durable } =
            self;
        let writes = issued != durable || done > durable || !under_way.is_empty();
        !(writes || *hard_state_changed || *hard_state_late) && *last_durable == log.last_index()
    }
}

impl Membership {
    fn add_to(&self, out: &mut Vec<u64>) {
        let Self {
            stands,
            goal,
            // The same in all nodes.
            replicas: _,
            founders: _,
            first: _,
            // These follow from the log.
            latest: _,
            at: _,
            // These only save work and repeated events.
            committed: _,
            open: _,
            // A removed replica never returns.
            removals: _,
        } = self;
        debug_assert!(goal.is_none(), "a removal waits for nobody");
        out.push((*stands).into());
    }
}

impl Ballot {
    fn add_to(&self, out: &mut Vec<u64>, voters: NodeSet) {
        // The last three are only read with `resend`.
        let Self { granted, counted, own_vote, transfer, refused: _, asks_again: _, times_asked: _ } = self;
        debug_assert!(own_vote.is_none() && !transfer);
        // Without CountVotersOfThisTerm, `counted` fills up from the lowest name. Only its size matters.
        out.extend([granted.0.into(), counted.within(voters).len() as u64]);
    }
}

impl Progress {
    fn add_to(&self, out: &mut Vec<u64>) {
        // The rest is only read for heartbeats, or with `resend` or `commit_at_once`.
        let Self {
            next,
            matched,
            round,
            pace,
            told_commit: _,
            due: _,
            heard: _,
            silences: _,
            sent: _,
            takes: _,
        } = self;
        out.extend([next.0, matched.0, round.0]);
        match pace {
            Pace::Probe { waiting } => out.push((*waiting).into()),
            Pace::Replicate { in_flight } => {
                out.push(2 + in_flight.len() as u64);
                out.extend(in_flight.iter().map(|index| index.0));
            }
            Pace::Snapshot { .. } => unreachable!("the explorer compacts no log"),
        }
    }
}

impl Reads {
    fn add_to(&self, out: &mut Vec<u64>, now: Micros) {
        // The last three are only read with leases.
        let Self { early, waiting, begun, next_due, under_way: _, lease_until: _, gave_up_lease: _ } = self;
        out.extend([begun.0, (*next_due <= now).into(), early.len() as u64]);
        out.extend(early.iter().map(|(read, _)| read.0));
        out.extend(waiting.iter().flat_map(|Waiting { read, index, round }| [read.0, index.0, round.0]));
    }
}
