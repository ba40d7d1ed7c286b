/** The student's course with its deadline, its tasks and its submission, shown above the learning path. */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { adopt } from '../adopt';
import { course, leaveCourse } from '../panels/course';
import { idsOfTasks, type Course } from '../share/course';
import { fetched } from '../state/parts';
import { onDemand } from '../ui/on-demand';
import { goToExercise, goToLesson } from './resume';
import { bundledExercises, type BundledExercise } from './bundled-exercises';
import { keptAnswer, loadedSubmissions, needsName, puzzleAnswersIn, type Answerable } from './course-answers';
import { forWhom, withPoints } from './course-exercise';
import css from './course-list.css?inline';
import { focusName, Submit } from './course-submit';
import { exercisesOf } from './course-tasks';
import { tag } from './current';
import { LESSONS } from './lesson';
import { doneIn, isSolved } from './progress';
import { Unknown } from './unknown-task';

adopt(css);

const Steps = onDemand(() => import('./course-steps').then((m) => m.CourseSteps));
const Puzzles = onDemand(() => import('./course-puzzles').then((m) => m.CoursePuzzles));
const WhatIf = onDemand(() => import('./course-what-if').then((m) => m.CourseWhatIf));

export function CourseList() {
  // Bundled exercises are fetched for their titles. A teacher's own exercise carries its title in its text.
  const bundled = useSignal<readonly BundledExercise[] | null>(null);
  const now = course.value;
  useEffect(() => {
    if (now !== null) void fetched(bundledExercises).then((all) => (bundled.value = all ?? []));
  }, [now]);
  if (now === null) return null;
  const isGraded = idsOfTasks(now).length > 0;
  return (
    <section class="course" aria-label="Assignment">
      <header>
        <h3>{now.title}</h3>
        <button class="quiet" onClick={leaveCourse}>
          Leave the assignment
        </button>
      </header>
      {now.due ? <p class="course-due">Due: {now.due}</p> : null}
      <ol class="lesson-list course-tasks">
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
  return (
    <>
      {exercisesOf(of, bundled, tag.value.trim()).map(({ id, known }, nth) => {
        if (known === null) return <Unknown key={id} what="exercise" id={id} />;
        const { title, task } = known;
        if (task.kind === 'puzzles') return <PuzzleSetRow key={id} {...{ id, title, task }} />;
        if (task.kind === 'what-if') return <WhatIfRow key={id} {...{ id, title, task }} />;
        const student = forWhom(of.exercises[nth]!, of);
        const isDone = isSolved({ ...student, kind: task.kind });
        return (
          <li key={id}>
            <button onClick={() => void goToExercise(student)}>
              <span class="lesson-title">{title}</span>
              <span class="lesson-about">{withPoints('Exercise', id)}</span>
              <span class="lesson-done">{isDone ? 'Solved' : keptAnswer(task) ? 'Answered' : ''}</span>
            </button>
          </li>
        );
      })}
    </>
  );
}

/** Makes room for what opens below a task's row. */
const scrollToTop = (row: HTMLElement): void => row.scrollIntoView({ block: 'start' });

function WhatIfRow({ id, title, task }: { id: string; title: string; task: Answerable }) {
  const isOpen = useSignal(false);
  const answer = keptAnswer(task);
  const toggle = (row: HTMLElement): void => {
    isOpen.value = !isOpen.value;
    if (isOpen.value) scrollToTop(row);
  };
  return (
    <li>
      <button aria-expanded={isOpen.value} onClick={(event) => toggle(event.currentTarget)}>
        <span class="lesson-title">{title}</span>
        <span class="lesson-about">{withPoints('A change to Raft', id)}</span>
        <span class="lesson-done">{answer && (answer.score === 0 ? 'Needs a run' : 'Answered')}</span>
      </button>
      {isOpen.value ? (
        <div class="course-puzzles">
          <WhatIf key={`${task.exercise} ${loadedSubmissions.value}`} task={task} />
        </div>
      ) : null}
    </li>
  );
}

function PuzzleSetRow({ id, title, task }: { id: string; title: string; task: Answerable }) {
  const isOpen = useSignal(false);
  const answers = puzzleAnswersIn(keptAnswer(task)?.text);
  const answered = answers.filter((answer) => answer !== null).length;
  const student = needsName(task) ? task.tag : null;
  const toggle = (row: HTMLElement): void => {
    isOpen.value = !isOpen.value;
    if (!isOpen.value) return;
    if (student === '') focusName();
    else scrollToTop(row);
  };
  return (
    <li>
      <button aria-expanded={isOpen.value} onClick={(event) => toggle(event.currentTarget)}>
        <span class="lesson-title">{title}</span>
        <span class="lesson-about">{withPoints('Log puzzles', id)}</span>
        <span class="lesson-done">{answered > 0 ? `${answered} of ${answers.length} answered` : ''}</span>
      </button>
      {isOpen.value ? (
        <div class="course-puzzles">
          {student === '' ? (
            <p role="status">Type your name below, and press Enter to get your puzzles.</p>
          ) : (
            <Puzzles key={`${task.key} ${student} ${loadedSubmissions.value}`} task={task} />
          )}
        </div>
      ) : null}
    </li>
  );
}
