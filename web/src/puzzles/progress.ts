/** How many practice puzzles the learner has tried and solved. It is stored only in the browser. */
import { objectIn } from '../state/browser/saved-work';
import { readProgress, writeProgress } from '../state/learner/progress';
import { DIFFICULTIES, type DifficultyId, type QuestionId } from '../share/puzzle-questions';
import type { PuzzleSpec } from './types';

/** Holds an object such as `{"winners easy": {"tried": 4, "solved": 3}, "seen": ["2 winners easy 7"]}`. */
const STORED_AS = 'practice';

/** How many puzzles are remembered as seen. */
const MAX_SEEN = 1000;

/** The learning path counts a question as done after this many right answers. */
export const PRACTICE_GOAL = 3;

export interface Tally {
  tried: number;
  solved: number;
}

const stored = (): Record<string, unknown> => objectIn(readProgress(STORED_AS));

export const tallyOf = (question: QuestionId, difficulty: DifficultyId): Tally =>
  tallyIn(stored()[`${question} ${difficulty}`]);

export function solvedCount(question: QuestionId): number {
  let solved = 0;
  for (const [difficulty] of DIFFICULTIES) solved += tallyOf(question, difficulty).solved;
  return solved;
}

export const isPracticed = (question: QuestionId): boolean => solvedCount(question) >= PRACTICE_GOAL;

/** Counts the first answer to a puzzle, and returns false for any later one, when the solution is known. */
export function recordAttempt(
  { version, question, difficulty, seed }: PuzzleSpec,
  isSolved: boolean,
): boolean {
  const all = stored();
  const seen: unknown[] = Array.isArray(all['seen']) ? all['seen'] : [];
  const puzzle = `${version} ${question} ${difficulty} ${seed}`;
  if (seen.includes(puzzle)) return false;

  const { tried, solved } = tallyOf(question, difficulty);
  all[`${question} ${difficulty}`] = { tried: tried + 1, solved: isSolved ? solved + 1 : solved };
  all['seen'] = [...seen, puzzle].slice(-MAX_SEEN);
  writeProgress(STORED_AS, JSON.stringify(all));
  return true;
}

const REPAIRED = 'repaired-logs';

/** Whether the learner has finished chapter 5's "Repair these logs", in either role. */
export const hasRepairedLogs = (): boolean => readProgress(REPAIRED) !== null;

export const recordRepair = (): void => writeProgress(REPAIRED, 'yes');

export function tallyIn(value: unknown): Tally {
  const { tried, solved } = (value ?? {}) as Record<string, unknown>;
  return isCount(tried) && isCount(solved) ? { tried, solved } : { tried: 0, solved: 0 };
}

const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;
