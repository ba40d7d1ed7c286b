/** Choices that the browser remembers: the speed, and single-key shortcuts. */
import { signal, type ReadonlySignal } from '@preact/signals';
import { writeStorage, readStorage, SHORTCUTS_OFF_KEY, readStorageOnReload } from '../browser/storage';
import { playControls } from './run';
import { SPEEDS } from './play-controls';

const SPEED_KEY = 'raft-playground.speed';

/** Set in a tab whose reader has left guided pace. */
const UNGUIDED_KEY = 'raft-playground.unguided';

/** The tab keeps the reader's own choice of pace, and the speed for when the page is reloaded. */
export function syncSpeedToStorage(): void {
  if (readStorage(UNGUIDED_KEY, 'sessionStorage')) playControls.leaveGuided();
  playControls.wantsGuide.subscribe((wants) =>
    writeStorage(UNGUIDED_KEY, wants ? null : 'yes', 'sessionStorage'),
  );

  const before = Number(readStorageOnReload(SPEED_KEY));
  if (SPEEDS.includes(before)) playControls.choose(before);
  addEventListener('pagehide', () => {
    const isReaders = playControls.chosen === playControls.readersSpeed;
    writeStorage(SPEED_KEY, isReaders ? (playControls.chosen?.toString() ?? null) : null, 'sessionStorage');
  });
}

/** The next faster or slower speed, for keys and buttons. */
export function neighbouringSpeed(speed: number, direction: 1 | -1): number {
  const found =
    direction === 1
      ? SPEEDS.find((step) => step > speed * 1.0001)
      : SPEEDS.findLast((step) => step < speed * 0.9999);
  return found ?? (direction === 1 ? SPEEDS.at(-1) : SPEEDS[0]) ?? speed;
}

const hasSingleKeys = signal(readStorage(SHORTCUTS_OFF_KEY) === null);

/**
 * Whether single letters, digits and signs are shortcuts. People who use speech input, or often hit keys by mistake,
 * can switch that off (WCAG 2.1.4).
 */
export const singleKeys: ReadonlySignal<boolean> = hasSingleKeys;

export function setSingleKeys(on: boolean): void {
  hasSingleKeys.value = on;
  writeStorage(SHORTCUTS_OFF_KEY, on ? null : 'true');
}
