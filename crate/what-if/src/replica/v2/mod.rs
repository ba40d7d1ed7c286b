//! Version 2 of the generator: a fixed list of branches, whose details depend on a seed. As in version 1, nothing in
//! this folder may ever change what a seed gives. `../pinned-v2.txt` checks that.

mod branch;
mod fits;

use oorandom::Rand32;

use crate::rules::Rules;

use super::case::{Case, Kind, Origin};
use super::idea::ReplicaTopic;
use super::walk::{Chances, Search, insert_new_case, next_seed};

pub use branch::ReplicaBranch;
use branch::ReplicaBranch::*;

/// Without end: each walk's case, if it found one, and the seed that starts with that walk.
pub fn walks(
    raft: &Rules,
    branch: ReplicaBranch,
    chapter: u8,
    seed: u32,
) -> impl Iterator<Item = Option<(Case, u32)>> {
    let seeds = std::iter::successors(Some(seed), |&seed| Some(next_seed(seed)));
    seeds.map(move |seed| {
        let size = size_for(branch, seed);
        let search = Search {
            idea: branch.idea(),
            origin: Origin::Branch(branch),
            chapter,
            size,
            chances: chances_for(branch),
            is_about_reply: matches!(branch.kind(), Kind::VoteReply | Kind::AppendReply),
            fits: &|own, rpc| fits::fits(branch, own, rpc, size),
            accepts: &|_| true,
        };
        Some((search.walk(raft, seed)?, seed))
    })
}

/// The first case from this seed on, and the seed that finds it at once.
pub fn find(raft: &Rules, branch: ReplicaBranch, chapter: u8, seed: u32) -> (Case, u32) {
    walks(raft, branch, chapter, seed).flatten().next().expect("the walks never end")
}

const fn size_for(branch: ReplicaBranch, seed: u32) -> usize {
    match branch {
        // Only an even size tells half from a majority.
        DuplicateVote | Success => 4,
        WinningVote | TooFewVotes | LateSuccess | OwnEntryOnMajority => 5,
        // Without logs, a larger cluster is just as quick to find.
        _ if !branch.idea().has_logs() && seed % 2 == 1 => 5,
        _ => 3,
    }
}

/// Each branch gets more of the faults that it needs.
const fn chances_for(branch: ReplicaBranch) -> Chances {
    let usual = Chances::USUAL;
    match branch {
        // Late messages, and rival candidates.
        _ if !branch.idea().has_logs() => Chances { hold: 30, restart: 0, rival: 40, ..usual },
        StaleLeader | LowerAndShorter | EqualAndLonger => {
            Chances { hold: 30, restart: 0, rival: 40, ..usual }
        }
        EqualAndShorter | LowerAndAsLong | HigherAndAsLong | RejectedCommit => {
            Chances { restart: 20, rival: 60, heal: 70, partial_batch: 50, ..usual }
        }
        PreviousDiffers => Chances { partial_batch: 80, cut_off: 60, restart: 40, heal: 100, ..usual },
        LateHeartbeat | LateEntries | StaleSuccess | LowerLeaderCommit => {
            Chances { hold: 25, cut_off: 10, restart: 20, ..usual }
        }

        // A new leader remembers its commitIndex, and sends heartbeats.
        CommitByHeartbeat | CommitOnlyCovered => {
            Chances { partial_batch: 50, cut_off: 20, restart: 20, heal: 70, ..usual }
        }

        // The leader sends entries that the follower has already.
        Conflict => {
            Chances { duplicate: 100, partial_batch: 60, cut_off: 30, restart: 100, heal: 100, ..usual }
        }
        CommitNewEntries => {
            Chances { lost_reply: 35, partial_batch: 40, cut_off: 0, restart: 0, heal: 70, ..usual }
        }

        // The followers are at different indexes.
        Success => Chances { lost_reply: 30, partial_batch: 70, cut_off: 0, restart: 0, ..usual },
        LateSuccess => Chances { hold: 15, partial_batch: 60, cut_off: 0, restart: 0, ..usual },
        OldEntryOnMajority => Chances { partial_batch: 50, cut_off: 55, restart: 30, ..usual },
        _ => usual,
    }
}

/// All students get the same branches, but their own details and order.
pub fn assign(raft: &Rules, topic: ReplicaTopic, count: usize, seed: u64) -> Vec<Case> {
    let (ideas, chapter) = topic.ideas_and_chapter();
    let branches = ReplicaBranch::ALL.into_iter().filter(|branch| ideas.contains(&branch.idea()));

    let mut random = Rand32::new(seed);
    let mut cases = Vec::new();
    for branch in branches.cycle().take(count) {
        insert_new_case(&mut cases, &mut random, &|seed| find(raft, branch, chapter, seed).0);
    }
    cases
}
