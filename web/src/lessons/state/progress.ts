/**
 * The student's progress in lessons and exercises, as one stored object with a list of step numbers under each name.
 * A lesson has its finished steps under its ID, and its wrongly answered steps under "missed ID". A solved exercise
 * has the list `[0]` under its `solvedKey`.
 */
import { computed, untracked } from '@preact/signals';
import type { ExerciseKind, ForWhom } from '../../engine/protocol/exercise-protocol';
import { objectIn, readWork, writeWork } from '../../state/browser/saved-work';
import { storeAchievement } from '../../state/learner/progress';
import { digest } from '../../share/digest';
import { learnerKey, student } from '../../state/learner/student';
import { studentOf, type Owner } from '../answers/owner';

const keyOf = (id: string) => learnerKey('lessons', id);

/** Indices of the finished steps, by lesson. */
export type Progress = Readonly<Record<string, readonly number[]>>;

export const progress = computed(() => read(student.value));

export const doneIn = (lesson: string): readonly number[] => progress.value[lesson] ?? [];

export function finish(lesson: string, step: number): void {
  const done = untracked(() => read(student.value))[lesson] ?? [];
  if (!done.includes(step)) set(lesson, [...done, step]);
}

/** The steps whose question got a wrong answer. */
export const missedIn = (lesson: string): readonly number[] => doneIn(`missed ${lesson}`);

export const markMissed = (lesson: string, step: number): void => finish(`missed ${lesson}`, step);

export function startOver(lesson: string): void {
  if (missedIn(lesson).length > 0) set(`missed ${lesson}`, []);
  set(lesson, []);
}

/** An exercise from an assignment or the page, with its student and kind. */
export interface Solvable extends ForWhom {
  kind: ExerciseKind | 'what-if' | 'puzzles';
  owner?: Owner;
}

export const isSolved = (exercise: Solvable): boolean =>
  [solvedKey(exercise), legacySolvedKey(exercise)].some((name) => doneIn(name).length > 0);

/** If the storage is full, this mark needs no warning: the answer has its own, and a submission restores the mark. */
export function solve(exercise: Solvable): void {
  const id = exercise.owner ? studentOf(exercise.owner) : student.peek();
  const name = solvedKey(exercise);
  if (untracked(() => read(id))[name]?.length) return;

  writeWork(keyOf(id), storedWith(name, [0], id), { asksBeforeClosing: false });
}

/**
 * The storage key of a solved exercise, stable for as long as its submission stays valid. The id is not enough:
 * another exercise may share it, and some exercises get other runs under another assignment key.
 */
export function solvedKey({ exercise, kind, key = '' }: Solvable): string {
  const runs = kind === 'predict' || kind === 'bug' ? key : '';
  if (exercise.startsWith('{')) return `exercise ${digest(runs + judgedOf(exercise))}`;
  return runs === '' ? exercise : `exercise ${digest(runs + exercise)}`;
}

/** Fields that do not affect judging. Must match `exercise/version.rs`. */
const UNJUDGED_FIELDS = ['$schema', 'title', 'section', 'text', 'hints', 'sealed'];

function judgedOf(exercise: string): string {
  const parts = Object.entries(JSON.parse(exercise) as object);
  return JSON.stringify(parts.filter(([key]) => !UNJUDGED_FIELDS.includes(key)));
}

/** The storage key used by earlier versions: a hash of the whole text and the assignment key. */
const legacySolvedKey = ({ exercise, key = '' }: ForWhom): string => `exercise ${digest(key + exercise)}`;

/** Leaves alone what other tabs and later versions have stored. */
function storedWith(lesson: string, steps: readonly number[], id: string): string {
  return JSON.stringify({ ...untracked(() => readStored(id)), [lesson]: steps });
}

function set(lesson: string, steps: readonly number[]): void {
  storeAchievement(keyOf(student.peek()), storedWith(lesson, steps, student.peek()));
}

function read(id: string): Progress {
  const lists = Object.entries(readStored(id)).filter((entry): entry is [string, number[]] =>
    isListOfNumbers(entry[1]),
  );
  return Object.fromEntries(lists);
}

function readStored(id: string): object {
  return objectIn(readWork(keyOf(id)));
}

function isListOfNumbers(value: unknown): value is number[] {
  return Array.isArray(value) && value.every((one) => Number.isInteger(one));
}
