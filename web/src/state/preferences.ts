/** Choices that the browser remembers: the speed, and single-key shortcuts. */
import { signal } from '@preact/signals';
import { writeStorage, readStorage, SHORTCUTS_OFF_KEY, readStorageOnReload } from './storage';
import { transport } from './run';
import { SPEEDS } from './transport';

const SPEED_KEY = 'raft-playground.speed';

/** The speed that a person has chosen. The tab keeps it for when the page is reloaded. */
export function syncSpeedToStorage(): void {
  const before = Number(readStorageOnReload(SPEED_KEY));
  if (SPEEDS.includes(before)) transport.choose(before);
  addEventListener('pagehide', () =>
    writeStorage(SPEED_KEY, transport.chosen?.toString() ?? null, 'sessionStorage'),
  );
}

/** The next faster or slower speed, for keys and buttons. */
export function neighbouringSpeed(speed: number, direction: 1 | -1): number {
  const found =
    direction === 1
      ? SPEEDS.find((step) => step > speed * 1.0001)
      : SPEEDS.findLast((step) => step < speed * 0.9999);
  return found ?? (direction === 1 ? SPEEDS.at(-1) : SPEEDS[0]) ?? speed;
}

// Whether single letters, digits and signs are shortcuts. People who use speech input, or often hit keys by mistake,
// can switch that off (WCAG 2.1.4).

export const singleKeys = signal(readStorage(SHORTCUTS_OFF_KEY) === null);

export function setSingleKeys(on: boolean): void {
  singleKeys.value = on;
  writeStorage(SHORTCUTS_OFF_KEY, on ? null : 'true');
}
