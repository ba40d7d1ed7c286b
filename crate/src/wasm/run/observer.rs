//! Optional observers that see every event of a run.

use crate::diagram::Diagram;
use crate::sim::{Cluster, Envelope, Journal, Record, Watcher};

/// What an observer makes of the events.
pub(in crate::wasm) enum Observer {
    /// Lines for other programs.
    Journal(Journal),
    /// A space–time diagram.
    Diagram(Diagram),
}

impl Observer {
    /// Announces the message that the next event delivers or drops.
    pub(in crate::wasm) fn receives(&mut self, envelope: Option<&Envelope>) {
        if let Self::Journal(journal) = self {
            journal.receives(envelope);
        }
    }

    /// Takes in one event. The transport still lists the messages that it sent.
    pub(in crate::wasm) fn note(&mut self, cluster: &Cluster, records: &[Record]) {
        match self {
            Self::Journal(journal) => journal.note(cluster, records),
            Self::Diagram(diagram) => diagram.see(cluster, records),
        }
    }

    pub(in crate::wasm) fn journal(&mut self) -> Option<&mut Journal> {
        match self {
            Self::Journal(journal) => Some(journal),
            Self::Diagram(_) => None,
        }
    }
}
