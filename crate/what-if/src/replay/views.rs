//! A cluster as the page draws it.

use serde::Serialize;

use crate::model::state::{Cluster, Entry, Loss, Rpc, WhatIfRole, WhatIfRpcName};

use super::quorums::WhatIfQuorums;
use super::words::{command, message, name};

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfState {
    pub replicas: Vec<WhatIfReplica>,
    pub held: Vec<WhatIfHeld>,
    pub mechanisms: WhatIfQuorums,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(rename_all = "camelCase")]
pub struct WhatIfReplica {
    pub name: String,
    pub role: WhatIfRole,
    pub up: bool,
    pub term: i32,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub voted_for: Option<usize>,
    pub commit_index: i32,
    pub applied: i32,
    pub log: Vec<WhatIfEntry>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfEntry {
    term: u16,
    text: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfHeld {
    slot: u8,
    message: WhatIfMessage,
}

/// `from` and `to` are the request's, also once there is a reply.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(rename_all = "camelCase")]
pub struct WhatIfMessage {
    from: usize,
    to: usize,
    name: WhatIfRpcName,
    term: i32,
    /// lastLogIndex or prevLogIndex.
    log_index: i32,
    /// lastLogTerm or prevLogTerm.
    log_term: i32,
    entries: Vec<WhatIfEntry>,
    leader_commit: i32,
    /// Present once there is a reply.
    #[serde(skip_serializing_if = "Option::is_none")]
    accepted: Option<bool>,
    text: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfLoss {
    pub index: i32,
    pub first: WhatIfApplied,
    pub second: WhatIfApplied,
    pub text: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfApplied {
    pub replica: usize,
    pub command: String,
}

pub fn entries(entries: &[Entry]) -> Vec<WhatIfEntry> {
    entries.iter().map(|&entry| WhatIfEntry { term: entry.term, text: command(entry) }).collect()
}

impl WhatIfState {
    pub fn new(cluster: &Cluster, mechanisms: WhatIfQuorums) -> Self {
        let replicas = cluster.all().iter().enumerate().map(|(replica, own)| WhatIfReplica {
            name: name(replica),
            role: own.role,
            up: !own.is_down,
            term: own.term,
            voted_for: cluster.vote_of(replica),
            commit_index: own.commit_index,
            applied: own.last_applied,
            log: entries(own.log.entries()),
        });
        let slots = (0..).zip(&cluster.held);
        let held = slots
            .filter_map(|(slot, rpc)| Some(WhatIfHeld { slot, message: WhatIfMessage::new(rpc.as_ref()?) }));
        Self { replicas: replicas.collect(), held: held.collect(), mechanisms }
    }
}

impl WhatIfMessage {
    pub fn new(rpc: &Rpc) -> Self {
        let &Rpc { from, to, name, term, log_index, log_term, leader_commit, .. } = rpc;
        let accepted = rpc.reply.map(|reply| reply.accepted);
        let entries = entries(rpc.entries.entries());
        Self {
            from,
            to,
            name,
            term,
            log_index,
            log_term,
            entries,
            leader_commit,
            accepted,
            text: message(rpc),
        }
    }
}

impl WhatIfLoss {
    pub fn of(cluster: &Cluster) -> Option<Self> {
        let Loss { index, replica, entry } = cluster.loss?;
        let first = WhatIfApplied {
            replica: cluster.applied_by[index as usize - 1].into(),
            command: command(cluster.applied.get(index)?),
        };
        let second = WhatIfApplied { replica, command: command(entry) };
        let other = if first.replica == replica { "after a restart it".into() } else { name(replica) };
        let text = format!(
            "{} applied {} at index {index}, but {other} applied {} there.",
            name(first.replica),
            first.command,
            second.command
        );
        Some(Self { index, first, second, text })
    }
}
