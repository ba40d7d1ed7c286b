//! `length <events> <plain|compacting|clients|outage> <bare|checked>`: prints the seconds of one run of this length,
//! the actual number of events, and the bytes in memory at its end.

use std::time::Instant;

use peak_alloc::PeakAlloc;
use raft_playground::check::Checker;
use raft_playground::raft::Micros;
use raft_playground::sim::{NetworkSettings, Run, Scenario, Watcher, Workload};
use work::{ELECTION, Load, Proposer, leader};

#[global_allocator]
static MEMORY: PeakAlloc = PeakAlloc;

fn main() {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [events, kind, watcher] = arguments.as_slice() else { panic!("three arguments") };
    let events = events.parse().expect("a number");
    match watcher.as_str() {
        "checked" => measure(kind, events, Checker::default()),
        _ => measure(kind, events, ()),
    }
}

fn measure(kind: &str, events: u64, watcher: impl Watcher) {
    let start = Instant::now();
    let run = if kind == "clients" || kind == "outage" {
        let scenario = if kind == "outage" { with_outage() } else { with_clients() };
        let mut run = Run::new(&scenario, watcher);
        run.run_until_that(Micros::NEVER, |cluster| cluster.transport().counters.processed >= events);
        run
    } else {
        under_load(kind == "compacting", events, watcher)
    };
    let (seconds, processed) = (start.elapsed().as_secs_f64(), run.cluster().transport().counters.processed);
    println!("{seconds} {processed} {}", MEMORY.current_usage());
}

/// Puts one at a time, without clients, because their history always grows.
fn under_load<W: Watcher>(compacting: bool, events: u64, watcher: W) -> Run<W> {
    let mut scenario = Load::OneAtATime.scenario();
    scenario.raft.snapshot_threshold = if compacting { 1_000 } else { 0 };
    let mut run = Run::new(&scenario, watcher);
    assert!(run.run_until_that(ELECTION, |cluster| leader(cluster).is_some()), "a leader is elected");
    // More puts than the run will reach.
    let mut proposer = Proposer::new(Load::OneAtATime, events, run.cluster());
    while run.cluster().transport().counters.processed < events {
        if proposer.wants(run.cluster()) {
            proposer.refill(run.cluster_mut());
            run.after_direct_input();
        }
        run.step();
    }
    run
}

/// Clients that put and get over a network that loses messages.
fn with_clients() -> Scenario {
    Scenario {
        clients: 8,
        network: NetworkSettings { loss: 0.01, ..NetworkSettings::with_latency(Micros(500), Micros(2_000)) },
        workload: Workload::Steady { rate: 200.0, gets: 0.5 },
        ..Scenario::default()
    }
}

/// Clients in sessions that keep retrying while a majority is down, so unanswered requests pile up.
fn with_outage() -> Scenario {
    let file = r#"{
        "clients": 5,
        "workload": { "rate": 20 },
        "asking": { "retry_ms": 200, "sessions": true },
        "actions": [
            { "at_ms": 10, "do": "time_out", "replica": "S1" },
            { "at_ms": 1000, "do": "crash", "replica": "S3" },
            { "at_ms": 1000, "do": "crash", "replica": "S4" },
            { "at_ms": 1000, "do": "crash", "replica": "S5" }
        ]
    }"#;
    Scenario::read(file).expect("the scenario is valid")
}
