//! Crashes and cuts of a run in order of time, to draw beside the clients' operations.

use serde::Serialize;
use tsify::Tsify;

use crate::raft::Micros;
use crate::sim::{ClientOperation, Cluster, GivenUp, HostEvent, Record, RecordKind};
use crate::wasm::bridge::packed::time;

/// A crash, a restart, a pause, or a change of the cut links.
#[derive(Clone, Debug, PartialEq, Serialize, Tsify)]
#[serde(tag = "what", rename_all = "lowercase")]
pub enum FaultView {
    /// A replica went down.
    Crash {
        /// When, in µs of virtual time.
        at: f64,
        /// Its name.
        replica: String,
    },
    /// A replica restarted.
    Restart {
        /// When, in µs of virtual time.
        at: f64,
        /// Its name.
        replica: String,
    },
    /// Something that lasted for a time: a pause.
    Band {
        /// When it began, in µs of virtual time.
        at: f64,
        /// When it ended; infinity while it lasts.
        until: f64,
        /// Its label.
        text: String,
    },
    /// A client's program died, was paused or was cut off.
    Program {
        /// When it began, in µs of virtual time.
        at: f64,
        /// When it ends; infinity if it never does.
        until: f64,
        /// The client's name.
        client: String,
        /// The client's state meanwhile.
        #[tsify(type = "'dead' | 'paused' | 'cut off'")]
        state: &'static str,
    },
    /// Links were cut or healed.
    Links {
        /// When, in µs of virtual time.
        at: f64,
        /// For each replica, the replicas it cannot reach from then on, one bit each.
        cuts: Vec<u32>,
    },
}

impl FaultView {
    const fn at(&self) -> f64 {
        match self {
            Self::Crash { at, .. }
            | Self::Restart { at, .. }
            | Self::Band { at, .. }
            | Self::Program { at, .. }
            | Self::Links { at, .. } => *at,
        }
    }
}

/// A request that a fault has hit.
#[derive(Serialize, Tsify)]
pub struct RequestFaultView {
    /// The index of its operation in the history.
    operation: usize,
    /// "lost", "took effect, answer lost", "late" and so on.
    text: &'static str,
    /// When its program stopped waiting, in µs of virtual time. A slow request gets its answer.
    #[tsify(optional)]
    ended: Option<f64>,
}

impl RequestFaultView {
    pub(in crate::wasm) fn new(operation: usize, client_operation: &ClientOperation) -> Option<Self> {
        match client_operation.given_up() {
            Some(GivenUp { at, reason }) => {
                Some(Self { operation, text: reason.text(), ended: Some(at.0 as f64) })
            }
            None => client_operation.is_delayed().then_some(Self { operation, text: "slow", ended: None }),
        }
    }
}

/// The cut links after each action that changed them. The trace has cuts only in words, not link by link.
#[derive(Clone, Default)]
pub(in crate::wasm) struct Cuts {
    changes: Vec<(Micros, Vec<u32>)>,
}

impl Cuts {
    /// The cuts in a cluster now: for each replica, the replicas it cannot reach, one bit each.
    pub(in crate::wasm) fn now(cluster: &Cluster) -> Vec<u32> {
        let network = &cluster.transport().network;
        cluster.replica_config().roster.replicas.iter().map(|from| network.cuts_from(from).0).collect()
    }

    /// Records the current cuts, if they have changed.
    pub(in crate::wasm) fn note(&mut self, at: Micros, cluster: &Cluster) {
        let now = Self::now(cluster);
        let same = match self.changes.last() {
            Some((_, before)) => *before == now,
            None => now.iter().all(|&row| row == 0),
        };
        if !same {
            self.changes.push((at, now));
        }
    }

    /// Each change of the cuts, in order of time.
    pub(in crate::wasm) fn changes(&self) -> &[(Micros, Vec<u32>)] {
        &self.changes
    }

    /// All faults, those in the trace, pauses and these cuts, in order of time.
    pub(in crate::wasm) fn faults(
        &self,
        trace: impl Iterator<Item = Record>,
        cluster: &Cluster,
    ) -> Vec<FaultView> {
        let links =
            self.changes.iter().map(|(at, cuts)| FaultView::Links { at: at.0 as f64, cuts: cuts.clone() });
        let pauses =
            cluster.incidents().iter().filter(|incident| incident.event == HostEvent::Paused).map(|pause| {
                FaultView::Band {
                    at: time(pause.at),
                    until: time(pause.until),
                    text: format!("{} frozen", pause.replica),
                }
            });
        let programs = cluster.program_faults().map(|fault| FaultView::Program {
            at: time(fault.from),
            until: time(fault.until),
            client: fault.client.to_string(),
            state: fault.event.state(),
        });

        let mut faults: Vec<FaultView> =
            trace.filter_map(of_record).chain(links).chain(pauses).chain(programs).collect();
        faults.sort_by(|one, other| one.at().total_cmp(&other.at()));
        faults
    }
}

fn of_record(record: Record) -> Option<FaultView> {
    let at = record.at.0 as f64;
    let replica = || record.subject.map(|subject| subject.to_string());
    match record.kind {
        RecordKind::Crashed { .. } => Some(FaultView::Crash { at, replica: replica()? }),
        RecordKind::Restarted { .. } => Some(FaultView::Restart { at, replica: replica()? }),
        _ => None,
    }
}
