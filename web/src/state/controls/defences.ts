/** The defences of hosts as students read them. Files use the names of `crate/sim/src/scenario/defences.rs`. */
import { computed } from '@preact/signals';
import type { Defence } from '../../engine/pkg/raft_playground.js';
import { scenarioText } from '../run/run';

export const DEFENCES: Record<Defence, { sentence: string; whenOff: string; without: string }> = {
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

export const DEFENCE_NAMES = Object.keys(DEFENCES) as Defence[];

/** Those that the scenario on the stage switches off. */
export const defencesOff = computed((): Defence[] => {
  try {
    return (JSON.parse(scenarioText.value ?? '{}') as { defences_off?: Defence[] }).defences_off ?? [];
  } catch {
    return [];
  }
});
