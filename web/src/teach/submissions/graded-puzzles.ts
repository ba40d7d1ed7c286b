/** The puzzles or cases that a graded file answers, generated again along with their solutions. */
import type {
  GeneratedPuzzle,
  PuzzleAnswer,
  ReplicaAnswer,
  ReplicaReview,
} from '../../engine/pkg/raft_playground';
import type { GradedFile } from '../../grading/class/class-table/class-table';
import { puzzleAnswersIn } from '../../lessons/answers/puzzles';
import { examine } from '../../lessons/exercise/examiner';
import { droppedAssignment } from '../assignment/graded-assignment';
import { storedSpelling } from '../salts/salts';
import { textOfExercise } from './class-table-state';
import { textOfSubmission } from './submitted-files';
import { judgedWith } from './grade-all';

export interface AnsweredPuzzle {
  generated: GeneratedPuzzle;
  answer: PuzzleAnswer | null;
}

/** The assignment's key, from which students' pages generated their puzzles. Null if the core has failed. */
export async function keyOfAssignment(): Promise<string | null> {
  const salt = judgedWith.peek() ?? '';
  return (
    droppedAssignment.peek()?.key ??
    examine({ ask: 'key', salt: storedSpelling(salt) ?? salt.normalize('NFC') })
  );
}

/** Whose puzzles or cases a file answers, and its answers. Null if the file is gone. */
async function answeredIn(row: GradedFile) {
  const { file, exercise } = row;
  const studentName = row.generated_for ?? row.studentName;
  const key = await keyOfAssignment();
  const text = await textOfSubmission(file);
  if (key === null || text === null) return null;

  const answers: unknown[] = puzzleAnswersIn(text);
  return { whom: { exercise: textOfExercise(exercise) ?? exercise, key, studentName }, answers };
}

/** Only for a file that was graded, so that its answers are known to be valid. Null if it is gone. */
export async function puzzlesOf(row: GradedFile): Promise<AnsweredPuzzle[] | null> {
  const answered = await answeredIn(row);
  if (answered === null) return null;

  const answers = answered.answers as (PuzzleAnswer | null)[];
  const puzzles = await examine({ ask: 'puzzles', ...answered.whom });
  return puzzles && puzzles.map((generated, nth) => ({ generated, answer: answers[nth] ?? null }));
}

/** The same for "You are the replica". */
export async function reviewsOf(row: GradedFile): Promise<ReplicaReview[] | null> {
  const answered = await answeredIn(row);
  if (answered === null) return null;
  return examine({
    ask: 'review_cases',
    ...answered.whom,
    answers: answered.answers as (ReplicaAnswer | null)[],
  });
}
