//! Tells an action that changes several links as one event. The trace has a record for each link or group.

use crate::explain::evidence::case::{group_names, names};
use crate::raft::{NodeId, NodeSet};
use crate::sim::{Record, RecordKind};

/// `None` if a single record tells the whole action.
#[inline(never)]
pub(super) fn link_changes(records: &[Record]) -> Option<String> {
    let (mut sides, mut links) = (Vec::new(), Vec::new());
    let (mut is_cut, mut count, mut are_both_ways) = (true, 0, true);
    for record in records {
        match record.kind {
            RecordKind::CutOff { side } => sides.push(side),
            RecordKind::Link { from, to, cut, both_ways } => {
                links.push((from, to));
                links.extend(both_ways.then_some((to, from)));
                (is_cut, count, are_both_ways) = (cut, count + 1, are_both_ways && both_ways);
            }
            _ => {}
        }
    }

    if sides.len() > 1 {
        return Some(format!("{} are cut off from each other and from the rest", group_names(&sides)));
    }
    if count < 2 {
        return None;
    }

    let senders: NodeSet = links.iter().map(|&(from, _)| from).collect();
    let receivers: NodeSet = links.iter().map(|&(_, to)| to).collect();
    let far_side: NodeSet = links.iter().filter(|link| link.0 == links[0].0).map(|&(_, to)| to).collect();
    let near_side = senders.without(far_side);
    let crosses = |&(from, to): &(NodeId, NodeId)| far_side.contains(from) != far_side.contains(to);

    let which = if links.len() == senders.len() * receivers.len() {
        format!("The links from {} to {}", names(senders), names(receivers))
    } else if are_both_ways && count == near_side.len() * far_side.len() && links.iter().all(crosses) {
        format!("The links between {}", group_names(&[near_side, far_side]))
    } else {
        format!("{count} links among {}", names(senders.with(receivers)))
    };
    Some(format!("{which} {}", if is_cut { "are cut" } else { "work again" }))
}
