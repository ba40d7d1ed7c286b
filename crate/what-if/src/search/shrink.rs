//! Makes a failing run short and plain. The result is not always the shortest one.

use crate::model::moves::{WhatIfFate as Fate, WhatIfMove as Move};

/// Trying all pairs takes cubic time, so it waits until a run is this short.
const LONGEST_FOR_PAIRS: usize = 48;

pub fn shrink(mut moves: Vec<Move>, fails: &dyn Fn(&[Move]) -> bool) -> Vec<Move> {
    loop {
        let before = moves.clone();
        remove_ranges(&mut moves, fails);
        remove_faults(&mut moves, fails);
        if moves == before && !remove_pair(&mut moves, fails) {
            return moves;
        }
    }
}

fn remove_ranges(moves: &mut Vec<Move>, fails: &dyn Fn(&[Move]) -> bool) {
    for length in [32, 16, 8, 6, 5, 4, 3, 2, 1] {
        let mut start = 0;
        while start + length <= moves.len() {
            let shorter = [&moves[..start], &moves[start + length..]].concat();
            if fails(&shorter) {
                *moves = shorter;
            } else {
                start += 1;
            }
        }
    }
}

/// Some moves can only go together, such as two timeouts that keep two terms in order.
fn remove_pair(moves: &mut Vec<Move>, fails: &dyn Fn(&[Move]) -> bool) -> bool {
    if moves.len() > LONGEST_FOR_PAIRS {
        return false;
    }
    for first in 0..moves.len() {
        for second in first + 2..moves.len() {
            let shorter = [&moves[..first], &moves[first + 1..second], &moves[second + 1..]].concat();
            if fails(&shorter) {
                *moves = shorter;
                return true;
            }
        }
    }
    false
}

fn remove_faults(moves: &mut [Move], fails: &dyn Fn(&[Move]) -> bool) {
    for nth in 0..moves.len() {
        let original = moves[nth];
        let Move::Send { from, to, fate, entries, slot } = original else { continue };
        let mut plainer = vec![
            Move::Send { from, to, fate, entries: None, slot },
            Move::Send { from, to, fate: Fate::Deliver, entries, slot: None },
        ];
        if fate.holds() {
            plainer.push(Move::Send { from, to, fate: Fate::DropReply, entries, slot: None });
        }
        for replacement in plainer {
            moves[nth] = replacement;
            if replacement != original && fails(moves) {
                break;
            }
            moves[nth] = original;
        }
    }
}

/// Numbers the replicas in order of appearance, unless the failure depends on their numbers.
pub fn renumber(moves: Vec<Move>, fails: &dyn Fn(&[Move]) -> bool) -> Vec<Move> {
    let mut seen = Vec::new();
    let mut renumbered = moves.clone();
    for replica in renumbered.iter_mut().flat_map(Move::replicas_mut) {
        *replica = seen.iter().position(|known| known == replica).unwrap_or_else(|| {
            seen.push(*replica);
            seen.len() - 1
        });
    }
    if fails(&renumbered) { renumbered } else { moves }
}
