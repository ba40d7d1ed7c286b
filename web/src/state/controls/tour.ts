/** Leads from one caption to the next or back, and after the last one to the tour's ending. */
import { computed, effect, signal } from '@preact/signals';
import { readOnly } from '../read-only';
import { goTo } from '../run/moment';
import { frame, play, playing } from '../run/run';
import {
  captions,
  findScriptedActions,
  hasCaptions,
  isKnown,
  isPastCaption,
  latest,
  scripted,
  syncCaptions,
} from './captions';
import { isReached, pauseAt, playingTo, stopWalking, syncWalk, walk } from './play-to';
import { backToStory, hasLeftStory } from './story';

const state = {
  /** Set if the tour has an ending after its last caption. */
  ending: signal<{ goOn(): void } | null>(null),
  /** Whether the ending is on screen. */
  isAtEnding: signal(false),
};

export const { isAtEnding } = readOnly(state);

/** Gives the tour an ending, from which `goOn` leads on. Returns a function that removes it. */
export function addEnding(goOn: () => void): () => void {
  state.ending.value = { goOn };
  return () => void (state.ending.value = null);
}

const isEndingDue = (): boolean => state.ending.value !== null && latest.value === captions.value.length;

/** Whether the tour can go on: to its ending, or to a caption whose time is known. */
export const goesOn = computed(() => {
  const next = captions.value[latest.value];
  return isEndingDue() || (next !== undefined && isKnown(next));
});

/** A clicker's next press waits for this, so that it starts from the exact moment of a caption. */
let turning = Promise.resolve();

/** Runs the tour until the returned function is called. Call it once, from the view that shows the captions. */
export function syncTour(): () => void {
  const ends = [
    syncCaptions(),
    syncWalk((pausing) => {
      turning = pausing;
    }),
    effect(() => {
      if (!isEndingDue()) state.isAtEnding.value = false;
    }),
  ];
  return () => ends.forEach((end) => end());
}

/** Plays to the next caption and pauses there. If it is already on its way, jumps there. */
export function toNextCaption(): void {
  const next = captions.value[latest.value];
  if (hasLeftStory.value) play();
  else if (next !== undefined && isKnown(next)) walk(next);
  else if (isAtEnding.value) state.ending.value?.goOn();
  else state.isAtEnding.value = isEndingDue();
}

/**
 * Goes one caption forward or back for each call, as a clicker does with slides. A call that comes while the run
 * plays to a caption counts from that caption.
 */
export function turnCaption(direction: 1 | -1): Promise<void> {
  const turn = async (): Promise<void> => {
    const pending = playing.value ? playingTo.value : null;
    if (pending !== null) {
      stopWalking();
      await pauseAt(pending);
    }
    if (direction > 0) toNextCaption();
    else await toPreviousCaption();
  };
  return (turning = turning.then(turn, turn));
}

export async function toPreviousCaption(): Promise<void> {
  if (hasLeftStory.value) return backToStory();
  if (isAtEnding.value) {
    state.isAtEnding.value = false;
    return;
  }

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

  if (!hasCaptions()) await findScriptedActions();
  const actions = scripted.value.map((at) => ({ at }));
  const ahead = [...captions.value.filter(isKnown), ...actions].filter((step) => !isReached(step, now));
  const [next] = ahead.toSorted((one, other) => one.at - other.at);
  if (next !== undefined) walk(next);
  return next !== undefined;
}
