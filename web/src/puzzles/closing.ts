/** The log puzzles that close three chapters, and how far the learner is with each. */
import { objectIn, readWork, writeWork } from '../state/saved-work';
import type { PuzzleAnswer, PuzzleSpec } from './types';

export const CLOSING_PUZZLES: Record<string, Omit<PuzzleSpec, 'seed'>> = {
  // Harder logs of this kind need the election restriction.
  log: { version: 2, question: 'possible', difficulty: 'easy' },
  'election-restriction': { version: 2, question: 'winners', difficulty: 'medium' },
  // Version 1 always has an entry on a majority that is not safe, which is this chapter's lesson.
  'figure-8': { version: 1, question: 'safe', difficulty: 'medium' },
};

/** Right answers in a row. Each must differ from the one before, so that no fixed answer passes. */
const NEEDED_AT_FIRST = 2;
const NEEDED_AFTER_A_MISS = 3;

/** Holds an object such as `{"figure-8": {"needed": 1, "lastAnswer": "3"}}`. */
const STORAGE_KEY = 'raft-playground.closing-puzzles';

const stored = (): Record<string, unknown> => objectIn(readWork(STORAGE_KEY));

const storedFor = (chapter: string) => (stored()[chapter] ?? {}) as Record<string, unknown>;

/** How many more right answers the chapter needs. */
export function puzzlesLeftIn(chapter: string): number {
  const { needed } = storedFor(chapter);
  const isValid = Number.isInteger(needed) && Number(needed) >= 0 && Number(needed) <= NEEDED_AFTER_A_MISS;
  return isValid ? Number(needed) : NEEDED_AT_FIRST;
}

function keyOf(answer: PuzzleAnswer): string {
  if (answer.question === 'possible') return answer.reason ?? 'possible';
  return answer.question === 'winners' ? answer.winners.join() : String(answer.index);
}

export const repeatsLastAnswer = (chapter: string, answer: PuzzleAnswer): boolean =>
  storedFor(chapter)['lastAnswer'] === keyOf(answer);

export function recordPuzzle(chapter: string, answer: PuzzleAnswer, isRight: boolean): void {
  const needed = puzzlesLeftIn(chapter);
  if (needed === 0 || (isRight && repeatsLastAnswer(chapter, answer))) return;

  const progress = isRight
    ? { needed: needed - 1, lastAnswer: keyOf(answer) }
    : { needed: NEEDED_AFTER_A_MISS };
  writeWork(STORAGE_KEY, JSON.stringify({ ...stored(), [chapter]: progress }), { asksBeforeClosing: false });
}

export const resetClosingPuzzles = (): void => void writeWork(STORAGE_KEY, null);
