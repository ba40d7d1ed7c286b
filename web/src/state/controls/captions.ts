/** The captions of the scenario on screen. A second run finds their moments. */
import { batch, computed, effect, signal, untracked } from '@preact/signals';
import type { CaptionMoment } from '../../engine/protocol/find-protocol';
import type { Frame } from '../../engine/protocol/protocol';
import { inquire } from '../inquiries/inquire';
import { readOnly } from '../read-only';
import { guard } from '../run/limits';
import { changes, frame, narration, scenarioText } from '../run/run';
import { isReached, playingTo, stopWalking, type Step } from './play-to';
import { hasLeftStory } from './story';

const state = {
  captions: signal<readonly CaptionMoment[]>([]),
  /** When the scenario's actions run, in µs and in order. */
  scripted: signal<readonly number[]>([]),
};

export const { captions, scripted } = readOnly(state);

/** A caption that waits for an event has no time until the run has found that event. */
export const isKnown = <C extends CaptionMoment>(caption: C): caption is C & Step => caption.at !== null;

/** The number of the latest caption shown, from 1; 0 before the first. */
export const latest = computed(() => {
  const now = frame.value;
  if (now === null) return 0;
  return captions.value.findLastIndex((caption) => isKnown(caption) && isReached(caption, now)) + 1;
});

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

/** The scenario whose tour crashed the core. Asking again after the run is restored would crash it again. */
let failed: string | null = null;

/** Whether the run has captions. If not, there is no need to run ahead. */
export function hasCaptions(): boolean {
  return narration.peek() !== null && !hasLeftStory.peek() && scenarioText.peek() !== failed;
}

/** Keeps the captions up to date until the returned function is called. */
export function syncCaptions(): () => void {
  let textBefore: string | null = null;

  return effect(() => {
    // An action or another branch may move the captions, so each recording needs a new search.
    const [text, recording] = [scenarioText.value, changes.value];

    // Do not show the captions of another scenario beside this one.
    if (text !== textBefore) state.captions.value = [];
    textBefore = text;

    if (hasLeftStory.value && captions.peek().length > 0) {
      state.captions.value = [];
      stopWalking();
    }

    let isOver = false;
    void untracked(() => findCaptions(() => !isOver && changes.peek() === recording));
    return () => void (isOver = true);
  });
}

function show(found: readonly CaptionMoment[], actionTimes: readonly number[]): void {
  batch(() => {
    state.captions.value = found;
    state.scripted.value = actionTimes;
  });
}

async function findCaptions(isWanted: () => boolean): Promise<void> {
  if (!hasCaptions()) {
    show([], []);
    return;
  }

  for (let done = false; !done && isWanted();) {
    const text = scenarioText.peek();
    const answer = await inquire({ ask: 'tour' });
    if (answer === null) failed = text;
    if (answer?.ask !== 'tour' || !isWanted()) return;

    show(answer.captions, answer.actions);
    done = answer.done;
  }
}

/** Without captions, the times of the script's actions are found only on request. */
export async function findScriptedActions(): Promise<void> {
  const answer = await inquire({ ask: 'tour' });
  if (answer?.ask === 'tour') state.scripted.value = answer.actions;
}
