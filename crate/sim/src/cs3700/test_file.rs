//! A CS 3700 test file as a scenario, and the bounds of its verdict.
//!
//! One key is ours: `"grader": 1` runs the test with version 1 of the grader ([`GraderVersion`]). The page adds it when
//! it opens a link or file that was made with that version, so that the run replays as it did.

use crate::json::{BadInput, Json, JsonCursor, Object, Unit, plain};
use crate::raft::Micros;
use crate::scenario::{
    self, GraderVersion, MAX_PACKETS, NetworkSettings, Scenario, TimedAction, Workload, cs3700_event,
    in_order,
};
use crate::sim::Action;

/// The modelled latency of one hop over the grader's loopback. The real grader has no latency setting, so
/// this number is shown next to every latency measured in these tests.
const HOP: Micros = Micros(100);

const CLIENTS: u8 = 8;

/// Max time in a test file, chosen so that all three phases of a run fit within our time limit.
const LONGEST: u64 = 100_000;

/// A misplaced key that some CS 3700 files carry at the top level. The grader does not look there.
const MISPLACED: &str = "maximum_get_generation_fail_fraction";

/// A CS 3700 test file.
#[derive(Clone, Debug, PartialEq)]
pub struct TestFile {
    /// The scenario to run.
    pub scenario: Scenario,
    /// The bounds that the run must meet.
    pub bounds: Bounds,
}

/// The upper bounds of a figure's tiers, each exclusive: 'bonus', 'full', 'partial'.
pub type Tiers = [f64; 3];

/// The bounds that a run must meet.
#[derive(Clone, Debug, PartialEq)]
pub struct Bounds {
    /// Messages sent between replicas.
    pub total_msgs: Option<Tiers>,
    /// Requests that failed or were never answered.
    pub failures: Option<Tiers>,
    /// Answers that repeat an `ok`.
    pub duplicates: Option<Tiers>,
    /// The median latency, in seconds.
    pub median_latency: Option<Tiers>,
    /// The greatest share of gets that may go unanswered.
    pub unanswered_gets: f64,
    /// The greatest share of puts that may go unanswered.
    pub unanswered_puts: f64,
    /// The greatest share of gets that may be replaced by a put because the client had no key.
    pub ungenerated_gets: f64,
    /// The share of puts that may be batched with others. The rest need one message to each replica.
    pub batched_appends: f64,
}

impl Default for Bounds {
    fn default() -> Self {
        Self {
            total_msgs: None,
            failures: None,
            duplicates: None,
            median_latency: None,
            unanswered_gets: 0.5,
            unanswered_puts: 0.5,
            ungenerated_gets: 0.1,
            batched_appends: 0.5,
        }
    }
}

impl TestFile {
    /// Reads a test file.
    ///
    /// # Errors
    /// What is wrong with it, and where.
    pub fn read(text: &str) -> Result<Self, BadInput> {
        Self::from_json(&Json::parse(text)?)
    }

    /// Reads a test file from parsed JSON.
    ///
    /// # Errors
    /// What is wrong with it, and where.
    pub fn from_json(json: &Json) -> Result<Self, BadInput> {
        let mut object = JsonCursor::root(json, "test").object()?;
        let mut warnings = Vec::new();
        let mut scenario = read_run(&mut object)?;
        let bounds = match object.object("tests")? {
            Some(tests) => read_bounds(tests, &mut warnings)?,
            None => Bounds::default(),
        };
        if let Some(events) = object.get("events") {
            scenario.script = read_events(events, &scenario.workload, &mut warnings)?;
        }
        if let Some(cursor) = object.get(MISPLACED) {
            warnings.push(format!(
                "{}: the grader does not look for this key at the top level, so its {} is ignored and {} applies",
                cursor.place(),
                cursor.shown(),
                plain(bounds.ungenerated_gets),
            ));
        }
        object.finish_with_warning(&mut warnings);
        scenario.about = about(&scenario);
        scenario.warnings = warnings;
        Ok(Self { scenario, bounds })
    }
}

/// Everything but the events.
fn read_run(object: &mut Object<'_>) -> Result<Scenario, BadInput> {
    let seconds = object.need("lifetime")?.whole(5, LONGEST)?;
    let lifetime = Micros(seconds * 1_000_000);
    let replicas = object.need("replicas")?.whole(3, scenario::MAX_REPLICAS.into())? as u8;
    let requests = object.need("requests")?.whole(0, MAX_PACKETS)?;
    let mut wait = |key, default| match object.get(key) {
        Some(cursor) => cursor.time(Unit::S, Micros::ZERO, lifetime),
        None => Ok(Micros::from_millis(default)),
    };
    let start_wait = wait("start_wait", 5_000)?;
    let end_wait = wait("end_wait", 2_000)?;
    let mix = object.read("mix", scenario::share)?.unwrap_or(0.8);
    let loss = object.read("drops", scenario::share)?.unwrap_or(0.0);
    let max_packets = match object.get("max_packets") {
        Some(cursor) => cursor.whole(requests, MAX_PACKETS)?,
        None => default_max_packets(requests)?,
    };
    let mut scenario = Scenario {
        title: "Course test".into(),
        // A test file cannot name a revision, and stored runs of tests must replay.
        revision: scenario::Revision::FIRST,
        replicas,
        clients: CLIENTS,
        network: NetworkSettings { loss, ..NetworkSettings::with_latency(HOP, HOP) },
        workload: Workload::Cs3700 { requests, mix, start_wait, lifetime, max_packets },
        grader: object.read("grader", scenario::grader_version)?.unwrap_or(GraderVersion::V2),
        end: Some(start_wait.after(lifetime).after(end_wait)),
        ..Scenario::default()
    };
    object.set(&mut scenario.seed, "seed", scenario::seed)?;
    Ok(scenario)
}

fn default_max_packets(requests: u64) -> Result<u64, BadInput> {
    const DEFAULT: u64 = 20_000;
    if requests > DEFAULT {
        let message = format!("{requests} requests need max_packets: its default, {DEFAULT}, is too low");
        return Err(BadInput::new("test.requests".into(), message));
    }
    Ok(DEFAULT)
}

fn read_events(
    events: JsonCursor<'_>,
    workload: &Workload,
    warnings: &mut Vec<String>,
) -> Result<Vec<TimedAction>, BadInput> {
    let (start, longest) = match *workload {
        Workload::Cs3700 { start_wait, lifetime, .. } => (start_wait, lifetime),
        Workload::Steady { .. } => (Micros::ZERO, Micros::ZERO),
    };
    let mut script = Vec::new();
    for cursor in events.items()? {
        let mut object = cursor.object()?;
        let kind = object.need("type")?;
        let Some(event) = kind.word().and_then(cs3700_event) else {
            return Err(kind.refused("kill_leader, kill_non_leader, part_easy, part_hard or part_end"));
        };
        let at = object.need("time")?.time(Unit::S, Micros::ZERO, longest)?;
        script.push(TimedAction { at: start.after(at), action: Action::Cs3700(event) });
        object.finish_with_warning(warnings);
    }
    Ok(in_order(script))
}

fn read_bounds(mut tests: Object<'_>, warnings: &mut Vec<String>) -> Result<Bounds, BadInput> {
    let mut bounds = Bounds::default();
    if let Some(mut benchmarks) = tests.object("benchmarks")? {
        bounds.total_msgs = benchmarks.read("total_msgs", read_tiers)?;
        bounds.failures = benchmarks.read("failures", read_tiers)?;
        bounds.duplicates = benchmarks.read("duplicates", read_tiers)?;
        bounds.median_latency = benchmarks.read("median_latency", read_tiers)?;
        benchmarks.finish_with_warning(warnings);
    }
    tests.set(&mut bounds.unanswered_gets, "maximum_get_fail_fraction", scenario::share)?;
    tests.set(&mut bounds.unanswered_puts, "maximum_put_fail_fraction", scenario::share)?;
    tests.set(&mut bounds.ungenerated_gets, MISPLACED, scenario::share)?;
    tests.set(&mut bounds.batched_appends, "maximum_appends_batched_fraction", scenario::share)?;
    tests.finish_with_warning(warnings);
    Ok(bounds)
}

fn read_tiers(cursor: JsonCursor<'_>) -> Result<Tiers, BadInput> {
    let tiers = cursor.exactly::<3>("a list of three bounds: bonus, full, partial")?;
    let mut bounds = Tiers::default();
    for (bound, tier) in bounds.iter_mut().zip(&tiers) {
        *bound = tier.number(0.0, 1e9)?;
    }
    Ok(bounds)
}

/// Describes the test in a sentence, since the CS 3700 files have no description.
fn about(scenario: &Scenario) -> String {
    let Workload::Cs3700 { requests, mix, start_wait, lifetime, .. } = scenario.workload else {
        return String::new();
    };
    let mut about = format!("{requests} requests in {} s, {} of them gets", seconds(lifetime), percent(mix));
    if scenario.network.loss > 0.0 {
        about.push_str(&format!(
            "; {} of the messages between replicas are lost",
            percent(scenario.network.loss)
        ));
    }
    for timed in scenario.script.iter().take(10) {
        if let Action::Cs3700(event) = timed.action {
            let at = Micros(timed.at.0 - start_wait.0);
            about.push_str(&format!("; {} at {} s", scenario::cs3700_event_name(event), seconds(at)));
        }
    }
    about.push('.');
    about
}

fn seconds(time: Micros) -> String {
    plain(time.0 as f64 / 1e6)
}

fn percent(share: f64) -> String {
    // Rounded, since 0.07 × 100 is 7.000000000000001.
    format!("{} %", plain((share * 1e7).round() / 1e5))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cs3700::read_any;
    use crate::sim::Cs3700Event;

    const REQUIRED_KEYS: &str = r#""lifetime": 30, "replicas": 5, "requests": 500"#;

    /// A test file with the required keys, and these.
    fn with(keys: &str) -> String {
        if keys.is_empty() { format!("{{{REQUIRED_KEYS}}}") } else { format!("{{{REQUIRED_KEYS}, {keys}}}") }
    }

    fn read(text: &str) -> TestFile {
        TestFile::read(text).unwrap_or_else(|bad| panic!("{text}: {bad}"))
    }

    fn error_of(text: &str) -> String {
        TestFile::read(text).expect_err(text).to_string()
    }

    fn seconds(seconds: u64) -> Micros {
        Micros(seconds * 1_000_000)
    }

    #[test]
    fn the_defaults_are_those_of_cs3700() {
        let TestFile { scenario, bounds } = read(&with(""));
        assert_eq!((scenario.replicas, scenario.clients), (5, 8));
        assert_eq!(
            scenario.workload,
            Workload::Cs3700 {
                requests: 500,
                mix: 0.8,
                start_wait: seconds(5),
                lifetime: seconds(30),
                max_packets: 20_000,
            }
        );
        assert_eq!(scenario.end, Some(seconds(5 + 30 + 2)));
        let hop = NetworkSettings::with_latency(HOP, HOP);
        assert_eq!(scenario.network, hop);
        assert_eq!(scenario.raft, Scenario::default().raft);
        assert_eq!(scenario.about, "500 requests in 30 s, 80 % of them gets.");
        assert_eq!(scenario.warnings, [""; 0]);
        assert_eq!(bounds, Bounds::default());
    }

    #[test]
    fn every_key_of_a_test_file_is_read() {
        let TestFile { scenario, bounds } = read(&with(
            r#""mix": 0.07, "start_wait": 3, "end_wait": 2.5, "drops": 0.15, "max_packets": 900000, "seed": 9,
               "events": [{"type": "part_end", "time": 20}, {"type": "kill_leader", "time": 8}],
               "tests": {"benchmarks": {"total_msgs": [1000, 3000, 4000], "failures": [1, 10, 100],
                                        "duplicates": [0, 5, 10], "median_latency": [0.00015, 0.005, 0.05]},
                         "maximum_get_fail_fraction": 0.4, "maximum_put_fail_fraction": 0.3,
                         "maximum_get_generation_fail_fraction": 0.2, "maximum_appends_batched_fraction": 0.6}"#,
        ));
        let Workload::Cs3700 { mix, start_wait, max_packets, .. } = scenario.workload else { unreachable!() };
        assert_eq!((mix, start_wait, max_packets), (0.07, seconds(3), 900_000));
        assert_eq!(scenario.end, Some(Micros(35_500_000)));
        assert_eq!((scenario.network.loss, scenario.seed), (0.15, 9));
        assert_eq!(
            scenario.script,
            [
                TimedAction { at: seconds(3 + 8), action: Action::Cs3700(Cs3700Event::KillLeader) },
                TimedAction { at: seconds(3 + 20), action: Action::Cs3700(Cs3700Event::PartEnd) },
            ]
        );
        assert_eq!(
            scenario.about,
            "500 requests in 30 s, 7 % of them gets; 15 % of the messages between replicas are lost; \
             kill_leader at 8 s; part_end at 20 s."
        );
        let expected = Bounds {
            total_msgs: Some([1_000.0, 3_000.0, 4_000.0]),
            failures: Some([1.0, 10.0, 100.0]),
            duplicates: Some([0.0, 5.0, 10.0]),
            median_latency: Some([0.00015, 0.005, 0.05]),
            unanswered_gets: 0.4,
            unanswered_puts: 0.3,
            ungenerated_gets: 0.2,
            batched_appends: 0.6,
        };
        assert_eq!(bounds, expected);
        assert_eq!(scenario.warnings, [""; 0]);
    }

    #[test]
    fn the_required_keys_are_required() {
        for (text, key) in [
            (r#"{"replicas": 5, "requests": 1}"#, "lifetime"),
            (r#"{"lifetime": 5, "requests": 1}"#, "replicas"),
            (r#"{"lifetime": 5, "replicas": 5}"#, "requests"),
        ] {
            assert_eq!(error_of(text), format!("test: the key \"{key}\" is missing"));
        }
    }

    #[test]
    fn a_value_at_its_limit_is_allowed() {
        for text in [
            r#"{"lifetime": 5, "replicas": 3, "requests": 0}"#.into(),
            r#"{"lifetime": 100000, "replicas": 21, "requests": 20000}"#.into(),
            r#"{"lifetime": 30, "replicas": 5, "requests": 900000, "max_packets": 900000}"#.into(),
            with(r#""start_wait": 0, "end_wait": 30, "mix": 0, "drops": 1, "max_packets": 500"#),
            with(r#""events": [{"type": "part_easy", "time": 0}, {"type": "part_hard", "time": 30}]"#),
        ] {
            assert_eq!(read(&text).scenario.warnings, [""; 0], "{text}");
        }
    }

    #[test]
    fn a_value_beyond_its_limit_is_refused_with_place_value_and_limit() {
        for (key, value, allowed) in [
            ("lifetime", "4", "a whole number from 5 to 100000"),
            ("lifetime", "100001", "a whole number from 5 to 100000"),
            ("lifetime", "5.5", "a whole number from 5 to 100000"),
            ("replicas", "2", "a whole number from 3 to 21"),
            ("replicas", "22", "a whole number from 3 to 21"),
            ("requests", "-1", "a whole number from 0 to 900000"),
            ("requests", "900001", "a whole number from 0 to 900000"),
            ("start_wait", "31", "0 to 30 s"),
            ("end_wait", "-1", "0 to 30 s"),
            ("end_wait", "0.0000015", "whole microseconds, so s with at most 6 decimals"),
            ("mix", "1.5", "0 to 1"),
            ("drops", "-0.5", "0 to 1"),
            ("drops", "\"some\"", "a number from 0 to 1"),
            ("max_packets", "499", "a whole number from 500 to 900000"),
            ("max_packets", "900001", "a whole number from 500 to 900000"),
            ("seed", "0.5", "a whole number from 0 to 9007199254740991"),
            ("events", "{}", "a list"),
            ("tests", "[]", "an object"),
        ] {
            let mut object: serde_json::Value = serde_json::from_str(&with("")).expect("it is JSON");
            object[key] = serde_json::from_str(value).expect("it is JSON");
            let value = object[key].to_string();
            let said = error_of(&object.to_string());
            assert_eq!(said, format!("test.{key}: {value} is not allowed: expected {allowed}"));
        }
    }

    #[test]
    fn a_value_beyond_its_limit_is_refused_inside_events_and_tests_too() {
        for (keys, said) in [
            (
                r#""events": [{"type": "kill_all", "time": 1}]"#,
                "test.events[0].type: \"kill_all\" is not allowed: expected kill_leader, kill_non_leader, part_easy, part_hard \
                 or part_end",
            ),
            (r#""events": [{"time": 1}]"#, "test.events[0]: the key \"type\" is missing"),
            (r#""events": [{"type": "part_end"}]"#, "test.events[0]: the key \"time\" is missing"),
            (
                r#""events": [{"type": "part_end", "time": 30.5}]"#,
                "test.events[0].time: 30.5 is not allowed: expected 0 to 30 s",
            ),
            (
                r#""tests": {"benchmarks": {"failures": [1, 2]}}"#,
                "test.tests.benchmarks.failures: [1,2] is not allowed: expected a list of three bounds: bonus, full, partial",
            ),
            (
                r#""tests": {"benchmarks": {"failures": [1, 2, -1]}}"#,
                "test.tests.benchmarks.failures[2]: -1 is not allowed: expected 0 to 1000000000",
            ),
            (
                r#""tests": {"maximum_put_fail_fraction": 1.5}"#,
                "test.tests.maximum_put_fail_fraction: 1.5 is not allowed: expected 0 to 1",
            ),
        ] {
            assert_eq!(error_of(&with(keys)), said);
        }
    }

    #[test]
    fn more_requests_than_the_default_max_packets_require_that_key() {
        assert_eq!(
            error_of(r#"{"lifetime": 30, "replicas": 5, "requests": 20001}"#),
            "test.requests: 20001 requests need max_packets: its default, 20000, is too low"
        );
    }

    #[test]
    fn a_misplaced_key_is_ignored_with_a_warning_as_by_the_grader() {
        let test = read(&with(r#""maximum_get_generation_fail_fraction": 0.2"#));
        assert_eq!(test.bounds.ungenerated_gets, 0.1);
        assert_eq!(
            test.scenario.warnings,
            [
                "test.maximum_get_generation_fail_fraction: the grader does not look for this key at the top level, so \
              its 0.2 is ignored and 0.1 applies"
            ]
        );
    }

    #[test]
    fn other_unknown_keys_are_ignored_with_a_warning() {
        let test = read(&with(
            r#""speed": 1, "zoom": 2, "tests": {"x": 1, "benchmarks": {"y": 1}},
               "events": [{"type": "part_end", "time": 1, "note": ""}]"#,
        ));
        assert_eq!(
            test.scenario.warnings,
            [
                "test.tests.benchmarks: the unknown key \"y\" is ignored",
                "test.tests: the unknown key \"x\" is ignored",
                "test.events[0]: the unknown key \"note\" is ignored",
                "test: the unknown key \"speed\" is ignored, along with others",
            ]
        );
    }

    #[test]
    fn stored_test_files_name_their_grader_version_and_others_use_the_newest() {
        let version = |text: &str| read(text).scenario.grader;
        assert_eq!(version(&with("")), GraderVersion::V2);
        assert_eq!(version(&with(r#""grader": 1"#)), GraderVersion::V1);
        assert_eq!(
            error_of(&with(r#""grader": 3"#)),
            "test.grader: 3 is not allowed: expected a whole number from 1 to 2"
        );
    }

    #[test]
    fn the_keys_of_a_text_decide_its_format() {
        assert_eq!(read_any(&with("")), Ok(read(&with("")).scenario));
        assert_eq!(read_any("{}"), Ok(Scenario::default()));
        for (text, place) in
            [(r#"{"lifetime": 30}"#, "test"), (r#"{"replicas": 0}"#, "scenario.replicas"), ("3", "scenario")]
        {
            assert_eq!(read_any(text).expect_err(text).place, place);
        }
    }
}
