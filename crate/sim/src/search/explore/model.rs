//! The states of a cluster, and the steps between them.
//!
//! A state is a few numbers: one for the history, and one for each local, which is a replica with the messages on
//! their way to it. Millions of states share some thousand replicas, so `Node` runs once for each replica and input,
//! and the rest is looked up. A lost message is one that is never delivered, so loss and cuts need no steps.

use std::rc::Rc;

use crate::raft::{Appended, Entry, Message, Micros, NodeId, Role, Rule, Rules};

use super::bounds::{Bounds, MAX_REPLICAS};
use super::invariants::{self, Broken, History};
use super::replica::{Input, NodeConfig, Replica, Report};
use super::symmetry::Renamings;
use super::tables::{Map, NONE, Numbered, bytes_of, hash};

/// The model's clock stands still.
pub(super) const NOW: Micros = Micros(1);

/// The history, then the local of each replica.
pub(super) type State = [u32; MAX_REPLICAS as usize + 1];

/// The ways to visit fewer states. They change neither the verdict nor the length of the shortest fault; the tests
/// switch them off to check that.
#[derive(Clone, Copy, Debug)]
pub(super) struct Reductions {
    /// States that differ only in the names of the replicas count as one.
    pub symmetry: bool,
    /// An answer that can never change its receiver again is dropped at once.
    pub dead_answers: bool,
    /// A step that only uses up a message or part of a bound is skipped.
    pub idle_steps: bool,
}

impl Reductions {
    pub(super) const ALL: Self = Self { symmetry: true, dead_answers: true, idle_steps: true };
}

#[derive(Debug)]
pub(super) struct Envelope {
    pub from: NodeId,
    pub to: NodeId,
    pub message: Message,
    /// A hash that does not depend on names.
    shape: u32,
}

#[derive(Clone, Copy)]
pub(super) struct Local {
    pub replica: u32,
    pub inbox: u32,
    /// A hash that does not depend on names, to sort the locals of a state.
    pub rank: u32,
    /// Its range in `Model::edges`, once that is known.
    edges: (u32, u32),
}

/// What an input does to a replica.
pub(super) struct ModelStep {
    pub input: Input,
    pub before: u32,
    pub after: u32,
    /// The envelopes, in the order of sending.
    pub sent: Vec<u32>,
    pub report: Report,
    is_history: bool,
}

/// A step, and the local that it leads to.
type Edge = (u32, u32);

#[derive(Clone, Copy)]
pub(super) struct Successor {
    pub state: State,
    pub step: u32,
    pub broken: Broken,
}

pub(super) struct Model {
    pub bounds: Bounds,
    pub node_config: NodeConfig,
    reductions: Reductions,
    checked: Broken,
    pub replicas: Numbered<Box<[u64]>, Replica>,
    pub envelopes: Numbered<Vec<u64>, Envelope>,
    /// Sorted lists of envelopes.
    pub inboxes: Numbered<Rc<[u32]>, Rc<[u32]>>,
    pub locals: Numbered<(u32, u32), Local>,
    pub histories: Numbered<Rc<History>, Rc<History>>,
    pub steps: Numbered<(u32, Input), ModelStep>,
    /// The deliveries and timeouts of all locals. They are possible whatever the history.
    edges: Vec<Edge>,
    /// The other inputs, by local.
    bounded_edges: Map<(u32, Input), Option<Edge>>,
    /// A local with one more envelope.
    arrivals: Map<(u32, u32), u32>,
    /// A history with one more step.
    continuations: Map<(u32, u32), (u32, Broken)>,
    pub renamings: Renamings,
}

impl Model {
    pub(super) fn new(bounds: Bounds, rules: Rules, reductions: Reductions) -> Self {
        Self {
            bounds,
            node_config: NodeConfig {
                replicas: bounds.replicas,
                settings: bounds.settings(),
                rules,
                seed: 1,
            },
            reductions,
            checked: if bounds.harm_only { Broken::harm() } else { Broken::ALL },
            replicas: Numbered::default(),
            envelopes: Numbered::default(),
            inboxes: Numbered::default(),
            locals: Numbered::default(),
            histories: Numbered::default(),
            steps: Numbered::default(),
            edges: Vec::new(),
            bounded_edges: Map::default(),
            arrivals: Map::default(),
            continuations: Map::default(),
            renamings: Renamings::new(bounds.replicas, reductions.symmetry),
        }
    }

    /// How many numbers of a state are in use.
    #[inline(always)]
    pub(super) const fn width(&self) -> usize {
        self.bounds.replicas as usize + 1
    }

    /// An estimate of the memory in use.
    pub(super) fn bytes(&self) -> usize {
        let values = self.replicas.bytes(900) + self.envelopes.bytes(200) + self.histories.bytes(300);
        let tables = self.inboxes.bytes(56) + self.locals.bytes(0) + self.steps.bytes(48);
        let memos = bytes_of(&self.bounded_edges) + bytes_of(&self.arrivals) + bytes_of(&self.continuations);
        values + tables + memos + self.edges.capacity() * size_of::<Edge>() + self.renamings.bytes()
    }

    /// The empty cluster.
    pub(super) fn start(&mut self) -> State {
        let mut state = State::default();
        state[0] = self.history(History::default());
        for id in (0..self.bounds.replicas).map(NodeId) {
            let replica = self.replica(&Replica::new(id, &self.node_config, NOW));
            state[1 + id.index()] = self.local(replica, Vec::new());
        }
        state
    }

    /// Replaces `out` with all steps that are possible in `state`.
    pub(super) fn successors(&mut self, state: &State, out: &mut Vec<Successor>) {
        out.clear();
        let (history, bounds) = (&self.histories[state[0]], &self.bounds);
        let crash = (history.crashes < bounds.crashes).then_some(Input::Crash);
        let put = (history.puts < bounds.puts).then_some(Input::Put);
        let get = (history.gets < bounds.gets).then_some(Input::Get(history.committed()));
        let may_remove = history.removals < bounds.removals;
        for index in 1..self.width() {
            let (first, end) = self.edges_of(state[index]);
            for edge in first..end {
                out.push(self.follow(state, index, self.edges[edge as usize]));
            }
            let replica = &self.replicas[self.locals[state[index]].replica];
            let (leads, voters) = (replica.leads(), replica.voters());
            let mut offer = |input| {
                if let Some(edge) = self.bounded_edge(state[index], input) {
                    out.push(self.follow(state, index, edge));
                }
            };
            crash.into_iter().for_each(&mut offer);
            if leads {
                put.into_iter().chain(get).for_each(&mut offer);
            }
            if leads && may_remove {
                voters.iter().map(Input::Remove).for_each(offer);
            }
        }
    }

    #[inline]
    fn follow(&mut self, from: &State, position: usize, (number, local): Edge) -> Successor {
        let mut state = *from;
        state[position] = local;
        let step = &self.steps[number];
        let (sent, mut broken) = (step.sent.len(), step.report.broken);
        if step.is_history {
            if !step.report.commits.is_empty() {
                let all =
                    from[1..self.width()].iter().map(|&local| &self.replicas[self.locals[local].replica]);
                let replica = (&self.replicas[step.before], &self.replicas[step.after]);
                broken = broken.with(invariants::of_quorum(replica, &step.report, &all));
            }
            let (history, more) = self.continued(from[0], number);
            (state[0], broken) = (history, broken.with(more));
        }
        for nth in 0..sent {
            let envelope = self.steps[number].sent[nth];
            let receiver = 1 + self.envelopes[envelope].to.index();
            state[receiver] = self.with_envelope(state[receiver], envelope);
        }
        Successor { state, step: number, broken: broken.within(self.checked) }
    }

    #[inline]
    fn edges_of(&mut self, local: u32) -> (u32, u32) {
        if self.locals[local].edges.0 == NONE {
            self.find_edges(local);
        }
        self.locals[local].edges
    }

    #[inline(never)]
    fn find_edges(&mut self, local: u32) {
        let Local { replica, inbox, .. } = self.locals[local];
        let replica = &self.replicas[replica];
        let time_out = (!replica.leads() && replica.term() < self.bounds.terms).then_some(Input::TimeOut);
        let (first, inbox) = (self.edges.len() as u32, Rc::clone(&self.inboxes[inbox]));
        for input in inbox.chunk_by(u32::eq).map(|equal| Input::Deliver(equal[0])).chain(time_out) {
            let edge = self.edge(local, input);
            self.edges.extend(edge);
        }
        self.locals[local].edges = (first, self.edges.len() as u32);
    }

    fn bounded_edge(&mut self, local: u32, input: Input) -> Option<Edge> {
        if let Some(&known) = self.bounded_edges.get(&(local, input)) {
            return known;
        }
        let edge = self.edge(local, input);
        self.bounded_edges.insert((local, input), edge);
        edge
    }

    fn edge(&mut self, local: u32, input: Input) -> Option<Edge> {
        let Local { replica, inbox, .. } = self.locals[local];
        let number = self.step(replica, input);
        let ModelStep { after, ref sent, ref report, .. } = self.steps[number];
        if self.reductions.idle_steps && after == replica && sent.is_empty() && report.broken.is_empty() {
            return None;
        }
        let mut inbox = self.inboxes[inbox].to_vec();
        if let Input::Deliver(envelope) = input
            && !self.bounds.repeats
        {
            inbox.remove(inbox.partition_point(|&other| other < envelope));
        }
        Some((number, self.local(after, inbox)))
    }

    fn step(&mut self, before: u32, input: Input) -> u32 {
        if let Some(known) = self.steps.find(&(before, input)) {
            return known;
        }
        let whole = input.with(|number| (self.envelopes[number].from, &self.envelopes[number].message));
        let (replica, sent, report) = self.replicas[before].step(whole, &self.node_config, NOW);
        let after = self.replica(&replica);
        let sent =
            sent.into_iter().map(|(to, message)| self.envelope(replica.node.id(), to, message)).collect();
        let is_history = History::notices(input, &report);
        self.steps.number((before, input), || ModelStep { input, before, after, sent, report, is_history })
    }

    #[inline]
    fn with_envelope(&mut self, local: u32, envelope: u32) -> u32 {
        if let Some(&known) = self.arrivals.get(&(local, envelope)) {
            return known;
        }
        let Local { replica, inbox, .. } = self.locals[local];
        let found = self.local(replica, [&self.inboxes[inbox][..], &[envelope]].concat());
        self.arrivals.insert((local, envelope), found);
        found
    }

    #[inline]
    fn continued(&mut self, history: u32, number: u32) -> (u32, Broken) {
        if let Some(&known) = self.continuations.get(&(history, number)) {
            return known;
        }
        let (mut next, step) = (History::clone(&self.histories[history]), &self.steps[number]);
        let broken =
            next.add(step.input, (&self.replicas[step.before], &self.replicas[step.after]), &step.report);
        let found = (self.history(next), broken);
        self.continuations.insert((history, number), found);
        found
    }

    /// Whether a message is left out of the inbox of `replica`, now and in all its later states.
    fn is_dropped(&self, replica: &Replica, message: &Message) -> bool {
        let (term, role) = (replica.node.term(), replica.node.role());
        let is_stale = message.term() < term;
        let is_dead = match message {
            _ if message.term() > term => false,
            Message::Vote { granted: false, .. } => true,
            // A replica never becomes a candidate or leader of the term in which it follows.
            Message::Vote { .. } => {
                self.node_config.rules.on(Rule::CountVotersOfThisTerm)
                    && (is_stale || role != Role::Candidate)
            }
            Message::AppendAnswer { .. } => is_stale || role == Role::Follower,
            _ => return is_stale && !self.bounds.stale_requests,
        };
        is_dead && self.reductions.dead_answers
    }

    pub(super) fn local(&mut self, number: u32, mut inbox: Vec<u32>) -> u32 {
        let replica = &self.replicas[number];
        inbox.retain(|&envelope| !self.is_dropped(replica, &self.envelopes[envelope].message));
        inbox.sort_unstable();
        if self.bounds.repeats {
            inbox.dedup();
        }
        let listed = self.inboxes.find(&inbox[..]).unwrap_or_else(|| {
            let shared: Rc<[u32]> = inbox[..].into();
            self.inboxes.number(Rc::clone(&shared), || shared)
        });
        self.locals.number((number, listed), || {
            let mail =
                inbox.iter().map(|&envelope| self.envelopes[envelope].shape).fold(0, u32::wrapping_add);
            // The high bits change seldom, so most steps leave the locals of a state in order.
            let high =
                u32::from(replica.term()) << 5 | u32::from(replica.leads()) << 4 | replica.log.len() as u32;
            let low =
                hash((mail, replica.commit(), replica.node.role() as u8, replica.node.log().last_term()));
            Local { replica: number, inbox: listed, rank: high << 22 | low >> 10, edges: (NONE, NONE) }
        })
    }

    pub(super) fn replica(&mut self, replica: &Replica) -> u32 {
        // The clone also gives back the spare capacity of the log.
        self.replicas.number(replica.fingerprint(NOW), || replica.clone())
    }

    pub(super) fn history(&mut self, history: History) -> u32 {
        let shared = Rc::new(history);
        self.histories.number(Rc::clone(&shared), || shared)
    }

    pub(super) fn envelope(&mut self, from: NodeId, to: NodeId, message: Message) -> u32 {
        let mut key = match message {
            Message::RequestVote { term, last_index, last_term, transfer } => {
                vec![0, term.0, last_index.0, last_term.0, transfer.into()]
            }
            Message::Vote { term, granted } => vec![1, term.0, granted.into()],
            Message::AppendEntries { term, previous_index, previous_term, ref entries, commit, round } => {
                let round = round.map_or(0, |round| round.0 + 1);
                vec![2, term.0, previous_index.0, previous_term.0, commit.0, round, entries.len() as u64]
            }
            Message::AppendAnswer { term, round, outcome } => match outcome {
                Appended::Matched(index) => vec![3, term.0, round.0, index.0],
                Appended::Conflict { previous_index, hint_index, hint_term } => {
                    vec![4, term.0, round.0, previous_index.0, hint_index.0, hint_term.0]
                }
            },
            _ => unreachable!("the model has no PreVote, transfers or snapshots"),
        };
        let shape = hash(&key);
        if let Message::AppendEntries { entries, .. } = &message {
            key.extend(entries.as_slice().iter().flat_map(Entry::fingerprint));
        }
        key.extend([from.0, to.0].map(u64::from));
        self.envelopes.number(key, || Envelope { from, to, message, shape })
    }
}
