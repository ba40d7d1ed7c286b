//! Log compaction (§7): a snapshot of the state machine replaces the entries that led to it. A leader sends
//! the snapshot to a follower that needs one of those entries.
//!
//! It sends parts of `snapshot_chunk` bytes, one at a time. An answer names the part it is for and how many
//! bytes have arrived, so parts and answers may be lost, repeated or reordered. The follower installs the
//! whole snapshot in one write.
//!
//! To spare followers a snapshot, a leader keeps compacted entries in memory, though not on disk, while
//! followers still need them. `needed_by_none` says how many.

use std::rc::Rc;

use super::configuration::Configuration;
use super::effect::Effects;
use super::event::{Event, Impossibility, Lateness};
use super::log::Entries;
use super::message::{Message, Received};
use super::node::Node;
use super::progress::{Pace, Progress};
use super::rule::Rule;
use super::types::{LogIndex, Micros, NodeId, Term};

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

/// A snapshot that is still arriving. A crash loses it.
#[derive(Clone, Debug)]
pub(super) struct Incoming {
    /// The term of the leader that sends it.
    pub term: Term,
    /// Index and term of its last entry.
    pub last: (LogIndex, Term),
    /// The bytes that have arrived, from the first on.
    pub bytes: Vec<u8>,
}

/// One part of a snapshot, from an InstallSnapshot.
pub(super) struct Part {
    /// Where in the snapshot it begins.
    pub offset: u64,
    /// Its bytes.
    pub data: Rc<[u8]>,
    /// Whether this is the last part.
    pub done: bool,
    /// The configuration after the snapshot's last entry.
    pub configuration: Configuration,
}

impl Node {
    /// The last entry of the snapshot that is still arriving, and how many of its bytes are here.
    #[must_use]
    pub fn incoming(&self) -> Option<(LogIndex, usize)> {
        let incoming = self.incoming.as_ref()?;
        (incoming.term == self.term).then_some((incoming.last.0, incoming.bytes.len()))
    }

    /// Replaces the log up to `last` by a snapshot of the state machine. Does nothing if `last` is not
    /// committed, and so cannot have been applied, or if a snapshot covers it already.
    #[inline(never)]
    pub(super) fn compact(
        &mut self,
        now: Micros,
        last: LogIndex,
        state: Rc<[u8]>,
        effects: &mut impl Effects,
    ) {
        if last > self.commit || last <= self.log.snapshot_index() {
            return;
        }
        let Some(last_term) = self.log.term_at(last) else { return };
        effects.tell(Event::Compacted { index: last, bytes: state.len() });
        let configuration = self.membership.configuration_at(&self.log, last);
        let snapshot = Rc::new(Snapshot { last_index: last, last_term, configuration, state });
        let gone = self.needed_by_none(now, last);
        self.membership.forget_up_to(&self.log, gone);
        self.log.compact(Rc::clone(&snapshot), gone);
        self.persist_with_snapshot(None, Entries::default(), Some(snapshot), effects);
    }

    /// The last entry up to `last` that no follower needs from this leader any more. The entries after it
    /// stay in memory until the next compaction.
    ///
    /// A follower that answers, and lags by no more than the entries that may be in flight, should not need a snapshot.
    /// A follower that is receiving a snapshot should not need another one after it, however long that takes.
    fn needed_by_none(&self, now: Micros, last: LogIndex) -> LogIndex {
        let under_way = self.settings.window as u64 * self.settings.max_batch as u64;
        let answers = |progress: &&Progress| progress.heard.after(self.min_election_timeout()) > now;
        let waited_for = self.progress.iter().filter(answers).filter(|known| {
            let held = known.holds_soon();
            let installs = matches!(known.pace, Pace::Snapshot { .. });
            held > LogIndex::ZERO && (installs || held.0 + under_way >= last.0)
        });
        waited_for.map(Progress::holds_soon).min().unwrap_or(last).min(last)
    }

    /// Starts to send `to` the snapshot, because entries it needs were compacted away.
    #[cold]
    pub(super) fn send_snapshot(&mut self, now: Micros, to: NodeId, effects: &mut impl Effects) {
        self.begin_snapshot(now, to);
        effects.tell(Event::SnapshotSent { to, index: self.log.snapshot_index() });
        self.send_snapshot_part(now, to, effects);
    }

    /// Makes `to` receive the newest snapshot, from its first byte on.
    fn begin_snapshot(&mut self, now: Micros, to: NodeId) {
        let Some(snapshot) = self.log.snapshot() else { return };
        let progress = &mut self.progress[to.index()];
        progress.next = snapshot.last_index.next();
        progress.pace = Pace::Snapshot { snapshot: Rc::clone(snapshot), offset: 0 };
        progress.heard = now;
    }

    /// Sends a part again that was not answered for a heartbeat interval. If the follower has been silent for
    /// long and has not acknowledged the first part, switches to the newest snapshot.
    pub(super) fn resend_snapshot_part(&mut self, now: Micros, to: NodeId, effects: &mut impl Effects) {
        let Progress { pace, heard, .. } = &self.progress[to.index()];
        let silent = heard.after(self.min_election_timeout()) <= now;
        if silent && matches!(pace, Pace::Snapshot { offset: 0, .. }) {
            self.begin_snapshot(now, to);
        }
        self.send_snapshot_part(now, to, effects);
    }

    /// Sends the part that `to` needs next. This serves as a heartbeat, but belongs to no round. If a round
    /// is wanted, a real heartbeat goes with it.
    fn send_snapshot_part(&mut self, now: Micros, to: NodeId, effects: &mut impl Effects) {
        let progress = &mut self.progress[to.index()];
        let Pace::Snapshot { snapshot, offset } = &progress.pace else { return };
        let rest = snapshot.state.get(*offset as usize..).unwrap_or_default();
        let data = &rest[..rest.len().min(self.settings.snapshot_chunk)];
        let message = Message::InstallSnapshot {
            term: self.term,
            last_index: snapshot.last_index,
            last_term: snapshot.last_term,
            configuration: snapshot.configuration,
            offset: *offset,
            data: data.into(),
            done: data.len() == rest.len(),
        };
        progress.due = now.after(self.settings.heartbeat);
        effects.send(to, message, None);
        if self.wants_round_of(now, to) {
            self.send_heartbeat(now, to, effects);
        }
    }

    /// Handles the answer to an InstallSnapshot.
    #[inline(never)]
    pub(super) fn receive_snapshot_answer(
        &mut self,
        now: Micros,
        from: NodeId,
        term: Term,
        last_index: LogIndex,
        outcome: Received,
        effects: &mut impl Effects,
    ) {
        if !self.takes_answer(from, term, effects) {
            return;
        }
        let progress = &mut self.progress[from.index()];
        match (outcome, &mut progress.pace) {
            (Received::Whole, _) if last_index > self.log.snapshot_index() => {
                effects.tell(Event::Impossible { from, why: Impossibility::NeverSent });
            }
            // A follower that has all the bytes installs the snapshot and answers `Whole`.
            (Received::Part { bytes, .. }, Pace::Snapshot { snapshot, .. })
                if snapshot.last_index == last_index && bytes >= snapshot.state.len() as u64 =>
            {
                effects.tell(Event::Impossible { from, why: Impossibility::NeverSent });
            }
            (Received::Whole, _) => {
                if last_index < progress.matched {
                    self.ignore_overtaken(from, last_index, effects);
                }
                self.learn_match(now, from, last_index, effects);
                self.replicate(now, from, effects);
                self.go_on_with_transfer(from, effects);
            }
            // Only the answer to the part in flight matters; others are late or repeated. It usually moves
            // the offset forward, and back if the follower has lost what it had.
            (Received::Part { offset, bytes }, Pace::Snapshot { snapshot, offset: sent })
                if snapshot.last_index == last_index && offset == *sent && bytes != offset =>
            {
                *sent = bytes;
                progress.heard = now;
                if bytes == 0 {
                    self.begin_snapshot(now, from);
                }
                self.send_snapshot_part(now, from, effects);
            }
            (Received::Part { .. }, _) => {
                effects.tell(Event::TooLate { from, why: Lateness::OldPart { index: last_index } });
            }
        }
    }

    /// Handles an InstallSnapshot. `last` is lastIncludedIndex and lastIncludedTerm.
    #[inline(never)]
    pub(super) fn receive_snapshot(
        &mut self,
        now: Micros,
        leader: NodeId,
        term: Term,
        last: (LogIndex, Term),
        part: Part,
        effects: &mut impl Effects,
    ) {
        let outcome = if term < self.term && self.rules.on(Rule::RefuseStaleTerm) {
            let why = Lateness::OldRequest { theirs: term, mine: self.term };
            effects.tell(Event::TooLate { from: leader, why });
            Received::Part { offset: part.offset, bytes: 0 }
        } else if !self.hear_leader(now, leader, term, effects) {
            return;
        } else if last.0 <= self.commit {
            // Everything in the snapshot is applied here, so the logs match up to its last entry.
            self.incoming = None;
            effects.tell(Event::SnapshotNotNeeded { leader, index: last.0 });
            Received::Whole
        } else {
            self.take_part(now, leader, term, last, part, effects)
        };
        self.answer(
            leader,
            Message::SnapshotAnswer { term: self.term, last_index: last.0, outcome },
            effects,
        );
    }

    /// Drops the parts of a snapshot that covers nothing beyond `index`, because the log itself got that far.
    #[cold]
    #[inline(never)]
    pub(super) fn forget_incoming_up_to(&mut self, index: LogIndex) {
        self.incoming = self.incoming.take().filter(|incoming| incoming.last.0 > index);
    }

    /// Adds a part if it continues what has arrived, and installs the snapshot once it is complete (Figure
    /// 13). The first part of another snapshot replaces what has arrived.
    fn take_part(
        &mut self,
        now: Micros,
        leader: NodeId,
        term: Term,
        last: (LogIndex, Term),
        Part { offset, data, done, configuration }: Part,
        effects: &mut impl Effects,
    ) -> Received {
        // Two leaders may encode the same state differently, so parts from different terms never fit together.
        let mut incoming = match self.incoming.take() {
            Some(incoming) if incoming.term == term && incoming.last == last => incoming,
            _ if offset == 0 => Box::new(Incoming { term, last, bytes: Vec::new() }),
            other => {
                self.incoming = other;
                return Received::Part { offset, bytes: 0 };
            }
        };
        if offset == incoming.bytes.len() as u64 {
            incoming.bytes.extend_from_slice(&data);
            if done {
                let (last_index, last_term) = last;
                let state = incoming.bytes.into();
                let snapshot = Snapshot { last_index, last_term, configuration, state };
                self.install(now, leader, snapshot, effects);
                return Received::Whole;
            }
        }
        let bytes = incoming.bytes.len() as u64;
        self.incoming = Some(incoming);
        Received::Part { offset, bytes }
    }

    /// Replaces the state machine, and the log up to the snapshot's last entry. Later entries stay if the log
    /// has that entry; otherwise the whole log goes (§7). This is a single write, so a crash leaves either
    /// the old log or the snapshot.
    fn install(&mut self, now: Micros, leader: NodeId, snapshot: Snapshot, effects: &mut impl Effects) {
        let (index, term) = (snapshot.last_index, snapshot.last_term);
        let matches = self.log.term_at(index) == Some(term);
        let keeps = matches && self.rules.on(Rule::InstallKeepsMatchingTail);
        // The snapshot contains everything committed here, so up to there it matches the log and the writes
        // still under way.
        let truncate = (!keeps).then_some(self.commit.next());
        if let Some(from) = truncate {
            self.log.truncate(from);
        }
        let snapshot = Rc::new(snapshot);
        self.log.install(Rc::clone(&snapshot));
        self.membership.begin_with(&snapshot);
        self.commit = index;
        let kept = self.log.last_index().0 - index.0;
        effects.tell(Event::Installed { leader, index, term, kept });
        self.reconfigure(now, effects);
        self.persist_with_snapshot(truncate, Entries::default(), Some(Rc::clone(&snapshot)), effects);
        effects.restore(snapshot);
    }
}
