//! "Hint" and "Show me": in a free game, a way from a player's position to any loss, or to a stall.

use serde::Serialize;

use crate::json::BadInput;

use super::model::moves::{MAX_MOVES, WhatIfFate, WhatIfGame, WhatIfMove};
use super::model::state::Cluster;
use super::replay::options::option;
use super::replay::words::{count, name};
use super::rules::Rules;
use super::search::losses::LossSearch;
use super::search::one_size::{LOSS_RUNS_PER_SIZE, SizeSearch};
use super::search::{DEFAULT_SEED, WhatIfVerdict};

const RUNS_FROM_POSITION: usize = 60_000;
/// A hint follows the shortest of this many losses, so that one hint after another gets closer.
const LOSSES_COMPARED: usize = 24;
const STALL_SLICES: usize = 100;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfHint {
    pub text: String,
    /// The number of moves to take back first.
    pub undo: usize,
    /// These moves then reach the goal. Empty if none were found, or none are needed.
    pub moves: Vec<WhatIfMove>,
    /// The moves get the cluster stuck, and lose no data.
    pub stalls: bool,
}

pub fn hint(game: &WhatIfGame) -> Result<WhatIfHint, BadInput> {
    Ok(Hinter { rules: game.checked_rules()?, game }.hint())
}

/// How to make a move. Another sentence can follow it directly.
pub fn instruction(rules: &Rules, cluster: &Cluster, next: WhatIfMove) -> String {
    let Some(option) = option(rules, cluster, next) else { return String::new() };

    match next {
        WhatIfMove::Send { from, .. } => format!("Select {}. {}. ", name(from), option.label),
        _ => format!("{}. ", option.label),
    }
}

fn remark(text: &str) -> WhatIfHint {
    WhatIfHint { text: text.into(), ..WhatIfHint::default() }
}

pub fn count_moves(number: usize) -> String {
    count(number as i32, "move", "moves")
}

struct Hinter<'a> {
    rules: Rules,
    game: &'a WhatIfGame,
}

impl Hinter<'_> {
    fn hint(&self) -> WhatIfHint {
        let played = self.game.moves.len();
        if self.position(played).loss.is_some() {
            return remark("This run has already lost data.");
        }

        let continued = self.losing_run(played, RUNS_FROM_POSITION);
        if let Some(whole) = continued.or_else(|| self.losing_run(0, LOSS_RUNS_PER_SIZE)) {
            let mut hint = self.follow(&whole);
            hint.text += &format!("You can lose data in {}.", count_moves(hint.moves.len()));
            return hint;
        }

        let Some(whole) = self.stalling_run() else {
            let size = self.game.replicas;
            return remark(&format!(
                "The search found no way to lose data or get stuck with {size} replicas."
            ));
        };
        let mut hint = WhatIfHint { stalls: true, ..self.follow(&whole) };
        if hint.moves.is_empty() {
            hint.text += "Now press “Is it stuck?”";
        } else {
            hint.text += &format!("You can get the cluster stuck in {}.", count_moves(hint.moves.len()));
        }
        hint
    }

    /// The cluster after the player's first `prefix_length` moves.
    fn position(&self, prefix_length: usize) -> Cluster {
        Cluster::new(self.game.replicas).after(&self.rules, &self.game.moves[..prefix_length])
    }

    /// How to get from the player's moves to `whole`. The caller adds the last sentence.
    fn follow(&self, whole: &[WhatIfMove]) -> WhatIfHint {
        let prefix_length = whole.iter().zip(&self.game.moves).take_while(|(a, b)| a == b).count();
        let undo = self.game.moves.len() - prefix_length;

        let mut text = String::new();
        if undo > 0 {
            text += &format!("The search found no way from here, so undo {}. ", count_moves(undo));
        }
        if let Some(&next) = whole.get(prefix_length) {
            text += &instruction(&self.rules, &self.position(prefix_length), next);
        }
        WhatIfHint { text, undo, moves: whole[prefix_length..].to_vec(), ..WhatIfHint::default() }
    }

    /// A whole run that starts with the player's first `prefix_length` moves.
    fn losing_run(&self, prefix_length: usize, runs: usize) -> Option<Vec<WhatIfMove>> {
        let position = self.position(prefix_length);
        if position.loss.is_some() {
            return None;
        }

        let rest = shortest_loss(&self.rules, &position, runs)?;
        (prefix_length + rest.len() <= MAX_MOVES).then(|| [&self.game.moves[..prefix_length], &rest].concat())
    }

    /// A whole run that gets stuck. If possible, it only adds crashes to the player's moves.
    fn stalling_run(&self) -> Option<Vec<WhatIfMove>> {
        let size = self.game.replicas;
        let stalls = |moves: &[WhatIfMove]| {
            let verdict = WhatIfVerdict::of_run(&self.rules, size, moves);
            moves.len() <= MAX_MOVES && matches!(verdict, WhatIfVerdict::Stalls | WhatIfVerdict::Fragile)
        };

        let crash = |replica| WhatIfMove::Crash { replica };
        let singles = (0..size).map(|one| vec![crash(one)]);
        let pairs = (0..size).flat_map(|one| (0..one).map(move |other| vec![crash(other), crash(one)]));
        for crashes in std::iter::once(Vec::new()).chain(singles).chain(pairs) {
            let whole = [&self.game.moves[..], &crashes].concat();
            if stalls(&whole) {
                return Some(whole);
            }
        }

        let mut search = SizeSearch::new(size, DEFAULT_SEED, 1);
        let found = (0..STALL_SLICES).find_map(|_| {
            search.look_for_stalls(&self.rules);
            search.worst.take()
        })?;
        let whole = with_first_free_slots(&Cluster::new(size), found.moves);
        let needed = (0..=whole.len()).find(|&length| stalls(&whole[..length]))?;
        Some(whole[..needed].to_vec())
    }
}

fn shortest_loss(rules: &Rules, start: &Cluster, runs: usize) -> Option<Vec<WhatIfMove>> {
    let mut search = LossSearch::new(start, DEFAULT_SEED);
    let losses = std::iter::from_fn(|| search.advance(rules, runs - search.runs));
    // The options offer a partial batch only without another fault.
    let is_unlisted = |next: &WhatIfMove| matches!(next, WhatIfMove::Send { entries: Some(_), fate, .. } if *fate != WhatIfFate::Deliver);
    let runs = losses.take(LOSSES_COMPARED).map(|moves| with_first_free_slots(start, moves));
    runs.min_by_key(|moves| (moves.iter().any(is_unlisted), moves.len()))
}

/// The search holds a message in any slot, but a player can only use the first free one.
fn with_first_free_slots(start: &Cluster, moves: Vec<WhatIfMove>) -> Vec<WhatIfMove> {
    // For each of the player's slots, the search's slot with the same message.
    let mut slots: Vec<Option<u8>> = (0..).zip(start.held).map(|(slot, rpc)| rpc.map(|_| slot)).collect();
    let find = |slots: &[Option<u8>], wanted| slots.iter().position(|&one| one == wanted).map(|at| at as u8);
    let mut playable = Vec::new();
    for mut next in moves {
        match &mut next {
            WhatIfMove::Send { slot: Some(slot), .. } => {
                if let Some(replaced) = find(&slots, Some(*slot)) {
                    slots[usize::from(replaced)] = None;
                    playable.push(WhatIfMove::Drop { slot: replaced });
                }
                let free = find(&slots, None).expect("each of the search's slots takes at most one");
                slots[usize::from(free)] = Some(std::mem::replace(slot, free));
            }
            WhatIfMove::Deliver { slot, .. } => *slot = find(&slots, Some(*slot)).unwrap_or(*slot),
            _ => {}
        }
        playable.push(next);
    }
    playable
}
