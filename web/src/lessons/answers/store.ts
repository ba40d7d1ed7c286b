/** The answer that each task contributes to the submission, and the rules for replacing it. */
import { objectIn, readWork, writeWork } from '../../state/saved-work';
import { isSameJson } from './same-json';
import { answerKey, legacyKey, type Task } from './task';

export interface Answer {
  /** The text of the answer's file. */
  text: string;
  /** From 0 to 1, counting only what students may see. It is always written together with its text. */
  score: number;
  /** Set if the page noticed this solution by itself. */
  unchecked?: true;
}

export interface TaskRecord {
  answer: Answer | null;
  /** The best answer that the student has chosen to replace. */
  previous: Answer | null;
  /** The value of the earlier releases' key when it was last copied. */
  migrated: string | null;
}

/** Null if the stored value is damaged. */
export function answerIn(stored: unknown): Answer | null {
  const { text, score, unchecked } = (stored ?? {}) as Record<string, unknown>;
  if (typeof text !== 'string') return null;

  const file = objectIn(text);
  if (!('hand_in' in file || 'raft_playground_code' in file)) return null;
  return { text, score: typeof score === 'number' ? score : 0, ...(unchecked === true && { unchecked }) };
}

export function recordOf(task: Task): TaskRecord {
  const { answer, previous, migrated } = objectIn(readWork(answerKey(task)));
  return {
    answer: answerIn(answer),
    previous: answerIn(previous),
    migrated: typeof migrated === 'string' ? migrated : null,
  };
}

/** Keeps the record's other fields, including those of later releases. */
export function updateRecord(task: Task, change: Partial<TaskRecord>): void {
  const key = answerKey(task);
  const before = readWork(key);
  const after = JSON.stringify({ ...objectIn(before), ...change });
  if (after !== before) writeWork(key, after);
}

/** An earlier release's answer counts even before `migrate` has copied it. */
export function answerOf(task: Task): Answer | null {
  const { answer } = recordOf(task);
  if (answer !== null || task.kind === 'code') return answer;
  return answerIn(objectIn(readWork(legacyKey(task))));
}

export const isWorse = (task: Task, answer: Answer): boolean => answer.score < (answerOf(task)?.score ?? 0);

/** For an answer that the student has only tried, or loaded from a file. Returns whether it was taken. */
export function storeIfBetter(task: Task, answer: Answer): boolean {
  const before = answerOf(task);
  const isBetter = before === null || answer.score > before.score;
  if (isBetter) updateRecord(task, { answer });
  return isBetter;
}

export function storeUnchecked(task: Task, answer: Answer): void {
  storeIfBetter(task, { ...answer, unchecked: true });
}

/** Settings that the student only passed through may do worse on secret seeds than those that they check. */
export function storeChecked(task: Task, answer: Answer): void {
  if (answerOf(task)?.unchecked) storeUnlessWorse(task, answer);
  else storeIfBetter(task, answer);
}

/** For a task whose latest answer counts, except that an experiment never replaces a solution. */
export function storeUnlessWorse(task: Task, answer: Answer): void {
  if (!isWorse(task, answer)) updateRecord(task, { answer });
}

/** For an answer that the student has chosen. Ask first if it is worse. */
export function replaceAnswer(task: Task, answer: Answer): void {
  const replaced = answerOf(task);
  const { previous } = recordOf(task);

  // A second replacement must not push a solution out of reach.
  const isWorthKeeping = mayBeat(replaced, answer) && (replaced?.score ?? 0) >= (previous?.score ?? 0);
  updateRecord(task, { answer, previous: isWorthKeeping ? replaced : previous });
}

/** With equal scores, the teacher's grader may still tell two rules or two settings apart. */
function mayBeat(one: Answer | null, other: Answer | null): boolean {
  if (one === null || other === null) return false;
  if (one.score !== other.score) return one.score > other.score;
  return ['rule', 'settings'].some((key) => !isSameJson(objectIn(one.text)[key], objectIn(other.text)[key]));
}

export function canRestore(task: Task): boolean {
  const { answer, previous } = recordOf(task);
  return mayBeat(previous, answer);
}

export function restorePrevious(task: Task): void {
  const { answer, previous } = recordOf(task);
  if (canRestore(task)) updateRecord(task, { answer: previous, previous: answer });
}
