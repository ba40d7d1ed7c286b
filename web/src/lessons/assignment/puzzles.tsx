/** The student's own puzzles of a set, one at a time. Each change of an answer is kept for the submission. */
import { useSignal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import type { GeneratedPuzzle } from '../../engine/pkg/raft_playground';
import { PuzzleQuestionView } from '../../puzzles/practice/question';
import { Segments } from '../../ui/fields';
import { answerPuzzle, storeShownPuzzle, lastShownPuzzle, puzzleAnswersIn } from '../answers/puzzles';
import { answerOf } from '../answers/store';
import { AssignmentTaskCard, type AssignmentTaskProps } from './task-card';
import { examine } from '../exercise/examiner';

/** Give it a new `key` for another task or student. */
export function AssignmentPuzzles(props: AssignmentTaskProps) {
  const { task } = props;
  const puzzles = useSignal<readonly GeneratedPuzzle[]>([]);
  const blankFile = useSignal('');
  const shown = useSignal(0);
  const heading = useRef<HTMLHeadingElement>(null);
  const answers = puzzleAnswersIn(answerOf(task)?.text);

  async function load(): Promise<void> {
    const all = await examine({ ask: 'puzzles', ...task });
    const blank = all && (await examine({ ask: 'submission', ...task, answers: all.map(() => null) }));
    if (all === null || blank === null) return;

    const last = lastShownPuzzle(task);
    shown.value = last in all ? last : 0;
    blankFile.value = blank;
    puzzles.value = all;
  }
  useEffect(() => void load(), []);

  function show(nth: number): void {
    shown.value = nth;
    storeShownPuzzle(task, nth);
  }

  /** The button comes after the puzzle, so the focus goes back to its start, once the heading has its new text. */
  function showNext(): void {
    show(shown.value + 1);
    setTimeout(() => heading.current?.focus());
  }

  const generated = puzzles.value[shown.value];
  if (!generated) {
    return (
      <AssignmentTaskCard {...props}>
        <p class="quiet-text">Generating your puzzles…</p>
      </AssignmentTaskCard>
    );
  }

  const isLast = shown.value === puzzles.value.length - 1;
  const nextPuzzle = (
    <button class={answers[shown.value] ? 'primary' : ''} onClick={showNext}>
      Next puzzle
    </button>
  );

  return (
    <AssignmentTaskCard {...props} stepButton={isLast ? null : nextPuzzle}>
      {puzzles.value.length > 1 ? (
        <Segments
          label="Puzzle"
          value={String(shown.value)}
          options={puzzles.value.map((_, nth) => [String(nth), `${nth + 1}${answers[nth] ? ' •' : ''}`])}
          set={(nth) => show(Number(nth))}
        />
      ) : null}
      <h4 ref={heading} class="unseen" tabIndex={-1}>
        {`Puzzle ${shown.value + 1} of ${puzzles.value.length}`}
      </h4>
      <PuzzleQuestionView
        key={shown.value}
        generated={generated}
        answer={answers[shown.value] ?? null}
        onAnswer={(answer) => answerPuzzle(task, blankFile.value, shown.value, answer)}
      />
    </AssignmentTaskCard>
  );
}
