/** Finds moments of the run on screen at which a predicate becomes true, and goes there. */
import { batch, computed, signal } from '@preact/signals';
import type { Found, Inquiry, InquiryAnswer } from '../../engine/protocol/find-protocol';
import type { BadInput } from '../../engine/protocol/protocol';
import { FAR, goTo } from '../run/moment';
import { notify } from '../browser/notices';
import { ask, frame, pause, settings } from '../run/run';

/** The kind of search: a predicate, or words in events. */
type Way = 'predicate' | 'words';

export const way = signal<Way>('words');
export const typed = signal('');

/** What the core searches for. Words are turned into a predicate. */
export const predicate = computed(() => {
  const text = typed.value.trim();
  if (text === '' || way.value === 'predicate') return text;
  return `says "${text.replace(/["\\]/g, '\\$&')}"`;
});

/** The moments found so far, in order. */
export const found = signal<readonly Found[]>([]);
/** Whether the search has stopped because there are too many matches. */
export const full = signal(false);
/** How far the search has come, in µs; null if there is none under way. */
export const looking = signal<number | null>(null);
/** The predicate's error, if any. */
export const wrong = signal<BadInput | null>(null);

/** The predicate that `found` belongs to; "" if there is no search. */
export const lookedFor = signal('');
/** Whether a search is under way. */
export const busy = signal(false);

/** The worker's number for the search that `found` belongs to. */
let search = 0;
/** Counts the searches here: a newer one cancels all earlier ones. */
let look = 0;

export function typeSearch(text: string): void {
  typed.value = text;
  wrong.value = null;
}

export function chooseWay(chosen: Way): void {
  way.value = chosen;
  wrong.value = null;
}

/** Max retries while the worker loads the code for inquiries. */
const MAX_WAITS = 500;

/** Asks the worker, and retries while it is still loading the code for inquiries. */
export async function inquire(inquiry: Inquiry): Promise<InquiryAnswer | null> {
  for (let waits = 0; waits < MAX_WAITS; waits++) {
    const answer = await ask({ type: 'ask', inquiry });
    if (answer?.type !== 'ask') return null;
    if (answer.answer.ask !== 'loading') return answer.answer;
    await new Promise((next) => setTimeout(next, 20));
  }
  notify('Part of the page could not be loaded. Try again.', 'bad');
  return null;
}

/**
 * Searches the run as far as it goes, then on, up to the time `beyond` or the next match.
 * Returns false if it was cancelled.
 */
export async function searchRun(beyond?: number): Promise<boolean> {
  const mine = ++look;
  const sought = predicate.value;
  batch(() => {
    if (sought !== lookedFor.peek()) forget();
    lookedFor.value = sought;
    wrong.value = null;
    busy.value = true;
  });
  while (sought !== '') {
    const known = found.value.length;
    const more = beyond === undefined ? {} : { beyond };
    const answer = await inquire({ ask: 'find', predicate: sought, search, known, ...more });
    if (mine !== look) return false;
    if (answer?.ask === 'wrong') wrong.value = answer.why;
    if (answer?.ask !== 'find') break;
    take(answer);
    if (answer.done) break;
    looking.value = answer.upTo;
  }
  rest();
  return true;
}

function rest(): void {
  looking.value = null;
  busy.value = false;
}

function take(answer: InquiryAnswer & { ask: 'find' }): void {
  const before = answer.search === search ? found.value : [];
  search = answer.search;
  full.value = answer.full;
  if (answer.found.length > 0 || before.length === 0) found.value = [...before, ...answer.found];
}

/** Ends the search. */
export function cancel(): void {
  look++;
  lookedFor.value = '';
  rest();
}

function forget(): void {
  found.value = [];
  full.value = false;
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
