/** The rows below a question, in which the teacher gives its options and its right answer. */
import { useLayoutEffect, useRef } from 'preact/hooks';
import { AskFirst } from '../../ui/fields';
import { GrowingText } from '../../ui/growing-text';
import { editItem, task } from '../own-task/drafts';
import { TakeFromStage } from './from-stage';
import { NumberInput, RemoveButton, Row } from './inputs';
import {
  MAX,
  newOption,
  offersReplicas,
  ownOptions,
  replicaOptions,
  shownNames,
  toggledKey,
  type Choice,
  type Numeric,
  type Question,
} from '../own-task/task';
import { isInputMethodKey } from '../../ui/input-method';

export function QuestionKey({ question }: { question: Question }) {
  if (question.kind === 'choice') return <ChoiceKey choice={question} />;
  if (question.kind === 'number') return <NumberKey question={question} />;

  return (
    <Row isKey>
      <GrowingText
        aria-label="Notes for marking"
        placeholder="A model answer, or notes for marking (optional)"
        value={question.notes}
        set={(notes) => editItem(question, { notes })}
      />
    </Row>
  );
}

function NumberKey({ question }: { question: Numeric }) {
  return (
    <Row isKey>
      <NumberInput
        label="Right answer"
        hint="Answer"
        value={question.value}
        min={-MAX.number}
        max={MAX.number}
        set={(value) => editItem(question, { value })}
      />
      ±
      <NumberInput
        label="Tolerance"
        value={question.tolerance}
        min={0}
        max={MAX.number}
        set={(tolerance) => editItem(question, { tolerance })}
      />
      <input
        type="text"
        class="question-editor-unit"
        aria-label="Unit"
        placeholder="Unit"
        maxLength={20}
        value={question.unit}
        onInput={(event) => editItem(question, { unit: event.currentTarget.value })}
      />
      <TakeFromStage question={question} />
    </Row>
  );
}

function ChoiceKey({ choice }: { choice: Choice }) {
  const names = shownNames(task.value);
  const hasReplicas = offersReplicas(choice);

  // The editor cannot know which of several ticks should remain.
  const toggleSeveral = () =>
    editItem(choice, { several: !choice.several, right: choice.right.length > 1 ? [] : choice.right });

  return (
    <>
      {hasReplicas ? <ReplicaOptions choice={choice} /> : <OwnOptions choice={choice} />}
      <Row>
        <label class="question-editor-check quiet-text">
          <input type="checkbox" checked={choice.several} onChange={toggleSeveral} />
          Students tick all that apply
        </label>
        <span class="question-editor-link">
          {hasReplicas && (
            <button class="go" onClick={() => editItem(choice, ownOptions())}>
              Write my own options
            </button>
          )}
          {!hasReplicas && names.length > 0 && (
            <AskFirst
              look="go"
              question="Discard your options?"
              loses={() => choice.options.some(({ says }) => says !== '')}
              press={() => editItem(choice, replicaOptions(names))}
            >
              Offer the replicas
            </AskFirst>
          )}
        </span>
      </Row>
    </>
  );
}

function RightTick({ choice, id, name }: { choice: Choice; id: string; name: string }) {
  return (
    <input
      type={choice.several ? 'checkbox' : 'radio'}
      name={choice.id}
      aria-label={`${name} is right`}
      checked={choice.right.includes(id)}
      onChange={() => editItem(choice, { right: toggledKey(choice, id) })}
    />
  );
}

function ReplicaOptions({ choice }: { choice: Choice }) {
  return (
    <Row isKey>
      {choice.options.map(({ id, says }) => (
        <label key={id} class="question-editor-chip">
          <RightTick choice={choice} id={id} name={says} />
          <span>{says}</span>
        </label>
      ))}
      <TakeFromStage question={choice} />
    </Row>
  );
}

function OwnOptions({ choice }: { choice: Choice }) {
  const { options, right } = choice;
  const list = useRef<HTMLDivElement>(null);
  const fields = () => [...list.current!.querySelectorAll<HTMLInputElement>('[type="text"]')];

  // A new option takes the focus, unless the question itself is still to be written.
  useLayoutEffect(() => {
    if (choice.says !== '')
      fields()
        .find(({ value }) => value === '')
        ?.focus();
  }, [options.length]);

  function add(): void {
    if (options.length < MAX.options) editItem(choice, { options: [...options, newOption()] });
  }

  function goOnFrom(nth: number): void {
    const next = fields()[nth + 1];
    if (next) next.focus();
    else add();
  }

  const remove = (id: string) =>
    editItem(choice, {
      options: options.filter((other) => other.id !== id),
      right: right.filter((other) => other !== id),
    });

  return (
    <div ref={list} class="question-editor-options">
      {options.map(({ id, says }, nth) => (
        <Row key={id} isKey={right.includes(id)}>
          <RightTick choice={choice} id={id} name={`Option ${nth + 1}`} />
          <input
            type="text"
            aria-label={`Option ${nth + 1}`}
            placeholder={`Option ${nth + 1}`}
            maxLength={MAX.optionLength}
            value={says}
            onInput={(event) =>
              editItem(choice, { options: options.with(nth, { id, says: event.currentTarget.value }) })
            }
            onKeyDown={(event) => {
              if (event.key === 'Enter' && !isInputMethodKey(event)) goOnFrom(nth);
            }}
          />
          {options.length > 2 && (
            <RemoveButton
              label={`Remove option ${nth + 1}`}
              loses={options[nth]!.says !== ''}
              press={() => remove(id)}
            />
          )}
        </Row>
      ))}
      <Row>
        <button class="go" disabled={options.length >= MAX.options} onClick={add}>
          + Option
        </button>
      </Row>
    </div>
  );
}
