//! Log replication (§5.3): the leader's side, which sends entries and counts who holds them.
//!
//! A new leader probes each follower with one message at a time. After the first match it keeps up to
//! `window` AppendEntries in flight, each with up to `max_batch` entries, or fewer if commands are long. A
//! refusal says where the logs may still match, so repair takes one round trip per conflicting term.
//!
//! What is not acknowledged is sent again after a heartbeat interval. With `resend` set it is sent again
//! sooner, and then after twice as long each time. With `commit_at_once` followers learn a new commit index
//! at once, from an AppendEntries that has no round and that they do not answer.

use super::effect::Effects;
use super::event::{Event, Impossibility, Lateness, Role};
use super::log::{Entries, Entry, Payload};
use super::message::{Appended, Message};
use super::node::Node;
use super::nodes::NodeSet;
use super::progress::{Pace, Progress};
use super::rule::Rule;
use super::settings::Settings;
use super::types::{LogIndex, Micros, NodeId, Round, Term};

/// The most bytes of commands in one AppendEntries, unless it holds a single entry. As JSON, where a byte can take six,
/// such a message still fits the datagrams of the course. One that no network carries would be sent again for ever.
const MOST_BYTES: usize = 10_000;

impl Node {
    /// Appends a command to the leader's log and replicates it. Any other node ignores it.
    pub(super) fn propose(&mut self, now: Micros, payload: Payload, effects: &mut impl Effects) {
        if self.role != Role::Leader {
            return;
        }
        if let Some(to) = self.hands_over_to() {
            effects.tell(Event::ProposalRefused { to });
            return;
        }
        let reconfigured = payload.is_configuration();
        let entry = Entry { term: self.term, payload };
        self.log.push(entry.clone());
        let index = self.log.last_index();
        let entries = Entries::from(entry);
        self.last_batch = (index, entries.clone());
        effects.tell(Event::Appended { first: index, last: index, term: self.term });
        if reconfigured {
            self.reconfigure(now, effects);
        }
        self.persist(None, &entries, effects);
        if !self.rules.on(Rule::LeaderCountsItselfWhenDurable) {
            self.count_own_entries(now, effects);
        }
        self.replicate_new(now, effects);
    }

    /// Sends `to` the entries it lacks, as far as the window allows.
    #[inline]
    pub(super) fn replicate(&mut self, now: Micros, to: NodeId, effects: &mut impl Effects) {
        let last = self.log.last_index();
        let window = self.settings.window;
        loop {
            let progress = &self.progress[to.index()];
            let first = progress.next;
            match &progress.pace {
                Pace::Probe { waiting: true } | Pace::Snapshot { .. } => return,
                _ if first <= self.log.base() => {
                    self.send_snapshot(now, to, effects);
                    return;
                }
                Pace::Replicate { in_flight } if first > last || in_flight.len() >= window => {
                    self.tell_commit(to, effects);
                    return;
                }
                Pace::Probe { .. } | Pace::Replicate { .. } => {}
            }
            let entries = self.batch(first);
            let next = LogIndex(first.0 + entries.len() as u64);
            self.progress[to.index()].await_answer(next, now);
            self.send_append(now, to, first.previous(), entries, effects);
            if next > last {
                // These entries carried the commit index, too.
                return;
            }
        }
    }

    /// The entries from `first` on that fit into one message.
    #[inline(always)]
    fn batch(&mut self, first: LogIndex) -> Entries {
        let rest = (self.log.last_index().0 + 1).saturating_sub(first.0);
        let most = usize::try_from(rest).unwrap_or(usize::MAX).min(self.settings.max_batch);
        if self.last_batch.0 != first || self.last_batch.1.len() != most {
            self.last_batch = (first, self.log.batch(first, most, MOST_BYTES));
        }
        self.last_batch.1.clone()
    }

    #[inline]
    fn send_append(
        &mut self,
        now: Micros,
        to: NodeId,
        previous_index: LogIndex,
        entries: Entries,
        effects: &mut impl Effects,
    ) {
        let round = self.round_to_send(now);
        let speaks_of = LogIndex(previous_index.0 + entries.len() as u64);
        let due = if entries.is_empty() { self.settings.heartbeat } else { self.time_to_answer(to) };
        let progress = &mut self.progress[to.index()];
        progress.told_commit = progress.told_commit.max(self.commit.min(speaks_of));
        progress.due = now.after(due);
        let message = Message::AppendEntries {
            term: self.term,
            previous_index,
            previous_term: self.log.term_at(previous_index).unwrap_or_default(),
            entries,
            commit: self.commit,
            round: Some(round),
        };
        // A leader may send entries before its own copy is durable, because it counts that copy only afterwards.
        effects.send(to, message, None);
    }

    /// With `commit_at_once`, tells a follower that entries it holds are committed, unless new entries are about
    /// to carry the news. This needs no answer: if the message is lost, the next heartbeat makes up for it.
    #[inline]
    pub(super) fn tell_commit(&mut self, to: NodeId, effects: &mut impl Effects) {
        let progress = &self.progress[to.index()];
        let known = self.commit.min(progress.matched);
        if self.settings.commit_at_once && known > progress.told_commit {
            self.tell_commit_up_to(known, to, effects);
        }
    }

    // Not inlined: keeps the no-op path cheap.
    #[inline(never)]
    fn tell_commit_up_to(&mut self, known: LogIndex, to: NodeId, effects: &mut impl Effects) {
        let progress = &mut self.progress[to.index()];
        let previous_index = progress.matched;
        // A thrifty leader has sent the chosen followers their entries by now, and sends the others none.
        let no_entries_follow = self.settings.thrifty
            || progress.next > self.log.last_index()
            || progress.in_flight() >= self.settings.window;
        if no_entries_follow && let Some(previous_term) = self.log.term_at(previous_index) {
            progress.told_commit = known;
            let (term, commit, entries) = (self.term, self.commit, Entries::default());
            let message =
                Message::AppendEntries { term, previous_index, previous_term, entries, commit, round: None };
            effects.send(to, message, None);
        }
    }

    /// Sends a heartbeat. It refers to matchIndex, so it may overtake entries in flight. If the leader has
    /// compacted that entry, the heartbeat refers to index 0, as at the start.
    pub(super) fn send_heartbeat(&mut self, now: Micros, to: NodeId, effects: &mut impl Effects) {
        let matched = self.progress[to.index()].matched;
        let known = if matched < self.log.base() { LogIndex::ZERO } else { matched };
        self.send_append(now, to, known, Entries::default(), effects);
    }

    /// Does what is due at a leader's deadline.
    pub(super) fn leader_tick(&mut self, now: Micros, effects: &mut impl Effects) {
        self.end_late_transfer(now, effects);
        self.check_quorum(now, effects);
        if self.role == Role::Leader {
            self.send_due_heartbeats(now, effects);
        }
    }

    /// Sends a heartbeat to every follower that has heard nothing for an interval, and sends again what was
    /// not answered in time. A thrifty leader turns to the next best follower instead. The silent one then
    /// gets only heartbeats, and with `commit_at_once` what is committed.
    pub(super) fn send_due_heartbeats(&mut self, now: Micros, effects: &mut impl Effects) {
        let Settings { heartbeat, thrifty, window, .. } = self.settings;
        let mut passed_over = false;
        for to in self.peers() {
            let time = self.time_to_answer(to);
            let last = self.log.last_index();
            let progress = &mut self.progress[to.index()];
            if progress.due > now {
                continue;
            }
            let silent = match &progress.pace {
                Pace::Probe { waiting } => *waiting,
                Pace::Replicate { in_flight } => !in_flight.is_empty() && progress.heard.after(time) <= now,
                Pace::Snapshot { .. } => false,
            };
            if silent {
                progress.fall_silent();
                passed_over |= thrifty;
                if thrifty && time < heartbeat {
                    // It may not have received the unanswered message, so its heartbeat is due one interval after that.
                    progress.due = now.after(Micros(heartbeat.0 - time.0));
                    continue;
                }
            }
            match &progress.pace {
                Pace::Probe { .. } => self.replicate(now, to, effects),
                // With a full window it gets a heartbeat, like the others.
                Pace::Replicate { in_flight }
                    if thrifty && progress.next <= last && in_flight.len() < window =>
                {
                    self.replicate(now, to, effects);
                }
                Pace::Replicate { .. } => self.send_heartbeat(now, to, effects),
                Pace::Snapshot { .. } => self.resend_snapshot_part(now, to, effects),
            }
        }
        if passed_over {
            self.replicate_to_quorum(now, effects);
        }
    }

    /// When the next message to a follower is due.
    #[inline]
    pub(super) fn next_heartbeat(&self) -> Micros {
        self.peers().map(|to| self.progress[to.index()].due).min().unwrap_or(Micros::NEVER)
    }

    /// Whether this leader can use an answer. Answers from an earlier term say nothing about this one, and
    /// replicas that are no longer members do not count.
    #[inline]
    pub(super) fn takes_answer(&mut self, from: NodeId, term: Term, effects: &mut impl Effects) -> bool {
        let takes =
            self.role == Role::Leader && term >= self.term && self.configuration.members().contains(from);
        if takes {
            self.answered.insert(from);
            self.progress[from.index()].silences = 0;
        } else {
            self.ignore_answer(from, term, effects);
        }
        takes
    }

    #[cold]
    #[inline(never)]
    fn ignore_answer(&self, from: NodeId, term: Term, effects: &mut impl Effects) {
        let why = if term < self.term {
            Lateness::OldAnswer { theirs: term, mine: self.term }
        } else if self.role == Role::Leader {
            Lateness::NoMember
        } else {
            Lateness::NoLeader { deposed: self.voted_for != Some(self.id) }
        };
        effects.tell(Event::TooLate { from, why });
    }

    /// Reports an answer that acknowledges less than the leader already knows (§5.3).
    #[cold]
    #[inline(never)]
    pub(super) fn ignore_overtaken(&self, from: NodeId, index: LogIndex, effects: &mut impl Effects) {
        if self.rules.on(Rule::MatchNeverFalls) {
            let why = Lateness::Overtaken { index, matched: self.progress[from.index()].matched };
            effects.tell(Event::TooLate { from, why });
        }
    }

    /// Handles the answer to an AppendEntries.
    #[inline]
    pub(super) fn receive_append_answer(
        &mut self,
        now: Micros,
        from: NodeId,
        term: Term,
        outcome: Appended,
        round: Round,
        effects: &mut impl Effects,
    ) {
        if !self.takes_answer(from, term, effects) {
            return;
        }
        // An answer that acknowledges less may still confirm a newer round.
        let known = &self.progress[from.index()];
        if let Appended::Matched(index) = outcome
            && index < known.matched
            && round <= known.round
        {
            self.ignore_overtaken(from, index, effects);
        }
        let beyond = matches!(outcome, Appended::Matched(index) if index > self.log.last_index());
        if !self.hear_round(now, from, round, effects) || beyond {
            effects.tell(Event::Impossible { from, why: Impossibility::NeverSent });
            return;
        }
        match outcome {
            Appended::Matched(index) => self.learn_match(now, from, index, effects),
            Appended::Conflict { previous_index, hint_index, hint_term } => {
                self.forget_lost_log(now, from, previous_index);
                if !self.learn_conflict(from, previous_index, (hint_index, hint_term)) {
                    let why = Lateness::OldRefusal { previous: previous_index };
                    effects.tell(Event::TooLate { from, why });
                    return;
                }
            }
        }
        self.replicate_on(now, from, effects);
        self.go_on_with_transfer(from, effects);
    }

    /// Records that a follower holds the entries up to `index`.
    #[inline(always)]
    pub(super) fn learn_match(
        &mut self,
        now: Micros,
        from: NodeId,
        index: LogIndex,
        effects: &mut impl Effects,
    ) {
        let never_falls = self.rules.on(Rule::MatchNeverFalls);
        let time = self.time_to_answer(from);
        let progress = &mut self.progress[from.index()];
        let before = progress.matched;
        progress.acknowledge(index, now, never_falls);
        if self.settings.resend > Micros::ZERO {
            if progress.matched > before {
                progress.learn_time(now);
            }
            // An expected answer has arrived, so the timeout for the rest, or for the next heartbeat, starts now.
            if progress.in_flight() == 0 {
                progress.due = now.after(self.settings.heartbeat);
            } else if progress.heard == now {
                progress.due = now.after(time);
            }
        }
        // Entries up to the commit index are committed already.
        if before != progress.matched && progress.matched > self.commit {
            self.advance_commit(now, effects);
        }
    }

    /// Records that a follower does not hold the entry at `previous`, and that the logs may match up to the
    /// hint's index and term. Returns false if the answer is out of date.
    fn learn_conflict(&mut self, from: NodeId, previous: LogIndex, hint: (LogIndex, Term)) -> bool {
        let agreed = self.log.last_up_to(hint.0, hint.1);
        let progress = &mut self.progress[from.index()];
        // Entries that are known to match cannot conflict, and only the latest probe matters.
        let probed = match progress.pace {
            Pace::Probe { .. } => previous.next() == progress.next,
            Pace::Replicate { .. } => true,
            Pace::Snapshot { .. } => false,
        };
        let news = previous > progress.matched && probed;
        if news {
            progress.probe_from(agreed.next().min(previous));
        }
        news
    }

    /// Whether this leader has committed an entry of its own term.
    pub(super) fn has_own_commit(&self) -> bool {
        self.log.term_at(self.commit) == Some(self.term)
    }

    /// Counts the leader's own durable entries, like those of any replica.
    #[inline]
    pub(super) fn count_own_entries(&mut self, now: Micros, effects: &mut impl Effects) {
        let durable = self.rules.on(Rule::LeaderCountsItselfWhenDurable);
        let own = if durable { self.last_durable() } else { self.log.last_index() };
        let progress = &mut self.progress[self.id.index()];
        if own > progress.matched {
            progress.matched = own;
            progress.next = own.next();
            self.advance_commit(now, effects);
        }
    }

    /// Commits what a majority holds, if the last of these entries is from the current term (§5.3, §5.4.2).
    #[inline]
    fn advance_commit(&mut self, now: Micros, effects: &mut impl Effects) {
        let commit = self.commit;
        let hold_more = self.those_with(|known| known.matched > commit);
        if !self.configuration.decided_by(hold_more, self.counts_too(), self.rules) {
            return;
        }
        let held = LogIndex(self.reached_by_quorum(|progress| progress.matched.0));
        let term = self.log.term_at(held).unwrap_or_default();
        if term == self.term || !self.rules.on(Rule::CommitOnlyCurrentTerm) {
            self.commit_to(held, effects);
            if self.settings.commit_at_once {
                self.spread_commit(now, effects);
            }
        } else {
            effects.tell(Event::HeldBack { index: held, term });
        }
    }

    /// The replicas for which `holds` is true, as far as this leader knows.
    #[inline]
    pub(super) fn those_with(&self, holds: impl Fn(&Progress) -> bool) -> NodeSet {
        let all = (0..).map(NodeId).zip(&self.progress);
        all.filter_map(|(id, known)| holds(known).then_some(id)).collect()
    }

    /// The highest value that a quorum has reached. The value must never fall, like matchIndex or the last
    /// round answered.
    #[inline]
    pub(super) fn reached_by_quorum(&self, of: impl Fn(&Progress) -> u64) -> u64 {
        let reached = |node: NodeId| of(&self.progress[node.index()]);
        self.configuration.reached_by_quorum(self.counts_too(), self.rules, reached).unwrap_or_default()
    }
}
