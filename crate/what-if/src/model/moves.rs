//! What the network and the clients can do. Links and submissions store these types.

use serde::{Deserialize, Serialize};

use crate::json::BadInput;
use crate::rules::Rules;

use super::state::{SIZES, SLOTS};

/// Raise this if a stored change or move would play differently, and keep the old behavior for old ones.
pub const VERSION: u32 = 1;
pub const MAX_MOVES: usize = 200;

/// Replicas count from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(tag = "type", rename_all = "lowercase")]
pub enum WhatIfMove {
    Timeout {
        replica: usize,
    },
    Write {
        replica: usize,
    },
    Restart {
        replica: usize,
    },
    /// The replica stays down until it restarts.
    Crash {
        replica: usize,
    },
    /// A whole RPC: RequestVote from a candidate, or AppendEntries from a leader.
    Send {
        from: usize,
        to: usize,
        fate: WhatIfFate,
        /// Send at most this many entries.
        #[serde(skip_serializing_if = "Option::is_none")]
        entries: Option<u8>,
        /// Where a held message waits, by default 0. It replaces any message there.
        #[serde(skip_serializing_if = "Option::is_none")]
        slot: Option<u8>,
    },
    /// A held message arrives. A copy stays held, because networks can duplicate messages.
    Deliver {
        slot: u8,
        fate: WhatIfFate,
    },
    Drop {
        slot: u8,
    },
    /// The first write's client sends it again. Only levels have this move and the next, and neither is stored.
    Retry {
        replica: usize,
    },
    Read {
        replica: usize,
    },
}

/// What the network does with an RPC.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(rename_all = "kebab-case")]
pub enum WhatIfFate {
    Deliver,
    DropRequest,
    DropReply,
    HoldRequest,
    HoldReply,
}

impl WhatIfFate {
    pub const fn delivers_request(self) -> bool {
        !matches!(self, Self::DropRequest | Self::HoldRequest)
    }

    pub const fn holds(self) -> bool {
        matches!(self, Self::HoldRequest | Self::HoldReply)
    }
}

impl WhatIfMove {
    /// An RPC without any fault.
    pub const fn send(from: usize, to: usize) -> Self {
        Self::Send { from, to, fate: WhatIfFate::Deliver, entries: None, slot: None }
    }

    pub fn replicas_mut(&mut self) -> Vec<&mut usize> {
        match self {
            Self::Timeout { replica }
            | Self::Write { replica }
            | Self::Restart { replica }
            | Self::Retry { replica }
            | Self::Read { replica }
            | Self::Crash { replica } => vec![replica],
            Self::Send { from, to, .. } => vec![from, to],
            Self::Deliver { .. } | Self::Drop { .. } => Vec::new(),
        }
    }

    /// The slot that the move fills or reads.
    pub fn slot(self) -> Option<u8> {
        match self {
            Self::Send { fate, slot, .. } if fate.holds() => Some(slot.unwrap_or(0)),
            Self::Deliver { slot, .. } | Self::Drop { slot } => Some(slot),
            _ => None,
        }
    }

    fn mistake(mut self, size: usize) -> Option<String> {
        if self.replicas_mut().iter().any(|replica| **replica >= size) {
            Some(format!("replicas are numbered from 0 to {}", size - 1))
        } else if self.slot().is_some_and(|slot| slot >= SLOTS) {
            Some(format!("slots are numbered from 0 to {}", SLOTS - 1))
        } else if matches!(self, Self::Send { from, to, .. } if from == to) {
            Some("a replica cannot send to itself".into())
        } else if matches!(self, Self::Deliver { fate, .. } if !fate.delivers_request()) {
            Some("a delivery can only hold or drop the reply".into())
        } else if matches!(self, Self::Retry { .. } | Self::Read { .. }) {
            Some("only a level has retries and reads".into())
        } else {
            None
        }
    }
}

/// A change, and moves that start from a new cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfGame {
    pub change: String,
    pub replicas: usize,
    pub moves: Vec<WhatIfMove>,
}

impl WhatIfGame {
    /// Checks the game against the limits, which the model relies on, and reads its change.
    pub(crate) fn checked_rules(&self) -> Result<Rules, BadInput> {
        check_size(self.replicas)?;
        if self.moves.len() > MAX_MOVES {
            return Err(BadInput::new("moves".into(), format!("a run can have at most {MAX_MOVES} moves")));
        }
        for (nth, one) in self.moves.iter().enumerate() {
            if let Some(message) = one.mistake(self.replicas) {
                return Err(BadInput::new(format!("moves[{nth}]"), message));
            }
        }
        Rules::read(&self.change)
    }
}

pub fn check_size(replicas: usize) -> Result<(), BadInput> {
    if SIZES.contains(&replicas) {
        return Ok(());
    }
    Err(BadInput::new("replicas".into(), format!("{replicas} is not allowed: expected 3, 4 or 5")))
}
