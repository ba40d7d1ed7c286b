/**
 * Browser storage: from visit to visit, or in a tab until it is closed. Storage may be denied, as in a private
 * window, or full. `stored-keys.ts` lists every key. People's work goes through `saved-work.ts`, which reports that. Programs are in IndexedDB instead
 * (`debugger/workbench/storage/works.ts`).
 *
 * Everything that outlasts a visit shares one version; pages that wrote none had version 1. Whatever people stored
 * must open in every later version. To add something, add a field, which older pages preserve. Raise the version
 * only if an older page would do the wrong thing with the new data, and keep reading the older versions.
 */
import type { StoredKey } from './stored-keys';

type Storage = 'localStorage' | 'sessionStorage';

const VERSION = 1;
const VERSION_OF_ALL = 'raft-playground.version';

/** Whether a newer version of the page has stored things here. Then this one neither reads nor writes them. */
export function isStoredByNewerVersion(): boolean {
  try {
    return Number(localStorage.getItem(VERSION_OF_ALL)) > VERSION;
  } catch {
    return false;
  }
}

/** Stores a text under a name; null removes it. An embed stores nothing. */
export function writeStorage(name: StoredKey, text: string | null, where: Storage = 'localStorage'): void {
  const outlasts = where === 'localStorage';
  if (embedded || (outlasts && isStoredByNewerVersion())) return;
  try {
    if (text === null) globalThis[where].removeItem(name);
    else globalThis[where].setItem(name, text);
    if (outlasts) localStorage.setItem(VERSION_OF_ALL, String(VERSION));
  } catch {
    // Storage is denied or full: see above.
  }
}

export function canStore(): boolean {
  writeStorage(VERSION_OF_ALL, String(VERSION));
  return readStorage(VERSION_OF_ALL) !== null;
}

/** The text stored under a name. Do not trust it: another version or the user may have written it. */
export function readStorage(name: string, where: Storage = 'localStorage'): string | null {
  if (where === 'localStorage' && isStoredByNewerVersion()) return null;
  try {
    return globalThis[where].getItem(name);
  } catch {
    return null;
  }
}

/** Whether the page was opened by its address or a link, and not by a reload or the history. */
export function isOpenedAnew(): boolean {
  const [way] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return way?.type === 'navigate';
}

/** Reads the tab's stored text after a reload. Opening a link starts afresh, so that removes the text. */
export function readStorageOnReload(name: StoredKey): string | null {
  if (isOpenedAnew()) writeStorage(name, null, 'sessionStorage');
  return readStorage(name, 'sessionStorage');
}

/**
 * Whether the page is embedded in another one (`?embed`). Then it shows only the panels that
 * are named, and stores nothing.
 */
export const embedded = typeof location !== 'undefined' && new URLSearchParams(location.search).has('embed');

/** The open panels, as words. Every visit stores them, so a browser without them is on its first visit. */
export const PANELS_KEY = 'raft-playground.panels';

/** The theme, unless it is the system's. The manual reads it too. */
export const THEME_KEY = 'raft-playground-theme';

/** The language of the student's code. Earlier versions also stored the page's language here. */
export const CODING_LANGUAGE_KEY = 'raft-playground.language';

/** Set if single-key shortcuts are switched off. */
export const SHORTCUTS_OFF_KEY = 'raft-playground.no-single-keys';
