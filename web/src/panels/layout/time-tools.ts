/** The timeline's second row: undo, jumps and counters. */
import { signal, type ReadonlySignal } from '@preact/signals';
import { wasOpen } from '../../state/browser/last-panels';

const isShown = signal(wasOpen('time'));

export const timeTools: ReadonlySignal<boolean> = isShown;

export function toggleTimeTools(): void {
  isShown.value = !isShown.value;
}
