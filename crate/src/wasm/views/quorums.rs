//! Counting toward a majority, for the stage: the votes of a candidate, and what a leader knows of copies.

use serde::Serialize;
use tsify::Tsify;

use crate::raft::{Event, Node, NodeId, NodeSet, Role, Rule, Term, VoteRefusal, majority_of};
use crate::sim::{Cluster, Replica};
use crate::wasm::bridge::packed::number;

/// Votes among one set of voters.
#[derive(Serialize, Tsify)]
pub struct CountView {
    has: f64,
    needs: f64,
    of: f64,
}

/// Who counts in one set of voters, as a bit for each replica, and how many of them are needed.
#[derive(Serialize, Tsify)]
pub struct QuorumView {
    voters: f64,
    needs: f64,
}

/// Each set of voters that `node` needs a majority of (§6), under the rules in force.
fn quorums(node: &Node, cluster: &Cluster) -> Vec<QuorumView> {
    let configuration = node.configuration();
    let mut quorums = Vec::new();
    for voters in [configuration.voters, configuration.outgoing] {
        if !voters.is_empty() {
            let needs = majority_of(voters.len(), cluster.replica_config().rules) as f64;
            quorums.push(QuorumView { voters: voters.with(node.extra_voters()).0.into(), needs });
        }
    }
    quorums
}

/// The votes that a candidate has received.
#[derive(Serialize, Tsify)]
pub struct TallyView {
    candidate: f64,
    counts: Vec<CountView>,
}

impl TallyView {
    pub(super) fn new(candidate: &Node, cluster: &Cluster) -> Self {
        let mut counts = Vec::new();
        for QuorumView { voters, needs } in quorums(candidate, cluster) {
            let voters = NodeSet(voters as u32);
            let has = voters.within(candidate.counted_votes()).len() as f64;
            counts.push(CountView { has, needs, of: voters.len() as f64 });
        }
        Self { candidate: candidate.id().0.into(), counts }
    }
}

/// A denied vote, and its reason.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct DenialView {
    voter: f64,
    candidate: f64,
    #[tsify(type = "'voted' | 'log' | 'term' | 'leader'")]
    reason: &'static str,
    #[tsify(optional)]
    voted_for: Option<f64>,
    #[tsify(optional, type = "[number, number]")]
    candidate_last: Option<Vec<f64>>,
    #[tsify(optional, type = "[number, number]")]
    voter_last: Option<Vec<f64>>,
}

/// The votes denied in each replica's latest election: the voter, the candidate and the reason.
#[derive(Clone, Default)]
pub(super) struct Denials(Vec<(NodeId, NodeId, VoteRefusal)>);

impl Denials {
    pub(super) fn see(&mut self, replica: NodeId, event: &Event, cluster: &Cluster) {
        let (voter, candidate, why) = match *event {
            Event::BecameCandidate { .. } | Event::BecamePreCandidate { .. } => (None, replica, None),
            Event::VoteGranted { to, .. } | Event::PreVoteGranted { to, .. } => (Some(replica), to, None),
            Event::VoteRefused { to, why } | Event::PreVoteRefused { to, why } => {
                (Some(replica), to, Some(why))
            }
            _ => return,
        };
        if let Some(why) = why
            && !is_of_current_election(replica, candidate, event, why, cluster)
        {
            return;
        }
        self.0.retain(|&(by, to, _)| to != candidate || voter.is_some_and(|voter| voter != by));
        if let Some(why) = why {
            self.0.push((replica, candidate, why));
        }
    }

    /// Adds the votes that were denied to a candidate.
    pub(super) fn show(&self, node: &Node, views: &mut Vec<DenialView>) {
        for &(voter, candidate, why) in &self.0 {
            if candidate != node.id() {
                continue;
            }
            let mut view = DenialView {
                voter: voter.0.into(),
                candidate: candidate.0.into(),
                reason: "leader",
                voted_for: None,
                candidate_last: None,
                voter_last: None,
            };
            match why {
                VoteRefusal::StaleTerm { .. } => view.reason = "term",
                VoteRefusal::AlreadyVoted { candidate, .. } => {
                    view.reason = "voted";
                    view.voted_for = Some(candidate.0.into());
                }
                // A joining voter compares with its invitation, so the ends of the two logs explain nothing.
                VoteRefusal::LogBehind { theirs, mine } if theirs >= mine => view.reason = "log",
                VoteRefusal::LogBehind { theirs, mine } => {
                    view.reason = "log";
                    view.candidate_last = Some(vec![number(theirs.1.0), number(theirs.0.0)]);
                    view.voter_last = Some(vec![number(mine.1.0), number(mine.0.0)]);
                }
                VoteRefusal::LeaderAlive { .. } | VoteRefusal::LeaderHeard { .. } => {}
            }
            views.push(view);
        }
    }
}

/// A delayed request may belong to an election that its candidate has given up since.
fn is_of_current_election(
    voter: NodeId,
    candidate: NodeId,
    event: &Event,
    why: VoteRefusal,
    cluster: &Cluster,
) -> bool {
    let node = |id| cluster.replica(id).and_then(Replica::node);
    let (Some(voter), Some(candidate)) = (node(voter), node(candidate)) else { return false };
    if voter.id() == candidate.id() {
        return false;
    }
    if matches!(event, Event::PreVoteRefused { .. }) {
        return candidate.role() == Role::PreCandidate;
    }
    match why {
        VoteRefusal::StaleTerm { theirs, .. } => theirs == candidate.term(),
        VoteRefusal::AlreadyVoted { .. } | VoteRefusal::LogBehind { .. } => voter.term() == candidate.term(),
        VoteRefusal::LeaderAlive { .. } | VoteRefusal::LeaderHeard { .. } => true,
    }
}

/// What a leader knows about its log. From this, `web/src/engine/run/counted-entry.ts` chooses the entry
/// whose copies the stage counts, as it does for students' programs.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct LeaderView {
    leader: f64,
    commit_index: f64,
    last_index: f64,
    counts_from: f64,
    matched: Vec<f64>,
    quorums: Vec<QuorumView>,
}

impl LeaderView {
    pub(super) fn new(leader: &Node, cluster: &Cluster) -> Self {
        let log = leader.log();
        let mut counts_from = 1.0;
        if cluster.replica_config().rules.on(Rule::CommitOnlyCurrentTerm) {
            let previous_term = Term(leader.term().0.saturating_sub(1));
            counts_from = number(log.last_index_with_term_at_most(log.last_index(), previous_term).next().0);
        }
        let mut matched = Vec::new();
        for replica in cluster.replicas() {
            matched.push(leader.progress(replica.id()).map_or(0.0, |known| number(known.matched.0)));
        }
        Self {
            leader: leader.id().0.into(),
            commit_index: number(leader.commit_index().0),
            last_index: number(log.last_index().0),
            counts_from,
            matched,
            quorums: quorums(leader, cluster),
        }
    }
}
