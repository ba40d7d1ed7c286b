/** The field for a student's name. It asks what a new name means, and says if an earlier name has answers of its own. */
import { signal, useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import { addStyles } from '../../add-styles';
import { isSmallCorrection } from '../../grading/corrected-name';
import { currentAssignment } from '../../panels/tasks/assignment';
import { combineStudents } from '../../state/learner/progress-file';
import { nameOfStudent, student, studentName } from '../../state/learner/student';
import { AskFirst } from '../../ui/fields';
import { absorbSecondClick } from '../../ui/second-click';
import { numberOf, shownNameOf } from '../answers/names';
import { otherNamesIn } from '../answers/other-names';
import {
  acceptName,
  addStudent,
  dropPendingName,
  isTakenByOthers,
  mayBeAnotherPerson,
  noteProgramsOf,
  pendingName,
  studentsNamed,
} from '../answers/people';
import { hasStoredWork } from '../answers/stored-work';
import { isSameTypedName } from '../answers/task';
import { MAX_NAME_LENGTH } from '../state/current';
import css from './name-field.css?inline';

addStyles(css);

/** Selects the name, so that typing replaces it. */
export function focusField(id: string): void {
  const field = document.querySelector<HTMLInputElement>(`#${id}`);
  field?.focus();
  field?.select();
}

/** The field in which a name was last entered, while it is on the page. Only that one shows the question. */
const lastField = signal<string | null>(null);

interface FieldProps {
  id: string;
  label?: string;
  /** The label becomes a placeholder. */
  isCompact?: boolean;
  /** The field begins empty, and its name needs no question. */
  isForNewPerson?: boolean;
  explained?: string | undefined;
  /** Called when the field loses the focus, or for Enter. Without it, the field's form takes the name. */
  take?: (name: string) => unknown;
  /** For a student who says that the new name is a correction, or which of its namesakes she is. */
  correct?: (name: string, id?: string) => unknown;
  /** Whether a name would replace the open run, which the student has begun. */
  leavesRun?: (name: string) => boolean;
  /** What comes between the field and its question. */
  children?: ComponentChildren;
}

export function NameField(props: FieldProps) {
  const {
    id,
    label = 'Name or ID',
    isCompact,
    isForNewPerson,
    explained,
    take,
    correct = acceptName,
  } = props;
  /** The field's text while it is not yet the student's name. */
  const typed = useSignal<string | null>(null);
  useEffect(
    () => () => {
      if (lastField.peek() === id) lastField.value = null;
    },
    [id],
  );

  useEffect(() => {
    if (studentName.peek() === '') void noteProgramsOf(student.peek());
  }, []);

  // Once the name has raised a question, the field follows its answer.
  useEffect(() => {
    if (pendingName.value !== null) typed.value = null;
  }, [pendingName.value]);

  function enter(text: string): void {
    lastField.value = id;
    if (!take) return;

    take(text.trim());
    typed.value = null;
  }

  const input = (
    <input
      id={id}
      type="text"
      autoComplete="name"
      maxLength={MAX_NAME_LENGTH}
      aria-label={isCompact ? label : undefined}
      placeholder={isCompact ? label : isForNewPerson ? 'Name or ID (optional)' : undefined}
      aria-describedby={explained ? `${id}-about` : undefined}
      value={typed.value ?? (isForNewPerson ? '' : (pendingName.value ?? studentName.value))}
      onInput={(event) => (typed.value = event.currentTarget.value)}
      onChange={(event) => enter(event.currentTarget.value)}
    />
  );
  const asks = !isForNewPerson && (lastField.value ?? id) === id;

  return (
    <>
      {isCompact ? (
        input
      ) : (
        <div class="field">
          <label for={id}>{label}</label>
          {input}
          {explained && (
            <p class="quiet-text" id={`${id}-about`}>
              {explained}
            </p>
          )}
        </div>
      )}
      {props.children}
      {asks && <NameQuestion field={id} correct={correct} leavesRun={props.leavesRun} />}
    </>
  );
}

interface QuestionProps {
  /** The ID of the name field, which takes the focus when the buttons go. */
  field: string;
  correct: (name: string, id?: string) => unknown;
  leavesRun: FieldProps['leavesRun'];
}

const reveal = (box: HTMLElement | null): void => box?.scrollIntoView({ block: 'nearest' });

const namesBeside = (name: string): string[] =>
  currentAssignment.value ? otherNamesIn(currentAssignment.value, name) : [];

function effectOfCorrection(keepsAll: boolean, losesAnswers: boolean): string {
  if (keepsAll) return ' A correction keeps all of that work.';

  const effect = ' A correction keeps that work, except for tasks that are different for each name.';
  return losesAnswers ? `${effect} You would have to answer those again.` : effect;
}

/** Makes one person of the current student and another. */
export function Combine({ other, keepsOtherName = false }: { other: string; keepsOtherName?: boolean }) {
  const [from, into] = keepsOtherName ? [student.value, other] : [other, student.value];
  return (
    <AskFirst question="Combine both for good?" press={() => void combineStudents(from, into)}>
      Combine with {shownNameOf(other) || `the work without a name${numberOf(other)}`}
    </AskFirst>
  );
}

function NameQuestion({ field, correct, leavesRun }: QuestionProps) {
  const name = pendingName.value;
  const current = studentName.value;

  /** The pending name, once she has said that she is none of its namesakes. */
  const newName = useSignal<string | null>(null);
  useEffect(() => void (newName.value = null), [name]);

  function choice(label: string, act: () => unknown) {
    const press = (event: MouseEvent): void => {
      // Another question may follow in the same place.
      absorbSecondClick(event);
      document.getElementById(field)?.focus();
      act();
    };
    return (
      <button key={label} type="button" onClick={press}>
        {label}
      </button>
    );
  }

  if (name === null) {
    const names = namesBeside(current);
    if (names.length === 0) return null;

    const listed = names.map((earlier) => `“${earlier}”`).join(' and ');
    return (
      <div class="name-question" role="status">
        <p>{`Some tasks are different for each name. For those tasks, the answers given as ${listed} are not in this submission.`}</p>
        {names.map((earlier) => choice(`Go back to “${earlier}”`, () => correct(earlier, student.peek())))}
      </div>
    );
  }

  const keep = choice(current === '' ? 'Cancel' : `Keep “${current}”`, dropPendingName);
  const hasWork = hasStoredWork();

  if (isTakenByOthers(name) && newName.value !== name) {
    const namesakes = studentsNamed(name);
    const question =
      namesakes.length > 1
        ? `Several people work here as “${name}”. Which of them are you?`
        : `Someone already works here as “${name}”. Is that you?`;

    function beAnother(): void {
      if (current !== '') addStudent(name!);
      else if (hasWork) newName.value = name;
      else correct(name!, student.peek());
    }

    return (
      <div key="namesakes" ref={reveal} class="name-question" role="alert">
        <p>{question}</p>
        {namesakes.map((id) =>
          choice(`Continue as ${shownNameOf(id)}`, () => correct(nameOfStudent(id), id)),
        )}
        {hasWork && namesakes.map((id) => <Combine key={id} other={id} keepsOtherName />)}
        {choice('Another person', beAnother)}
        {current === '' ? null : choice('Correct my name', () => correct(name, student.peek()))}
        {keep}
      </div>
    );
  }

  if (current === '' && hasWork) {
    return (
      <div key="nameless" ref={reveal} class="name-question" role="alert">
        <p>
          This browser already has work. Is it yours?
          {leavesRun?.(name) && ' Either way, your name starts a different run of this exercise.'}
        </p>
        {choice('Yes, it is mine', () => correct(name, student.peek()))}
        {choice('No, start empty', () => addStudent(name))}
        {keep}
      </div>
    );
  }

  if (!mayBeAnotherPerson(name)) {
    return (
      <div key="run" class="name-question" role="alert">
        <p>{`Changing your name starts a different run. Your work in this one only counts under “${current}”.`}</p>
        {keep}
        {choice('Start another run', () => correct(name))}
      </div>
    );
  }

  const isBeside = (other: string): boolean =>
    namesBeside(current).some((one) => isSameTypedName(one, other));
  const losesAnswers = namesBeside(name).some((other) => !isBeside(other));
  const keepsAll = isSmallCorrection(current, name) && !losesAnswers;
  return (
    <div key="person" ref={reveal} class="name-question" role="alert">
      <p>
        <b>
          {name === ''
            ? 'Is another person starting?'
            : `Is “${name}” another person, or a correction of “${current}”?`}
        </b>
        {` Another person starts empty, and the work of “${current}” stays as it is.`}
        {name === '' ? '' : effectOfCorrection(keepsAll, losesAnswers)}
      </p>
      {choice('Another person', () => addStudent(name))}
      {name === '' ? null : choice('Correct my name', () => correct(name))}
      {keep}
    </div>
  );
}
