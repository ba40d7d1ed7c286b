//! Writes settings as the sections of a scenario or of the action `tune`.

use crate::json::{Record, millis};
use crate::raft::{Micros, NodeId};

use super::{Kind, ROWS, SettingsChange, Values, of_section};

/// The keys of the action `tune`.
pub(crate) fn changed_sections(record: &mut Record, change: &SettingsChange) {
    let settings = change.values();

    for name in ["raft", "network", "disk", "asking", "workload"] {
        let section = section(name, &settings, &change.sync_of);
        if !section.is_empty() {
            record.field(name, &section.close());
        }
    }
}

/// The settings in one section of a scenario.
pub(crate) fn section(name: &str, settings: &Values, disks: &[(NodeId, Option<Micros>)]) -> Record {
    let mut record = Record::default();
    for nth in of_section(name) {
        if let Kind::Disks = ROWS[nth].kind {
            write_disks(&mut record, disks);
        } else if let Some(value) = &settings[nth] {
            record.field(ROWS[nth].key, value);
        }
    }
    record
}

/// How long a write takes on the disks of some replicas.
fn write_disks(record: &mut Record, disks: &[(NodeId, Option<Micros>)]) {
    let mut own = Record::default();
    for &(id, sync) in disks {
        own.field(&id.to_string(), &sync.map_or_else(|| "null".into(), millis));
    }

    if !own.is_empty() {
        record.field("sync_ms_of", &own.close());
    }
}
