//! Seeded runs with every fault that the page's menus offer.

use oorandom::Rand32;
use serde_json::{Value, json};

pub(super) struct Draw {
    random: Rand32,
    replicas: u32,
    has_regions: bool,
}

impl Draw {
    pub(super) fn new(seed: u64) -> Self {
        let mut draw = Self { random: Rand32::new(seed), replicas: 0, has_regions: false };
        draw.replicas = draw.one_of(&[3, 3, 4, 5, 5, 5, 7]);
        draw.has_regions = draw.below(6) == 0;
        draw
    }

    pub(super) fn below(&mut self, end: u32) -> u32 {
        self.random.rand_range(0..end)
    }

    fn one_of<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.below(choices.len() as u32) as usize]
    }

    fn replica(&mut self) -> String {
        format!("S{}", 1 + self.below(self.replicas))
    }

    /// Two sets of replicas, of which neither is empty.
    fn sides(&mut self) -> [Vec<String>; 2] {
        let bits = 1 + self.below((1 << self.replicas) - 2);
        [1, 0].map(|bit| {
            (0..self.replicas)
                .filter(|nth| (bits >> nth) & 1 == bit)
                .map(|nth| format!("S{}", nth + 1))
                .collect()
        })
    }

    pub(super) fn scenario(&mut self) -> Value {
        let spares = if self.replicas > 3 { self.one_of(&[0, 0, 1, 2]) } else { 0 };
        let mut scenario = json!({
            "revision": 3,
            "seed": self.below(1_000_000),
            "replicas": self.replicas,
            "voters": self.replicas - spares,
            "network": { "latency_ms": [12, 22], "ordered": self.below(2) == 0 },
            "asking": { "retry_ms": self.one_of(&[300, 300, 0]), "sessions": true },
            "raft": { "pre_vote": self.below(4) == 0, "check_quorum": self.below(4) == 0 },
            "disk": { "blocks": self.below(8) == 0 },
        });
        if self.has_regions {
            let [mut west, east] = self.sides();
            west.push("C1".into());
            scenario["regions"] = json!({ "West": west, "East": east });
        }
        scenario
    }

    pub(super) fn action(&mut self) -> Value {
        let replica = self.replica();
        let [side, rest] = self.sides();
        let (one, other) =
            (&side[self.below(side.len() as u32) as usize], &rest[self.below(rest.len() as u32) as usize]);

        match self.below(32) {
            0..=3 => json!({ "do": "crash", "replica": replica }),
            4..=7 => {
                let kind = self.one_of(&[
                    "restart", "restart", "pause", "resume", "isolate", "time_out", "transfer", "compact",
                ]);
                json!({ "do": kind, "replica": replica })
            }
            8 => {
                json!({ "do": self.one_of(&["wipe", "corrupt", "backup", "restore", "rejoin"]), "replica": replica })
            }
            9 => {
                json!({ "do": "clock", "replica": replica, "rate": self.one_of(&[0.5, 2.0]), "jump_ms": self.one_of(&[0, -500, 500]) })
            }
            10 => json!({ "do": "partition", "groups": [side, rest] }),
            11 | 12 => json!({ "do": "cut", "links": [[one, other], [other, one]] }),
            13 => json!({ "do": "cut", "links": [[one, other]] }),
            14 => json!({ "do": "cut", "links": side.iter().map(|from| [from, other]).collect::<Vec<_>>() }),
            15 => json!({ "do": self.one_of(&["heal", "heal", "align_timers", "stop_faults"]) }),
            16 | 17 => json!({ "do": self.one_of(&["add", "remove"]), "replica": replica }),
            18 => match self.below(3) {
                0 => json!({ "do": "add", "replica": replica, "as": "learner" }),
                1 => json!({ "do": "replace", "replica": one, "by": other }),
                _ => json!({ "do": "configure", "voters": side }),
            },
            19..=21 => self.fault_by_role(),
            22..=25 => self.setting(),
            26 => json!({ "do": self.one_of(&["drop", "duplicate"]), "message": 1 + self.below(400) }),
            27 | 28 if self.has_regions => self.fault_of_region(),
            _ => {
                json!({ "do": "request", "client": "C1", "to": "leader", "op": "put", "key": "x", "value": "1" })
            }
        }
    }

    fn fault_by_role(&mut self) -> Value {
        let target = self.one_of(&["leader", "follower", "any"]);
        let mut fault = match self.below(8) {
            0 => return json!({ "do": "flap" }),
            1 => return json!({ "do": "rolling_restart", "transfer": self.below(2) == 0 }),
            2 => return json!({ "do": "random_faults", "every_ms": 500 }),
            3..=5 => {
                json!({ "do": "fault", "kind": "slow_disk", "target": target, "sync_ms": self.one_of(&[100, 500, 2000]) })
            }
            _ => {
                json!({ "do": "fault", "kind": self.one_of(&["crash", "isolate", "pause"]), "target": target })
            }
        };
        if self.below(3) == 0 {
            fault["for_ms"] = json!(1000);
            fault["every_ms"] = json!(2000);
        }
        fault
    }

    fn setting(&mut self) -> Value {
        let (part, values) = match self.below(10) {
            0..=2 => ("network", json!({ "loss": self.one_of(&[0.05, 0.1, 0.2, 0.3, 0.5, 0.8, 1.0]) })),
            3 => (
                "network",
                json!({ "latency_ms": self.one_of(&[[1, 2], [40, 60], [80, 100], [140, 155], [200, 210], [10, 400]]) }),
            ),
            4 => ("network", json!({ "duplication": 0.3 })),
            5 => (
                "raft",
                json!({ "election_timeout_ms": self.one_of(&[[150, 150], [150, 155], [20, 40], [500, 1000]]) }),
            ),
            6 => ("raft", json!({ "heartbeat_ms": self.one_of(&[20, 140, 200, 400]) })),
            7 => ("disk", json!({ "sync_ms": self.one_of(&[5, 40, 200]) })),
            8 => ("raft", json!({ "reads": "lease", "max_batch": 1, "window": 1 })),
            _ => ("workload", json!({ "rate": self.one_of(&[10, 100]) })),
        };
        json!({ "do": "tune", part: values })
    }

    fn fault_of_region(&mut self) -> Value {
        let region = self.one_of(&["West", "East"]);
        match self.below(4) {
            0 => json!({ "do": "link", "between": ["West", "East"], "loss": self.one_of(&[0.2, 0.6, 1.0]) }),
            1 => {
                json!({ "do": "link", "between": ["West", "East"], "latency_ms": self.one_of(&[[70, 80], [200, 210]]) })
            }
            _ => {
                json!({ "do": self.one_of(&["isolate_region", "crash_region", "restore_region"]), "region": region })
            }
        }
    }
}
