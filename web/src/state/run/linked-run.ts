/** What a link or a file has brought to the stage, for as long as its run stays there. */
import { computed, signal } from '@preact/signals';
import type { RunMoment } from '../../engine/run/branches';
import type { FailedCallView } from '../../engine/pkg/raft_playground';
import type { MachineRecord } from '../../engine/protocol/machine';
import type { Stamped } from '../../engine/protocol/protocol';
import { actions, changes, frame, isReopening, noteMachineOrigin, runsSeen } from './run';
import { readOnly } from '../read-only';

export interface LinkedRun {
  actions: Stamped[];
  /** Where it opened. If `processed` is Infinity, that is after all events of its time. */
  moment: RunMoment;
  /** The scenario in which the actions were taken. A playback has none. */
  scenario?: string;
}

/** What went wrong in the program that made the link. */
export interface LinkFailure {
  /** The link's moment. */
  now: number;
  hash: string;
  panic: { message: string; place?: string; isOfProgram?: true } | undefined;
  faults?: { sentence: string; firstAt?: number } | undefined;
  /** False if the test has panicked for another reason than a failed call. */
  isAboutCall: boolean;
  /** Whether the core is still working on the stories. */
  isLoading?: boolean;
  story?: FailedCallView | undefined;
  /** The error of a wait such as `leader`, which has no story. */
  waitError?: string | undefined;
  /** The story of the latest other failed call, and how many there are. */
  earlier?: { story: FailedCallView; count: number } | undefined;
  /** In the order in which the program gave up. */
  timeouts?: Timeout[];
}

/** A request for which the link's program stopped waiting at `at`. Times are in µs. */
export interface Timeout {
  /** Its place among all requests of the run. */
  request: number;
  client: string;
  asked: number;
  at: number;
}

/** What the link's test has recorded of its machine, with the answer to each request. */
type LinkMachine = MachineRecord & { answers: ReadonlyMap<number, string> };

const state = {
  linkedRun: signal<LinkedRun | null>(null),
  linkFailure: signal<LinkFailure | null>(null),
  linkMachine: signal<LinkMachine | null>(null),
};

export const { linkedRun, linkFailure, linkMachine } = readOnly(state);

/** Once the reader has acted, the run is no longer the link's. */
export const isLinkUnchanged = computed(
  () => linkedRun.value?.actions.length === actions.value.length && frame.value?.branch === 0,
);

/** The program's timeouts that belong to the branch on screen. After the reader's first change, they prove nothing. */
export const linkTimeouts = computed(() => {
  const timeouts = linkFailure.value?.timeouts;
  if (!timeouts) return [];

  const changedAt = firstDifference(linkedRun.value?.actions ?? [], actions.value);
  return timeouts.filter(({ at }) => at < changedAt);
});

/** The time of the first action that only one of two branches has. */
function firstDifference(one: readonly Stamped[], other: readonly Stamped[]): number {
  const isSame = ({ at, action }: Stamped, nth: number): boolean =>
    at === other[nth]?.at && JSON.stringify(action) === JSON.stringify(other[nth].action);

  const first = one.findIndex((stamped, nth) => !isSame(stamped, nth));
  const common = first < 0 ? one.length : first;
  return Math.min(one[common]?.at ?? Infinity, other[common]?.at ?? Infinity);
}

const timeoutsSoFar = computed(
  () => linkTimeouts.value.filter(({ at }) => at <= (frame.value?.now ?? 0)).length,
);

/** The numbers of the requests that have timed out by the moment on screen. */
export const timedOutRequests = computed(() =>
  linkTimeouts.value.slice(0, timeoutsSoFar.value).map(({ request }) => request),
);

/** The page cannot run that machine, so the record holds only while the run is the test's. */
export const machineRecord = computed(() => (isLinkUnchanged.value ? linkMachine.value : null));

runsSeen.subscribe(() => {
  state.linkFailure.value = null;
  state.linkMachine.value = null;
  if (!isReopening.peek()) state.linkedRun.value = null;
});

/** Call this after the link's run has opened, since opening a run forgets the link before it. */
export function noteLinkedRun(link: LinkedRun | null): void {
  state.linkedRun.value = link;
}

export function showLinkFailure(failure: LinkFailure | null): void {
  state.linkFailure.value = failure;
}

/** A link can come from a test with its own machine, and still have no usable record of it. */
export function noteLinkMachine(isFromMachine: boolean, record: LinkMachine | null): void {
  noteMachineOrigin(isFromMachine);
  state.linkMachine.value = record;
}

/** The moment at which a link has arrived. The reader has seen nothing of what led there. */
const arrival = signal<(RunMoment & { recording: number }) | null>(null);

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
