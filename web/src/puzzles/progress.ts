/** How many practice puzzles the learner has tried and solved. It is stored only in the browser. */
import { signal } from '@preact/signals';
import { writeStorage, readStorage } from '../state/browser/storage';
import { DIFFICULTIES, type DifficultyId, type QuestionId } from '../share/puzzle-questions';

/** Holds an object such as `{"winners easy": {"tried": 4, "solved": 3}}`. */
const STORAGE_KEY = 'raft-playground.practice';

/** The learning path counts a question as done after this many right answers. */
export const PRACTICE_GOAL = 3;

export interface Tally {
  tried: number;
  solved: number;
}

const stored = signal(readStored());

export const tallyOf = (question: QuestionId, difficulty: DifficultyId): Tally =>
  tallyIn(stored.value[`${question} ${difficulty}`]);

export function solvedCount(question: QuestionId): number {
  let solved = 0;
  for (const [difficulty] of DIFFICULTIES) solved += tallyOf(question, difficulty).solved;
  return solved;
}

export const isPracticed = (question: QuestionId): boolean => solvedCount(question) >= PRACTICE_GOAL;

export function recordAttempt(question: QuestionId, difficulty: DifficultyId, isSolved: boolean): void {
  // Another tab may have stored more since. If storage is denied, only this page's counts exist.
  const all = { ...stored.peek(), ...readStored() };
  const key = `${question} ${difficulty}`;
  const { tried, solved } = tallyIn(all[key]);
  stored.value = { ...all, [key]: { tried: tried + 1, solved: isSolved ? solved + 1 : solved } };
  writeStorage(STORAGE_KEY, JSON.stringify(stored.peek()));
}

const REPAIRED_KEY = 'raft-playground.repaired-logs';

/** Whether the learner has finished chapter 5's "Repair these logs", in either role. */
export const hasRepairedLogs = (): boolean => readStorage(REPAIRED_KEY) !== null;

export const recordRepair = (): void => writeStorage(REPAIRED_KEY, 'yes');

function tallyIn(value: unknown): Tally {
  const { tried, solved } = (value ?? {}) as Record<string, unknown>;
  return isCount(tried) && isCount(solved) ? { tried, solved } : { tried: 0, solved: 0 };
}

const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;

function readStored(): Record<string, unknown> {
  try {
    const found: unknown = JSON.parse(readStorage(STORAGE_KEY) ?? '{}');
    return typeof found === 'object' && !Array.isArray(found) ? { ...found } : {};
  } catch {
    return {};
  }
}
