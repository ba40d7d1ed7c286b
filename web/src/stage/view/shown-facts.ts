/** Connects the drawings to the page: its choice of layers, its names, its speed, and the repair in focus. */

import { computed, effect, signal } from '@preact/signals';
import { FLIGHT, type Frame } from '../../engine/protocol/protocol';
import { endsAtQuestions, held, lessonHides } from '../../state/run/limits';
import { machineRecord, timedOutRequests } from '../../state/run/linked-run';
import { changedFrame, slowFrame } from '../../state/run/paced-frame';
import { rulesOff } from '../../state/controls/rules-off';
import { playback, playing, settings, speed } from '../../state/run/run';
import { lingerAt, type FactOptions, type FullSeats } from '../labels/facts';
import { logNotes, type LogNotes } from '../labels/log-notes';
import { stageChoice } from '../labels/layers';
import { repairFocus } from './repair-steps';
import { hasTypeface } from './typeface';
import { comparedIndex, compareLogsAt, showsMarkers, wantedView } from '../../state/controls/view-choice';
import { readOnly } from '../../state/read-only';

/** What the step on screen is about. */
export interface Told {
  /** The IDs of its messages in the frame on screen. */
  messages: readonly number[];
  /** The leader's entry that it copies or commits. */
  entry?: { row: number; index: number } | undefined;
  /** The row of the follower whose log it repairs. */
  repaired?: number | undefined;
}

const state = {
  /** Undefined unless the pace is guided, whether the run plays or not. */
  told: signal<Told | undefined>(undefined),
  /** The seats of the commit or the win that is being told. */
  fullSeats: signal<FullSeats | undefined>(undefined),
  /** The frame whose facts are shown. It follows the clock only if a lease or a finished repair depends on it. */
  factFrame: signal<Frame | null>(null),
};

export const { told, fullSeats, factFrame } = readOnly(state);

/** The guide calls this for each frame. An unchanged step redraws nothing. */
export function tellStep(about: Told | undefined, seats: FullSeats | undefined): void {
  if (JSON.stringify(about) !== JSON.stringify(told.peek())) state.told.value = about;
  state.fullSeats.value = seats;
}

/** Whether the reader has to predict how the run on screen goes on. */
export const awaitsPrediction = computed(
  () => endsAtQuestions.value || (held.value !== null && held.value.seed === settings.value?.seed),
);

export const logOptions = computed((): FactOptions => {
  const player = playback.value;
  return {
    rulesOff: rulesOff.value,
    choice: stageChoice.value,
    nameOf: (key) => player?.nameOf(key, 12) ?? key,
    linger: lingerAt(speed.value),
    focus: repairFocus.value,
    fullSeats: fullSeats.value,
    // An open question may ask what an earlier request returned.
    hidesEarlierRequests: awaitsPrediction.value || lessonHides.value !== null,
    timedOut: timedOutRequests.value,
    answers: machineRecord.value?.answers,
    showsMarkers: showsMarkers.value && wantedView.value === 'table',
  };
});

/** With more messages in flight, values change faster than anyone can read. Then they are shown once a second. */
const BUSY = { messages: 60, pace: 1000 };

let shownAt = -Infinity;

const wanted = computed(() => {
  const { leases = [], repairs = [] } = changedFrame.value?.mechanisms ?? {};
  return {
    now: leases.length + repairs.length > 0 ? slowFrame.value : changedFrame.value,
    plays: playing.value,
  };
});

wanted.subscribe(({ now, plays }) => {
  const isBusy = plays && now !== null && now.flights.length > BUSY.messages * FLIGHT.STRIDE;
  const before = factFrame.peek();
  const goesOn = before !== null && before.replicas.length === now?.replicas.length && before.now <= now.now;
  if (isBusy && goesOn && performance.now() < shownAt + BUSY.pace) return;
  shownAt = performance.now();
  state.factFrame.value = now;
});

// Compared as a string, so that the same notes in the next frame redraw nothing. Another font does.
const written = computed(() => {
  const now = factFrame.value;
  return JSON.stringify([
    now ? logNotes(now, logOptions.value) : { rows: [], checks: [] },
    hasTypeface.value,
  ]);
});

export const shownNotes = computed(() => (JSON.parse(written.value) as [LogNotes])[0]);

// Stepping through a repair lines up the logs at the compared entry.
effect(() => {
  const focus = repairFocus.value;
  compareLogsAt(focus && (shownNotes.value.rows[focus.follower]?.repair?.index ?? comparedIndex.peek() ?? 0));
});
