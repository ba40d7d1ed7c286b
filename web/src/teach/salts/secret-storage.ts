/**
 * Where salts are kept. Browser storage belongs to a whole host name, so a student's page at `/~name/` can read it.
 * A teacher can therefore keep her salts in files only. They then stay in this tab's memory, until it closes.
 */
import { batch, computed, signal } from '@preact/signals';
import { askForPersistence } from '../../state/browser/persistence';
import { readWork, workKeys, writeWork } from '../../state/browser/saved-work';

/** Every key that holds a salt begins with this. */
export const SALT_PREFIX = 'raft-playground.salt';

const FILES_ONLY_KEY = 'raft-playground.no-stored-salts';

const inMemory = signal<ReadonlyMap<string, string | null>>(new Map());

/** Other pages can clear the stored choice, and that must not make this tab store what it has in memory. */
export const isFilesOnly = computed(() => readWork(FILES_ONLY_KEY) !== null || inMemory.value.size > 0);

export const readSalt = (key: string): string | null => inMemory.value.get(key) ?? readWork(key);

export function saltKeys(): string[] {
  const keys = new Set([...workKeys(), ...inMemory.value.keys()]);
  return [...keys].filter((key) => key.startsWith(SALT_PREFIX) && readSalt(key) !== null);
}

/** Like `writeWork`. */
export function writeSalt(key: string, text: string | null): boolean {
  if (isFilesOnly.peek()) {
    inMemory.value = new Map(inMemory.peek()).set(key, text);
    return writeWork(key, null);
  }

  if (text !== null) askForPersistence();
  return writeWork(key, text);
}

/** Moves all salts out of the browser's storage, or back into it. */
export function setFilesOnly(isOn: boolean): void {
  const salts = saltKeys().map((key) => [key, readSalt(key)] as const);
  batch(() => {
    inMemory.value = new Map();
    writeWork(FILES_ONLY_KEY, isOn ? 'true' : null, { asksBeforeClosing: false });
    for (const [key, text] of salts) writeSalt(key, text);
  });
}
