/** Whether the browser keeps this site's storage until the user deletes it. */
import { signal } from '@preact/signals';
import { readOnly } from '../read-only';

const state = {
  /** Undefined until the browser has answered. */
  isPersistent: signal<boolean | undefined>(undefined),
};

export const { isPersistent } = readOnly(state);

async function learnFrom(method: 'persist' | 'persisted'): Promise<void> {
  try {
    state.isPersistent.value = await navigator.storage[method]();
  } catch {
    // `navigator.storage` is missing on hosts without HTTPS, and refuses if storage is blocked.
    state.isPersistent.value = false;
  }
}

/** This never asks the user. */
export const checkPersistence = (): void => void learnFrom('persisted');

let hasAsked = false;

/** Without this, a browser that runs short of disk space may evict people's work. Firefox asks the user. */
export function askForPersistence(): void {
  if (hasAsked) return;
  hasAsked = true;
  void learnFrom('persist');
}
