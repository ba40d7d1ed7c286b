//! Finds the times in which requests waited and none succeeded.

use crate::raft::Micros;
use crate::sim::Cluster;

use super::leaders::{Failover, LeaderLoss};
use super::requests::{RequestKind, RequestStatus};
use super::wait_limit::{WaitLimits, longest_timeout};

/// A new cluster may take this many election timeouts for its first leader: one to start, and one for a split vote.
const STARTUP_TIMEOUTS: u64 = 2;

/// A time in which requests waited for longer than is normal, and none succeeded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Outage {
    /// When the last request succeeded, or the first one began to wait if that is later.
    pub from: Micros,
    /// When the next request succeeded, or the end of the measurement.
    pub until: Micros,
    /// Whether a request has succeeded since.
    pub is_over: bool,
    /// The first request that waited, by its index in the clients' history.
    pub request: usize,
}

impl Outage {
    /// How long it lasted, or has lasted so far.
    #[must_use]
    pub const fn length(&self) -> Micros {
        Micros(self.until.0 - self.from.0)
    }
}

/// When the first leader was elected and lost. [`Micros::NEVER`] if that has not happened.
#[derive(Clone, Copy)]
pub(super) struct FirstLeader {
    pub elected: Micros,
    pub lost: Micros,
}

/// The waits of a run that matter.
#[derive(Default)]
pub(super) struct Waits {
    pub outages: Vec<Outage>,
    pub longest: Option<Micros>,
}

impl Waits {
    pub(super) fn of(
        cluster: &Cluster,
        limits: &WaitLimits,
        first: FirstLeader,
        failovers: &[Failover],
        now: Micros,
    ) -> Self {
        let mut waits = Self::default();

        for mut wait in all_waits(cluster, now) {
            let mut is_startup = wait.from < first.elected;
            let mut normal_until = wait.from;
            if is_startup {
                let timeout = longest_timeout(cluster, wait.from);
                normal_until = normal_until.max(Micros(STARTUP_TIMEOUTS * timeout.0));
            }

            // The first leader may be lost before it has answered anyone. The startup ends there.
            if is_startup && first.lost < wait.until.min(normal_until) {
                is_startup = false;
                wait.from = first.lost;
                normal_until = first.lost;
            }

            let is_outage = wait.until > normal_until.after(limits.at(wait.from, cluster))
                || spans_disk_failover(&wait, failovers);
            if is_outage {
                waits.outages.push(wait);
            }
            if is_outage || !is_startup {
                waits.longest = waits.longest.max(Some(wait.length()));
            }
        }

        waits
    }

    /// The share of the time since the first request that was not in an outage.
    pub(super) fn uptime(&self, cluster: &Cluster, now: Micros) -> Option<f64> {
        let first = cluster.clients().history().get(0)?;
        let measured = (now.0 - first.asked.0).max(1);
        let lost: u64 = self.outages.iter().map(|outage| outage.length().0).sum();

        Some(1.0 - lost as f64 / measured as f64)
    }
}

/// A slow disk raises the normal wait. But a write that costs the leader its place is never normal.
fn spans_disk_failover(wait: &Outage, failovers: &[Failover]) -> bool {
    let ends_by = |failover: &Failover, time| failover.until.is_some_and(|until| until <= time);
    let next = failovers.get(failovers.partition_point(|failover| ends_by(failover, wait.from)));
    next.is_some_and(|failover| failover.cause == LeaderLoss::SlowDisk && ends_by(failover, wait.until))
}

/// The wait before each success and after the last one, however short.
fn all_waits(cluster: &Cluster, now: Micros) -> Vec<Outage> {
    let history = cluster.clients().history();

    // A request for one particular replica says nothing about the cluster if that replica does not answer.
    let mut candidates = history
        .iter_from(0)
        .enumerate()
        .filter(|(_, operation)| operation.asks_again() && RequestKind::of(operation).is_some())
        .filter(|(_, operation)| RequestStatus::of(operation) != RequestStatus::Failed)
        .peekable();

    let mut waits = Vec::new();
    let mut last_success = Micros::ZERO;
    for success in successes(cluster).into_iter().map(Some).chain([None]) {
        let until = success.map_or(now, |(at, _)| at);
        if let Some(&(request, operation)) = candidates.peek()
            && operation.asked < until
        {
            let from = operation.asked.max(last_success);
            waits.push(Outage { from, until, is_over: success.is_some(), request });
        }
        last_success = until;

        // Once a later request has succeeded, a lost one no longer shows that the cluster is unavailable.
        if let Some((_, index)) = success
            && history.get(index).and_then(RequestKind::of).is_some()
        {
            while candidates.next_if(|&(request, _)| request <= index).is_some() {}
        }
    }

    waits
}

/// The time and history index of each success, in order of time. An opened session counts as one.
fn successes(cluster: &Cluster) -> Vec<(Micros, usize)> {
    let mut successes = Vec::new();
    for (index, operation) in cluster.clients().history().iter_from(0).enumerate() {
        if let RequestStatus::Succeeded(at) = RequestStatus::of(operation) {
            successes.push((at, index));
        }
    }

    successes.sort_by_cached_key(|&(at, _)| at);
    successes
}
