//! A short random run of unchanged Raft, which ends at the first message that makes a case.
//!
//! Like `search/walk.rs`, it consists of turns, in which one replica campaigns, writes and replicates within a
//! random group. It shares no code with that file, because the search may change. Both versions of the generator
//! use this walk, so what it does with a seed must never change.

use std::ops::ControlFlow::{self, Break, Continue};

use oorandom::Rand32;

use crate::model::moves::{WhatIfFate as Fate, WhatIfMove as Move};
use crate::model::state::{Cluster, Replica, Rpc, SLOTS, WhatIfRole as Role};
use crate::rules::Rules;

use super::case::{Case, Origin};
use super::idea::Idea;

/// These keep a case small enough to read.
const LONGEST_LOG: i32 = 5;
const HIGHEST_TERM: i32 = 8;

/// More would not fit on a phone.
const MAX_CARRIED: i32 = 3;

const MAX_TURNS: u32 = 7;

/// A seed's remainder chooses the cluster's size and the form of the case. All attempts keep that remainder, or the
/// forms that are easiest to find would crowd out the others.
pub const FORMS: u32 = 8;

/// Two seeds can give the same case. After this many seeds, an assignment accepts a repeated one.
const MAX_SKIPPED: usize = 30;

/// Chances in percent.
#[derive(Clone, Copy)]
pub struct Chances {
    /// The network holds a request or a reply.
    pub hold: u32,
    /// A leader sends only some of the entries that a follower lacks.
    pub partial_batch: u32,
    /// A rejection arrives twice, so the leader backs up further than it must.
    pub duplicate: u32,
    /// A leader is cut off just after it has stored its writes.
    pub cut_off: u32,
    /// A replica restarts after its turn.
    pub restart: u32,
    /// A second replica times out along with the candidate.
    pub rival: u32,
    /// After its first round, a leader reaches all replicas.
    pub heal: u32,
    /// A follower's reply is lost, so the leader sends the same entries again.
    pub lost_reply: u32,
}

impl Chances {
    pub const USUAL: Self = Self {
        hold: 0,
        partial_batch: 20,
        duplicate: 0,
        cut_off: 40,
        restart: 70,
        rival: 0,
        heal: 40,
        lost_reply: 0,
    };
}

/// The case that a walk looks for.
pub struct Search<'a> {
    pub idea: Idea,
    pub origin: Origin,
    pub chapter: u8,
    pub size: usize,
    pub chances: Chances,
    pub is_about_reply: bool,
    /// A quick test of a message and its receiver.
    pub fits: &'a dyn Fn(&Replica, &Rpc) -> bool,
    /// A slow test of the whole case.
    pub accepts: &'a dyn Fn(&Case) -> bool,
}

struct Walk<'a> {
    raft: &'a Rules,
    search: &'a Search<'a>,
    random: Rand32,
    cluster: Cluster,
    moves: Vec<Move>,
    /// The first turns only vary the terms and logs.
    is_looking: bool,
}

/// `Break` ends the walk with its case.
type Flow = ControlFlow<Box<Case>>;

impl Search<'_> {
    pub fn walk(&self, raft: &Rules, seed: u32) -> Option<Case> {
        let mut walk = Walk {
            raft,
            search: self,
            random: Rand32::new(seed.into()),
            cluster: Cluster::new(self.size),
            moves: Vec::new(),
            is_looking: false,
        };

        let first_to_look = walk.below(4) as u32;
        for turn in 0..MAX_TURNS {
            walk.is_looking = turn >= first_to_look;
            if let Break(case) = walk.turn() {
                return Some(*case);
            }
        }
        None
    }
}

/// The generator from Numerical Recipes. It visits every seed with the same remainder.
pub const fn next_seed(seed: u32) -> u32 {
    let next = (seed / FORMS).wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
    next.wrapping_mul(FORMS) + seed % FORMS
}

/// Adds a case that differs from the others, at a random place.
pub fn insert_new_case(cases: &mut Vec<Case>, random: &mut Rand32, find: &dyn Fn(u32) -> Case) {
    let mut case = find(random.rand_u32());
    for _ in 0..MAX_SKIPPED {
        let view = case.view();
        if cases.iter().all(|other| other.view() != view) {
            break;
        }
        case = find(random.rand_u32());
    }

    let place = random.rand_range(0..cases.len() as u32 + 1);
    cases.insert(place as usize, case);
}

impl Walk<'_> {
    fn below(&mut self, end: usize) -> usize {
        ((u64::from(self.random.rand_u32()) * end as u64) >> 32) as usize
    }

    fn percent(&mut self, chance: u32) -> bool {
        self.below(100) < chance as usize
    }

    fn role(&self, replica: usize) -> Role {
        self.cluster.replicas[replica].role
    }

    fn play(&mut self, next: Move) {
        if self.cluster.play(self.raft, next).is_ok() {
            self.moves.push(next);
        }
    }

    fn turn(&mut self) -> Flow {
        let size = self.cluster.size;
        let from = self.below(size);
        let mut peers = [0, 1, 2, 3, 4];
        peers.swap(from, size - 1);
        for nth in 1..size - 1 {
            peers.swap(nth, self.below(nth + 1));
        }
        // A bare majority leaves the most replicas behind.
        let group = &peers[..if self.percent(70) { size / 2 } else { size - 1 }];

        let outsider = peers[size - 2];
        if self.percent(self.search.chances.rival) && self.cluster.replicas[outsider].term < HIGHEST_TERM {
            self.play(Move::Timeout { replica: outsider });
        }

        // A replica that has missed a term loses its first election, and learns the term from that.
        for _ in 0..2 {
            if self.role(from) != Role::Leader && self.cluster.replicas[from].term < HIGHEST_TERM {
                self.campaign(from, group)?;
            }
        }
        for round in 0..1 + self.below(3) {
            if self.role(from) != Role::Leader {
                break;
            }
            self.write(from);
            self.look_at_held()?;
            if self.percent(self.search.chances.cut_off) {
                break;
            }
            let has_healed = round > 0 && self.percent(self.search.chances.heal);
            for &to in if has_healed { &peers[..size - 1] } else { group } {
                self.replicate(from, to)?;
            }
        }

        if self.percent(self.search.chances.restart) {
            self.play(Move::Restart { replica: from });
        }
        Continue(())
    }

    fn campaign(&mut self, from: usize, group: &[usize]) -> Flow {
        self.play(Move::Timeout { replica: from });
        self.look_at_held()?;
        for &to in group {
            if self.role(from) == Role::Candidate {
                self.send(from, to, None)?;
            }
        }
        Continue(())
    }

    fn write(&mut self, leader: usize) {
        let count = if self.search.idea.has_logs() { [0, 1, 1, 1, 2, 2][self.below(6)] } else { 0 };
        for _ in 0..count {
            if self.cluster.replicas[leader].log.last_index() < LONGEST_LOG {
                self.play(Move::Write { replica: leader });
            }
        }
    }

    /// Sends again for as long as the leader backs up.
    fn replicate(&mut self, from: usize, to: usize) -> Flow {
        while self.role(from) == Role::Leader {
            let next_index = self.cluster.replicas[from].next_index[to];
            let entries =
                self.percent(self.search.chances.partial_batch).then(|| [0, 1, 1, 2][self.below(4)]);
            self.send(from, to, entries)?;
            if self.cluster.replicas[from].next_index[to] >= next_index {
                break;
            }
        }
        Continue(())
    }

    fn send(&mut self, from: usize, to: usize, entries: Option<u8>) -> Flow {
        let slot = self.below(SLOTS.into()) as u8;
        let held = |fate| Move::Send { from, to, fate, entries, slot: Some(slot) };
        let deliver = Move::Deliver { slot, fate: Fate::Deliver };

        // The message itself may be the case.
        let stop = if self.search.is_about_reply { Fate::HoldReply } else { Fate::HoldRequest };
        if self.is_looking {
            let mut cluster = self.cluster;
            if cluster.play(self.raft, held(stop)).is_ok() {
                self.look(&cluster, slot, Some(held(stop)))?;
            }
        }

        if self.percent(self.search.chances.hold) {
            // A request that was delivered can arrive again, as a duplicate.
            self.play(held(stop));
            if self.percent(40) {
                self.play(deliver);
            }
        } else if self.role(from) == Role::Leader && self.percent(self.search.chances.duplicate) {
            self.play(held(Fate::HoldReply));
            self.play(deliver);
            if self.cluster.held[usize::from(slot)].is_some_and(|rpc| !rpc.is_accepted()) {
                self.play(deliver);
            }
        } else {
            // Version 1 loses no reply, and must not draw a number here.
            let chance = self.search.chances.lost_reply;
            let is_lost = chance > 0 && self.role(from) == Role::Leader && self.percent(chance);
            let fate = if is_lost { Fate::DropReply } else { Fate::Deliver };
            self.play(Move::Send { from, to, fate, entries, slot: None });
        }
        self.look_at_held()
    }

    fn look_at_held(&self) -> Flow {
        if self.is_looking {
            for slot in 0..SLOTS {
                self.look(&self.cluster, slot, None)?;
            }
        }
        Continue(())
    }

    /// `cluster` is the walk's, after `last_move` if there is one.
    fn look(&self, cluster: &Cluster, slot: u8, last_move: Option<Move>) -> Flow {
        let Some(rpc) = &cluster.held[usize::from(slot)] else { return Continue(()) };
        let own = &cluster.replicas[rpc.receiver()];
        if rpc.entries.last_index() > MAX_CARRIED || !(self.search.fits)(own, rpc) {
            return Continue(());
        }

        let Search { idea, origin, chapter, .. } = *self.search;
        let history = self.moves.iter().copied().chain(last_move).collect();
        let chapter = chapter.max(idea.chapter());
        let case = Case { idea, origin, chapter, history, cluster: *cluster, slot, rpc: *rpc };
        if (self.search.accepts)(&case) { Break(Box::new(case)) } else { Continue(()) }
    }
}
