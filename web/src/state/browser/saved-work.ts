/**
 * People's work in `localStorage`. Every read goes to the storage, so a change never starts from a value that another
 * tab has replaced, and components render again when any tab writes. What the browser refuses stays in memory.
 */
import { batch, computed, effect, signal, untracked, type Signal } from '@preact/signals';
import { askBeforeLeaving } from './leaving';
import { writeStorage, readStorage } from './storage';
import type { StoredKey } from './stored-keys';

interface RefusedWrite {
  text: string | null;
  /** What the storage held when it first refused. If that changes, another tab has written to the key. */
  base: string | null;
  /** Whether closing the page would lose work that is in no file either. */
  isAtRisk: boolean;
}

const refused = signal<ReadonlyMap<StoredKey, RefusedWrite>>(new Map());

/** Whether storage is full or blocked, as far as this page's writes have shown. */
export const isStorageRefusing = computed(() => refused.value.size > 0);

/** The keys of the work that closing the page would lose. */
export const keysAtRisk = computed(() =>
  [...refused.value].filter(([, { isAtRisk }]) => isAtRisk).map(([key]) => key),
);

/** Reads anew each time. Unlike a cached value, it is right even before another tab's event has arrived. */
class LiveValue<Value> {
  readonly #source: Signal<{ read(): Value }>;

  constructor(read: () => Value) {
    this.#source = signal({ read });
  }

  get value(): Value {
    return this.#source.value.read();
  }

  notify(): void {
    this.#source.value = { ...this.#source.peek() };
  }
}

const texts = new Map<string, LiveValue<string | null>>();
const allKeys = new LiveValue(listKeys);

function notifyReaders(keys: Iterable<string>): void {
  batch(() => {
    for (const key of keys) texts.get(key)?.notify();
    allKeys.notify();
  });
}

export function readWork(key: string): string | null {
  const text = texts.get(key) ?? new LiveValue(() => latestText(key));
  texts.set(key, text);
  return text.value;
}

function latestText(key: string): string | null {
  const unstored = refused.peek().get(key as StoredKey);
  return unstored ? unstored.text : readStorage(key);
}

/** The JSON object in a stored text, or an empty one if the text is missing or damaged. */
export function objectIn(text: string | null | undefined): Record<string, unknown> {
  try {
    const found: unknown = JSON.parse(text ?? '{}');
    return typeof found === 'object' && !Array.isArray(found) ? { ...found } : {};
  } catch {
    return {};
  }
}

/** Stores a text; null removes it. Returns false if the browser refuses. The page then asks before closing. */
export function writeWork(key: StoredKey, text: string | null, { asksBeforeClosing = true } = {}): boolean {
  const all = new Map(refused.peek());
  const before = all.get(key);
  const base = before ? before.base : readStorage(key);
  const isAtRisk = text !== null && (asksBeforeClosing || before?.isAtRisk === true);
  all.set(key, { text, base, isAtRisk });

  batch(() => {
    tryWrites(all);
    notifyReaders([key]);
  });
  return !refused.peek().has(key);
}

/** Tries each write, even one that was refused before, because there may be room by now. The rest stay in `refused`. */
function tryWrites(writes: ReadonlyMap<StoredKey, RefusedWrite>): void {
  const left = new Map(writes);
  for (const [key, { text, base }] of writes) {
    // If another tab has stored something since, this tab has not seen it and must not replace it.
    if (readStorage(key) === base) writeStorage(key, text);
    if (readStorage(key) === text) left.delete(key);
  }
  refused.value = left;
}

/** Notes that a saved file now holds this work, so the page may close without a question. */
export function markDownloaded(keys: readonly string[]): void {
  const all = new Map(refused.peek());
  for (const [key, write] of all) {
    if (keys.includes(key)) all.set(key, { ...write, isAtRisk: false });
  }
  refused.value = all;
}

export const workKeys = (): string[] => allKeys.value;

function listKeys(): string[] {
  const keys = new Set<string>(refused.peek().keys());
  try {
    for (let nth = 0; nth < localStorage.length; nth++) keys.add(localStorage.key(nth) ?? '');
  } catch {
    // Storage is blocked.
  }
  return [...keys];
}

/** A stored text as a signal that all tabs share. */
export function sharedText(
  key: StoredKey,
  fallback = '',
  options?: { asksBeforeClosing: boolean },
): Signal<string> {
  const stored = computed(() => readWork(key) ?? fallback);
  const text = signal(stored.peek());

  effect(() => void (text.value = stored.value));
  effect(() => {
    const typed = text.value;
    if (typed !== stored.peek()) untracked(() => writeWork(key, typed === fallback ? null : typed, options));
  });
  return text;
}

/** Catches up with changes for which no event has arrived. */
export const rereadWork = (): void => notifyReaders([...texts.keys()]);

if (typeof addEventListener === 'function') {
  addEventListener('storage', ({ key }) => (key ? notifyReaders([key]) : rereadWork()));
  // A frozen tab, or a page in the back/forward cache, misses storage events.
  addEventListener('pageshow', rereadWork);
  addEventListener('focus', rereadWork);
}

askBeforeLeaving(() => {
  tryWrites(refused.peek());
  return keysAtRisk.peek().length > 0;
});
