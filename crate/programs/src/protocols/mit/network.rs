//! The unreliable network of the lab's tests. Unlike ours it tells a caller at once that its call is lost.

use serde::{Deserialize, Serialize};

use crate::engine::message::Message;
use crate::engine::random::Random;
use crate::raft::{Micros, NodeId, NodeSet};
use crate::run::routed::{Notice, Routed};
use crate::sim::Address;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum LabNetwork {
    /// Loses a tenth of the calls and of the replies, and delays calls a little.
    Lossy,
    /// Also delays two replies in three, by up to 2.2 s.
    Reordering,
}

/// A call or a reply between peers.
#[derive(Clone, Copy)]
pub struct Wire {
    pub to: NodeId,
    pub is_call: bool,
    call: u64,
}

impl Wire {
    pub fn of(message: &Message) -> Option<Self> {
        let [Address::Replica(to)] = message.receivers[..] else { return None };
        Some(Self { to, is_call: !message.rpc.is_response, call: message.rpc.call? })
    }

    /// Tells the caller after how many ms its call fails.
    pub fn expires(self, caller: NodeId, ms: u64) -> Notice {
        Notice::new(caller, format!(r#"{{"wire":"expires {} {ms}"}}"#, self.call))
    }
}

pub struct Unreliable {
    kind: LabNetwork,
    random: Random,
}

impl Unreliable {
    pub const fn new(kind: LabNetwork, seed: u64) -> Self {
        Self { kind, random: Random::new(!seed) }
    }

    /// Decides what happens to a call or a reply.
    pub fn route(&mut self, from: NodeId, message: &Message, routed: &mut Routed) {
        let Some(wire) = Wire::of(message) else { return };
        let Wire { to, is_call, .. } = wire;
        let is_lost = self.random.below(10) == 0;
        let is_late = !is_call && !is_lost && self.kind == LabNetwork::Reordering && self.random.below(3) > 0;
        let spread = 1 + self.random.below(2_000);
        let ms = match (is_call, is_late) {
            (true, _) => self.random.below(27),
            (_, true) => 200 + self.random.below(spread),
            _ => 0,
        };
        routed.delay = Micros::from_millis(ms);
        if is_lost {
            routed.passed = NodeSet::default();
        }
        if is_lost || is_late {
            // A late reply has to arrive before its call gives up.
            let waits = if is_lost { ms } else { ms + 100 };
            routed.notices.push(wire.expires(if is_call { from } else { to }, waits));
        }
    }
}
