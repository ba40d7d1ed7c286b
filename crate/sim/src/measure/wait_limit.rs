//! How long clients may wait before that counts as an outage.
//!
//! The limit follows the settings, because a second is normal between continents and an outage in a data center.

use crate::chunks::Chunks;
use crate::raft::Micros;
use crate::sim::{Address, ClientId, Cluster, Record};

/// Each limit of a run, with the time from which it applies.
#[derive(Clone, Debug, Default)]
pub(super) struct WaitLimits(Chunks<(Micros, Micros)>);

impl WaitLimits {
    /// The current limit, for all times.
    pub(super) fn current(cluster: &Cluster) -> Self {
        let mut limits = Self::default();
        limits.update(cluster);
        limits
    }

    #[inline]
    pub(super) fn see(&mut self, cluster: &Cluster, record: &Record) {
        // Changes of the settings and the network have no subject.
        if record.subject.is_none() || self.0.is_empty() {
            self.update(cluster);
        }
    }

    #[cold]
    fn update(&mut self, cluster: &Cluster) {
        let limit = normal_wait(cluster);
        let last = self.0.len().checked_sub(1).and_then(|last| self.0.get(last));

        if last.is_none_or(|&(_, before)| before != limit) {
            self.0.push((cluster.now(), limit));
        }
    }

    /// The limit at a time.
    pub(super) fn at(&self, time: Micros, cluster: &Cluster) -> Micros {
        // Binary search for the first later limit. A repeated fault can leave thousands.
        let mut low = 0;
        let mut high = self.0.len();
        while low < high {
            let middle = low.midpoint(high);
            if self.0.get(middle).is_some_and(|&(since, _)| since <= time) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }

        self.0.get(low.saturating_sub(1)).map_or_else(|| normal_wait(cluster), |&(_, limit)| limit)
    }
}

/// The time for a request that is redirected once, and whose entry has to wait for a heartbeat.
fn normal_wait(cluster: &Cluster) -> Micros {
    let replica_config = cluster.replica_config();
    let replicas = replica_config.roster.replicas;
    let latency = |from: Address, to: Address| cluster.latency_between(from, to, Micros::NEVER).1.0;

    let mut to_client = 0;
    let mut to_replica = 0;
    let mut disk = 0;
    for id in replicas.iter() {
        disk = disk.max(replica_config.sync_at(id).0);
        for client in 0..cluster.clients().count() {
            to_client = to_client.max(latency(id.into(), ClientId(client as u8).into()));
        }
        for other in replicas.iter().filter(|&other| other != id) {
            to_replica = to_replica.max(latency(id.into(), other.into()));
        }
    }

    // Without the cap, one stalled disk or one very slow link would hide every outage.
    let cap = longest_timeout(cluster, Micros::NEVER);
    let commit = (2 * to_replica + 2 * disk + replica_config.settings.heartbeat.0).min(cap.0);
    Micros(4 * to_client + commit)
}

/// The longest election timeout that any replica has at a time.
pub(super) fn longest_timeout(cluster: &Cluster, time: Micros) -> Micros {
    if cluster.layout_at(time).timeouts.is_empty() {
        return cluster.replica_config_at(time).settings.election_timeout_most;
    }
    longest_own_timeout(cluster, time)
}

fn longest_own_timeout(cluster: &Cluster, time: Micros) -> Micros {
    let replicas = cluster.replica_config().roster.replicas;
    replicas.iter().map(|id| cluster.election_timeout_of(id, time).1).max().unwrap_or_default()
}
