//! Log compaction (§7): a snapshot of the state machine replaces the entries that led to it.
//!
//! This file has three parts: any server compacts its log, a follower handles InstallSnapshot (Figure 13), and a leader
//! sends its snapshot to a follower that needs a compacted entry.
//!
//! The leader sends chunks of `snapshot_chunk` bytes, one at a time. Each response says how many bytes the follower has,
//! so chunks and responses may be lost, repeated or reordered. `catch_up` keeps the entries that the follower needs next.

use std::rc::Rc;

use crate::raft::configuration::Configuration;
use crate::raft::effect::Effects;
use crate::raft::event::{Event, Impossibility, Lateness};
use crate::raft::log::Entries;
use crate::raft::message::{Message, Received};
use crate::raft::node::Node;
use crate::raft::progress::Pace;
use crate::raft::rule::Rule;
use crate::raft::types::{LogIndex, Micros, NodeId, Term};

/// A snapshot, which replaces the first entries of a log (Figure 12).
///
/// A snapshot must contain everything that has to outlive the entries: the state machine, including what it knows about
/// its clients, and the configuration. Replicas may encode the same state in different bytes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Snapshot {
    /// lastIncludedIndex: the last entry that the snapshot covers.
    pub last_index: LogIndex,
    /// lastIncludedTerm: the term of that entry.
    pub last_term: Term,
    /// The configuration after that entry.
    pub configuration: Configuration,
    /// The state machine after that entry. Raft does not look into it.
    pub state: Rc<[u8]>,
}

/// The arguments of an InstallSnapshot RPC (Figure 13).
pub(in crate::raft) struct InstallSnapshot<'a> {
    pub term: Term,
    pub leader_id: NodeId,
    pub last_included_index: LogIndex,
    pub last_included_term: Term,
    /// The configuration after the last included entry.
    pub configuration: Configuration,
    pub offset: u64,
    pub data: &'a [u8],
    pub done: bool,
}

/// A snapshot that is still arriving. It is only in memory, so a crash loses it.
#[derive(Clone, Debug)]
pub(in crate::raft) struct IncomingSnapshot {
    /// The term of the leader that sends it.
    pub term: Term,
    /// lastIncludedIndex and lastIncludedTerm.
    pub last_included: (LogIndex, Term),
    /// The chunks that have arrived, joined in order.
    pub bytes: Vec<u8>,
}

// Compacting the log.
impl Node {
    /// Replaces the log up to `last_index` with a snapshot of the state machine.
    #[inline(never)]
    pub(in crate::raft) fn compact(
        &mut self,
        now: Micros,
        last_index: LogIndex,
        state: Rc<[u8]>,
        effects: &mut impl Effects,
    ) {
        // A snapshot may only cover applied entries, and must be newer than the one we have.
        if last_index > self.commit_index || last_index <= self.log.snapshot_index() {
            return;
        }
        let Some(last_term) = self.log.term_at(last_index) else { return };
        effects.tell(Event::Compacted { index: last_index, bytes: state.len() });

        // The snapshot keeps what Raft still needs from the discarded entries: the last index and term for the
        // consistency check, and the latest configuration.
        let configuration = self.membership.snapshot_configuration(&self.log, last_index);
        let snapshot = Rc::new(Snapshot { last_index, last_term, configuration, state });

        // The disk drops all covered entries. In memory, a leader keeps those that its followers still need.
        self.update_backlogs(last_index);
        let discardable = self.last_discardable_index(now, last_index);
        let discard_through = self.discards_through(now, discardable);
        self.membership.prepare_compaction(&self.log, discard_through);
        self.log.compact(Rc::clone(&snapshot), discard_through);

        self.persist(None, Entries::default(), Some(snapshot), effects);
    }
}

// Receiving a snapshot. The numbers in the comments are those of the receiver's steps in Figure 13.
impl Node {
    /// Handles an InstallSnapshot RPC.
    #[inline(never)]
    pub(in crate::raft) fn handle_install_snapshot(
        &mut self,
        now: Micros,
        request: &InstallSnapshot<'_>,
        effects: &mut impl Effects,
    ) {
        let leader = request.leader_id;

        // 1. Reject a leader from an earlier term. Our reply tells it the current one.
        if request.term < self.current_term && self.rules.on(Rule::RefuseStaleTerm) {
            let why = Lateness::OldRequest { theirs: request.term, mine: self.current_term };
            effects.tell(Event::TooLate { from: leader, why });
            self.reply_to_snapshot(request, Received::Part { offset: request.offset, bytes: 0 }, effects);
            return;
        }

        // Like AppendEntries, each chunk resets the election timer.
        if !self.accept_leader(now, leader, request.term, effects) {
            return;
        }

        // We have already applied everything in this snapshot. Installing it would move the state machine backward.
        if request.last_included_index <= self.commit_index {
            self.incoming_snapshot = None;
            effects.tell(Event::SnapshotNotNeeded { leader, index: request.last_included_index });
            self.reply_to_snapshot(request, Received::Whole, effects);
            return;
        }

        let outcome = self.store_chunk(now, request, effects);
        self.reply_to_snapshot(request, outcome, effects);
    }

    fn reply_to_snapshot(
        &mut self,
        request: &InstallSnapshot<'_>,
        outcome: Received,
        effects: &mut impl Effects,
    ) {
        let last_index = request.last_included_index;
        self.reply(
            request.leader_id,
            Message::SnapshotAnswer { term: self.current_term, last_index, outcome },
            effects,
        );
    }

    /// Steps 2 to 4: adds a chunk to the incoming snapshot, and installs the snapshot once it is complete.
    fn store_chunk(
        &mut self,
        now: Micros,
        request: &InstallSnapshot<'_>,
        effects: &mut impl Effects,
    ) -> Received {
        let &InstallSnapshot { term, offset, .. } = request;
        let last_included = (request.last_included_index, request.last_included_term);

        // 2. A first chunk starts a new snapshot. Any other must belong to the one in progress, and come from the same
        // term, because two leaders may encode the same state differently.
        let mut incoming = match self.incoming_snapshot.take() {
            Some(incoming) if incoming.term == term && incoming.last_included == last_included => incoming,
            _ if offset == 0 => Box::new(IncomingSnapshot { term, last_included, bytes: Vec::new() }),
            unrelated => {
                self.incoming_snapshot = unrelated;
                return Received::Part { offset, bytes: 0 };
            }
        };

        // 3. Add the data, unless the chunk is a duplicate or would leave a gap.
        let is_next_chunk = offset == incoming.bytes.len() as u64;
        if is_next_chunk {
            incoming.bytes.extend_from_slice(request.data);
        }

        // 4. Until the snapshot is complete, tell the leader where to continue.
        let is_complete = is_next_chunk && request.done;
        if !is_complete {
            let bytes = incoming.bytes.len() as u64;
            self.incoming_snapshot = Some(incoming);
            return Received::Part { offset, bytes };
        }

        let snapshot = Snapshot {
            last_index: request.last_included_index,
            last_term: request.last_included_term,
            configuration: request.configuration,
            state: incoming.bytes.into(),
        };
        self.install_snapshot(now, request.leader_id, snapshot, effects);
        Received::Whole
    }

    /// Steps 5 to 8: replaces the state machine, and the log up to the snapshot's last entry.
    fn install_snapshot(
        &mut self,
        now: Micros,
        leader: NodeId,
        snapshot: Snapshot,
        effects: &mut impl Effects,
    ) {
        let index = snapshot.last_index;
        let term = snapshot.last_term;

        // 6. If our log has the snapshot's last entry, keep the entries after it. We may have acknowledged them.
        // 7. Otherwise discard the log. This truncates the uncommitted entries, and the snapshot replaces the others.
        let has_last_entry = self.log.term_at(index) == Some(term);
        let mut truncated_from = None;
        if !has_last_entry || !self.rules.on(Rule::InstallKeepsMatchingTail) {
            let first_uncommitted = self.commit_index.next();
            self.log.truncate(first_uncommitted);
            truncated_from = Some(first_uncommitted);
        }

        // The log now starts after the snapshot, and everything in a snapshot is committed.
        let snapshot = Rc::new(snapshot);
        self.log.install(Rc::clone(&snapshot));
        self.commit_index = index;
        effects.tell(Event::Installed { leader, index, term, kept: self.log.last_index().0 - index.0 });

        self.membership.restore(&snapshot);
        self.reload_configuration(now, effects);

        // 5. Save the snapshot. We do this after steps 6 and 7, so that the truncation is in the same write, and a crash
        // leaves either the old log or the new one.
        self.persist(truncated_from, Entries::default(), Some(Rc::clone(&snapshot)), effects);

        // 8. Reset the state machine.
        effects.restore(snapshot);
    }

    /// Drops the incoming snapshot if commitIndex has reached its last entry, so that it holds nothing new.
    pub(in crate::raft) fn discard_obsolete_chunks(&mut self) {
        self.incoming_snapshot.take_if(|incoming| incoming.last_included.0 <= self.commit_index);
    }

    /// The last entry of the snapshot that is still arriving, and how many of its bytes are here.
    #[must_use]
    pub fn incoming(&self) -> Option<(LogIndex, usize)> {
        let incoming = self.incoming_snapshot.as_ref()?;
        if incoming.term != self.current_term {
            return None;
        }

        Some((incoming.last_included.0, incoming.bytes.len()))
    }
}

// Sending a snapshot.
impl Node {
    /// Starts to send a follower our snapshot, because we have compacted an entry that it needs.
    #[cold]
    pub(in crate::raft) fn send_snapshot(&mut self, now: Micros, to: NodeId, effects: &mut impl Effects) {
        // A follower that may be down gets only heartbeats. Its answer brings us here again.
        if self.must_answer_before_snapshot(to) {
            if self.progress[to.index()].due <= now {
                self.send_heartbeat(now, to, effects);
            }
            return;
        }

        self.switch_to_latest_snapshot(now, to);
        effects.tell(Event::SnapshotSent { to, index: self.log.snapshot_index() });
        self.send_snapshot_chunk(now, to, effects);
    }

    /// Makes the first byte of our latest snapshot the next thing to send to a follower.
    fn switch_to_latest_snapshot(&mut self, now: Micros, to: NodeId) {
        let Some(snapshot) = self.log.snapshot() else { return };

        let progress = &mut self.progress[to.index()];
        progress.next = snapshot.last_index.next();
        progress.pace = Pace::Snapshot { snapshot: Rc::clone(snapshot), offset: 0 };
        progress.heard = now;
        self.start_backlog(to);
    }

    /// Sends the chunk that a follower needs next.
    fn send_snapshot_chunk(&mut self, now: Micros, to: NodeId, effects: &mut impl Effects) {
        self.send_snapshot_bytes(now, to, self.settings.snapshot_chunk, effects);
    }

    /// Sends one InstallSnapshot RPC with up to `max_bytes` bytes.
    fn send_snapshot_bytes(&mut self, now: Micros, to: NodeId, max_bytes: usize, effects: &mut impl Effects) {
        let progress = &mut self.progress[to.index()];
        let Pace::Snapshot { snapshot, offset } = &progress.pace else { return };

        let remaining = snapshot.state.get(*offset as usize..).unwrap_or_default();
        let chunk = &remaining[..remaining.len().min(max_bytes)];
        let request = Message::InstallSnapshot {
            term: self.current_term,
            last_index: snapshot.last_index,
            last_term: snapshot.last_term,
            configuration: snapshot.configuration,
            offset: *offset,
            data: chunk.into(),
            done: chunk.len() == remaining.len(),
        };
        effects.send(to, request, None);

        // The chunk serves as a heartbeat. But it has no round, so reads, leases and flow control may need a real one too.
        progress.due = now.after(self.settings.heartbeat);
        if self.needs_round_from(now, to) || self.may_report_old_loss(to) {
            self.send_heartbeat(now, to, effects);
        }
    }

    /// Resends or asks about a chunk that was not acknowledged within a heartbeat interval.
    pub(in crate::raft) fn resend_snapshot_chunk(
        &mut self,
        now: Micros,
        to: NodeId,
        effects: &mut impl Effects,
    ) {
        // Stay with this snapshot, even if we have a newer one. A far follower's answer may still be on its way.
        if self.abandons_snapshot(now, to) {
            self.switch_to_latest_snapshot(now, to);
        }

        // A large chunk may still be on its way. An empty one asks how many bytes the follower has.
        if self.has_large_chunk_in_flight(to) {
            self.send_snapshot_bytes(now, to, 0, effects);
        } else {
            self.send_snapshot_chunk(now, to, effects);
        }
    }

    fn has_large_chunk_in_flight(&self, to: NodeId) -> bool {
        let Pace::Snapshot { snapshot, offset } = &self.progress[to.index()].pace else { return false };

        let remaining = snapshot.state.len().saturating_sub(*offset as usize);
        self.is_large(remaining.min(self.settings.snapshot_chunk))
    }

    /// Handles the response to an InstallSnapshot for the snapshot that ends at `last_index`.
    #[inline(never)]
    pub(in crate::raft) fn handle_snapshot_response(
        &mut self,
        now: Micros,
        from: NodeId,
        term: Term,
        last_index: LogIndex,
        outcome: Received,
        effects: &mut impl Effects,
    ) {
        if !self.accept_response(from, term, effects) {
            return;
        }

        match outcome {
            Received::Part { offset, bytes } => {
                self.continue_snapshot(now, from, last_index, offset, bytes, effects);
            }
            Received::Whole => self.finish_snapshot(now, from, last_index, effects),
        }
    }

    /// The follower has answered the chunk at `offset`, and now has `bytes_received` bytes of the snapshot.
    fn continue_snapshot(
        &mut self,
        now: Micros,
        from: NodeId,
        last_index: LogIndex,
        offset: u64,
        bytes_received: u64,
        effects: &mut impl Effects,
    ) {
        let stale_response = Event::TooLate { from, why: Lateness::OldPart { index: last_index } };

        // The response must be for the snapshot that we are sending.
        let progress = &mut self.progress[from.index()];
        let (snapshot, offset_in_flight) = match &mut progress.pace {
            Pace::Snapshot { snapshot, offset } if snapshot.last_index == last_index => (snapshot, offset),
            _ => {
                effects.tell(stale_response);
                return;
            }
        };

        // A follower with all the bytes would have answered `Whole`.
        if bytes_received >= snapshot.state.len() as u64 {
            effects.tell(Event::Impossible { from, why: Impossibility::NeverSent });
            return;
        }

        // Only a response to the chunk in flight matters.
        if offset != *offset_in_flight {
            effects.tell(stale_response);
            return;
        }

        // The follower still lacks that chunk. Send a large one again, unless we have done so since we asked.
        if bytes_received == offset {
            if self.has_large_chunk_in_flight(from) && !self.may_report_old_loss(from) {
                self.record_loss(now, from);
                self.send_snapshot_chunk(now, from, effects);
            } else {
                effects.tell(stale_response);
            }
            return;
        }

        // Continue where the follower is. If it has lost its chunks in a crash, start over with our latest snapshot.
        *offset_in_flight = bytes_received;
        progress.heard = now;
        if bytes_received == 0 {
            self.switch_to_latest_snapshot(now, from);
        }
        self.send_snapshot_chunk(now, from, effects);
    }

    /// The follower has everything up to `last_index`, so normal replication continues from there.
    fn finish_snapshot(
        &mut self,
        now: Micros,
        from: NodeId,
        last_index: LogIndex,
        effects: &mut impl Effects,
    ) {
        if last_index > self.log.snapshot_index() {
            effects.tell(Event::Impossible { from, why: Impossibility::NeverSent });
            return;
        }
        if last_index < self.progress[from.index()].matched {
            self.report_overtaken(from, last_index, effects);
        }

        self.update_match_index(now, from, last_index, effects);
        self.replicate(now, from, effects);
        self.maybe_send_timeout_now(from, effects);
    }
}
