//! The histories of the bundled scenarios are linearizable, unless a rule that protects clients is off.

mod checker;
#[path = "../listing/mod.rs"]
mod listing;

use std::fs;
use std::path::PathBuf;

use raft_playground::check::linearizability::{BUDGET, Call, History, HistoryVerdict, Model, Report, check};
use raft_playground::cs3700::read_any;
use raft_playground::raft::{Micros, Rules};
use raft_playground::scenario::read_action;
use raft_playground::sim::{Run, Scenario, TimedAction};

/// How long a scenario without an end is run.
const WITHOUT_END: Micros = Micros(3_000_000);

fn folder() -> PathBuf {
    PathBuf::from("scenarios")
}

fn scenario(file: &str) -> Scenario {
    let text = fs::read_to_string(folder().join(file)).expect("the file is there");
    read_any(&text).unwrap_or_else(|bad| panic!("{file}: {bad}"))
}

/// The bundled scenarios of these folders.
fn files(folders: &[&str]) -> Vec<String> {
    let mut files = Vec::new();
    for prefix in folders {
        for name in listing::names_in(folder().join(prefix)) {
            if name.ends_with(".json") && name != "index.json" {
                files.push(format!("{prefix}{name}"));
            }
        }
    }
    files
}

fn clients_of(scenario: &Scenario) -> History {
    let mut run = Run::new(scenario, ());
    run.run_until(scenario.end.unwrap_or(WITHOUT_END));
    History::of(run.cluster().clients())
}

fn report(scenario: &Scenario) -> Report {
    check(&clients_of(scenario), Model::Store, BUDGET)
}

#[test]
fn with_all_rules_on_every_bundled_scenario_is_linearizable() {
    for file in files(&["", "course/", "rules/"]) {
        let scenario = Scenario { rules: Rules::default(), ..scenario(&file) };
        assert_eq!(report(&scenario).verdict, HistoryVerdict::Linearizable, "{file}");
    }
}

/// Without these rules a client gets an impossible answer.
const SEEN_BY_CLIENTS: [&str; 4] = [
    "rules/read-after-own-commit.json",
    "rules/read-after-confirmation.json",
    "rules/confirmation-bound-to-read.json",
    "rules/lease-shorter-than-timeout.json",
];

#[test]
fn without_the_rules_of_reads_the_last_get_cannot_be_placed() {
    for file in SEEN_BY_CLIENTS {
        assert_eq!(misplaced(&scenario(file)), last_get(&scenario(file)), "{file}");
    }
}

#[test]
fn a_put_executed_twice_is_detected_by_a_read_in_between() {
    let twice = scenario("rules/apply-once.json");
    // So far, the client that asked twice may just have been served late.
    assert_eq!(report(&twice).verdict, HistoryVerdict::Linearizable);
    let seen = Scenario { script: with_a_get(&twice, Micros::from_millis(630)), ..twice };
    assert_eq!(misplaced(&seen), last_get(&seen));
    assert_eq!(report(&Scenario { rules: Rules::default(), ..seen }).verdict, HistoryVerdict::Linearizable);
}

/// The operations that cannot be placed, of a run that is not linearizable.
fn misplaced(scenario: &Scenario) -> Vec<usize> {
    let report = report(scenario);
    assert_eq!(report.verdict, HistoryVerdict::NotLinearizable);
    report.keys.into_iter().flat_map(|key| key.misplaced).collect()
}

fn last_get(scenario: &Scenario) -> Vec<usize> {
    let history = clients_of(scenario);
    history.operations.iter().rposition(|operation| operation.call == Call::Get).into_iter().collect()
}

/// The script with a get of C2 in it.
fn with_a_get(scenario: &Scenario, at: Micros) -> Vec<TimedAction> {
    let get = r#"{"do": "request", "client": "C2", "to": "leader", "op": "get", "key": "x"}"#;
    let action = read_action(get, scenario.replicas, scenario.clients).expect("it reads");
    let mut script = scenario.script.clone();
    script.insert(script.partition_point(|timed| timed.at <= at), TimedAction { at, action });
    script
}

#[test]
fn opening_a_session_is_not_an_operation_of_the_history() {
    let scenario = scenario("rules/apply-once.json");
    let mut run = Run::new(&scenario, ());
    run.run_until(Micros::from_millis(1_500));
    let asked = run.cluster().clients().history().len();
    assert_eq!((asked, clients_of(&scenario).operations.len()), (7, 5), "two clients open one each");
}
