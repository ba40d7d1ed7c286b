//! The lab's tests of the service by name, and schedules like theirs.

use crate::raft::Micros;
use crate::report::words::list;
use crate::schedules::cases::{Case, FaultKind};
use crate::schedules::like::Like;
use crate::schedules::schedule::Schedule;
use crate::sim::{self, SettingsChange};

use super::recovery::MAX_RAFT_STATE;
use super::schedules::{Abilities, Draw, Drawn, FIRST_MS};

const UNRELIABLE: u8 = 1;
const RESTARTS: u8 = 2;
const PARTITIONS: u8 = 4;
const SNAPSHOTS: u8 = 8;

/// Each name without "Test" and the part, its servers and clerks, and its faults. Seven servers count as five, and many
/// clerks as three. The last six are tests of `rsm`, which we reach through the service.
#[rustfmt::skip]
const TESTS: [(&str, u8, u8, u8); 28] = [
    ("Basic", 5, 1, 0), ("Speed", 3, 1, 0), ("Concurrent", 5, 3, 0),
    ("Unreliable", 5, 3, UNRELIABLE), ("UnreliableOneKey", 3, 3, UNRELIABLE),
    ("OnePartition", 5, 3, PARTITIONS), ("ManyPartitionsOneClient", 5, 1, PARTITIONS), ("ManyPartitionsManyClients", 5, 3, PARTITIONS),
    ("PersistOneClient", 5, 1, RESTARTS), ("PersistConcurrent", 5, 3, RESTARTS), ("PersistConcurrentUnreliable", 5, 3, RESTARTS | UNRELIABLE),
    ("PersistPartition", 5, 3, RESTARTS | PARTITIONS), ("PersistPartitionUnreliable", 5, 3, RESTARTS | PARTITIONS | UNRELIABLE),
    ("PersistPartitionUnreliableLinearizable", 5, 3, RESTARTS | PARTITIONS | UNRELIABLE),
    ("SnapshotRPC", 3, 1, SNAPSHOTS | PARTITIONS), ("SnapshotSize", 3, 1, SNAPSHOTS),
    ("SnapshotRecover", 5, 1, SNAPSHOTS | RESTARTS), ("SnapshotRecoverManyClients", 5, 3, SNAPSHOTS | RESTARTS),
    ("SnapshotUnreliable", 5, 3, SNAPSHOTS | UNRELIABLE), ("SnapshotUnreliableRecover", 5, 3, SNAPSHOTS | UNRELIABLE | RESTARTS),
    ("SnapshotUnreliableRecoverConcurrentPartition", 5, 3, SNAPSHOTS | UNRELIABLE | RESTARTS | PARTITIONS),
    ("SnapshotUnreliableRecoverConcurrentPartitionLinearizable", 5, 3, SNAPSHOTS | UNRELIABLE | RESTARTS | PARTITIONS),
    ("LeaderFailure", 3, 1, PARTITIONS), ("LeaderPartition", 3, 3, PARTITIONS), ("RestartReplay", 3, 1, RESTARTS),
    ("Shutdown", 3, 3, RESTARTS), ("RestartSubmit", 3, 3, RESTARTS), ("Snapshot", 3, 1, SNAPSHOTS | RESTARTS),
];

const END_MS: u64 = 6_000;

#[derive(Clone, Copy)]
pub struct Test {
    pub name: &'static str,
    servers: u8,
    clerks: u8,
    faults: u8,
}

impl Test {
    pub fn all() -> impl Iterator<Item = Self> {
        TESTS.into_iter().map(|(name, servers, clerks, faults)| Self { name, servers, clerks, faults })
    }

    /// The lab's number and letter differ from year to year.
    pub fn named(given: &str) -> Result<Self, String> {
        let lower = given.trim().to_ascii_lowercase();
        let name = lower.strip_prefix("test").unwrap_or(&lower);
        let fits = |test: &Self| {
            let suffix = name.strip_prefix(&test.name.to_ascii_lowercase()).map(str::as_bytes);
            matches!(suffix, Some([] | [b'0'..=b'9', b'a'..=b'c']))
        };
        Self::all().find(fits).ok_or_else(|| {
            let known = list(Self::all().map(|test| format!("Test{}", test.name)));
            format!("the lab has no such service test. Its tests are {known}, each with or without a suffix such as 4B")
        })
    }

    const fn has(self, fault: u8) -> bool {
        self.faults & fault != 0
    }

    pub fn like(self) -> Like {
        let all = [
            (FaultKind::Restarts, RESTARTS, "restarts"),
            (FaultKind::Cuts, PARTITIONS, "partitions"),
            (FaultKind::Loss, UNRELIABLE, "lost messages"),
        ];
        let faults = all.iter().filter(|&&(_, fault, _)| self.has(fault));
        let clerks = if self.clerks == 1 { "one clerk" } else { "three clerks" };
        let words = [clerks].into_iter().chain(faults.clone().map(|&(.., words)| words));
        Like {
            test: format!("Test{}", self.name),
            faults: faults.map(|&(kind, ..)| kind).collect(),
            about: format!(
                "{} servers, {}",
                self.servers,
                list(words.chain(self.has(SNAPSHOTS).then_some("snapshots")))
            ),
        }
    }

    pub fn nth(self, nth: usize, abilities: Abilities) -> Drawn {
        let abilities =
            Abilities { takes_snapshots: abilities.takes_snapshots && self.has(SNAPSHOTS), ..abilities };
        // Those cases have several clerks, and the lost reply has a crash.
        let applies = |case: &Case| self.clerks > 1 && (*case != Case::LostReply || self.has(RESTARTS));
        if nth == 0 && abilities.takes_snapshots {
            return abilities.targeted(Case::LongLog, 0);
        } else if let Some((case, seed)) =
            self.like().case(nth, abilities.cases().into_iter().filter(applies))
        {
            return abilities.targeted(case, seed);
        }
        let mut draw = Draw::new(nth as u64, self.servers, END_MS, abilities.has_versions);
        if self.has(UNRELIABLE) {
            let latency = Some((Micros::from_millis(1), Micros::from_millis(27)));
            draw.add(
                0,
                sim::Action::Tune(SettingsChange { loss: Some(0.1), latency, ..SettingsChange::default() }),
            );
        }
        draw.operations(self.clerks);
        let mut ms = FIRST_MS + draw.random.below(1_000);
        while ms < END_MS {
            if self.has(RESTARTS) && draw.random.below(3) == 0 {
                draw.restart_all(ms);
            } else if self.has(PARTITIONS) {
                let (one, other): (Vec<_>, Vec<_>) = draw.all.iter().partition(|_| draw.random.below(2) == 0);
                draw.add(ms, sim::Action::HealAll);
                if !one.is_empty() && !other.is_empty() {
                    draw.add(ms, sim::Action::Partition(vec![one, other]));
                }
            }
            ms += 1_000 + draw.random.below(200);
        }
        Drawn {
            schedule: Schedule::new(nth as u64, self.servers, draw.finish()),
            max_raft_state: abilities.takes_snapshots.then_some(MAX_RAFT_STATE),
            faults_end_ms: END_MS,
        }
    }
}
