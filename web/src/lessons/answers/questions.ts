/**
 * The answers to a teacher's own questions. Each keystroke goes straight into the task's stored answer, beside the best
 * run so far. That answer's score is the run's alone, so a better run can replace a worse one without touching the rest.
 */
import { nameOf } from '../../share/assignment';
import { objectIn, readWork, writeWork } from '../../state/browser/saved-work';
import { wellFormed } from '../../ui/format';
import { draftIn } from './exercise-draft';
import { keyOfOwner } from './owner';
import { answerOf, storeIfBetter, updateRecord, type Answer } from './store';
import type { Answerable } from './task';

/** By the question's ID. */
export type Given = Readonly<Record<string, string>>;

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

export function givenIn(file: string | undefined): Given {
  const answers = draftIn(file)?.answers ?? [];
  return Object.fromEntries(answers.map(({ question, answer }) => [question, answer]));
}

/** A file lists all of its questions. `given` may have others, from before the teacher removed them. */
export function withGiven(file: string, given: Given): string {
  const merged = { ...givenIn(file), ...given };
  const answers = Object.keys(givenIn(file)).map((question) => ({ question, answer: merged[question] }));
  return JSON.stringify({ ...objectIn(file), answers });
}

/** A file's `asked` has a digest for each question, which changes with its kind, its options, its unit or its version. */
function versionsIn(file: string): unknown[] {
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
  const wanted = versionsIn(answer.text);
  const oldestFirst = [...others, answer].sort((one, other) => (one.at ?? 0) - (other.at ?? 0));

  const given: Record<string, string> = {};
  for (const { text } of oldestFirst) {
    const versions = versionsIn(text);
    for (const [nth, typed] of (draftIn(text)?.answers ?? []).entries()) {
      if (typed.answer.trim() && wanted.includes(versions[nth])) given[typed.question] = typed.answer;
    }
  }
  return { ...answer, text: withGiven(answer.text, given), at: oldestFirst.at(-1)!.at };
}

/** Like a draft's key, it ends in an empty name. It has no version, so the text outlasts the teacher's edits. */
const overlongKey = ({ owner, exercise }: Answerable) =>
  keyOfOwner(owner, `task-draft overlong-${nameOf(exercise)?.id} `);

/** Texts that are past the limit. They stay in the browser until the student has shortened them. */
export function overlongOf(task: Answerable): Given {
  const ids = questionIdsOf(task);
  if (ids.length === 0) return {};

  const stored = objectIn(readWork(overlongKey(task)));
  return Object.fromEntries(ids.flatMap((id) => (typeof stored[id] === 'string' ? [[id, stored[id]]] : [])));
}

/** Counts code points, as the grader does. */
export const lengthOf = (text: string): number => Array.from(text).length;

interface Typed {
  id: string;
  text: string;
  maxLength: number;
  /** The file of a student who has done nothing. */
  blankFile: string;
}

export function storeGiven(task: Answerable, { id, text, maxLength, blankFile }: Typed): void {
  const before = answerOf(task) ?? { text: blankFile, score: 0 };
  const file = withGiven(before.text, { [id]: wellFormed(text) });
  const bytes = new TextEncoder().encode(JSON.stringify(givenIn(file))).length;
  const fits = lengthOf(text) <= maxLength && bytes <= MAX_BYTES;

  if (fits) updateRecord(task, { answer: { ...before, text: file, at: Date.now() } });

  const overlong = JSON.stringify({ ...overlongOf(task), [id]: fits ? undefined : text });
  writeWork(overlongKey(task), overlong === '{}' ? null : overlong);
}

/** Keeps the stored answers, which the student may have changed while the run was being judged. */
export function storeRunIfBetter(task: Answerable, run: Answer): void {
  storeIfBetter(task, { ...run, text: withGiven(run.text, givenIn(answerOf(task)?.text)) });
}
