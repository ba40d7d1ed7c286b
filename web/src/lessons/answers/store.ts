/** The answer that each task contributes to the submission, and the rules for replacing it. */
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
  /** Set if the page noticed this solution by itself. */
  unchecked?: true;
  /** When it was given, in ms since 1970 by the student's clock. No verdict depends on it. */
  at?: number | undefined;
  /** The same for each puzzle of a set. */
  dates?: (number | null)[] | undefined;
}

export interface TaskRecord {
  answer: Answer | null;
  /** The best answer that the student has chosen to replace. */
  previous: Answer | null;
  /** The value of the earlier releases' key when it was last copied. */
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

/** The same task where earlier releases stored it, if that work may be this owner's. */
export function originalOf<Kind extends Task>(task: Kind): Kind | null {
  const original = { ...task, owner: ORIGINAL_OWNER };
  if (isHeir(task.owner)) return original;
  if (task.kind === 'code' || !task.studentName || !isDerived(assignmentOf(task.owner))) return null;

  // Several people may have used that release here.
  return needsName(task) || isSameTypedName(nameIn(answerOf(original)), task.studentName) ? original : null;
}

/** A record starts as a copy of the original one, and is stored with its first change. */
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
  // Two records with the same open prediction would let a student watch its run in one, and answer in the other.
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

/** An earlier release's answer counts even before `migrate` has copied it. */
export function answerOf(task: Task): Answer | null {
  const { answer } = recordOf(task);
  if (answer !== null || task.kind === 'code' || task.owner !== ORIGINAL_OWNER) return answer;
  return answerIn(objectIn(readWork(legacyKey(task))));
}

/** An answer that the teacher's edit has voided. It stays in the submission until the student has done as well again. */
export function outdatedAnswerOf(task: Task): Answer | null {
  const { answer, outdated } = recordOf(task);
  return answer && outdated && answer.score >= outdated.score ? null : outdated;
}

export const isWorse = (task: Task, answer: Answer): boolean => answer.score < (answerOf(task)?.score ?? 0);

/** For an answer that the student has only tried. Returns whether it was taken. */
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
