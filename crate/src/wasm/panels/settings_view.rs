//! A run's current settings in the shape of a scenario file, and how the settings panel shows them.

use serde::ser::SerializeStruct;
use serde::{Serialize, Serializer};
use tsify::Tsify;

use crate::raft::{Micros, NodeSet, Rule, Rules};
use crate::scenario::settings::{COUNT, Kind, ROWS, Value, WORDS, in_page_order};
use crate::scenario::{MAX_CLIENTS, MAX_REPLICAS};
use crate::sim::{Cluster, Scenario};

use super::layout_view::{LayoutView, RunningFaultView};

/// Settings, as the panel shows them.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct SettingsView {
    title: String,
    about: String,
    replicas: u8,
    /// The initial voters, unless all replicas vote.
    voters: Option<Vec<String>>,
    clients: u8,
    limits: LimitsView,
    seed: f64,
    revision: u8,
    #[tsify(type = "RaftSettings")]
    raft: Section,
    #[tsify(type = "NetworkSettings")]
    network: Section,
    #[tsify(type = "Omit<DiskSettings, 'sync_ms_of'>")]
    disk: Section,
    /// The replicas whose disks take another time, in ms.
    own_disks: Vec<(String, f64)>,
    #[tsify(type = "ClientSettings")]
    #[serde(rename = "asking")]
    client_settings: Section,
    #[tsify(type = "WorkloadSettings")]
    workload: Section,
    rules: Vec<RuleView>,
    end_ms: Option<f64>,
    warnings: Vec<String>,
    /// Missing if all replicas and links are alike.
    #[serde(skip_serializing_if = "Option::is_none")]
    layout: Option<LayoutView>,
    /// The region or replica that starts the first election.
    #[serde(skip_serializing_if = "Option::is_none")]
    first_leader: Option<String>,
    /// The faults that are running, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    faults: Option<Vec<RunningFaultView>>,
}

/// The size limits of a cluster.
#[derive(Serialize, Tsify)]
pub struct LimitsView {
    replicas: u8,
    clients: u8,
}

/// One section of a scenario file, with the values of all settings.
struct Section {
    name: &'static str,
    values: [Value; COUNT],
}

impl Serialize for Section {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self { name, values } = self;
        let mut object = serializer.serialize_struct(name, COUNT)?;
        for (row, value) in ROWS.iter().zip(values) {
            if row.section == *name && !matches!(value, Value::Nothing) {
                object.serialize_field(row.key, value)?;
            }
        }
        object.end()
    }
}

/// One rule of Raft, in force or not.
#[derive(Serialize, Tsify)]
pub struct RuleView {
    name: &'static str,
    section: &'static str,
    reason: &'static str,
    on: bool,
}

fn millis(time: Micros) -> f64 {
    time.0 as f64 / 1_000.0
}

impl SettingsView {
    pub(in crate::wasm) fn new(scenario: &Scenario, cluster: &Cluster) -> Self {
        let replica_config = cluster.replica_config();
        let values = cluster.setup().values();
        let section = |name| Section { name, values };
        let layout = cluster.layout();
        let faults = cluster.running_faults();

        Self {
            title: scenario.title.clone(),
            about: scenario.about.clone(),
            replicas: scenario.replicas,
            voters: scenario.voters.map(NodeSet::names),
            clients: scenario.clients,
            limits: LimitsView { replicas: MAX_REPLICAS, clients: MAX_CLIENTS },
            seed: scenario.seed as f64,
            revision: scenario.revision.number(),
            raft: section("raft"),
            network: section("network"),
            disk: section("disk"),
            own_disks: replica_config
                .sync_of
                .iter()
                .map(|&(id, own)| (id.to_string(), millis(own)))
                .collect(),
            client_settings: section("asking"),
            workload: section("workload"),
            rules: Rule::ALL.iter().map(|&rule| RuleView::new(rule, replica_config.rules)).collect(),
            end_ms: scenario.end.map(millis),
            warnings: scenario.warnings.clone(),
            layout: (!layout.is_empty()).then(|| LayoutView::of(layout)),
            first_leader: scenario.first_leader.as_ref().map(ToString::to_string),
            faults: (!faults.is_empty()).then(|| faults.into_iter().map(RunningFaultView::of).collect()),
        }
    }
}

impl RuleView {
    const fn new(rule: Rule, rules: Rules) -> Self {
        Self { name: rule.name(), section: rule.section(), reason: rule.reason(), on: rules.on(rule) }
    }
}

/// How the page shows a setting. Empty texts are omitted.
#[derive(Serialize, Tsify)]
pub struct SettingView {
    /// Its section in a scenario file.
    #[tsify(type = "'raft' | 'network' | 'disk' | 'asking' | 'workload'")]
    section: &'static str,
    /// Its key there.
    key: &'static str,
    #[tsify(type = "'flag' | 'whole' | 'time' | 'range' | 'share' | 'rate' | 'way'")]
    kind: &'static str,
    /// Its minimum, with times in ms; 0 if it is not a number.
    min: f64,
    max: f64,
    /// The heading of its group.
    group: &'static str,
    label: &'static str,
    unit: &'static str,
    /// What 0 means, if it is a special value.
    zero: &'static str,
    /// The note below it.
    note: &'static str,
}

impl SettingView {
    /// The settings that can change during a run, in the page's order.
    pub(in crate::wasm) fn all() -> Vec<Self> {
        in_page_order().map(Self::of).collect()
    }

    fn of(nth: usize) -> Self {
        let (row, words) = (ROWS[nth], WORDS[nth]);
        let (min, max) = row.kind.limits().unwrap_or_default();
        let (kind, unit) = match row.kind {
            Kind::Flag | Kind::Disks => ("flag", ""),
            Kind::Whole(..) => ("whole", words.unit),
            Kind::Time(..) => ("time", "ms"),
            Kind::Range(..) => ("range", "ms"),
            Kind::Share => ("share", ""),
            Kind::Rate(_) => ("rate", words.unit),
            Kind::Way => ("way", ""),
        };
        let (section, key, group, label) = (row.section, row.key, words.group, words.label);
        Self { section, key, kind, min, max, group, label, unit, zero: words.zero, note: words.note }
    }
}
