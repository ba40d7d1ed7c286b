//! A run as a space–time diagram: messages, roles, terms and cuts.
//!
//! A [`Diagram`] watches the run ([`Watcher`]) and keeps what it needs to draw any time range: each message
//! as an [`Arrow`] (`arrows`), roles and terms as [`Span`]s and cuts as [`Band`]s (`spans`), disk waits
//! (`waits`), and message counts (`density`) for ranges with too many arrows to tell apart. The cost of a
//! [`Window`] depends on what is visible, not on the length of the run.

mod arrows;
mod density;
mod operations;
mod spans;
mod waits;

pub use arrows::Arrow;
pub use density::{Cells, LOST, SHADES};
pub use operations::Operation;
pub use spans::{Band, Span, State};
pub use waits::Wait;

use crate::raft::Micros;
use crate::sim::{Address, Cluster, Handled, MessageOutcome, Record, RecordKind, Watcher};

use arrows::Arrows;
use density::Density;
use operations::Operations;
use spans::{Cuts, Lives};
use waits::Waits;

/// Everything needed to draw a run.
#[derive(Clone, Debug)]
pub struct Diagram {
    arrows: Arrows,
    density: Density,
    operations: Operations,
    lives: Lives,
    waits: Waits,
    cuts: Cuts,
    replicas: usize,
    /// Up to when the run was seen.
    now: Micros,
}

/// The content of the diagram for one time range.
#[derive(Clone, Debug)]
pub struct Window {
    /// The messages in flight at some point of the range. Empty if `cells` summarizes them.
    pub arrows: Vec<Arrow>,
    /// Message counts, if there are too many to draw one by one.
    pub cells: Option<Cells>,
    /// The states of each replica. Its spans follow each other without a gap.
    pub spans: Vec<Span>,
    /// When replicas waited for their disks.
    pub waits: Vec<Wait>,
    /// When links were cut.
    pub bands: Vec<Band>,
    /// The operations that the client messages among the arrows belong to.
    pub operations: Vec<Operation>,
}

/// The requested time range and resolution.
#[derive(Clone, Copy, Debug)]
pub struct Wanted {
    /// From when.
    pub from: Micros,
    /// The end of the range, inclusive.
    pub to: Micros,
    /// How many arrows can be shown.
    pub max_arrows: usize,
    /// The visible resolution, as a number of parts. Anything shorter than one part is merged with its
    /// neighbours.
    pub parts: u64,
}

impl Diagram {
    /// Starts the diagram of a run with this cluster and number of clients.
    #[must_use]
    pub fn new(cluster: &Cluster, clients: u8) -> Self {
        let replicas = cluster.replicas().len();
        let mut diagram = Self {
            arrows: Arrows::default(),
            density: Density::new(replicas + usize::from(clients)),
            operations: Operations::default(),
            lives: Lives::new(replicas),
            waits: Waits::new(replicas),
            cuts: Cuts::default(),
            replicas,
            now: Micros::ZERO,
        };
        diagram.see(cluster, &[]);
        diagram
    }

    /// The content of a time range.
    #[must_use]
    pub fn window(&self, cluster: &Cluster, wanted: Wanted) -> Window {
        let Wanted { from, to, max_arrows, parts } = wanted;
        let least = to.0.saturating_sub(from.0) / parts.max(1);
        let found = self.arrows.between(from, to, max_arrows);
        let cells = match found {
            Some(_) => None,
            None => Some(self.cells(from, to, least)),
        };
        let arrows = found.unwrap_or_default();
        let operations = operations::of(&arrows, cluster);
        let spans = self.lives.between(from, to, least);
        let (waits, bands) = (self.waits.between(from, to, least), self.cuts.between(from, to, least));
        Window { arrows, cells, spans, waits, bands, operations }
    }

    /// Up to when the run was seen.
    #[must_use]
    pub const fn now(&self) -> Micros {
        self.now
    }

    /// Uses the stored counts if they are fine enough, and otherwise counts each message.
    fn cells(&self, from: Micros, to: Micros, least: u64) -> Cells {
        let width = least.max(1).next_power_of_two();
        if self.density.width() <= width {
            return self.density.between(from, to, width);
        }
        let mut cells = Cells::new(from, to, width, self.density.rows());
        let (first, last) = cells.reach();
        self.arrows.each(first, last, |arrow| {
            cells.count_sent(self.row(arrow.from), arrow.kind, arrow.sent);
            if arrow.is_lost() {
                cells.count_lost(self.row(arrow.to), arrow.ends);
            }
        });
        cells
    }

    /// Replicas come above clients.
    fn row(&self, who: Address) -> usize {
        match who {
            Address::Replica(id) => id.index(),
            Address::Client(id) => self.replicas + id.index(),
        }
    }

    fn ended(&mut self, record: &Record, how: MessageOutcome) {
        let Some(id) = record.message else { return };
        if let Some(arrow) = self.arrows.end(id, record.at, how) {
            self.density.lost(self.row(arrow.to), record.at);
        }
    }
}

impl Watcher for Diagram {
    fn see(&mut self, cluster: &Cluster, records: &[Record]) {
        self.now = cluster.now();
        self.arrows.pass(self.now);
        for record in records {
            match record.kind {
                RecordKind::Ended { how, .. } => self.ended(record, how),
                RecordKind::Handled { how: Handled::Delivered | Handled::Delayed, .. } => {
                    let slot = record.message.and_then(|id| cluster.transport().slot_of(id));
                    if let Some(envelope) = slot.and_then(|slot| cluster.transport().envelope(slot)) {
                        self.arrows.arrives(envelope);
                    }
                }
                RecordKind::Link { .. } | RecordKind::CutOff { .. } | RecordKind::HealedAll => {
                    self.cuts.note(cluster);
                }
                _ => {}
            }
        }
        self.lives.note(cluster);
        self.waits.note(cluster);
        for (_, envelope) in cluster.transport().fresh() {
            let operation = self.operations.of_message(&envelope.body, cluster);
            self.density.sent(self.row(envelope.from), envelope.body.kind(), envelope.sent);
            self.arrows.begin(envelope, operation);
        }
    }
}
