/** Buffers key presses until the key handlers load, which is after the cluster starts. */
import { playing } from '../../state/run/run';

interface Pressed {
  event: KeyboardEvent;
  /** Whether the run was playing at the time. */
  played: boolean;
}

/** One entry per key: a user who repeats a key because nothing happened means it once. */
const pressed = new Map<string, Pressed>();

/** `P` opens the request field, so it and all later keys are text. */
const typed: KeyboardEvent[] = [];

function buffer(event: KeyboardEvent): void {
  if (event.repeat) return;
  if (typed.length > 0 || event.key.toLowerCase() === 'p') {
    typed.push(event);
    return;
  }

  // Deleting first moves the key to the end.
  pressed.delete(event.key);
  pressed.set(event.key, { event, played: playing.peek() });
}

export const bufferKeys = (): void => addEventListener('keydown', buffer);

/**
 * Stops buffering and returns the keys in order. Drops a Space if the run has since started or paused by itself, as
 * most runs play once they load.
 */
export function takeBufferedKeys(): KeyboardEvent[] {
  removeEventListener('keydown', buffer);
  const buffered = [...pressed.values()].filter(
    ({ event, played }) => event.key !== ' ' || played === playing.peek(),
  );
  return [...buffered.map(({ event }) => event), ...typed.splice(0)];
}
