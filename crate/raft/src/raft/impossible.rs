//! Rejects messages that no correct replica could have sent, whatever the network does to them.
//!
//! A message that contradicts itself or a committed entry is ignored before anything else looks at it, so the
//! rest of the code can trust its contents. Answers that contradict only a leader's bookkeeping are rejected
//! where they are handled.

use super::configuration::Configuration;
use super::effect::Effects;
use super::event::Impossibility;
use super::log::{Entry, Payload};
use super::message::{Appended, Message, Received};
use super::node::Node;
use super::rule::Rules;
use super::types::{LogIndex, NodeId, Term};

type Plausible = Result<(), Impossibility>;

impl Node {
    /// Checks that a correct replica could have sent this message.
    #[inline]
    pub(super) fn plausible(&mut self, from: NodeId, message: &Message, effects: &impl Effects) -> Plausible {
        // The sender need not be a member here: this node's configuration may be older or newer than the sender's (§6).
        if from == self.id || !self.membership.replicas.contains(from) {
            return Err(Impossibility::Stranger);
        }
        match *message {
            Message::AppendEntries { term, previous_index, previous_term, ref entries, commit, round } => {
                countable(
                    term.0 | previous_index.0 | previous_term.0 | commit.0 | round.unwrap_or_default().0,
                )?;
                let (previous, entries) = ((previous_index, previous_term), entries.as_slice());
                self.plausible_entry(term, previous)?;
                self.plausible_entries(term, previous_term, entries)?;
                // If the entries start after the last committed one, the consistency check is enough.
                if previous_index < self.commit || term > self.term {
                    self.agrees_with_committed(term, previous, entries)?;
                }
                Ok(())
            }
            Message::AppendAnswer { term, outcome, round } => {
                countable(term.0 | round.0)?;
                match outcome {
                    Appended::Matched(index) => {
                        countable(index.0)?;
                        self.plausible_agreement(term)
                    }
                    Appended::Conflict { previous_index, hint_index, hint_term } => {
                        countable(previous_index.0 | hint_index.0 | hint_term.0)
                    }
                }
            }
            Message::RequestVote { term, last_index, last_term, .. }
            | Message::PreVote { asked: term, last_index, last_term } => {
                countable(term.0 | last_index.0 | last_term.0)?;
                self.plausible_entry(term, (last_index, last_term))?;
                self.plausible_candidacy(term, last_term)
            }
            Message::Vote { term, granted } => {
                countable(term.0)?;
                if granted { self.plausible_agreement(term) } else { Ok(()) }
            }
            Message::PreVoteAnswer { term, asked, .. } => countable(term.0 | asked.0),
            Message::TimeoutNow { term } => {
                countable(term.0)?;
                begun(term)
            }
            Message::InstallSnapshot {
                term,
                last_index,
                last_term,
                configuration,
                offset,
                ref data,
                done,
            } => {
                countable(term.0 | last_index.0 | last_term.0 | offset)?;
                if last_index == LogIndex::ZERO {
                    return Err(Impossibility::EmptySnapshot);
                }
                let last = (last_index, last_term);
                self.plausible_entry(term, last)?;
                self.plausible_configuration(&configuration)?;
                self.agrees_with_committed(term, last, &[])?;
                if done { self.plausible_state(last, offset, data, effects) } else { Ok(()) }
            }
            Message::SnapshotAnswer { term, last_index, outcome: Received::Part { offset, bytes } } => {
                countable(term.0 | last_index.0 | offset | bytes)
            }
            Message::SnapshotAnswer { term, last_index, outcome: Received::Whole } => {
                countable(term.0 | last_index.0)?;
                self.plausible_agreement(term)
            }
        }
    }

    /// Checks the index and term of an entry in the log of a candidate or leader of `term`.
    #[inline]
    fn plausible_entry(&self, term: Term, entry: (LogIndex, Term)) -> Plausible {
        begun(term)?;
        if (entry.0 == LogIndex::ZERO) != (entry.1 == Term::ZERO) {
            return Err(Impossibility::NoSuchEntry);
        }
        if entry.1 > term && self.keeps_all_rules() {
            return Err(Impossibility::LaterThanSender);
        }
        Ok(())
    }

    /// Terms never decrease along a log, and none is later than that of the replica that holds it (§5.3, §5.4.1).
    #[inline(always)]
    fn plausible_entries(&self, term: Term, previous: Term, entries: &[Entry]) -> Plausible {
        let mut last = previous.max(Term::ZERO.next());
        let mut falls = false;
        for entry in entries {
            falls |= entry.term < last;
            last = entry.term;
            if let Payload::Internal(Some(configuration)) = &entry.payload {
                self.plausible_configuration(configuration)?;
            }
        }
        if (falls || last > term) && self.keeps_all_rules() {
            return Err(if falls { Impossibility::TermsFall } else { Impossibility::LaterThanSender });
        }
        Ok(())
    }

    #[cold]
    fn plausible_configuration(&self, configuration: &Configuration) -> Plausible {
        if configuration.voters.is_empty() {
            return Err(Impossibility::NoVoter);
        }
        self.without_strangers(*configuration)
    }

    fn without_strangers(&self, configuration: Configuration) -> Plausible {
        let strangers = configuration.members().without(self.membership.replicas);
        if strangers.is_empty() { Ok(()) } else { Err(Impossibility::NamesStrangers) }
    }

    /// The leader of this term or a later one has every entry that is committed here (§5.4.3).
    #[cold]
    fn agrees_with_committed(&self, term: Term, previous: (LogIndex, Term), entries: &[Entry]) -> Plausible {
        let differs = |index, theirs| self.log.term_at(index).is_some_and(|mine| mine != theirs);
        let mut committed = (previous.0.next().0..=self.commit.0).zip(entries);
        let conflicts = previous.0 <= self.commit && differs(previous.0, previous.1)
            || committed.any(|(index, entry)| differs(LogIndex(index), entry.term));
        if conflicts && term >= self.term && self.keeps_all_rules() {
            return Err(Impossibility::ConflictsWithCommitted);
        }
        Ok(())
    }

    /// Checks that the last part of a snapshot completes a valid state machine. If not, drops all its parts,
    /// because any of them may be wrong.
    #[cold]
    fn plausible_state(
        &mut self,
        last: (LogIndex, Term),
        offset: u64,
        data: &[u8],
        effects: &impl Effects,
    ) -> Plausible {
        let before = self.incoming.as_ref().filter(|incoming| incoming.last == last);
        let before = before.map_or(&[][..], |incoming| &incoming.bytes);
        if offset != before.len() as u64 || effects.is_state(&[before, data].concat().into()) {
            return Ok(());
        }
        self.incoming = None;
        Err(Impossibility::NoState)
    }

    /// A candidate starts a new term, so its log has no entry from that term yet (§5.2).
    fn plausible_candidacy(&self, term: Term, last: Term) -> Plausible {
        if last == term && self.keeps_all_rules() { Err(Impossibility::LaterThanSender) } else { Ok(()) }
    }

    /// A granted vote or an acknowledgement has the term of the request it answers. This node had that term
    /// on disk before it sent the request, so the term cannot be later than the current one.
    #[inline]
    fn plausible_agreement(&self, term: Term) -> Plausible {
        if term > self.term && self.keeps_all_rules() { Err(Impossibility::NeverSent) } else { Ok(()) }
    }

    /// Whether all rules are on. With one off, even correct replicas end up with logs and messages that this
    /// module would reject.
    #[inline]
    pub(super) fn keeps_all_rules(&self) -> bool {
        self.rules == Rules::default()
    }
}

/// Terms, indexes, rounds and offsets have at most this many bits. No run gets that far, the sum of two does not
/// overflow, and JavaScript numbers are exact.
const COUNTABLE_BITS: u32 = 53;

pub(super) const LAST_TERM: Term = Term((1 << COUNTABLE_BITS) - 1);

/// `bits` is the bitwise or of all numbers in a message.
#[inline]
const fn countable(bits: u64) -> Plausible {
    if bits >> COUNTABLE_BITS == 0 { Ok(()) } else { Err(Impossibility::BeyondCounting) }
}

/// Nobody leads or stands for election in term 0 (§5.1).
#[inline]
fn begun(term: Term) -> Plausible {
    if term == Term::ZERO { Err(Impossibility::BeforeFirstTerm) } else { Ok(()) }
}
