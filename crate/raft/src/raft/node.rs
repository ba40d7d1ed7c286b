//! The Raft state of one replica, and the dispatch of its inputs.

use std::collections::VecDeque;
use std::rc::Rc;

use oorandom::Rand32;

use super::configuration::{Configuration, Roster};
use super::effect::{Effects, HardState, Input, Persist};
use super::event::{Event, Role};
use super::log::{Entries, Log};
use super::membership::Membership;
use super::message::Message;
use super::nodes::NodeSet;
use super::progress::Progress;
use super::reads::Reads;
use super::rule::{Rule, Rules};
use super::settings::Settings;
use super::snapshot::{Incoming, Part, Snapshot};
use super::transfer::Transfer;
use super::types::{LogIndex, Micros, NodeId, PersistId, Term};

/// One member of a Raft cluster.
///
/// A node never acts by itself: [`Node::step`] takes an input, and [`Node::deadline`] says when the next
/// [`Input::Tick`] is due, so a simulation can jump from event to event. Its only randomness is a seeded generator.
#[derive(Clone, Debug)]
pub struct Node {
    pub(super) id: NodeId,
    /// The configuration in force.
    pub(super) configuration: Configuration,
    pub(super) membership: Membership,
    pub(super) settings: Settings,
    pub(super) rules: Rules,
    pub(super) random: Rand32,

    pub(super) term: Term,
    pub(super) voted_for: Option<NodeId>,
    pub(super) log: Log,
    pub(super) commit: LogIndex,

    pub(super) role: Role,
    pub(super) leader: Option<NodeId>,
    pub(super) election: Timer,
    pub(super) ballot: Ballot,
    /// While this node leads: one entry per replica, itself included, up to the last member. Otherwise empty.
    pub(super) progress: Vec<Progress>,
    /// The entries sent last. The next follower usually gets the same.
    pub(super) last_batch: (LogIndex, Entries),
    /// The snapshot that is still arriving.
    pub(super) incoming: Option<Box<Incoming>>,

    pub(super) disk: DiskView,

    /// While this node leads: who has answered since the election timer was set. CheckQuorum looks at this
    /// when the timer expires.
    pub(super) answered: NodeSet,
    /// While this node leads: the leadership transfer in progress.
    pub(super) transfer: Option<Transfer>,
    /// After a restart: until when this node must assume that a leader was alive right before the crash.
    pub(super) silent_until: Micros,
    /// With leases on: until when this node votes for nobody.
    pub(super) promised_until: Micros,
    pub(super) reads: Reads,
}

/// When a timer was set, and when it expires.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timer {
    /// When it was set.
    pub set: Micros,
    /// When it expires.
    pub due: Micros,
}

/// The votes of a candidate.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Ballot {
    /// Who granted a vote.
    pub granted: NodeSet,
    /// The voters that count: those in `granted`. With [`Rule::CountVotersOfThisTerm`] off, a repeated vote
    /// adds another one.
    pub counted: NodeSet,
    /// The write with the candidate's vote for itself. The vote counts once that write is durable.
    pub own_vote: Option<PersistId>,
    /// Whether the leader told this node to stand.
    pub transfer: bool,
    /// Who refused, and is not asked again for now.
    pub refused: NodeSet,
    /// When to ask the others again; None if requests are not repeated.
    pub asks_again: Option<Micros>,
    pub times_asked: u8,
}

/// What the node knows about its disk.
#[derive(Clone, Debug, Default)]
pub(super) struct DiskView {
    /// The last write handed to the disk.
    pub issued: PersistId,
    /// The last write known to be durable.
    pub durable: PersistId,
    /// The last write that was durable at once. A leader or candidate counts it at the end of the step, since
    /// that may commit entries or win the election.
    pub done: PersistId,
    /// Whether term or vote changed since they were last written.
    pub hard_state_changed: bool,
    /// With [`Rule::TermDurableWithEntries`] off: whether term and vote must still be written, once the
    /// entries that came with them are durable.
    pub hard_state_late: bool,
    /// The writes that are not durable yet, each with the last index at which its log still matches the current
    /// one. When an overwritten entry becomes durable late, it must not count for the entry that replaced it.
    pub under_way: VecDeque<(PersistId, LogIndex)>,
    /// The last entry that is durable.
    pub last_durable: LogIndex,
}

impl Node {
    /// A node that starts with the contents of its disk: empty at first, and after a crash whatever was durable (§5.1).
    #[must_use]
    pub fn new(
        id: NodeId,
        roster: Roster,
        settings: Settings,
        rules: Rules,
        seed: u64,
        durable: (HardState, Log),
        now: Micros,
    ) -> Self {
        let (hard_state, log) = durable;
        let restarted = hard_state.term > Term::ZERO;
        let mut node = Self {
            id,
            configuration: roster.configuration_of(id),
            membership: Membership::new(id, roster, &log),
            settings,
            rules,
            random: Rand32::new_inc(seed, u64::from(id.0)),
            term: hard_state.term,
            voted_for: hard_state.voted_for,
            // Everything in a snapshot is committed.
            commit: log.snapshot_index(),
            role: Role::Follower,
            leader: None,
            election: Timer { set: now, due: now },
            ballot: Ballot::default(),
            progress: Vec::new(),
            last_batch: (LogIndex::ZERO, Entries::default()),
            incoming: None,
            disk: DiskView { last_durable: log.last_index(), ..DiskView::default() },
            reads: Reads::default(),
            log,
            answered: NodeSet::default(),
            transfer: None,
            silent_until: Micros::ZERO,
            promised_until: Micros::ZERO,
        };
        if restarted {
            node.silent_until = now.after(node.min_election_timeout());
            node.promise_no_vote(now);
        }
        node.configuration = node.in_force().1;
        node.set_election_timer(now);
        node
    }

    /// Processes an input at time `now`, and calls `effects` with the results.
    pub fn step(&mut self, now: Micros, input: Input, effects: &mut impl Effects) {
        match input {
            Input::Message { from, message } => {
                self.hear(now, from, &message, effects);
                return;
            }
            Input::Tick if self.role == Role::Leader => self.leader_tick(now, effects),
            Input::Tick if now >= self.election.due => {
                if self.stands() {
                    effects.tell(Event::HeardNoLeader { since: self.election.set });
                }
                self.campaign(now, effects);
            }
            Input::Tick => self.ask_again(now, effects),
            Input::TimeOut if self.role == Role::Leader => {}
            Input::TimeOut => match self.promised(now) {
                Some(why) => effects.tell(Event::VoteRefused { to: self.id, why }),
                None => self.campaign(now, effects),
            },
            Input::Propose(payload) => self.propose(now, payload, effects),
            Input::Persisted(id) => self.persisted(now, id, effects),
            Input::Transfer(to) => self.start_transfer(now, to, effects),
            Input::Compact { last, state } => self.compact(now, last, state, effects),
            Input::Change(change) => self.change(now, change, effects),
            Input::Read { read, way } => self.read(now, read, way, effects),
        }
        self.conclude(now, effects);
    }

    /// Like [`Node::step`] with an [`Input::Message`]. Most inputs are messages, and moving them is slow.
    // Not inlined: `step` would contain a second copy.
    #[inline(never)]
    pub fn hear(&mut self, now: Micros, from: NodeId, message: &Message, effects: &mut impl Effects) {
        self.receive(now, from, message, effects);
        self.conclude(now, effects);
    }

    /// Runs after every input. Only now does a leader or candidate count writes that were durable at once.
    #[inline(always)]
    fn conclude(&mut self, now: Micros, effects: &mut impl Effects) {
        self.tidy_up(now, effects);
        if self.disk.done > self.disk.durable {
            self.count_what_is_done(now, effects);
        }
    }

    fn count_what_is_done(&mut self, now: Micros, effects: &mut impl Effects) {
        while self.disk.done > self.disk.durable {
            self.persisted(now, self.disk.durable.next(), effects);
            self.tidy_up(now, effects);
        }
    }

    #[inline(always)]
    fn tidy_up(&mut self, now: Micros, effects: &mut impl Effects) {
        self.settle_configuration(now, effects);
        self.take_up_early_reads(now, effects);
        // The term may have changed without an answer that would have written it.
        self.persist_hard_state(effects);
    }

    #[inline(always)]
    fn receive(&mut self, now: Micros, from: NodeId, message: &Message, effects: &mut impl Effects) {
        if !self.admits(now, from, message, effects) {
            return;
        }
        match *message {
            Message::AppendEntries { term, previous_index, previous_term, ref entries, commit, round } => {
                let previous = (previous_index, previous_term);
                self.receive_append(now, from, term, previous, entries, commit, round, effects);
            }
            Message::AppendAnswer { term, outcome, round } => {
                self.receive_append_answer(now, from, term, outcome, round, effects);
            }
            _ => self.receive_rarer(now, from, message, effects),
        }
    }

    /// Kept apart to keep `receive` small: most messages replicate entries.
    #[inline(never)]
    fn receive_rarer(&mut self, now: Micros, from: NodeId, message: &Message, effects: &mut impl Effects) {
        match *message {
            Message::AppendEntries { .. } | Message::AppendAnswer { .. } => {}
            Message::RequestVote { term, last_index, last_term, .. } => {
                self.answer_vote_request(now, from, term, (last_term, last_index), effects);
            }
            Message::Vote { term, granted } => self.receive_vote(now, from, term, granted, effects),
            Message::PreVote { asked, last_index, last_term } => {
                self.answer_pre_vote(now, from, asked, (last_term, last_index), effects);
            }
            Message::PreVoteAnswer { asked, granted, .. } => {
                self.receive_pre_vote_answer(now, from, asked, granted, effects);
            }
            Message::TimeoutNow { term } => self.receive_timeout_now(now, from, term, effects),
            Message::InstallSnapshot {
                term,
                last_index,
                last_term,
                configuration,
                offset,
                ref data,
                done,
            } => {
                let part = Part { offset, data: Rc::clone(data), done, configuration };
                self.receive_snapshot(now, from, term, (last_index, last_term), part, effects);
            }
            Message::SnapshotAnswer { term, last_index, outcome } => {
                self.receive_snapshot_answer(now, from, term, last_index, outcome, effects);
            }
        }
    }

    /// Whether to process a message. If it is from a later term, the node enters that term first (§5.1).
    #[inline]
    fn admits(&mut self, now: Micros, from: NodeId, message: &Message, effects: &mut impl Effects) -> bool {
        if let Err(why) = self.plausible(from, message, effects) {
            effects.tell(Event::Impossible { from, why });
            return false;
        }
        if matches!(message, Message::RequestVote { transfer: false, .. })
            && let Some(why) = self.promised(now)
        {
            self.refuse_vote(from, why, effects);
            return false;
        }
        // A pre-vote does not change anything, not even the term (dissertation §9.6).
        if message.term() > self.term && !matches!(message, Message::PreVote { .. }) {
            if self.role == Role::Leader && !self.rules.on(Rule::StepDownOnHigherTerm) {
                self.take_term_over(message.term());
            } else if self.keeps_to_leader(now, from, message, effects) {
                return false;
            } else {
                self.become_follower(now, message.term(), effects);
                // An answer from a later term has no other news: the request it answers is over.
                return !message.is_answer();
            }
        }
        true
    }

    /// What goes wrong without [`Rule::StepDownOnHigherTerm`]: a leader adopts the later term and keeps leading.
    #[cold]
    fn take_term_over(&mut self, term: Term) {
        self.term = term;
        self.disk.hard_state_changed = true;
    }

    /// Becomes a follower in `term`, without knowing its leader yet (§5.1).
    pub(super) fn become_follower(&mut self, now: Micros, term: Term, effects: &mut impl Effects) {
        let was = self.role;
        self.follow(now, term, effects);
        effects.tell(Event::BecameFollower { term, was });
    }

    /// Like `become_follower`, but without the event.
    pub(super) fn follow(&mut self, now: Micros, term: Term, effects: &mut impl Effects) {
        let was = self.role;
        if term > self.term {
            self.term = term;
            self.voted_for = None;
            self.disk.hard_state_changed = true;
        } else if !self.rules.on(Rule::KeepVoteInTerm) {
            self.voted_for = None;
            self.disk.hard_state_changed = true;
        }
        self.role = Role::Follower;
        self.set_leader(None, effects);
        self.ballot = Ballot::default();
        self.progress.clear();
        self.transfer = None;
        self.lose_reads(effects);
        if was == Role::Leader {
            self.set_election_timer(now);
        }
    }

    /// Remembers the leader and tells the host, which redirects clients to it.
    pub(super) fn set_leader(&mut self, leader: Option<NodeId>, effects: &mut impl Effects) {
        self.leader = leader;
        effects.led_by(leader);
    }

    /// Draws a new election timeout (§5.2).
    #[inline]
    pub(super) fn set_election_timer(&mut self, now: Micros) {
        let least = self.settings.election_timeout_least;
        let spread = self.settings.election_timeout_most.0.saturating_sub(least.0);
        let spread = if self.rules.on(Rule::RandomizedTimeouts) { spread } else { 0 };
        let drawn = self.random.rand_range(0..spread.min(u64::from(u32::MAX - 1)) as u32 + 1);
        self.election = Timer { set: now, due: now.after(least).after(Micros(u64::from(drawn))) };
    }

    /// Changes when the running election timer expires, for demonstrations that should not depend on chance
    /// (§5.2). Leaders ignore it. With leases on, the timer does not expire before this node may vote again.
    pub fn set_election_due(&mut self, due: Micros) {
        if self.role != Role::Leader {
            let promised = if self.leases() { self.promised_until } else { Micros::ZERO };
            self.election.due = due.max(promised);
        }
    }

    /// Votes for `candidate` in this term. The vote is durable before anyone hears of it.
    pub(super) fn vote_for(&mut self, candidate: NodeId) {
        self.voted_for = Some(candidate);
        self.disk.hard_state_changed = true;
    }

    /// Writes term and vote to disk if they changed.
    #[inline]
    pub(super) fn persist_hard_state(&mut self, effects: &mut impl Effects) {
        if self.disk.hard_state_changed {
            self.persist_with_snapshot(None, Entries::default(), None, effects);
        }
    }

    /// Writes a change of the log to disk, together with term and vote if they changed.
    #[inline]
    pub(super) fn persist(
        &mut self,
        truncate: Option<LogIndex>,
        append: &Entries,
        effects: &mut impl Effects,
    ) {
        if truncate.is_none() && !self.disk.hard_state_changed {
            let id = self.disk.issued.next();
            let is_done = effects.persist_entries(id, append);
            self.has_written(id, is_done);
        } else {
            self.persist_with_snapshot(truncate, append.clone(), None, effects);
        }
    }

    /// Like `persist`, for any kind of write, including snapshots.
    #[inline(never)]
    pub(super) fn persist_with_snapshot(
        &mut self,
        truncate: Option<LogIndex>,
        append: Entries,
        snapshot: Option<Rc<Snapshot>>,
        effects: &mut impl Effects,
    ) {
        let mut changed = std::mem::take(&mut self.disk.hard_state_changed);
        if changed && !append.is_empty() && !self.rules.on(Rule::TermDurableWithEntries) {
            changed = false;
            self.disk.hard_state_late = true;
        }
        let hard_state = changed.then_some(HardState { term: self.term, voted_for: self.voted_for });
        if let Some(from) = truncate {
            let kept = from.previous();
            self.disk.last_durable = self.disk.last_durable.min(kept);
            for (_, agrees) in &mut self.disk.under_way {
                *agrees = kept.min(*agrees);
            }
        }
        let id = self.disk.issued.next();
        let is_done = effects.persist(Persist { id, hard_state, truncate, append, snapshot });
        self.has_written(id, is_done);
    }

    /// Records a write that was handed to the disk. If it is already durable, a follower counts it at once.
    #[inline]
    fn has_written(&mut self, id: PersistId, is_done: bool) {
        self.disk.issued = id;
        if !is_done {
            self.disk.under_way.push_back((id, self.log.last_index()));
            return;
        }
        self.disk.done = id;
        let brings_about_nothing = self.role == Role::Follower && !self.disk.hard_state_late;
        if brings_about_nothing && self.disk.durable.next() == id {
            self.disk.durable = id;
            self.disk.last_durable = self.log.last_index();
        }
    }

    /// The write that must be durable before the node's current state may be promised to anyone.
    #[inline]
    pub(super) fn promise(&self) -> Option<PersistId> {
        let waits = self.disk.issued > self.disk.durable && self.rules.on(Rule::PersistBeforeReply);
        waits.then_some(self.disk.issued)
    }

    /// Sends an answer, which leaves once everything it promises is durable.
    #[inline]
    pub(super) fn answer(&mut self, to: NodeId, message: Message, effects: &mut impl Effects) {
        self.persist_hard_state(effects);
        effects.send(to, message, self.promise());
    }

    #[inline(always)]
    fn persisted(&mut self, now: Micros, id: PersistId, effects: &mut impl Effects) {
        if id > self.disk.issued || id <= self.disk.durable {
            return;
        }
        self.disk.durable = id;
        self.disk.hard_state_changed |= std::mem::take(&mut self.disk.hard_state_late);
        while let Some(&(written, agrees)) = self.disk.under_way.front() {
            if written > id {
                break;
            }
            self.disk.last_durable = agrees;
            self.disk.under_way.pop_front();
        }
        // If another write is still under way, `last_durable` is updated when that one completes.
        if id <= self.disk.done && self.disk.under_way.is_empty() {
            self.disk.last_durable = self.log.last_index();
        }
        match self.role {
            Role::Leader => self.count_own_entries(now, effects),
            Role::Candidate if self.ballot.own_vote.is_some_and(|vote| vote <= id) => {
                self.ballot.own_vote = None;
                self.count_vote(now, self.id, effects);
            }
            _ => {}
        }
    }

    /// Advances the commit index and applies the newly committed entries (§5.3).
    #[inline]
    pub(super) fn commit_to(&mut self, index: LogIndex, effects: &mut impl Effects) {
        let first = self.commit.next();
        self.commit = index;
        if self.incoming.is_some() {
            self.forget_incoming_up_to(index);
        }
        effects.tell(Event::Committed { index });
        effects.apply(&self.log, first, index);
    }

    /// All other replicas that receive entries.
    #[inline]
    pub(super) fn peers(&self) -> impl Iterator<Item = NodeId> + use<> {
        self.others_of(self.configuration.members())
    }

    /// All other voters.
    pub(super) fn voting_peers(&self) -> impl Iterator<Item = NodeId> + use<> {
        self.others_of(self.configuration.all_voters())
    }

    #[inline]
    fn others_of(&self, set: NodeSet) -> impl Iterator<Item = NodeId> + use<> {
        let me = self.id;
        set.within(self.membership.replicas).iter().filter(move |&node| node != me)
    }

    /// When the node next needs [`Input::Tick`]. Never, if it neither leads nor may stand for election.
    #[must_use]
    #[inline(always)]
    pub fn deadline(&self) -> Micros {
        if self.role == Role::Leader {
            let given_up = self.transfer.map_or(Micros::NEVER, |transfer| transfer.due);
            self.next_heartbeat().min(self.election.due).min(given_up)
        } else if self.stands() {
            self.ballot.asks_again.map_or(self.election.due, |again| self.election.due.min(again))
        } else {
            Micros::NEVER
        }
    }

    /// Changes timing and batching. Running timers are not restarted.
    pub fn set_settings(&mut self, settings: Settings) {
        self.settings = settings;
        self.forget_lease();
    }

    /// The timer to display: a leader's next heartbeat, or the election timer of a node that may stand for election.
    #[must_use]
    pub fn timer(&self) -> Option<Timer> {
        if self.role == Role::Leader {
            let due = self.next_heartbeat();
            Some(Timer { set: Micros(due.0.saturating_sub(self.settings.heartbeat.0)), due })
        } else {
            self.stands().then_some(self.election)
        }
    }

    /// The node's ID.
    #[must_use]
    pub const fn id(&self) -> NodeId {
        self.id
    }

    /// The node's role in its term.
    #[must_use]
    pub const fn role(&self) -> Role {
        self.role
    }

    /// The latest term the node has seen.
    #[must_use]
    pub const fn term(&self) -> Term {
        self.term
    }

    /// Whom the node voted for in this term.
    #[must_use]
    pub const fn voted_for(&self) -> Option<NodeId> {
        self.voted_for
    }

    /// The leader of this term, if the node knows it.
    #[must_use]
    pub const fn leader(&self) -> Option<NodeId> {
        self.leader
    }

    /// The node's log.
    #[must_use]
    pub const fn log(&self) -> &Log {
        &self.log
    }

    /// Shares memory with another log wherever both hold the same entries. The contents do not change.
    pub fn share_log(&mut self, other: &Log) {
        self.log.share(other);
    }

    /// The last entry known to be committed. Entries are applied as soon as they are committed.
    #[must_use]
    pub const fn commit_index(&self) -> LogIndex {
        self.commit
    }

    /// The last entry that is durable on this node's disk.
    #[must_use]
    pub const fn last_durable(&self) -> LogIndex {
        self.disk.last_durable
    }

    /// What this leader knows about the replica `node`.
    #[must_use]
    pub fn progress(&self, node: NodeId) -> Option<&Progress> {
        self.progress.get(node.index())
    }

    /// Who has voted for this candidate so far.
    #[must_use]
    pub const fn votes(&self) -> NodeSet {
        self.ballot.granted
    }

    /// The votes as this candidate counts them. Without [`Rule::CountVotersOfThisTerm`], a repeated vote
    /// counts as another voter's.
    #[doc(hidden)]
    pub const fn counted_votes(&self) -> NodeSet {
        self.ballot.counted
    }
}
