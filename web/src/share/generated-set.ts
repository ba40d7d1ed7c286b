/** The tasks that the core generates from their id: log puzzles, and "You are the replica". */
import { puzzleSetOf, titleOfPuzzleSet } from './puzzle-set';
import { replicaSetOf, titleOfReplicaSet } from './replica-set';

export interface SetKind {
  /** Chooses the student's card, the teacher's details and the feedback. */
  name: 'puzzle' | 'replica';
  /** What one part of the set is called. */
  noun: string;
  /** Follows the title in a student's list of tasks. */
  about: string;
}

const PUZZLES: SetKind = { name: 'puzzle', noun: 'puzzle', about: 'Log puzzles' };
const CASES: SetKind = { name: 'replica', noun: 'case', about: 'Apply the rules' };

/** For any task that the core grades as `puzzles`. That includes a puzzle that a teacher drew. */
export const kindOfSet = (id: string): SetKind => (replicaSetOf(id) ? CASES : PUZZLES);

export interface GeneratedSet {
  title: string;
  /** What stays the same when a teacher changes the set's size or difficulty. */
  subject: string;
}

/** Null for the id of anything else. */
export function generatedSetOf(id: string): GeneratedSet | null {
  const puzzles = puzzleSetOf(id);
  if (puzzles) return { title: titleOfPuzzleSet(puzzles), subject: puzzles.question };

  const cases = replicaSetOf(id);
  return cases && { title: titleOfReplicaSet(cases), subject: cases.topic };
}
