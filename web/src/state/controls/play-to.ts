/** Plays the run to a moment, and pauses exactly there. Tours and lessons use it. */
import { computed, effect, signal, untracked, type ReadonlySignal } from '@preact/signals';
import type { Frame } from '../../engine/protocol/protocol';
import { goTo } from '../run/moment';
import { OPENING_SPEED, SETTLED_SPEED, SPEEDS } from '../run/play-controls';
import { ask, frame, play, playControls, playing, runsSeen } from '../run/run';

/**
 * A moment to play to. If an event triggers it, `processed` identifies that event, since several may share its
 * time.
 */
export interface Step {
  at: number;
  processed?: number;
  /** The speed on the way there, by the time on screen. */
  speedAt?(now: number): number;
}

export const isReached = ({ at, processed }: Step, { now, counters }: Frame): boolean =>
  processed === undefined ? now >= at : counters.processed >= processed;

const target = signal<Step | null>(null);

/** The moment that the run is playing to. */
export const playingTo: ReadonlySignal<Step | null> = target;

export const isWalking = computed(() => target.value !== null);

/** The longest time to play to a moment, in µs of real time, if nobody has chosen a speed. */
const LONGEST_WALK = 8_000_000;

/** Tours play slowly so that people can watch, but speed up for long waits such as an election timeout of seconds. */
const speedFor = (time: number): number =>
  SPEEDS.find((speed) => speed >= SETTLED_SPEED && time / speed <= LONGEST_WALK) ?? SPEEDS.at(-1)!;

/** Plays to a moment. If the run is already on its way to one, jumps to that one instead. */
export function walk(to: Step): void {
  if (target.value !== null && playing.value) {
    void pauseAt(target.value);
    return;
  }

  if ([OPENING_SPEED, SETTLED_SPEED].includes(playControls.speed.value)) {
    playControls.overrideSpeed(speedFor(to.at - (frame.value?.now ?? 0)));
  }
  play();
  target.value = to;
}

/** Plays to a time in µs, and pauses there. A speed that a person has chosen beats `speedAt`. */
export const playTo = (at: number, speedAt: (now: number) => number): void => walk({ at, speedAt });

/** The run no longer pauses at the moment. */
export function stopWalking(): void {
  target.value = null;
}

/** Goes to the exact moment: the frame on screen may be some events past it, and several events may share its time. */
export async function pauseAt({ at, processed }: Step): Promise<void> {
  await goTo(at);
  if (processed !== undefined) await ask({ type: 'go', processed });
}

/**
 * Watches for the moment until the returned function is called. `onArrival` gets a promise that resolves once the run
 * stands exactly there.
 */
export function syncWalk(onArrival: (pausing: Promise<void>) => void): () => void {
  const followRun = (): void => {
    const [step, now] = [target.value, frame.value];
    if (step === null || now === null) return;

    if (isReached(step, now)) {
      stopWalking();
      onArrival(untracked(() => pauseAt(step)));
    } else if (!playing.value) stopWalking();
    else if (step.speedAt && playControls.chosen === null) playControls.overrideSpeed(step.speedAt(now.now));
  };

  const ends = [
    effect(followRun),
    // The moment means nothing in another run.
    effect(() => {
      if (runsSeen.value > 0) stopWalking();
    }),
    // However playing to the moment ends, restore the previous speed.
    effect(() => {
      if (target.value === null) playControls.overrideSpeed(null);
    }),
  ];
  return () => ends.forEach((end) => end());
}
