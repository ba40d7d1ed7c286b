//! TypeScript types for JSON values, generated from the declared settings and actions.

use wasm_bindgen::prelude::*;

use crate::scenario::{action, settings};

/// The settings of scenario files, one type per section.
#[wasm_bindgen(typescript_custom_section)]
const SETTINGS: &str = settings::TYPES;

/// The types built from them.
#[wasm_bindgen(typescript_custom_section)]
const SETTINGS_CHANGE: &str = "
/** How a get is answered: through the log, by a round of heartbeats, or by the leader's lease. */
export type ReadWay = 'log' | 'read_index' | 'lease';

/** Settings to change during a run; what is not named stays. */
export interface SettingsChange {
  raft?: Partial<RaftSettings>;
  network?: Partial<NetworkSettings>;
  disk?: Partial<DiskSettings>;
  asking?: Partial<ClientSettings>;
  workload?: Partial<WorkloadSettings>;
}
";

/// The actions on a run.
#[wasm_bindgen(typescript_custom_section)]
const ACTIONS: &str = action::TYPES;

/// The types that some actions and views share.
#[wasm_bindgen(typescript_custom_section)]
const ARGUMENTS: &str = "
/** Regions and links, as a scenario file has them. */
export interface LayoutKeys {
  regions?: Record<string, string[]>;
  links?: LinkView[];
  election_timeout_ms_of?: Record<string, [number, number]>;
}

export type InjectedFaultKind = 'crash' | 'isolate' | 'pause' | 'cut' | 'slow_disk';
";
