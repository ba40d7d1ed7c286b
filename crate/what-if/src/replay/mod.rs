//! Replays a game for people: states, captions, differences from Raft, and the next moves.

mod captions;
pub mod differences;
pub mod grounds;
pub mod level_views;
pub mod options;
pub mod quorums;
pub mod views;
pub mod words;

use serde::Serialize;

use crate::json::BadInput;

use super::model::handler::Trace;
use super::model::moves::{MAX_MOVES, WhatIfGame, WhatIfMove};
use super::model::state::Cluster;
use super::rules::Rules;

use differences::WhatIfDifference;
use grounds::WhatIfGround;
use level_views::{WhatIfClients, WhatIfNearMiss, WhatIfObstacle, WhatIfWin};
use options::WhatIfOption;
use quorums::{WhatIfQuorums, WhatIfReason};
use views::{WhatIfLoss, WhatIfMessage, WhatIfState};

/// The microseconds that a step takes in a playback.
pub const STEP_TIME: u32 = 200_000;

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfRun {
    pub start: WhatIfState,
    /// One for each move.
    pub steps: Vec<WhatIfStep>,
    /// The legal moves at the end.
    pub options: Vec<WhatIfOption>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub loss: Option<WhatIfLoss>,
    /// Only a level can be won, or reach a dead end.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub win: Option<WhatIfWin>,
    #[serde(rename = "deadEnd", skip_serializing_if = "Option::is_none")]
    pub dead_end: Option<WhatIfObstacle>,
    /// Why the last move did not win, if it may look like a win.
    #[serde(rename = "nearMiss", skip_serializing_if = "Option::is_none")]
    pub near_miss: Option<WhatIfNearMiss>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfStep {
    #[serde(rename = "move")]
    pub played: WhatIfMove,
    /// When the step begins in the playback, in microseconds.
    pub at: u32,
    pub caption: String,
    /// The move is impossible under these rules, and the caption says why.
    pub skipped: bool,
    pub differences: Vec<WhatIfDifference>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub message: Option<WhatIfMessage>,
    /// Why the receiver denied or rejected the request, if it did so in this step.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub refusal: Option<WhatIfReason>,
    /// The reasons for that refusal, or for a granted vote.
    pub grounds: Vec<WhatIfGround>,
    /// The state after the move.
    pub state: WhatIfState,
    /// Only in a level that runs our real Raft.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub clients: Option<WhatIfClients>,
}

impl WhatIfStep {
    pub fn new(
        nth: u32,
        played: WhatIfMove,
        (before, after): (&Cluster, &Cluster),
        trace: &Trace,
        quorums: &WhatIfQuorums,
    ) -> Self {
        Self {
            played,
            at: STEP_TIME / 4 + nth * STEP_TIME,
            caption: captions::caption(played, before, after, trace),
            skipped: trace.impossible.is_some(),
            differences: differences::differences(trace),
            message: trace.rpc.as_ref().map(WhatIfMessage::new),
            refusal: trace.refusal().map(WhatIfReason::of),
            grounds: grounds::grounds(trace).into_iter().map(|(ground, _)| ground).collect(),
            state: WhatIfState::new(after, quorums.clone()),
            clients: None,
        }
    }
}

pub fn play(game: &WhatIfGame) -> Result<WhatIfRun, BadInput> {
    Ok(replay(&game.checked_rules()?, game.replicas, &game.moves))
}

pub fn replay(rules: &Rules, size: usize, moves: &[WhatIfMove]) -> WhatIfRun {
    let mut cluster = Cluster::new(size);
    let mut quorums = WhatIfQuorums::default();
    let start = WhatIfState::new(&cluster, quorums.clone());
    let mut steps = Vec::new();
    for (nth, &played) in (0..).zip(moves) {
        let before = cluster;
        let trace = cluster.trace(rules, played);
        quorums.update(rules, &cluster, &trace);
        steps.push(WhatIfStep::new(nth, played, (&before, &cluster), &trace, &quorums));
    }
    let options = if moves.len() < MAX_MOVES { options::options(rules, &cluster) } else { Vec::new() };
    WhatIfRun {
        start,
        steps,
        options,
        loss: WhatIfLoss::of(&cluster),
        win: None,
        dead_end: None,
        near_miss: None,
    }
}
