//! Same scenario, same seed, same actions: same trace, wherever it runs.
//!
//! `trace_hashes.txt` has one line per scenario, with the end of its run and its hash. This test checks the
//! native headless driver against it. `tests/facade` checks the same driver in Node and in Chromium, and
//! `web/tests/unit/engine/run/trace-hashes.test.ts` checks the page's queue with the module that the page loads.
//!
//! No line ever changes, because stored runs would then replay differently. For a new scenario,
//! `RECORD=1 cargo test --test trace_hashes` adds its line.

mod headless;
#[path = "../listing/mod.rs"]
mod listing;

use std::collections::BTreeSet;
use std::fs;

use raft_playground::json::Json;
use raft_playground::raft::{Event, Micros};
use raft_playground::scenario::HostFault;
use raft_playground::sim::{Cluster, Handled, MessageOutcome, Record, RecordKind, Run, Scenario, Watcher};

const FOLDERS: [&str; 6] = [
    "scenarios",
    "scenarios/course",
    "scenarios/experiments",
    "scenarios/real",
    "scenarios/rules",
    "tests/scenarios",
];

/// The bundled scenarios, and those in `tests/scenarios` that do what no bundled one does.
fn files() -> BTreeSet<String> {
    FOLDERS
        .iter()
        .flat_map(|folder| listing::names_in(folder).into_iter().map(move |name| format!("{folder}/{name}")))
        .filter(|file| file.ends_with(".json") && file != "scenarios/index.json")
        .collect()
}

fn text(path: &str) -> String {
    fs::read_to_string(path).expect("the file is there")
}

#[test]
fn every_scenario_matches_its_recorded_trace() {
    let files = files();
    let stored = files.iter().map(|file| headless::line(file, &text(file)));
    let new = files.iter().filter(|file| file.starts_with("scenarios/course/"));
    let new = new.map(|file| headless::line(&format!("{file}{}", headless::NEW), &text(file)));
    let lines: Vec<String> = stored.chain(new).collect();
    let found = lines.join("\n") + "\n";

    let recorded = text("tests/trace_hashes.txt");
    let changed: Vec<&str> = recorded.lines().filter(|&line| !lines.iter().any(|now| now == line)).collect();
    assert!(changed.is_empty(), "these runs have changed (file, end in µs, records, hash): {changed:#?}");

    if std::env::var_os("RECORD").is_some() {
        fs::write("tests/trace_hashes.txt", found).expect("the file can be written");
    } else {
        assert!(
            found == recorded,
            "a scenario has no line yet. Run `RECORD=1 cargo test --test trace_hashes`"
        );
    }
}

/// The records that actions caused in a run.
#[derive(Default)]
struct Recorder(Vec<RecordKind>);

impl Watcher for Recorder {
    fn see(&mut self, _: &Cluster, records: &[Record]) {
        self.0.extend(records.iter().map(|record| record.kind));
    }
}

impl Recorder {
    fn has(&self, wanted: impl Fn(&RecordKind) -> bool) -> bool {
        self.0.iter().any(wanted)
    }
}

/// The headless run of a file of `tests/scenarios`, to its end.
fn run(name: &str) -> Run<Recorder> {
    let scenario = headless::read_stored(&text(&format!("tests/scenarios/{name}.json"))).expect("it reads");
    let mut run = Run::new(&scenario, Recorder::default());
    run.run_until(scenario.end.unwrap_or(Micros(3_000_000)));
    run
}

#[test]
fn the_recorded_runs_cover_every_action_on_a_message() {
    for name in ["message-actions", "ties"] {
        let recorder = run(name).watcher;
        for wanted in [Handled::Delivered, Handled::Delayed, Handled::Duplicated] {
            let found =
                recorder.has(|kind| matches!(kind, RecordKind::Handled { how, .. } if *how == wanted));
            assert!(found, "no message of {name} is {wanted:?}");
        }
        assert!(recorder.has(|kind| matches!(kind, RecordKind::MessageGone)), "no message of {name} is gone");
        let dropped =
            |kind: &RecordKind| matches!(kind, RecordKind::Ended { how: MessageOutcome::Dropped, .. });
        assert!(recorder.has(dropped), "no message of {name} is dropped");
    }
}

#[test]
fn the_recorded_runs_cover_every_kind_of_action() {
    const KINDS: [&str; 26] = [
        "crash",
        "restart",
        "time_out",
        "isolate",
        "partition",
        "cut",
        "heal",
        "request",
        "deliver",
        "delay",
        "drop",
        "duplicate",
        "tune",
        "compact",
        "kill_leader",
        "kill_non_leader",
        "part_easy",
        "part_hard",
        "part_end",
        "transfer",
        "add",
        "remove",
        "replace",
        "configure",
        "align_timers",
        "spread_timers",
    ];
    let all: String =
        files().iter().filter(|file| file.starts_with("tests/")).map(|file| text(file)).collect();
    for kind in KINDS.into_iter().chain(HostFault::names()) {
        assert!(all.contains(&format!("\"do\": \"{kind}\"")), "nothing does {kind}");
    }
}

/// These runs identify the engine of a submission. A setting that none of them uses could change its run
/// unnoticed.
#[test]
fn the_recorded_runs_cover_every_setting() {
    let written = |scenario: &Scenario| Json::parse(&scenario.write()).expect("it is JSON");
    let usual = written(&Scenario::default());
    // Some are written only if they differ from the default.
    let rarer = r#"{"disk": {"blocks": true, "sync_ms_of": {"S1": 1}}, "workload": {"rate": 1, "gets": 1}}"#;
    let everything = written(&Scenario::read(rarer).expect("it is a scenario"));
    let all: Vec<Json> = files().iter().map(|file| Json::parse(&text(file)).expect("it is JSON")).collect();
    for group in ["raft", "network", "disk", "asking", "workload"] {
        let Some(Json::Object(settings)) = everything.get(group) else { panic!("a scenario has {group}") };
        for name in settings.iter().map(|(name, _)| name) {
            let usual = usual.get(group).and_then(|settings| settings.get(name));
            let differs = |run: &Json| run.get(group)?.get(name).map(|value| Some(value) != usual);
            assert!(all.iter().any(|run| differs(run) == Some(true)), "no run has another {group}.{name}");
        }
    }
}

#[test]
fn one_recorded_run_does_everything_with_snapshots_and_torn_writes() {
    let recorder = run("snapshots").watcher;
    for (name, found) in [
        ("compacted", recorder.has(|kind| matches!(kind, RecordKind::Node(Event::Compacted { .. })))),
        ("sent", recorder.has(|kind| matches!(kind, RecordKind::Node(Event::SnapshotSent { .. })))),
        ("installed", recorder.has(|kind| matches!(kind, RecordKind::Node(Event::Installed { .. })))),
        ("torn", recorder.has(|kind| matches!(kind, RecordKind::TornTailCut { .. }))),
    ] {
        assert!(found, "nothing is {name}");
    }
}

#[test]
fn one_recorded_run_ends_when_its_packets_run_out() {
    let run = run("packets-run-out");
    assert!(run.cluster().is_over() && run.next_at() < Micros(6_000_000));
    assert!(run.watcher.has(|kind| matches!(kind, RecordKind::Crashed { .. })));
    assert!(
        !run.watcher.has(|kind| matches!(kind, RecordKind::Restarted { .. })),
        "that lies behind the end"
    );
}
