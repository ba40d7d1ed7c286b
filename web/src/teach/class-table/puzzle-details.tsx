/** A student's puzzles with their answers and the worked solutions. */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { GradedFile } from '../../grading/class/class-table/class-table';
import { PuzzleQuestionView } from '../../puzzles/practice/question';
import { puzzlesOf, type AnsweredPuzzle } from '../submissions/graded-puzzles';

/** Only for a submission that was graded, so that its answers are known to be valid. */
export function PuzzleDetails({ row }: { row: GradedFile }) {
  const shown = useSignal<AnsweredPuzzle[] | null>(null);
  useEffect(() => void puzzlesOf(row).then((loaded) => (shown.value = loaded)), [row.file]);
  if (shown.value === null) return null;
  return (
    <>
      {shown.value.map(({ generated, answer }, nth) => (
        <details key={nth} class="graded-puzzle">
          <summary>Puzzle {nth + 1}, with the answer and the solution</summary>
          <PuzzleQuestionView generated={generated} answer={answer} reveal />
        </details>
      ))}
    </>
  );
}
