//! "What if?": change a line of the paper's Figure 2, and search for a run that loses data or gets stuck.
//!
//! This is a model of its own, because `raft` does more than Figure 2, and its no-op and pre-vote would
//! hide some changes. `tests/node_tests.rs` compares the two. Start reading at `model/figure2.rs`.
//!
//! | files | job |
//! | - | - |
//! | `rules` | the lines that can change, their expressions, and the parser |
//! | `model` | Figure 2, and the moves of the network and the clients |
//! | `search` | random runs, the recovery after them, and shrinking |
//! | `replay`, `waits`, `playback` | a run in words and for the stage |
//! | `card`, `gallery` | the rule card; questions and challenges |
//! | `answer`, `warnings`, `assumptions` | a search's answer, what it never tried, and what its run needs |
//! | `hint`, `stall_check` | help for a player in a free game |
//! | `level` | the essay's levels: their moves, goals, dead ends and hints |
//! | `grading` | a student's grade |
//! | `replica` | "You are the replica": generated cases, their judge, and a mistake's consequence |
//!
//! Everything here is public only for the crate `raft-playground`, and is unstable.

#![doc(hidden)]

mod answer;
mod assumptions;
mod card;
#[cfg(any(test, fuzzing))]
mod fuzz;
mod gallery;
mod grading;
mod hint;
mod level;
mod model;
mod playback;
mod replay;
mod replica;
mod rules;
#[cfg(test)]
#[path = "../../tests/sample/mod.rs"]
mod sample;
mod search;
mod stall_check;
#[cfg(test)]
mod tests;
mod waits;
mod warnings;

use playground_sim::json;

pub use answer::{Search, WhatIfProgress};
pub use card::{WhatIfCard, card};
#[cfg(fuzzing)]
pub use fuzz::fuzz;
pub use gallery::{WhatIfGallery, WhatIfQuestion, gallery, question_about};
pub use grading::{WhatIfGrade, WhatIfResponse, WhatIfTask, WhatIfTaskView, describe, grade};
pub use hint::{WhatIfHint, hint};
pub use level::{WhatIfAttempt, level_hint, play_level};
pub use model::moves::WhatIfGame;
pub use playback::playback;
pub use replay::{WhatIfRun, play};
pub use replica::{
    Case, ReplicaAnswer, ReplicaCase, ReplicaConsequence, ReplicaPractice, ReplicaReview, ReplicaSpec,
    ReplicaTopic, ReplicaVerdict, assigned_cases, judge_replica, replica_consequence, replica_practice,
};
pub use rules::{WhatIfCheck, check};
pub use search::WhatIfVerdict;
pub use stall_check::{WhatIfStallCheck, check_stall};
