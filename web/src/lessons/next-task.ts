/** Where a lesson or an exercise leads: along the open assignment if it belongs to that, or else along the path. */
import { course } from '../panels/course';
import { idOfExercise, idOfStep, nameOf, type Course, type CourseExercise } from '../share/course';
import { questionIn } from '../share/single-question';
import { addressOf, type ActivityKey } from '../site/activity';
import { findActivity } from '../site/catalog';
import { nextOnPath, type NextTarget } from '../site/next';

/** The assignment's page has its puzzles, its questions and its submission. */
const TO_ASSIGNMENT: NextTarget = { label: 'Back to the assignment', address: '#learn' };

interface Task {
  key: ActivityKey;
  /** Undefined if the task opens only from the assignment's page. */
  link: { title: string; address: string } | undefined;
}

const bundledTask = (key: ActivityKey): Task => ({ key, link: findActivity(key) });

function exerciseTask(exercise: CourseExercise): Task {
  const id = idOfExercise(exercise);
  const key = `exercise ${id}` as const;
  if ('id' in exercise) return bundledTask(key);
  if (questionIn(exercise.text) !== null) return { key, link: undefined };

  return { key, link: { title: nameOf(exercise.text)?.title ?? id, address: addressOf('exercise', id) } };
}

export function tasksOf({ lessons, exercises, steps = [] }: Course): Task[] {
  const codingTasks = steps.map((step): Task => {
    const key = `code ${idOfStep(step)}` as const;
    return 'id' in step ? bundledTask(key) : { key, link: undefined };
  });
  return [
    ...lessons.map((id) => bundledTask(`lesson ${id}`)),
    ...exercises.map(exerciseTask),
    ...codingTasks,
  ];
}

export function nextAfter(key: ActivityKey): NextTarget {
  const tasks = course.value ? tasksOf(course.value) : [];
  const position = tasks.findIndex((task) => task.key === key);
  if (position < 0) return nextOnPath(key);

  const next = tasks[position + 1]?.link;
  return next ? { label: `Next: ${next.title}`, address: next.address } : TO_ASSIGNMENT;
}
