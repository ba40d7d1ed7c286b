//! Carries a loss over to a larger cluster, where random runs would need much more luck to find it.

use crate::model::moves::WhatIfMove as Move;
use crate::model::state::{Cluster, SLOTS};
use crate::rules::Rules;

use super::walk::Random;

const ATTEMPTS: usize = 4_000;

/// Repeats `moves`, from a cluster of `smaller` replicas, and gives the added replicas some of the same
/// RPCs and restarts. Returns the first such run that loses data.
pub fn enlarge(rules: &Rules, moves: &[Move], smaller: usize, size: usize) -> Option<Vec<Move>> {
    let mut random = Random::new(0, size);
    let mut attempts = (0..ATTEMPTS).map(|_| attempt(&mut random, moves, smaller, size));
    attempts.find(|moves| Cluster::new(size).after(rules, moves).loss.is_some())
}

fn attempt(random: &mut Random, moves: &[Move], smaller: usize, size: usize) -> Vec<Move> {
    // Each added replica mostly goes along with one of the others, or else with all of them.
    let partners: Vec<usize> = (smaller..size).map(|_| random.below(smaller + 1)).collect();
    let deviation = [0, 10, 25][random.below(3)];

    let mut enlarged = Vec::new();
    for &next in moves {
        for (added, &partner) in (smaller..).zip(&partners) {
            let mut copy = next;
            let involves_partner =
                partner == smaller || copy.replicas_mut().iter().any(|one| **one == partner);
            let other_slot = |slot: u8| (slot + 1 + (added - smaller) as u8) % SLOTS;
            match &mut copy {
                Move::Deliver { slot, .. } => *slot = other_slot(*slot),
                _ if involves_partner == random.percent(deviation) => continue,
                Move::Restart { replica } => *replica = added,
                Move::Send { to, slot, .. } => {
                    *to = added;
                    *slot = slot.map(other_slot);
                }
                _ => continue,
            }
            enlarged.push(copy);

            // The added replica may lag behind, and need a second request.
            if random.percent(deviation) {
                enlarged.push(copy);
            }
        }
        enlarged.push(next);
    }
    enlarged
}
