//! The fuzz target, which the tests also call.

use super::model::moves::{MAX_MOVES, WhatIfGame};
use super::model::state::Cluster;
use super::playback::playback;
use super::replica::{ReplicaAnswer, ReplicaBranch, ReplicaSpec, replica_consequence};
use super::rules::lines::LINES;
use super::rules::{Rules, check};
use super::search::walk::{Random, Walk};

/// Reads a text as a change and as one line's expression, and plays a random run under what is valid.
/// Also reads it as an answer to a case of "You are the replica".
///
/// # Panics
///
/// If it finds a bug.
pub fn fuzz(text: &str) {
    let seed: usize = text.bytes().map(usize::from).sum();
    if let Ok(answer) = serde_json::from_str::<ReplicaAnswer>(text) {
        let branch = ReplicaBranch::ALL[seed % ReplicaBranch::ALL.len()];
        let spec = ReplicaSpec { branch, is_example: false, seed: seed as u32, chapter: Some(8) };
        _ = replica_consequence(spec, &answer);
    }

    for text in [text, &format!("{} = {text}", LINES[seed % LINES.len()].name)] {
        let checked = check(text);
        for error in &checked.errors {
            assert!(error.from <= error.to && error.to <= text.encode_utf16().count());
        }
        if checked.lines.is_empty() {
            continue;
        }
        let rules = Rules::read(&checked.change).expect("a stored change can be read");
        assert_eq!(rules.change(), checked.change);
        let replicas = 3 + seed % 3;
        let mut walk = Walk::new(&Cluster::new(replicas));
        walk.extend(&rules, &mut Random::new(seed as u64, 0), 6);
        walk.moves.truncate(MAX_MOVES);
        playback(&WhatIfGame { change: checked.change, replicas, moves: walk.moves })
            .expect("the game is valid");
    }
}
