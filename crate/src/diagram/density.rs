//! Message counts by sender, kind and time cell, for ranges too dense to draw single messages.

use crate::raft::Micros;
use crate::sim::Kind;

/// The counts in one cell of a row: messages sent, by kind, and incoming messages that were lost.
pub const SHADES: usize = LOST + 1;

/// The index of the lost messages, after all kinds.
pub const LOST: usize = Kind::SnapshotAnswer as usize + 1;

/// Max cells for a run. When the run outgrows them, their width doubles.
const MAX_CELLS: usize = 4096;

type Counts = [u32; SHADES];

/// The whole run in cells of one width.
#[derive(Clone, Debug)]
pub(super) struct Density {
    /// In µs; a power of two.
    width: u64,
    rows: usize,
    /// Ordered by cell, then by row.
    counts: Vec<Counts>,
}

/// A time range in cells of the requested width. The first cell starts at a multiple of that width.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cells {
    /// The first cell, counted from the start of the run.
    first: u64,
    width: u64,
    rows: usize,
    counts: Vec<Counts>,
}

impl Density {
    pub(super) const fn new(rows: usize) -> Self {
        Self { width: 1, rows, counts: Vec::new() }
    }

    pub(super) const fn width(&self) -> u64 {
        self.width
    }

    pub(super) const fn rows(&self) -> usize {
        self.rows
    }

    pub(super) fn sent(&mut self, row: usize, kind: Kind, at: Micros) {
        self.count(row, kind as usize, at);
    }

    pub(super) fn lost(&mut self, row: usize, at: Micros) {
        self.count(row, LOST, at);
    }

    fn count(&mut self, row: usize, shade: usize, at: Micros) {
        while at.0 / self.width >= MAX_CELLS as u64 {
            self.widen();
        }
        let index = (at.0 / self.width) as usize * self.rows + row;
        if index >= self.counts.len() {
            self.counts.resize(index + 1, Counts::default());
        }
        self.counts[index][shade] += 1;
    }

    /// Merges each pair of cells.
    fn widen(&mut self) {
        self.width *= 2;
        let cells = self.counts.len().div_ceil(self.rows);
        self.counts.resize(cells * self.rows, Counts::default());
        for cell in 0..cells.div_ceil(2) {
            for row in 0..self.rows {
                let mut sum = self.counts[2 * cell * self.rows + row];
                if let Some(other) = self.counts.get((2 * cell + 1) * self.rows + row) {
                    add(&mut sum, other);
                }
                self.counts[cell * self.rows + row] = sum;
            }
        }
        self.counts.truncate(cells.div_ceil(2) * self.rows);
    }

    /// A time range in cells that are at least as wide as the stored ones.
    pub(super) fn between(&self, from: Micros, to: Micros, width: u64) -> Cells {
        let mut cells = Cells::new(from, to, width, self.rows);
        let (first, last) = cells.reach();
        for cell in first.0 / self.width..=last.0 / self.width {
            for row in 0..self.rows {
                let Some(counts) = self.counts.get(cell as usize * self.rows + row) else { return cells };
                if let Some(index) = cells.index_of(row, Micros(cell * self.width)) {
                    add(&mut cells.counts[index], counts);
                }
            }
        }
        cells
    }
}

impl Cells {
    pub(super) fn new(from: Micros, to: Micros, width: u64, rows: usize) -> Self {
        let (first, last) = (from.0 / width, to.0 / width);
        let cells = last.saturating_sub(first) as usize + 1;
        Self { first, width, rows, counts: vec![Counts::default(); cells * rows] }
    }

    /// The time range that they cover, inclusive.
    pub(super) fn reach(&self) -> (Micros, Micros) {
        let from = self.first * self.width;
        let cells = (self.counts.len() / self.rows) as u64;
        (Micros(from), Micros(from + cells * self.width - 1))
    }

    pub(super) fn count_sent(&mut self, row: usize, kind: Kind, at: Micros) {
        self.count(row, kind as usize, at);
    }

    pub(super) fn count_lost(&mut self, row: usize, at: Micros) {
        self.count(row, LOST, at);
    }

    fn count(&mut self, row: usize, shade: usize, at: Micros) {
        if let Some(index) = self.index_of(row, at) {
            self.counts[index][shade] += 1;
        }
    }

    fn index_of(&self, row: usize, at: Micros) -> Option<usize> {
        let cell = (at.0 / self.width).checked_sub(self.first)? as usize;
        let index = cell * self.rows + row;
        (index < self.counts.len()).then_some(index)
    }

    /// When the first cell begins.
    #[must_use]
    pub const fn from(&self) -> Micros {
        Micros(self.first * self.width)
    }

    /// How long each is, in µs.
    #[must_use]
    pub const fn width(&self) -> u64 {
        self.width
    }

    /// The counts, ordered by cell, then by row, with replicas before clients.
    pub fn counts(&self) -> impl Iterator<Item = &[u32; SHADES]> {
        self.counts.iter()
    }
}

fn add(sum: &mut Counts, other: &Counts) {
    for (sum, other) in sum.iter_mut().zip(other) {
        *sum += other;
    }
}
