/** Carries out the advice for a failed call, and plays on to the answer. */
import { effect, signal } from '@preact/signals';
import type { AdviceView } from '../../engine/pkg/raft_playground';
import type { Action } from '../../engine/protocol/protocol';
import { goTo } from '../../state/run/moment';
import { act, changes, frame, pause, play, playing, runsSeen, playControls } from '../../state/run/run';
import { SETTLED_SPEED } from '../../state/run/play-controls';
import { readOnly } from '../../state/read-only';

/** The longest that the reader waits for the answer, in µs of real time. A client's next retry may be far away. */
const PLAYING_TIME = 4_000_000;

const state = {
  isTrying: signal(false),
  /** The advice that the reader has tried last in this run. */
  triedAdvice: signal<AdviceView | null>(null),
};

export const { isTrying, triedAdvice } = readOnly(state);

runsSeen.subscribe(() => (state.triedAdvice.value = null));

export async function tryAdvice(advice: AdviceView): Promise<void> {
  if (isTrying.peek()) return;
  state.isTrying.value = true;
  state.triedAdvice.value = advice;

  try {
    await goTo(advice.from);
    for (const action of advice.actions) {
      if (triedAdvice.peek() !== advice || (await act(JSON.parse(action) as Action))) return;
    }
    await playTo(advice.until);
  } finally {
    state.isTrying.value = false;
  }
}

/** Resolves when the run is there, or when the reader pauses it, acts or chooses a speed. */
async function playTo(until: number): Promise<void> {
  const recording = changes.peek();
  const speed = Math.max(SETTLED_SPEED, (until - frame.peek()!.now) / PLAYING_TIME);

  // Guided pace would stop for every step on the way.
  const restorePace = playControls.leaveGuided();
  playControls.overrideSpeed(speed);
  playControls.stopAt(until);
  play();

  let stopWatching: (() => void) | undefined;
  await new Promise<void>((resolve) => {
    stopWatching = effect(() => {
      const isUndisturbed =
        playing.value && changes.value === recording && playControls.speedOverride.value === speed;
      if (!isUndisturbed || frame.value!.now >= until) resolve();
    });
  });
  stopWatching?.();

  if (changes.peek() === recording && frame.peek()!.now >= until) pause();
  playControls.removeStop();
  if (playControls.speedOverride.peek() !== speed) return;

  playControls.overrideSpeed(null);
  restorePace();
}
