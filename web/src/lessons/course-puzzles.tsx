/** The student's own puzzles of a set, one at a time. Each change of an answer is kept for the submission. */
import { useSignal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import type { GeneratedPuzzle, PuzzleAnswer } from '../engine/pkg/raft_playground';
import { PuzzleQuestionView } from '../puzzles/question';
import { Segments } from '../ui/fields';
import { keepAnswer, keptAnswer, puzzleAnswersIn, type Answerable } from './course-answers';
import { examine } from './examiner';

/** Give it a new `key` for another task or student. */
export function CoursePuzzles({ task }: { task: Answerable }) {
  const puzzles = useSignal<readonly GeneratedPuzzle[]>([]);
  const answers = useSignal(puzzleAnswersIn(keptAnswer(task)?.text));
  const shown = useSignal(0);
  const givenHere = useRef(new Map<number, PuzzleAnswer>());
  useEffect(() => {
    void examine({ ask: 'puzzles', ...task }).then((all) => (puzzles.value = all ?? []));
  }, []);

  async function take(answer: PuzzleAnswer): Promise<void> {
    givenHere.current.set(shown.value, answer);
    // Another tab may have answered the other puzzles in the meantime.
    const stored = puzzleAnswersIn(keptAnswer(task)?.text);
    const all = puzzles.value.map((_, nth) => givenHere.current.get(nth) ?? stored[nth] ?? null);
    answers.value = all;
    const text = await examine({ ask: 'hand_in', ...task, answers: all });
    if (text !== null) keepAnswer(task, { text, score: null });
  }

  const generated = puzzles.value[shown.value];
  if (!generated) return <p class="quiet-text">Generating your puzzles…</p>;
  const isLast = shown.value === puzzles.value.length - 1;
  return (
    <>
      {puzzles.value.length > 1 ? (
        <Segments
          label="Puzzle"
          value={String(shown.value)}
          options={puzzles.value.map((_, nth) => [
            String(nth),
            `${nth + 1}${answers.value[nth] ? ' •' : ''}`,
          ])}
          set={(nth) => (shown.value = Number(nth))}
        />
      ) : null}
      <PuzzleQuestionView
        key={shown.value}
        generated={generated}
        answer={answers.value[shown.value] ?? null}
        onAnswer={(answer) => void take(answer)}
      >
        <p class="quiet-text">Your answer goes into your submission. You can change it at any time.</p>
        {isLast ? null : <button onClick={() => (shown.value += 1)}>Next puzzle</button>}
      </PuzzleQuestionView>
    </>
  );
}
