//! The result of a check.

use crate::kv::Text;
use crate::raft::Micros;

use super::history::History;

/// Whether a history is linearizable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HistoryVerdict {
    /// There is an order that explains all answers, in which each operation takes effect between its invocation and its
    /// answer.
    Linearizable,
    /// There is no such order.
    NotLinearizable,
    /// Steps or memory ran out first, or the times do not show an order that matters.
    Unknown,
}

impl HistoryVerdict {
    /// The verdict in words.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Linearizable => "linearizable",
            Self::NotLinearizable => "not linearizable",
            Self::Unknown => "unknown",
        }
    }
}

/// The result of a check. It refers to operations by their index in the history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    /// The history is linearizable if every key is.
    pub verdict: HistoryVerdict,
    /// In the order of the keys.
    pub keys: Vec<KeyReport>,
}

impl Report {
    /// Combines the verdicts of all keys.
    pub(super) fn of(keys: Vec<KeyReport>) -> Self {
        let some = |verdict| keys.iter().any(|key| key.verdict == verdict);
        let verdict = [HistoryVerdict::NotLinearizable, HistoryVerdict::Unknown]
            .into_iter()
            .find(|&verdict| some(verdict));
        Self { verdict: verdict.unwrap_or(HistoryVerdict::Linearizable), keys }
    }
}

/// The result for one key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyReport {
    /// The key.
    pub key: Text,
    /// Whether the operations on it are linearizable.
    pub verdict: HistoryVerdict,
    /// If linearizable: an order, with a possible time for each operation. Operations without a visible effect are left
    /// out.
    pub points: Vec<Point>,
    /// Otherwise: an order for the longest run of first answers that is known to have one.
    pub prefix: Vec<usize>,
    /// If not linearizable: the operations whose answers cannot be explained, in the order of the answers. The first
    /// one is the answer right after the prefix. Each further one cannot be explained even if the outcomes of those
    /// before it are treated as unknown. If the steps ran out, there may be more of them, and the prefix may be longer.
    pub misplaced: Vec<usize>,
    /// The number of steps taken.
    pub steps: u64,
}

/// A time at which an operation can have taken effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Point {
    /// The operation.
    pub operation: usize,
    /// When.
    pub at: Micros,
}

/// Gives each operation in an order a time in the middle of its range: after the invocations of all operations up to
/// it, and before the answers of all from it on.
pub(super) fn points(order: &[usize], history: &History) -> Vec<Point> {
    let mut latest = Micros::NEVER;
    let mut points: Vec<Point> = order
        .iter()
        .rev()
        .map(|&operation| {
            let answered = history.operations[operation].answered();
            latest = latest.min(answered.unwrap_or(Micros::NEVER));
            Point { operation, at: latest }
        })
        .collect();
    points.reverse();
    let mut earliest = Micros::ZERO;
    for point in &mut points {
        earliest = earliest.max(history.operations[point.operation].invoked);
        // After the last answer the range has no end.
        point.at = if point.at == Micros::NEVER { earliest } else { Micros(earliest.0.midpoint(point.at.0)) };
    }
    points
}
