//! Log replication (§5.3): the follower's side, which makes its log match the leader's.

use super::effect::Effects;
use super::event::{AppendRefusal, Event, Impossibility, Role};
use super::log::{Entries, Entry};
use super::message::{Appended, Message};
use super::node::Node;
use super::rule::Rule;
use super::types::{LogIndex, Micros, NodeId, Round, Term};

impl Node {
    /// Handles an AppendEntries. `previous` is prevLogIndex and prevLogTerm.
    #[allow(clippy::too_many_arguments, reason = "the fields of one message, as the paper lists them")]
    #[inline]
    pub(super) fn receive_append(
        &mut self,
        now: Micros,
        leader: NodeId,
        term: Term,
        previous: (LogIndex, Term),
        entries: &Entries,
        commit: LogIndex,
        round: Option<Round>,
        effects: &mut impl Effects,
    ) {
        if term < self.term && self.rules.on(Rule::RefuseStaleTerm) {
            let why = AppendRefusal::StaleTerm { theirs: term, mine: self.term };
            // The sender may lead again by now and have started its rounds anew, so this answer must not confirm any.
            self.refuse_append(leader, previous, why, Round::ZERO, effects);
            return;
        }
        let refusal = self.append_refusal(previous);
        // Every later leader has all committed entries (§5.4.3), so it cannot disagree on one.
        if matches!(refusal, Some(AppendRefusal::Mismatch { .. }))
            && previous.0 <= self.commit
            && self.keeps_all_rules()
        {
            let why = Impossibility::ConflictsWithCommitted;
            effects.tell(Event::Impossible { from: leader, why });
            return;
        }
        if !self.hear_leader(now, leader, term, effects) {
            return;
        }
        match refusal {
            None => self.accept_append(now, leader, previous.0, entries, commit, round, effects),
            Some(why) => self.refuse_append(leader, previous, why, round.unwrap_or_default(), effects),
        }
    }

    /// Accepts the sender as the leader of this term (§5.2) and restarts the election timer. Returns false if
    /// the term has another leader.
    #[inline]
    pub(super) fn hear_leader(
        &mut self,
        now: Micros,
        leader: NodeId,
        term: Term,
        effects: &mut impl Effects,
    ) -> bool {
        if self.leader != Some(leader) && !self.learn_leader(now, leader, term, effects) {
            return false;
        }
        self.set_election_timer(now);
        self.promise_no_vote(now);
        true
    }

    #[cold]
    fn learn_leader(&mut self, now: Micros, leader: NodeId, term: Term, effects: &mut impl Effects) -> bool {
        // A term has at most one leader (§5.2), so the sender cannot be it.
        if self.role == Role::Leader || self.leader.is_some() && self.keeps_all_rules() {
            let why = Impossibility::SecondLeader;
            effects.tell(Event::Impossible { from: leader, why });
            return false;
        }
        if self.role != Role::Follower {
            self.become_follower(now, self.term, effects);
        }
        self.set_leader(Some(leader), effects);
        effects.tell(Event::LearntLeader { leader, term });
        if !self.rules.on(Rule::KeepVoteInTerm) {
            self.become_follower(now, self.term, effects);
            self.set_leader(Some(leader), effects);
        }
        true
    }

    /// The consistency check: the log must hold the entry before the new ones. Entries covered by a snapshot
    /// are committed, so they match every leader's log.
    #[inline(always)]
    fn append_refusal(&self, (index, theirs): (LogIndex, Term)) -> Option<AppendRefusal> {
        match self.log.term_at(index) {
            None if index < self.log.base() => None,
            None => Some(AppendRefusal::Missing { previous: index, last: self.log.last_index() }),
            Some(mine) if mine != theirs && self.rules.on(Rule::ConsistencyCheck) => {
                Some(AppendRefusal::Mismatch { previous: index, theirs, mine })
            }
            Some(_) => None,
        }
    }

    /// Refuses entries, and says where the logs may still match. An entry from a later term than prevLogTerm
    /// cannot be the leader's, so the hint skips all of those at once (§5.3, end).
    fn refuse_append(
        &mut self,
        leader: NodeId,
        previous: (LogIndex, Term),
        why: AppendRefusal,
        round: Round,
        effects: &mut impl Effects,
    ) {
        let hint_index = self.log.last_up_to(previous.0, previous.1);
        let outcome = Appended::Conflict {
            previous_index: previous.0,
            hint_index,
            hint_term: self.log.term_at(hint_index).unwrap_or_default(),
        };
        effects.tell(Event::AppendRefused { leader, why });
        self.answer(leader, Message::AppendAnswer { term: self.term, outcome, round }, effects);
    }

    #[allow(clippy::too_many_arguments, reason = "the fields of one message that are left")]
    #[inline]
    fn accept_append(
        &mut self,
        now: Micros,
        leader: NodeId,
        previous: LogIndex,
        entries: &Entries,
        commit: LogIndex,
        round: Option<Round>,
        effects: &mut impl Effects,
    ) {
        let last_new = LogIndex(previous.0 + entries.len() as u64);
        // Without entries there is nothing to write, unless [`Rule::TruncateOnlyOnConflict`] is off and the
        // log is wrongly cut.
        if !entries.is_empty() || !self.rules.on(Rule::TruncateOnlyOnConflict) {
            self.write_entries(now, previous, entries, effects);
        }

        let whole = self.log.last_index();
        if let Some(round) = round {
            let matched = if self.rules.on(Rule::AcknowledgeWhatMatches) { last_new } else { whole };
            let outcome = Appended::Matched(matched);
            self.answer(leader, Message::AppendAnswer { term: self.term, outcome, round }, effects);
        }

        let known = if self.rules.on(Rule::CommitToLastNewEntry) { last_new } else { whole };
        let commit = commit.min(known);
        if commit > self.commit {
            self.commit_to(commit, effects);
        }
    }

    /// Makes the log hold `entries` after `previous`. Entries that are already there stay, and so does
    /// everything after them, because this message may be older. So do entries that a snapshot covers.
    #[inline]
    fn write_entries(
        &mut self,
        now: Micros,
        previous: LogIndex,
        entries: &Entries,
        effects: &mut impl Effects,
    ) {
        // Usually the entries continue the log, and nothing conflicts.
        let mended = (previous != self.log.last_index()).then(|| self.mend_log(previous, entries, effects));
        let (truncate, new) = mended.as_ref().map_or((None, entries), |(truncate, new)| (*truncate, new));
        let first = self.log.last_index().next();
        let mut reconfigured = truncate.is_some_and(|from| self.configured_at() >= from);
        for entry in new.as_slice() {
            self.log.push(entry.clone());
            reconfigured |= entry.payload.is_configuration();
        }
        if !new.is_empty() {
            effects.tell(Event::Appended { first, last: self.log.last_index(), term: self.log.last_term() });
        }
        if reconfigured {
            self.reconfigure(now, effects);
        }
        if truncate.is_some() || !new.is_empty() {
            self.persist(truncate, new, effects);
        }
    }

    /// Removes what conflicts with `entries`. Returns the first index removed, if any, and the entries that
    /// are still to be written.
    #[inline(never)]
    fn mend_log(
        &mut self,
        previous: LogIndex,
        entries: &Entries,
        effects: &mut impl Effects,
    ) -> (Option<LogIndex>, Entries) {
        let gone = self.log.base().0.saturating_sub(previous.0);
        let previous = LogIndex(previous.0 + gone);
        let entries = entries.clone().without_first(usize::try_from(gone).unwrap_or(usize::MAX));
        let last = self.log.last_index();
        let known = self.known_of(previous, entries.as_slice());
        let first = LogIndex(previous.0 + known as u64).next();
        let conflict = known < entries.len() && first <= last;
        let truncate = conflict || (first <= last && !self.rules.on(Rule::TruncateOnlyOnConflict));
        if truncate {
            self.log.truncate(first);
            effects.tell(Event::Truncated { from: first, last });
        }
        (truncate.then_some(first), entries.without_first(known))
    }

    /// How many of these entries the log already holds after `previous`, counted from the first.
    fn known_of(&self, previous: LogIndex, entries: &[Entry]) -> usize {
        let both = entries.iter().zip(self.log.from(previous.next()));
        both.take_while(|(new, old)| new.term == old.term).count()
    }
}
