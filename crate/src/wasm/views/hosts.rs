//! What the page shows of pauses, wrong clocks and lost disks. None of this runs until a host has had a fault.

use serde::Serialize;
use tsify::Tsify;

use crate::explain::evidence::timing::has_slow_disk;
use crate::json::millis;
use crate::raft::Micros;
use crate::scenario::Rate;
use crate::sim::{Cluster, Damage, HostEvent, Incident, Replica};
use crate::wasm::bridge::packed::time;

/// What the stage says about a replica beside its role. The numbers are indexes of `NOTES` in `stage/replicas/role-label.ts`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::wasm) enum Note {
    Nothing,
    WaitsForDisk,
    Paused,
    FastClock,
    SlowClock,
    ClockJumped,
    Wiped,
    LogCut,
    Restored,
    SlowDisk,
    EmptyDisk,
    DamagedLog,
}

impl Note {
    pub(in crate::wasm) fn of(replica: &Replica, cluster: &Cluster) -> Self {
        if cluster.misses_heartbeats(replica.id()) {
            return Self::WaitsForDisk;
        }

        let note = if replica.has_had_host_fault() { Self::of_host(replica, cluster) } else { Self::Nothing };
        let is_slow = replica.node().is_some() && has_slow_disk(cluster, replica.id());
        if note == Self::Nothing && is_slow { Self::SlowDisk } else { note }
    }

    /// What stops the replica, or else the newest fault that still has an effect.
    #[inline(never)]
    fn of_host(replica: &Replica, cluster: &Cluster) -> Self {
        let lasts = |incident: &Incident| match incident.event {
            HostEvent::ClockRuns(_) if replica.clock_rate() > Rate::RIGHT => Some(Self::FastClock),
            HostEvent::ClockRuns(_) if replica.clock_rate() < Rate::RIGHT => Some(Self::SlowClock),
            HostEvent::ClockJumped(_) if replica.clock_jumped() != 0 => Some(Self::ClockJumped),
            HostEvent::Wiped => Some(Self::Wiped),
            HostEvent::Truncated { .. } => Some(Self::LogCut),
            HostEvent::Restored { .. } => Some(Self::Restored),
            HostEvent::Rejoined(_) => Some(Self::Nothing),
            _ => None,
        };
        match replica.damage() {
            Some(damage) if damage.leaves_disk_empty() => Self::EmptyDisk,
            Some(_) => Self::DamagedLog,
            None if replica.is_paused() => Self::Paused,
            None => of_replica(replica, cluster).rev().find_map(lasts).unwrap_or(Self::Nothing),
        }
    }
}

fn of_replica<'a>(replica: &Replica, cluster: &'a Cluster) -> impl DoubleEndedIterator<Item = &'a Incident> {
    let id = replica.id();
    cluster.incidents().iter().filter(move |incident| incident.replica == id)
}

/// The inspector's rows about a replica's host: a label and a text each.
#[inline(never)]
pub(in crate::wasm) fn facts(replica: &Replica, cluster: &Cluster) -> Vec<(String, String)> {
    let at = |wanted: fn(HostEvent) -> bool| {
        of_replica(replica, cluster)
            .rfind(|incident| wanted(incident.event))
            .map(|incident| millis(incident.at))
    };
    let by = |micros: i64, less: &str, more: &str| {
        let way = if micros < 0 { less } else { more };
        (micros != 0).then(|| format!("{} ms {way}", millis(Micros(micros.unsigned_abs()))))
    };
    let (rate, unread) = (replica.clock_rate(), cluster.unread(replica.id()));
    let paused = at(|event| event == HostEvent::Paused).filter(|_| replica.is_paused());
    let rows = [
        ("frozen", paused.map(|at| format!("since {at} ms; unread messages: {unread}"))),
        ("refuses to start", replica.damage().map(Damage::text)),
        ("clock speed", (rate != Rate::RIGHT).then(|| rate.text())),
        ("wall clock jumped", by(replica.clock_jumped(), "back", "ahead")),
        ("Raft's clock", by(replica.clock_ahead(cluster.now()), "behind", "ahead")),
        ("lost its disk", at(HostEvent::loses_entries).map(|at| format!("at {at} ms"))),
        ("backup", at(|event| matches!(event, HostEvent::BackedUp { .. })).map(|at| format!("from {at} ms"))),
    ];
    rows.into_iter().filter_map(|(label, text)| Some((label.into(), text?))).collect()
}

/// Adds the marks of incidents to packed marks, in the order of time. The numbers must match `MARKED` in
/// `web/src/engine/protocol/marks.ts`.
#[inline(never)]
pub(in crate::wasm) fn add_marks(marks: &mut Vec<[f64; 4]>, cluster: &Cluster) {
    marks.extend(cluster.incidents().iter().filter_map(|incident| {
        let what = match incident.event {
            HostEvent::Paused => 7.0,
            HostEvent::Resumed { .. } => 8.0,
            HostEvent::ClockRuns(_) | HostEvent::ClockJumped(_) => 9.0,
            HostEvent::Wiped
            | HostEvent::Corrupted(_)
            | HostEvent::Restored { .. }
            | HostEvent::Rejoined(_) => 10.0,
            _ => return None,
        };
        Some([what, time(incident.at), time(incident.at), 0.0])
    }));
    marks.sort_by(|one, other| one[1].total_cmp(&other[1]));
}

/// A fault of a host, on the replica's line in the diagram.
#[derive(Serialize, Tsify)]
pub struct IncidentView {
    /// Counted from 0.
    replica: u8,
    from: f64,
    /// Later than `from` only for a pause, and infinity while that lasts.
    to: f64,
    label: &'static str,
    text: String,
}

impl IncidentView {
    pub(in crate::wasm) fn between(from: Micros, to: Micros, cluster: &Cluster) -> Vec<Self> {
        let seen = cluster.incidents().iter().filter(|incident| incident.at <= to && from <= incident.until);
        seen.filter_map(|incident| {
            let label = incident.event.label()?;
            let (from, to, text) =
                (time(incident.at), time(incident.until), incident.text(cluster.defenses()));
            Some(Self { replica: incident.replica.0, from, to, label, text })
        })
        .collect()
    }
}
