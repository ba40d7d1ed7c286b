/** For a shared computer: whose work the page shows, who else works here, and the way to remove one's work. */
import { useSignal } from '@preact/signals';
import { leaveActivity } from '../../state/learner/learning';
import { notify } from '../../state/browser/notices';
import {
  allStudents,
  hasLearnedAnything,
  nameOfStudent,
  student,
  studentName,
} from '../../state/learner/student';
import { continueAs, hasRecords, removeStudent } from '../answers/people';
import { focusName } from './course-submit';

async function remove(): Promise<void> {
  // An open exercise would store its draft again.
  await leaveActivity();

  if (await removeStudent()) notify('Your work was removed from this browser.', 'good');
  else notify('The browser could not delete all of your code, so your answers are still here too.', 'bad');
  focusName();
}

function switchTo(id: string): void {
  continueAs(id);
  focusName();
}

/**
 * The name field is below the tasks, where the next person would see it too late. This is always one line: a name is
 * taken when its field loses the focus, and Save must not move away in the middle of that click.
 */
export function WorkingAs() {
  const hasName = studentName.value !== '';
  return (
    <p class="course-due working-as">
      <span>{hasName ? `Working as ${studentName.value}.` : 'No name yet.'}</span>
      <button class="go" onClick={focusName}>
        {hasName ? 'Not you?' : 'Type yours'}
      </button>
    </p>
  );
}

/** A student who has left the assignment can still remove their work, and the others can return to theirs. */
export function PeopleOutsideAssignment() {
  const isShared = allStudents().some((id) => id !== student.value);
  if (!isShared && !(studentName.value !== '' && (hasRecords() || hasLearnedAnything()))) return null;

  return (
    <section class="course" aria-label="Your work">
      <b>{studentName.value === '' ? 'Working without a name' : `Working as ${studentName.value}`}</b>
      <CoursePeople />
    </section>
  );
}

export function CoursePeople() {
  /** An ID, so that the question never passes on to the next student. */
  const asked = useSignal<string | null>(null);
  const isAsking = asked.value === student.value;
  const others = allStudents().filter((id) => id !== student.value);

  return (
    <div class="course-people">
      <p>Your name is not a login. Anyone who uses this browser can open and change your work.</p>
      {others.map((id) => (
        <button key={id} onClick={() => switchTo(id)}>
          {nameOfStudent(id) === '' ? 'Open the work without a name' : `Continue as ${nameOfStudent(id)}`}
        </button>
      ))}
      <button aria-expanded={isAsking} onClick={() => (asked.value = isAsking ? null : student.value)}>
        Remove my work from this computer…
      </button>
      {isAsking ? (
        <div class="name-question" role="alert">
          <p>
            <b>
              {studentName.value === '' ? 'Remove your work?' : `Remove the work of “${studentName.value}”?`}
            </b>{' '}
            This deletes your answers, drafts and code in every assignment, all your other programs, and your
            progress in chapters and lessons. You cannot undo it, so save your progress first. Downloaded
            files stay on the computer.
          </p>
          <button onClick={() => (asked.value = null)}>Cancel</button>
          <button class="danger" onClick={() => void remove()}>
            Remove my work
          </button>
        </div>
      ) : null}
    </div>
  );
}
