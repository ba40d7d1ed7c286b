/** The student's course with its deadline, its tasks and its submission, shown above the learning path. */
import { effect, useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { addStyles } from '../../add-styles';
import { course, leaveCourse } from '../../panels/course';
import { idsOfTasks, type Course } from '../../share/course';
import { kindOfSet } from '../../share/generated-set';
import { openCourseTask } from '../../state/places/course-task';
import { importOrNotify } from '../../state/browser/parts';
import { onDemand } from '../../ui/on-demand';
import { StorageWarning } from '../../ui/storage-warning';
import { goToExercise, goToLesson } from '../state/resume';
import { bundledExercises, type BundledExercise } from '../exercise/bundled-exercises';
import { migrate } from '../answers/migrate';
import { statusOf } from '../answers/status';
import { answerKey, needsName } from '../answers/task';
import { forWhom, withPoints } from './course-exercise';
import css from './course-list.css?inline';
import { focusName, pressSave, Submit } from './course-submit';
import { CourseTaskCard, type CourseTaskProps } from './course-task-card';
import { exercisesOf } from './course-tasks';
import { studentName } from '../state/current';
import { LESSONS } from '../lesson/lesson';
import { doneIn } from '../state/progress';
import { TaskStatus } from '../card/task-status';
import { Unknown } from './unknown-task';
import { ownerIn } from '../answers/owner';
import { Differences } from './course-choices';
import { differencesOf } from '../answers/differences';
import { authorQuestion, pendingName } from '../answers/people';

addStyles(css);

const Steps = onDemand(() => import('./course-steps').then((m) => m.CourseSteps));
const Puzzles = onDemand(() => import('./course-puzzles').then((m) => m.CoursePuzzles));
const Cases = onDemand(() => import('./course-cases').then((m) => m.CourseCases));
const WhatIf = onDemand(() => import('./course-what-if').then((m) => m.CourseWhatIf));

export function CourseList() {
  // Bundled exercises are fetched for their titles. A teacher's own exercise carries its title in its text.
  const bundled = useSignal<readonly BundledExercise[] | null>(null);
  const now = course.value;
  useEffect(() => {
    if (now !== null) void importOrNotify(bundledExercises).then((all) => (bundled.value = all ?? []));
  }, [now]);
  useEffect(() => () => void (openCourseTask.value = null), []);
  if (now === null) return null;

  const isGraded = idsOfTasks(now).length > 0;

  // An answer given now could end up in someone else's record, or be replaced by the open choice.
  const isAsking =
    pendingName.value !== null || authorQuestion.value !== null || differencesOf(ownerIn(now)).length > 0;

  return (
    <section class="course" aria-label="Assignment">
      <header>
        <h3>{now.title}</h3>
        <button class="quiet" onClick={leaveCourse}>
          Leave the assignment
        </button>
      </header>
      {now.due ? <p class="course-due">Due: {now.due}</p> : null}
      <Differences owner={ownerIn(now)} />
      {isGraded ? <StorageWarning file="submission" save={pressSave} /> : null}
      <ol key={ownerIn(now)} class="lesson-list course-tasks" inert={isGraded && isAsking}>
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

interface CourseProps {
  of: Course;
  bundled: readonly BundledExercise[];
}

function Exercises({ of, bundled }: CourseProps) {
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

interface RowProps extends CourseTaskProps {
  about: string;
  /** Whether the task cannot begin before the student has entered a name. */
  awaitsName?: boolean;
  children: ComponentChildren;
}

/** A task that opens below its row. */
function OpeningRow({ id, title, task, about, awaitsName, children }: RowProps) {
  const row = useRef<HTMLButtonElement>(null);
  const isOpen = openCourseTask.value === id;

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
      <button ref={row} aria-expanded={isOpen} onClick={() => (openCourseTask.value = isOpen ? null : id)}>
        <span class="lesson-title">{title}</span>
        <span class="lesson-about">{withPoints(about, id)}</span>
        <TaskStatus {...statusOf(task)} />
      </button>
      {isOpen ? <div class="course-puzzles">{children}</div> : null}
    </li>
  );
}

function WhatIfRow(props: CourseTaskProps) {
  return (
    <OpeningRow {...props} about="A change to Raft">
      <WhatIf key={answerKey(props.task)} {...props} />
    </OpeningRow>
  );
}

const SET_CARDS = { puzzle: Puzzles, replica: Cases };

function PuzzleSetRow(props: CourseTaskProps) {
  const { task } = props;
  const awaitsName = needsName(task) && task.tag === '';
  const { name, noun, about } = kindOfSet(task.exercise);
  const Work = SET_CARDS[name];

  return (
    <OpeningRow {...props} about={about} awaitsName={awaitsName}>
      {awaitsName ? (
        <CourseTaskCard {...props}>
          <p role="status">{`Type your name below, and press Enter to get your ${noun}s.`}</p>
        </CourseTaskCard>
      ) : (
        <Work key={answerKey(task)} {...props} />
      )}
    </OpeningRow>
  );
}
