//! Membership changes (§6; dissertation §4).
//!
//! All changes work the same way. A [`Change`] names the voters and learners that the cluster should have.
//! New voters first join as learners. Once they have caught up (dissertation §4.2.1), the leader appends the
//! new configuration. If more than one voter comes or goes, it appends a joint configuration first, and
//! leaves that as soon as it is committed.
//!
//! The leader takes the next step at the end of [`Node::step`], and only while a change is unfinished, so
//! commands do not pay for it.

use super::joining::Invitation;
use super::snapshot::Snapshot;
use crate::raft::configuration::{Configuration, Roster};
use crate::raft::effect::Effects;
use crate::raft::event::{ChangeRefusal, Event, Role};
use crate::raft::log::{Log, Payload};
use crate::raft::node::Node;
use crate::raft::nodes::NodeSet;
use crate::raft::progress::Pace;
use crate::raft::rule::Rule;
use crate::raft::types::{LogIndex, Micros, NodeId};

/// A change that a leader is asked to make. The leader refuses one that names a replica outside its [`Roster`].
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
    /// Sets all members at once. Build the sets with [`NodeSet::checked`]: `collect` leaves out an ID that a set cannot
    /// hold, so the leader never sees it and cannot refuse it.
    Configure {
        /// The voters.
        voters: NodeSet,
        /// The learners. Any voters among them are ignored.
        learners: NodeSet,
    },
}

/// What a node knows about the configurations in its log.
#[derive(Clone, Debug)]
pub(in crate::raft) struct Membership {
    /// All replicas that exist, members or not.
    pub replicas: NodeSet,
    /// The voters that the cluster started with.
    pub founders: NodeSet,
    /// The configuration after the last compacted entry, and the index of that entry. At first the initial
    /// configuration, and zero.
    pub base: (LogIndex, Configuration),
    /// The last configuration in the log, and its index. The same as `base` if the log has none.
    pub latest: Configuration,
    pub latest_index: LogIndex,
    /// Whether this node may start an election.
    pub can_campaign: bool,
    /// Whether `latest` is known to be committed.
    pub is_committed: bool,
    /// Whether there may be something left to do: `latest` is not known to be committed, or this leader has
    /// to take the next step of a change.
    pub has_work: bool,
    /// The change that this leader is working on.
    pub pending_change: Option<PendingChange>,
    /// The invitation with which this node joined.
    pub invitation: Invitation,
}

/// What a leader remembers of a replica that it has removed, in case the replica returns.
#[derive(Clone, Copy, Debug)]
pub(in crate::raft) struct Removal {
    /// The index of the configuration that removed it.
    index: LogIndex,
    /// Its matchIndex at that time.
    matched: LogIndex,
}

/// A change whose new voters are still catching up, in rounds (dissertation §4.2.1).
#[derive(Clone, Copy, Debug)]
pub(in crate::raft) struct PendingChange {
    /// The configuration to reach.
    configuration: Configuration,
    /// The end of the leader's log when the round began. New voters that reach it finish the round.
    round_end: LogIndex,
    /// When the round began.
    round_start: Micros,
    /// How many rounds came before this one.
    rounds: u8,
}

/// How many rounds new voters may take to catch up, and for how many election timeouts they may be silent.
/// After that the leader gives up the change (dissertation §4.2.1), and they remain learners.
const MAX_CATCH_UP_ROUNDS: u8 = 10;

impl Change {
    /// Whether this change names only these replicas.
    fn is_within(self, replicas: NodeSet) -> bool {
        match self {
            Self::AddVoter(id) | Self::AddLearner(id) | Self::Remove(id) => replicas.contains(id),
            Self::Replace { old, new } => replicas.contains(old) && replicas.contains(new),
            Self::Configure { voters, learners } => voters.with(learners).without(replicas).is_empty(),
        }
    }

    /// The configuration after this change.
    #[must_use]
    pub fn of(self, before: Configuration) -> Configuration {
        let Configuration { mut voters, mut learners, .. } = before;

        match self {
            Self::AddVoter(id) => voters = voters.with(NodeSet::only(id)),
            Self::AddLearner(id) => {
                voters = voters.without(NodeSet::only(id));
                learners = learners.with(NodeSet::only(id));
            }
            Self::Remove(id) => {
                voters = voters.without(NodeSet::only(id));
                learners = learners.without(NodeSet::only(id));
            }
            Self::Replace { old, new } => {
                if voters.contains(old) {
                    voters = voters.without(NodeSet::only(old)).with(NodeSet::only(new));
                }
            }
            Self::Configure { voters: new_voters, learners: new_learners } => {
                voters = new_voters;
                learners = new_learners;
            }
        }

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
    pub(in crate::raft) fn new(id: NodeId, roster: Roster, log: &Log) -> Self {
        let initial = roster.configuration_of(id);
        let mut membership = Self {
            replicas: roster.replicas,
            founders: roster.founders,
            base: (LogIndex::ZERO, initial),
            latest: initial,
            latest_index: LogIndex::ZERO,
            can_campaign: false,
            is_committed: false,
            has_work: true,
            pending_change: None,
            invitation: Invitation::NONE,
        };

        if let Some(snapshot) = log.snapshot() {
            membership.restore(snapshot);
        }
        membership.reload(id, log);
        membership
    }

    /// Forgets the initial configuration, which is only for the replicas that create the cluster.
    pub(in crate::raft) fn join(&mut self, id: NodeId, invitation: Invitation, log: &Log) {
        self.invitation = invitation;
        if log.snapshot().is_none() {
            self.base = (LogIndex::ZERO, Configuration::default());
        }

        self.reload(id, log);
    }

    /// Adopts the configuration in the snapshot that the log now starts with.
    pub(in crate::raft) fn restore(&mut self, snapshot: &Snapshot) {
        self.base = (snapshot.last_index, snapshot.configuration);
    }

    /// Remembers the configuration after `last`, because the entries up to there are about to leave the log.
    pub(in crate::raft) fn prepare_compaction(&mut self, log: &Log, last: LogIndex) {
        if last > log.base() {
            self.base = (last, self.configuration_at(log, last));
        }
    }

    /// The configuration to store in a snapshot that ends at `last`.
    pub(in crate::raft) fn snapshot_configuration(&self, log: &Log, last: LogIndex) -> Configuration {
        let configuration = self.configuration_at(log, last);

        // A replica that joined later knows no configuration for the first entries. It uses the initial voters, as
        // everyone else does.
        if configuration.voters.is_empty() {
            return Configuration { voters: self.founders, ..configuration };
        }
        configuration
    }

    fn configuration_at(&self, log: &Log, last: LogIndex) -> Configuration {
        if last >= self.latest_index { self.latest } else { self.find_configuration(log, last).1 }
    }

    /// The last configuration in `log` up to `last`, and its index.
    fn find_configuration(&self, log: &Log, last: LogIndex) -> (LogIndex, Configuration) {
        let mut index = last;
        while let Some(entry) = log.entry(index) {
            if let Payload::Internal(Some(configuration)) = &entry.payload {
                return (index, **configuration);
            }
            index = index.previous();
        }
        self.base
    }

    /// Finds the last configuration in the log.
    fn reload(&mut self, id: NodeId, log: &Log) {
        (self.latest_index, self.latest) = self.find_configuration(log, log.last_index());
        self.is_committed = false;
        self.has_work = true;

        // A removed voter may still be needed as leader until its removal commits, because it may be the only replica
        // with that entry (dissertation §4.2.2, Figure 4.6).
        let (_, previous) = self.find_configuration(log, self.latest_index.previous());
        self.can_campaign = self.latest.all_voters().with(previous.all_voters()).contains(id);
    }
}

impl Node {
    /// Handles a request to change the configuration. Only a leader accepts it.
    #[inline(never)]
    pub(in crate::raft) fn start_change(&mut self, now: Micros, change: Change, effects: &mut impl Effects) {
        if self.role != Role::Leader {
            effects.tell(Event::ChangeRefused { why: ChangeRefusal::NotLeader });
            return;
        }
        if let Some(to) = self.transfer_target() {
            effects.tell(Event::ProposalRefused { to });
            return;
        }
        if !change.is_within(self.membership.replicas) {
            effects.tell(Event::ChangeRefused { why: ChangeRefusal::Nothing });
            return;
        }

        let latest = self.membership.latest;
        let configuration = change.of(latest);
        let Configuration { voters, learners, .. } = configuration;

        // Asking for the current configuration cancels a change whose new voters are still catching up.
        if configuration == latest && self.membership.pending_change.take().is_some() {
            effects.tell(Event::ChangeBegun { voters, learners });
            return;
        }

        if let Err(why) = self.check_change(configuration) {
            effects.tell(Event::ChangeRefused { why });
            return;
        }
        effects.tell(Event::ChangeBegun { voters, learners });

        // This replaces any change whose new voters are still catching up.
        let pending =
            PendingChange { configuration, round_end: self.log.last_index(), round_start: now, rounds: 0 };
        self.membership.pending_change = Some(pending);
        self.advance_pending_change(now, pending, effects);
    }

    fn check_change(&self, configuration: Configuration) -> Result<(), ChangeRefusal> {
        let Membership { latest, latest_index, .. } = self.membership;

        // Majorities that are two changes apart need not overlap (dissertation §4.1). A committed joint configuration
        // needs no check of its own, because a leader leaves it as soon as it may change anything.
        if latest_index > self.commit_index && self.rules.on(Rule::OneChangeAtATime) {
            return Err(ChangeRefusal::Unfinished { index: latest_index });
        }
        if !self.may_change_configuration() {
            return Err(ChangeRefusal::NothingCommitted { term: self.current_term });
        }

        if configuration == latest {
            return Err(ChangeRefusal::Nothing);
        }
        if configuration.voters.is_empty() {
            return Err(ChangeRefusal::NoVoter);
        }
        Ok(())
    }

    /// Whether this node leads and could start a change now, whatever the change is.
    #[must_use]
    pub fn accepts_changes(&self) -> bool {
        self.role == Role::Leader
            && self.membership.latest_index <= self.commit_index
            && self.has_committed_in_current_term()
            && self.transfer_target().is_none()
    }

    /// Whether this leader is waiting for new voters to catch up.
    #[must_use]
    pub const fn is_waiting_for_catch_up(&self) -> bool {
        self.membership.pending_change.is_some()
    }

    /// Earlier leaders may have left uncommitted configurations whose quorums do not overlap with those of
    /// this leader's next one. Once a quorum holds an entry of its own term, none of them can win
    /// (dissertation §4.1, as corrected in 2015).
    fn may_change_configuration(&self) -> bool {
        self.has_committed_in_current_term() || !self.rules.on(Rule::ChangeAfterOwnCommit)
    }

    /// Takes the next step of a change that is not in the log yet.
    fn advance_pending_change(&mut self, now: Micros, pending: PendingChange, effects: &mut impl Effects) {
        self.membership.has_work = true;
        let latest = self.membership.latest;
        let new_voters = pending.configuration.voters.without(latest.voters);

        // New voters join as learners first. With empty logs, they would hold up commits (dissertation §4.2.1).
        let non_members = new_voters.without(latest.learners);
        if !non_members.is_empty() {
            let with_learners = Configuration { learners: latest.learners.with(non_members), ..latest };
            self.propose_configuration(now, with_learners, effects);
            return;
        }

        // Once they have caught up, they get their votes.
        if self.finish_catch_up_round(now, new_voters, pending) {
            self.membership.pending_change = None;
            self.propose_configuration(now, latest.towards(pending.configuration), effects);
            return;
        }

        // Read the change again, because another round may have started.
        if let Some(pending) = self.membership.pending_change {
            self.abort_if_lagging(now, new_voters, pending, effects);
        }
    }

    /// Gives up the change if a new voter is silent, or so slow that it will never catch up.
    fn abort_if_lagging(
        &mut self,
        now: Micros,
        new_voters: NodeSet,
        pending: PendingChange,
        effects: &mut impl Effects,
    ) {
        let max_silence = Micros(self.settings.election_timeout_most.0 * u64::from(MAX_CATCH_UP_ROUNDS));

        let mut late = NodeSet::default();
        for node in new_voters.iter() {
            let progress = self.progress(node);
            let match_index = progress.map_or(LogIndex::ZERO, |progress| progress.matched);
            let last_heard = progress.map_or(Micros::ZERO, |progress| progress.heard);

            let is_silent = last_heard.max(pending.round_start).after(max_silence) <= now;
            let is_too_slow = pending.rounds >= MAX_CATCH_UP_ROUNDS;
            if match_index < pending.round_end && (is_silent || is_too_slow) {
                late.insert(node);
            }
        }

        if !late.is_empty() {
            self.membership.pending_change = None;
            effects.tell(Event::ChangeGivenUp { late });
        }
    }

    /// Ends the round if the new voters have everything that the leader had when it began, and starts the next one.
    /// Returns whether they have caught up.
    fn finish_catch_up_round(&mut self, now: Micros, new_voters: NodeSet, pending: PendingChange) -> bool {
        // A replica has no progress until its configuration takes effect.
        let has_entry = |node, index| self.progress(node).is_some_and(|progress| progress.matched >= index);
        let all_have = |index| new_voters.iter().all(|node| has_entry(node, index));
        if !all_have(pending.round_end) {
            return false;
        }

        // After a short round, they lack too few entries to hold up commits (dissertation §4.2.1).
        let round_end = self.log.last_index();
        let was_short = now <= pending.round_start.after(self.min_election_timeout());
        let has_caught_up = was_short || all_have(round_end);

        let rounds = pending.rounds.saturating_add(1);
        self.membership.pending_change =
            Some(PendingChange { round_end, round_start: now, rounds, ..pending });
        has_caught_up
    }

    fn propose_configuration(
        &mut self,
        now: Micros,
        configuration: Configuration,
        effects: &mut impl Effects,
    ) {
        self.propose(now, Payload::Internal(Some(configuration.into())), effects);
    }

    /// Called when a configuration was added to the log or removed from it. The last one in the log takes
    /// effect at once, committed or not, because a node cannot know when the others start to use it (§6).
    #[cold]
    pub(in crate::raft) fn reload_configuration(&mut self, now: Micros, effects: &mut impl Effects) {
        self.membership.reload(self.id, &self.log);
        self.apply_configuration(now, effects);
    }

    /// The configuration that this node must use, and its index. It is the last one in the log, or with the
    /// rule off the last committed one.
    pub(in crate::raft) fn effective_configuration(&self) -> (LogIndex, Configuration) {
        if self.rules.on(Rule::ConfigInForceFromAppend) {
            (self.membership.latest_index, self.membership.latest)
        } else {
            self.membership.find_configuration(&self.log, self.commit_index)
        }
    }

    /// Starts to use the effective configuration, if it has changed.
    fn apply_configuration(&mut self, now: Micros, effects: &mut impl Effects) {
        let (index, configuration) = self.effective_configuration();
        let before = std::mem::replace(&mut self.configuration, configuration);
        if before == configuration {
            return;
        }

        effects.tell(Event::Configured { index, configuration });
        if self.role != Role::Leader {
            return;
        }
        self.add_missing_progress(now);

        // Remember the removed members, in case they return.
        for node in before.members().without(configuration.members()).iter() {
            let matched = self.progress[node.index()].matched;
            self.followers[node.index()].removal = Some(Removal { index, matched });
        }

        // Probe the added ones. A former member may or may not have its old log: see `detect_emptied_log`.
        for node in configuration.members().without(before.members()).iter() {
            let progress = &mut self.progress[node.index()];
            progress.probe_from(progress.next);
            progress.due = progress.due.max(now);
            progress.heard = now;
        }

        self.recheck_reads(now, effects);
    }

    /// Whether `node` may have acknowledged `index` before this leader removed it.
    ///
    /// A removed replica may return with an empty disk, so such a matchIndex is only a guess at where to probe. It
    /// cannot commit an entry or promote the replica: the removal, a later entry, is committed before the replica returns.
    #[doc(hidden)]
    pub fn predates_removal(&self, node: NodeId, index: LogIndex) -> bool {
        let removal = self.followers.get(node.index()).and_then(|follower| follower.removal);
        removal.is_some_and(|removal| index < removal.index)
    }

    /// Resets matchIndex to 0 if a rejection at `previous` shows that a former member has returned without its log.
    pub(in crate::raft) fn detect_emptied_log(&mut self, now: Micros, node: NodeId, previous: LogIndex) {
        let progress = &self.progress[node.index()];
        let is_probed =
            matches!(progress.pace, Pace::Probe { .. }) && progress.next == progress.matched.next();
        if !is_probed || previous != progress.matched || !self.predates_removal(node, previous) {
            return;
        }

        // If matchIndex has moved since the removal, either that acknowledgement or this rejection came late. Only a
        // replica that really lacks the entry keeps rejecting it.
        let removal = self.followers[node.index()].removal;
        let is_unchanged = removal.is_some_and(|removal| removal.matched == previous);
        let keeps_rejecting = progress.heard.after(self.min_election_timeout()) <= now;
        if is_unchanged || keeps_rejecting {
            let progress = &mut self.progress[node.index()];
            progress.matched = LogIndex::ZERO;
            progress.told_commit = LogIndex::ZERO;
        }
    }

    /// Continues an unfinished membership change, at the end of a step.
    pub(in crate::raft) fn maybe_advance_change(&mut self, now: Micros, effects: &mut impl Effects) {
        if self.membership.has_work {
            self.advance_change(now, effects);
        }
    }

    #[cold]
    fn advance_change(&mut self, now: Micros, effects: &mut impl Effects) {
        if !self.rules.on(Rule::ConfigInForceFromAppend) {
            self.apply_configuration(now, effects);
        }

        // Each step waits until the latest configuration is committed.
        let index = self.membership.latest_index;
        let configuration = self.membership.latest;
        if index > self.commit_index {
            return;
        }

        let is_newly_committed = !self.membership.is_committed;
        self.membership.is_committed = true;
        self.membership.can_campaign = configuration.all_voters().contains(self.id);
        self.membership.has_work = false;

        if self.role != Role::Leader {
            return;
        }
        if is_newly_committed && index > LogIndex::ZERO {
            effects.tell(Event::ConfigurationCommitted { index, configuration });
        }

        if configuration.is_joint() {
            // C_old,new is committed, so it is safe to append C_new (§6).
            self.membership.has_work = true;
            if self.may_change_configuration() && self.transfer_target().is_none() {
                self.propose_configuration(now, configuration.leave_joint(), effects);
            }
        } else if !configuration.voters.contains(self.id) {
            // A leader that is not a voter in the committed configuration steps down (dissertation §4.2.2).
            effects.tell(Event::Resigned { index, term: self.current_term });
            self.reset_to_follower(now, self.current_term, effects);
        } else if let Some(pending) = self.membership.pending_change {
            self.membership.has_work = true;
            if self.transfer_target().is_none() {
                self.advance_pending_change(now, pending, effects);
            }
        }
    }

    /// Makes a new leader look at the configuration again: an earlier leader may have left a change unfinished.
    pub(in crate::raft) fn reset_change(&mut self) {
        self.membership.has_work = true;
        self.membership.pending_change = None;
    }

    /// The replicas that count toward a quorum without being voters. There are none, unless
    /// [`Rule::RemovedLeaderDoesNotCount`] is off and the node wrongly counts itself.
    #[doc(hidden)]
    pub fn extra_voters(&self) -> NodeSet {
        if self.rules.on(Rule::RemovedLeaderDoesNotCount) {
            NodeSet::default()
        } else {
            NodeSet::only(self.id)
        }
    }

    /// Whether this node may start an election. It may if it is a voter, or if the configuration that
    /// removes it is not known to be committed. A node that [is joining](Self::is_joining) may not.
    #[must_use]
    pub const fn can_campaign(&self) -> bool {
        self.membership.can_campaign && !self.configuration.voters.is_empty() && !self.is_joining()
    }

    /// The configuration in force here.
    #[must_use]
    pub const fn configuration(&self) -> Configuration {
        self.configuration
    }

    /// The index of the last configuration in the log. If its entry was compacted away, this may be a later
    /// compacted entry. Zero for the initial configuration.
    #[must_use]
    pub const fn configured_at(&self) -> LogIndex {
        self.membership.latest_index
    }

    /// Whether this node is not a member of the cluster, as far as it knows.
    #[must_use]
    pub const fn is_outside(&self) -> bool {
        !self.configuration.members().contains(self.id)
    }
}
