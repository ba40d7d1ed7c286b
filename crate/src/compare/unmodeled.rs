//! Names what an answer depends on, but the model lacks.

use super::json_path::{get, number};
use super::question::Question;
use super::real_systems::{
    membership_note, retries_note, stale_reads_note, waiting_clients_note, window_note,
};
use super::source::SourceStep;

/// From this many requests per second, the reader is likely asking about capacity.
const HIGH_RATE: f64 = 200.0;

/// In a real cluster, these matter through the work that they cause.
const KEYS_OF_CAPACITY: [&str; 7] = [
    "replicas",
    "workload.rate",
    "raft.max_batch",
    "raft.window",
    "raft.thrifty",
    "raft.snapshot_threshold",
    "raft.snapshot_chunk",
];

pub fn unmodeled(question: &Question<'_>) -> Vec<&'static str> {
    let ends = |kinds: &[&str]| {
        question.steps().any(|step| kinds.contains(&step.kind()) && step.action.get("for_ms").is_some())
    };
    let highest = |path: &[&str]| {
        let files = question.variants.iter().map(|variant| &variant.source.file);
        let objects = files.chain(question.steps().map(|step| &step.action));
        objects.filter_map(|object| number(get(object, path))).fold(0.0, f64::max)
    };

    let limits = [window_note(question), waiting_clients_note(question)];
    let mut missing = Vec::from_iter(membership_note(question));
    missing.extend(limits.into_iter().flatten());
    missing.extend(stale_reads_note(question));
    missing.extend(retries_note(question));

    let reconnects = ends(&["isolate", "cut"])
        || question.has(&["heal", "flap", "random_faults"])
        || (question.has(&["isolate_region"]) && question.has(&["restore_region"]));
    if reconnects {
        missing.push("TCP's backoff. After a cut, a real connection can stay silent for about as long again, so a real outage can last twice as long.");
    } else if question.key.ends_with("loss")
        || highest(&["network", "loss"]) > 0.0
        || highest(&["loss"]) > 0.0
    {
        missing.push("TCP's backoff. Here a lost message is simply gone. TCP resends it later, and holds up those behind it.");
    }

    let catches_up = ends(&["crash", "pause"])
        || question.has(&[
            "restart",
            "resume",
            "restore_region",
            "rolling_restart",
            "add",
            "replace",
            "wipe",
            "rejoin",
        ]);
    let has_high_load = highest(&["workload", "rate"]) >= HIGH_RATE;
    let has_other_limit = limits.iter().any(Option::is_some);
    if catches_up || (reconnects && has_high_load) {
        missing.push("Bandwidth and processors. Catching up costs nothing here. In a real cluster it can slow down all requests, and these runs cannot tell how much.");
    } else if question.samples.iter().any(|sample| sample.has_slow_follower) {
        missing.push("Bandwidth and processors. A slow follower costs the leader nothing here. In a real cluster, its backlog can lower the throughput, and clients that are connected to it wait for it.");
    } else if KEYS_OF_CAPACITY.contains(&question.key) || (has_high_load && !has_other_limit) {
        missing.push("Bandwidth and processors. More replicas and requests cost nothing here, so these runs cannot tell a real cluster's capacity.");
    }

    let is_idle = question.key.is_empty() && !question.has_faults();
    let tunes_timers = question.varies_timeout() || question.key == "raft.heartbeat_ms";
    let has_long_delay = question.has(&["pause"]) || question.steps().any(SourceStep::changes_one_disk);
    if (tunes_timers || is_idle) && !has_long_delay {
        missing.push("Rare long delays, such as a stalled disk or process. They cause needless elections in real clusters, above all with short timeouts.");
    }

    let lacks_pre_vote =
        question.samples.iter().any(|sample| sample.settings.check_quorum && !sample.settings.pre_vote);
    if lacks_pre_vote && question.loses_leader() {
        missing.push("etcd's timers count whole heartbeats. With its default timers but no PreVote, about one failover in eight needs a second election.");
    }
    missing
}
