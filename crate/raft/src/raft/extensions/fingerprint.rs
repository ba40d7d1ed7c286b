//! Support for the model checker in `search::explore`: a fingerprint of a node's state, to recognize states that it has
//! seen, and renaming of replicas, to recognize symmetric ones. This is not part of the algorithm.
//!
//! Both hold only in the explorer's model: no timer expires by itself, writes are durable at once, all replicas are
//! founders, and members are only removed. Every struct is taken apart without `..`, so a new field does not compile
//! until this file deals with it.

use super::membership::Membership;
use super::reads::{PendingRead, Reads};
use crate::raft::configuration::Configuration;
use crate::raft::election::Election;
use crate::raft::event::Role;
use crate::raft::log::{Entries, Entry, Log, Payload};
use crate::raft::node::Node;
use crate::raft::nodes::NodeSet;
use crate::raft::persistence::Writes;
use crate::raft::progress::{Pace, Progress};
use crate::raft::tuning::follower_state::FollowerState;
use crate::raft::types::{LogIndex, Micros, NodeId};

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
            current_term,
            voted_for,
            log,
            commit_index,
            role,
            leader,
            election,
            progress,
            reads,
            // The same in all nodes.
            settings,
            rules: _,
            // Timers: the explorer decides when one expires.
            random: _,
            election_timer: _,
            // Only read with PreVote, CheckQuorum or leases.
            recently_active: _,
            assume_leader_until: _,
            no_vote_until: _,
            // Only read with snapshots, with large messages, or when a removed replica returns.
            followers: _,
            limits: _,
            pacing: _,
            // Asserted to carry nothing.
            last_batch,
            incoming_snapshot,
            transfer,
            writes,
        } = self;
        debug_assert!(!settings.pre_vote && !settings.check_quorum && !self.uses_leases());
        debug_assert!(settings.resend == Micros::ZERO && !settings.thrifty && !settings.commit_at_once);
        debug_assert!(incoming_snapshot.is_none() && transfer.is_none() && log.snapshot().is_none());
        debug_assert!(writes.is_idle(log));

        let name = |id: Option<NodeId>| id.map_or(0, |id| u64::from(id.0) + 1);
        let mut out =
            vec![id.0.into(), current_term.0, name(*voted_for), commit_index.0, *role as u64, name(*leader)];
        out.extend([configuration.voters.0.into(), log.last_index().0]);
        out.extend(log.from(LogIndex(1)).flat_map(Entry::fingerprint));
        membership.add_to(&mut out);

        match role {
            Role::Candidate => election.add_to(&mut out, configuration.voters),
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
        node.election.granted = self.election.granted.renamed(names);
        node.election.counted = self.election.counted.renamed(names);

        node.log = Log::default();
        for entry in self.log.from(LogIndex(1)) {
            node.log.push(entry.renamed(names));
        }
        node.last_batch = (LogIndex::ZERO, Entries::default());

        if self.role == Role::Leader {
            node.followers = vec![FollowerState::default(); names.len()];
            node.progress = vec![Progress::new(LogIndex::ZERO, Micros::ZERO); names.len()];
            for (name, progress) in names.iter().zip(&self.progress) {
                node.progress[name.index()] = progress.clone();
            }
        }
        node
    }
}

impl Writes {
    fn is_idle(&self, log: &Log) -> bool {
        let Self {
            last_issued,
            last_durable,
            last_synchronous,
            hard_state_changed,
            hard_state_postponed,
            pending,
            last_durable_index,
        } = self;

        let is_writing =
            last_issued != last_durable || last_synchronous > last_durable || !pending.is_empty();
        let has_unwritten_state = *hard_state_changed || *hard_state_postponed;
        !is_writing && !has_unwritten_state && *last_durable_index == log.last_index()
    }
}

impl Membership {
    fn add_to(&self, out: &mut Vec<u64>) {
        let Self {
            can_campaign,
            pending_change,
            // The same in all nodes.
            replicas: _,
            founders: _,
            base: _,
            // These follow from the log.
            latest: _,
            latest_index: _,
            // These only save work and repeated events.
            is_committed: _,
            has_work: _,
            // A removed replica never returns.
            invitation: _,
        } = self;
        debug_assert!(pending_change.is_none(), "a removal waits for nobody");
        out.push((*can_campaign).into());
    }
}

impl Election {
    fn add_to(&self, out: &mut Vec<u64>, voters: NodeSet) {
        // The last three are only read with `resend`.
        let Self { granted, counted, own_vote_write, is_transfer, rejected: _, retry_at: _, attempts: _ } =
            self;
        debug_assert!(own_vote_write.is_none() && !is_transfer);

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
        // The lease is only read with leases on.
        let Self { deferred, pending, round, next_round_at, lease: _ } = self;

        out.extend([round.0, (*next_round_at <= now).into(), deferred.len() as u64]);
        out.extend(deferred.iter().map(|(read, _)| read.0));
        out.extend(pending.iter().flat_map(|PendingRead { read, index, round }| [read.0, index.0, round.0]));
    }
}
