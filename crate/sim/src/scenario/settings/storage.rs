//! Connects the rows to the settings of a scenario or of a running cluster.

use crate::raft::{self, Micros};
use crate::scenario::{ClientSettings, NetworkSettings, Scenario, Workload};

use super::{COUNT, Place, Value, WRITTEN, Written};

/// The values of some settings, in the order of [`ROWS`](super::ROWS).
pub type Values = [Option<Value>; COUNT];

/// Where the values of all settings are stored, in the order of [`ROWS`](super::ROWS).
pub type Places<'a> = [Place<'a>; COUNT];

/// The structs that hold settings, under the names that the rows use.
pub(crate) struct SettingStructs<'a> {
    pub raft: &'a mut raft::Settings,
    pub network: &'a mut NetworkSettings,
    pub sync: &'a mut Micros,
    pub sync_blocks: &'a mut bool,
    pub client_settings: &'a mut ClientSettings,
    pub rate: Place<'a>,
    pub gets: Place<'a>,
}

/// Where a workload stores its rate and its share of gets. A CS 3700 workload has neither.
pub(crate) const fn rate_and_gets(workload: &mut Workload) -> (Place<'_>, Place<'_>) {
    match workload {
        Workload::Steady { rate, gets } => (Place::Number(rate), Place::Number(gets)),
        Workload::Cs3700 { .. } => (Place::Nowhere, Place::Nowhere),
    }
}

#[doc(hidden)]
impl Scenario {
    /// Where its settings are stored.
    pub fn places(&mut self) -> Places<'_> {
        let Self { raft, network, sync, sync_blocks, client_settings, workload, .. } = self;
        let (rate, gets) = rate_and_gets(workload);
        SettingStructs { raft, network, sync, sync_blocks, client_settings, rate, gets }.places()
    }

    /// The value of each setting.
    #[must_use]
    pub fn values(&self) -> [Value; COUNT] {
        let mut settings = Self {
            raft: self.raft.clone(),
            network: self.network.clone(),
            sync: self.sync,
            sync_blocks: self.sync_blocks,
            client_settings: self.client_settings,
            workload: self.workload.clone(),
            ..Self::default()
        };
        settings.places().map(|place| place.value())
    }

    /// The values that are written to its file.
    #[must_use]
    pub fn written_values(&self) -> Values {
        let defaults = Self::default().values();
        let values = self.values();

        std::array::from_fn(|nth| {
            let is_written = WRITTEN[nth] == Written::Always || values[nth] != defaults[nth];
            is_written.then_some(values[nth])
        })
    }
}
