/** Where an activity leads: along the open assignment if it belongs to that, or else along the path. */
import {
  idOfExercise,
  idOfStep,
  nameOf,
  nameOfStep,
  type Assignment,
  type AssignmentExercise,
  type AssignmentStep,
} from '../share/assignment';
import { questionIn } from '../share/single-question';
import { addressOf, type ActivityKey } from './activity';
import { currentAssignment } from './assignment';
import { activityAfter, findActivity } from './catalog';
import { DESTINATIONS } from './destinations';
import { generatedSetOf } from '../share/generated-set';

export interface NextTarget {
  label: string;
  address: string;
}

interface Link {
  title: string;
  address: string;
}

interface Task {
  key: ActivityKey;
  /** Undefined if this version of the page does not know the task. */
  link: Link | undefined;
}

/** The assignment's page has its submission. */
const TO_ASSIGNMENT: NextTarget = { label: 'Back to the assignment', address: '#learn' };

const TO_PATH: NextTarget = { label: 'Back to the learning path', address: '#learn' };

const bundledTask = (key: ActivityKey): Task => ({ key, link: findActivity(key) });

function exerciseTask(exercise: AssignmentExercise): Task {
  const id = idOfExercise(exercise);
  const key = `exercise ${id}` as const;

  // Puzzles and "What if?" tasks open in the assignment's list.
  const inList = `#learn.${id}`;

  if ('id' in exercise) {
    const set = generatedSetOf(id);
    return set ? { key, link: { title: set.title, address: inList } } : bundledTask(key);
  }

  const address = questionIn(exercise.text) === null ? addressOf('exercise', id) : inList;
  return { key, link: { title: nameOf(exercise.text)?.title ?? id, address } };
}

function codingTask(step: AssignmentStep): Task {
  const id = idOfStep(step);
  const key = `code ${id}` as const;
  if ('id' in step) return bundledTask(key);

  return { key, link: { title: nameOfStep(step.text)?.title ?? id, address: addressOf('code', id) } };
}

export function tasksOf({ lessons, exercises, steps = [] }: Assignment): Task[] {
  return [
    ...lessons.map((id) => bundledTask(`lesson ${id}`)),
    ...exercises.map(exerciseTask),
    ...steps.map(codingTask),
  ];
}

const targetOf = ({ title, address }: Link): NextTarget => ({ label: `Next: ${title}`, address });

export function nextAfter(key: ActivityKey): NextTarget {
  const tasks = currentAssignment.value ? tasksOf(currentAssignment.value) : [];
  const position = tasks.findIndex((task) => task.key === key);

  if (position >= 0) {
    const task = tasks[position + 1]?.link;
    return task ? targetOf(task) : TO_ASSIGNMENT;
  }

  const activity = activityAfter(key);
  if (activity) return targetOf(activity);

  const endsPath = findActivity(key) !== undefined && !key.startsWith('code ');
  return endsPath ? targetOf(DESTINATIONS.rules) : TO_PATH;
}
