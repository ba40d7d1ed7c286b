/** The student's assignment with its deadline, its tasks and its submission, shown above the learning path. */
import { effect, useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { addStyles } from '../../add-styles';
import { currentAssignment, leaveAssignment } from '../../panels/tasks/assignment';
import { idsOfTasks, type Assignment } from '../../share/assignment';
import { kindOfSet } from '../../share/generated-set';
import { expandAssignmentTask, openAssignmentTask } from '../../state/places/assignment-task';
import { importOrNotify } from '../../state/browser/parts';
import { onDemand } from '../../ui/on-demand';
import { StorageWarning } from '../../ui/storage-warning';
import { goToExercise, goToLesson } from '../state/resume';
import { bundledExercises, type BundledExercise } from '../exercise/bundled-exercises';
import { migrate } from '../answers/migrate';
import { statusOf } from '../answers/status';
import { answerKey, needsName } from '../answers/task';
import { forWhom, withPoints } from './exercise';
import css from './current-assignment.css?inline';
import { focusName, pressSave, Submit } from './submit';
import { AssignmentTaskCard, type AssignmentTaskProps } from './task-card';
import { exercisesOf } from './tasks';
import { studentName } from '../state/current';
import { LESSONS } from '../lesson/lesson';
import { doneIn } from '../state/progress';
import { TaskStatus } from '../card/task-status';
import { Unknown } from './unknown-task';
import { ownerIn } from '../answers/owner';
import { Differences } from './choices';
import { differencesOf } from '../answers/differences';
import { authorQuestion, pendingName } from '../answers/people';

addStyles(css);

const Steps = onDemand(() => import('./steps').then((m) => m.AssignmentSteps));
const Puzzles = onDemand(() => import('./puzzles').then((m) => m.AssignmentPuzzles));
const Cases = onDemand(() => import('./cases').then((m) => m.AssignmentCases));
const WhatIf = onDemand(() => import('./what-if').then((m) => m.AssignmentWhatIf));

export function CurrentAssignment() {
  // Bundled exercises are fetched for their titles. A teacher's own exercise carries its title in its text.
  const bundled = useSignal<readonly BundledExercise[] | null>(null);
  const now = currentAssignment.value;
  useEffect(() => {
    if (now !== null) void importOrNotify(bundledExercises).then((all) => (bundled.value = all ?? []));
  }, [now]);
  useEffect(() => () => expandAssignmentTask(null), []);
  if (now === null) return null;

  const isGraded = idsOfTasks(now).length > 0;

  // An answer given now could end up in someone else's record, or be replaced by the open choice.
  const isAsking =
    pendingName.value !== null || authorQuestion.value !== null || differencesOf(ownerIn(now)).length > 0;

  return (
    <section class="assignment" aria-label="Assignment">
      <header>
        <h3>{now.title}</h3>
        <button class="quiet" onClick={leaveAssignment}>
          Leave the assignment
        </button>
      </header>
      {now.due ? <p class="assignment-due">Due: {now.due}</p> : null}
      <Differences owner={ownerIn(now)} />
      {isGraded ? <StorageWarning file="submission" save={pressSave} /> : null}
      <ol key={ownerIn(now)} class="lesson-list assignment-tasks" inert={isGraded && isAsking}>
        {now.lessons.map((id) => (
          <LessonOf key={id} id={id} />
        ))}
        {bundled.value ? <Exercises of={now} bundled={bundled.value} /> : null}
        {now.steps ? <Steps steps={now.steps} /> : null}
      </ol>
      {isGraded && bundled.value ? <Submit of={now} /> : null}
    </section>
  );
}

function LessonOf({ id }: { id: string }) {
  const found = LESSONS.find((lesson) => lesson.id === id);
  if (!found) return <Unknown what="lesson" id={id} />;
  const { title, section, minutes, steps } = found;
  const done = doneIn(id).length;
  return (
    <li>
      <button onClick={() => void goToLesson(id)}>
        <span class="lesson-title">{title}</span>
        <span class="lesson-about">
          Lesson · {section} · {minutes} min
        </span>
        <span class="lesson-done">{done >= steps ? 'Done' : done > 0 ? `${done} of ${steps}` : ''}</span>
      </button>
    </li>
  );
}

interface AssignmentProps {
  of: Assignment;
  bundled: readonly BundledExercise[];
}

function Exercises({ of, bundled }: AssignmentProps) {
  const migrateAll = (): void => {
    for (const { known } of exercisesOf(of, bundled, studentName.value.trim())) {
      if (known) void migrate(known.task);
    }
  };
  useEffect(() => effect(migrateAll), [of, bundled]);

  return (
    <>
      {exercisesOf(of, bundled, studentName.value.trim()).map(({ id, known }, nth) => {
        if (known === null) return <Unknown key={id} what="exercise" id={id} />;
        const { title, task } = known;
        if (task.kind === 'puzzles') return <PuzzleSetRow key={id} {...{ id, title, task }} />;
        if (task.kind === 'what-if') return <WhatIfRow key={id} {...{ id, title, task }} />;
        const student = forWhom(of.exercises[nth]!, of);
        return (
          <li key={id}>
            <button onClick={() => void goToExercise(student)}>
              <span class="lesson-title">{title}</span>
              <span class="lesson-about">{withPoints('Exercise', id)}</span>
              <TaskStatus {...statusOf(task)} />
            </button>
          </li>
        );
      })}
    </>
  );
}

interface RowProps extends AssignmentTaskProps {
  about: string;
  /** Whether the task cannot begin before the student has entered a name. */
  awaitsName?: boolean;
  children: ComponentChildren;
}

/** A task that opens below its row. */
function OpeningRow({ id, title, task, about, awaitsName, children }: RowProps) {
  const row = useRef<HTMLButtonElement>(null);
  const isOpen = openAssignmentTask.value === id;

  // Next opens a task too, and that button is then gone.
  useEffect(() => {
    if (!isOpen) return;

    if (awaitsName) {
      focusName();
    } else {
      row.current!.focus({ preventScroll: true });
      row.current!.scrollIntoView({ block: 'start' });
    }
  }, [isOpen]);

  return (
    <li>
      <button ref={row} aria-expanded={isOpen} onClick={() => expandAssignmentTask(isOpen ? null : id)}>
        <span class="lesson-title">{title}</span>
        <span class="lesson-about">{withPoints(about, id)}</span>
        <TaskStatus {...statusOf(task)} />
      </button>
      {isOpen ? <div class="assignment-puzzles">{children}</div> : null}
    </li>
  );
}

function WhatIfRow(props: AssignmentTaskProps) {
  return (
    <OpeningRow {...props} about="A change to Raft">
      <WhatIf key={answerKey(props.task)} {...props} />
    </OpeningRow>
  );
}

const SET_CARDS = { puzzle: Puzzles, replica: Cases };

function PuzzleSetRow(props: AssignmentTaskProps) {
  const { task } = props;
  const awaitsName = needsName(task) && task.studentName === '';
  const { name, noun, about } = kindOfSet(task.exercise);
  const Work = SET_CARDS[name];

  return (
    <OpeningRow {...props} about={about} awaitsName={awaitsName}>
      {awaitsName ? (
        <AssignmentTaskCard {...props}>
          <p role="status">{`Type your name below, and press Enter to get your ${noun}s.`}</p>
        </AssignmentTaskCard>
      ) : (
        <Work key={answerKey(task)} {...props} />
      )}
    </OpeningRow>
  );
}
