/** What the reader has selected in the chart, and the way from there to "Why?". */
import { computed, signal, type ReadonlySignal } from '@preact/signals';
import type { MeasuredOutage } from '../../../engine/words/measurement';
import type { Question } from '../../../engine/protocol/protocol';
import { goTo } from '../../../state/run/moment';
import { slowFrame } from '../../../state/run/paced-frame';
import { runsSeen } from '../../../state/run/run';
import { askWhy } from '../../../state/run/selection';

const selected = signal<number | null>(null);

/** The selected request, by its place among all requests of the run. */
export const selectedRequest: ReadonlySignal<number | null> = selected;

/** Null ends the selection. */
export function selectRequest(number: number | null): void {
  selected.value = number;
}

/** Other runs and branches reuse the numbers, so the selection ends with them. Returns a function that stops this. */
export function syncSelection(): () => void {
  const branch = computed(() => `${runsSeen.value} ${slowFrame.value?.branch}`);
  return branch.subscribe(() => selectRequest(null));
}

/** Changes whenever the branch on screen has more to show. Going back in time does not change it. */
export const branchEnd = (): unknown => [slowFrame.value?.branch, slowFrame.value?.end];

/** "Why?" explains the moment on screen, so this goes to `at` first, in µs. */
export async function askAt(at: number, asked: Question): Promise<void> {
  await goTo(at);
  askWhy(asked);
}

/** At the end of an outage, its cause is gone. */
export function explainOutage({ from_ms, until_ms, over }: MeasuredOutage): void {
  const ms = over ? (from_ms + until_ms) / 2 : until_ms;
  void askAt(Math.round(ms * 1000), { about: 'outage' });
}
