/** What a link or a file has brought to the stage, for as long as its run stays there. */
import { computed, signal } from '@preact/signals';
import type { Moment } from '../../engine/run/branches';
import type { FailedCallView } from '../../engine/pkg/raft_playground';
import type { Stamped } from '../../engine/protocol/protocol';
import { actions, changes, frame, isReopening, runsSeen } from './run';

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

/** What went wrong in the program that made the link. */
export interface LinkFailure {
  /** The link's moment. */
  now: number;
  hash: string;
  panic: { message: string; place?: string } | undefined;
  /** False if the test has panicked for another reason than a failed call. */
  isAboutCall: boolean;
  /** Whether the core is still working on the story. */
  isLoading?: boolean;
  story?: FailedCallView | undefined;
  /** The error of a wait such as `leader`, which has no story. */
  waitError?: string | undefined;
}

export const linkFailure = signal<LinkFailure | null>(null);

runsSeen.subscribe(() => {
  linkFailure.value = null;
  if (!isReopening.peek()) linkedRun.value = null;
});

/** The moment at which a link has arrived. The reader has seen nothing of what led there. */
const arrival = signal<(Moment & { recording: number }) | null>(null);

export function noteArrival(): void {
  const shown = frame.peek();
  arrival.value = shown && { now: shown.now, processed: shown.counters.processed, recording: changes.peek() };
}

/** Whether the run has not moved since a link arrived. */
export const hasJustArrived = computed(() => {
  const at = arrival.value;
  if (!at || at.recording !== changes.value) return false;
  return at.now === frame.value?.now && at.processed === frame.value.counters.processed;
});

// A reader who steps back to that moment is told its event.
frame.subscribe(() => {
  if (!hasJustArrived.peek()) arrival.value = null;
});
