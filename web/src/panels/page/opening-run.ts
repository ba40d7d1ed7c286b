/** The run that a visit opens by itself gets no link until the reader acts. So a copied address opens the same first screen. */
import { effect, signal, type ReadonlySignal } from '@preact/signals';
import { goingTo } from '../../state/run/moment';
import { lastMove, playing, runsSeen } from '../../state/run/run';
import { selected } from '../../state/run/selection';

const hasActed = signal(false);

/** Whether the reader has paused, moved, selected or opened anything during this visit. */
export const hasReaderActed: ReadonlySignal<boolean> = hasActed;

// With reduced motion the run begins paused, which is not the reader's doing.
let hasPlayed = false;

effect(() => {
  hasPlayed ||= playing.value;
  const hasPaused = hasPlayed && !playing.value;
  const hasMoved = lastMove.value !== null || goingTo.value !== null;

  if (hasPaused || hasMoved || selected.value !== null || runsSeen.value > 1) hasActed.value = true;
});

let isOpeningRun = false;

export function noteOpeningRun(): void {
  isOpeningRun = true;
}

export const isOpeningRunUntouched = (): boolean => isOpeningRun && !hasReaderActed.peek();
