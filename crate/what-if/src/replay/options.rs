//! The moves that a player can choose from.

use serde::Serialize;

use crate::model::moves::{WhatIfFate as Fate, WhatIfMove};
use crate::model::state::{Cluster, SLOTS, WhatIfRpcName as RpcName};
use crate::rules::Rules;

use super::words::{commands, message, name};

const FATES: [Fate; 5] =
    [Fate::Deliver, Fate::HoldRequest, Fate::HoldReply, Fate::DropRequest, Fate::DropReply];

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfOption {
    #[serde(rename = "move")]
    pub next: WhatIfMove,
    pub label: String,
    /// The replica that acts, or that sent the request.
    pub replica: usize,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<usize>,
    /// The move holds nothing, drops nothing and sends no partial batch.
    pub plain: bool,
}

pub fn options(rules: &Rules, cluster: &Cluster) -> Vec<WhatIfOption> {
    use WhatIfMove::{Crash, Deliver, Drop, Restart, Send, Timeout, Write};
    let free_slot = (0..SLOTS).find(|&slot| cluster.held[usize::from(slot)].is_none());
    let mut moves = Vec::new();
    for replica in 0..cluster.size {
        moves.extend([Timeout { replica }, Write { replica }]);
        for to in (0..cluster.size).filter(|&to| to != replica) {
            let mut trial = *cluster;
            let Some(whole) = trial.trace(rules, WhatIfMove::send(replica, to)).rpc else { continue };
            for fate in FATES.into_iter().filter(|fate| !fate.holds() || free_slot.is_some()) {
                moves.push(Send {
                    from: replica,
                    to,
                    fate,
                    entries: None,
                    slot: free_slot.filter(|_| fate.holds()),
                });
            }
            for max in 0..whole.entries.last_index() as u8 {
                moves.push(Send { from: replica, to, fate: Fate::Deliver, entries: Some(max), slot: None });
            }
        }
        moves.extend([Restart { replica }, Crash { replica }]);
    }
    for slot in 0..SLOTS {
        moves.extend([Fate::Deliver, Fate::HoldReply, Fate::DropReply].map(|fate| Deliver { slot, fate }));
        moves.push(Drop { slot });
    }
    moves.into_iter().filter_map(|next| option(rules, cluster, next)).collect()
}

/// Describes a move, if it is possible.
pub fn option(rules: &Rules, cluster: &Cluster, next: WhatIfMove) -> Option<WhatIfOption> {
    let mut trial = *cluster;
    let trace = trial.trace(rules, next);
    if trace.impossible.is_some() {
        return None;
    }
    let local = |verb: &str, replica| (format!("{verb} {}", name(replica)), replica, true);
    let (label, replica, plain) = match next {
        WhatIfMove::Timeout { replica } => local("Time out", replica),
        WhatIfMove::Write { replica } => local("Write to", replica),
        WhatIfMove::Restart { replica } => local("Restart", replica),
        WhatIfMove::Retry { replica } => local("Send the retry to", replica),
        WhatIfMove::Read { replica } => local("Read from", replica),
        WhatIfMove::Crash { replica } => local("Crash", replica),
        WhatIfMove::Send { from, to, fate, entries, .. } => {
            let (rpc, to) = (trace.rpc?, name(to));
            let only = if entries.is_some() { "only " } else { "" };
            let request = match (rpc.name, rpc.entries.entries()) {
                (RpcName::RequestVote, _) => format!("Ask {to} for its vote"),
                (RpcName::AppendEntries, []) => format!("Send {only}a heartbeat to {to}"),
                (RpcName::AppendEntries, sent) => format!("Send {only}{} to {to}", commands(sent)),
            };
            (request + fault(fate), from, fate == Fate::Deliver && entries.is_none())
        }
        WhatIfMove::Deliver { slot, fate } => {
            let held = cluster.held[usize::from(slot)]?;
            (format!("Deliver {}{}", message(&held), fault(fate)), held.from, fate == Fate::Deliver)
        }
        WhatIfMove::Drop { .. } => (format!("Drop {}", message(&trace.rpc?)), trace.rpc?.from, false),
    };
    Some(WhatIfOption { next, label, replica, to: trace.rpc.map(|rpc| rpc.to), plain })
}

const fn fault(fate: Fate) -> &'static str {
    match fate {
        Fate::Deliver => "",
        Fate::DropRequest => ", but drop the request",
        Fate::DropReply => ", but drop the reply",
        Fate::HoldRequest => ", but hold the request",
        Fate::HoldReply => ", but hold the reply",
    }
}
