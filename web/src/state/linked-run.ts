/** What a link or a file has brought to the stage, for as long as its run stays there. */
import { computed, signal } from '@preact/signals';
import type { Moment } from '../engine/branches';
import type { Stamped } from '../engine/protocol';
import { actions, frame, isReopening, runsSeen } from './run';

export interface LinkedRun {
  actions: Stamped[];
  /** Where it opened. If `processed` is Infinity, that is after all events of its time. */
  moment: Moment;
  /** The scenario in which the actions were taken. A playback has none. */
  scenario?: string;
}

export const linkedRun = signal<LinkedRun | null>(null);

/** Once the reader has acted, the run is no longer the link's. */
export const isLinkUnchanged = computed(
  () => linkedRun.value?.actions.length === actions.value.length && frame.value?.branch === 0,
);

runsSeen.subscribe(() => {
  if (!isReopening.peek()) linkedRun.value = null;
});
