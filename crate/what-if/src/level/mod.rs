//! The essay's levels. Each has a prepared position, one rule that is off, a goal, and a few kinds of moves.
//!
//! Most levels play on the model of Figure 2. The model has no sessions and no reads, so the levels about those
//! play the same moves on our real Raft (`service`). Both are drawn, described and searched by the same code.

mod clients;
mod goal;
mod hint;
mod loss;
mod near_miss;
mod service;

use playground_raft::raft::Rule;
use serde::Deserialize;

use crate::gallery::{WhatIfChallenge, WhatIfControl, WhatIfGoal, gallery};
use crate::json::BadInput;
use crate::model::handler::Trace;
use crate::model::moves::{MAX_MOVES, WhatIfMove as Move};
use crate::model::state::Cluster;
use crate::replay::level_views::{WhatIfObstacle, WhatIfWin};
use crate::replay::options::option;
use crate::replay::quorums::WhatIfQuorums;
use crate::replay::views::{WhatIfLoss, WhatIfState};
use crate::replay::{WhatIfRun, WhatIfStep};
use crate::rules::Rules;

pub use goal::two_leaders;
pub use hint::level_hint;
use service::Service;

/// A player's moves in a level.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(rename_all = "camelCase")]
pub struct WhatIfAttempt {
    /// The ID of one of the gallery's challenges.
    pub level: String,
    /// These begin with the level's setup.
    pub moves: Vec<Move>,
    pub is_rule_on: bool,
}

/// Replays an attempt, and says whether it has won, come close, or reached a dead end.
pub fn play_level(attempt: &WhatIfAttempt) -> Result<WhatIfRun, BadInput> {
    let level = Level::of(attempt)?;
    let mut position = level.empty_position();
    let mut quorums = WhatIfQuorums::default();
    let start = WhatIfState::new(&position.cluster, quorums.clone());

    let mut steps = Vec::new();
    let mut near_miss = None;
    for (nth, &played) in (0..).zip(&attempt.moves) {
        let before = position.cluster;
        let trace = level.trace(&position, played);
        let is_possible = level.play(&mut position, played);
        quorums.update(&level.rules, &position.cluster, &trace);

        let mut step = WhatIfStep::new(nth, played, (&before, &position.cluster), &trace, &quorums);
        if let Some(service) = &position.service {
            service.add_to(&mut step, is_possible);
        }
        steps.push(step);

        let is_own_move = is_possible && steps.len() > level.challenge.setup.len();
        near_miss = level.challenge.target.near_miss(&before, played, &position).filter(|_| is_own_move);
    }

    let win = level.win(&position);
    let mut options = Vec::new();
    if win.is_none() && attempt.moves.len() < MAX_MOVES {
        let moves = level.moves(&position);
        options.extend(moves.filter_map(|next| option(&level.rules, &position.cluster, next)));
    }

    let dead_end = if win.is_none() { level.obstacle(&position) } else { None };
    let near_miss = near_miss.filter(|_| win.is_none() && dead_end.is_none());
    Ok(WhatIfRun { start, steps, options, loss: WhatIfLoss::of(&position.cluster), win, dead_end, near_miss })
}

#[derive(Clone)]
struct Position {
    /// The model's cluster. With a `service`, it is only a copy of the real replicas' state.
    cluster: Cluster,
    service: Option<Box<Service>>,
    /// The goal's write has been on a majority, although the goal forbids that.
    has_spread: bool,
}

struct Level {
    challenge: WhatIfChallenge,
    rules: Rules,
    is_rule_on: bool,
    /// Every move of the kinds that the level offers.
    all_moves: Vec<Move>,
}

impl Level {
    fn of(attempt: &WhatIfAttempt) -> Result<Self, BadInput> {
        let Some(challenge) = gallery().challenges.into_iter().find(|one| one.id == attempt.level) else {
            return Err(BadInput::new("level".into(), "there is no such level".into()));
        };

        let all_moves = all_moves(&challenge);
        let own_moves = attempt.moves.strip_prefix(&challenge.setup[..]);
        if !own_moves.is_some_and(|moves| moves.iter().all(|one| all_moves.contains(one))) {
            return Err(BadInput::new("moves".into(), "these moves are not from this level".into()));
        }
        if attempt.moves.len() > MAX_MOVES {
            return Err(BadInput::new("moves".into(), format!("a run can have at most {MAX_MOVES} moves")));
        }

        let mut rules = Rules::read(if attempt.is_rule_on { "" } else { &challenge.change })?;
        for rule in &challenge.untaught {
            let (line, expression) = rule.earlier_form();
            rules.set_baseline(line, expression);
        }
        Ok(Self { challenge, rules, is_rule_on: attempt.is_rule_on, all_moves })
    }

    /// The position before the setup.
    fn empty_position(&self) -> Position {
        let size = self.challenge.replicas;
        let real_rule = match self.challenge.target {
            WhatIfGoal::Loss(_) | WhatIfGoal::TwoLeaders => None,
            WhatIfGoal::RepeatedWrite => Some(Rule::ApplyOnce),
            WhatIfGoal::StaleRead => Some(Rule::ReadAfterConfirmation),
        };

        let service = real_rule.map(|rule| Box::new(Service::new(size, rule, self.is_rule_on)));
        Position { cluster: Cluster::new(size), service, has_spread: false }
    }

    /// The moves to try. Some of them may be impossible in their replica's role.
    fn moves(&self, position: &Position) -> impl Iterator<Item = Move> {
        let may_retry = position.service.as_ref().is_some_and(|service| service.clients.may_retry());
        self.all_moves.iter().copied().filter(move |next| may_retry || !matches!(next, Move::Retry { .. }))
    }

    /// Returns whether the move was possible. An impossible move changes nothing.
    fn play(&self, position: &mut Position, next: Move) -> bool {
        if position.cluster.play(&self.rules, next).is_err() {
            return false;
        }

        // The model has only said that the move is possible. The real replicas decide what happens.
        if let Some(service) = &mut position.service {
            service.play(next);
            position.cluster = service.as_cluster();
        }
        if let WhatIfGoal::Loss(goal) = &self.challenge.target {
            position.has_spread |= goal.has_spread(&position.cluster);
        }
        true
    }

    /// The reasons for a move's caption. The model also gives those for real replicas, which decide as it does.
    fn trace(&self, position: &Position, next: Move) -> Trace {
        let mut copy = position.cluster;
        copy.trace(&self.rules, next)
    }

    fn win(&self, position: &Position) -> Option<WhatIfWin> {
        self.challenge.target.win(position)
    }

    fn obstacle(&self, position: &Position) -> Option<WhatIfObstacle> {
        self.challenge.target.obstacle(&self.rules, position)
    }
}

fn all_moves(challenge: &WhatIfChallenge) -> Vec<Move> {
    let mut moves = Vec::new();

    for replica in 0..challenge.replicas {
        moves.push(Move::Timeout { replica });
        moves.extend(challenge.controls.iter().map(|control| match control {
            WhatIfControl::Write => Move::Write { replica },
            WhatIfControl::Restart => Move::Restart { replica },
            WhatIfControl::Retry => Move::Retry { replica },
            WhatIfControl::Read => Move::Read { replica },
        }));

        let peers = (0..challenge.replicas).filter(|&to| to != replica);
        moves.extend(peers.map(|to| Move::send(replica, to)));
    }
    moves
}

#[cfg(test)]
mod tests;
