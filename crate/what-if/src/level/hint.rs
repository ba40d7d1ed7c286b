//! A level's hint: the shortest way from the player's position to the goal, or how far to go back.
//!
//! The search is breadth-first, so each hint that a player follows makes the next way one move shorter.

use std::collections::BTreeSet;

use crate::hint::{WhatIfHint, count_moves, instruction};
use crate::json::BadInput;
use crate::model::moves::{MAX_MOVES, WhatIfMove as Move};
use crate::model::state::WhatIfRole as Role;
use crate::rules::Rules;

use super::{Level, Position, WhatIfAttempt};

/// The most positions that a search continues from. Real replicas take longer to copy and to run.
const MODEL_POSITIONS: usize = 20_000;
const SERVICE_POSITIONS: usize = 3_000;

/// A hint searches from this many positions before it returns to the prepared solution.
const SEARCHES: usize = 3;

pub fn level_hint(attempt: &WhatIfAttempt) -> Result<WhatIfHint, BadInput> {
    let level = Level::of(&WhatIfAttempt { is_rule_on: false, ..attempt.clone() })?;
    let played = attempt.moves.len();
    let positions = level.positions(&attempt.moves);
    if level.win(&positions[played]).is_some() {
        return Ok(WhatIfHint { text: "You have reached the goal.".into(), ..WhatIfHint::default() });
    }

    // Keep as many of the player's moves as possible.
    let setup = level.challenge.setup.len();
    let (kept, moves) = (setup + 1..=played)
        .rev()
        .filter(|&kept| level.obstacle(&positions[kept]).is_none())
        .take(SEARCHES)
        .find_map(|kept| Some((kept, level.best_way(&positions[kept], MAX_MOVES - kept)?)))
        .unwrap_or_else(|| (setup, level.challenge.solution.clone()));

    let undo = played - kept;
    let text = if undo == 0 {
        let first = instruction(&level.rules, &positions[played].cluster, moves[0]);
        format!("{first}You can reach the goal in {}.", count_moves(moves.len()))
    } else if level.obstacle(&positions[played]).is_some() {
        format!("Undo {} to try another way.", count_moves(undo))
    } else {
        format!("There is no short way to the goal from here. Undo {}.", count_moves(undo))
    };
    Ok(WhatIfHint { text, undo, moves, stalls: false })
}

impl Level {
    /// The position before the first move, and after each one.
    pub(super) fn positions(&self, moves: &[Move]) -> Vec<Position> {
        let mut position = self.empty_position();
        let mut positions = vec![position.clone()];

        for &next in moves {
            self.play(&mut position, next);
            positions.push(position.clone());
        }
        positions
    }

    /// Of the shortest ways, this prefers one that the rules of later chapters allow too. Otherwise a hint could
    /// suggest a vote that Raft denies, for a reason that the level doesn't mention.
    fn best_way(&self, start: &Position, max_moves: usize) -> Option<Vec<Move>> {
        let shortest = self.shortest_way(start, max_moves)?;
        if self.challenge.untaught.is_empty() {
            return Some(shortest);
        }

        let with_later_rules = Self {
            challenge: self.challenge.clone(),
            rules: Rules::read(&self.challenge.change).ok()?,
            is_rule_on: false,
            all_moves: self.all_moves.clone(),
        };
        let allowed = with_later_rules.shortest_way(start, shortest.len());
        Some(allowed.filter(|way| self.is_won_by(start, way)).unwrap_or(shortest))
    }

    fn is_won_by(&self, start: &Position, way: &[Move]) -> bool {
        let mut position = start.clone();
        way.iter().all(|&next| self.play(&mut position, next)) && self.win(&position).is_some()
    }

    /// It gives up only between two depths. So if it finds a way, it also finds one after that way's first move.
    pub(super) fn shortest_way(&self, start: &Position, max_moves: usize) -> Option<Vec<Move>> {
        let limit = if start.service.is_some() { SERVICE_POSITIONS } else { MODEL_POSITIONS };
        let mut seen = BTreeSet::from([fingerprint(start)]);
        let mut frontier = vec![(start.clone(), Vec::new())];

        for _ in 0..max_moves {
            for (position, way) in std::mem::take(&mut frontier) {
                let mut trial = position.clone();

                for next in self.moves(&position) {
                    if !self.play(&mut trial, next) {
                        continue;
                    }

                    let after = std::mem::replace(&mut trial, position.clone());
                    let longer_way = || [&way[..], &[next]].concat();
                    if self.win(&after).is_some() {
                        return Some(longer_way());
                    }
                    if seen.len() <= limit && seen.insert(fingerprint(&after)) {
                        frontier.push((after, longer_way()));
                    }
                }
            }

            if seen.len() > limit {
                break;
            }
        }
        None
    }
}

/// A hash of everything that decides how far a position is from the goal.
fn fingerprint(Position { cluster, service, has_spread }: &Position) -> u64 {
    let mut hash = 1_u64;
    let mut mix =
        |value: i32| hash = (hash.rotate_left(23) ^ value as u64).wrapping_mul(0x9e37_79b9_7f4a_7c15);

    for replica in cluster.all() {
        mix(replica.role as i32);
        mix(replica.term);
        mix(replica.voted_for);
        mix(replica.commit_index);

        match replica.role {
            Role::Follower => {}
            Role::Candidate => mix(replica.voters.into()),
            Role::Leader => {
                for peer in 0..cluster.size {
                    mix(replica.next_index[peer]);
                    mix(replica.match_index[peer]);
                }
            }
        }
    }

    for log in cluster.all().iter().map(|replica| &replica.log).chain([&cluster.applied]) {
        mix(log.last_index());
        for entry in log.entries() {
            mix(entry.term.into());
            mix(entry.command.into());
        }
    }

    mix(cluster.writes.into());
    mix((*has_spread).into());
    mix(cluster.loss.is_some().into());
    if let Some(service) = service {
        mix(service.clients.latest_confirmed.into());
        mix(service.clients.may_retry().into());
    }
    hash
}
