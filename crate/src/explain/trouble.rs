//! What keeps a cluster from working, as data. The sentence below the stage words the same findings as "Why?".
//!
//! Every frame asks, so a healthy cluster must cost neither a search of the trace nor any text.

use crate::raft::{Event, Node, NodeId, NodeSet, Term};
use crate::sim::{Cluster, Trace, What};

use super::case::Case;
pub(crate) use super::lasting::Cause;
use super::timing::Timing;
use super::{Law, candidacy, lasting, unserved};

#[derive(Default)]
pub(crate) struct Trouble {
    /// For each replica, the running ones whose links to it work both ways.
    pub reach: Vec<NodeSet>,
    /// The replicas that reach a majority of their own configuration.
    pub with_majority: NodeSet,
    pub can_elect: bool,
    /// Every candidate gives up before its votes can arrive.
    pub are_votes_too_slow: bool,
    /// Elections can be won, but the timeouts make one after another fail.
    pub do_elections_fail: bool,
    pub split_term: Option<Term>,
    pub disruption: Option<(NodeId, Cause)>,
    /// The replicas whose link from the newest leader is cut, and whose next election will depose it.
    pub challengers: NodeSet,
    /// The followers that have lost entries which the leader does not send again.
    pub stuck: NodeSet,
    /// The learners that a leader has given up making voters.
    pub unpromoted: NodeSet,
}

impl Trouble {
    pub(crate) fn of(cluster: &Cluster, trace: &Trace) -> Self {
        let case = Case { cluster, trace, committed: &|_| None };
        let mut trouble = Self { can_elect: case.can_elect(), ..Self::default() };

        let leader = cluster.newest_leader().map(Node::id);
        for id in cluster.blueprint().roster.replicas.iter() {
            let reached = case.reached_from(id);
            trouble.reach.push(reached);
            if case.node(id).is_some_and(|node| case.suffice(node, reached)) {
                trouble.with_majority.insert(id);
            }
            if !cluster.incidents().is_empty() && lasting::never_resent(case, id).is_some() {
                trouble.stuck.insert(id);
            }
            if let Some(leader) = leader
                && case.is_cut(leader, id)
                && lasting::would_depose(case, id).is_some_and(|voters| voters.contains(leader))
            {
                trouble.challengers.insert(id);
            }
            if trouble.disruption.is_none() {
                trouble.disruption = lasting::disruption(case, id).map(|found| (id, found.cause));
            }
        }

        for id in cluster.newest_configuration().learners.iter() {
            if lasting::promotion_given_up(case, id).is_some() {
                trouble.unpromoted.insert(id);
            }
        }

        if trouble.can_elect && leader.is_none() {
            trouble.split_term = candidacy::split(case);
        }

        let has_working_leader =
            leader.is_some_and(|id| trouble.with_majority.contains(id) && !case.is_paused(id));
        if trouble.can_elect && !has_working_leader && !Law::RandomTimers.holds(cluster) {
            trouble.check_timeouts(case);
        }
        trouble
    }

    // Not inlined, so that it stays out of the page's first load.
    #[inline(never)]
    fn check_timeouts(&mut self, case: Case<'_>) {
        let all = case.cluster.blueprint().roster.replicas;
        let replicas = all.iter().filter(|&id| case.is_up(id) && !case.is_paused(id)).collect();
        let timing = Timing { cluster: case.cluster, replicas };

        self.are_votes_too_slow =
            case.cluster.newest_leader().is_none() && timing.hopeless_elections().is_some();
        self.do_elections_fail = unserved::elections_keep_failing(case, replicas)
            && self.have_winnable_elections_failed(case)
            && (timing.slow_votes().is_some() || timing.split_votes().is_some());
    }

    /// Whether the replicas that reach a majority have each tried about twice. Before the last fault or repair, an
    /// election may have failed for another reason than its timeouts.
    fn have_winnable_elections_failed(&self, case: Case<'_>) -> bool {
        let changed = case.last(|record| {
            matches!(
                record.what,
                What::Node(Event::BecameLeader { .. })
                    | What::Crashed { .. }
                    | What::Restarted { .. }
                    | What::Link { .. }
                    | What::CutOff { .. }
                    | What::HealedAll
                    | What::TimersSet { .. }
                    | What::Tuned { .. }
            )
        });

        let since = case.trace.rare(case.since(changed.unwrap_or(0)));
        let mut tries = since.filter(|&(number, record)| {
            matches!(record.what, What::Node(Event::HeardNoLeader { .. }))
                && case.subject(number).is_some_and(|id| self.with_majority.contains(id))
        });
        tries.nth(2 * self.with_majority.len()).is_some()
    }
}
