/** The questions as students saw them before an edit, each with its own key, which the teacher can correct. */
import { useEffect, useRef, useState } from 'preact/hooks';
import type { AnswerKey } from '../../engine/protocol/exercise-protocol';
import { withoutTables } from '../../share/text-blocks';
import { objectIn } from '../../state/browser/saved-work';
import { correctEarlierKey, earlierQuestions, type EarlierQuestion } from '../assignment/earlier-tasks';
import { keysOf } from '../assignment/keys';
import { useId } from '../../ui/use-id';
import { task } from '../own-task/drafts';
import { NumberInput } from './inputs';
import { MAX, toggledKey } from '../own-task/task';
import type { StoredQuestion } from '../own-task/task-file';

/** An update `opens` them, because the teacher may have changed a question's key before its words. */
export function EarlierKeys({ opens }: { opens: boolean }) {
  const box = useRef<HTMLDetailsElement>(null);
  const questions = earlierQuestions(task.value.id);

  useEffect(() => {
    if (!opens || !box.current) return;
    box.current.open = true;
    box.current.querySelector('summary')?.focus();
  }, [opens]);

  if (questions.length === 0) return null;
  return (
    <details ref={box} class="question-editor-earlier-keys">
      <summary>Check the keys of earlier questions ({questions.length})</summary>
      <small>Students who answered these words are graded by this key. A correction applies at once.</small>
      {questions.map((earlier) => (
        <EarlierKey
          key={`${task.value.id} ${earlier.question.id} ${earlier.question.version}`}
          earlier={earlier}
        />
      ))}
    </details>
  );
}

function EarlierKey({ earlier }: { earlier: EarlierQuestion }) {
  const { question, text } = earlier;
  // Undefined while it is opened, and null without its salt.
  const [key, setKey] = useState<AnswerKey | null>();
  useEffect(
    () => void keysOf(text).then((keys) => setKey(keys?.asks.find(({ id }) => id === question.id) ?? null)),
    [],
  );

  function correct(change: Partial<AnswerKey>): void {
    setKey({ ...key!, ...change });
    void correctEarlierKey(earlier, change);
  }

  const taskText = objectIn(text)['text'];
  const number = task.value.items.findIndex(({ id }) => id === question.id) + 1;
  return (
    <fieldset>
      <legend>
        {number > 0 && `${number}. `}
        {withoutTables(question.says)}
      </legend>
      {typeof taskText === 'string' && taskText !== task.value.text && (
        <pre>{taskText.replace(/^```.*\n?/gm, '')}</pre>
      )}
      {key === null && <small>This key needs a salt that this browser doesn’t have.</small>}
      {key && <KeyFields question={question} answerKey={key} correct={correct} />}
    </fieldset>
  );
}

interface KeyFieldsProps {
  question: StoredQuestion;
  answerKey: AnswerKey;
  correct(change: Partial<AnswerKey>): void;
}

function KeyFields({ question, answerKey, correct }: KeyFieldsProps) {
  const group = useId();
  const { choices: right = [], value = null, tolerance = 0, notes } = answerKey;
  if (question.written) return <small>{notes || 'You mark these answers by hand.'}</small>;

  if (question.number) {
    return (
      <>
        <NumberInput
          label="Earlier answer"
          value={value}
          min={-MAX.number}
          max={MAX.number}
          set={(typed) => correct({ value: typed })}
        />
        ±
        <NumberInput
          label="Earlier tolerance"
          value={tolerance}
          min={0}
          max={MAX.number}
          set={(typed) => correct({ tolerance: typed })}
        />
        {question.unit}
      </>
    );
  }

  function toggle(id: string): void {
    const choices = toggledKey({ several: question.several === true, right }, id);
    // Without a right option, no answer could be graded.
    correct({ choices: choices.length > 0 ? choices : right });
  }

  return (
    <>
      {question.choices?.map(({ id, says }) => (
        <label key={id} class="question-editor-check">
          <input
            type={question.several ? 'checkbox' : 'radio'}
            name={group}
            checked={right.includes(id)}
            onChange={() => toggle(id)}
          />
          {says}
        </label>
      ))}
    </>
  );
}
