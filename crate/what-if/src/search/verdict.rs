//! What a run shows.

use serde::{Deserialize, Serialize};

use crate::model::moves::WhatIfMove as Move;
use crate::model::state::Cluster;
use crate::rules::Rules;

use super::recovery;

/// From worst to mildest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(rename_all = "lowercase")]
pub enum WhatIfVerdict {
    /// Two different commands are applied at one index.
    Unsafe,
    /// The cluster gets stuck with every replica up.
    Stalls,
    /// The cluster gets stuck with a minority down.
    Fragile,
    #[serde(rename = "nothing found")]
    NothingFound,
}

impl WhatIfVerdict {
    /// Replays a run, and says what it shows. No other invariant counts: a change may break one of
    /// Raft's own rules and still lose nothing.
    pub(crate) fn of_run(rules: &Rules, size: usize, moves: &[Move]) -> Self {
        Self::of_cluster(&Cluster::new(size).after(rules, moves), rules, recovery::is_stuck)
    }

    pub(crate) fn of_cluster(
        cluster: &Cluster,
        rules: &Rules,
        is_stuck: fn(&Cluster, &Rules) -> bool,
    ) -> Self {
        let down = cluster.size - cluster.running().count();
        if cluster.loss.is_some() {
            Self::Unsafe
        } else if 2 * down >= cluster.size || !is_stuck(cluster, rules) {
            Self::NothingFound
        } else if down == 0 {
            Self::Stalls
        } else {
            Self::Fragile
        }
    }
}
