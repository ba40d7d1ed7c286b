//! Version 1 of the generator. An assignment stores only a seed, so nothing in this folder may ever change what a
//! seed gives. `../pinned.txt` checks that. To generate other cases, add a version beside this one.

mod fits;

use oorandom::Rand32;

use crate::rules::Rules;

use super::case::{Case, Origin};
use super::idea::Idea::{self, *};
use super::idea::ReplicaTopic;
use super::walk::{Chances, FORMS, Search, insert_new_case, next_seed};

use fits::{Arrival, is_about_reply};

#[derive(Clone, Copy)]
pub struct Wanted {
    pub idea: Idea,
    pub is_trap: bool,
    pub chapter: u8,
}

/// Walks until a message fits, and `accepts` its case. Also returns a seed whose first walk gives that case.
pub fn find(raft: &Rules, wanted: Wanted, mut seed: u32, accepts: &dyn Fn(&Case) -> bool) -> (Case, u32) {
    let form = seed % FORMS;
    let size = match wanted.idea {
        TwoCopiesSuffice => 5,
        // With five replicas, these would take too long to find.
        CommitToLogEnd | LongerWins | MajoritySuffices => 3,
        _ if form >= 6 => 5,
        _ => 3,
    };

    let is_second_form = form % 2 == 1;
    let search = Search {
        idea: wanted.idea,
        origin: if wanted.is_trap { Origin::Trap } else { Origin::Twin },
        chapter: wanted.chapter,
        size,
        chances: chances_for(wanted.idea),
        is_about_reply: is_about_reply(wanted.idea),
        fits: &|own, rpc| Arrival { own, rpc, size, is_second_form }.fits(wanted),
        accepts,
    };

    loop {
        if let Some(case) = search.walk(raft, seed) {
            return (case, seed);
        }
        seed = next_seed(seed);
    }
}

/// Each idea gets more of the faults that it needs.
const fn chances_for(idea: Idea) -> Chances {
    let usual = Chances::USUAL;
    match idea {
        VoteAgain | LeadersStay | EveryVoteCounts => Chances { hold: 30, restart: 0, ..usual },
        ObeyAnyLeader => Chances { hold: 15, cut_off: 20, restart: 0, rival: 50, heal: 70, ..usual },
        AlwaysCut => Chances { hold: 25, cut_off: 20, ..usual },
        CommitToLogEnd => {
            Chances { duplicate: 100, partial_batch: 60, cut_off: 30, restart: 100, heal: 100, ..usual }
        }
        SuccessCoversAll | TwoCopiesSuffice => Chances { hold: 20, cut_off: 20, restart: 30, ..usual },
        IgnoreLogs => Chances { cut_off: 15, ..usual },
        IndexSuffices => Chances { partial_batch: 40, ..usual },
        LongerWins => usual,
        MajoritySuffices => Chances { partial_batch: 50, cut_off: 55, restart: 30, ..usual },
    }
}

/// `count` is even. All students get the same ideas, half of them as traps, but their own logs and order.
pub fn assign(raft: &Rules, topic: ReplicaTopic, count: usize, seed: u64) -> Vec<Case> {
    // Neighbors reward the same habit, so exactly one of each pair is a trap.
    let (ideas, chapter) = topic.ideas_and_chapter();

    // As far as the count allows, every idea has both a trap and a twin. The rest have one case each.
    let doubled = count / (2 * ideas.len()) * ideas.len();
    let singles = count - 2 * doubled;
    let more_doubled = singles.saturating_sub(ideas.len());
    let twice = ideas.iter().cycle().take(doubled + more_doubled).flat_map(|&idea| [idea, idea]);
    let once = ideas.iter().copied().skip(more_doubled);
    let chosen: Vec<Idea> = twice.chain(once).take(count).collect();

    let mut random = Rand32::new(seed);
    let mut cases: Vec<Case> = Vec::new();
    for pair in chosen.chunks(2) {
        let trap = random.rand_range(0..2) as usize;
        for (nth, &idea) in pair.iter().enumerate() {
            let wanted = Wanted { idea, is_trap: nth == trap, chapter };
            insert_new_case(&mut cases, &mut random, &|seed| find(raft, wanted, seed, &|_| true).0);
        }
    }
    cases
}
