/**
 * Keeps the teacher's secrets (salts and answer keys) in the browser's storage, or only in this tab's memory. Storage
 * belongs to a whole host name, so a student's page at `/~name/` can read it. Unless the site is at its host's root,
 * the page asks before it creates the first secret. Until she answers, a dropped file's secrets stay in memory.
 */
import { batch, computed, signal } from '@preact/signals';
import { askForPersistence } from '../../state/browser/persistence';
import { readWork, workKeys, writeWork } from '../../state/browser/saved-work';
import type { StoredKey } from '../../state/browser/stored-keys';
import { askBeforeLeaving } from '../../state/browser/leaving';

/** Every key that holds a salt begins with this. */
export const SALT_PREFIX = 'raft-playground.salt';

/** The key of the list with all shared assignments' salts. */
export const SALT_LIST_KEY = `${SALT_PREFIX}s` as const;

const FILES_ONLY_KEY = 'raft-playground.no-stored-salts';
const MAY_STORE_KEY = 'raft-playground.may-store-secrets';

interface Held {
  text: string;
  /** Whether closing the page would lose work that is in no file. */
  isAtRisk: boolean;
}

const inMemory = signal<ReadonlyMap<StoredKey, Held>>(new Map());

const isAtRoot = (): boolean =>
  typeof location === 'undefined' || new URL('.', location.href).pathname === '/';

/** Whether the teacher has yet to say if this browser may store her secrets. */
export const awaitsPermission = computed(
  () => !isAtRoot() && readWork(FILES_ONLY_KEY) === null && readWork(MAY_STORE_KEY) === null,
);

/** Stays true while secrets are in memory, because another page on the host could change the stored choice. */
export const isFilesOnly = computed(
  () => awaitsPermission.value || readWork(FILES_ONLY_KEY) !== null || inMemory.value.size > 0,
);

export const readSecret = (key: StoredKey): string | null => inMemory.value.get(key)?.text ?? readWork(key);

export function secretKeys(prefix: StoredKey): StoredKey[] {
  const keys = new Set([...workKeys(), ...inMemory.value.keys()] as StoredKey[]);
  return [...keys].filter((key) => key.startsWith(prefix) && readSecret(key) !== null);
}

export const saltKeys = (): StoredKey[] => secretKeys(SALT_PREFIX);

/** Like `writeWork`, but keeps the text in memory while `isFilesOnly` is true. Null removes the secret. */
export function writeSecret(key: StoredKey, text: string | null, { asksBeforeClosing = true } = {}): boolean {
  const isSalt = key.startsWith(SALT_PREFIX);

  // A salt from before the teacher was asked stays stored, so that it is not lost when it moves to a new key.
  const isStored = isSalt && awaitsPermission.peek() && saltKeys().some((other) => readWork(other) === text);

  return batch(() => {
    if (text === null || isStored || !isFilesOnly.peek()) {
      if (inMemory.peek().has(key))
        inMemory.value = new Map([...inMemory.peek()].filter(([own]) => own !== key));
      if (isSalt && text !== null) askForPersistence();
      return writeWork(key, text, { asksBeforeClosing });
    }

    inMemory.value = new Map(inMemory.peek()).set(key, { text, isAtRisk: asksBeforeClosing && !isSalt });

    // After a reload, an earlier draft or list is better than none. An earlier salt would be the wrong one.
    const keepsEarlier = !isSalt || (key === SALT_LIST_KEY && awaitsPermission.peek());
    return keepsEarlier || writeWork(key, null);
  });
}

/** Moves all salts out of the browser's storage, or everything from this tab's memory into it. */
export function setFilesOnly(isOn: boolean): void {
  const secrets = new Map(inMemory.peek());
  for (const key of saltKeys()) secrets.set(key, { text: readSecret(key)!, isAtRisk: true });

  batch(() => {
    inMemory.value = new Map();
    writeWork(FILES_ONLY_KEY, isOn ? 'true' : null, { asksBeforeClosing: false });
    writeWork(MAY_STORE_KEY, isOn ? null : 'true', { asksBeforeClosing: false });
    for (const [key, { text, isAtRisk }] of secrets) writeSecret(key, text, { asksBeforeClosing: isAtRisk });
  });
}

/** The texts of tasks whose keys this tab has encrypted with a salt, or has found in the storage. */
const storableTasks = new Set<string>();

export function noteStorable(tasks: readonly string[]): void {
  for (const text of tasks) storableTasks.add(text);
}

/** The editor seals keys with the empty salt, which anyone can open. */
export const mayHaveOpenKeys = (task: string): boolean =>
  task.includes('"sealed"') && !storableTasks.has(task);

askBeforeLeaving(() => [...inMemory.peek().values()].some(({ isAtRisk }) => isAtRisk));
