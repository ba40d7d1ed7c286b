mod node_tests;
mod parser_tests;
mod replay_tests;
mod search_tests;

use super::model::moves::{WhatIfGame, WhatIfMove as Move};

/// "T1 S12 W1 C2": S1 times out, sends to S2 and gets a write, and S2 crashes.
fn game(change: &str, replicas: usize, script: &str) -> WhatIfGame {
    let moves = script.split_whitespace().map(|word| {
        let number = |at: usize| usize::from(word.as_bytes()[at] - b'1');
        match &word[..1] {
            "T" => Move::Timeout { replica: number(1) },
            "W" => Move::Write { replica: number(1) },
            "C" => Move::Crash { replica: number(1) },
            _ => Move::send(number(1), number(2)),
        }
    });
    WhatIfGame { change: change.into(), replicas, moves: moves.collect() }
}
