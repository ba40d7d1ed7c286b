/**
 * The current frame, throttled for text. The stage follows every frame, but nobody can read text that changes as
 * often, and rebuilding it would slow the stage down. All text shares one throttle, so that the page is laid out
 * and painted once every few frames, and not in each frame for a different piece of text.
 */
import { computed, effect, signal, type ReadonlySignal } from '@preact/signals';
import { replicaCount } from '../../engine/protocol/packed';
import type { Frame } from '../../engine/protocol/protocol';
import { frame, playing, playControls } from './run';

/** Min time between text updates while the run plays, in ms. */
const PACE = 100;

/** The newest frame, throttled while the run plays. A pause or a new run updates it at once. */
export const slowFrame: ReadonlySignal<Frame | null> = paced();

/** Like `slowFrame`, but changes only after an event: for views that do not show the time. */
export const changedFrame: ReadonlySignal<Frame | null> = changed();

/** These change only from run to run, so what depends on them alone is drawn once per run. */
export const replicas = computed(() => replicaCount(changedFrame.value));
export const clients = computed(() => changedFrame.value?.clients ?? 0);

/** While nothing happens, frames share their records and differ only in time. */
function changed(): ReadonlySignal<Frame | null> {
  let last: Frame | null = null;
  return computed(() => {
    const now = slowFrame.value;
    if (now?.replicas !== last?.replicas) last = now;
    return last;
  });
}

function paced(): ReadonlySignal<Frame | null> {
  const shown = signal<Frame | null>(null);
  let last = -Infinity;
  effect(() => {
    // This needs no timer: while the run plays, frames keep coming, and when it stops, the last one is shown.
    const stands = !playing.value || playControls.isHolding.value;
    const [before, next] = [shown.peek(), frame.value];
    if (next === before) return;
    const begins = next !== null && before !== null && next.events < before.events;
    const now = performance.now();
    if (!stands && !begins && now < last + PACE) return;
    last = now;
    shown.value = next;
  });
  return shown;
}
