//! Changes settings during a run.

use std::rc::Rc;

use crate::raft::Micros;
use crate::scenario::{Action, ClientSettings, NetworkSettings, SettingsChange, Workload, write_action};
use crate::sim::replica::ReplicaConfig;
use crate::trace::record::RecordKind;

use super::Cluster;
use super::notice::NoticeKind;
use super::setup::Setup;

#[doc(hidden)]
impl Cluster {
    #[inline(never)]
    pub(super) fn tune(&mut self, change: &SettingsChange) {
        // `ordered` says whether links keep their messages in order. It has its own hash and its own record, because
        // the traces of stored runs must not change.
        if let Some(ordered) = change.ordered {
            self.transport.hash.mix_bytes(write_action(&Action::Tune(change.clone())).as_bytes());
            if ordered != self.transport.network.keeps_order() {
                self.record_notice(NoticeKind::Ordered(ordered));
                self.transport.network.set_ordered(ordered);
            }

            let only_ordered = SettingsChange { ordered: Some(ordered), ..SettingsChange::default() };
            if *change == only_ordered {
                return;
            }
        }

        self.record(None, RecordKind::Tuned { change: self.changes.count() });

        let before = self.setup();
        let mut after = before.clone();
        self.changes.add(self.now, before);
        for (mut place, value) in after.places().into_iter().zip(change.values()) {
            if let Some(value) = value {
                place.put(value);
            }
        }

        // Pass the new values on to each part of the cluster.
        self.replica_config.settings = after.replica_config.settings;
        for replica in &mut self.replicas {
            replica.set_settings(&self.replica_config.settings);
        }
        *self.transport.network.settings_mut() = after.network;
        self.tune_disks(change);

        self.clients.tune(change.retry, change.sessions);
        self.refresh_retry_deadline();
        self.tune_workload(change);
    }

    /// `sync` is how long a write takes on every disk, and `sync_of` on one replica's. With `sync_blocks`, a replica does
    /// nothing else while it waits for a write.
    fn tune_disks(&mut self, change: &SettingsChange) {
        if let Some(sync) = change.sync {
            self.replica_config.sync = sync;
            self.replica_config.sync_of.clear();
        }
        for &(id, sync) in &change.sync_of {
            self.replica_config.set_sync_of(id, sync);
        }

        if let Some(blocks) = change.sync_blocks {
            let all = self.replica_config.roster.replicas;
            if !self.replica_config.sync_blocks {
                for replica in &mut self.replicas {
                    replica.host.disk.block_from(self.now);
                }

                // Clear the deadlines, so that every wait for a write from now on counts as new and is recorded.
                for id in all.iter() {
                    self.wake_at(id, Micros::NEVER);
                }
            }

            self.replica_config.sync_blocks = blocks;
            self.may_block |= blocks;
            for id in all.iter() {
                self.refresh_deadline(id);
            }
        }
    }

    fn tune_workload(&mut self, change: &SettingsChange) {
        if change.rate.is_none() && change.gets.is_none() {
            return;
        }

        // Changing a CS 3700 workload turns it into a steady one.
        let (rate, gets) = match *self.generator.workload() {
            Workload::Steady { rate, gets } => (rate, gets),
            Workload::Cs3700 { mix, .. } => (0.0, mix),
        };
        let workload =
            Workload::Steady { rate: change.rate.unwrap_or(rate), gets: change.gets.unwrap_or(gets) };

        self.generator.set_workload(workload, self.now);
        self.refresh_workload_deadline();
    }

    /// The current settings.
    #[must_use]
    pub fn setup(&self) -> Setup {
        let workload = self.generator.workload();

        Setup {
            replica_config: self.replica_config.clone(),
            network: self.transport.network.settings().clone(),
            client_settings: ClientSettings {
                retry: self.clients.retry(),
                sessions: self.clients.have_sessions(),
                sessions_kept: self.replica_config.sessions_kept,
            },
            workload: Workload::Steady { rate: workload.rate(), gets: workload.gets() },
        }
    }

    /// The settings before and after the change with this 0-based number.
    #[must_use]
    pub(crate) fn around_change(&self, change: usize) -> Option<[Rc<Setup>; 2]> {
        let before = self.changes.before(change)?;
        let after = self.changes.before(change + 1).map_or_else(|| Rc::new(self.setup()), Rc::clone);
        Some([Rc::clone(before), after])
    }

    /// The replicas' config at `time`.
    #[must_use]
    pub fn replica_config_at(&self, time: Micros) -> &ReplicaConfig {
        self.changes.at(time).map_or(&self.replica_config, |setup| &setup.replica_config)
    }

    /// The settings of the network at `time`.
    #[must_use]
    pub fn network_at(&self, time: Micros) -> &NetworkSettings {
        self.changes.at(time).map_or_else(|| self.transport.network.settings(), |setup| &setup.network)
    }
}
