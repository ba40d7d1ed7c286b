//! Measures a run: what its clients saw, and what its leaders did.
//!
//! A [`Meter`] watches the run, and [`Meter::measurement`] gives the figures so far. It needs no trace, and does not
//! change the run. `web/docs/measurements.md` defines each figure.
//!
//! A duration of [`Micros::NEVER`] stands for something that never ended. It sorts last, so a request without an answer
//! can only make a percentile worse.

mod durations;
mod leaders;
mod membership;
mod outages;
mod parts;
mod requests;
mod wait_limit;

use crate::raft::Micros;
use crate::sim::{Cluster, Record, Watcher};

pub use durations::Durations;
pub use leaders::{Failover, LeaderLoss, Leadership};
pub use outages::Outage;
pub use parts::{LatencyPart, Phase, parts_of};
pub use requests::{RequestKind, RequestStatus, Requests};

use leaders::Leaders;
use membership::MembershipChanges;
use outages::{FirstLeader, Waits};
use wait_limit::WaitLimits;

/// The figures of a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Measurement {
    /// How far the run was measured.
    pub until: Micros,
    /// All writes.
    pub puts: Requests,
    /// All reads.
    pub gets: Requests,
    /// The outages, in order of time.
    pub outages: Vec<Outage>,
    /// The longest time in which requests waited and none succeeded, even if it was too short for an outage.
    pub longest_wait: Option<Micros>,
    /// The longest wait that is normal with the current settings.
    pub normal_wait: Micros,
    /// The share of the time since the first request that was not in an outage, or the share of requests that
    /// succeeded if that is lower. `None` if no request counts.
    pub availability: Option<f64>,
    /// The failovers, in order of time.
    pub failovers: Vec<Failover>,
    /// Who led when, in order of time.
    pub leaders: Vec<Leadership>,
    /// How often a replica became a candidate.
    pub elections: u64,
    /// The elections that another replica started while the last leader had not crashed.
    pub spurious_elections: u64,
    /// The longest time from the start of a membership change to its commit. [`Micros::NEVER`] if the last one is unfinished.
    pub longest_membership_change: Option<Micros>,
    /// Messages sent between replicas.
    pub messages: u64,
}

impl Measurement {
    /// How many puts and gets have no answer.
    #[must_use]
    pub const fn unanswered(&self) -> usize {
        self.puts.unanswered + self.gets.unanswered
    }

    /// The longest outage, which may not be over.
    #[must_use]
    pub fn longest_outage(&self) -> Option<&Outage> {
        self.outages.iter().max_by_key(|outage| outage.length())
    }

    /// The outage that is not over, if there is one.
    #[must_use]
    pub fn current_outage(&self) -> Option<&Outage> {
        self.outages.last().filter(|outage| !outage.is_over)
    }

    /// How many leaders were elected after the first one.
    #[must_use]
    pub const fn leader_changes(&self) -> usize {
        self.leaders.len().saturating_sub(1)
    }

    /// Whether every outage and every failover is over.
    #[must_use]
    pub fn has_recovered(&self) -> bool {
        self.current_outage().is_none() && self.failovers.iter().all(|failover| failover.until.is_some())
    }
}

/// Watches a run, and keeps the few facts that the cluster forgets.
#[derive(Clone, Debug, Default)]
pub struct Meter {
    leaders: Leaders,
    limits: WaitLimits,
    membership: MembershipChanges,
}

impl Watcher for Meter {
    #[inline]
    fn see(&mut self, cluster: &Cluster, records: &[Record]) {
        for record in records {
            self.limits.see(cluster, record);
            self.leaders.see(cluster, record);
            self.membership.see(record);
        }
    }
}

impl Meter {
    /// Who led when, without the cost of a whole measurement. A leadership that lasts ends at [`Micros::NEVER`].
    #[must_use]
    pub fn leaderships(&self) -> Vec<Leadership> {
        self.leaders.leaderships(Micros::NEVER)
    }

    /// The figures of the watched run, which has been run up to `now`.
    #[must_use]
    pub fn measurement(&self, cluster: &Cluster, now: Micros) -> Measurement {
        let now = now.max(cluster.now());
        let leaders = self.leaders.leaderships(now);
        let failovers = self.leaders.failovers();

        let first = FirstLeader {
            elected: leaders.first().map_or(Micros::NEVER, |leadership| leadership.from),
            lost: failovers.first().map_or(Micros::NEVER, |failover| failover.from),
        };
        let waits = Waits::of(cluster, &self.limits, first, &failovers, now);
        let normal_wait = self.limits.at(now, cluster);

        // A cluster that answers only a few requests has no outage, but it is not fully available.
        let success_rate = requests::success_rate(cluster, now, normal_wait);
        let availability =
            waits.uptime(cluster, now).zip(success_rate).map(|(uptime, rate)| uptime.min(rate));

        // A cluster that never gets a leader has no start to leave out.
        let started = leaders.first().map_or(Micros::ZERO, |leadership| leadership.from);

        Measurement {
            until: now,
            puts: Requests::of(cluster, RequestKind::Put, started, now, normal_wait),
            gets: Requests::of(cluster, RequestKind::Get, started, now, normal_wait),
            longest_wait: waits.longest,
            normal_wait,
            availability,
            outages: waits.outages,
            failovers,
            leaders,
            elections: self.leaders.elections,
            spurious_elections: self.leaders.spurious_elections,
            longest_membership_change: self.membership.longest(),
            messages: cluster.transport().counters.messages,
        }
    }
}

/// The outage that a cluster is in, for callers that have not watched its run. It is judged by the current settings.
#[must_use]
pub fn current_outage(cluster: &Cluster) -> Option<Outage> {
    let unknown = FirstLeader { elected: Micros::NEVER, lost: Micros::NEVER };
    let mut waits = Waits::of(cluster, &WaitLimits::current(cluster), unknown, &[], cluster.now());
    waits.outages.pop().filter(|outage| !outage.is_over)
}
