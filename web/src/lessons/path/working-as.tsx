/** Says whose work Learn shows. From here, a learner adds her name, starts as someone else, or returns to her work. */
import { useSignal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { addStyles } from '../../add-styles';
import { leaveTask } from '../../panels/tasks/leave-task';
import { notify } from '../../state/browser/notices';
import { student, studentName } from '../../state/learner/student';
import { AskFirst } from '../../ui/fields';
import { absorbSecondClick, ignoreHeldEnter } from '../../ui/second-click';
import { numberOf, shownNameOf } from '../answers/names';
import {
  addStudent,
  authorQuestion,
  continueAs,
  dropPendingName,
  enterName,
  pendingName,
  removeStudent,
  studentNamed,
} from '../answers/people';
import { allStudents } from '../answers/stored-work';
import { Combine, focusField, NameField } from '../assignment/name-field';
import css from './working-as.css?inline';

addStyles(css);

const FIELD = 'working-as-name';

type Panel = 'name' | 'people';

export function WorkingAs() {
  const open = useSignal<Panel | null>(null);
  const toggle = useRef<HTMLButtonElement>(null);
  const name = studentName.value;

  useLayoutEffect(() => {
    if (open.value) focusField(FIELD);
  }, [open.value]);

  // Whatever had the focus in the panel goes with it.
  function close(): void {
    if (open.peek() === null) return;
    open.value = null;
    toggle.current!.focus();
  }

  // The line then shows the result.
  useLayoutEffect(close, [student.value, name]);

  const opens = (panel: Panel) => ({
    'aria-expanded': open.value === panel,
    onClick: () => (open.value = open.value === panel ? null : panel),
  });

  return (
    <section class="working-as" aria-label="Who is working">
      <p>
        <span>{name === '' ? 'No name yet' : `Working as ${shownNameOf(student.value)}`}</span> ·
        {name === '' && (
          <>
            <button class="go" {...opens('name')}>
              Add yours
            </button>
            ·
          </>
        )}
        <button ref={toggle} class="go" {...opens('people')}>
          Someone else?
        </button>
      </p>
      <AuthorQuestion />
      {open.value === 'name' && <OwnName close={close} />}
      {open.value === 'people' && <People correctName={() => (open.value = 'name')} />}
    </section>
  );
}

function AuthorQuestion() {
  const question = authorQuestion.value;
  if (question === null) return null;

  // The question about the next person appears in the same place.
  const replies = (isHers: boolean) => ({
    onKeyDown: ignoreHeldEnter,
    onClick(event: MouseEvent): void {
      absorbSecondClick(event);
      void question.reply(isHers);
    },
  });

  return (
    <div ref={reveal} class="name-question" role="alert">
      <p>{textOf(question)}</p>
      <button {...replies(true)}>Yes, combine them</button>
      <button {...replies(false)}>No, keep them apart</button>
    </div>
  );
}

/** The button that opens a file is at the end of the page. */
const reveal = (box: HTMLElement | null): void => box?.scrollIntoView({ block: 'nearest' });

function textOf({ inFile, here }: { inFile: string; here: string }): string {
  const file = inFile === '' ? 'The file has work without a name.' : `The file has work by “${inFile}”.`;
  const work = here === '' ? 'work without a name' : `work under the name “${here}”`;
  return `${file} This browser already has ${work}. Is it yours too?`;
}

/** An open lesson or exercise would show the last student's work, and store its draft again. */
async function afterLeaving(change: () => unknown): Promise<void> {
  await leaveTask();
  await change();
}

/** Unlike the fields beside a submission, these wait for their form's button or for Enter. */
function withTypedName(take: (name: string) => void) {
  return (event: Event): void => {
    event.preventDefault();
    take(document.querySelector<HTMLInputElement>(`#${FIELD}`)!.value.trim());
  };
}

function OwnName({ close }: { close(): void }) {
  const onSubmit = withTypedName((name) => {
    enterName(name);
    if (pendingName.peek() === null) close();
  });

  return (
    <form class="people" onSubmit={onSubmit}>
      <NameField id={FIELD}>
        <button type="submit">Save name</button>
      </NameField>
    </form>
  );
}

function People({ correctName }: { correctName(): void }) {
  const others = allStudents().filter((id) => id !== student.value);
  others.sort((one, other) => labelOf(one).localeCompare(labelOf(other)));

  /** A name for a new person that someone here already has. */
  const takenName = useSignal<string | null>(null);

  const combines = useSignal(false);

  function start(name: string): void {
    dropPendingName();
    void afterLeaving(() => addStudent(name));
  }

  const onSubmit = withTypedName((name) => {
    if (studentNamed(name) === undefined) start(name);
    else takenName.value = name;
  });

  return (
    <div class="people">
      <form onSubmit={onSubmit}>
        <NameField id={FIELD} label="Start as someone else" isForNewPerson />
        <button type="submit">Start</button>
      </form>
      {others.map((id) => (
        <button key={id} onClick={() => void afterLeaving(() => continueAs(id))}>
          {labelOf(id)}
        </button>
      ))}
      {takenName.value !== null && (
        <div class="name-question" role="alert">
          <p>{takenText(takenName.value)}</p>
          <button onClick={() => start(takenName.peek()!)}>Start empty with the same name</button>
        </div>
      )}
      <p class="quiet-text">
        Another person starts empty, and this work stays. A name is not a login: anyone who uses this browser
        can open and change your work.
      </p>
      {studentName.value !== '' && <button onClick={correctName}>Change my name…</button>}
      {others.length > 0 && (
        <button aria-expanded={combines.value} onClick={() => (combines.value = !combines.value)}>
          I am listed twice…
        </button>
      )}
      {combines.value && others.map((id) => <Combine key={id} other={id} />)}
      <Remove />
    </div>
  );
}

function labelOf(id: string): string {
  const name = shownNameOf(id);
  return name === '' ? `Open the work without a name${numberOf(id)}` : `Continue as ${name}`;
}

function takenText(name: string): string {
  if (studentNamed(name) === student.peek())
    return `The open work is already under the name “${name}”. If that is you, just go on.`;
  return `Someone already works here as “${name}”. If that is you, continue that work.`;
}

async function remove(): Promise<void> {
  if (await removeStudent()) notify('Your work was removed from this browser.', 'good');
  else notify('The browser could not delete all of your code, so your answers are still here too.', 'bad');
}

function Remove() {
  const name = shownNameOf(student.value);

  return (
    <AskFirst
      question={name === '' ? 'Remove my work for good?' : `Remove my work as “${name}” for good?`}
      explanation="This deletes your answers, drafts and code in every assignment, all your other programs, your drawn logs, and your progress in chapters and lessons. You cannot undo it, so save your progress first. Downloaded files stay on the computer."
      press={() => void afterLeaving(remove)}
    >
      Remove my work from this computer…
    </AskFirst>
  );
}
