/** One of a teacher's questions, with the student's answer. In practice, it also shows the verdict, the key and its reason. */
import type { AnswerKey, AskView, GradedItem } from '../../engine/protocol/exercise-protocol';
import { readingOf } from '../../share/typed-number';
import { count, plural } from '../../ui/format';
import { GrowingText } from '../../ui/growing-text';
import { lengthOf } from '../answers/sheet';
import { rightAnswerOf } from '../../grading/right-answer';
import { useId } from '../../ui/use-id';
import { TextWithTables } from './tables';

interface Props {
  ask: AskView;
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

export function SheetQuestion(props: Props) {
  const { ask, number, value, graded, showsVerdict, answerKey, set } = props;
  const id = useId();
  const error = errorOf(props);
  const reading = ask.kind === 'number' && error === '' ? readingOf(value) : null;
  const field = {
    value,
    'aria-labelledby': id,
    'aria-describedby': `${id}-hint ${id}-error`,
    'aria-invalid': error !== '',
  };

  return (
    <div class="sheet-question" role="group" aria-labelledby={id}>
      <div class="sheet-says">
        <div id={id}>
          {number && `${number}. `}
          <TextWithTables text={ask.says} />
        </div>
        <small>{plural(ask.points, 'point')}</small>
      </div>
      {ask.kind === 'choice' && <Options {...props} />}
      {ask.kind === 'number' && (
        <span class="with-unit">
          <input
            type="text"
            autoComplete="off"
            placeholder="Number"
            {...field}
            onInput={(event) => set(event.currentTarget.value)}
          />
          <span class="unit" id={`${id}-hint`}>
            {ask.unit}
          </span>
        </span>
      )}
      {ask.kind === 'written' && (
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
        {answerKey && <p class="sheet-key">{keyInWords(ask, answerKey)}</p>}
        <Reason of={props.reason} />
      </div>
    </div>
  );
}

export function Reason({ of }: { of: string | undefined }) {
  if (!of) return null;

  return (
    <p class="sheet-reason">
      <b>Why:</b> {of}
    </p>
  );
}

function errorOf({ ask, value, maxLength, isRefused, graded }: Props): string {
  const consequence = 'Your text stays here, but it is not in your submission until you shorten it.';
  if (lengthOf(value) > maxLength) return `The limit is ${count(maxLength)} characters. ${consequence}`;
  if (isRefused) return `Together, your answers to this task are too long. ${consequence}`;

  if (!graded?.not_a_number) return '';

  const wanted = ask.unit ? `one number in ${ask.unit}` : 'one number';
  return `This is not read as a number, so it earns no points. Enter ${wanted}, such as 3 or 1165.5, with no unit or thousands separator.`;
}

function Options({ ask, value, answerKey, set }: Props) {
  const name = useId();
  const ticked = value.split(' ').filter(Boolean);

  function toggle(id: string): void {
    const others = ask.several ? ticked.filter((other) => other !== id) : [];
    set((ticked.includes(id) ? others : [...others, id]).sort().join(' '));
  }

  return (
    <>
      {ask.several && <p class="quiet-text">Tick all that apply.</p>}
      <div class="sheet-options" data-short={ask.choices.every(({ says }) => says.length <= SHORT_OPTION)}>
        {ask.choices.map(({ id, says }) => (
          <label key={id} data-ticked={ticked.includes(id)} data-right={answerKey?.choices?.includes(id)}>
            <input
              type={ask.several ? 'checkbox' : 'radio'}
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

function keyInWords(ask: AskView, key: AnswerKey): string {
  const right = rightAnswerOf(ask, key);
  return ask.kind === 'written' ? right || 'This question has no model answer.' : `Answer: ${right}`;
}
