//! Random moves.
//!
//! Uniformly random moves rarely elect anyone. So a run consists of turns, in which one replica
//! campaigns, writes and replicates within a random group, as if the others were partitioned away.

use oorandom::Rand32;

use crate::model::moves::{WhatIfFate as Fate, WhatIfMove as Move};
use crate::model::state::{Cluster, SLOTS, WhatIfRole as Role};
use crate::rules::Rules;

/// A search grows logs by at most this many entries.
pub const MAX_NEW_ENTRIES: i32 = 6;

pub struct Random(Rand32);

impl Random {
    pub fn new(seed: u64, stream: usize) -> Self {
        Self(Rand32::new_inc(seed, stream as u64))
    }

    #[inline]
    pub fn below(&mut self, end: usize) -> usize {
        ((u64::from(self.0.rand_u32()) * end as u64) >> 32) as usize
    }

    #[inline]
    pub fn percent(&mut self, chance: usize) -> bool {
        chance > 0 && self.below(100) < chance
    }

    fn slot(&mut self) -> u8 {
        self.below(SLOTS.into()) as u8
    }
}

/// Chances in percent. Each run draws its own, and leaves some faults out altogether (swarm testing).
struct Faults {
    restart: usize,
    drop: usize,
    hold: usize,
    partial_batch: usize,
    early_end: usize,
}

/// Moves, and the cluster that they lead to.
#[derive(Clone)]
pub struct Walk {
    pub cluster: Cluster,
    pub moves: Vec<Move>,
    longest_log: i32,
}

impl Walk {
    pub fn new(cluster: &Cluster) -> Self {
        Self { cluster: *cluster, moves: Vec::new(), longest_log: cluster.longest_log() + MAX_NEW_ENTRIES }
    }

    /// Copies a walk from the same start, and reuses the allocation.
    pub fn copy_from(&mut self, other: &Self) {
        self.cluster = other.cluster;
        self.moves.clone_from(&other.moves);
    }

    /// Returns whether the move was possible.
    pub fn play(&mut self, rules: &Rules, next: Move) -> bool {
        let is_possible = self.cluster.play(rules, next).is_ok();
        if is_possible {
            self.moves.push(next);
        }
        is_possible
    }

    pub fn extend(&mut self, rules: &Rules, random: &mut Random, turns: usize) {
        let mut chance = || [0, 0, 10, 35][random.below(4)];
        let faults = Faults {
            restart: chance(),
            drop: chance(),
            hold: chance(),
            partial_batch: chance(),
            early_end: 10 + chance(),
        };
        for _ in 0..turns {
            self.turn(rules, random, &faults);
        }
    }

    fn turn(&mut self, rules: &Rules, random: &mut Random, faults: &Faults) {
        let size = self.cluster.size;
        let from = random.below(size);
        let mut peers = [0, 1, 2, 3, 4];
        peers.swap(from, size - 1);
        for nth in 1..size - 1 {
            peers.swap(nth, random.below(nth + 1));
        }
        // A bare majority leaves the most replicas behind.
        let group = &peers[..if random.percent(70) { size / 2 } else { random.below(size) }];

        for _ in 0..1 + random.below(5) {
            if random.percent(faults.restart) {
                self.play(rules, Move::Restart { replica: random.below(size) });
            }
            match self.cluster.replicas[from].role {
                Role::Leader => {
                    while random.percent(50)
                        && self.cluster.replicas[from].log.last_index() < self.longest_log
                    {
                        self.play(rules, Move::Write { replica: from });
                    }
                }
                Role::Candidate if random.percent(50) => {}
                _ => _ = self.play(rules, Move::Timeout { replica: from }),
            }
            if random.percent(faults.hold) {
                self.play(rules, Move::Deliver { slot: random.slot(), fate: Fate::Deliver });
            }
            self.deliver_outdated(rules, random, from);
            if random.percent(faults.early_end) {
                break;
            }
            for &to in group {
                self.play(rules, random_rpc(random, faults, from, to));
            }
        }
    }

    /// A late message matters most when its sender campaigns or leads again in a later term.
    fn deliver_outdated(&mut self, rules: &Rules, random: &mut Random, sender: usize) {
        for slot in 0..SLOTS {
            if let Some(rpc) = &self.cluster.held[usize::from(slot)]
                && rpc.from == sender
                && rpc.term < self.cluster.replicas[sender].term
                && random.percent(25)
            {
                self.play(rules, Move::Deliver { slot, fate: Fate::Deliver });
            }
        }
    }
}

fn random_rpc(random: &mut Random, faults: &Faults, from: usize, to: usize) -> Move {
    let fate = if random.percent(faults.hold) {
        [Fate::HoldRequest, Fate::HoldReply][random.below(2)]
    } else if random.percent(faults.drop) {
        Fate::DropReply
    } else {
        Fate::Deliver
    };
    let entries = random.percent(faults.partial_batch).then(|| random.below(3) as u8);
    Move::Send { from, to, fate, entries, slot: fate.holds().then(|| random.slot()) }
}
