//! The measurement of a run, for JavaScript. `run --json` and the module publish these keys, so times are in ms.

use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

use crate::compare::ModeledRaft;
use crate::explain::timing_warnings;
use crate::measure::{self, Durations, Failover, Leadership, Outage, Requests};
use crate::raft::Micros;
use crate::scenario::Workload;
use crate::sim::Cluster;
use crate::wasm::bridge::convert::shown;
use crate::wasm::run::simulation::Simulation;

/// The figures of a run. The manual's page "Measurements" defines them.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct Measurement {
    /// How far the run was measured.
    until_ms: f64,
    /// All writes.
    puts: MeasuredRequests,
    /// All reads.
    gets: MeasuredRequests,
    /// The times in which requests waited and none succeeded.
    outages: Vec<MeasuredOutage>,
    /// The longest such time, even if it was too short for an outage.
    longest_wait_ms: Option<f64>,
    /// A longer wait than this is an outage, with the settings at the end.
    normal_wait_ms: f64,
    /// The share of the time outside outages, from 0 to 1. Null if no request counts.
    availability: Option<f64>,
    /// Whether a workload sends requests up to the end. If not, one lost request can make an outage of any length.
    has_load: bool,
    /// Each loss of a leader.
    failovers: Vec<MeasuredFailover>,
    /// Who led when.
    leaders: Vec<MeasuredLeader>,
    /// How many leaders were elected after the first.
    leader_changes: usize,
    /// How often a replica became a candidate.
    elections: f64,
    /// Messages sent between replicas.
    messages: f64,
    /// Which Raft was measured, by the settings at the end.
    raft: ModeledRaft,
}

/// The puts or the gets of a run. A latency is null if there is no request to measure.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct MeasuredRequests {
    sent: usize,
    ok: usize,
    failed: usize,
    unanswered: usize,
    /// The unanswered ones that were sent too recently to be late.
    in_flight: usize,
    median_ms: Option<Latency>,
    p99_ms: Option<Latency>,
    max_ms: Option<Latency>,
    /// The same, without the requests that were sent before the first leader was elected.
    after_start: MeasuredLatency,
}

/// The latency of some requests.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct MeasuredLatency {
    median_ms: Option<Latency>,
    p99_ms: Option<Latency>,
    max_ms: Option<Latency>,
}

/// A time in ms, or "never" if the request at this rank did not succeed.
#[derive(Serialize, Tsify)]
#[serde(untagged)]
pub enum Latency {
    Millis(f64),
    Never(#[tsify(type = "\"never\"")] &'static str),
}

/// A time in which requests waited and none succeeded.
#[derive(Serialize, Tsify)]
pub struct MeasuredOutage {
    from_ms: f64,
    until_ms: f64,
    /// False if it lasts to the end of the measurement.
    over: bool,
}

/// The time from the loss of a leader to the election of the next one.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct MeasuredFailover {
    #[tsify(type = "\"crash\" | \"cut_off\" | \"pause\" | \"step_down\" | \"slow_disk\" | \"unheard\"")]
    cause: &'static str,
    from_ms: f64,
    /// Null if nobody was elected.
    until_ms: Option<f64>,
}

/// A time in which a replica was the newest leader.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct MeasuredLeader {
    replica: String,
    /// Its region when it was elected.
    region: Option<String>,
    term: f64,
    from_ms: f64,
    until_ms: f64,
}

#[wasm_bindgen]
impl Simulation {
    /// The figures of the run, which has been run up to `now`.
    ///
    /// # Errors
    /// Only if JavaScript is out of memory.
    pub fn measurement(&self, now: f64) -> Result<Ts<Measurement>, JsValue> {
        shown(&Measurement::new(&self.measure(Micros(now as u64)), &self.moment.cluster))
    }

    /// The Raft that the current settings are closest to.
    ///
    /// # Errors
    /// Only if JavaScript is out of memory.
    pub fn modeled_raft(&self) -> Result<Ts<ModeledRaft>, JsValue> {
        shown(&ModeledRaft::of(&self.moment.cluster))
    }

    /// What is wrong with the timing of the current settings, each with its remedy.
    #[must_use]
    pub fn timing_warnings(&self) -> Vec<String> {
        timing_warnings(&self.moment.cluster)
    }
}

impl Simulation {
    pub(in crate::wasm) fn measure(&self, now: Micros) -> measure::Measurement {
        self.moment.meter.measurement(&self.moment.cluster, now)
    }
}

pub(in crate::wasm) fn millis(time: Micros) -> f64 {
    time.0 as f64 / 1_000.0
}

pub(in crate::wasm) fn has_load(cluster: &Cluster) -> bool {
    match *cluster.generator().workload() {
        Workload::Steady { rate, .. } => rate > 0.0,
        Workload::Cs3700 { requests, .. } => requests > 0,
    }
}

impl Measurement {
    fn new(measured: &measure::Measurement, cluster: &Cluster) -> Self {
        Self {
            until_ms: millis(measured.until),
            puts: MeasuredRequests::new(&measured.puts),
            gets: MeasuredRequests::new(&measured.gets),
            outages: measured.outages.iter().map(MeasuredOutage::new).collect(),
            longest_wait_ms: measured.longest_wait.map(millis),
            normal_wait_ms: millis(measured.normal_wait),
            availability: measured.availability,
            has_load: has_load(cluster),
            failovers: measured.failovers.iter().map(MeasuredFailover::new).collect(),
            leaders: measured.leaders.iter().map(|led| MeasuredLeader::new(led, cluster)).collect(),
            leader_changes: measured.leader_changes(),
            elections: measured.elections as f64,
            messages: measured.messages as f64,
            raft: ModeledRaft::of(cluster),
        }
    }
}

impl MeasuredRequests {
    fn new(requests: &Requests) -> Self {
        let &Requests { sent, ok, failed, unanswered, in_flight, ref latency, .. } = requests;
        let MeasuredLatency { median_ms, p99_ms, max_ms } = MeasuredLatency::new(latency);
        let after_start = MeasuredLatency::new(&requests.latency_after_start);

        Self { sent, ok, failed, unanswered, in_flight, median_ms, p99_ms, max_ms, after_start }
    }
}

impl MeasuredLatency {
    fn new(latency: &Durations) -> Self {
        let percentile = |percent| {
            latency.percentile(percent).map(|time| match time {
                Micros::NEVER => Latency::Never("never"),
                _ => Latency::Millis(millis(time)),
            })
        };

        Self { median_ms: percentile(50), p99_ms: percentile(99), max_ms: percentile(100) }
    }
}

impl MeasuredOutage {
    fn new(outage: &Outage) -> Self {
        Self { from_ms: millis(outage.from), until_ms: millis(outage.until), over: outage.is_over }
    }
}

impl MeasuredFailover {
    fn new(failover: &Failover) -> Self {
        Self {
            cause: failover.cause.name(),
            from_ms: millis(failover.from),
            until_ms: failover.until.map(millis),
        }
    }
}

impl MeasuredLeader {
    fn new(led: &Leadership, cluster: &Cluster) -> Self {
        Self {
            replica: led.replica.to_string(),
            region: cluster.layout_at(led.from).region_of(led.replica.into()).map(str::to_owned),
            term: led.term.0 as f64,
            from_ms: millis(led.from),
            until_ms: millis(led.until),
        }
    }
}
