//! Chooses the cause of a cluster's trouble. In each function, the first match wins.
//!
//! Every frame asks, so this makes no text, and reads at most the last few timeouts of the trace.

use crate::explain::evidence::candidacy;
use crate::explain::evidence::case::Case;
use crate::explain::evidence::faults::Faults;
use crate::explain::evidence::reach::{Links, protects_leaders};
use crate::explain::evidence::timing::{ElectionTiming, Timing};
use crate::raft::{Configuration, Event, Micros, Node, NodeId, NodeSet, Role, Rule};
use crate::scenario::Rate;
use crate::sim::{Address, Cluster, Kind, Record, RecordKind, Trace};

use super::backlog;
use super::cause::Cause;
use super::cause::CauseKind::{self, *};
use super::cause::CauseRank::{Impossible, Slow, Tolerated, UnderWay, Unknown};

/// With this share of messages lost, in percent, fewer than half of the round trips succeed.
pub(crate) const HEAVY_LOSS: u64 = 30;

/// How far back the trace counts as evidence, in election timeouts.
const RECENT_TIMEOUTS: u64 = 20;

pub(crate) struct Diagnosis<'a> {
    pub(crate) case: Case<'a>,
    pub links: Links<'a>,
    /// The newest leader, if it runs and reaches a majority.
    pub(crate) leader: Option<&'a Node>,
    pub cause: Cause,
}

impl<'a> Diagnosis<'a> {
    pub(crate) fn of(cluster: &'a Cluster, trace: &'a Trace) -> Self {
        let case = Case::of(cluster, trace);
        let links = Links::of(case);

        // With a rule switched off, a term can have several leaders.
        let term = cluster.newest_leader().map(Node::term);
        let leader =
            links.nodes(links.able()).find(|node| node.role() == Role::Leader && Some(node.term()) == term);

        let cause = Cause::new(Unknown, Election, NodeSet::default(), links.faults());
        let mut diagnosis = Self { case, links, leader, cause };
        diagnosis.cause = match leader {
            Some(leader) => diagnosis.with_leader(leader),
            None => diagnosis.without_leader(),
        };
        diagnosis
    }

    /// Whether some replica may still win an election, if only with votes that were cast before the faults.
    pub(crate) fn can_elect(&self) -> bool {
        self.cause.rank != Impossible
            || matches!(self.cause.kind, BlockingLeader | LostEntries)
            || !self.case.rules().on(Rule::CountVotersOfThisTerm)
            || self.is_win_coming()
    }

    #[inline(never)]
    fn is_win_coming(&self) -> bool {
        let mut candidates = self.case.nodes().filter(|node| node.role() == Role::Candidate);
        candidates.any(|node| {
            let voters = self.links.voters_for(node, NodeSet::default()).with(self.case.votes_cast(node));
            self.cause.kind != SlowVotes && self.case.suffice(node, voters)
        })
    }

    fn with_leader(&self, leader: &'a Node) -> Cause {
        let (case, faults) = (self.case, self.cause.faults);
        let (id, only) = (leader.id(), NodeSet::only(leader.id()));
        let reached = self.links.reached_from(id);
        let stays = case.suffice(leader, self.links.followers(leader).within(reached));

        let stuck = self.stuck(leader);
        if stays && !case.suffice(leader, reached.without(stuck)) {
            return self.deadlock(LostEntries, stuck);
        }
        if let Some(cause) = self.slow(only).or_else(|| self.disruption(stays)) {
            return cause;
        }
        let trip = Timing { cluster: case.cluster, replicas: reached }.majority_trip(id);
        let (shortest, longest) = case.cluster.election_timeout_of(id, Micros::NEVER);
        let takes = |time| trip.is_some_and(|trip| trip.mean() >= time);
        // A new leader steps down if no majority has answered by its first check.
        if takes(shortest) && case.cluster.replica_config().settings.check_quorum {
            return Cause::new(Slow, SlowVotes, only, Faults::default());
        }
        if takes(longest) {
            return Cause::new(Slow, Latency, only, Faults::default());
        }
        if trip.is_some_and(|trip| backlog::exists(case, leader, trip)) {
            return Cause::new(Slow, Backlog, only, Faults::default());
        }

        // If this leader falls or removes itself, there may not be another.
        let is_unsure = self.may_step_down(leader)
            || (!stays || takes(shortest)) && self.election_timing(self.links.able()).is_some();
        let [under_way, tolerated] = if is_unsure { [Unknown; 2] } else { [UnderWay, Tolerated] };

        // The reply to its next heartbeat tells a leader of a later term (§5.1).
        let members = reached.within(leader.configuration().members());
        if let Some(ahead) = self.links.nodes(members).find(|node| node.term() > leader.term()) {
            return Cause { term: ahead.term(), ..Cause::new(under_way, LaterTerm, only, faults) };
        }
        if let Some(challenger) = self.links.challengers(leader).iter().next().filter(|_| !stays) {
            let kind =
                if leader.configuration().members().contains(challenger) { Disruption } else { Removed };
            return Cause::new(under_way, kind, NodeSet::only(challenger), faults);
        }

        let old = case.nodes().find(|node| node.role() == Role::Leader && node.term() < leader.term());
        let blocks = case.cluster.replica_config().sync_blocks && faults.slow_disks.contains(id);
        if let Some(old) = old {
            Cause { term: leader.term(), ..Cause::new(tolerated, LaterTerm, NodeSet::only(old.id()), faults) }
        } else if !stuck.is_empty() {
            Cause::new(tolerated, LostEntries, stuck, faults)
        } else if blocks || case.cluster.misses_heartbeats(id) {
            Cause::new(Unknown, BlockingDisk, only, faults)
        } else if self.are_heartbeats_rare() {
            Cause::new(Unknown, RareHeartbeats, only, faults)
        } else {
            Cause::new(tolerated, Working, only, faults)
        }
    }

    /// Whether a leader that reaches a majority may still step down.
    fn may_step_down(&self, leader: &Node) -> bool {
        let cluster = self.case.cluster;

        // Only a new leader is asked to repeat a change.
        let is_new = leader.log().term_at(leader.commit_index()) != Some(leader.term());
        let may_leave =
            !leader.configuration().voters.contains(leader.id()) || is_new && self.has_risky_change(leader);

        // A fast clock shortens the time in which a majority must answer.
        let has_fast_clock = cluster.replica(leader.id()).is_some_and(|one| one.clock_rate() > Rate::RIGHT);
        may_leave || has_fast_clock && cluster.replica_config().settings.check_quorum
    }

    /// Whether an unfinished membership change would remove this replica, or leave it without a majority.
    fn has_risky_change(&self, node: &Node) -> bool {
        let Some(change) = self.case.cluster.unfinished_change() else { return false };
        let voters = change.of(node.configuration()).voters;
        let reached = self.links.reached_from(node.id()).within(voters);

        !voters.contains(node.id()) || 2 * reached.len() <= voters.len()
    }

    fn without_leader(&self) -> Cause {
        let (case, faults) = (self.case, self.cause.faults);
        let able = self.links.able();

        // A leader without a majority still keeps its followers from starting elections, unless it checks its quorum.
        let mut loyal = NodeSet::default();
        let mut growing = self.awaiting_entries();
        for leader in self.links.nodes(self.links.running).filter(|node| node.role() == Role::Leader) {
            growing = growing.with(self.links.audience(leader));
            if !case.cluster.replica_config().settings.check_quorum {
                loyal = loyal.with(self.links.followers(leader));
            }
        }

        // With PreVote or leases, those followers also refuse their votes.
        let refusing = if protects_leaders(case) { loyal } else { NodeSet::default() };
        let winners = |growing: NodeSet| -> NodeSet {
            let wins =
                |node: &&Node| case.suffice(node, self.links.voters_for(node, growing).without(refusing));
            self.links.nodes(able.without(loyal)).filter(wins).map(Node::id).collect()
        };

        // Logs that are still growing can change who wins.
        let now = winners(NodeSet::default());
        let later = if growing.is_empty() { now } else { winners(growing) };
        let candidates = now.with(later);
        if candidates.is_empty() {
            return self.without_candidates(loyal);
        }

        let timing = self.election_timing(candidates);
        let slow = self.slow(candidates);
        let has_failed = timing.is_some() && self.have_elections_failed(candidates);
        if has_failed && now == later && matches!(timing, Some(ElectionTiming::Hopeless { .. })) {
            let disks = slow.filter(|slow| slow.kind == SlowDisks).map(|slow| slow.faults);
            return Cause::new(Impossible, SlowVotes, candidates, disks.unwrap_or_default());
        }

        let by_timing = match timing {
            Some(ElectionTiming::SplitVotes { .. }) => has_failed.then_some(SimilarTimeouts),
            _ => timing.map(|_| SlowVotes),
        };
        let by_timing = by_timing.map(|kind| Cause::new(Slow, kind, candidates, Faults::default()));
        if let Some(cause) = slow.or(by_timing).or_else(|| self.disruption(false)) {
            return cause;
        }
        if let Some(cause) = self.hopeless_rivals(candidates, loyal) {
            return cause;
        }

        // The winner may be asked to finish a membership change that costs it its majority.
        let is_settled = self
            .links
            .nodes(candidates)
            .all(|node| node.configuration() == self.links.configuration && !self.has_risky_change(node));
        let can_win = !now.is_empty() && !later.is_empty();

        // Even light loss can cost each winner its leadership before it commits.
        let is_steady = faults.loss == 0.0 && timing.is_none() && !self.are_heartbeats_rare();
        let is_sure = can_win && is_settled && is_steady;
        let rank = if is_sure { UnderWay } else { Unknown };
        match candidacy::split(case).filter(|_| case.cluster.newest_leader().is_none()) {
            Some(term) => Cause { term, ..Cause::new(rank, SplitVote, candidates, faults) },
            None => Cause::new(rank, Election, candidates, faults),
        }
    }

    /// The voters that cannot win, but whose elections keep resetting the candidates' timers. PreVote prevents that.
    fn hopeless_rivals(&self, candidates: NodeSet, loyal: NodeSet) -> Option<Cause> {
        let (case, links, faults) = (self.case, &self.links, self.cause.faults);
        if case.cluster.replica_config().settings.pre_vote {
            return None;
        }

        let is_quick =
            |node: &&Node| case.suffice(node, links.reached_from(node.id()).without(faults.slow_disks));
        let quick: NodeSet =
            links.nodes(candidates.without(faults.slow_disks)).filter(is_quick).map(Node::id).collect();
        let rivals = links.configuration.all_voters().within(links.running).without(quick.with(loyal));

        // The candidates soon get ahead of a single rival.
        let (mut disturbed, mut disturbed_twice) = (NodeSet::default(), NodeSet::default());
        for rival in links.nodes(rivals) {
            let (id, asked) = (rival.id(), links.audience(rival).within(quick));
            if !asked.is_empty() && case.cluster.replica(id)?.clock_rate() > Rate::RIGHT {
                return Some(Cause::new(Slow, FastClock, NodeSet::only(id), Faults::default()));
            }
            if !faults.slow_disks.contains(id) && !is_quick(&rival) {
                disturbed_twice = disturbed_twice.with(disturbed.within(asked));
                disturbed = disturbed.with(asked);
            }
        }
        (disturbed_twice == quick).then(|| Cause::new(Slow, HopelessRivals, candidates, faults))
    }

    /// Why no replica can win. `loyal` are the leaders without a majority, and their followers.
    #[inline(never)]
    fn without_candidates(&self, loyal: NodeSet) -> Cause {
        let (case, links) = (self.case, &self.links);

        // Until a change is complete, some replicas still go by its joint configuration.
        let is_same_change =
            |other: &Configuration| other.is_joint() && other.voters == links.configuration.voters;
        let configuration =
            case.nodes().map(Node::configuration).find(is_same_change).unwrap_or(links.configuration);

        // A removed replica may reach a majority of its outdated configuration.
        let able = links.able().within(configuration.all_voters());
        let is_up_to_date = |node: &Node| case.suffice(node, links.voters_for(node, NodeSet::default()));
        if !able.is_empty() {
            if self.is_win_coming() || links.nodes(loyal).any(|node| node.transfer_target().is_some()) {
                return self.cause;
            }
            if !links.nodes(able).any(is_up_to_date) {
                return self.deadlock(LogsBehind, able);
            }
            let leaders = links.nodes(loyal).filter(|node| node.role() == Role::Leader);
            return self.deadlock(BlockingLeader, leaders.map(Node::id).collect::<NodeSet>().lowest());
        }

        let has_majority = |voters: NodeSet| {
            links.running.iter().any(|id| 2 * links.reached_from(id).within(voters).len() > voters.len())
        };
        let (kind, voters) = match [configuration.outgoing, configuration.voters].map(has_majority) {
            // A majority is there, but has yet to learn of its configuration.
            [_, true] if !self.awaiting_entries().is_empty() => return self.cause,
            [true, false] => (NoNewMajority, configuration.voters),
            [false, true] if configuration.is_joint() => (NoOldMajority, configuration.outgoing),
            _ => (NoMajority, configuration.all_voters()),
        };

        // If too few voters run, their links do not matter.
        let Faults { down, frozen, loss, .. } = self.cause.faults;
        let are_links_needed = configuration.is_quorum(links.running, case.nobody(), case.rules());
        let faults = Faults {
            down: down.within(voters),
            frozen: frozen.within(voters),
            slow_disks: NodeSet::default(),
            loss: if are_links_needed { loss.floor() } else { 0.0 },
            ..if are_links_needed { self.cause.faults } else { Faults::default() }
        };
        Cause::new(Impossible, kind, NodeSet::default(), faults)
    }

    /// A state that only an election ends. Lost or late heartbeats may bring that about.
    fn deadlock(&self, kind: CauseKind, replicas: NodeSet) -> Cause {
        let Faults { loss, .. } = self.cause.faults;
        let may_end = kind != LogsBehind && (loss > 0.0 || self.are_heartbeats_rare());
        let faults = Faults { slow_disks: NodeSet::default(), loss: loss.floor(), ..self.cause.faults };
        Cause::new(if may_end { Slow } else { Impossible }, kind, replicas, faults)
    }

    /// The loss, disks or heartbeats that hinder all of these leaders or candidates.
    fn slow(&self, replicas: NodeSet) -> Option<Cause> {
        let cluster = self.case.cluster;
        let Faults { loss, is_loss_even, slow_disks, .. } = self.cause.faults;

        let has_heavy_loss = |id: NodeId| {
            let percent = |other| (100.0 * cluster.transport().network.loss_on((id, other))).round() as u64;
            let timing = Timing { cluster, replicas: self.links.reached_from(id) };
            timing.for_majority(id, &percent).is_some_and(|loss| loss >= HEAVY_LOSS)
        };
        if loss > 0.0 && replicas.iter().all(has_heavy_loss) {
            return Some(Cause::new(
                Slow,
                Loss,
                replicas,
                Faults { loss, is_loss_even, ..Faults::default() },
            ));
        }

        // A candidate waits for its own disk, but a leader need not.
        let needs_slow_disk = |node: &Node| {
            !self.case.suffice(node, self.supporters(node).without(slow_disks))
                || self.leader.is_none() && slow_disks.contains(node.id())
        };
        if !slow_disks.is_empty() && self.links.nodes(replicas).all(needs_slow_disk) {
            return Some(Cause::new(Slow, SlowDisks, replicas, Faults { slow_disks, ..Faults::default() }));
        }

        let is_deposal = |record: &&Record| {
            matches!(record.kind, RecordKind::Node(Event::BecameFollower { was: Role::Leader, .. }))
        };
        (self.are_heartbeats_rare() && self.recent().filter(is_deposal).nth(1).is_some())
            .then(|| Cause::new(Slow, RareHeartbeats, replicas, Faults::default()))
    }

    /// The replicas whose answers count for a leader or candidate. A quick voter is no help if it refuses its vote.
    fn supporters(&self, node: &Node) -> NodeSet {
        let voters = self.links.voters_for(node, NodeSet::default());
        if self.leader.is_none() && self.case.suffice(node, voters) {
            return voters;
        }
        self.links.reached_from(node.id())
    }

    /// The replica that deposes whoever leads, once it has begun to.
    fn disruption(&self, leader_stays: bool) -> Option<Cause> {
        if leader_stays {
            return None;
        }

        let voters = self.links.configuration.all_voters();
        let mut common = self.links.running;
        for node in self.links.nodes(self.links.able().within(voters)) {
            let challengers = self.links.challengers(node);
            if challengers.is_empty() {
                return None;
            }
            common = common.within(challengers);
        }

        let has_begun = |node: &&Node| node.leader().is_none() && node.term().0 > 0;
        let disruptor = self.links.nodes(common).find(has_begun).map(Node::id);
        if disruptor.is_none() && !common.is_empty() {
            return None;
        }

        let replicas = disruptor.into_iter().collect();
        if disruptor.is_some_and(|id| !voters.contains(id)) {
            return Some(Cause::new(Slow, Removed, replicas, Faults::default()));
        }
        let Faults { cut, cut_from, cut_to, loss, .. } = self.cause.faults;
        let faults = Faults { cut, cut_from, cut_to, loss: loss.floor(), ..Faults::default() };
        Some(Cause::new(Slow, Disruption, replicas, faults))
    }

    /// The followers that have lost entries which the leader does not send again.
    pub(crate) fn stuck(&self, leader: &Node) -> NodeSet {
        let cluster = self.case.cluster;
        if cluster.incidents().is_empty() && self.case.rules().on(Rule::TruncateOnlyOnConflict) {
            return NodeSet::default();
        }

        // A leader that has compacted those entries sends its snapshot instead.
        let is_stuck =
            |&id: &NodeId| cluster.lost_match(leader, id).is_some_and(|at| at >= leader.log().base());
        leader.configuration().members().iter().filter(is_stuck).collect()
    }

    /// The replicas to which entries are on their way.
    fn awaiting_entries(&self) -> NodeSet {
        let mut receivers = NodeSet::default();
        for envelope in self.case.cluster.transport().in_flight() {
            if let (Kind::Append | Kind::InstallSnapshot, Address::Replica(to)) =
                (envelope.body.kind(), envelope.to)
                && !self.case.cluster.transport().network.blocks(envelope.from, envelope.to)
            {
                receivers.insert(to);
            }
        }
        receivers
    }

    pub(crate) fn election_timing(&self, candidates: NodeSet) -> Option<ElectionTiming> {
        ElectionTiming::of(self.case.cluster, candidates, &|id| self.links.reached_from(id))
    }

    fn are_heartbeats_rare(&self) -> bool {
        Timing { cluster: self.case.cluster, replicas: self.links.running }.are_heartbeats_rare()
    }

    /// The election timeouts of the replica whose timer runs out soonest.
    pub(crate) fn timeout(&self) -> (Micros, Micros) {
        let everyone = self.case.cluster.replica_config().roster.replicas.iter();
        everyone.map(|id| self.case.cluster.election_timeout_of(id, Micros::NEVER)).min().unwrap_or_default()
    }

    /// The rare records of the last few timeouts, newest first.
    fn recent(&self) -> impl Iterator<Item = &'a Record> {
        let start = self.case.cluster.now().0.saturating_sub(RECENT_TIMEOUTS * self.timeout().1.0);
        let records = self.case.trace.rare(self.case.since(0)).rev().map(|(_, record)| record);
        records.take_while(move |record| record.at.0 >= start)
    }

    /// Whether these candidates have each tried about twice. Before the last fault or repair, an election may have
    /// failed for another reason than its timing.
    #[inline(never)]
    fn have_elections_failed(&self, candidates: NodeSet) -> bool {
        let is_change = |record: &Record| {
            is_fault_or_repair(record)
                || matches!(
                    record.kind,
                    RecordKind::Node(Event::BecameLeader { .. }) | RecordKind::TimersSet { .. }
                )
        };
        let mut tries = self.recent().take_while(|record| !is_change(record)).filter(|record| {
            matches!(record.kind, RecordKind::Node(Event::HeardNoLeader { .. }))
                && matches!(record.subject, Some(Address::Replica(id)) if candidates.contains(id))
        });
        tries.nth(2 * candidates.len()).is_some()
    }
}

pub(crate) const fn is_fault_or_repair(record: &Record) -> bool {
    matches!(
        record.kind,
        RecordKind::Crashed { .. }
            | RecordKind::Restarted { .. }
            | RecordKind::CutOff { .. }
            | RecordKind::Link { .. }
            | RecordKind::HealedAll
            | RecordKind::Tuned { .. }
            | RecordKind::Incident(_)
            | RecordKind::Notice(_)
    )
}
