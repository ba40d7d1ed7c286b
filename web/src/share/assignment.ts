/** A teacher's assignment. Fields added by later versions are preserved. */
import type { BadInput } from '../engine/protocol/protocol';
import type { FileExtras } from './format';
import {
  listAt,
  objectWith,
  objectAt,
  ValidationError,
  unknownFields,
  readJson,
  textAt,
  type UnknownFields,
} from './untrusted';

export interface Assignment extends FileExtras {
  /** Stays the same when the teacher edits the assignment. Read it with `identityOf`. */
  identity?: string;
  title: string;
  /** The deadline, as free text. */
  due?: string;
  /** Derived from the salt: 64 hex digits. The salt itself stays with the teacher. */
  key?: string;
  lessons: string[];
  exercises: AssignmentExercise[];
  /** Left out if there are none. */
  steps?: AssignmentStep[];
  /** Left out if every task is worth one point. */
  points?: Points;
  /** Set if the latest upload counts for the teacher's choices and numbers. Without it, the worst answer counts. */
  counts?: 'latest';
  /**
   * The texts of the teacher's tasks as students had them before her edits, oldest first. Only graders read them. Left out
   * if there are none.
   */
  earlier?: string[];
  /** A random ID for each edit, oldest first. Left out in an assignment of release 2.0 or earlier. */
  history?: string[];
}

/** What each exercise or step is worth, by its id. */
export type Points = Readonly<Record<string, number>>;

export const DEFAULT_POINTS = 1;
export const MAX_POINTS = 1_000;

export const pointsOf = (points: Points | undefined, id: string, otherwise = DEFAULT_POINTS): number =>
  points !== undefined && Object.hasOwn(points, id) ? points[id]! : otherwise;

export const isValidPoints = (value: unknown): value is number =>
  typeof value === 'number' && value >= 0 && value <= MAX_POINTS;

/** A bundled exercise by id, or the full text of one that the teacher wrote or whose budget was changed. */
export type AssignmentExercise = { id: string } | { text: string };

/** A bundled step of code by id, or the text of a teacher's `.program.json`, which holds the teacher's step and its starter. */
export type AssignmentStep = { id: string } | { text: string };

export const ASSIGNMENT_LIMITS = {
  /** Bytes of JSON. */
  bytes: 2_000_000,
  title: 100,
  due: 200,
  lessons: 50,
  exercises: 50,
  steps: 50,
  earlier: 10_000,
  /** Characters per exercise: the core's limit. */
  text: 200_000,
} as const;

/** Parses and validates untrusted JSON. */
export const readAssignment = (json: string, place: string): Assignment | BadInput =>
  readJson(json, place, ASSIGNMENT_LIMITS.bytes, assignmentAt);

const ASSIGNMENT_FIELDS = [
  'identity',
  'title',
  'lessons',
  'exercises',
  'due',
  'key',
  'steps',
  'points',
  'counts',
  'earlier',
  'history',
];
const EXERCISE_FIELDS = ['id', 'text'];

export function assignmentAt(value: unknown, place: string): Assignment {
  const assignment = objectWith(value, place, ['title', 'lessons', 'exercises']);
  const { identity, due, key, steps, points, counts, earlier, history } = assignment;
  if ('salt' in assignment)
    throw new ValidationError(`${place}.salt`, 'must not be in an assignment: students could read it');
  const read: Assignment = {
    ...unknownFields(assignment, place, ASSIGNMENT_FIELDS),
    title: textAt(assignment['title'], `${place}.title`, ASSIGNMENT_LIMITS.title),
    lessons: listAt(assignment['lessons'], `${place}.lessons`, idAt, ASSIGNMENT_LIMITS.lessons),
    exercises: listAt(assignment['exercises'], `${place}.exercises`, exerciseAt, ASSIGNMENT_LIMITS.exercises),
  };
  if (identity !== undefined) read.identity = idAt(identity, `${place}.identity`);
  if (due !== undefined) read.due = textAt(due, `${place}.due`, ASSIGNMENT_LIMITS.due);
  if (key !== undefined) {
    if (typeof key !== 'string' || !/^[0-9a-f]{64}$/.test(key)) {
      throw new ValidationError(`${place}.key`, 'is not 64 hexadecimal digits');
    }
    read.key = key;
  }
  if (steps !== undefined) read.steps = listAt(steps, `${place}.steps`, stepAt, ASSIGNMENT_LIMITS.steps);
  if (points !== undefined) read.points = pointsAt(points, `${place}.points`);
  if (counts !== undefined) {
    if (counts !== 'latest') throw new ValidationError(`${place}.counts`, 'is not "latest"');
    read.counts = counts;
  }
  if (earlier !== undefined)
    read.earlier = listAt(earlier, `${place}.earlier`, earlierAt, ASSIGNMENT_LIMITS.earlier);
  if (history !== undefined)
    read.history = listAt(history, `${place}.history`, idAt, ASSIGNMENT_LIMITS.earlier);

  // A submission names its task by id alone, so exercises and steps share their ids.
  const ids = idsOfTasks(read);
  const twice = ids.findIndex((id, nth) => ids.indexOf(id) < nth);
  if (twice >= 0) {
    const { length } = read.exercises;
    const where = twice < length ? `exercises[${twice}]` : `steps[${twice - length}]`;
    throw new ValidationError(`${place}.${where}`, `repeats the id ${ids[twice]!}`);
  }
  return read;
}

function pointsAt(value: unknown, place: string): Points {
  const points = objectAt(value, place);
  for (const [id, maxPoints] of Object.entries(points)) {
    if (!isValidPoints(maxPoints)) {
      throw new ValidationError(`${place}.${id.slice(0, 60)}`, `is not a number from 0 to ${MAX_POINTS}`);
    }
  }
  return points as Points;
}

function idAt(value: unknown, place: string): string {
  if (typeof value === 'string' && /^[a-z0-9-]{1,60}$/.test(value)) return value;
  throw new ValidationError(place, 'is not 1 to 60 lowercase letters, digits and hyphens');
}

const exerciseAt = (value: unknown, place: string): AssignmentExercise =>
  taskAt(value, place, 'an exercise', nameOf);

function earlierAt(value: unknown, place: string): string {
  const text = textAt(value, place, ASSIGNMENT_LIMITS.text);
  if (nameOf(text) === null) throw new ValidationError(place, 'is not an exercise with an id and a title');
  return text;
}

export const stepAt = (value: unknown, place: string): AssignmentStep =>
  taskAt(value, place, 'a step', nameOfStep);

function taskAt(value: unknown, place: string, what: string, named: typeof nameOf): AssignmentExercise {
  const task = objectAt(value, place);
  const { id, text } = task;
  const others = unknownFields(task, place, EXERCISE_FIELDS);
  if (text === undefined) return { ...others, id: idAt(id, `${place}.id`) };
  if (id !== undefined) throw new ValidationError(place, 'has both "id" and "text": give only one');
  const own = { ...others, text: textAt(text, `${place}.text`, ASSIGNMENT_LIMITS.text) };
  if (named(own.text) === null)
    throw new ValidationError(`${place}.text`, `is not ${what} with an id and a title`);
  return own;
}

/** An exercise's id and title, or null if the text lacks them. The core validates the rest on opening. */
export const nameOf = (text: string): TaskName | null => nameIn(text, (exercise) => exercise);

/** The same for the file of a teacher's step. */
export const nameOfStep = (text: string): TaskName | null =>
  nameIn(text, (file) => (file as { program: { step: unknown } }).program.step);

export interface TaskName {
  id: string;
  title: string;
}

function nameIn(text: string, part: (value: unknown) => unknown): TaskName | null {
  try {
    const { id, title } = part(JSON.parse(text)) as Record<string, unknown>;
    if (typeof title !== 'string') return null;
    return { id: idAt(id, ''), title: title.slice(0, ASSIGNMENT_LIMITS.title) };
  } catch {
    return null;
  }
}

/** The id used in submissions. */
export function idOfExercise(exercise: AssignmentExercise): string {
  return 'id' in exercise ? exercise.id : (nameOf(exercise.text)?.id ?? '');
}

export const idOfStep = (step: AssignmentStep): string =>
  'id' in step ? step.id : (nameOfStep(step.text)?.id ?? '');

/** The ids of everything that students submit: the exercises, then the steps. */
export const idsOfTasks = ({ exercises, steps = [] }: Pick<Assignment, 'exercises' | 'steps'>): string[] => [
  ...exercises.map(idOfExercise),
  ...steps.map(idOfStep),
];

/** Fields added by later versions, if any: the assignment's under "", each exercise's under its id. */
export function unknownAssignmentFields(
  assignment: Assignment,
): Readonly<Record<string, UnknownFields>> | undefined {
  const all: [string, UnknownFields][] = [
    ['', unknownFields({ ...assignment }, 'course', ASSIGNMENT_FIELDS)],
    ...assignment.exercises.map((one): [string, UnknownFields] => [
      idOfExercise(one),
      unknownFields({ ...one }, 'exercise', EXERCISE_FIELDS),
    ]),
  ];
  const some = all.filter(([, others]) => Object.keys(others).length > 0);
  return some.length === 0 ? undefined : Object.fromEntries(some);
}

/** The texts of custom and modified exercises, and of custom steps. Judging their submissions needs them. */
export const ownTexts = ({ exercises, steps = [] }: Pick<Assignment, 'exercises' | 'steps'>): string[] =>
  [...exercises, ...steps].flatMap((task) => ('text' in task ? [task.text] : []));
