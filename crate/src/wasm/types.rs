//! TypeScript types for JSON values, generated from the declared settings and actions.

use wasm_bindgen::prelude::*;

use crate::scenario::host_fault;
use crate::scenario::{actions, settings};

/// The settings of scenario files, one type per section.
#[wasm_bindgen(typescript_custom_section)]
const SETTINGS: &str = settings::TYPES;

/// The types built from them.
#[wasm_bindgen(typescript_custom_section)]
const TUNING: &str = "
/** How a get is answered: through the log, by a round of heartbeats, or by the leader's lease. */
export type ReadWay = 'log' | 'read_index' | 'lease';

/** Settings to change during a run; what is not named stays. */
export interface Tuning {
  raft?: Partial<RaftSettings>;
  network?: Partial<NetworkSettings>;
  disk?: Partial<DiskSettings>;
  asking?: Partial<AskingSettings>;
  workload?: Partial<WorkloadSettings>;
}
";

/// The actions on a run.
#[wasm_bindgen(typescript_custom_section)]
const ACTIONS: &str = actions::TYPES;

/// The faults of hosts, which are actions too.
#[wasm_bindgen(typescript_custom_section)]
const HOST_FAULTS: &str = host_fault::TYPES;

/// The actions on the cluster as a whole. A test in `scenario/cluster_reference.rs` compares their keys with the reader's.
#[wasm_bindgen(typescript_custom_section)]
const CLUSTER_ACTIONS: &str = "
/** Regions and links, as a scenario file has them. */
export interface LayoutKeys {
  regions?: Record<string, string[]>;
  links?: LinkView[];
  election_timeout_ms_of?: Record<string, [number, number]>;
}

export type InjectedFaultKind = 'crash' | 'isolate' | 'pause' | 'cut' | 'slow_disk';

/** An action on the cluster as a whole. A fault's target is 'leader', 'follower', 'any' or a replica. */
export type ClusterAction =
  | { do: 'layout'; regions?: Record<string, string[]>; links?: LinkView[]; election_timeout_ms_of?: Record<string, [number, number]> }
  | { do: 'move'; member: string; to: string }
  | { do: 'link'; between: [string, string]; latency_ms?: [number, number]; loss?: number }
  | { do: 'election_timeout'; of: string; range_ms?: [number, number] }
  | { do: 'isolate_region'; region: string }
  | { do: 'crash_region'; region: string }
  | { do: 'restore_region'; region: string }
  | { do: 'move_leader'; to: string }
  | { do: 'fault'; kind: InjectedFaultKind; target: string; sync_ms?: number; for_ms?: number; every_ms?: number; within_ms?: number }
  | { do: 'flap'; between?: [string, string]; down_ms?: number; up_ms?: number }
  | { do: 'rolling_restart'; transfer?: boolean; down_ms?: number; up_ms?: number; repeat?: boolean }
  | { do: 'random_faults'; every_ms?: number; for_ms?: number }
  | { do: 'stop_faults'; id?: number }
  | { do: 'give_up'; request: number; reason: 'lost' | 'answer_lost' | 'late' | 'not_sent' | 'crash'; after_ms?: number }
  | { do: 'postpone'; request: number; by_ms: number }
  | { do: 'program'; client: string; event: 'dies' | 'pauses' | 'is_cut_off'; for_ms?: number };
";
