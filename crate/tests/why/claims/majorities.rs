//! Claims about who can reach a majority, and who can win.

use raft_playground::raft::{Node, NodeId, NodeSet, Role};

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
        let stands = |id| said.node(id).is_some_and(Node::can_campaign);
        let may_win = |id: NodeId| {
            let rejecting = said.replicas(|voter| {
                let state = said.now(voter);
                !state.configuration.members().contains(id) && state.log_end > said.now(id).log_end
            });
            !said.now(id).is_paused && is_quorum(said, id, said.group_of(id).without(rejecting))
        };
        Some(said.replicas(|id| stands(id) && may_win(id)).is_empty())
    }),
    ("Requests wait because no majority can talk", |said, _| {
        Some(
            said.replicas(|id| said.now(id).configuration.members().contains(id) && reaches_quorum(said, id))
                .is_empty(),
        )
    }),
    ("Requests wait because $ gets too few replies", |said, found| {
        Some(said.now(found.ids[0]).leads() && !reaches_quorum(said, found.ids[0]))
    }),
    ("can win with the current logs. & would get too few votes: ", |said, found| {
        Some(found.list.iter().all(|id| {
            let would_vote = said.replicas(|voter| said.now(voter).log_end <= said.now(id).log_end);
            !is_quorum(said, id, said.group_of(id).within(would_vote))
        }))
    }),
    ("Every majority needs a link that loses #%", |said, found| {
        Some((100.0 * said.cluster.post().network.settings().loss).round() as u64 == found.numbers[0])
    }),
];

fn is_quorum(said: &Said<'_>, id: NodeId, these: NodeSet) -> bool {
    said.now(id).configuration.is_quorum(these, NodeSet::default(), said.cluster.blueprint().rules)
}

fn reaches_quorum(said: &Said<'_>, id: NodeId) -> bool {
    !said.now(id).is_paused && is_quorum(said, id, said.group_of(id))
}
