//! What the page offers to vary in a run, with values that are worth comparing.

use serde::Serialize;

use crate::json::{BadInput, Json};
use crate::raft::{Micros, Rule};
use crate::scenario::settings::{Kind, ROWS, WORDS};

use super::json_path::{get, items, number, pairs, texts};
use super::source::{Source, SourceStep};
use super::variation::{Quantity, json_number, typed};
use super::words::{describe, setting_label, time};

/// A long script would bury the settings.
const MAX_ACTIONS: usize = 12;

const LOSSES: &str = "0%, 10%, 30%, 50%, 70%";

/// The keys that the page offers first.
const COMMON: [&str; 9] = [
    "raft",
    "replicas",
    "raft.election_timeout_ms",
    "raft.pre_vote",
    "raft.reads",
    "network.latency_ms",
    "network.loss",
    "disk.sync_ms",
    "disk.sync_ms_of.leader",
];

/// One thing that can vary.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct VaryChoice {
    pub(super) group: String,
    pub(super) label: String,
    pub(super) key: String,
    /// Suggested values, as people type them.
    pub(super) values: String,
    /// "ms", or empty.
    unit: &'static str,
    /// Whether the page offers it before the reader asks for more.
    pub(super) is_common: bool,
}

/// Everything that the page offers for this scenario.
pub fn choices(scenario: &str) -> Result<Vec<VaryChoice>, BadInput> {
    let mut source = Source::read(scenario)?;
    if source.is_setup_first {
        source.start_with(&source.setup_steps(None))?;
    }

    let mut choices = choices_for(&source);
    if !source.uses_common_latency() {
        choices.retain(|choice| choice.key != "network.latency_ms");
    }
    Ok(choices)
}

pub fn choices_for(source: &Source) -> Vec<VaryChoice> {
    let mut source = source.clone();
    source.start_with_last_layout();

    let mut list = List { source: &source, choices: Vec::new() };
    list.add_cluster();
    list.add_regions();
    list.add_actions();
    list.add_settings();
    list.add_single_replicas();

    for rule in Rule::ALL {
        let name = rule.name();
        list.add("Rules", &format!("Switch off {name}"), &format!("rules_off.{name}"), "no, yes");
    }
    list.choices
}

struct List<'a> {
    source: &'a Source,
    choices: Vec<VaryChoice>,
}

impl<'a> List<'a> {
    fn add(&mut self, group: &str, label: &str, key: &str, values: &str) {
        let unit = if Quantity::of(key).is_time() { "ms" } else { "" };
        let first_fault = self.source.steps.iter().find(|step| step.is_fault());
        let is_common = COMMON.contains(&key)
            || (key == "first_leader" && self.source.regions().len() > 1)
            || first_fault.is_some_and(|step| key == format!("actions.{}", step.index));

        self.choices.push(VaryChoice {
            group: group.into(),
            label: label.into(),
            key: key.into(),
            values: values.into(),
            unit,
            is_common,
        });
    }

    /// A setting's value at the end of the run.
    fn current(&self, section: &str, key: &str) -> &'a Json {
        let changed = self.source.steps.iter().rev().find_map(|step| get(&step.action, &[section, key]));
        changed.or(get(&self.source.file, &[section, key])).unwrap_or(&Json::Null)
    }

    fn add_cluster(&mut self) {
        self.add("Cluster", "Which Raft", "raft", "paper, etcd");
        self.add("Cluster", "Number of replicas", "replicas", "3, 4, 5, 7");

        let clients = number(self.source.file.get("clients")).unwrap_or_default().clamp(1.0, 25.0);
        self.add(
            "Cluster",
            "Number of clients",
            "clients",
            &format!("{clients}, {}", (4.0 * clients).min(26.0)),
        );
    }

    fn add_regions(&mut self) {
        let source = self.source;
        let regions = pairs(source.file.get("regions"));
        let timeouts = scaled(self.current("raft", "election_timeout_ms"), &[1.0, 2.0, 4.0]);

        let has_voter =
            |members| source.voters.iter().any(|id| texts(Some(members)).contains(&&*id.to_string()));
        let with_voters: Vec<&str> =
            regions.iter().filter(|(_, members)| has_voter(members)).map(|(name, _)| name.as_str()).collect();
        if with_voters.len() > 1 {
            self.add("Cluster", "First leader's region", "first_leader", &with_voters.join(", "));
        } else {
            let names: Vec<String> = source.voters.names().into_iter().take(5).collect();
            self.add("Cluster", "First leader", "first_leader", &names.join(", "));
        }

        for link in items(source.file.get("links")) {
            let [one, other] = texts(link.get("between"))[..] else { continue };
            let place = if one == other { format!("inside {one}") } else { format!("{one}–{other}") };
            let latency = link.get("latency_ms").unwrap_or(self.current("network", "latency_ms"));

            let key = format!("links.{one}-{other}");
            let latencies = scaled(latency, &[0.5, 1.0, 2.0]);
            self.add("Links", &format!("One-way latency {place}"), &format!("{key}.latency_ms"), &latencies);
            self.add("Links", &format!("Loss {place}"), &format!("{key}.loss"), LOSSES);
        }

        if regions.len() < 2 {
            return;
        }
        for name in with_voters {
            let key = format!("election_timeout_ms_of.{name}");
            self.add("Regions", &format!("Election timeout in {name}"), &key, &timeouts);
        }
        for member in regions.iter().flat_map(|(_, members)| texts(Some(members))) {
            let names = source.regions().join(", ");
            self.add("Regions", &format!("{member}'s region"), &format!("regions.{member}"), &names);
        }
    }

    fn add_actions(&mut self) {
        let steps = &self.source.steps;
        let is_offered = |step: &SourceStep| match step.name() {
            "request" => false,
            "tune" => step.is_by_role,
            _ => !step.is_about_message(),
        };

        let offered = steps.iter().zip(describe(steps)).filter(|(step, _)| is_offered(step));
        for (step, sentence) in offered.take(MAX_ACTIONS) {
            let group = format!("At {}: {sentence}", time(step.at));
            let key = format!("actions.{}", step.index);

            self.add(&group, &format!("With and without: {sentence}"), &key, "off, on");
            for (option, label, values) in self.options_of(step) {
                self.add(&group, label, &format!("{key}.{option}"), &values);
            }
        }
    }

    /// The key, the label and the values of each of an action's options.
    fn options_of(&self, step: &SourceStep) -> Vec<(String, &'static str, String)> {
        let action = &step.action;
        let times =
            |key: &str, factors: &[f64]| scaled(action.get(key).unwrap_or(&json_number(1_000.0)), factors);
        let regions = self.source.regions().join(", ");

        let mut options = Vec::new();
        let mut add = |key: &str, label, values: String| options.push((key.to_string(), label, values));

        match step.name() {
            "fault" | "random_faults" => {
                // A fault must end before it repeats.
                add("for_ms", "Fault's duration", times("for_ms", &[0.1, 0.5, 1.0]));
                if action.get("every_ms").is_some() || step.name() == "random_faults" {
                    add("every_ms", "Time between faults", times("every_ms", &[1.0, 2.0, 4.0]));
                }
                if action.get("sync_ms").is_some() {
                    add("sync_ms", "Slow disk's write time", times("sync_ms", &[0.1, 0.5, 1.0]));
                } else if step.name() == "fault" {
                    add("kind", "Kind of fault", "crash, isolate, pause".into());
                }
                if step.name() == "fault" {
                    add("target", "Fault's target", "leader, follower".into());
                }
            }
            "flap" | "rolling_restart" => {
                if step.name() == "rolling_restart" {
                    add("transfer", "Leadership transfer", "off, on".into());
                }
                add("down_ms", "Time down", times("down_ms", &[0.1, 0.5, 1.0, 2.0]));
                add("up_ms", "Time up", times("up_ms", &[0.1, 0.5, 1.0, 2.0]));
            }
            "crash" | "isolate" | "pause" if action.get("torn").is_none() && self.is_never_repaired(step) => {
                add("do", "Kind of fault", "crash, isolate, pause".into());
            }
            "crash_region" | "isolate_region" if self.is_never_repaired(step) => {
                add("region", "Lost region", regions);
            }
            "move" | "move_leader" if !regions.is_empty() => add("to", "New region", regions),
            "restart" | "resume" | "heal" | "restore_region" if step.at > Micros::ZERO => {
                let at = json_number(step.at.0.div_ceil(1_000) as f64);
                add("at_ms", "Time of the repair", scaled(&at, &[1.0, 1.5, 2.0]));
            }
            "add" if step.at > Micros::ZERO => {
                // The later a replica joins, the more entries it lacks.
                let at = json_number(step.at.0.next_multiple_of(1_000_000) as f64 / 1_000.0);
                add("at_ms", "Time of joining", scaled(&at, &[1.0, 5.0, 20.0]));
            }
            "link" if action.get("latency_ms").is_some() => {
                add("latency_ms", "Link's one-way latency", times("latency_ms", &[0.5, 1.0, 2.0]));
                add("loss", "Link's loss", LOSSES.into());
            }
            "link" => add("loss", "Link's loss", LOSSES.into()),
            _ => {}
        }

        for (replica, time) in pairs(get(action, &["disk", "sync_ms_of"])) {
            if number(Some(time)) > Some(0.0) {
                add(
                    &format!("disk.sync_ms_of.{replica}"),
                    "Slow disk's write time",
                    scaled(time, &[0.1, 0.5, 1.0]),
                );
            }
        }
        options
    }

    /// A repair fits only one kind of fault, and only one place.
    fn is_never_repaired(&self, fault: &SourceStep) -> bool {
        let mut later = self.source.steps.iter().filter(|step| step.index > fault.index);
        !later.any(|step| matches!(step.name(), "restart" | "resume" | "heal" | "restore_region"))
    }

    fn add_settings(&mut self) {
        for (row, words) in ROWS.iter().zip(WORDS) {
            let current = self.current(row.section, row.key);
            let values = match (row.key, row.kind) {
                (_, Kind::Disks) => continue,
                (_, Kind::Flag) => "off, on".into(),
                (_, Kind::Way) => "log, read_index, lease".into(),
                ("gets", _) => "10%, 50%, 90%".into(),
                (_, Kind::Share) => LOSSES.into(),
                ("latency_ms", _) => scaled(current, &[0.1, 1.0, 2.0, 5.0]),
                ("max_batch", _) => "1, 8, 64".into(),
                ("window", _) => "1, 4, 16".into(),
                ("resend_ms", _) => "0, 20, 40".into(),
                ("snapshot_threshold", _) => "0, 10, 100".into(),
                ("snapshot_chunk", _) => "16, 256, 4096".into(),
                ("sync_ms", _) => "0, 1, 10, 50".into(),
                ("retry_ms", _) => "100, 300, 1000".into(),
                ("rate", _) => "10, 50, 200".into(),
                _ => scaled(current, &[0.5, 1.0, 2.0]),
            };

            let group = if words.group.is_empty() { "Other settings" } else { words.group };
            self.add(
                group,
                setting_label(row.section, row.key),
                &format!("{}.{}", row.section, row.key),
                &values,
            );
        }
    }

    fn add_single_replicas(&mut self) {
        if self.source.voters.len() < 2 {
            return;
        }

        let latencies = scaled(self.current("network", "latency_ms"), &[1.0, 5.0, 20.0]);
        let timeouts = scaled(self.current("raft", "election_timeout_ms"), &[0.5, 1.0, 5.0]);
        for (label, key, values) in [
            ("Leader's disk write time", "disk.sync_ms_of.leader", "0, 10, 100"),
            ("One follower's disk write time", "disk.sync_ms_of.follower", "0, 10, 100"),
            ("One follower's election timeout", "election_timeout_ms_of.follower", &timeouts),
            ("One-way latency, leader to one follower", "links.leader-follower.latency_ms", &latencies),
            ("Loss, leader to one follower", "links.leader-follower.loss", "0%, 30%, 70%, 100%"),
        ] {
            self.add("One replica or link", label, key, values);
        }
    }
}

/// Multiples of a number or a range.
fn scaled(value: &Json, factors: &[f64]) -> String {
    let times = |json: &Json, factor: f64| {
        json_number((number(Some(json)).unwrap_or_default() * factor * 1_000.0).round() / 1_000.0)
    };
    let multiple = |&factor: &f64| match value {
        Json::List(ends) => Json::List(ends.iter().map(|end| times(end, factor)).collect()),
        single => times(single, factor),
    };

    let mut values: Vec<String> = factors.iter().map(multiple).map(|value| typed("", &value)).collect();
    values.dedup();
    values.join(", ")
}
