//! How a replica handles clients' requests (§8). A request waits for a leader, then for its entry to commit or its read
//! to be confirmed.

use std::collections::VecDeque;
use std::rc::Rc;

use crate::kv::{Answer, Command, Op, SessionHeader};
use crate::raft::{Input, LogIndex, Node, NodeId, Payload, ReadId, ReadWay, Term};
use crate::scenario::{ClientId, GraderVersion};
use crate::sim::network::envelope::{Body, Reply, RequestId};

use super::host::Host;
use super::{Replica, ReplicaContext};

/// How many requests a replica holds while it knows no leader. It redirects any further ones.
const MAX_WAITING_REQUESTS: usize = 1_000;

/// The unanswered requests at one replica.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct Requests {
    /// Requests that have not been proposed or redirected yet, usually because no leader is known.
    queued: VecDeque<Request>,
    /// Requests whose commands are in the log but not applied, in log order.
    proposed: VecDeque<Proposal>,
    /// Reads that the node has accepted, in order.
    reading: VecDeque<(ReadId, Request)>,
    last_read: ReadId,

    /// A leader that clients may be unable to reach, until this replica hears from it again.
    suspected_leader: Option<NodeId>,
    /// Requests from clients that cannot reach that leader. They wait until it is heard from or replaced.
    deferred: VecDeque<Request>,
    /// The clients that were redirected to that leader. Only tracked for version 2 of the grader.
    redirected: Vec<ClientId>,
}

/// A request, and the log entry that was created for it.
#[derive(Clone, Debug)]
struct Proposal {
    index: LogIndex,
    term: Term,
    request: Request,
}

#[derive(Clone, Debug)]
pub(in crate::sim) struct Request {
    client: ClientId,
    id: RequestId,
    pub(in crate::sim) op: Rc<Op>,
    header: Option<SessionHeader>,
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

impl Requests {
    /// After a crash, nobody who waited gets an answer.
    pub(in crate::sim) fn clear(&mut self) {
        self.proposed.clear();
        self.queued.clear();
        self.deferred.clear();
        self.reading.clear();
    }

    /// Notes that a client is redirected to the leader.
    fn note_redirect(&mut self, client: ClientId, leader: Option<NodeId>) {
        if self.suspected_leader != leader {
            self.suspected_leader = leader;
            self.redirected.clear();
        }

        if !self.redirected.contains(&client) {
            self.redirected.push(client);
        }
    }

    /// Whether a client was redirected to the leader, and nothing was heard from that leader since.
    fn was_redirected(&self, client: ClientId, leader: Option<NodeId>) -> bool {
        self.suspected_leader == leader && self.redirected.contains(&client)
    }

    /// Notes a message from a replica. If that is the suspected leader, it is alive, and clients can try it again.
    #[inline]
    pub(in crate::sim) fn hear_from(&mut self, from: NodeId) {
        if self.suspected_leader == Some(from) {
            self.suspected_leader = None;
        }
    }

    /// Drops the requests whose indexes a snapshot covers. The snapshot does not say which entries were committed there,
    /// so these clients get no answer, as after a crash.
    pub(in crate::sim) fn drop_covered_by_snapshot(&mut self, last_included: LogIndex) {
        let covered = self.proposed.partition_point(|proposal| proposal.index <= last_included);
        self.proposed.drain(..covered);
    }

    /// The position of an equal request whose entry is from this term, and is not applied yet.
    #[cold]
    fn position_of_equal(&self, request: &Request, term: Term) -> Option<usize> {
        self.proposed.iter().position(|other| other.term == term && other.request.op == request.op)
    }

    /// Removes and returns the request that waits for a read.
    pub(in crate::sim) fn take_read(&mut self, read: ReadId) -> Option<Request> {
        let position = self.reading.binary_search_by_key(&read, |&(read, _)| read).ok()?;
        self.reading.remove(position).map(|(_, request)| request)
    }

    /// Queues a read that the node cannot answer, so that its client is redirected once a leader is known.
    pub(in crate::sim) fn requeue_read(&mut self, read: ReadId) {
        let request = self.take_read(read);
        self.queued.extend(request);
    }
}

impl Replica {
    /// Handles a client's request. The leader serves it, and other replicas redirect the client to the leader. The request
    /// waits while no leader is known, or during a leadership transfer.
    ///
    /// `named` is the leader that the client believes in.
    pub fn receive_request(
        &mut self,
        client: ClientId,
        named: Option<NodeId>,
        request: RequestId,
        (op, header, way): (Rc<Op>, Option<SessionHeader>, Option<ReadWay>),
        context: &mut ReplicaContext<'_>,
    ) {
        let request = Request { client, id: request, op, header, way };
        let leader = self.node.as_ref().and_then(Node::leader);
        let is_other_leader = leader.is_some() && leader != Some(self.id());
        let requests = &mut self.host.requests;

        // Too many requests are waiting. Redirect instead of failing, because another replica may have room.
        if requests.queued.len() + requests.deferred.len() >= MAX_WAITING_REQUESTS {
            self.host.answer(&request, Reply::Redirect, context);
            return;
        }

        // A client that knows our leader and still asks us cannot reach that leader. Redirecting it would send it back
        // and forth until we notice that the leader is gone.
        if is_other_leader && (named == leader || requests.was_redirected(client, leader)) {
            requests.suspected_leader = leader;
            requests.deferred.push_back(request);
            return;
        }

        requests.queued.push_back(request);
        self.serve_waiting_requests(context);
    }

    /// Serves or redirects the requests that no longer need to wait.
    #[inline(always)]
    pub(in crate::sim) fn serve_waiting_requests(&mut self, context: &mut ReplicaContext<'_>) {
        if !self.host.requests.queued.is_empty() || !self.host.requests.deferred.is_empty() {
            self.serve_queued_requests(context);
        }
    }

    fn serve_queued_requests(&mut self, context: &mut ReplicaContext<'_>) {
        // Release the deferred requests if the suspected leader was heard from or replaced.
        let requests = &mut self.host.requests;
        if !requests.deferred.is_empty()
            && requests.suspected_leader != self.node.as_ref().and_then(Node::leader)
        {
            requests.queued.append(&mut requests.deferred);
        }

        while let Some(node) = &self.node {
            // A replica outside the configuration may never learn of a leader, so it redirects clients without one.
            let leader = node.leader();
            let must_wait = (leader.is_none() && !node.is_outside()) || node.transfer_target().is_some();
            if must_wait {
                return;
            }
            let Some(request) = self.host.requests.queued.pop_front() else { return };

            if leader == Some(self.id()) {
                self.serve(request, context);
            } else {
                self.redirect(&request, leader, context);
            }
        }
    }

    /// Serves a request as the leader.
    #[inline]
    fn serve(&mut self, request: Request, context: &mut ReplicaContext<'_>) {
        let way = request.way.unwrap_or(context.replica_config.settings.reads);

        if way != ReadWay::Log && matches!(*request.op, Op::Get { .. }) {
            self.read(request, way, context);
        } else {
            self.propose(request, context);
        }
    }

    #[inline]
    fn redirect(&mut self, request: &Request, leader: Option<NodeId>, context: &mut ReplicaContext<'_>) {
        // With version 1 of the grader there is nothing to remember: its clients name the leader that they cannot reach.
        if context.transport.grader.version == GraderVersion::V2 {
            self.host.requests.note_redirect(request.client, leader);
        }

        self.host.answer(request, Reply::Redirect, context);
    }

    /// Starts a read that bypasses the log. The node says when it may be answered.
    fn read(&mut self, request: Request, way: ReadWay, context: &mut ReplicaContext<'_>) {
        let read = self.host.requests.last_read.next();
        self.host.requests.last_read = read;
        self.host.requests.reading.push_back((read, request));

        self.step_node(Input::Read { read, way }, context);
    }

    /// Appends a request's command to the log. `answer_pending` answers it once it is applied.
    fn propose(&mut self, request: Request, context: &mut ReplicaContext<'_>) {
        let Some(node) = &self.node else { return };

        // A retry waits for the same entry, because further sessions could make the first one expire.
        if matches!(*request.op, Op::OpenSession { .. })
            && self.host.behavior.opens_one_session
            && let Some(position) = self.host.requests.position_of_equal(&request, node.term())
        {
            let Proposal { index, term, .. } = self.host.requests.proposed[position];
            self.host.requests.proposed.insert(position + 1, Proposal { index, term, request });
            return;
        }

        let command = Payload::Command(Command::encode(&request.op, request.header));

        // Register the request before the step, because a cluster of one commits at once.
        let proposal = Proposal { index: node.log().last_index().next(), term: node.term(), request };

        // Requests from an earlier term of ours may still wait for higher indexes.
        let position = self.host.requests.proposed.partition_point(|other| other.index <= proposal.index);
        self.host.requests.proposed.insert(position, proposal);

        self.step_node(Input::Propose(command), context);
    }

    /// The ids of the unanswered requests, in no particular order.
    pub fn unanswered(&self) -> impl Iterator<Item = RequestId> {
        let requests = &self.host.requests;
        let proposed = requests.proposed.iter().map(|proposal| &proposal.request);
        let reading = requests.reading.iter().map(|(_, request)| request);

        proposed.chain(reading).chain(&requests.queued).chain(&requests.deferred).map(|request| request.id)
    }

    /// What a request waits for at this replica, if it does.
    #[must_use]
    pub fn waits_for(&self, request: RequestId) -> Option<Wait> {
        let requests = &self.host.requests;

        if let Some(proposal) = requests.proposed.iter().find(|proposal| proposal.request.id == request) {
            return Some(Wait::Entry { index: proposal.index, term: proposal.term });
        }
        if let Some(&(read, _)) = requests.reading.iter().find(|(_, other)| other.id == request) {
            return Some(Wait::Read(read));
        }
        if requests.queued.iter().any(|other| other.id == request) {
            return Some(Wait::Leader);
        }
        if requests.deferred.iter().any(|other| other.id == request) {
            return Some(Wait::OtherLeader);
        }
        None
    }
}

impl Host {
    /// Answers the client that waits for the entry which was just applied, at `index` and from `term`.
    pub(in crate::sim) fn answer_pending(
        &mut self,
        index: LogIndex,
        term: Term,
        answer: Option<&Answer>,
        context: &mut ReplicaContext<'_>,
    ) {
        while self.requests.proposed.front().is_some_and(|proposal| proposal.index <= index)
            && let Some(proposal) = self.requests.proposed.pop_front()
        {
            let is_same_entry = proposal.index == index && proposal.term == term;

            if is_same_entry && let Some(answer) = answer {
                let reply = match answer {
                    Answer::Ok(value) => Reply::Ok(value.clone()),
                    Answer::Fail => Reply::Fail,
                    Answer::Opened(session) => Reply::Opened(*session),
                    Answer::Expired => Reply::SessionExpired,
                };
                self.answer_with_entry(Some(index), &proposal.request, reply, context);
            } else {
                // Another entry was committed at this index, so the request's entry never will be, and it is safe to try
                // again. Its removal from our log did not prove that: another replica could have had it and won an election.
                self.requests.queued.push_back(proposal.request);
            }
        }
    }

    pub(in crate::sim) fn answer(&self, request: &Request, reply: Reply, context: &mut ReplicaContext<'_>) {
        self.answer_with_entry(None, request, reply, context);
    }

    fn answer_with_entry(
        &self,
        entry: Option<LogIndex>,
        request: &Request,
        reply: Reply,
        context: &mut ReplicaContext<'_>,
    ) {
        self.post(request.client.into(), Body::Answer { id: request.id, reply, entry }, context);
    }
}
