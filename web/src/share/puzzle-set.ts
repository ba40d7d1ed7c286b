/** Sets of generated puzzles in an assignment. A set's id says all about it; `exercise/puzzle_set.rs` reads the same ids. */
import { DIFFICULTY_TITLES, QUESTION_TITLES, type DifficultyId, type QuestionId } from './puzzle-questions';

export interface PuzzleSet {
  generator: number;
  question: QuestionId;
  difficulty: DifficultyId;
  count: number;
}

/** The generator's version in new assignments. Stored assignments keep theirs. */
export const GENERATOR = 2;

export const MAX_PUZZLES = 10;

export const idOfPuzzleSet = ({ generator, question, difficulty, count }: PuzzleSet): string =>
  `puzzles-v${generator}-${question}-${difficulty}-${count}`;

/** Null for the id of anything else. */
export function puzzleSetOf(id: string): PuzzleSet | null {
  const [, generator, question = '', difficulty = '', count] =
    /^puzzles-v([1-9]\d?)-([a-z]+)-([a-z]+)-([1-9]|10)$/.exec(id) ?? [];
  if (!Object.hasOwn(QUESTION_TITLES, question) || !Object.hasOwn(DIFFICULTY_TITLES, difficulty)) return null;
  return {
    generator: Number(generator),
    question: question as QuestionId,
    difficulty: difficulty as DifficultyId,
    count: Number(count),
  };
}

/** Such as "Who can win? (3 medium puzzles)". */
export const titleOfPuzzleSet = ({ question, difficulty, count }: PuzzleSet): string =>
  `${QUESTION_TITLES[question]} (${count} ${difficulty} ${count === 1 ? 'puzzle' : 'puzzles'})`;
