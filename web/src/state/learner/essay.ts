/** The essay "Raft from scratch" as the playground knows it: its addresses, its chapters, and the reader's progress. */
import { objectIn } from '../browser/saved-work';
import { noteProgress, readProgress, writeProgress } from './progress';

export const ESSAY_LINK = 'raft.html';
export const LECTURE_LINK = 'lecture.html';
export const LECTURE_NOTES_LINK = 'lecture-notes.html';

/** In reading order. Links and stored progress refer to the ids, so they must not change. */
export const CHAPTERS = [
  { id: 'one-server', title: 'One server' },
  { id: 'copies', title: 'Make copies' },
  { id: 'failover', title: 'When the leader dies' },
  { id: 'elections', title: 'Elections and terms' },
  { id: 'log', title: 'The log' },
  { id: 'commit', title: 'When is a write safe?' },
  { id: 'election-restriction', title: 'Who may lead?' },
  { id: 'figure-8', title: 'Entries from earlier terms' },
  { id: 'clients', title: 'Retries and stale reads' },
  { id: 'snapshots', title: 'Snapshots' },
  { id: 'membership', title: 'Changing the cluster' },
  { id: 'assumptions', title: 'What Raft assumes' },
] as const;

export type ChapterId = (typeof CHAPTERS)[number]['id'];

/** From 1. */
export const chapterNumber = (id: string): number => CHAPTERS.findIndex((chapter) => chapter.id === id) + 1;

const STORED_AS = 'essay';

/** The ids of the chapters that were read in this browser. Only the rules page and earlier releases' marks depend on it. */
export const chaptersRead = (): string[] => storedList('read');

export function markChapterRead(id: string): void {
  const read = chaptersRead();
  if (!read.includes(id)) noteProgress(STORED_AS, storedWith({ read: [...read, id] }));
}

/** The essay's text gives each question its ID. */
export const isAnsweredRight = (id: string): boolean => storedList('right').includes(id);

interface Attempts {
  misses: number;
  /** The right answers since the last miss. */
  streak: number;
  /** All answers since the first miss, including it. */
  tries: number;
}

const storedAttempts = (): Record<string, unknown> => ({
  ...(objectIn(readProgress(STORED_AS))['missed'] ?? {}),
});

const countIn = (value: unknown): number => (Number.isInteger(value) ? Math.max(0, Number(value)) : 0);

function attemptsAt(id: string): Attempts {
  const { misses, streak, tries } = (storedAttempts()[id] ?? {}) as Record<string, unknown>;
  return { misses: countIn(misses), streak: countIn(streak), tries: countIn(tries) };
}

/** How many right answers in a row the question still needs. */
export function answersLeftFor(id: string): number {
  const { misses, streak } = attemptsAt(id);
  return isAnsweredRight(id) ? 0 : Math.max(1, misses + 1 - streak);
}

export const wasMissed = (id: string): boolean => attemptsAt(id).misses > 0;

/** After a miss, the choices move with each answer, so pressing the same place again never earns the question. */
export function choicesToShow<Choice>(id: string, choices: Choice[]): Choice[] {
  const shift = attemptsAt(id).tries % choices.length;
  return [...choices.slice(shift), ...choices.slice(0, shift)];
}

/** Each miss asks for one more right answer in a row. Otherwise, trying each choice in turn would earn any question. */
export function recordAnswer(id: string, isRight: boolean): void {
  // Trying the other choices afterward costs nothing.
  if (isAnsweredRight(id)) return;

  const before = attemptsAt(id);
  const after = isRight ? { ...before, streak: before.streak + 1 } : { misses: before.misses + 1, streak: 0 };

  const right = storedList('right');
  if (after.streak > after.misses) right.push(id);

  const missed = storedAttempts();
  if (after.misses > 0) missed[id] = { ...after, tries: before.tries + 1 };
  writeProgress(STORED_AS, storedWith({ right, missed }));
}

export const resetEssay = (): void => noteProgress(STORED_AS, null);

function storedList(name: 'read' | 'right'): string[] {
  const list = objectIn(readProgress(STORED_AS))[name];
  return Array.isArray(list) ? list.filter((id) => typeof id === 'string') : [];
}

/** Preserves the fields that a later version has stored. */
function storedWith(fields: { read: string[] } | { right: string[]; missed: object }): string {
  return JSON.stringify({ ...objectIn(readProgress(STORED_AS)), ...fields });
}
