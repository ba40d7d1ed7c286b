//! The limits that the lab's tests set on time, calls and bytes, and the steps of a run that measures each.
//!
//! Where such a run differs from its test, it is the easier of the two: a Raft that passes the test must not be called too slow.

use std::ops::Range;

use serde::{Deserialize, Serialize};

use super::profile::LabPart;
use super::symptoms::{NO_AGREEMENT, NO_LEADER};
use LimitStep::{
    Agree, AgreeAtOnce, AskSize, AtMostCalls, Burst, Connect, Elect, Reorder, SmallerThan, Until, Wait,
};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum LabLimit {
    Election,
    Agreement,
    AgreementWithoutOne,
    ElectionCalls,
    IdleCalls,
    BackUp,
    UnreliableBackUp,
    LogSize,
}

/// Peers go by their rank. A new leader takes the first rank among those that are connected. Times are in ms.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LimitStep {
    Elect,
    /// Disconnects the peers of all other ranks.
    Connect(Range<usize>),
    /// Gives the leader this many commands.
    Burst(u32),
    /// Gives the leader a command every two seconds, until all connected peers have applied one.
    Agree,
    AgreeAtOnce,
    Wait(u64),
    Until(u64),
    /// The network becomes [`super::network::LabNetwork::Reordering`].
    Reorder,
    /// Counts from the first judged step.
    AtMostCalls(u32),
    /// A build from an earlier release does not answer. It cannot follow the unreliable network either, so the run ends.
    AskSize,
    SmallerThan(u64),
}

impl LimitStep {
    /// How long a test waits for it at most, in ms.
    pub const fn patience(&self) -> u64 {
        match self {
            // The tests look for a leader ten times, up to 550 ms apart.
            Elect => 5_500,
            AgreeAtOnce => 2_000,
            // They begin their last attempt within 10 s, and then wait 2 s.
            _ => 12_000,
        }
    }
}

pub struct Recipe {
    /// The tests that have this limit. The default search names the first.
    pub tests: &'static [&'static str],
    pub part: LabPart,
    pub peers: u8,
    /// "10 s for an agreement"
    pub limit: &'static str,
    /// What the run does, in sentences.
    pub about: &'static str,
    /// What the tests print.
    pub messages: &'static [&'static str],
    /// A run that fails in these steps measures nothing.
    pub preparation: &'static [LimitStep],
    pub judged: &'static [LimitStep],
}

/// Leaves the first leader with `$count` entries that conflict with those of the third.
macro_rules! conflict_of {
    ($count:literal) => {
        &[
            Elect,
            AskSize,
            Agree,
            Connect(0..1),
            Burst($count),
            Connect(1..5),
            Elect,
            Burst($count),
            Agree,
            Connect(2..5),
            Elect,
        ]
    };
}

impl LabLimit {
    pub const ALL: [Self; 8] = [
        Self::Election,
        Self::Agreement,
        Self::AgreementWithoutOne,
        Self::ElectionCalls,
        Self::IdleCalls,
        Self::BackUp,
        Self::UnreliableBackUp,
        Self::LogSize,
    ];

    /// Whether a call to a disconnected peer takes as long to fail as in the lab.
    pub const fn has_long_delays(self) -> bool {
        matches!(self, Self::Election | Self::AgreementWithoutOne)
    }

    pub const fn recipe(self) -> Recipe {
        match self {
            Self::Election => Recipe {
                tests: &["ReElection", "ManyElections"],
                part: LabPart::A,
                peers: 3,
                limit: "5 s for an election",
                about: "The first leader is disconnected as soon as it is elected. As in the lab, a call to it returns after up to 7 s.",
                messages: &[NO_LEADER],
                preparation: &[],
                judged: &[Elect, Connect(1..3), Elect],
            },
            Self::Agreement => Recipe {
                tests: &["BasicAgree", "RPCBytes", "FollowerFailure", "LeaderFailure", "FailAgree"],
                part: LabPart::B,
                peers: 3,
                limit: "2 s for an agreement without faults",
                about: "The first leader gets two commands, one after the other.",
                messages: &[NO_AGREEMENT],
                preparation: &[Elect],
                judged: &[AgreeAtOnce, AgreeAtOnce],
            },
            Self::AgreementWithoutOne => Recipe {
                tests: &["FailAgree", "FollowerFailure"],
                part: LabPart::B,
                peers: 3,
                limit: "2 s for an agreement while a follower is disconnected",
                about: "A follower is disconnected, and the leader gets two commands, one after the other. As in the lab, \
                        a call to that follower returns after up to 7 s.",
                messages: &[NO_AGREEMENT],
                preparation: &[Elect, Agree, Elect],
                judged: &[Connect(0..2), AgreeAtOnce, Wait(1_000), AgreeAtOnce],
            },
            Self::ElectionCalls => Recipe {
                tests: &["Count"],
                part: LabPart::B,
                peers: 3,
                limit: "30 RPCs until it first sees a leader",
                about: "The peers start, and elect a leader.",
                messages: &["too many or few RPCs (…) to elect initial leader"],
                preparation: &[],
                judged: &[Elect, Until(450), AtMostCalls(30)],
            },
            Self::IdleCalls => Recipe {
                tests: &["Count"],
                part: LabPart::B,
                peers: 3,
                limit: "60 RPCs in an idle second",
                about: "The peers agree on one command, and are then left alone.",
                messages: &["too many RPCs (…) for 1 second of idleness"],
                preparation: &[Elect, Agree, Wait(200)],
                judged: &[Wait(1_000), AtMostCalls(60)],
            },
            Self::BackUp => Recipe {
                tests: &["Backup"],
                part: LabPart::B,
                peers: 5,
                limit: "10 s for an agreement after a log conflict",
                about: "A disconnected leader accepts 50 commands, and its successor accepts 50 others. \
                        Under a third leader, all peers are connected again.",
                messages: &[NO_AGREEMENT],
                preparation: conflict_of!(50),
                judged: &[Connect(0..5), Agree],
            },
            Self::UnreliableBackUp => Recipe {
                tests: &["Figure8Unreliable"],
                // That test restarts no peer.
                part: LabPart::B,
                peers: 5,
                limit: "10 s for an agreement after a log conflict, on an unreliable network",
                about: "A disconnected leader accepts 150 commands, and its successor accepts 150 others. \
                        Under a third leader, all peers are connected again, but messages get lost and most \
                        replies are late.",
                messages: &[NO_AGREEMENT],
                preparation: conflict_of!(150),
                judged: &[Reorder, Connect(0..5), Agree],
            },
            Self::LogSize => Recipe {
                tests: &[
                    "SnapshotBasic",
                    "SnapshotInstall",
                    "SnapshotInstallUnreliable",
                    "SnapshotInstallCrash",
                    "SnapshotInstallUnCrash",
                ],
                part: LabPart::D,
                peers: 3,
                limit: "2000 bytes of saved state",
                about: "The leader gets 150 commands at once.",
                messages: &["Log size too large"],
                preparation: &[Elect, Agree, Burst(150), Agree, Wait(500), AskSize],
                judged: &[SmallerThan(2_000)],
            },
        }
    }
}
