//! "Hint" and "Show me": a way to lose data from a player's position.

use serde::Serialize;

use crate::scenario::BadInput;

use super::gallery::gallery;
use super::model::moves::{MOST_MOVES, WhatIfFate, WhatIfGame, WhatIfMove};
use super::model::state::Cluster;
use super::replay::options::option;
use super::replay::words::{count, name};
use super::rules::Rules;
use super::search::losses::LossSearch;
use super::search::{DEFAULT_SEED, LOSS_RUNS_PER_SIZE};

const RUNS_FROM_POSITION: usize = 60_000;
/// A hint follows the shortest of this many losses, so that one hint after another gets closer.
const LOSSES_COMPARED: usize = 24;

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfHint {
    pub text: String,
    /// The number of moves to take back first.
    pub undo: usize,
    /// These moves then lose data. Empty if none were found.
    pub moves: Vec<WhatIfMove>,
}

pub fn hint(game: &WhatIfGame) -> Result<WhatIfHint, BadInput> {
    let rules = game.checked_rules()?;
    let start = Cluster::new(game.replicas);
    let position = start.after(&rules, &game.moves);
    let no_hint = |text| Ok(WhatIfHint { text, undo: 0, moves: Vec::new() });
    if position.loss.is_some() {
        return no_hint("This run has already lost data.".into());
    }
    let Some(whole) = losing_run(&rules, game, &position) else {
        return no_hint(format!("The search found no way to lose data with {} replicas.", game.replicas));
    };

    let kept = whole.iter().zip(&game.moves).take_while(|(a, b)| a == b).count();
    let (undo, moves) = (game.moves.len() - kept, whole[kept..].to_vec());
    let mut text = String::new();
    if undo > 0 {
        text +=
            &format!("The search found no way from here, so undo {}. ", count(undo as i32, "move", "moves"));
    }
    if let Some(first) =
        moves.first().and_then(|&next| option(&rules, &start.after(&rules, &whole[..kept]), next))
    {
        if let WhatIfMove::Send { from, .. } = first.next {
            text += &format!("Select {}. ", name(from));
        }
        text +=
            &format!("{}. You can lose data in {}.", first.label, count(moves.len() as i32, "move", "moves"));
    }
    Ok(WhatIfHint { text, undo, moves })
}

/// A whole run that loses data. If possible, it continues the player's moves.
fn losing_run(rules: &Rules, game: &WhatIfGame, position: &Cluster) -> Option<Vec<WhatIfMove>> {
    let prepared = prepared_run(rules, game);
    if prepared.as_ref().is_some_and(|run| run.starts_with(&game.moves)) {
        return prepared;
    }
    let continued =
        shortest_loss(rules, position, RUNS_FROM_POSITION).map(|rest| [&game.moves[..], &rest].concat());
    continued
        .filter(|run| run.len() <= MOST_MOVES)
        .or(prepared)
        .or_else(|| shortest_loss(rules, &Cluster::new(game.replicas), LOSS_RUNS_PER_SIZE))
}

/// The setup and the solution, if the game is one of the essay's challenges.
fn prepared_run(rules: &Rules, game: &WhatIfGame) -> Option<Vec<WhatIfMove>> {
    let change = rules.change();
    let mut challenges = gallery().challenges.into_iter();
    let challenge = challenges.find(|one| {
        one.change == change && one.replicas == game.replicas && game.moves.starts_with(&one.setup)
    })?;
    Some([challenge.setup, challenge.solution].concat())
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
