/** How much room the window has for panels. */
import { signal, type ReadonlySignal } from '@preact/signals';

export type Room = 'wide' | 'medium' | 'phone';

/** Also matches a phone in landscape. */
const PHONE = '(max-width: 719px), (max-height: 479px)';
const WIDE = '(min-width: 1280px)';

const measured = signal<Room>('wide');

export const room: ReadonlySignal<Room> = measured;

function measure(): void {
  if (matchMedia(PHONE).matches) measured.value = 'phone';
  else measured.value = matchMedia(WIDE).matches ? 'wide' : 'medium';
}

// The run's state also works without a window.
if (typeof matchMedia === 'function') {
  measure();
  for (const query of [PHONE, WIDE]) matchMedia(query).addEventListener('change', measure);
}
