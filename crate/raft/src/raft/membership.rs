//! Membership changes (§6; dissertation §4).
//!
//! All changes work the same way. A [`Change`] names the voters and learners that the cluster should have.
//! New voters first join as learners. Once they have caught up (dissertation §4.2.1), the leader appends the
//! new configuration. If more than one voter comes or goes, it appends a joint configuration first, and
//! leaves that as soon as it is committed.
//!
//! The leader takes the next step at the end of [`Node::step`], and only while a change is unfinished, so
//! commands do not pay for it.

use super::configuration::{Configuration, Roster};
use super::effect::Effects;
use super::event::{ChangeRefusal, Event, Role};
use super::log::{Log, Payload};
use super::node::Node;
use super::nodes::NodeSet;
use super::progress::{Pace, Progress};
use super::rule::Rule;
use super::snapshot::Snapshot;
use super::types::{LogIndex, Micros, NodeId};

/// A change that a leader is asked to make.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    /// Makes a replica a voter.
    AddVoter(NodeId),
    /// Makes a replica a learner. A voter loses its vote.
    AddLearner(NodeId),
    /// Removes a replica.
    Remove(NodeId),
    /// Replaces a voter by another replica.
    Replace {
        /// The voter to remove.
        old: NodeId,
        /// The voter to add.
        new: NodeId,
    },
    /// Sets all members at once.
    Configure {
        /// The voters.
        voters: NodeSet,
        /// The learners. Any voters among them are ignored.
        learners: NodeSet,
    },
}

/// What a node knows about the configurations in its log.
#[derive(Clone, Debug)]
pub(super) struct Membership {
    /// All replicas that exist, members or not.
    pub replicas: NodeSet,
    /// The voters that the cluster started with.
    pub founders: NodeSet,
    /// The configuration after the last compacted entry, and the index of that entry. At first the initial
    /// configuration, and zero.
    pub first: (LogIndex, Configuration),
    /// The last configuration in the log, and its index. The same as `first` if the log has none.
    pub latest: Configuration,
    pub at: LogIndex,
    /// Whether this node may stand for election.
    pub stands: bool,
    /// Whether `latest` is known to be committed.
    pub committed: bool,
    /// Whether there may be something left to do: `latest` is not known to be committed, or this leader has
    /// to take the next step of a change.
    pub open: bool,
    /// The change that this leader is working on.
    pub goal: Option<Goal>,
    /// The replicas that this leader has removed.
    pub removals: Vec<Removal>,
}

/// What a leader remembers of a replica that it has removed, in case the replica returns.
#[derive(Clone, Copy, Debug)]
pub(super) struct Removal {
    node: NodeId,
    /// The index of the configuration that removed it.
    index: LogIndex,
    /// Its matchIndex at that time.
    matched: LogIndex,
}

/// A change whose new voters are still catching up, in rounds (dissertation §4.2.1).
#[derive(Clone, Copy, Debug)]
pub(super) struct Goal {
    /// The configuration to reach.
    configuration: Configuration,
    /// The end of the leader's log when the round began. New voters that reach it finish the round.
    round_end: LogIndex,
    /// When the round began.
    round_began: Micros,
    /// How many rounds came before this one.
    rounds: u8,
}

/// How many rounds new voters may take to catch up, and for how many election timeouts they may be silent.
/// After that the leader gives up the change (dissertation §4.2.1), and they remain learners.
const MOST_CATCH_UP_ROUNDS: u8 = 10;

impl Change {
    /// The configuration after this change.
    #[must_use]
    pub fn of(self, before: Configuration) -> Configuration {
        let (voters, learners) = (before.voters, before.learners);
        let only = |id| NodeSet::only(id);
        let (voters, learners) = match self {
            Self::AddVoter(id) => (voters.with(only(id)), learners),
            Self::AddLearner(id) => (voters.without(only(id)), learners.with(only(id))),
            Self::Remove(id) => (voters.without(only(id)), learners.without(only(id))),
            Self::Replace { old, new } if voters.contains(old) => {
                (voters.without(only(old)).with(only(new)), learners)
            }
            Self::Replace { .. } => (voters, learners),
            Self::Configure { voters, learners } => (voters, learners),
        };
        Configuration { voters, learners: learners.without(voters), ..Configuration::default() }
    }
}

impl Roster {
    /// The configuration in which a replica starts with `log` (§6).
    #[must_use]
    pub fn configuration_with(self, id: NodeId, log: &Log) -> Configuration {
        Membership::new(id, self, log).latest
    }
}

impl Membership {
    /// What a replica knows when it starts with `log`.
    pub(super) fn new(id: NodeId, roster: Roster, log: &Log) -> Self {
        let first = roster.configuration_of(id);
        let mut membership = Self {
            replicas: roster.replicas,
            founders: roster.founders,
            first: (LogIndex::ZERO, first),
            latest: first,
            at: LogIndex::ZERO,
            stands: false,
            committed: false,
            open: true,
            goal: None,
            removals: Vec::new(),
        };
        if let Some(snapshot) = log.snapshot() {
            membership.begin_with(snapshot);
        }
        membership.look_up(id, log);
        membership
    }

    /// Takes over the configuration of the snapshot with which the log now begins.
    pub(super) fn begin_with(&mut self, snapshot: &Snapshot) {
        self.first = (snapshot.last_index, snapshot.configuration);
    }

    /// Remembers the configuration after `last`, because the entries up to there are about to leave the log.
    pub(super) fn forget_up_to(&mut self, log: &Log, last: LogIndex) {
        if last > log.base() {
            self.first = (last, self.known_at(log, last));
        }
    }

    /// The configuration after the entry `last`, for a snapshot. Before the log has any, it is that of the
    /// founders. That holds even for a replica that waits to be added and has no configuration of its own,
    /// because all replicas must make the same snapshot.
    pub(super) fn configuration_at(&self, log: &Log, last: LogIndex) -> Configuration {
        let known = self.known_at(log, last);
        if known.voters.is_empty() { Configuration { voters: self.founders, ..known } } else { known }
    }

    fn known_at(&self, log: &Log, last: LogIndex) -> Configuration {
        if last >= self.at { self.latest } else { self.up_to(log, last).1 }
    }

    /// The last configuration in `log` up to `last`, and its index.
    fn up_to(&self, log: &Log, last: LogIndex) -> (LogIndex, Configuration) {
        let mut index = last;
        while let Some(entry) = log.entry(index) {
            if let Payload::Internal(Some(configuration)) = &entry.payload {
                return (index, **configuration);
            }
            index = index.previous();
        }
        self.first
    }

    /// Finds the last configuration in the log. A voter that it removes may still have to lead until it is
    /// committed, because no other replica may have that entry (dissertation §4.2.2, Figure 4.6).
    fn look_up(&mut self, id: NodeId, log: &Log) {
        (self.at, self.latest) = self.up_to(log, log.last_index());
        let before = self.up_to(log, self.at.previous()).1;
        self.stands = self.latest.all_voters().with(before.all_voters()).contains(id);
        self.committed = false;
        self.open = true;
    }
}

impl Node {
    /// Handles a request to change the configuration. Only a leader accepts it.
    #[inline(never)]
    pub(super) fn change(&mut self, now: Micros, change: Change, effects: &mut impl Effects) {
        if self.role != Role::Leader {
            effects.tell(Event::ChangeRefused { why: ChangeRefusal::NotLeader });
            return;
        }
        if let Some(to) = self.hands_over_to() {
            effects.tell(Event::ProposalRefused { to });
            return;
        }
        let latest = self.membership.latest;
        let configuration = change.of(latest);
        let (voters, learners) = (configuration.voters, configuration.learners);
        // Asking for the current configuration cancels a change whose new voters are still catching up.
        if configuration == latest && self.membership.goal.take().is_some() {
            effects.tell(Event::ChangeBegun { voters, learners });
            return;
        }
        if let Some(why) = self.change_refusal(configuration) {
            effects.tell(Event::ChangeRefused { why });
            return;
        }
        effects.tell(Event::ChangeBegun { voters, learners });
        // This replaces a change whose new voters are still catching up.
        let goal = Goal { configuration, round_end: self.log.last_index(), round_began: now, rounds: 0 };
        self.membership.goal = Some(goal);
        self.pursue(now, goal, effects);
    }

    fn change_refusal(&self, configuration: Configuration) -> Option<ChangeRefusal> {
        let Membership { latest, at, replicas, .. } = self.membership;
        // A committed joint configuration needs no check: the leader leaves it in the step that commits it. If an
        // earlier leader committed it, this one leaves it with its own first commit, and refuses changes until then.
        if at > self.commit && self.rules.on(Rule::OneChangeAtATime) {
            return Some(ChangeRefusal::Unfinished { index: at });
        }
        if !self.may_change() {
            return Some(ChangeRefusal::NothingCommitted { term: self.term });
        }
        if configuration == latest || !configuration.members().without(replicas).is_empty() {
            return Some(ChangeRefusal::Nothing);
        }
        configuration.voters.is_empty().then_some(ChangeRefusal::NoVoter)
    }

    /// Whether this node leads and could start a change now, whatever the change is.
    #[must_use]
    pub fn takes_changes(&self) -> bool {
        let settled = self.membership.at <= self.commit && self.has_own_commit();
        self.role == Role::Leader && settled && self.hands_over_to().is_none()
    }

    /// Whether this leader is waiting for new voters to catch up.
    #[must_use]
    pub const fn awaits_newcomers(&self) -> bool {
        self.membership.goal.is_some()
    }

    /// Earlier leaders may have left uncommitted configurations whose quorums do not overlap with those of
    /// this leader's next one. Once a quorum holds an entry of its own term, none of them can win
    /// (dissertation §4.1, as corrected in 2015).
    fn may_change(&self) -> bool {
        self.has_own_commit() || !self.rules.on(Rule::ChangeAfterOwnCommit)
    }

    /// Takes the next step towards the goal.
    fn pursue(&mut self, now: Micros, goal: Goal, effects: &mut impl Effects) {
        self.membership.open = true;
        let latest = self.membership.latest;
        let newcomers = goal.configuration.voters.without(latest.voters);
        let unknown = newcomers.without(latest.learners);
        if !unknown.is_empty() {
            self.configure(now, Configuration { learners: latest.learners.with(unknown), ..latest }, effects);
        } else if self.caught_up(now, newcomers, goal) {
            self.membership.goal = None;
            self.configure(now, latest.towards(goal.configuration), effects);
        } else if let Some(goal) = self.membership.goal {
            self.give_up_on_newcomers(now, newcomers, goal, effects);
        }
    }

    /// Gives up the change if a new voter is silent, or so slow that it will never catch up.
    fn give_up_on_newcomers(
        &mut self,
        now: Micros,
        newcomers: NodeSet,
        goal: Goal,
        effects: &mut impl Effects,
    ) {
        let long = Micros(self.settings.election_timeout_most.0 * u64::from(MOST_CATCH_UP_ROUNDS));
        let lags = |node: &NodeId| {
            let (matched, heard) =
                self.progress(*node).map(|known| (known.matched, known.heard)).unwrap_or_default();
            let silent = heard.max(goal.round_began).after(long) <= now;
            matched < goal.round_end && (silent || goal.rounds >= MOST_CATCH_UP_ROUNDS)
        };
        let late: NodeSet = newcomers.iter().filter(lags).collect();
        if !late.is_empty() {
            self.membership.goal = None;
            effects.tell(Event::ChangeGivenUp { late });
        }
    }

    /// Whether the new voters have everything that the leader had when the round began. If that took longer
    /// than the minimum election timeout, commits might have to wait for them to catch up with what came in
    /// since, so they get another round.
    fn caught_up(&mut self, now: Micros, newcomers: NodeSet, goal: Goal) -> bool {
        // A replica has no progress yet if its configuration is not in force.
        let matched = |node: NodeId| self.progress(node).map(|known| known.matched);
        let hold = |index| newcomers.iter().all(|node| matched(node) >= Some(index));
        if !hold(goal.round_end) {
            return false;
        }
        let in_time = now <= goal.round_began.after(self.min_election_timeout());
        let round_end = self.log.last_index();
        let caught_up = in_time || hold(round_end);
        let rounds = goal.rounds.saturating_add(1);
        self.membership.goal = Some(Goal { round_end, round_began: now, rounds, ..goal });
        caught_up
    }

    fn configure(&mut self, now: Micros, configuration: Configuration, effects: &mut impl Effects) {
        self.propose(now, Payload::Internal(Some(configuration.into())), effects);
    }

    /// Called when a configuration was added to the log or removed from it. The last one in the log takes
    /// effect at once, committed or not, because a node cannot know when the others start to use it (§6).
    #[cold]
    pub(super) fn reconfigure(&mut self, now: Micros, effects: &mut impl Effects) {
        self.membership.look_up(self.id, &self.log);
        self.enforce(now, effects);
    }

    /// The configuration that this node must use, and its index. It is the last one in the log, or with the
    /// rule off the last committed one.
    pub(super) fn in_force(&self) -> (LogIndex, Configuration) {
        if self.rules.on(Rule::ConfigInForceFromAppend) {
            (self.membership.at, self.membership.latest)
        } else {
            self.membership.up_to(&self.log, self.commit)
        }
    }

    fn enforce(&mut self, now: Micros, effects: &mut impl Effects) {
        let (index, configuration) = self.in_force();
        let before = std::mem::replace(&mut self.configuration, configuration);
        if before == configuration {
            return;
        }
        effects.tell(Event::Configured { index, configuration });
        if self.role == Role::Leader {
            self.make_room(now);

            for node in before.members().without(configuration.members()).iter() {
                let matched = self.progress[node.index()].matched;
                self.membership.removals.retain(|removal| removal.node != node);
                self.membership.removals.push(Removal { node, index, matched });
            }

            for node in configuration.members().without(before.members()).iter() {
                // A former member may still hold its old log. The probe finds out: see `forget_lost_log`.
                let progress = &mut self.progress[node.index()];
                progress.probe_from(progress.next);
                // Nothing was sent to it while it was not a member.
                progress.due = progress.due.max(now);
                progress.heard = now;
            }
            self.judge_rounds_anew(now, effects);
        }
    }

    /// Whether `node` may have acknowledged `index` before this leader removed it.
    ///
    /// A removed replica may return with an empty disk, so such a matchIndex is only a guess at where to probe. It
    /// cannot commit an entry or promote the replica: the removal, a later entry, is committed before the replica returns.
    #[doc(hidden)]
    pub fn predates_removal(&self, node: NodeId, index: LogIndex) -> bool {
        self.membership.removals.iter().any(|removal| removal.node == node && index < removal.index)
    }

    /// Resets matchIndex to 0 if a rejection at `previous` shows that a former member has returned without its log.
    #[cold]
    pub(super) fn forget_lost_log(&mut self, now: Micros, node: NodeId, previous: LogIndex) {
        let progress = &self.progress[node.index()];
        let is_probed =
            matches!(progress.pace, Pace::Probe { .. }) && progress.next == progress.matched.next();
        if !is_probed || previous != progress.matched || !self.predates_removal(node, previous) {
            return;
        }

        // If matchIndex has moved since the removal, either that acknowledgement or this rejection came late. Only a
        // replica that really lacks the entry keeps rejecting it.
        let is_unchanged = self
            .membership
            .removals
            .iter()
            .any(|removal| removal.node == node && removal.matched == previous);
        let keeps_rejecting = progress.heard.after(self.min_election_timeout()) <= now;
        if is_unchanged || keeps_rejecting {
            let progress = &mut self.progress[node.index()];
            progress.matched = LogIndex::ZERO;
            progress.told_commit = LogIndex::ZERO;
        }
    }

    /// Makes room in `progress` for this leader and every replica that it sends entries to.
    pub(super) fn make_room(&mut self, now: Micros) {
        let all = self.configuration.members().with(NodeSet::only(self.id));
        let table = all.iter().last().map_or(0, |last| last.index() + 1).max(self.progress.len());
        self.progress.resize(table, Progress::new(self.log.last_index(), now));
    }

    /// Does what is due about the configuration at the end of a step.
    #[inline]
    pub(super) fn settle_configuration(&mut self, now: Micros, effects: &mut impl Effects) {
        if self.membership.open {
            self.settle(now, effects);
        }
    }

    #[cold]
    fn settle(&mut self, now: Micros, effects: &mut impl Effects) {
        if !self.rules.on(Rule::ConfigInForceFromAppend) {
            self.enforce(now, effects);
        }
        if self.membership.at > self.commit {
            return;
        }
        self.membership.stands = self.membership.latest.all_voters().contains(self.id);
        self.membership.open = false;
        let first_seen = !std::mem::replace(&mut self.membership.committed, true);
        if self.role != Role::Leader {
            return;
        }
        let (index, configuration) = (self.membership.at, self.membership.latest);
        if first_seen && index > LogIndex::ZERO {
            effects.tell(Event::ConfigurationCommitted { index, configuration });
        }
        if configuration.is_joint() {
            self.membership.open = true;
            if self.may_change() && self.hands_over_to().is_none() {
                self.configure(now, configuration.settled(), effects);
            }
        } else if !configuration.voters.contains(self.id) {
            // A leader that is not a voter in the committed configuration steps down (dissertation §4.2.2).
            effects.tell(Event::Resigned { index, term: self.term });
            self.follow(now, self.term, effects);
        } else if let Some(goal) = self.membership.goal {
            self.membership.open = true;
            if self.hands_over_to().is_none() {
                self.pursue(now, goal, effects);
            }
        }
    }

    /// Makes a new leader look at the configuration again: an earlier leader may have left a change unfinished.
    pub(super) fn reopen_configuration(&mut self) {
        self.membership.removals.clear();
        self.membership.open = true;
        self.membership.goal = None;
    }

    /// Who counts without being a voter: nobody, or with the rule off this node itself.
    #[inline]
    #[doc(hidden)]
    pub fn counts_too(&self) -> NodeSet {
        if self.rules.on(Rule::RemovedLeaderDoesNotCount) {
            NodeSet::default()
        } else {
            NodeSet::only(self.id)
        }
    }

    /// Whether this node may stand for election. It may if it is a voter, or if the configuration that
    /// removes it is not known to be committed.
    #[must_use]
    #[inline]
    pub const fn stands(&self) -> bool {
        self.membership.stands && !self.configuration.voters.is_empty()
    }

    /// The configuration in force here.
    #[must_use]
    #[inline]
    pub const fn configuration(&self) -> Configuration {
        self.configuration
    }

    /// The index of the last configuration in the log. If its entry was compacted away, this may be a later
    /// compacted entry. Zero for the initial configuration.
    #[must_use]
    pub const fn configured_at(&self) -> LogIndex {
        self.membership.at
    }

    /// Whether this node is not a member of the cluster, as far as it knows.
    #[must_use]
    pub const fn is_outside(&self) -> bool {
        !self.configuration.members().contains(self.id)
    }
}
