//! The clients that wait at a replica: for a leader, for their entry to be committed, or for their read to be answered.

use std::collections::VecDeque;
use std::rc::Rc;

use crate::kv::{Answer, Command, Mark, Op};
use crate::raft::{Input, LogIndex, Node, NodeId, Payload, ReadId, ReadWay, Term};

use super::address::ClientId;
use super::envelope::{Body, Reply, RequestId};
use super::host::Host;
use super::replica::{Replica, Surroundings};
use crate::scenario::GraderVersion;

/// How many requests a replica holds while it knows no leader. It redirects any further ones.
const WAITING_ROOM: usize = 1_000;

/// The clients that wait at one replica.
#[derive(Clone, Debug, Default)]
pub(super) struct Waiters {
    /// Those whose command is in the log but not applied, in log order.
    pending: VecDeque<Pending>,
    /// Those whose requests came while no leader was known.
    waiting: VecDeque<Waiting>,
    /// A leader, and the clients that cannot reach it. They wait until this replica hears from that leader, or knows
    /// another one.
    turned_back: (Option<NodeId>, VecDeque<Waiting>),
    /// The clients that were redirected to that leader since it was last heard from. Only tracked in version 2 of the
    /// grader.
    sent_on: Vec<ClientId>,
    /// Those whose reads the node has accepted, in order.
    reading: VecDeque<(ReadId, Waiting)>,
    last_read: ReadId,
}

#[derive(Clone, Debug)]
struct Pending {
    index: LogIndex,
    term: Term,
    waiting: Waiting,
}

#[derive(Clone, Debug)]
pub(super) struct Waiting {
    client: ClientId,
    request: RequestId,
    pub(super) op: Rc<Op>,
    mark: Option<Mark>,
    way: Option<ReadWay>,
}

/// What an unanswered request waits for at a replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wait {
    /// Its entry is in the log, but must be committed and applied.
    Entry {
        /// The index of the entry.
        index: LogIndex,
        /// The term of the entry.
        term: Term,
    },
    /// It is a read that bypasses the log.
    Read(ReadId),
    /// The replica does not know a leader.
    Leader,
    /// The client cannot reach the leader that the replica knows, and waits for another.
    OtherLeader,
}

impl Waiters {
    /// After a crash, nobody who waited gets an answer.
    pub(super) fn clear(&mut self) {
        self.pending.clear();
        self.waiting.clear();
        self.turned_back.1.clear();
        self.reading.clear();
    }

    /// Notes that a client is redirected to the leader.
    fn send_on(&mut self, client: ClientId, leader: Option<NodeId>) {
        if self.turned_back.0 != leader {
            self.turned_back.0 = leader;
            self.sent_on.clear();
        }
        if !self.sent_on.contains(&client) {
            self.sent_on.push(client);
        }
    }

    /// Whether a client was redirected to the leader, and nothing was heard from that leader since.
    fn returns(&self, client: ClientId, leader: Option<NodeId>) -> bool {
        self.turned_back.0 == leader && self.sent_on.contains(&client)
    }

    /// This leader is alive, so clients that could not reach it need not wait for another.
    #[inline]
    pub(super) fn hear_of(&mut self, from: NodeId) {
        if self.turned_back.0 == Some(from) {
            self.turned_back.0 = None;
        }
    }

    /// Drops clients that wait for entries covered by a snapshot, because nobody can say whether their own entries are
    /// among them. They get no answer, as after a crash.
    pub(super) fn give_up_before(&mut self, applied: LogIndex) {
        let gone = self.pending.partition_point(|pending| pending.index <= applied);
        self.pending.drain(..gone);
    }

    /// Removes and returns the client that waits for a read.
    pub(super) fn reader(&mut self, read: ReadId) -> Option<Waiting> {
        let place = self.reading.binary_search_by_key(&read, |&(read, _)| read).ok()?;
        self.reading.remove(place).map(|(_, waiting)| waiting)
    }

    /// The node cannot answer this read. Like any request, it now waits for a leader to be redirected to.
    pub(super) fn wait_again(&mut self, read: ReadId) {
        let reader = self.reader(read);
        self.waiting.extend(reader);
    }
}

impl Replica {
    /// Handles a client's request. The leader replicates it or reads, and other replicas redirect the client to the
    /// leader. If no leader is known, or this one is handing over to another, the request waits.
    ///
    /// It also waits if the client cannot reach the known leader. Otherwise the client would be sent to and fro until
    /// the others notice that the leader is gone. The replica knows this if the client names that leader itself, or
    /// comes back after a redirect.
    pub fn receive_request(
        &mut self,
        client: ClientId,
        named: Option<NodeId>,
        request: RequestId,
        (op, mark, way): (Rc<Op>, Option<Mark>, Option<ReadWay>),
        around: &mut Surroundings<'_>,
    ) {
        let waiting = Waiting { client, request, op, mark, way };
        let known = self.node.as_ref().and_then(Node::leader);
        if self.host.waiters.waiting.len() + self.host.waiters.turned_back.1.len() >= WAITING_ROOM {
            // Not "fail": the command was not executed, and another replica may have room.
            self.host.answer(&waiting, Reply::Redirect, around);
        } else if known.is_some()
            && known != Some(self.id())
            && (named == known || self.host.waiters.returns(client, known))
        {
            self.host.waiters.turned_back.0 = known;
            self.host.waiters.turned_back.1.push_back(waiting);
        } else {
            self.host.waiters.waiting.push_back(waiting);
            self.settle_waiting(around);
        }
    }

    /// Handles the requests that need not wait any longer. A replica outside the configuration may never know a leader,
    /// so it always redirects clients.
    #[inline(always)]
    pub(super) fn settle_waiting(&mut self, around: &mut Surroundings<'_>) {
        if !(self.host.waiters.waiting.is_empty() && self.host.waiters.turned_back.1.is_empty()) {
            self.settle_those_who_wait(around);
        }
    }

    fn settle_those_who_wait(&mut self, around: &mut Surroundings<'_>) {
        let (named, turned_back) = &mut self.host.waiters.turned_back;
        if !turned_back.is_empty() && *named != self.node.as_ref().and_then(Node::leader) {
            self.host.waiters.waiting.append(turned_back);
        }
        while !self.host.waiters.waiting.is_empty()
            && let Some(node) = &self.node
            && let leader = node.leader()
            && (leader.is_some() || node.is_outside())
            && node.hands_over_to().is_none()
            && let Some(waiting) = self.host.waiters.waiting.pop_front()
        {
            if leader != Some(self.id()) {
                // Clients of version 1 name the leader that they cannot reach.
                if around.post.grader.version == GraderVersion::V2 {
                    self.host.waiters.send_on(waiting.client, leader);
                }
                self.host.answer(&waiting, Reply::Redirect, around);
                continue;
            }
            let way = waiting.way.unwrap_or(around.blueprint.settings.reads);
            if way != ReadWay::Log && matches!(*waiting.op, Op::Get { .. }) {
                self.read(waiting, way, around);
            } else {
                self.propose(waiting, around);
            }
        }
    }

    /// Reads without the log. The node decides when.
    fn read(&mut self, waiting: Waiting, way: ReadWay, around: &mut Surroundings<'_>) {
        let read = self.host.waiters.last_read.next();
        self.host.waiters.last_read = read;
        self.host.waiters.reading.push_back((read, waiting));
        self.take_in(Input::Read { read, way }, around);
    }

    fn propose(&mut self, waiting: Waiting, around: &mut Surroundings<'_>) {
        let Some(node) = &self.node else { return };
        let command = Payload::Command(Command::encode(&waiting.op, waiting.mark));
        // The index must be known before the step, because a single-replica cluster commits at once.
        let (index, term) = (node.log().last_index().next(), node.term());
        // Clients from an earlier leadership may still wait for higher indexes.
        let place = self.host.waiters.pending.partition_point(|pending| pending.index <= index);
        self.host.waiters.pending.insert(place, Pending { index, term, waiting });
        self.take_in(Input::Propose(command), around);
    }

    /// The ids of the unanswered requests, in no particular order.
    pub fn unanswered(&self) -> impl Iterator<Item = RequestId> {
        let pending = self.host.waiters.pending.iter().map(|pending| &pending.waiting);
        let reading = self.host.waiters.reading.iter().map(|(_, waiting)| waiting);
        let waiting = self.host.waiters.waiting.iter().chain(&self.host.waiters.turned_back.1);
        pending.chain(reading).chain(waiting).map(|waiting| waiting.request)
    }

    /// What a request waits for at this replica, if it does.
    #[must_use]
    pub fn waits_for(&self, request: RequestId) -> Option<Wait> {
        let is = |waiting: &Waiting| waiting.request == request;
        let pending = self.host.waiters.pending.iter().find(|pending| is(&pending.waiting));
        let entry = pending.map(|&Pending { index, term, .. }| Wait::Entry { index, term });
        let reading = self.host.waiters.reading.iter().find(|(_, waiting)| is(waiting));
        entry
            .or_else(|| reading.map(|&(read, _)| Wait::Read(read)))
            .or_else(|| self.host.waiters.waiting.iter().any(is).then_some(Wait::Leader))
            .or_else(|| self.host.waiters.turned_back.1.iter().any(is).then_some(Wait::OtherLeader))
    }
}

impl Host {
    /// Answers the client that waits for the entry committed at `index` in `term`. Clients that wait for another entry
    /// there are free to be served again: only now is it certain that their entry can never be committed. Its removal
    /// from this log did not prove that, because another replica might have had it and become leader.
    pub(super) fn answer_pending(
        &mut self,
        index: LogIndex,
        term: Term,
        answer: Option<&Answer>,
        around: &mut Surroundings<'_>,
    ) {
        while self.waiters.pending.front().is_some_and(|pending| pending.index <= index)
            && let Some(pending) = self.waiters.pending.pop_front()
        {
            match answer {
                Some(answer) if pending.index == index && pending.term == term => {
                    let reply = match answer {
                        Answer::Ok(value) => Reply::Ok(value.clone()),
                        Answer::Fail => Reply::Fail,
                        Answer::Opened(session) => Reply::Opened(*session),
                        Answer::Expired => Reply::SessionExpired,
                    };
                    self.answer_by(Some(index), &pending.waiting, reply, around);
                }
                _ => self.waiters.waiting.push_back(pending.waiting),
            }
        }
    }

    pub(super) fn answer(&self, waiting: &Waiting, reply: Reply, around: &mut Surroundings<'_>) {
        self.answer_by(None, waiting, reply, around);
    }

    fn answer_by(
        &self,
        entry: Option<LogIndex>,
        waiting: &Waiting,
        reply: Reply,
        around: &mut Surroundings<'_>,
    ) {
        let id = waiting.request;
        self.post(waiting.client.into(), Body::Answer { id, reply, entry }, around);
    }
}
