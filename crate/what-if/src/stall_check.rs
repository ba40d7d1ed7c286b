//! "Is it stuck?": hands a player's position over to a perfect network, and says what happens.
//!
//! This is no part of a replay, because it would give away the answer to an assigned task.

use serde::Serialize;

use crate::json::BadInput;

use super::model::moves::WhatIfGame;
use super::model::state::{Cluster, LONGEST_LOG};
use super::replay::words::thousands;
use super::replay::{WhatIfRun, replay};
use super::search::recovery::{RecoveryOutcome, outcome};
use super::search::until_stuck::until_stuck;
use super::waits::{self, WhatIfWait};

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfStallCheck {
    pub text: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stall: Option<WhatIfStall>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfStall {
    /// The player's moves, and then the cluster's failed attempts.
    pub game: WhatIfGame,
    pub run: WhatIfRun,
    pub waits: Vec<WhatIfWait>,
}

pub fn check_stall(game: &WhatIfGame) -> Result<WhatIfStallCheck, BadInput> {
    let rules = game.checked_rules()?;
    let start = Cluster::new(game.replicas);
    let position = start.after(&rules, &game.moves);
    let no_stall = |text: &str| Ok(WhatIfStallCheck { text: text.into(), stall: None });
    if 2 * position.running().count() <= game.replicas {
        return no_stall("That doesn't count: without a majority up, Raft stops too. Restart a replica.");
    }

    let moves = match outcome(&position, &rules) {
        RecoveryOutcome::Recovered(time) => {
            let when = if time == 0 { "at once".into() } else { format!("within {} ms", thousands(time)) };
            return no_stall(&format!(
                "Not stuck. On a perfect network, every running replica applies a new command {when}."
            ));
        }
        RecoveryOutcome::LostData => {
            return no_stall("Not stuck, but from here even a perfect network can lose data.");
        }
        RecoveryOutcome::ReachedLimit | RecoveryOutcome::NeedsLongerLog => None,
        RecoveryOutcome::Stuck => until_stuck(&rules, game.replicas, &game.moves),
    };
    let Some(moves) = moves else {
        return no_stall(&format!(
            "The model can't tell, because it reaches one of its limits, such as {LONGEST_LOG} entries per log."
        ));
    };

    let waits::Stall { text, waits } = waits::explain(&rules, &start.after(&rules, &moves));
    let run = replay(&rules, game.replicas, &moves);
    let game = WhatIfGame { moves, ..game.clone() };
    Ok(WhatIfStallCheck { text, stall: Some(WhatIfStall { game, run, waits }) })
}
