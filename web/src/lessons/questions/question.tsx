/** One of a teacher's questions, with the student's answer. In practice, it also shows the verdict, the key and its reason. */
import type { AnswerKey, TeacherQuestion, GradedItem } from '../../engine/protocol/exercise-protocol';
import { readingOf } from '../../share/typed-number';
import { count, plural } from '../../ui/format';
import { GrowingText } from '../../ui/growing-text';
import { lengthOf } from '../answers/questions';
import { rightAnswerOf } from '../../grading/right-answer';
import { useId } from '../../ui/use-id';
import { TextWithTables } from './tables';

interface Props {
  question: TeacherQuestion;
  /** Null if it is the only one. */
  number: number | null;
  value: string;
  maxLength: number;
  isRefused: boolean;
  /** The grader's reading of `value`, once it is known. */
  graded: GradedItem | undefined;
  showsVerdict: boolean;
  answerKey: AnswerKey | undefined;
  reason: string | undefined;
  set(text: string): void;
}

/** Options that are no longer than this, such as replicas, stand side by side. */
const SHORT_OPTION = 12;

export function QuestionField(props: Props) {
  const { question, number, value, graded, showsVerdict, answerKey, set } = props;
  const id = useId();
  const error = errorOf(props);
  const reading = question.kind === 'number' && error === '' ? readingOf(value) : null;
  const field = {
    value,
    'aria-labelledby': id,
    'aria-describedby': `${id}-hint ${id}-error`,
    'aria-invalid': error !== '',
  };

  return (
    <div class="task-question" role="group" aria-labelledby={id}>
      <div class="question-says">
        <div id={id}>
          {number && `${number}. `}
          <TextWithTables text={question.says} />
        </div>
        <small>{plural(question.points, 'point')}</small>
      </div>
      {question.kind === 'choice' && <Options {...props} />}
      {question.kind === 'number' && (
        <span class="with-unit">
          <input
            type="text"
            autoComplete="off"
            placeholder="Number"
            {...field}
            onInput={(event) => set(event.currentTarget.value)}
          />
          <span class="unit" id={`${id}-hint`}>
            {question.unit}
          </span>
        </span>
      )}
      {question.kind === 'written' && (
        <>
          <GrowingText {...field} set={set} />
          <p class="quiet-text" id={`${id}-hint`}>
            {count(lengthOf(value))} of {count(props.maxLength)} characters
          </p>
        </>
      )}
      <div aria-live="polite">
        <p class="wrong" id={`${id}-error`}>
          {error || null}
        </p>
        {reading && <p class="quiet-text">{reading}</p>}
        {showsVerdict && graded && <Verdict graded={graded} />}
        {answerKey && <p class="question-key">{keyInWords(question, answerKey)}</p>}
        <Reason of={props.reason} />
      </div>
    </div>
  );
}

export function Reason({ of }: { of: string | undefined }) {
  if (!of) return null;

  return (
    <p class="question-reason">
      <b>Why:</b> {of}
    </p>
  );
}

function errorOf({ question, value, maxLength, isRefused, graded }: Props): string {
  const consequence = 'Your text stays here, but it is not in your submission until you shorten it.';
  if (lengthOf(value) > maxLength) return `The limit is ${count(maxLength)} characters. ${consequence}`;
  if (isRefused) return `Together, your answers to this task are too long. ${consequence}`;

  if (!graded?.not_a_number) return '';

  const wanted = question.unit ? `one number in ${question.unit}` : 'one number';
  return `This is not read as a number, so it earns no points. Enter ${wanted}, such as 3 or 1165.5, with no unit or thousands separator.`;
}

function Options({ question, value, answerKey, set }: Props) {
  const name = useId();
  const ticked = value.split(' ').filter(Boolean);

  function toggle(id: string): void {
    const others = question.several ? ticked.filter((other) => other !== id) : [];
    set((ticked.includes(id) ? others : [...others, id]).sort().join(' '));
  }

  return (
    <>
      {question.several && <p class="quiet-text">Tick all that apply.</p>}
      <div
        class="question-options"
        data-short={question.choices.every(({ says }) => says.length <= SHORT_OPTION)}
      >
        {question.choices.map(({ id, says }) => (
          <label key={id} data-ticked={ticked.includes(id)} data-right={answerKey?.choices?.includes(id)}>
            <input
              type={question.several ? 'checkbox' : 'radio'}
              name={name}
              checked={ticked.includes(id)}
              onChange={() => toggle(id)}
            />
            {says}
          </label>
        ))}
      </div>
    </>
  );
}

function Verdict({ graded: { answer, share } }: { graded: GradedItem }) {
  if (answer === '') return <p class="guide-task">Not answered yet.</p>;
  if (share === undefined) return <p class="quiet-text">The page cannot check a written answer.</p>;

  return share === 1 ? <p class="guide-task done">Right.</p> : <p class="guide-task missed">Not right.</p>;
}

function keyInWords(question: TeacherQuestion, key: AnswerKey): string {
  const right = rightAnswerOf(question, key);
  return question.kind === 'written' ? right || 'This question has no model answer.' : `Answer: ${right}`;
}
