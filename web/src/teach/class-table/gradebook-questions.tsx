/** Asks what a gradebook's numbers mean, if the file does not say. Until then, it cannot be saved. */
import type { ComponentChildren } from 'preact';
import { choose } from '../assignment/grading-choices';
import { setDecimalMark } from '../submissions/roster-state';
import { gradebook, gradebookAnswers, maximums } from '../submissions/sheet-state';

export function GradebookQuestions() {
  const questions = gradebook.value?.questions ?? [];
  const { scales, decimalMark } = gradebookAnswers.value;
  const { from, to } = maximums.value;

  return (
    <>
      {questions.includes('scales') ? (
        <Question
          label="Scaling"
          answer={scales}
          options={[
            [true, `Scale to ${to}`],
            [false, 'Keep the points'],
          ]}
          set={(chosen) => choose({ scaling: { from, to, scales: chosen } })}
        >
          The column is out of {to}, but the totals are out of {from}. Should they be scaled?
        </Question>
      ) : null}
      {questions.includes('decimalMark') ? (
        <Question
          label="Decimal mark"
          answer={decimalMark}
          options={[
            [',', '4,5'],
            ['.', '4.5'],
          ]}
          set={setDecimalMark}
        >
          How does your spreadsheet write four and a half?
        </Question>
      ) : null}
    </>
  );
}

interface QuestionProps<Answer> {
  label: string;
  answer: Answer | undefined;
  options: [Answer, string][];
  set(answer: Answer): void;
  children: ComponentChildren;
}

function Question<Answer>({ label, answer, options, set, children }: QuestionProps<Answer>) {
  return (
    <div class="gradebook-question" role="group" aria-label={label}>
      {answer === undefined ? <b>{children}</b> : <span>{children}</span>}
      {options.map(([option, text]) => (
        <button key={text} aria-pressed={option === answer} onClick={() => set(option)}>
          {text}
        </button>
      ))}
    </div>
  );
}
