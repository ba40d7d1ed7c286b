//! Claims about who can reach a majority, and who can win.

use raft_playground::raft::{Node, NodeId, NodeSet, Role, Rule};

use super::{Claim, Said};

pub(super) const CLAIMS: &[Claim] = &[
    ("There is no leader", |said, _| Some(said.leader().is_none())),
    ("every replica is down", |said, _| Some(said.replicas(|id| said.now(id).role.is_some()).is_empty())),
    ("the votes of term # are split", |said, found| {
        let rivals = said.replicas(|id| {
            said.now(id).role == Some(Role::Candidate) && said.now(id).term == found.numbers[0]
        });
        let may_win = |id: NodeId| {
            let is_open = |voter| {
                let state = said.now(voter);
                state.term < found.numbers[0]
                    || state.term == found.numbers[0] && state.vote.is_none_or(|vote| vote == id)
            };
            said.node(id).is_some_and(|node| {
                is_quorum(said, id, said.replicas(is_open).within(said.group_of(id)).with(node.votes()))
            })
        };
        Some(rivals.len() > 1 && !rivals.iter().any(may_win))
    }),
    // `laws.rs` also tests this as a prediction.
    ("No leader can be elected: ", |said, _| {
        let stands = |id| said.node(id).is_some_and(Node::can_campaign) && !said.now(id).is_paused;
        let is_too_slow = said.text.contains("gives up before its votes arrive");
        Some(is_too_slow || said.replicas(|id| stands(id) && has_votes(said, id)).is_empty())
    }),
    ("no majority is left", |said, _| Some(nobody_reaches_quorum(said))),
    ("voters have no majority", |said, _| Some(nobody_reaches_quorum(said))),
    ("$ has no majority", |said, found| {
        Some(said.now(found.ids[0]).leads() && !reaches_quorum(said, found.ids[0]))
    }),
    ("$ holds it, but has no majority", |said, found| Some(!reaches_quorum(said, found.ids[0]))),
    ("but a majority can still vote", |said, _| {
        Some(!said.replicas(|id| said.node(id).is_some() && reaches_quorum(said, id)).is_empty())
    }),
    ("only & reach* a majority, but", |said, found| {
        Some(found.list.iter().all(|id| reaches_quorum(said, id) && !has_votes(said, id)))
    }),
    ("& would get too few votes: ", |said, found| Some(!found.list.iter().any(|id| has_votes(said, id)))),
    ("a leader has to be elected first", |said, _| {
        Some(said.replicas(|id| said.is_leader(id) && reaches_quorum(said, id)).is_empty())
    }),
    ("$ leads, but C", |said, found| Some(said.now(found.ids[0]).leads())),
    ("$ is still waiting for votes", |said, found| {
        Some(matches!(said.now(found.ids[0]).role, Some(Role::Candidate | Role::PreCandidate)))
    }),
    (": & are down, ", |said, found| Some(found.list.iter().all(|id| said.now(id).role.is_none()))),
    (": $ is down, ", |said, found| Some(said.now(found.ids[0]).role.is_none())),
    (": $ is frozen, ", |said, found| Some(said.now(found.ids[0]).is_paused)),
    ("the network loses #% of the messages", |said, found| {
        let per_mille = (1_000.0 * said.cluster.transport().network.settings().loss).round() as u64;
        Some([found.numbers[0], 10 * found.numbers[0]].contains(&per_mille))
    }),
    ("$ has a backlog", |said, found| {
        let leader = said.now(found.ids[0]);
        Some(leader.leads() && leader.log_end.1 >= leader.commit + 10)
    }),
    ("keeps forcing new elections", |said, _| {
        let settings = &said.cluster.replica_config().settings;
        Some(!settings.pre_vote && !settings.check_quorum)
    }),
    // A past frame cannot refute these. `src/explain/tests/cause.rs` tests them as predictions.
    ("elections and commits", |_, _| Some(true)),
    ("trips are too slow for the election timeout", |_, _| Some(true)),
    ("every leader is soon deposed", |_, _| Some(true)),
    ("candidates that cannot win", |_, _| Some(true)),
];

fn is_quorum(said: &Said<'_>, id: NodeId, these: NodeSet) -> bool {
    said.now(id).configuration.is_quorum(these, NodeSet::default(), said.cluster.replica_config().rules)
}

fn reaches_quorum(said: &Said<'_>, id: NodeId) -> bool {
    !said.now(id).is_paused && is_quorum(said, id, said.group_of(id))
}

fn has_votes(said: &Said<'_>, id: NodeId) -> bool {
    let checks_logs = said.cluster.replica_config().rules.on(Rule::CandidateLogUpToDate);
    let would_vote = said.replicas(|voter| !checks_logs || said.now(voter).log_end <= said.now(id).log_end);
    is_quorum(said, id, said.group_of(id).within(would_vote))
}

/// A removed replica may reach a majority of its outdated configuration, but does not get its votes.
fn nobody_reaches_quorum(said: &Said<'_>) -> bool {
    let takes_part =
        |id| said.node(id).is_some_and(|node| node.can_campaign() || node.role() == Role::Leader);
    said.replicas(|id| takes_part(id) && reaches_quorum(said, id) && has_votes(said, id)).is_empty()
}
