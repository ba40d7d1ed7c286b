//! Where the course's cases come from. Version 2 lacks two that a mark needs, so they are borrowed. No assignment
//! has them, so they may change.

use std::iter::successors;

use crate::rules::Rules;

use super::case::{Case, Origin};
use super::v2::ReplicaBranch::{self, StaleLeaderAtFollower, VotedForOther, VotedForOtherWithLogs};
use super::walk::next_seed;
use super::{v1, v2};

/// Without end: each walk's case, if it found one, and the seed that finds it at once.
pub fn walks(
    raft: &Rules,
    branch: ReplicaBranch,
    chapter: u8,
    seed: u32,
) -> Box<dyn Iterator<Item = Option<(Case, u32)>> + '_> {
    let idea = branch.idea();
    let chapter = chapter.max(idea.chapter());

    match branch {
        StaleLeaderAtFollower => {
            let wanted = v1::Wanted { idea, is_trap: true, chapter };
            let find = move |seed| {
                let (case, seed) = v1::find(raft, wanted, seed, &|_| true);
                (Case { origin: Origin::Branch(branch), ..case }, seed)
            };

            // With an odd seed, version 1 would make her a candidate.
            let first = find(seed - seed % 2);
            Box::new(successors(Some(first), move |&(_, seed)| Some(find(next_seed(seed)))).map(Some))
        }

        // In neither version does a voter with entries have a used vote. So this is chapter 4's case, with its empty
        // logs shown. The candidate's is as up to date as hers.
        VotedForOtherWithLogs => {
            let with_logs = move |(case, seed)| (Case { idea, ..case }, seed);
            Box::new(v2::walks(raft, VotedForOther, chapter, seed).map(move |found| found.map(with_logs)))
        }

        _ => Box::new(v2::walks(raft, branch, chapter, seed)),
    }
}

pub fn find(raft: &Rules, branch: ReplicaBranch, chapter: u8, seed: u32) -> (Case, u32) {
    walks(raft, branch, chapter, seed).flatten().next().expect("the walks never end")
}
