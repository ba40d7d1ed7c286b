//! Holds the solver against random runs of our Raft with fixed membership, and disks that write at once and keep everything.

use std::collections::BTreeSet;

use oorandom::Rand32;

use crate::drawing::PuzzleLeader;
use crate::kv::Op;
use crate::logs::{Log, shared_by_electable};
use crate::past::{self, CONFLICTS, Past};
use crate::raft::{Micros, NodeId};
use crate::run::logs_of;
use crate::sim::{Action, ClientId, Cluster, Run, Scenario, Target, TimedAction};
use crate::{Puzzle, rules, safety, solve};

/// A run with crashes, partitions, and messages that are lost, duplicated and reordered.
fn scenario(seed: u64) -> Scenario {
    let mut random = Rand32::new(seed);
    let mut below = |limit: u32| random.rand_range(0..limit);
    let replicas = 3 + below(5);
    let mut scenario = Scenario { replicas: replicas as u8, seed, ..Scenario::default() };
    scenario.raft.no_op = below(4) == 0;
    scenario.raft.max_batch = [1, 1, 2, 64][below(4) as usize];
    scenario.network.latency_max = Micros::from_millis(10 + u64::from(below(50)));
    scenario.network.loss = f64::from(below(3)) / 10.0;
    scenario.network.duplication = 0.05;
    // Conflicts need leaders that are soon cut off. So each round starts an election, and then disturbs the candidate.
    let mut at = Micros::ZERO;
    for _ in 0..10 {
        let candidate = NodeId(below(replicas) as u8);
        at = at.after(Micros::from_millis(below(100).into()));
        scenario
            .script
            .extend([Action::HealAll, Action::TimeOut(candidate)].map(|action| TimedAction { at, action }));
        at = at.after(Micros(2 * scenario.network.latency_max.0));
        for _ in 0..6 {
            at = at.after(Micros::from_millis(below(20).into()));
            let other = NodeId(below(replicas) as u8);
            let action = match below(16) {
                0 => Action::Crash(other),
                1..=4 => Action::Restart(other),
                5..=6 => Action::Isolate(candidate),
                7..=9 => Action::Isolate(other),
                _ => {
                    let op = Op::Put { key: "x".into(), value: "1".into() };
                    Action::Request { client: ClientId(0), to: Target::Replica(candidate), op, way: None }
                }
            };
            scenario.script.push(TimedAction { at, action });
        }
    }
    scenario.end = Some(at);
    scenario
}

/// The cluster as the page would take it from the stage.
fn drawing(cluster: &Cluster) -> Puzzle {
    let mut puzzle = Puzzle::of(&logs_of(cluster));
    for (drawn, replica) in puzzle.replicas.iter_mut().zip(cluster.replicas()) {
        drawn.down = replica.node().is_none();
    }
    let leader = cluster.newest_leader();
    puzzle.leader = leader.map(|node| PuzzleLeader { replica: node.id().index(), term: node.term().0 as u8 });
    puzzle
}

#[derive(Debug, Default)]
struct Counts {
    /// Different states that were within the limits.
    states: usize,
    /// Those with two logs that conflict.
    with_conflicts: usize,
    replayed: usize,
}

/// Searches every state of these runs, and replays the last one of each.
fn check(seeds: std::ops::Range<u64>) -> Counts {
    let mut counts = Counts::default();
    let mut seen = BTreeSet::new();
    for seed in seeds {
        let mut run = Run::new(&scenario(seed), ());
        let (mut logs, mut safe, mut last) = (Vec::new(), Log::new(), None);
        while run.step() {
            if let Some(leader) = run.cluster().newest_leader() {
                let is_new =
                    last.as_ref().is_none_or(|last: &Puzzle| leader.term().0 > last.highest_term().into());
                let has_safe_entries =
                    !is_new || logs_of(run.cluster())[leader.id().index()].starts_with(&safe);
                assert!(has_safe_entries, "seed {seed}: a new leader lacks the safe entries {safe:?}");
            }
            let now = logs_of(run.cluster());
            if now == logs {
                continue;
            }
            let lost = logs
                .iter()
                .zip(&now)
                .any(|(old, new): (&Log, &Log)| old.starts_with(&safe) && !new.starts_with(&safe));
            assert!(!lost, "seed {seed}: the safe entries {safe:?} are overwritten: {logs:?}, then {now:?}");
            logs = now;
            let puzzle = drawing(run.cluster());
            if puzzle.check().is_err() {
                continue;
            }
            let index = safety::decide(&puzzle, None, CONFLICTS).expect("all logs are known").index;
            if index > safe.len() {
                safe = shared_by_electable(&logs)[..index].to_vec();
            }
            let mut sorted = logs.clone();
            sorted.sort_unstable();
            if seen.insert((sorted, puzzle.leader.map(|leader| (logs[leader.replica].clone(), leader.term))))
            {
                assert_eq!(rules::broken(&puzzle), None, "seed {seed}: {puzzle:?}");
                assert!(
                    matches!(past::search(&puzzle, CONFLICTS), Past::Found(_)),
                    "seed {seed}: {puzzle:?}"
                );
                let longest = logs.iter().max_by_key(|log| log.len()).expect("there are logs");
                counts.states += 1;
                counts.with_conflicts += usize::from(logs.iter().any(|log| !longest.starts_with(log)));
            }
            last = Some(puzzle);
        }
        if let Some(puzzle) = last {
            let found = solve(&puzzle).expect("it is within the limits").occurrence;
            assert!(found.run.is_some(), "seed {seed}: {puzzle:?}: {}", found.text);
            counts.replayed += 1;
        }
    }
    counts
}

#[test]
fn states_of_real_runs_can_occur_and_their_safe_entries_stay() {
    let counts = check(0..12);
    assert!(counts.states > 100 && counts.with_conflicts > 10, "{counts:?}");
}

#[test]
#[ignore = "measures a figure"]
#[allow(clippy::print_stdout, reason = "it reports the figure")]
fn ten_thousand_runs() {
    println!("10,000 random runs: {:?}", check(0..10_000));
}
