/** The puzzles that a graded file answers, generated again along with their solutions. */
import type { GeneratedPuzzle, PuzzleAnswer } from '../engine/pkg/raft_playground';
import type { Row } from '../grading/class/sheet';
import { puzzleAnswersIn } from '../lessons/answers/puzzles';
import { examine } from '../lessons/examiner';
import { course, judgedWith, textOfHandIn } from './hand-ins';
import { storedSpelling } from './salts';
import { textOfExercise } from './sheet-state';

export interface AnsweredPuzzle {
  generated: GeneratedPuzzle;
  answer: PuzzleAnswer | null;
}

/** Only for a file that was graded, so that its answers are known to be valid. Null if it is gone. */
export async function puzzlesOf({ file, exercise, tag }: Row): Promise<AnsweredPuzzle[] | null> {
  const salt = judgedWith.peek() ?? '';
  const key =
    course.peek()?.key ??
    (await examine({ ask: 'key', salt: storedSpelling(salt) ?? salt.normalize('NFC') }));
  const text = await textOfHandIn(file);
  if (key === null || text === null) return null;
  const puzzles = await examine({ ask: 'puzzles', exercise: textOfExercise(exercise) ?? exercise, key, tag });
  const answers = puzzleAnswersIn(text);
  return puzzles && puzzles.map((generated, nth) => ({ generated, answer: answers[nth] ?? null }));
}
