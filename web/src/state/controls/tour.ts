/** The captions of the scenario on screen, and playing from one to the next. */
import { batch, computed, effect, signal, untracked } from '@preact/signals';
import type { CaptionMoment } from '../../engine/protocol/find-protocol';
import type { Frame } from '../../engine/protocol/protocol';
import { inquire } from '../inquiries/find';
import { guard } from '../run/limits';
import { goTo } from '../run/moment';
import {
  ask,
  changes,
  frame,
  narration,
  play,
  playing,
  runsSeen,
  scenarioText,
  playControls,
} from '../run/run';
import { backToStory, hasLeftStory } from './story';
import { OPENING_SPEED, SETTLED_SPEED, SPEEDS } from '../run/play-controls';

/**
 * A moment to play to. If an event triggers it, `processed` identifies that event, since several may share its
 * time.
 */
interface Step {
  at: number;
  processed?: number;
  /** The speed on the way there, by the time on screen. */
  speedAt?(now: number): number;
}

export const captions = signal<readonly CaptionMoment[]>([]);

/** When the scenario's actions run, in µs and in order. */
const scripted = signal<readonly number[]>([]);

/** The moment that the run is playing to. */
const playingTo = signal<Step | null>(null);

const isReached = ({ at, processed }: Step, { now, counters }: Frame): boolean =>
  processed === undefined ? now >= at : counters.processed >= processed;

const isKnown = <C extends CaptionMoment>(caption: C): caption is C & Step => caption.at !== null;

/** The number of the latest caption shown, from 1; 0 before the first. */
export const latest = computed(() => {
  const now = frame.value;
  if (now === null) return 0;
  return captions.value.findLastIndex((caption) => isKnown(caption) && isReached(caption, now)) + 1;
});

export const isWalking = computed(() => playingTo.value !== null);

/** The caption of exactly this moment. An exercise's captions are instructions, and belong to no moment. */
export const captionAt = (now: Frame): CaptionMoment | undefined =>
  guard.value
    ? undefined
    : captions.value.findLast((one) => isKnown(one) && one.at === now.now && isReached(one, now));

/** Whether the run has moved on from the moment of its latest caption, or from its start. */
export const isPastCaption = computed(() => {
  const now = frame.value?.now ?? 0;
  return guard.value === null && now > (captions.value[latest.value - 1]?.at ?? 0);
});

/** The next time at which a caption appears or the run pauses, in µs. */
export function nextStop(): number {
  const times = [captions.value[latest.value]?.at, playingTo.value?.at];
  return Math.min(...times.map((at) => (at && at > frame.value!.now ? at : Infinity)));
}

/** Set if the tour has an ending after its last caption. `goOn` leads on from there. */
export const ending = signal<{ goOn(): void } | null>(null);

export const isAtEnding = signal(false);

const isEndingDue = (): boolean => ending.value !== null && latest.value === captions.value.length;

/** Whether the tour can go on: to its ending, or to a caption whose time is known. */
export const goesOn = computed(() => {
  const next = captions.value[latest.value];
  return isEndingDue() || (next !== undefined && isKnown(next));
});

/**
 * Keeps the captions up to date until the returned function is called. Call it once, from the view that shows them.
 */
export function syncTour(): () => void {
  let look = 0;
  let text: string | null = null;
  const refresh = effect(() => {
    const now = { text: scenarioText.value, changes: changes.value };
    // Do not show the captions of another scenario beside this one.
    if (now.text !== text) captions.value = [];
    if (hasLeftStory.value && captions.peek().length > 0) {
      captions.value = [];
      playingTo.value = null;
    }
    text = now.text;
    const mine = ++look;
    void untracked(() => find(() => mine === look));
  });
  const walk = effect(() => {
    const [step, now] = [playingTo.value, frame.value];
    if (step === null || now === null) return;
    if (isReached(step, now)) arrive(step);
    else if (!playing.value) playingTo.value = null;
    else if (step.speedAt && playControls.chosen === null)
      playControls.speedOverride.value = step.speedAt(now.now);
  });
  // The moment means nothing in another run.
  const leave = effect(() => {
    if (runsSeen.value > 0) playingTo.value = null;
  });
  // However playing to the moment ends, restore the previous speed.
  const slow = effect(() => {
    if (playingTo.value === null) playControls.speedOverride.value = null;
  });
  const leaveEnding = effect(() => {
    if (!isEndingDue()) isAtEnding.value = false;
  });
  return () => {
    leaveEnding();
    look++;
    refresh();
    walk();
    leave();
    slow();
  };
}

/** The scenario whose tour crashed the core. Asking again after the run is restored would crash it again. */
let failed: string | null = null;

/** Whether the run has captions. If not, there is no need to run ahead. */
function hasCaptions(): boolean {
  return narration.peek() !== null && !hasLeftStory.peek() && scenarioText.peek() !== failed;
}

async function find(wanted: () => boolean): Promise<void> {
  if (!hasCaptions()) {
    batch(() => {
      captions.value = [];
      scripted.value = [];
    });
    return;
  }
  for (let done = false; !done && wanted();) {
    const text = scenarioText.peek();
    const answer = await inquire({ ask: 'tour' });
    if (answer === null) failed = text;
    if (answer?.ask !== 'tour' || !wanted()) return;
    batch(() => {
      captions.value = answer.captions;
      scripted.value = answer.actions;
    });
    done = answer.done;
  }
}

/** Plays to the next caption and pauses there. If it is already on its way, jumps there. */
export function toNextCaption(): void {
  const next = captions.value[latest.value];
  if (hasLeftStory.value) play();
  else if (next !== undefined && isKnown(next)) walk(next);
  else if (isAtEnding.value) ending.value?.goOn();
  else isAtEnding.value = isEndingDue();
}

let turning = Promise.resolve();

/**
 * Goes one caption forward or back for each call, as a clicker does with slides. A call that comes while the run
 * plays to a caption counts from that caption.
 */
export function turnCaption(direction: 1 | -1): Promise<void> {
  const turn = async (): Promise<void> => {
    const pending = playing.value ? playingTo.value : null;
    if (pending !== null) {
      playingTo.value = null;
      await pauseAt(pending);
    }
    if (direction > 0) toNextCaption();
    else await toPreviousCaption();
  };
  return (turning = turning.then(turn, turn));
}

export async function toPreviousCaption(): Promise<void> {
  if (hasLeftStory.value) return backToStory();
  if (isAtEnding.value) return void (isAtEnding.value = false);
  const [all, nth] = [captions.value, latest.value - 1];
  const { at, processed } = all[nth] ?? {};
  // Skip captions that come with this one, or the run would stay where it is.
  const before = all.findLast((one, other) => other < nth && (one.at !== at || one.processed !== processed));
  if (before !== undefined && isKnown(before)) await pauseAt(before);
  else await goTo(0);
}

/** Set while "Watch again" goes back, so that a double click counts once. */
let isRewinding = false;

/** Plays the way to a caption once more: to the one that the run was heading for, or else to the latest. */
export async function watchCaptionAgain(): Promise<void> {
  const [last, next] = [captions.value[latest.value - 1], captions.value[latest.value]];
  const isMidway = isPastCaption.value && next !== undefined && isKnown(next);
  const caption = isMidway ? next : last;
  if (isRewinding || caption === undefined || !isKnown(caption)) return;

  isRewinding = true;
  try {
    if (isMidway) await pauseAt(last !== undefined && isKnown(last) ? last : { at: 0 });
    else await toPreviousCaption();
  } finally {
    isRewinding = false;
  }
  walk(caption);
}

/** Plays to right after the next caption or scripted action. Returns whether there is one. */
export async function toNextStep(): Promise<boolean> {
  const now = frame.value;
  if (now === null) return false;
  if (isEndingDue() || hasLeftStory.value) {
    toNextCaption();
    return true;
  }
  if (!hasCaptions()) {
    const answer = await inquire({ ask: 'tour' });
    if (answer?.ask === 'tour') scripted.value = answer.actions;
  }
  const actions = scripted.value.map((at) => ({ at }));
  const ahead = [...captions.value.filter(isKnown), ...actions].filter((step) => !isReached(step, now));
  const [next] = ahead.toSorted((one, other) => one.at - other.at);
  if (next !== undefined) walk(next);
  return next !== undefined;
}

/** Plays to a time in µs, and pauses there. A speed that a person has chosen beats `speedAt`. */
export const playTo = (at: number, speedAt: (now: number) => number): void => walk({ at, speedAt });

function walk(to: Step): void {
  if (playingTo.value !== null && playing.value) {
    void pauseAt(playingTo.value);
    return;
  }
  const { speed, speedOverride } = playControls;
  if ([OPENING_SPEED, SETTLED_SPEED].includes(speed.value)) {
    speedOverride.value = speedFor(to.at - (frame.value?.now ?? 0));
  }
  play();
  playingTo.value = to;
}

/** The longest time to play to a moment, in µs of real time, if nobody has chosen a speed. */
const LONGEST_WALK = 8_000_000;

/** Tours play slowly so that people can watch, but speed up for long waits such as an election timeout of seconds. */
const speedFor = (time: number): number =>
  SPEEDS.find((speed) => speed >= SETTLED_SPEED && time / speed <= LONGEST_WALK) ?? SPEEDS.at(-1)!;

function arrive(step: Step): void {
  playingTo.value = null;
  // A clicker's next press waits until the run stands at the exact moment.
  turning = untracked(() => pauseAt(step));
}

/** Goes to the exact moment: the frame on screen may be some events past it, and several events may share its time. */
async function pauseAt({ at, processed }: Step): Promise<void> {
  await goTo(at);
  if (processed !== undefined) await ask({ type: 'go', processed });
}
