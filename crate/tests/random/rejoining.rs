//! A host that uses only `Node`, and does everything at random moments. It asks any
//! node for invitations, uses them late, adds replicas early, and delays messages without limit.

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use oorandom::Rand32;
use raft_playground::raft::{
    Change, Effect, Entry, HardState, Input, Invitation, InvitationRequest, Log, LogIndex, Message, Micros,
    Node, NodeId, NodeSet, Payload, Role, Roster, Rules, Settings, Term,
};

const REPLICAS: u8 = 4;
const SEEDS: u64 = 300;
const STEPS: usize = 10_000;

type Ask = fn(&mut Node, Micros, NodeId, &mut InvitationRequest, &mut VecDeque<Effect>) -> Option<Invitation>;

enum Server {
    Running {
        node: Box<Node>,
        disk: (HardState, Log),
    },
    /// Also has the last entry that was committed when the disk was lost.
    DiskLost(InvitationRequest, LogIndex),
    Invited(Invitation),
}

struct Host {
    ask: Ask,
    random: Rand32,
    now: Micros,
    servers: Vec<Server>,
    network: Vec<(NodeId, NodeId, Message)>,
    /// One side of a partition. Messages to the other side wait until it heals.
    side: NodeSet,
    /// Each committed entry, and the term in which it was first applied.
    committed: BTreeMap<LogIndex, (Entry, Term)>,
    joins: usize,
    is_safe: bool,
}

impl Host {
    fn run(seed: u64, ask: Ask) -> Self {
        let mut host = Self {
            ask,
            random: Rand32::new(seed),
            now: Micros::ZERO,
            servers: Vec::new(),
            network: Vec::new(),
            side: NodeSet::default(),
            committed: BTreeMap::new(),
            joins: 0,
            is_safe: true,
        };
        host.servers = (0..REPLICAS).map(|id| host.start(NodeId(id), Default::default(), None)).collect();

        for _ in 0..STEPS {
            if host.is_safe {
                host.act();
            }
        }
        host
    }

    fn start(&self, id: NodeId, durable: (HardState, Log), invitation: Option<Invitation>) -> Server {
        let roster = Roster { founders: NodeSet::first(3), ..Roster::of(REPLICAS) };
        let disk = durable.clone();
        let mut node =
            Node::new(id, roster, Settings::default(), Rules::default(), self.now.0, durable, self.now);
        if let Some(invitation) = invitation {
            node = node.joining(invitation);
        }
        Server::Running { disk, node: Box::new(node) }
    }

    fn act(&mut self) {
        self.now = self.now.after(Micros::from_millis(1));
        let [id, other] = [(); 2].map(|()| NodeId(self.random.rand_range(0..REPLICAS.into()) as u8));

        match self.random.rand_range(0..1_000) {
            0..1 => self.side = NodeSet::only(id).with(NodeSet::only(other)),
            1..3 => self.side = NodeSet::only(id),
            3..7 => self.lose_disk(id),
            7..8 => self.restart(id),
            8..40 => self.join(id),
            40..190 => self.ask_for_invitation(id, other),
            190..210 => self.step(id, Input::Propose(Payload::Command(Rc::from(self.now.0.to_le_bytes())))),
            210..350 => self.step(id, Input::Tick),
            350..450 => self.remove(id, other),
            450..500 => self.step(id, Input::Change(Change::AddVoter(other))),
            _ => self.deliver(),
        }
    }

    /// A run is stuck once it has lost a quorum, so this spares a cluster that cannot do without the disk.
    fn lose_disk(&mut self, id: NodeId) {
        let nodes = self.servers.iter().filter_map(|server| match server {
            Server::Running { node, .. } => Some(node),
            _ => None,
        });
        let others: NodeSet = nodes.clone().map(|node| node.id()).filter(|&other| other != id).collect();
        let Some(newest) = nodes.max_by_key(|node| (node.log().last_term(), node.log().last_index())) else {
            return;
        };

        let voters = newest.configuration().voters;
        if newest.accepts_changes() && 2 * voters.within(others).len() > voters.len() {
            let committed = LogIndex(self.committed.len() as u64);
            self.servers[id.index()] = Server::DiskLost(InvitationRequest::new(id), committed);
        }
    }

    /// Keeps three voters, except to replace a disk.
    fn remove(&mut self, asked: NodeId, id: NodeId) {
        let Server::Running { node, .. } = &self.servers[asked.index()] else { return };

        if node.configuration().voters.len() > 3 || matches!(self.servers[id.index()], Server::DiskLost(..)) {
            self.step(asked, Input::Change(Change::Remove(id)));
        }
    }

    fn restart(&mut self, id: NodeId) {
        if let Server::Running { node, disk } = &self.servers[id.index()] {
            self.servers[id.index()] = self.start(id, disk.clone(), node.invitation());
        }
    }

    fn join(&mut self, id: NodeId) {
        if let Server::Invited(invitation) = self.servers[id.index()] {
            self.servers[id.index()] = self.start(id, Default::default(), Some(invitation));
            self.joins += 1;
        }
    }

    fn ask_for_invitation(&mut self, asked: NodeId, id: NodeId) {
        let both = self.servers.get_disjoint_mut([asked.index(), id.index()]);
        let Ok([Server::Running { node, .. }, Server::DiskLost(request, committed)]) = both else { return };

        let mut effects = VecDeque::new();
        if let Some(invitation) = (self.ask)(node, self.now, id, request, &mut effects) {
            // The lost disk may have helped to commit any of those entries, so the invitation must cover them.
            self.is_safe &= invitation.index >= *committed;
            self.servers[id.index()] = Server::Invited(invitation);
        }
        self.carry_out(asked, effects);
    }

    fn deliver(&mut self) {
        // Starting at a random place reorders the messages.
        let start = self.random.rand_range(0..self.network.len() as u32 + 1);
        self.network.rotate_left(start as usize);

        let side = self.side;
        if let Some(next) =
            self.network.iter().position(|&(from, to, _)| side.contains(from) == side.contains(to))
        {
            let (from, to, message) = self.network.swap_remove(next);
            self.step(to, Input::Message { from, message });
        }
    }

    fn step(&mut self, id: NodeId, input: Input) {
        let Server::Running { node, .. } = &mut self.servers[id.index()] else { return };

        let mut effects = VecDeque::new();
        node.step(self.now, input, &mut effects);
        self.carry_out(id, effects);
    }

    fn carry_out(&mut self, id: NodeId, mut effects: VecDeque<Effect>) {
        let Server::Running { node, disk } = &mut self.servers[id.index()] else { return };

        while let Some(effect) = effects.pop_front() {
            match effect {
                Effect::Persist(write) => {
                    write.apply_to(&mut disk.0, &mut disk.1);
                    node.step(self.now, Input::Persisted(write.id), &mut effects);
                }
                Effect::Send { to, message, .. } => self.network.push((id, to, message)),

                // State Machine Safety.
                Effect::Apply { first, last } => {
                    for (index, entry) in (first.0..=last.0).map(LogIndex).zip(node.log().from(first)) {
                        let (agreed, _) = self.committed.entry(index).or_insert((entry.clone(), node.term()));
                        self.is_safe &= agreed == entry;
                    }
                }

                // Leader Completeness.
                Effect::LedBy(_) if node.role() == Role::Leader => {
                    for (&index, (entry, term)) in &self.committed {
                        self.is_safe &= *term > node.term() || node.log().entry(index) == Some(entry);
                    }
                }
                _ => {}
            }
        }
    }
}

#[test]
fn confirmed_invitations_lose_no_committed_entry() {
    let mut joins = 0;

    for seed in 0..SEEDS {
        let host =
            Host::run(seed, |node, now, _, request, effects| node.request_invitation(now, request, effects));
        assert!(host.is_safe, "seed {seed}");
        joins += host.joins;
    }
    assert!(joins > SEEDS as usize, "only {joins} replicas joined");
}

#[test]
fn unconfirmed_invitations_fail_the_same_checks() {
    assert!(
        (0..SEEDS).any(|seed| !Host::run(seed, |node, _, id, _, _| node.unconfirmed_invitation(id)).is_safe)
    );
}
