//! On a fast network that loses messages, a leader commits about as much as one of release 1.5, which resent everything
//! without asking. For the whole table, run `cargo test -p playground-raft lossy_link -- --ignored --nocapture`.

use std::collections::{BTreeMap, VecDeque};
use std::ops::Range;

use oorandom::Rand64;
use playground_raft::raft::{Effect, Input, Micros, Node, NodeId, Pacing, Payload, Roster, Rules, Settings};

const REPLICAS: u8 = 5;
const LEADER: NodeId = NodeId(0);

/// The load and the loss start after the election. All times are in µs.
const START: u64 = 1_000_000;

/// Makes a new node behave as in one release.
type Release = fn(&mut Node);
const CURRENT: Release = |_| {};
const RELEASE_1_5: Release = |node| {
    node.set_pacing(Pacing { asks_before_resending: false, recovers_quickly: false, ..Pacing::DEFAULT });
};
const RELEASE_1_6: Release = |node| node.set_pacing(Pacing { recovers_quickly: false, ..Pacing::DEFAULT });

/// One row of the table. Each client sends its next command as soon as its last one is committed.
#[derive(Clone, Copy, Debug)]
struct Row {
    loss_percent: u64,
    command_bytes: usize,
    is_ordered: bool,
    resends: bool,
    clients: usize,
}

struct Conditions {
    row: Row,
    settings: Settings,
    latency: Range<u64>,
    duration: u64,
}

impl Conditions {
    /// Free play's latency, and the default settings.
    fn of(row: Row) -> Self {
        let resend = if row.resends { Micros::from_millis(1) } else { Micros::ZERO };
        let settings = Settings { resend, resend_adapts: row.resends, ..Settings::default() };
        Self { row, settings, latency: 12_000..22_000, duration: 10_000_000 }
    }

    /// How many commands are committed in one run. Only the leader's timers run, so it leads throughout.
    fn commits(&self, seed: u64, leader: Release, followers: Release) -> u64 {
        let start_node = |id| {
            let settings = self.settings.clone();
            let mut node = Node::new(
                id,
                Roster::of(REPLICAS),
                settings,
                Rules::default(),
                1,
                Default::default(),
                Micros::ZERO,
            );
            let release = if id == LEADER { leader } else { followers };
            release(&mut node);
            node
        };
        let mut nodes: Vec<Node> = (0..REPLICAS).map(NodeId).map(start_node).collect();

        let proposal = (LEADER, Input::Propose(Payload::Command(vec![0; self.row.command_bytes].into())));
        let mut due = BTreeMap::from([(0, VecDeque::from([(LEADER, Input::TimeOut)]))]);
        due.insert(START, vec![proposal.clone(); self.row.clients].into());

        let mut random = Rand64::new(seed.into());
        let mut last_arrivals = BTreeMap::new();
        let (mut now, mut commits) = (0, 0);

        while now < START + self.duration {
            let mut inputs = due.remove(&now).unwrap_or_default();
            if nodes[LEADER.index()].deadline().0 <= now {
                inputs.push_back((LEADER, Input::Tick));
            }

            while let Some((id, input)) = inputs.pop_front() {
                let mut effects = VecDeque::new();
                nodes[id.index()].step(Micros(now), input, &mut effects);

                for effect in effects {
                    match effect {
                        Effect::Persist(write) => inputs.push_front((id, Input::Persisted(write.id))),
                        Effect::Apply { first, last } if id == LEADER && now >= START => {
                            commits += last.next().0 - first.0;
                            inputs.extend((first.0..=last.0).map(|_| proposal.clone()));
                        }
                        Effect::Send { to, message, .. } => {
                            if now >= START && random.rand_range(0..100) < self.row.loss_percent {
                                continue;
                            }

                            let mut arrival = now + random.rand_range(self.latency.clone());
                            if self.row.is_ordered {
                                let last_arrival = last_arrivals.entry((id, to)).or_default();
                                arrival = arrival.max(*last_arrival);
                                *last_arrival = arrival;
                            }
                            due.entry(arrival)
                                .or_default()
                                .push_back((to, Input::Message { from: id, message }));
                        }
                        _ => {}
                    }
                }
            }

            let next_arrival = due.keys().next().copied().unwrap_or(u64::MAX);
            now = next_arrival.min(nodes[LEADER.index()].deadline().0);
        }
        commits
    }

    /// What this release commits with five seeds, as a multiple of what an earlier one does.
    fn ratio_to(&self, earlier: Release) -> f64 {
        let total = |release| (1..=5).map(|seed| self.commits(seed, release, release)).sum::<u64>();
        total(CURRENT) as f64 / total(earlier) as f64
    }
}

const QUICK_ROWS: [Row; 6] = [
    Row { loss_percent: 0, command_bytes: 1_000, is_ordered: false, resends: false, clients: 100 },
    Row { loss_percent: 1, command_bytes: 10_000, is_ordered: true, resends: true, clients: 100 },
    Row { loss_percent: 5, command_bytes: 10_000, is_ordered: true, resends: false, clients: 100 },
    Row { loss_percent: 10, command_bytes: 30, is_ordered: true, resends: false, clients: 100 },
    Row { loss_percent: 20, command_bytes: 1_000, is_ordered: false, resends: true, clients: 1 },
    Row { loss_percent: 20, command_bytes: 10_000, is_ordered: true, resends: false, clients: 100 },
];

fn all_rows() -> Vec<Row> {
    let mut rows = Vec::new();
    for loss_percent in [0, 1, 5, 10, 20] {
        for command_bytes in [30, 1_000, 10_000] {
            for (is_ordered, resends) in [(true, true), (true, false), (false, true), (false, false)] {
                rows.extend([1, 100].map(|clients| Row {
                    loss_percent,
                    command_bytes,
                    is_ordered,
                    resends,
                    clients,
                }));
            }
        }
    }
    rows
}

/// The median ratio to an earlier release, and the worst one with its row.
fn median_and_worst(rows: &[Row], earlier: Release) -> (f64, (f64, Row)) {
    let mut ratios: Vec<_> = rows.iter().map(|&row| (Conditions::of(row).ratio_to(earlier), row)).collect();
    ratios.sort_by(|one, other| one.0.total_cmp(&other.0));
    (ratios[ratios.len() / 2].0, ratios[0])
}

#[test]
fn with_loss_a_leader_commits_about_as_much_as_in_release_1_5() {
    let (median, (worst, row)) = median_and_worst(&QUICK_ROWS, RELEASE_1_5);
    assert!(median >= 0.95 && worst >= 0.7, "median {median:.2}, and {worst:.2} for {row:?}");
}

#[test]
#[ignore = "the whole table has 120 rows"]
fn that_holds_for_the_whole_table() {
    let (median, (worst, row)) = median_and_worst(&all_rows(), RELEASE_1_6);
    eprintln!("Against 1.6: median {median:.2}, and {worst:.2} for {row:?}");

    let (median, (worst, row)) = median_and_worst(&all_rows(), RELEASE_1_5);
    eprintln!("Against 1.5: median {median:.2}, and {worst:.2} for {row:?}");
    assert!(median >= 0.95 && worst >= 0.7);
}

#[test]
fn with_resend_a_second_lost_message_does_not_cost_a_heartbeat_interval() {
    // One second with the example store's settings, on a local network.
    let row = Row { loss_percent: 10, command_bytes: 1_000, is_ordered: true, resends: true, clients: 1 };
    let settings = Settings {
        heartbeat: Micros::from_millis(1_100),
        election_timeout_least: Micros::from_millis(2_200),
        election_timeout_most: Micros::from_millis(2_400),
        thrifty: true,
        ..Conditions::of(row).settings
    };
    let conditions = Conditions { row, settings, latency: 250..251, duration: 1_000_000 };

    for seed in 1..=5 {
        let commits = conditions.commits(seed, CURRENT, CURRENT);
        assert!(commits >= 800, "seed {seed}: {commits} commits");
    }
    assert!(conditions.commits(1, RELEASE_1_6, RELEASE_1_6) < 200);
}

#[test]
fn in_a_cluster_of_two_releases_only_the_leaders_release_matters() {
    let conditions = Conditions::of(QUICK_ROWS[5]);

    for earlier in [RELEASE_1_5, RELEASE_1_6] {
        assert_eq!(conditions.commits(1, CURRENT, earlier), conditions.commits(1, CURRENT, CURRENT));
        assert_eq!(conditions.commits(1, earlier, CURRENT), conditions.commits(1, earlier, earlier));
    }
}
