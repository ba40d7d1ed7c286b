/** How many practice puzzles the learner has tried and solved. It is stored only in the browser. */
import { objectIn } from '../../state/browser/saved-work';
import { readProgress, writeProgress } from '../../state/learner/progress';
import { DIFFICULTIES, QUESTIONS, type DifficultyId, type QuestionId } from '../../share/puzzle-questions';
import type { PuzzleSpec } from '../logs/types';

/**
 * Holds an object such as `{"winners easy": {"tried": 4, "solved": 3}, "seen": ["2 winners easy 7"], "right": […]}`.
 * Release 2.0 stored no list `right`, so the counts may be higher than the lists.
 */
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
  const [seen, right] = [listIn(all['seen']), rightIn(all)];
  const puzzle = `${version} ${question} ${difficulty} ${seed}`;
  if (seen.includes(puzzle) || right.includes(puzzle)) return false;

  const { tried, solved } = tallyOf(question, difficulty);
  all[`${question} ${difficulty}`] = { tried: tried + 1, solved: isSolved ? solved + 1 : solved };
  all['seen'] = [...seen, puzzle].slice(-MAX_SEEN);
  all['right'] = isSolved ? [...right, puzzle] : right;
  writeProgress(STORED_AS, JSON.stringify(all));
  return true;
}

type Practice = Record<string, unknown>;

const listIn = (value: unknown): string[] =>
  Array.isArray(value) ? value.filter((one) => typeof one === 'string') : [];

/** "winners easy" for "2 winners easy 7". */
const kindOf = (puzzle: string): string => puzzle.split(' ').slice(1, 3).join(' ');

/** Where every attempt was right, the puzzles that were seen are also those that were solved. */
function rightIn(all: Practice): string[] {
  const solved = listIn(all['seen']).filter((puzzle) => {
    const tally = tallyIn(all[kindOf(puzzle)]);
    return tally.solved > 0 && tally.solved === tally.tried;
  });
  return [...new Set([...listIn(all['right']), ...solved])];
}

/** Each side's count grows by the puzzles that only the other side knows. The higher result holds. */
export function joinPractice(ours: Practice, theirs: Practice): Practice {
  const [our, their] = [ours, theirs].map((all) => {
    const right = rightIn(all);
    return { all, right, seen: new Set([...listIn(all['seen']), ...right]) };
  }) as [Side, Side];
  const right = [...new Set([...our.right, ...their.right])];
  const joined: Practice = { ...theirs, ...ours, seen: [...new Set([...our.seen, ...their.seen])], right };

  for (const [question] of QUESTIONS) {
    for (const [difficulty] of DIFFICULTIES) {
      const kind = `${question} ${difficulty}`;
      if (!(kind in joined)) continue;

      const [one, other] = [grownBy(our, their, kind), grownBy(their, our, kind)];
      const known = right.filter((puzzle) => kindOf(puzzle) === kind).length;
      const solved = Math.max(one.solved, other.solved, known);
      joined[kind] = { tried: Math.max(one.tried, other.tried, solved), solved };
    }
  }
  return joined;
}

interface Side {
  all: Practice;
  right: string[];
  seen: Set<string>;
}

function grownBy(side: Side, other: Side, kind: string): Tally {
  const isNew = (puzzle: string): boolean => kindOf(puzzle) === kind && !side.seen.has(puzzle);
  const { tried, solved } = tallyIn(side.all[kind]);
  return {
    tried: tried + [...other.seen].filter(isNew).length,
    solved: solved + other.right.filter(isNew).length,
  };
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
