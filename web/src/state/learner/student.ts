/** The people who work in this browser. This keeps their work apart, but it is no login: anyone can be any of them. */
import { computed } from '@preact/signals';
import { readWork, workKeys, writeWork } from '../browser/saved-work';

export const SITE = 'raft-playground.';
const CURRENT_KEY = `${SITE}current-student`;

/** Releases up to 1.1 knew only one student, who keeps their keys. */
export const FIRST_STUDENT = 'first';

/** A student's ID and an assignment's identity, which is empty for work outside assignments. */
export type Owner = `${string}/${string}`;

/** An ID, so that correcting a name moves no work. */
export const student = computed(() => readWork(CURRENT_KEY) ?? FIRST_STUDENT);

export const prefixOfStudent = (id: string): string => `${SITE}student ${id} `;

export function studentKey(name: string, id = student.value): string {
  return (id === FIRST_STUDENT ? SITE : prefixOfStudent(id)) + name;
}

export const nameOfStudent = (id: string): string => readWork(studentKey('tag', id)) ?? '';

/** The name on the student's submissions. */
export const studentName = computed(() => nameOfStudent(student.value));

export function renameStudent(name: string, id = student.peek()): void {
  writeWork(studentKey('tag', id), name || null, { asksBeforeClosing: false });
}

/** Names the student who has the progress keys without a prefix. Up to release 1.11, everyone shared those. */
const PROGRESS_HEIR_KEY = `${SITE}progress-heir`;

const progressHeir = (): string => readWork(PROGRESS_HEIR_KEY) ?? student.value;

/** Where a student's progress on the learning path is stored. Nothing has to move, so a full storage loses none. */
export function progressKey(name: string, id = student.value): string {
  return (id === progressHeir() ? SITE : prefixOfStudent(id)) + name;
}

const LEARNED = /^((essay|closing-puzzles|practice|repaired-logs|replica)$|what-if-answered )/;

/** Whether `progressKey` is the key for this name. */
export const isProgressName = (name: string): boolean =>
  LEARNED.test(name) || /^(chapter-marks|earlier-marks|last-activity)$/.test(name);

/** Whether the student has read or answered anything on the path. */
export function hasLearnedAnything(id = student.value): boolean {
  const prefix = progressKey('', id);
  return workKeys().some((key) => key.startsWith(prefix) && LEARNED.test(key.slice(prefix.length)));
}

export function switchStudent(id: string): void {
  writeWork(PROGRESS_HEIR_KEY, progressHeir(), { asksBeforeClosing: false });
  writeWork(CURRENT_KEY, id, { asksBeforeClosing: false });
}

/** Set for each assignment in a student's list. */
export const listedKey = (identity: string, id = student.value): string =>
  `${prefixOfStudent(id)}listed ${identity}`;

/** Programs are in IndexedDB. Without this key, a later student who has no name could not return to theirs. */
export function markHasPrograms(id: string): void {
  if (id !== FIRST_STUDENT) writeWork(studentKey('has-programs', id), 'yes', { asksBeforeClosing: false });
}

/** Everyone who has a name or some work. A list of assignments or a profile's ID alone is no work. */
export function allStudents(): string[] {
  const ids = workKeys().flatMap(
    (key) => /^raft-playground\.student (\w+) (?!listed |profile-id$)/.exec(key)?.[1] ?? [],
  );
  if (nameOfStudent(FIRST_STUDENT) !== '') ids.push(FIRST_STUDENT);
  if (hasLearnedAnything(progressHeir())) ids.push(progressHeir());
  return [...new Set(ids)];
}
