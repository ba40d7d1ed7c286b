/**
 * Stores what a student types in reply to the questions in a teacher's own task.
 *
 * Such a task has one answer file, which holds both the typed answers (`TypedAnswers`) and the student's best run so far.
 * Each keystroke updates that file. The stored score counts only the run, so a better run can replace a worse one
 * while the typed answers stay.
 */
import { nameOf } from '../../share/assignment';
import { objectIn, readWork, writeWork } from '../../state/browser/saved-work';
import { wellFormed } from '../../ui/format';
import { draftIn } from './exercise-draft';
import { keyOfOwner } from './owner';
import { answerOf, storeIfBetter, updateRecord, type Answer } from './store';
import type { Answerable } from './task';

/** The answers that the student has given, by the question's ID. */
export type TypedAnswers = Readonly<Record<string, string>>;

/** A submitted file may have 200,000 bytes, and the run needs some of them. */
const MAX_BYTES = 150_000;

export function questionIdsOf({ exercise }: Answerable): string[] {
  const { asks } = exercise.startsWith('{') ? objectIn(exercise) : { asks: [] };
  return Array.isArray(asks) ? asks.map((question: { id?: string } | null) => question?.id ?? '') : [];
}

/** The number that students see beside a question. The goal has a number too. */
export function questionNumber({ exercise }: Answerable, nth: number): number {
  const { goal, goal_position } = objectIn(exercise);
  const followsGoal = goal !== undefined && typeof goal_position === 'number' && goal_position <= nth;
  return nth + (followsGoal ? 2 : 1);
}

export function givenIn(file: string | undefined): TypedAnswers {
  const answers = draftIn(file)?.answers ?? [];
  return Object.fromEntries(answers.map(({ question, answer }) => [question, answer]));
}

/** Puts these answers into the file. Skips any whose question the file lacks, as when the teacher has removed it. */
export function withGiven(file: string, given: TypedAnswers): string {
  const merged = { ...givenIn(file), ...given };
  const answers = Object.keys(givenIn(file)).map((question) => ({ question, answer: merged[question] }));
  return JSON.stringify({ ...objectIn(file), answers });
}

/** Empties the answers to all other questions. */
export function withOnlyGiven(file: string, ids: readonly string[]): string {
  const others = Object.keys(givenIn(file)).filter((id) => !ids.includes(id));
  return withGiven(file, Object.fromEntries(others.map((id) => [id, ''])));
}

/** Copies one question's answer from `latest` into a file of another version. If the question differs there, empties it. */
export function withGivenFrom(file: string, latest: string, id: string): string {
  const digestIn = (text: string): unknown =>
    questionDigestsIn(text)[draftIn(text)?.answers?.findIndex(({ question }) => question === id) ?? -1];
  return withGiven(file, { [id]: digestIn(file) === digestIn(latest) ? givenIn(latest)[id]! : '' });
}

/** A digest for each of the file's questions. It changes with the question's kind, options, unit or version. */
function questionDigestsIn(file: string): unknown[] {
  const { asked } = objectIn(file);
  return Array.isArray(asked) ? asked : [];
}

/** The IDs of the questions that the teacher has replaced with a new version since this file was written. */
export function replacedQuestions({ exercise }: Answerable, file: string | undefined): string[] {
  const { asks = [] } = objectIn(exercise) as { asks?: { id: string; version?: string }[] };
  const answered = new Map(Object.entries(objectIn(file)['versions'] ?? {}));
  return asks.filter(({ id, version }) => version !== answered.get(id)).map(({ id }) => id);
}

/** Gives each question its latest answer, which may be in another version of the task than the best run is. */
export function withLatestGiven(answer: Answer, others: readonly Answer[]): Answer {
  const currentDigests = questionDigestsIn(answer.text);
  const oldestFirst = [...others, answer].sort((one, other) => (one.at ?? 0) - (other.at ?? 0));

  const given: Record<string, string> = {};
  for (const { text } of oldestFirst) {
    const digests = questionDigestsIn(text);
    for (const [nth, typed] of (draftIn(text)?.answers ?? []).entries()) {
      const isSameQuestion = currentDigests.includes(digests[nth]);
      if (typed.answer.trim() && isSameQuestion) given[typed.question] = typed.answer;
    }
  }
  return { ...answer, text: withGiven(answer.text, given), at: oldestFirst.at(-1)!.at };
}

/**
 * Where texts that are too long are stored. A draft's key ends with a space and a name, which is empty here. The key
 * has the task's ID but not its version, so the texts survive the teacher's edits.
 */
const overlongKey = ({ owner, exercise }: Answerable) =>
  keyOfOwner(owner, `task-draft overlong-${nameOf(exercise)?.id} `);

/** Typed answers that are too long for the submission. They stay in the browser until the student shortens them. */
export function overlongOf(task: Answerable): TypedAnswers {
  const ids = questionIdsOf(task);
  if (ids.length === 0) return {};

  const stored = objectIn(readWork(overlongKey(task)));
  return Object.fromEntries(ids.flatMap((id) => (typeof stored[id] === 'string' ? [[id, stored[id]]] : [])));
}

/** Counts code points, as the grader does. */
export const lengthOf = (text: string): number => Array.from(text).length;

export interface Typed {
  id: string;
  text: string;
  maxLength: number;
  /** The file of a student who has done nothing. */
  blankFile: string;
}

/** Returns whether the text fits into the submission. */
export function storeGiven(task: Answerable, { id, text, maxLength, blankFile }: Typed): boolean {
  const before = answerOf(task) ?? { text: blankFile, score: 0 };
  const file = withGiven(before.text, { [id]: wellFormed(text) });
  const bytes = new TextEncoder().encode(JSON.stringify(givenIn(file))).length;
  const fits = lengthOf(text) <= maxLength && bytes <= MAX_BYTES;

  if (fits) updateRecord(task, { answer: { ...before, text: file, at: Date.now() } });

  const overlong = JSON.stringify({ ...overlongOf(task), [id]: fits ? undefined : text });
  writeWork(overlongKey(task), overlong === '{}' ? null : overlong);
  return fits;
}

/** Keeps the stored answers, which the student may have changed while the run was being judged. */
export function storeRunIfBetter(task: Answerable, run: Answer): void {
  storeIfBetter(task, { ...run, text: withGiven(run.text, givenIn(answerOf(task)?.text)) });
}
