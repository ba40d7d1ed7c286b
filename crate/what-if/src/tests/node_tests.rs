//! Gives the model and `raft::Node` the same RPCs, and compares them after every move.
//!
//! Figure 2 leaves open when a leader sends which entries, so the model picks each request's range. The
//! request's contents come from the sending node, and every reply is the receiving node's own.

use std::collections::VecDeque;

use crate::model::moves::{WhatIfFate as Fate, WhatIfMove as Move};
use crate::model::state::{Cluster, Rpc, WhatIfRole as Role, WhatIfRpcName as RpcName};
use crate::rules::Rules;
use crate::search::walk::{Random, Walk};
use playground_raft::raft::{
    self, Appended, Effect, HardState, Input, Log, LogIndex, Message, Micros, Node, NodeId, Payload, Roster,
    Round, Settings, Term,
};

struct Nodes {
    nodes: Vec<Node>,
    disks: Vec<(HardState, Log)>,
    held: [Option<Message>; 3],
}

fn boot(replica: usize, size: usize, disk: (HardState, Log)) -> Node {
    let settings = Settings { no_op: false, ..Settings::default() };
    Node::new(
        NodeId(replica as u8),
        Roster::of(size as u8),
        settings,
        raft::Rules::default(),
        1,
        disk,
        Micros::ZERO,
    )
}

fn payload(command: u16) -> Payload {
    Payload::Command(command.to_le_bytes().into())
}

impl Nodes {
    fn new(size: usize) -> Self {
        let nodes = (0..size).map(|replica| boot(replica, size, Default::default())).collect();
        Self { nodes, disks: vec![Default::default(); size], held: Default::default() }
    }

    /// Returns the node's reply, if any. Its own requests are lost.
    fn step(&mut self, replica: usize, input: Input) -> Option<Message> {
        let (node, (hard_state, log)) = (&mut self.nodes[replica], &mut self.disks[replica]);
        let (mut effects, mut reply) = (VecDeque::new(), None);
        node.step(Micros::ZERO, input, &mut effects);
        while let Some(effect) = effects.pop_front() {
            match effect {
                Effect::Persist(write) => {
                    write.apply_to(hard_state, log);
                    node.step(Micros::ZERO, Input::Persisted(write.id), &mut effects);
                }
                Effect::Send { message, .. } if message.is_answer() => reply = Some(message),
                _ => {}
            }
        }
        reply
    }

    fn request(&self, rpc: &Rpc) -> Message {
        let node = &self.nodes[rpc.from];
        let (term, log, previous_index) = (node.term(), node.log(), LogIndex(rpc.log_index as u64));
        if rpc.name == RpcName::RequestVote {
            return Message::RequestVote {
                term,
                last_index: log.last_index(),
                last_term: log.last_term(),
                transfer: false,
            };
        }
        let entries: Vec<_> =
            log.from(previous_index.next()).take(rpc.entries.entries().len()).cloned().collect();
        Message::AppendEntries {
            term,
            previous_index,
            previous_term: log.term_at(previous_index).expect("the logs are equal"),
            entries: entries.into(),
            commit: node.commit_index(),
            round: Some(Round::ZERO),
        }
    }

    /// Returns whether the node's reply agrees with the model's.
    fn carry(&mut self, mut message: Message, rpc: &Rpc, fate: Fate, slot: u8) -> bool {
        if !message.is_answer() && fate.delivers_request() {
            let input = Input::Message { from: NodeId(rpc.from as u8), message };
            message = self.step(rpc.to, input).expect("every request gets a reply");
        }
        let accepted = matches!(
            message,
            Message::Vote { granted: true, .. } | Message::AppendAnswer { outcome: Appended::Matched(_), .. }
        );
        if fate.holds() {
            self.held[usize::from(slot)] = Some(message);
        } else if fate == Fate::Deliver {
            self.step(rpc.from, Input::Message { from: NodeId(rpc.to as u8), message });
        }
        accepted == rpc.reply.is_some_and(|reply| reply.accepted)
    }

    fn follow(&mut self, played: Move, rpc: Option<&Rpc>, model: &Cluster) -> bool {
        match (played, rpc) {
            (Move::Timeout { replica }, _) => _ = self.step(replica, Input::TimeOut),
            (Move::Write { replica }, _) => _ = self.step(replica, Input::Propose(payload(model.writes))),
            (Move::Restart { replica }, _) => {
                self.nodes[replica] = boot(replica, model.size, self.disks[replica].clone());
            }
            (Move::Send { fate, slot, .. }, Some(rpc)) => {
                return self.carry(self.request(rpc), rpc, fate, slot.unwrap_or(0));
            }
            (Move::Deliver { slot, fate }, Some(rpc)) => {
                let message = self.held[usize::from(slot)].clone().expect("it is held");
                return self.carry(message, rpc, fate, slot);
            }
            _ => unreachable!("a walk has no {played:?}"),
        }
        true
    }

    fn agree_with(&self, model: &Cluster) -> bool {
        self.nodes.iter().zip(model.all()).all(|(node, own)| {
            let role = match own.role {
                Role::Follower => raft::Role::Follower,
                Role::Candidate => raft::Role::Candidate,
                Role::Leader => raft::Role::Leader,
            };
            let entries =
                own.log.entries().iter().map(|entry| (Term(entry.term.into()), payload(entry.command)));
            node.role() == role
                && node.term() == Term(own.term as u64)
                && node.voted_for().map_or(0, |id| i32::from(id.0) + 1) == own.voted_for
                && node.commit_index() == LogIndex(own.commit_index as u64)
                && node.log().from(LogIndex(1)).map(|entry| (entry.term, entry.payload.clone())).eq(entries)
        })
    }
}

/// The cluster at the end, or the moves up to the first disagreement.
fn compare(rules: &Rules, seed: u64) -> Result<Cluster, Vec<Move>> {
    let mut model = Cluster::new(3 + seed as usize % 3);
    let mut nodes = Nodes::new(model.size);
    let mut walk = Walk::new(&model);
    walk.extend(rules, &mut Random::new(seed, 0), 10);
    for (nth, &played) in walk.moves.iter().enumerate() {
        let rpc = model.trace(rules, played).rpc;
        if !nodes.follow(played, rpc.as_ref(), &model) || !nodes.agree_with(&model) {
            return Err(walk.moves[..=nth].to_vec());
        }
    }
    Ok(model)
}

#[test]
fn the_model_and_the_node_agree_in_ten_thousand_runs() {
    let rules = Rules::raft();
    let mut runs_with_commits = 0;
    for seed in 0..10_000 {
        let end = compare(&rules, seed).unwrap_or_else(|moves| panic!("seed {seed}: {moves:?}"));
        assert_eq!(end.loss, None, "seed {seed}");
        runs_with_commits += usize::from(end.applied.last_index() > 0);
    }
    assert!(runs_with_commits > 5_000, "{runs_with_commits}");
}

#[test]
fn the_comparison_notices_a_changed_line() {
    for change in [
        "restart.vote = none",
        "tally.fresh = true",
        "append.truncates = true",
        "leader.commits = 2 * copies > n",
    ] {
        let rules = Rules::read(change).unwrap();
        assert!((0..10_000).any(|seed| compare(&rules, seed).is_err()), "{change}");
    }
}
