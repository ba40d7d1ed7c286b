// Generated from crate/sim/src/scenario/action by `RECORD=1 cargo test --lib reference`.
import type { ActionName } from '../../engine/pkg/raft_playground';

export type { ActionName };

/** The actions that exercises can allow, in the order of the editor. */
// oxfmt-ignore
export const ACTIONS = {
  crash: { label: "Crash a replica", perReplica: true },
  restart: { label: "Restart a replica", perReplica: true },
  time_out: { label: "Expire an election timer", perReplica: true },
  align_timers: { label: "Expire all timers together", perReplica: false },
  spread_timers: { label: "Expire all timers in turn", perReplica: false },
  transfer: { label: "Transfer leadership", perReplica: true },
  compact: { label: "Compact a log", perReplica: true },
  isolate: { label: "Isolate a replica", perReplica: true },
  partition: { label: "Partition the network", perReplica: false },
  cut: { label: "Cut individual links", perReplica: true },
  heal: { label: "Heal the network", perReplica: true },
  request: { label: "Send a client request", perReplica: true },
  deliver: { label: "Deliver a message now", perReplica: false },
  delay: { label: "Delay a message", perReplica: false },
  drop: { label: "Drop a message", perReplica: false },
  duplicate: { label: "Duplicate a message", perReplica: false },
  add: { label: "Add a replica", perReplica: false },
  remove: { label: "Remove a replica", perReplica: false },
  replace: { label: "Replace a replica", perReplica: false },
  configure: { label: "Choose a whole configuration", perReplica: false },
  tune: { label: "Change settings", perReplica: false },
};

export const ACTION_NAMES = Object.keys(ACTIONS) as ActionName[];
