//! A cluster's settings and their history.

use std::rc::Rc;

use crate::raft::Micros;
use crate::scenario::settings::{COUNT, Places, SettingStructs, Value, rate_and_gets};
use crate::scenario::{ClientSettings, NetworkSettings, Workload};
use crate::sim::replica::ReplicaConfig;

/// All settings of a cluster at some time.
#[derive(Clone, Debug)]
pub struct Setup {
    /// The replicas' settings.
    pub replica_config: ReplicaConfig,
    /// The network between them.
    pub network: NetworkSettings,
    /// The clients' retries and sessions.
    pub client_settings: ClientSettings,
    /// The clients' automatic requests, as a steady workload.
    pub workload: Workload,
}

impl Setup {
    /// Where its settings are stored.
    pub fn places(&mut self) -> Places<'_> {
        let Self { replica_config, network, client_settings, workload } = self;
        let (rate, gets) = rate_and_gets(workload);
        let ReplicaConfig { settings: raft, sync, sync_blocks, .. } = replica_config;

        SettingStructs { raft, network, sync, sync_blocks, client_settings, rate, gets }.places()
    }

    /// The value of each setting.
    #[must_use]
    pub fn values(mut self) -> [Value; COUNT] {
        self.places().map(|place| place.value())
    }
}

/// The time of each settings change and the settings before it, in time order.
#[derive(Clone, Debug, Default)]
pub(super) struct Changes(Vec<(Micros, Rc<Setup>)>);

impl Changes {
    /// How many changes there have been.
    pub const fn count(&self) -> usize {
        self.0.len()
    }

    /// Adds a change.
    pub fn add(&mut self, now: Micros, before: Setup) {
        self.0.push((now, Rc::new(before)));
    }

    /// The settings before the change with this 0-based number.
    pub fn before(&self, change: usize) -> Option<&Rc<Setup>> {
        self.0.get(change).map(|(_, before)| before)
    }

    /// The settings at `time`, if they have changed since. A change precedes everything else at the same
    /// time, except the start.
    pub fn at(&self, time: Micros) -> Option<&Setup> {
        let earlier = self.0.partition_point(|&(at, _)| at <= time && time > Micros::ZERO);
        self.0.get(earlier).map(|(_, before)| &**before)
    }
}
