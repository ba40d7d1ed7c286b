/**
 * Stores the answer that goes into a student's submission for each task, and decides when a new answer replaces it.
 *
 * Each task has a record in the browser's storage, which belongs to an owner: one student in one assignment. Releases
 * up to 1.1 had no owners. What they stored is the task's original record, and an owner may start from a copy of it.
 */
import { askForPersistence } from '../../state/browser/persistence';
import { objectIn, readWork, writeWork } from '../../state/browser/saved-work';
import { isSameJson } from './same-json';
import { answerKey, draftKey, isSameTypedName, legacyKey, needsName, type Task } from './task';
import { isDerived } from '../../share/assignment-id';
import { assignmentOf, isHeir, ORIGINAL_OWNER } from './owner';
import { studentNameIn } from './student-name';

export interface Answer {
  /** The text of the answer's file. */
  text: string;
  /** From 0 to 1, counting only what students may see. It is always written together with its text. */
  score: number;
  /** Set if the page noticed this solution before the student pressed Check. */
  unchecked?: true;
  /** When it was given, in ms since 1970 by the student's clock. No verdict depends on it. */
  at?: number | undefined;
  /** For a set of puzzles: when each one was answered. */
  dates?: (number | null)[] | undefined;
}

export interface TaskRecord {
  answer: Answer | null;
  /** The best answer that the student has chosen to replace. */
  previous: Answer | null;
  /** What was last copied from an earlier release's key. It shows whether that key has changed since. */
  migrated: string | null;
  /** The best answer to another version of the task that does not count for this one. */
  outdated: Answer | null;
  /** Digests of the answers to other versions that have been replayed for this one. */
  replayed: string[];
}

export function dateIn(stored: unknown): number | undefined {
  return typeof stored === 'number' && !Number.isNaN(new Date(stored).getTime()) ? stored : undefined;
}

export function datesIn(stored: unknown): Answer['dates'] {
  return Array.isArray(stored) ? stored.map((date) => dateIn(date) ?? null) : undefined;
}

/** Null if the stored value is damaged. */
export function answerIn(stored: unknown): Answer | null {
  const { text, score, unchecked, at, dates } = (stored ?? {}) as Record<string, unknown>;
  if (typeof text !== 'string') return null;

  const file = objectIn(text);
  if (!('hand_in' in file || 'raft_playground_code' in file)) return null;
  return {
    text,
    score: typeof score === 'number' ? score : 0,
    ...(unchecked === true && { unchecked }),
    at: dateIn(at),
    dates: datesIn(dates),
  };
}

/** The name under which an answer was given. */
export const nameIn = (answer: Answer | null): string => studentNameIn(answer?.text)?.trim() ?? '';

/** The task with the owner of its original record. Null if this task's owner may not start from that record. */
export function originalOf<Kind extends Task>(task: Kind): Kind | null {
  const original = { ...task, owner: ORIGINAL_OWNER };
  if (isHeir(task.owner)) return original;
  if (task.kind === 'code' || !task.studentName || !isDerived(assignmentOf(task.owner))) return null;

  // Several people may have shared the original records, so the name decides. If the task depends on a name, its key
  // already contains the name. Otherwise, compare the name in the answer.
  return needsName(task) || isSameTypedName(nameIn(answerOf(original)), task.studentName) ? original : null;
}

/** The record's fields, not yet validated. Until a record is first stored, they come from the original record. */
function fieldsOf(task: Task): Record<string, unknown> {
  const stored = readWork(answerKey(task));
  const original = stored === null ? originalOf(task) : null;
  if (original === null) return objectIn(stored);

  const fields = fieldsOf(original);
  if (task.kind === 'code') return fields;

  const answer = answerOf(original);
  return answer ? { ...fields, answer, migrated: JSON.stringify(answer) } : {};
}

export function readDraft(task: Task, read = readWork): string | null {
  const stored = read(draftKey(task));
  // Never fall back to the original draft of a prediction. With the same run in two records, a student could watch
  // how it ends in one, and then answer in the other.
  if (stored !== null || task.kind === 'predict') return stored;

  const original = originalOf(task);
  return original && read(draftKey(original));
}

export const dateOfDraft = (task: Task): number | undefined => dateIn(objectIn(readDraft(task))['at']);

export function recordOf(task: Task): TaskRecord {
  const { answer, previous, migrated, outdated, replayed } = fieldsOf(task);
  return {
    answer: answerIn(answer),
    previous: answerIn(previous),
    migrated: typeof migrated === 'string' ? migrated : null,
    outdated: answerIn(outdated),
    replayed: Array.isArray(replayed) ? replayed.map(String) : [],
  };
}

/** Keeps the record's other fields, including those of later releases. */
export function updateRecord(task: Task, change: Partial<TaskRecord>): void {
  const key = answerKey(task);
  const before = readWork(key);
  const after = JSON.stringify({ ...fieldsOf(task), ...change });
  if (after === before) return;

  writeWork(key, after);
  askForPersistence();
}

/** The answer that goes into the submission. An answer from release 1.0 counts even before `migrate` has copied it. */
export function answerOf(task: Task): Answer | null {
  const { answer } = recordOf(task);
  if (answer !== null || task.kind === 'code' || task.owner !== ORIGINAL_OWNER) return answer;
  return answerIn(objectIn(readWork(legacyKey(task))));
}

/** An answer that no longer counts since the teacher edited the task. Null once a new answer scores as much. */
export function outdatedAnswerOf(task: Task): Answer | null {
  const { answer, outdated } = recordOf(task);
  if (answer && outdated && answer.score >= outdated.score) return null;
  return outdated;
}

export const isWorse = (task: Task, answer: Answer): boolean => answer.score < (answerOf(task)?.score ?? 0);

/** For an answer that the student has only tried. Returns whether it was stored. */
export function storeIfBetter(task: Task, answer: Answer): boolean {
  const before = answerOf(task);
  const isBetter = before === null || answer.score > before.score;
  if (isBetter) updateRecord(task, { answer });
  return isBetter;
}

export function storeUnchecked(task: Task, answer: Answer): void {
  storeIfBetter(task, { ...answer, unchecked: true });
}

/**
 * For an answer that the student has checked. It also replaces an unchecked answer with the same score, because
 * settings that the student only tried on the way may do worse on the teacher's secret seeds.
 */
export function storeChecked(task: Task, answer: Answer): void {
  if (answerOf(task)?.unchecked) storeUnlessWorse(task, answer);
  else storeIfBetter(task, answer);
}

/** For a task whose latest answer counts, except that an experiment never replaces a solution. */
export function storeUnlessWorse(task: Task, answer: Answer): void {
  if (!isWorse(task, answer)) updateRecord(task, { answer });
}

/** For an answer that the student has chosen, even a worse one. The caller must ask the student first in that case. */
export function replaceAnswer(task: Task, answer: Answer): void {
  const replaced = answerOf(task);
  const { previous } = recordOf(task);

  // Keep the best replaced answer, so that the student can restore it. After scores of 1, 0.5 and 0, that is the first.
  const isWorthKeeping = mayEarnMore(replaced, answer) && (replaced?.score ?? 0) >= (previous?.score ?? 0);
  updateRecord(task, { answer, previous: isWorthKeeping ? replaced : previous });
}

/**
 * Whether `one` may earn more points than `other`. A score counts only what students may see, so two answers with the
 * same score may still earn different points if they name different rules or have different settings.
 */
function mayEarnMore(one: Answer | null, other: Answer | null): boolean {
  if (one === null || other === null) return false;
  if (one.score !== other.score) return one.score > other.score;
  return ['rule', 'settings'].some((key) => !isSameJson(objectIn(one.text)[key], objectIn(other.text)[key]));
}

export function canRestore(task: Task): boolean {
  const { answer, previous } = recordOf(task);
  return mayEarnMore(previous, answer);
}

export function restorePrevious(task: Task): void {
  const { answer, previous } = recordOf(task);
  if (canRestore(task)) updateRecord(task, { answer: previous, previous: answer });
}
