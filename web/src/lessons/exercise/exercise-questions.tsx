/** The questions of a prediction. The student answers first, then the run continues and shows the result. */
import { useComputed } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { replicaNames } from '../../engine/protocol/packed';
import { readingOf } from '../../share/typed-number';
import { isFocusFree } from '../../ui/focus';
import { Select } from '../../ui/select';
import { frame } from '../../state/run/run';
import type { CurrentExercise } from '../state/current';
import { answerError, isAnswered, NUMBER, TEXT } from './kinds/predict';
import { reveal } from './open';
import { scenarioOf } from './scenario';
import { judgement } from './verdict';
import { answers, revealed, typeAnswer } from './student-work';

export function Questions({ exercise }: { exercise: CurrentExercise }) {
  const { predict } = exercise;
  if (!predict) return null;
  const open = predict.questions.filter((question) => !isAnswered(question)).length;
  return (
    <>
      {predict.questions.map((question, nth) => (
        <div key={question.id} class="question">
          <Answer {...question} exercise={exercise} />
          <div role="status">
            <Outcome nth={nth} says={question.says} atMs={question.atMs} />
          </div>
        </div>
      ))}
      {revealed.value ? (
        <AnswersLocked />
      ) : (
        <div class="let-go-on">
          <button class="primary" disabled={open > 0} onClick={() => void reveal(exercise)}>
            Continue the run
          </button>
          <span class="quiet-text">
            {open > 0
              ? 'Answer every question to continue the run.'
              : 'This locks in your answers for submission. Starting over gives you a different run.'}
          </span>
        </div>
      )}
    </>
  );
}

/** Takes the focus from the button that it replaces. */
function AnswersLocked() {
  const note = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    if (isFocusFree()) note.current?.focus({ preventScroll: true });
  }, []);

  return (
    <p ref={note} class="quiet-text" tabIndex={-1}>
      Your answers are locked in. Each result appears when the run reaches its time.
    </p>
  );
}

type Question = NonNullable<CurrentExercise['predict']>['questions'][number];

function Answer({ id, says, kind, exercise }: Question & { exercise: CurrentExercise }) {
  const value = answers.value[id] ?? '';
  const set = (answer: string): void => typeAnswer(id, answer);
  const options = optionsOf(kind, scenarioOf(exercise).replicas ?? 0);
  if (options && !revealed.value) {
    return <Select label={says} value={value} options={[['', '–'], ...options]} set={set} />;
  }
  const wrong = answerError({ id, kind });
  const reading = kind === NUMBER && wrong === null ? readingOf(value) : null;
  return (
    <label class="field">
      <span class="label">{says}</span>
      <input
        type="text"
        aria-invalid={wrong !== null}
        autoComplete="off"
        inputMode={kind === NUMBER ? 'numeric' : 'text'}
        placeholder={kind === TEXT ? 'text, or leave empty' : kind}
        value={value}
        readOnly={revealed.value}
        onInput={(event) => set(event.currentTarget.value.trim())}
      />
      {wrong ? (
        <span class="wrong" role="alert">
          {wrong}
        </span>
      ) : null}
      {reading && (
        <span class="quiet-text" role="status">
          {reading}
        </span>
      )}
    </label>
  );
}

/** The options of a drop-down, or null if the answer is typed. */
function optionsOf(kind: string, replicas: number): [string, string][] | null {
  const plain = (words: string[]) => words.map((word): [string, string] => [word, word]);
  if (kind === 'a replica') return [...plain(replicaNames(replicas)), ['none', 'nobody']];
  if (kind === 'a role') return plain(['follower', 'pre-candidate', 'candidate', 'leader']);
  if (kind === 'true or false') return plain(['true', 'false']);
  return null;
}

/** Appears once the run reaches the time of the question. */
function Outcome({ nth, says, atMs }: { nth: number; says: string; atMs: number }) {
  const there = useComputed(() => (frame.value?.now ?? 0) >= atMs * 1000);
  const part = judgement.value?.parts[nth];
  if (!part || !revealed.value || !there.value) return null;
  return (
    <p class={`guide-task ${part.met ? 'done' : 'missed'}`}>
      <span class="unseen">{says} </span>
      <span>{part.met ? 'Right.' : `No. ${part.measured ?? ''}`}</span>
    </p>
  );
}
