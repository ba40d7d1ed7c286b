/** Finds moments of the run on screen at which a predicate becomes true, and goes there. */
import { batch, computed, signal } from '@preact/signals';
import type { Found, InquiryAnswer } from '../../engine/protocol/find-protocol';
import { readOnly } from '../read-only';
import type { BadInput } from '../../engine/protocol/protocol';
import { FAR, goTo } from '../run/moment';
import { ask, frame, pause, settings } from '../run/run';
import { inquire } from './inquire';

/** The kind of search: a predicate, or words in events. */
type Way = 'predicate' | 'words';

const state = {
  way: signal<Way>('words'),
  /** The text in the search field. */
  typed: signal(''),
  /** The moments found so far, in order. */
  found: signal<readonly Found[]>([]),
  /** Whether the search has stopped because there are too many matches. */
  full: signal(false),
  /** How far the search has come, in µs; null if there is none under way. */
  looking: signal<number | null>(null),
  /** The predicate's error, if any. */
  wrong: signal<BadInput | null>(null),
  /** The predicate that `found` belongs to; "" if there is no search. */
  lookedFor: signal(''),
  /** Whether a search is under way. */
  busy: signal(false),
};

export const { way, typed, found, full, looking, wrong, lookedFor, busy } = readOnly(state);

/** What the core searches for. Words are turned into a predicate. */
export const predicate = computed(() => {
  const text = typed.value.trim();
  if (text === '' || way.value === 'predicate') return text;
  return `says "${text.replace(/["\\]/g, '\\$&')}"`;
});

/** The worker's number for the search that `found` belongs to. */
let search = 0;
/** Counts the searches here: a newer one cancels all earlier ones. */
let searchesBegun = 0;

export function typeSearch(text: string): void {
  state.typed.value = text;
  state.wrong.value = null;
}

export function chooseWay(chosen: Way): void {
  state.way.value = chosen;
  state.wrong.value = null;
}

/**
 * Searches the run as far as it goes, then on, up to the time `beyond` or the next match.
 * Returns false if it was cancelled.
 */
export async function searchRun(beyond?: number): Promise<boolean> {
  const mine = ++searchesBegun;
  const sought = predicate.value;
  batch(() => {
    if (sought !== lookedFor.peek()) forget();
    state.lookedFor.value = sought;
    state.wrong.value = null;
    state.busy.value = true;
  });
  while (sought !== '') {
    const known = found.value.length;
    const more = beyond === undefined ? {} : { beyond };
    const answer = await inquire({ ask: 'find', predicate: sought, search, known, ...more });
    if (mine !== searchesBegun) return false;
    if (answer?.ask === 'wrong') state.wrong.value = answer.why;
    if (answer?.ask !== 'find') break;
    take(answer);
    if (answer.done) break;
    state.looking.value = answer.upTo;
  }
  endSearch();
  return true;
}

function endSearch(): void {
  state.looking.value = null;
  state.busy.value = false;
}

function take(answer: InquiryAnswer & { ask: 'find' }): void {
  const before = answer.search === search ? found.value : [];
  search = answer.search;
  state.full.value = answer.full;
  if (answer.found.length > 0 || before.length === 0) state.found.value = [...before, ...answer.found];
}

/** Ends the search. */
export function cancel(): void {
  searchesBegun++;
  state.lookedFor.value = '';
  endSearch();
}

function forget(): void {
  state.found.value = [];
  state.full.value = false;
}

/** The number of events up to the moment on screen. */
export const present = computed(() => frame.value?.counters.processed ?? 0);

/** Goes to the next match, or to the previous one. Returns whether there is one. */
export async function goOn(back = false): Promise<boolean> {
  pause();
  if (!(await searchRun())) return true;
  const here = present.value;
  const to = back
    ? found.value.findLast(({ processed }) => processed < here)
    : found.value.find(({ processed }) => processed > here);
  if (to !== undefined) await goToFound(to);
  return to !== undefined;
}

/**
 * Runs on to the next match and stops there. If there is none, returns how far it searched. Returns null if there is
 * one, or if the person cancelled the search.
 */
export async function runUntil(): Promise<number | null> {
  pause();
  const now = frame.value;
  if (now === null) return null;
  const here = present.value;
  const end = (settings.value?.end_ms ?? Infinity) * 1000;
  const far = Math.min(end, now.end + FAR);
  const ahead = (): Found | undefined => found.value.find(({ processed }) => processed > here);
  if (!(await searchRun())) return null;
  if (wrong.value !== null) return null;
  if (ahead() === undefined && !(await searchRun(far))) return null;
  const to = ahead();
  if (to === undefined) return far;
  // If the match is beyond the recording, run there with visible progress.
  if (to.at > now.end) await goTo(to.at - 1);
  await goToFound(to);
  return null;
}

/** Goes to just after the event that made the predicate true. Its time is ambiguous, since events may share it. */
export async function goToFound({ processed }: Found): Promise<void> {
  pause();
  await ask({ type: 'go', processed });
}
