//! Log replication (§5.3): the follower's side, which makes its log match the leader's.

use super::effect::Effects;
use super::event::{AppendRefusal, Event, Impossibility, Role};
use super::log::{Entries, Entry};
use super::message::{Appended, Message};
use super::node::Node;
use super::rule::Rule;
use super::types::{LogIndex, Micros, NodeId, Round, Term};

/// The arguments of an AppendEntries RPC (Figure 2).
#[derive(Clone, Copy)]
pub(super) struct AppendEntries<'a> {
    pub term: Term,
    pub leader_id: NodeId,
    pub prev_log_index: LogIndex,
    pub prev_log_term: Term,
    pub entries: &'a Entries,
    pub leader_commit: LogIndex,
    /// Not in the paper: the heartbeat round, which the reply repeats (see `reads`). `None` if no reply is wanted.
    pub round: Option<Round>,
}

impl Node {
    /// Handles an AppendEntries RPC. The numbers in the comments are those of the receiver's steps in Figure 2.
    pub(super) fn handle_append_entries(
        &mut self,
        now: Micros,
        request: AppendEntries<'_>,
        effects: &mut impl Effects,
    ) {
        let AppendEntries { term, leader_id, prev_log_index, prev_log_term, entries, .. } = request;

        // 1. Reject a leader from an earlier term (§5.1). Our reply tells it the current one. The reply does not repeat
        // the round, because the sender may lead again by now, and would take it for one of its new rounds.
        if term < self.current_term && self.rules.on(Rule::RefuseStaleTerm) {
            let why = AppendRefusal::StaleTerm { theirs: term, mine: self.current_term };
            self.reject_append(AppendEntries { round: None, ..request }, why, effects);
            return;
        }

        // Compare the logs. Only a faulty sender can disagree with a committed entry, and we must not follow it.
        let consistency = self.check_consistency(prev_log_index, prev_log_term);
        if self.contradicts_committed_entry(consistency) {
            effects.tell(Event::Impossible { from: leader_id, why: Impossibility::ConflictsWithCommitted });
            return;
        }

        // The sender leads this term. Follow it and reset the election timer, even if our logs differ (§5.2).
        if !self.accept_leader(now, leader_id, term, effects) {
            return;
        }

        // 2. Reject the entries unless our log has the one before them (§5.3). The leader will try an earlier index.
        if let Err(why) = consistency {
            self.reject_append(request, why, effects);
            return;
        }

        // 3. and 4. Delete the entries that conflict with the new ones, and append those that we lack.
        if !entries.is_empty() || !self.rules.on(Rule::TruncateOnlyOnConflict) {
            self.store_entries(now, prev_log_index, entries, effects);
        }

        // Our log now matches the leader's up to the last new entry. It may go on with stale entries from another
        // leader, so we must neither acknowledge nor commit anything beyond that point.
        let last_new_index = LogIndex(prev_log_index.0 + entries.len() as u64);
        self.acknowledge_append(request, last_new_index, effects);

        // 5. Advance commitIndex to min(leaderCommit, index of last new entry).
        let limit =
            if self.rules.on(Rule::CommitToLastNewEntry) { last_new_index } else { self.log.last_index() };
        let new_commit_index = request.leader_commit.min(limit);
        if new_commit_index > self.commit_index {
            self.commit_and_apply(new_commit_index, effects);
        }
    }

    /// The consistency check (§5.3). If two logs have an entry with the same index and term, they are identical up to
    /// that entry, so comparing this one entry is enough.
    #[inline(always)]
    fn check_consistency(&self, prev_log_index: LogIndex, prev_log_term: Term) -> Result<(), AppendRefusal> {
        match self.log.term_at(prev_log_index) {
            // Our snapshot covers the entry. So it is committed, and the leader has the same one (§5.4.3).
            None if prev_log_index < self.log.base() => Ok(()),

            // Our log is too short.
            None => Err(AppendRefusal::Missing { previous: prev_log_index, last: self.log.last_index() }),

            // We have a different entry at that index.
            Some(term) if term != prev_log_term && self.rules.on(Rule::ConsistencyCheck) => {
                Err(AppendRefusal::Mismatch { previous: prev_log_index, theirs: prev_log_term, mine: term })
            }

            Some(_) => Ok(()),
        }
    }

    /// Replies with success, once the entries are durable.
    ///
    /// In Figure 2 the reply is only `true`. Ours also says how far the logs match, so that the leader does not have to
    /// remember which request it answers.
    fn acknowledge_append(
        &mut self,
        request: AppendEntries<'_>,
        last_new_index: LogIndex,
        effects: &mut impl Effects,
    ) {
        let Some(round) = request.round else { return };

        let match_index =
            if self.rules.on(Rule::AcknowledgeWhatMatches) { last_new_index } else { self.log.last_index() };
        let outcome = Appended::Matched(match_index);
        self.reply(
            request.leader_id,
            Message::AppendAnswer { term: self.current_term, outcome, round },
            effects,
        );
    }

    /// Replies with a rejection, and a hint at where the logs may still match.
    fn reject_append(&mut self, request: AppendEntries<'_>, why: AppendRefusal, effects: &mut impl Effects) {
        let AppendEntries { leader_id: leader, prev_log_index, prev_log_term, .. } = request;
        let round = request.round.unwrap_or(Round::ZERO);

        // Without a hint, the leader would go back one entry per round trip (end of §5.3). Terms never decrease along a
        // log, so up to prevLogIndex, the leader's terms are at most prevLogTerm. Our entries from later terms cannot
        // match, and the hint skips them:
        //
        //     index      1  2  3  4  5
        //     leader     1  2  2  2  2     prevLogIndex 5, prevLogTerm 2
        //     follower   1  2  3  3  3     hint: index 2, term 2
        let hint_index = self.log.last_index_with_term_at_most(prev_log_index, prev_log_term);
        let hint_term = self.log.term_at(hint_index).unwrap_or_default();

        effects.tell(Event::AppendRefused { leader, why });
        let outcome = Appended::Conflict { previous_index: prev_log_index, hint_index, hint_term };
        self.reply(leader, Message::AppendAnswer { term: self.current_term, outcome, round }, effects);
    }

    /// Makes the log hold `entries` after `prev_log_index`, and writes the change to disk.
    fn store_entries(
        &mut self,
        now: Micros,
        prev_log_index: LogIndex,
        entries: &Entries,
        effects: &mut impl Effects,
    ) {
        // 3. Delete conflicting entries. Usually the new ones continue our log, and there is nothing to compare.
        let mut truncated_from = None;
        let mut new_entries = entries;
        let missing_entries;
        if prev_log_index != self.log.last_index() {
            (truncated_from, missing_entries) = self.delete_conflicts(prev_log_index, entries, effects);
            new_entries = &missing_entries;
        }

        // Deleting or appending a configuration entry changes the cluster's members.
        let mut configuration_changed = truncated_from.is_some_and(|from| self.configured_at() >= from);

        // 4. Append the entries that are not in the log yet.
        let first = self.log.last_index().next();
        self.log.append(new_entries);
        configuration_changed |= new_entries.as_slice().iter().any(|entry| entry.payload.is_configuration());
        if !new_entries.is_empty() {
            effects.tell(Event::Appended { first, last: self.log.last_index(), term: self.log.last_term() });
        }

        // A server always uses the last configuration in its log (§6).
        if configuration_changed {
            self.reload_configuration(now, effects);
        }

        if truncated_from.is_some() || !new_entries.is_empty() {
            self.persist_log(truncated_from, new_entries, effects);
        }
    }

    /// Deletes the first entry that conflicts with one of `entries` (same index, different term), and all that follow
    /// it. Returns the first deleted index, if any, and the entries that the log still lacks.
    #[inline(never)]
    fn delete_conflicts(
        &mut self,
        prev_log_index: LogIndex,
        entries: &Entries,
        effects: &mut impl Effects,
    ) -> (Option<LogIndex>, Entries) {
        // Skip the entries that our snapshot covers.
        let compacted = self.log.base().0.saturating_sub(prev_log_index.0);
        let prev_log_index = LogIndex(prev_log_index.0 + compacted);
        let entries = entries.clone().without_first(usize::try_from(compacted).unwrap_or(usize::MAX));

        // Skip the entries that we already have.
        let matching = self.count_matching_entries(prev_log_index, entries.as_slice());
        let first_new_index = LogIndex(prev_log_index.0 + matching as u64).next();
        let missing_entries = entries.without_first(matching);

        // Truncate only if there is a conflict. If all entries match, this may be an old message that arrived late,
        // and the rest of our log may hold entries that we have acknowledged since.
        let last_index = self.log.last_index();
        let may_truncate = !missing_entries.is_empty() || !self.rules.on(Rule::TruncateOnlyOnConflict);
        if first_new_index > last_index || !may_truncate {
            return (None, missing_entries);
        }

        self.log.truncate(first_new_index);
        effects.tell(Event::Truncated { from: first_new_index, last: last_index });
        (Some(first_new_index), missing_entries)
    }

    /// How many of these entries, counted from the first, the log already holds after `prev_log_index`.
    fn count_matching_entries(&self, prev_log_index: LogIndex, entries: &[Entry]) -> usize {
        let existing = self.log.from(prev_log_index.next());
        entries.iter().zip(existing).take_while(|(new, old)| new.term == old.term).count()
    }

    /// Accepts the sender as this term's leader, and resets the election timer (§5.2). Returns false if the term has
    /// another leader.
    #[inline]
    pub(super) fn accept_leader(
        &mut self,
        now: Micros,
        leader: NodeId,
        term: Term,
        effects: &mut impl Effects,
    ) -> bool {
        if self.leader != Some(leader) && !self.follow_new_leader(now, leader, term, effects) {
            return false;
        }

        self.reset_election_timer(now);
        self.promise_not_to_vote(now);
        true
    }

    /// Handles the first message from this term's leader.
    #[cold]
    fn follow_new_leader(
        &mut self,
        now: Micros,
        leader: NodeId,
        term: Term,
        effects: &mut impl Effects,
    ) -> bool {
        // A term has at most one leader (§5.2). If we already know one, the sender is faulty.
        let knows_other_leader = self.leader.is_some() && self.all_rules_on();
        if self.role == Role::Leader || knows_other_leader {
            effects.tell(Event::Impossible { from: leader, why: Impossibility::SecondLeader });
            return false;
        }

        // A candidate that hears from the leader of its term has lost the election.
        if self.role != Role::Follower {
            self.become_follower(now, self.current_term, effects);
        }
        self.set_leader(Some(leader), effects);
        effects.tell(Event::LearntLeader { leader, term });

        // The bug that this rule prevents: becoming a follower again, and clearing votedFor on the way.
        if !self.rules.on(Rule::KeepVoteInTerm) {
            self.become_follower(now, self.current_term, effects);
            self.set_leader(Some(leader), effects);
        }
        true
    }
}
