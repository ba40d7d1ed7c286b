//! Records packed as numbers. `web/src/engine/protocol/protocol.ts` and `core.ts` describe the layout.

use crate::raft::{Configuration, LogIndex, Micros, Node, NodeId, Role, Term};
use crate::sim::{Envelope, Mark, MarkKind, Replica, Slot, Ticket};
use crate::wasm::views::hosts::Note;

/// The index of each number in the header (`HEADER` in core.ts).
pub(in crate::wasm) mod header {
    pub(in crate::wasm) const NEXT_DEADLINE: usize = 0;
    pub(in crate::wasm) const NEXT_ACTION: usize = 1;
    pub(in crate::wasm) const SENDS: usize = 2;
    pub(in crate::wasm) const OUTBOX: usize = 3;
    pub(in crate::wasm) const OUTCOME: usize = 4;
    pub(in crate::wasm) const EVENTS: usize = 5;
    pub(in crate::wasm) const VIOLATED: usize = 6;
    pub(in crate::wasm) const VERB: usize = 7;
    pub(in crate::wasm) const MESSAGE: usize = 8;
    pub(in crate::wasm) const BY: usize = 9;
    pub(in crate::wasm) const OVER: usize = 10;
    pub(in crate::wasm) const FLIGHTS: usize = 11;
    pub(in crate::wasm) const LENGTH: usize = 12;
}

/// Numbers in the full record of a message (`FLIGHT.STRIDE`).
pub(in crate::wasm) const FLIGHT: usize = 11;

/// Numbers in a ticket, which is all that the queue needs to order messages (`TICKET.STRIDE`).
pub(in crate::wasm) const TICKET: usize = 3;

/// Converts an integer for JavaScript. All are below 2^53, and engines convert signed integers faster.
#[inline]
pub(in crate::wasm) const fn number(number: u64) -> f64 {
    number.cast_signed() as f64
}

/// Converts a time for JavaScript; never is infinity.
#[inline]
pub(in crate::wasm) fn time(at: Micros) -> f64 {
    if at == Micros::NEVER { f64::INFINITY } else { number(at.0) }
}

/// Converts a time that comes from JavaScript.
#[inline]
pub fn micros(at: f64) -> Micros {
    Micros((at as i64).max(0).cast_unsigned())
}

/// A message as the queue needs it (`TICKET`).
#[inline]
pub(in crate::wasm) fn ticket(&Ticket { due, id, slot }: &Ticket) -> [f64; TICKET] {
    [f64::from(slot.0), number(due.0), number(id.0)]
}

/// A message in flight (`FLIGHT`).
pub(in crate::wasm) fn flight(slot: Slot, envelope: &Envelope) -> [f64; FLIGHT] {
    let (kind, note) = envelope.body.kind_and_note();
    [
        number(envelope.id.0),
        f64::from(slot.0),
        f64::from(envelope.from.number()),
        f64::from(envelope.to.number()),
        f64::from(kind as u8),
        number(note),
        number(envelope.body.term().0),
        number(envelope.sent.0),
        number(envelope.due.0),
        number(envelope.arrives.0),
        number(envelope.body.index().0),
    ]
}

/// A replica (`REPLICA`), with its membership in the newest configuration.
pub(in crate::wasm) fn replica(
    replica: &Replica,
    configuration: Configuration,
    note: Note,
    is_replaced: bool,
) -> [f64; 18] {
    let node = replica.node();
    let (durable, durable_log) = replica.disk().durable();
    let id = |id: Option<NodeId>| id.map_or(-1.0, |id| f64::from(id.0));
    let role = match node.map(Node::role) {
        None | Some(Role::Follower) => 0.0,
        Some(Role::PreCandidate) => 1.0,
        Some(Role::Candidate) => 2.0,
        Some(Role::Leader) => 3.0,
    };
    let timer = replica.timer();
    [
        f64::from(u8::from(node.is_some())),
        role,
        node.map_or(durable.term, Node::term).0 as f64,
        id(node.map_or(durable.voted_for, Node::voted_for)),
        id(node.and_then(Node::leader)),
        node.map_or(LogIndex::ZERO, Node::commit_index).0 as f64,
        replica.applied().0 as f64,
        replica.log().base().next().0 as f64,
        replica.log().last_index().0 as f64,
        node.map_or(durable_log.last_index(), Node::last_durable).0 as f64,
        timer.map_or(-1.0, |timer| time(timer.set)),
        timer.map_or(-1.0, |timer| time(timer.due)),
        replica.disk().unsynced() as f64,
        replica.down_since().map_or(-1.0, time),
        membership(replica.id(), configuration),
        f64::from(note as u8),
        f64::from(u8::from(is_replaced)),
        replica.commit_at_crash().0 as f64,
    ]
}

/// Something that stands out in the run (`MARK`).
pub(in crate::wasm) fn mark(mark: &Mark, elections: &[(Micros, Term)]) -> [f64; 4] {
    let so_far = &elections[..elections.partition_point(|&(at, _)| at <= mark.at)];
    let term = so_far.last().filter(|_| mark.kind == MarkKind::Election).map_or(0, |(_, term)| term.0);
    [f64::from(mark.kind as u8), mark.at.0 as f64, mark.until.0 as f64, term as f64]
}

/// The sum of 1 for a learner, 2 for a voter and 4 for a voter of the outgoing configuration; 0 for a non-member.
fn membership(id: NodeId, configuration: Configuration) -> f64 {
    let Configuration { voters, learners, outgoing } = configuration;
    let sets = [learners, voters, outgoing];
    f64::from(sets.iter().rev().fold(0, |sum: u8, set| sum << 1 | u8::from(set.contains(id))))
}
