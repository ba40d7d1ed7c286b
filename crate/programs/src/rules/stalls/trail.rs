//! The lines that last moved each part of the Raft. A stall has no step of its own, so these give it a line.

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use crate::engine::message::Message;
use crate::engine::process::SourceLocation;
use crate::engine::rpc::{Command, Rpc, RpcKind};
use crate::engine::traffic::STORM;
use crate::observe::naming::letters;
use crate::observe::observation::{Observation, Tracked};
use crate::observe::ready::Handed;
use crate::observe::state::State;
use crate::observe::variables::PeerIndex;
use crate::raft::{Micros, NodeId, NodeSet};
use crate::sim::Address;

use super::lowering::Lowering;

/// A program may invent any number of message types.
const MAX_REQUEST_TYPES: usize = 50;

const MAX_WINS: usize = 200;

/// A leader hears from a connected follower at least this often.
pub const LONGEST_SILENCE: Micros = Micros(1_000_000);

/// An unbroken series of successful responses that have reached a leader from one follower.
#[derive(Clone, Copy)]
pub struct Heard {
    pub term: Option<i64>,
    /// When the first of them that acknowledged a command arrived, since the leader began to wait for a commit.
    pub entries_since: Option<Micros>,
    pub last: Micros,
}

/// A leader has an uncommitted entry of its own term, and has committed nothing since.
pub struct CommitWait {
    pub since: Micros,
    /// The position of the first such entry in the log.
    position: usize,
}

/// What a leader and one follower last did with each other.
#[derive(Default)]
pub struct Link {
    /// The line that sent AppendEntries or a snapshot.
    pub call: Option<Rc<SourceLocation>>,
    pub next_index: Lowering,
    /// How many requests the follower has rejected since nextIndex was last lowered.
    pub rejections_since_lowered: usize,
    /// Whether nextIndex has not risen since then.
    pub is_lowered: bool,
    /// The term and the last command of the latest AppendEntries with entries that the follower accepted.
    pub accepted: Option<(i64, Command)>,
    pub heard: Option<Heard>,
}

/// When one process last committed and applied an entry.
#[derive(Clone, Copy, Default)]
pub struct Advances {
    /// The commit index that it raised itself. One that it loaded at a restart or took from a snapshot does not count.
    pub commit: usize,
    pub committed_at: Micros,
    pub applied_at: Micros,
}

/// A replica has become the leader, at this line.
pub struct Win {
    pub at: Micros,
    pub leader: NodeId,
    pub place: Option<Rc<SourceLocation>>,
}

/// The requests of one type.
#[derive(Default)]
struct Requests {
    kind: RpcKind,
    count: u64,
    last_line: Option<Rc<SourceLocation>>,
}

/// All peers run the same code, so most lines are kept once for the cluster.
#[derive(Default)]
pub struct Trail {
    /// The line that set or advanced the election timer. The adapter fills this in, if it can tell.
    pub timer: Option<Rc<SourceLocation>>,
    /// The last line that changed a variable while a leader handled a successful response. The adapter fills this in, too.
    pub acknowledgement: Option<Rc<SourceLocation>>,
    /// The line that cut a log in a way that the adapter could not follow.
    pub log_lost_at: Option<Rc<SourceLocation>>,
    pub asks_for_votes: Option<Rc<SourceLocation>>,
    /// The line that raised a candidate's term.
    raises_term: Option<Rc<SourceLocation>>,
    /// The latest ones, in order.
    pub wins: VecDeque<Win>,
    /// The line that counted a vote. The adapter fills this in, if it can tell.
    pub counts_vote: Option<Rc<SourceLocation>>,
    /// By replica and term, the line that adopted the term and left the old vote in place. Also from the adapter.
    pub kept_votes: BTreeMap<(NodeId, i64), Option<Rc<SourceLocation>>>,
    pub match_index: Option<Rc<SourceLocation>>,
    pub commit_of_leader: Option<Rc<SourceLocation>>,
    pub commit_of_follower: Option<Rc<SourceLocation>>,
    pub apply: Option<Rc<SourceLocation>>,
    /// The first lower-case field whose value a message has lost, and the line that sent that message.
    pub unsent: Option<(String, Option<Rc<SourceLocation>>)>,
    /// By leader and follower.
    pub links: BTreeMap<(NodeId, NodeId), Link>,
    pub advances: BTreeMap<NodeId, Advances>,
    /// By leader.
    pub waits_to_commit: BTreeMap<NodeId, CommitWait>,
    /// The replicas that have asked for votes, and have sent nothing but refusals since.
    pub candidates: NodeSet,
    /// Where the goroutines of each replica wait, the oldest first.
    waits: BTreeMap<NodeId, Vec<SourceLocation>>,
    requests: BTreeMap<String, Requests>,
}

/// The functions of a stack. A closure counts as the function that it is written in.
fn functions(place: &SourceLocation) -> impl Iterator<Item = &str> {
    let names = std::iter::once(place).chain(&place.callers).filter_map(|one| one.function.as_deref());
    names.filter_map(|name| name.split('.').next())
}

fn caller_of(place: &SourceLocation) -> Option<Rc<SourceLocation>> {
    let (caller, rest) = place.callers.split_first()?;
    Some(Rc::new(SourceLocation { callers: rest.to_vec(), ..caller.clone() }))
}

impl Trail {
    pub fn take_message(&mut self, from: NodeId, message: &Message) {
        self.take_message_with_line(from, message, &message.place);
    }

    /// `place` is the line that decided on the message, which may be a caller of the line that sent it.
    pub fn take_message_with_line(
        &mut self,
        from: NodeId,
        message: &Message,
        place: &Option<Rc<SourceLocation>>,
    ) {
        let rpc = &message.rpc;
        if rpc.is_request(RpcKind::RequestVote) {
            self.asks_for_votes.clone_from(place);
            self.candidates.insert(from);
        } else if rpc.kind != RpcKind::Other && !rpc.refuses() {
            self.candidates = self.candidates.without(NodeSet::only(from));
        }
        for receiver in &message.receivers {
            let Address::Replica(to) = *receiver else { continue };
            if !rpc.is_response {
                self.count_request(&message.name, rpc.kind, place);
            }
            if rpc.is_request(RpcKind::AppendEntries) || rpc.is_request(RpcKind::InstallSnapshot) {
                let link = self.links.entry((from, to)).or_default();
                link.call.clone_from(place);
                if link.next_index.take_request() {
                    link.rejections_since_lowered = 0;
                }
            } else if rpc.is_response_to(RpcKind::AppendEntries) && rpc.refuses() {
                self.links.entry((to, from)).or_default().rejections_since_lowered += 1;
            } else if let (Some(true), Some(term), Some(command)) =
                (rpc.accepted, rpc.term, &rpc.last_command)
            {
                self.links.entry((to, from)).or_default().accepted = Some((term, command.clone()));
            }
        }
    }

    /// A message has reached the replica `to`.
    pub fn take_arrival(&mut self, at: Micros, from: NodeId, to: NodeId, rpc: &Rpc) {
        if !rpc.is_response_to(RpcKind::AppendEntries) && !rpc.is_response_to(RpcKind::Heartbeat) {
            return;
        }
        let Some(wait) = self.waits_to_commit.get(&to) else { return };
        let link = self.links.entry((to, from)).or_default();
        let series =
            link.heard.filter(|heard| heard.term == rpc.term && at <= heard.last.after(LONGEST_SILENCE));
        let earlier = series.and_then(|heard| heard.entries_since).filter(|&since| since > wait.since);
        let entries_since = earlier.or(rpc.last_command.is_some().then_some(at));
        link.heard =
            (rpc.accepted == Some(true)).then_some(Heard { term: rpc.term, entries_since, last: at });
    }

    /// The line that last raised a leader's commit index. If followers use the same helper, the line that called it.
    pub(super) fn line_that_decides_commits(&self) -> Option<Rc<SourceLocation>> {
        let own = self.commit_of_leader.as_ref()?;
        let is_shared = |other: &Rc<SourceLocation>| other.file == own.file && other.line == own.line;
        let caller = caller_of(own).filter(|_| self.commit_of_follower.as_ref().is_some_and(is_shared));
        caller.or_else(|| Some(Rc::clone(own)))
    }

    /// The call of the function that starts an election. That function may ask for votes through several helpers.
    pub(super) fn line_that_decides_elections(&self) -> Option<Rc<SourceLocation>> {
        let asks = self.asks_for_votes.as_deref()?;
        let also_asks =
            |line: &&SourceLocation| asks.callers.iter().any(|caller| caller.function == line.function);
        caller_of(self.raises_term.as_deref().filter(also_asks).unwrap_or(asks))
    }

    fn follow_wait_to_commit(&mut self, at: Micros, id: NodeId, before: &State, state: &State) {
        // A follower that has just caught up with the entry could not acknowledge it before.
        for (&leader, wait) in &self.waits_to_commit {
            if before.log.get(wait.position) != state.log.get(wait.position)
                && let Some(link) = self.links.get_mut(&(leader, id))
            {
                link.heard = None;
            }
        }
        let new_wait = || {
            let first_own = state.log.partition_point(|entry| entry.term < state.term);
            CommitWait { since: at, position: first_own.max(state.commit) }
        };
        let ends_with_own = state.log.last().is_some_and(|last| last.term == state.term);
        if !state.leads || !ends_with_own || state.commit >= state.log.len() {
            self.waits_to_commit.remove(&id);
        } else if state.commit == before.commit && state.term == before.term {
            self.waits_to_commit.entry(id).or_insert_with(new_wait);
        } else {
            self.waits_to_commit.insert(id, new_wait());
        }
    }

    fn count_request(&mut self, name: &str, kind: RpcKind, place: &Option<Rc<SourceLocation>>) {
        if let Some(known) = self.requests.get_mut(name) {
            known.count += 1;
            known.last_line.clone_from(place);
        } else if self.requests.len() < MAX_REQUEST_TYPES {
            self.requests.insert(name.into(), Requests { kind, count: 1, last_line: place.clone() });
        }
    }

    pub fn take_observation(&mut self, at: Micros, from: NodeId, observation: &Observation, before: &State) {
        if let Observation::StateChanged { state, lines } = observation {
            if state.term > before.term && state.vote == Some(from) {
                self.raises_term.clone_from(&lines.term);
            }
            if state.leads && !before.leads {
                if self.wins.len() == MAX_WINS {
                    self.wins.pop_front();
                }
                self.wins.push_back(Win { at, leader: from, place: lines.role.clone() });
            }
            self.follow_wait_to_commit(at, from, before, state);
        }
        match observation {
            // A snapshot raises the commit index too, but never because of a new command.
            Observation::StateChanged { state, lines }
                if state.commit > before.commit && state.snapshot == before.snapshot =>
            {
                let last =
                    if state.leads { &mut self.commit_of_leader } else { &mut self.commit_of_follower };
                *last = lines.of_commit(before.commit).or_else(|| last.take());
                // A process that is still loading its state has no log before this change.
                if !before.log.is_empty() {
                    let advances = self.advances.entry(from).or_default();
                    advances.commit = state.commit;
                    advances.committed_at = at;
                }
            }
            Observation::Tracks(tracked) => self.take_peer_index(from, tracked),
            Observation::Applied { place, .. } | Observation::Hands(Handed::Committed { place, .. }) => {
                self.apply.clone_from(place);
                self.advances.entry(from).or_default().applied_at = at;
            }
            Observation::FieldLost { field, place } => {
                self.unsent.get_or_insert_with(|| (field.clone(), place.clone()));
            }
            Observation::GoroutinesWait(places) => {
                self.waits.insert(from, places.clone());
            }
            _ => {}
        }
    }

    fn take_peer_index(&mut self, leader: NodeId, tracked: &Tracked) {
        if tracked.follower == leader {
            return;
        }
        match tracked.index {
            PeerIndex::Match if tracked.entry > 0 => self.match_index.clone_from(&tracked.place),
            PeerIndex::Match => {}
            PeerIndex::Next => {
                let link = self.links.entry((leader, tracked.follower)).or_default();
                if link.next_index.value != Some(tracked.value) {
                    link.is_lowered = link.next_index.value > Some(tracked.value);
                }
                link.next_index.take_assignment(tracked.value, tracked.place.clone());
            }
        }
    }

    pub fn crashed(&mut self, replica: NodeId) {
        self.waits.remove(&replica);
        self.waits_to_commit.remove(&replica);
        self.candidates = self.candidates.without(NodeSet::only(replica));
        self.advances.remove(&replica);

        for (_, link) in self.links.iter_mut().filter(|((leader, _), _)| *leader == replica) {
            link.next_index = Lowering::default();
        }
    }

    /// The program's name for this kind of request, and the line that last sent one.
    pub fn last_request(&self, kind: RpcKind) -> Option<(&str, &SourceLocation)> {
        let of_kind = self.requests.iter().filter(|(_, requests)| requests.kind == kind);
        let (name, requests) = of_kind.max_by_key(|(_, requests)| requests.count)?;
        Some((name, requests.last_line.as_deref()?))
    }

    /// The type of request that a storm consists of, and the line that last sent one. None if the storm comes from clients.
    pub fn storm(&self) -> Option<(&str, Rc<SourceLocation>)> {
        let (name, requests) = self.requests.iter().max_by_key(|(_, requests)| requests.count)?;
        if requests.count < STORM / 4 {
            return None;
        }
        Some((name, requests.last_line.clone()?))
    }

    /// Where the oldest goroutine of a peer waits that is in a function whose name fits. Younger ones are often left over
    /// from earlier calls.
    fn waits_in(&self, peer: NodeId, fits: impl Fn(&str) -> bool) -> Option<Rc<SourceLocation>> {
        let oldest = self.waits.get(&peer)?.iter().find(|place| functions(place).any(&fits))?;
        Some(Rc::new(oldest.clone()))
    }

    /// Where the goroutine waits whose name suggests that it starts elections.
    pub(super) fn waiting_timer(&self, peer: NodeId) -> Option<Rc<SourceLocation>> {
        self.waits_in(peer, |function| {
            let has = |parts: &[&str]| parts.iter().any(|part| letters(function).contains(part));
            has(&["elect"])
                || has(&["tick", "timeout", "timer", "follower", "candidate"])
                    && !has(&["heartbeat", "append", "replic", "appl", "commit", "send"])
        })
    }

    /// Where the goroutine waits that has applied commands. If none ever has, its name has to suggest that.
    pub(super) fn waiting_applier(&self, peer: NodeId) -> Option<Rc<SourceLocation>> {
        match &self.apply {
            Some(line) => self.waits_in(peer, |function| functions(line).any(|own| own == function)),
            None => self.waits_in(peer, |function| letters(function).contains("appl")),
        }
    }
}
