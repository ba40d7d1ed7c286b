//! Why a call does not return, long after the faults have ended. A wait without a certain cause blames nobody.

use std::rc::Rc;

use crate::engine::client_action::Verb;
use crate::raft::{Micros, NodeId, NodeSet};
use crate::rules::key_value::{ClerkOp, Fate, Wrong};

use super::bodies::go_text;
use super::diagnosis::Blame;
use super::events::Wait;
use super::log::{Delivery, Operation, Proposal, ReplyOutcome, Rpc, Server, ServiceLog, When};

/// What has lasted this long counts as lasting for ever. In the lab's network, a call can take 7 s to fail.
pub const LONG: Micros = Micros(10_000_000);

/// The recording of a test that hangs ends 8 s after the last new reply, since the rest only repeats.
pub const LONG_IN_HANG: Micros = Micros(5_000_000);

/// A leader has to turn an operation down this often before that counts as always.
const MIN_REPLIES: usize = 3;

/// What the driver knows about the only group.
#[derive(Clone, Copy)]
pub struct Calm {
    pub now: Micros,
    pub faults_end: Micros,
    /// Whether the test has gone on waiting until it timed out.
    pub has_hung: bool,
    pub peers: usize,
    /// The only leader, and since when it has been that.
    pub leader: Option<(NodeId, Micros)>,
    /// That leader's term. Only a recording gives it.
    pub term: Option<i64>,
}

impl Calm {
    fn is_old(self, at: Micros) -> bool {
        at.after(if self.has_hung { LONG_IN_HANG } else { LONG }) <= self.now
    }

    /// The leader's term, if it is later than that of the server's last `Start`.
    pub fn later_term(self, server: &Server) -> Option<i64> {
        let started_in = server.start_term?;
        self.term.filter(|&term| term > started_in)
    }
}

/// A goroutine that has stopped reading `applyCh`. It holds up every call on its server.
pub struct BlockedApplier<'a> {
    pub server: &'a Server,
    pub wait: &'a Wait,
}

/// Takes an instance of a server, and how long its applier must have waited.
pub fn blocked_applier(log: &ServiceLog, instance: u32, shortest: Micros) -> Option<BlockedApplier<'_>> {
    let server = log.servers.get(&instance)?;
    let (_, wait) = log.waits.iter().find(|(id, wait)| *id == Some(instance) && wait.is_applier)?;

    // An applier that is idle waits in a receive or a select.
    let is_blocked =
        wait.has_unread.unwrap_or_else(|| wait.state.contains("Mutex") || wait.state.contains("chan send"));
    (is_blocked && wait.waited >= shortest.0).then_some(BlockedApplier { server, wait })
}

impl BlockedApplier<'_> {
    /// `last` is the last index that it has received.
    pub fn blame(&self, last: i64) -> Blame {
        let state = Some(self.wait.state.clone()).filter(|state| !state.is_empty());
        let place = self.wait.place.clone().map(Rc::new);
        Blame::new(Wrong::StopsReading { last, state }, NodeId(self.server.peer), place)
    }
}

/// What a server has received at the index that `Start` returned, or first after it. The fate is none after a gap.
pub fn fate_of<'a>(log: &'a ServiceLog, proposal: &Proposal) -> Option<(&'a Delivery, Option<Fate>)> {
    let server = log.servers.get(&proposal.server)?;
    let index = proposal.index;
    let delivery =
        server.command_at(index).or_else(|| server.deliveries.iter().find(|one| one.index >= index))?;

    let fate = match &delivery.command {
        None => Some(Fate::Snapshot),
        Some(_) if delivery.index != index => None,
        Some(command) if *command == proposal.command => Some(Fate::OwnCommand),
        Some(_) => Some(Fate::OtherCommand),
    };
    Some((delivery, fate))
}

/// The first command that a server's `Start` has accepted from a time on, and whose index no `applyCh` of its group has
/// reached. Returns when that was, and the index.
pub fn first_undelivered(log: &ServiceLog, server: &Server, from: Micros) -> Option<(When, i64)> {
    let of_group = log.servers.values().filter(|one| one.group == server.group);
    let newest = of_group.flat_map(|one| &one.deliveries).map(|one| one.index).max();
    server.accepted.iter().copied().find(|&(when, index)| when.at >= from && Some(index) > newest)
}

/// The replies have to be decoded first.
pub fn blame(log: &ServiceLog, operation: &Operation, calm: Calm) -> Option<Blame> {
    let op = operation.op.as_ref()?;
    let attempts = log.rpcs_of(operation);
    let recent = Vec::from_iter(attempts.iter().copied().filter(|rpc| !calm.is_old(rpc.sent.at)));

    let is_unanswered = |rpc: &&&Rpc| {
        rpc.reply.is_none() && rpc.lost.is_none() && rpc.arrived.is_some_and(|when| calm.is_old(when.at))
    };
    if recent.is_empty()
        && let Some(rpc) = attempts.iter().find(is_unanswered)
    {
        return never_answers(log, op, rpc, calm);
    }

    let (leader, since) = calm.leader.filter(|&(_, since)| calm.is_old(since))?;
    if attempts.first().is_some_and(|first| !calm.is_old(first.sent.at)) {
        return None;
    }
    let is_to_leader = |rpc: &Rpc| rpc.request.peer == Some(leader.0);
    if !recent.iter().any(|rpc| is_to_leader(rpc)) {
        // A clerk may pause for long, or wait for a slow handler, between its attempts at the leader.
        let is_silent = attempts.last().is_none_or(|last| last.sent.at.after(LONG) <= calm.now);
        let is_certain = recent.len() > 2 * calm.peers || is_silent;
        let peers = recent.iter().filter_map(|rpc| rpc.request.peer);
        let asked = NodeSet::from_iter(peers.filter(|&peer| usize::from(peer) < calm.peers).map(NodeId));
        let wrong = Wrong::NeverFindsLeader { op: op.clone(), leader, since, asked: asked.iter().collect() };
        let place = attempts.last().and_then(|rpc| rpc.request.line.as_ref());
        return is_certain.then(|| Blame::new(wrong, op.clerk, place.cloned().map(Rc::new)));
    }

    let from = since.max(calm.faults_end);
    let mut answered = attempts;
    answered.retain(|rpc| is_to_leader(rpc) && rpc.sent.at > from && rpc.reply.is_some());
    never_served(log, op, leader, &answered)
}

fn never_answers(log: &ServiceLog, op: &ClerkOp, rpc: &Rpc, calm: Calm) -> Option<Blame> {
    let server = log.handler_of(rpc)?;
    let index = rpc.proposal.as_ref().map(|proposal| proposal.index);

    // The lab lets a handler wait until another command takes its index. In a test that hangs, none will.
    let waits_in_vain = calm.has_hung && index.is_some() && calm.later_term(server).is_some();
    let highest_start = server.accepted.iter().map(|&(_, index)| index).max().unwrap_or_default();
    if index.unwrap_or(highest_start) >= server.index_at(log.now)? && !waits_in_vain {
        return None;
    }

    let fate = rpc.proposal.as_ref().and_then(|proposal| fate_of(log, proposal)?.1);
    let wrong = Wrong::NeverAnswers { op: op.clone(), since: rpc.arrived?.at, index, fate };
    let wait = log.waits.iter().map(|(_, wait)| wait).find(|wait| wait.call == rpc.request.call);
    let place = wait.and_then(|wait| wait.place.clone());
    Some(Blame::new(wrong, NodeId(server.peer), place.map(Rc::new)))
}

/// `answered` are the attempts to which the leader has replied.
fn never_served(log: &ServiceLog, op: &ClerkOp, leader: NodeId, answered: &[&Rpc]) -> Option<Blame> {
    let last = answered.last().filter(|_| answered.len() >= MIN_REPLIES)?;
    let reply = last.reply.as_ref()?;

    // If Raft commits none of the attempts, their handlers are right to give up.
    let proposals = Vec::from_iter(answered.iter().filter_map(|rpc| rpc.proposal.as_ref()));
    if !proposals.is_empty() && proposals.iter().all(|proposal| fate_of(log, proposal).is_none()) {
        return None;
    }

    // A missing key or a wrong version is a result, and no reason to retry.
    let may_be_refused = op.verb == Verb::Get || op.version.is_some();
    let is_final = |rpc: &&Rpc| match rpc.outcome() {
        ReplyOutcome::Success => true,
        ReplyOutcome::Refusal => may_be_refused,
        ReplyOutcome::Retry | ReplyOutcome::Unknown => false,
    };
    let is_clerks = answered.iter().all(is_final) && answered.iter().any(|rpc| rpc.is_heard);

    let text = go_text(&reply.body);
    let wrong = Wrong::NeverServed { op: op.clone(), tries: answered.len(), reply: text };
    Some(if is_clerks {
        Blame::new(wrong, op.clerk, last.request.line.clone().map(Rc::new))
    } else {
        Blame::new(wrong, leader, reply.place.clone().map(Rc::new))
    })
}
