//! Times when replicas were blocked by their disks.

use crate::raft::{Micros, NodeId};
use crate::sim::Cluster;

/// A replica waited for a write to become durable, and did nothing else.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Wait {
    /// Which replica.
    pub replica: NodeId,
    /// Since when.
    pub from: Micros,
    /// When it ends. For an ongoing wait, when the write will be durable.
    pub to: Micros,
}

/// The waits of each replica, in the order of time.
#[derive(Clone, Debug)]
pub(super) struct Waits(Vec<Vec<(Micros, Micros)>>);

impl Waits {
    pub(super) fn new(replicas: usize) -> Self {
        Self(vec![Vec::new(); replicas])
    }

    /// Records new and changed waits.
    pub(super) fn note(&mut self, cluster: &Cluster) {
        let now = cluster.now();
        for (waits, replica) in self.0.iter_mut().zip(cluster.replicas()) {
            let id = replica.id();
            let until = cluster.blocked_until(id, Micros::NEVER).filter(|_| cluster.is_blocked_by_disk(id));
            let last = waits.last_mut().filter(|last| now < last.1);
            if last.as_ref().map(|last| last.1) == until {
                continue;
            }
            // It has crashed, or need not wait any more.
            if let Some(last) = last {
                last.1 = now;
            }
            waits.extend(until.map(|until| (now, until)));
        }
    }

    /// The waits in a time range. Waits shorter than `least` are dropped, unless they follow each other
    /// immediately, in which case they are merged.
    pub(super) fn between(&self, from: Micros, to: Micros, least: u64) -> Vec<Wait> {
        let is_short = |wait: &Wait| wait.to.0 - wait.from.0 < least;
        let mut found = Vec::new();
        for (index, waits) in self.0.iter().enumerate() {
            let first = waits.partition_point(|wait| wait.1 < from);
            let own = waits[first..].iter().take_while(|wait| wait.0 <= to);
            let mut last: Option<Wait> = None;
            for &(from, to) in own {
                let next = Wait { replica: NodeId(index as u8), from, to };
                last = Some(match last {
                    Some(last) if last.to == from && (is_short(&last) || is_short(&next)) => {
                        Wait { to, ..last }
                    }
                    _ => {
                        found.extend(last);
                        next
                    }
                });
            }
            found.extend(last);
        }
        found.retain(|wait| !is_short(wait));
        found
    }
}
