/** The defenses of hosts as students read them. Files use the names of `crate/sim/src/scenario/defenses.rs`. */
import { computed } from '@preact/signals';
import type { Defense } from '../../engine/pkg/raft_playground.js';
import { scenarioText } from '../run/run';

export const DEFENSES: Record<Defense, { sentence: string; whenOff: string; without: string }> = {
  ClockRunsInPause: {
    sentence: 'The clock keeps running during a freeze',
    whenOff: 'The clock stops during a freeze',
    without: 'Without it, time is counted in ticks, and a lease outlives a freeze.',
  },
  MonotonicClock: {
    sentence: 'Timers and leases use a monotonic clock',
    whenOff: 'Timers and leases use the wall clock',
    without: 'Without it, Raft sees every jump of the wall clock.',
  },
  RefuseEmptyDisk: {
    sentence: 'A replica refuses to start with an empty disk',
    whenOff: 'A replica starts even with an empty disk',
    without: 'Without it, a wiped replica votes under its old name.',
  },
  RefuseDamagedLog: {
    sentence: 'A replica refuses to start with a damaged entry',
    whenOff: 'A replica truncates its log at a damaged entry',
    without: 'Without it, the replica truncates its log at that entry and continues.',
  },
};

export const DEFENSE_NAMES = Object.keys(DEFENSES) as Defense[];

/** Those that the scenario on the stage switches off. */
export const defensesOff = computed((): Defense[] => {
  try {
    return (JSON.parse(scenarioText.value ?? '{}') as { defences_off?: Defense[] }).defences_off ?? [];
  } catch {
    return [];
  }
});
