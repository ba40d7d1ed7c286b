/**
 * Which version of an assignment grades, on the page and in `verify`. A version replaces another only if it descends
 * from it, or if the teacher says so. Neither a file's name nor its date proves that it is newer.
 */
import type { AnswerKeys } from '../engine/protocol/exercise-protocol';
import { nameOfAssignment, type AssignmentName } from '../share/assignment-id';
import {
  idOfExercise,
  idOfStep,
  idsOfTasks,
  nameOf,
  nameOfStep,
  pointsOf,
  type Assignment,
} from '../share/assignment';
import { canonicalJson, isSameJson } from '../share/same-json';
import { readStepFile, stepVersionOf } from './steps';

type History = readonly string[];

/** Whether the later version was made by editing the earlier one. A version without a history has no descendants. */
export function descendsFrom(later: History = [], earlier: History = []): boolean {
  const last = earlier.at(-1);
  return last !== undefined && last !== later.at(-1) && later.includes(last);
}

/** Adds the history of a version that grades alike, so that the submissions for that one are known too. */
export function joinedHistory(own: History = [], other: History = []): string[] {
  return [...other.filter((id) => !own.includes(id)), ...own];
}

/** The name by which the class table knows the submissions for this assignment and its earlier versions. */
export const gradedNameOf = (assignment: Assignment): AssignmentName => ({
  ...nameOfAssignment(assignment),
  history: assignment.history,
});

/** All of an assignment that decides a grade, besides its salt. */
export type Graded = Pick<Assignment, 'exercises' | 'steps' | 'points' | 'earlier' | 'counts'>;

/** "unknown" means that some answer keys need a salt that is missing. */
export type Comparison = 'same' | 'different' | 'unknown';

/** Null if no known salt opens the task's keys. */
type KeyReader = (task: string) => Promise<AnswerKeys | null>;

/** Whether two versions give every submission the same points. */
export async function compareGrading(one: Graded, other: Graded, keysOf: KeyReader): Promise<Comparison> {
  if (!isSameJson(rulesOf(one), rulesOf(other))) return 'different';

  // With the same rules, both have the same tasks in this order.
  const otherTexts = textsOf(other);
  let comparison: Comparison = 'same';

  for (const [nth, text] of textsOf(one).entries()) {
    const pair = [text, otherTexts[nth]!] as const;
    if (fieldsIn(pair[0])['sealed'] === fieldsIn(pair[1])['sealed']) continue;

    const [keys, otherKeys] = await Promise.all(pair.map((task) => rightAnswersOf(task, keysOf)));
    if (!keys || !otherKeys) comparison = 'unknown';
    else if (!isSameJson(keys, otherKeys)) return 'different';
  }
  return comparison;
}

/** Every text in an assignment is a JSON object. */
const fieldsIn = (task: string) => JSON.parse(task) as Record<string, unknown>;

/** The teacher's own tasks in the order of their IDs, each followed by its earlier versions. */
function textsOf({ exercises, earlier = [] }: Graded): string[] {
  const own = exercises.flatMap((one) => ('text' in one ? { id: nameOf(one.text)!.id, text: one.text } : []));
  own.sort((one, other) => (one.id < other.id ? -1 : 1));

  return own.flatMap(({ id, text }) => {
    // A task that was removed and added again has an earlier version that grades nobody.
    const versions = earlier.filter(
      (one) => nameOf(one)?.id === id && rulesOfTask(one) !== rulesOfTask(text),
    );
    return [text, ...versions];
  });
}

/** Everything but the answer keys and the salt. */
function rulesOf(graded: Graded) {
  const ownSteps = (graded.steps ?? []).flatMap((step) => ('text' in step ? [readStepFile(step.text)] : []));
  const ids = idsOfTasks(graded).sort();

  return {
    points: ids.map((id) => [id, pointsOf(graded.points, id)]),
    tasks: textsOf(graded).map(rulesOfTask),
    steps: ownSteps.map((step) => stepVersionOf(step).version ?? '').sort(),
    counts: graded.counts ?? null,
  };
}

/** An answer names its question's ID and version, and its options' IDs. So better wording changes no grade. */
function rulesOfTask(task: string): string {
  const { asks, ...rest } = fieldsIn(task);
  // An earlier version in a file may be damaged.
  const questions = Array.isArray(asks) ? asks.filter(Boolean) : [];

  const unworded = JSON.stringify(questions, (key, value: unknown) => (key === 'says' ? undefined : value));
  return gradedPartsOf(JSON.stringify({ ...rest, asks: JSON.parse(unworded) as unknown }));
}

type Questions = { asks?: { id: string }[]; goal_position?: number };

/** The keys that `exercise/version.rs` leaves out of a version. */
const UNGRADED_KEYS = ['$schema', 'title', 'section', 'text', 'hints', 'sealed'];

export function gradedPartsOf(exercise: string): string {
  // Answers name their questions by ID, so the order changes no grade.
  const { asks = [], goal_position: _, ...rest } = JSON.parse(exercise) as Questions;
  const file = { ...rest, asks: Object.fromEntries(asks.map((question) => [question.id, question])) };

  const graded = Object.entries(file).filter(([key]) => !UNGRADED_KEYS.includes(key));
  return canonicalJson(Object.fromEntries(graded));
}

/** Leaves out reasons and notes. Null if the keys cannot be opened. */
async function rightAnswersOf(task: string, keysOf: KeyReader): Promise<object | null> {
  const keys = 'sealed' in fieldsIn(task) ? await keysOf(task) : { asks: [] };
  if (keys === null) return null;

  const answers = new Map<string, unknown>();
  for (const { id, choices = [], value, tolerance = 0 } of keys.asks) {
    if (choices.length > 0) answers.set(id, choices.toSorted());
    else if (value !== undefined) answers.set(id, { value, tolerance });
  }
  return Object.fromEntries(answers);
}

/** A task's own file is an edit of the assignment that has this task. */
export function withTask<One extends Graded>(assignment: One, id: string, text: string): One {
  const { exercises, steps } = assignment;
  const isStep = nameOfStep(text) !== null;
  return {
    ...assignment,
    exercises: exercises.map((one) => (!isStep && idOfExercise(one) === id ? { text } : one)),
    ...(steps && { steps: steps.map((one) => (isStep && idOfStep(one) === id ? { text } : one)) }),
  };
}

/** A task's file as an assignment of that one task. */
export const asAssignment = (text: string): Graded =>
  nameOfStep(text) ? { exercises: [], steps: [{ text }] } : { exercises: [{ text }] };
