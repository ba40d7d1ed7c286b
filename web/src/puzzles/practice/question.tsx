/** One generated puzzle, with a form for its answer. Practice and assignments both show it. */
import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { AnswerForm, answerMarks, withWinnerToggled } from './answer-form';
import { LogsFigure } from '../figure/logs-figure';
import { marked } from '../figure/picture';
import type { GeneratedPuzzle, PuzzleAnswer, PuzzleMark } from '../logs/types';

export interface QuestionProps {
  generated: GeneratedPuzzle;
  /** The answer so far. */
  answer: PuzzleAnswer | null;
  /** Called on every change of the form. Without it, the form is read-only. */
  onAnswer?: ((answer: PuzzleAnswer) => void) | undefined;
  /** Locks the form, and shows the right answer with the worked solution. */
  reveal?: boolean | undefined;
  /** Shown below the form. */
  children?: ComponentChildren;
}

export function PuzzleQuestionView({ generated, answer, onAnswer, reveal, children }: QuestionProps) {
  const { puzzle, prompt, solution } = generated;
  const { question } = generated.answer;
  const selected = useSignal({ generated, step: 0 });
  const step = selected.value.generated === generated ? selected.value.step : 0;
  const change = reveal ? undefined : onAnswer;
  const pick = ({ replica, index }: PuzzleMark): void => {
    if (question === 'safe') change?.({ question, index });
    if (question === 'winners') change?.(withWinnerToggled(answer, replica));
  };
  const marks = reveal ? marked(solution[step]?.marks ?? [], 'accent') : answerMarks(puzzle, answer);
  return (
    <div class="puzzle-question">
      <div class="puzzle-columns">
        <div class="puzzle-left">
          <div class="puzzle-sheet">
            <LogsFigure
              puzzle={puzzle}
              marks={marks}
              onPick={change && question !== 'possible' ? pick : undefined}
            />
          </div>
        </div>
        <div class="puzzle-right">
          <fieldset class="puzzle-form" disabled={!change}>
            <legend>{prompt}</legend>
            <AnswerForm generated={generated} answer={answer} onAnswer={(next) => change?.(next)} />
          </fieldset>
          {children}
          {reveal && (
            <section class="puzzle-solution" aria-label="Solution">
              <p>
                <b>Answer:</b> {generated.answer_text}
              </p>
              <ol>
                {solution.map(({ text }, at) => (
                  <li key={at}>
                    <button
                      type="button"
                      aria-current={at === step ? 'step' : undefined}
                      onClick={() => (selected.value = { generated, step: at })}
                    >
                      {text}
                    </button>
                  </li>
                ))}
              </ol>
              <p class="quiet-text">Select a step to mark its entries in the logs.</p>
              {generated.misconception && (
                <p class="puzzle-misconception">
                  <b>A common misconception:</b> <q>{generated.misconception}</q>
                </p>
              )}
            </section>
          )}
        </div>
      </div>
    </div>
  );
}
