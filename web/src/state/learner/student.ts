/**
 * The students who work in this browser, and the storage keys that keep their work apart. This is no login: anyone can
 * switch to any student.
 *
 * A student's key has her ID as a prefix, as in "raft-playground.student 1a2b essay". Earlier releases wrote keys
 * without one, such as "raft-playground.essay". One student, the key's heir, goes on using such a key.
 */
import { computed } from '@preact/signals';
import { readWork, workKeys, writeWork } from '../browser/saved-work';
import { rowOf, type LearnerKey, type LearnerName, type LearnerRow } from '../browser/stored-keys';

const SITE = 'raft-playground.';
const CURRENT_KEY = `${SITE}current-student`;

/** Releases up to 1.1 knew only one student, who keeps their keys. */
export const FIRST_STUDENT = 'first';

/** A student's ID and an assignment's identity, which is empty for work outside assignments. */
export type Owner = `${string}/${string}`;

/** The current student's ID. Work is stored by ID and not by name, so that correcting a name moves no work. */
export const student = computed(() => readWork(CURRENT_KEY) ?? FIRST_STUDENT);

/** Names the student who has the progress keys without a prefix. Up to release 1.11, everyone shared those. */
const PROGRESS_HEIR_KEY = `${SITE}progress-heir`;

const progressHeir = (): string => readWork(PROGRESS_HEIR_KEY) ?? student.value;

/** The student who uses this row's key without a prefix, if any. It is never moved, because the storage may be full. */
function heirOf({ home }: LearnerRow): string | null {
  if (home === 'heir') return progressHeir();
  return home === 'first' ? FIRST_STUDENT : null;
}

/** The key under which a student stores `name`, in an assignment or outside of any. */
export function learnerKey(name: LearnerName, id = student.value, assignment = ''): LearnerKey {
  if (assignment !== '') return `${SITE}student ${id} in ${assignment} ${name}` as LearnerKey;

  const isHeir = heirOf(rowOf(name) as LearnerRow) === id;
  return (isHeir ? SITE + name : `${SITE}student ${id} ${name}`) as LearnerKey;
}

/** A learner's key without the part that says whose it is. A progress file names each of its texts by a slot. */
export interface Slot {
  name: LearnerName;
  assignment: string;
  row: LearnerRow;
}

/** Reads a text such as "essay" or "in week-4 task-answer …". Null unless it names something of a learner's. */
export function slotOf(text: string): Slot | null {
  const [, assignment = '', name = ''] = /^(?:in ([a-z0-9-]+) )?(.*)$/s.exec(text)!;
  const row = rowOf(name);
  return row?.of === 'learner' ? { name: name as LearnerName, assignment, row } : null;
}

export const textOfSlot = ({ name, assignment }: Slot): string =>
  assignment === '' ? name : `in ${assignment} ${name}`;

/** The reverse of `learnerKey`. `id` is null if the key does not say whose it is. */
export function readLearnerKey(key: string): (Slot & { key: LearnerKey; id: string | null }) | null {
  const [, id, rest = ''] = /^raft-playground\.(?:student (\w+) )?(.*)$/s.exec(key) ?? [];
  const slot = slotOf(rest);
  return slot && { ...slot, key: key as LearnerKey, id: id ?? heirOf(slot.row) };
}

export const nameOfStudent = (id: string): string => readWork(learnerKey('tag', id)) ?? '';

/** The name on the student's submissions. */
export const studentName = computed(() => nameOfStudent(student.value));

/** Until somebody has a name, the page need not say whose work it shows. */
export const hasNamedStudent = computed(() => workKeys().some((key) => readLearnerKey(key)?.name === 'tag'));

export function renameStudent(name: string, id = student.peek()): void {
  writeWork(learnerKey('tag', id), name || null, { asksBeforeClosing: false });
}

export function switchStudent(id: string): void {
  // By default, the heir is the current student. So store the heir first, or the next student would get her progress.
  writeWork(PROGRESS_HEIR_KEY, progressHeir(), { asksBeforeClosing: false });
  writeWork(CURRENT_KEY, id, { asksBeforeClosing: false });
}

/** Calls `forget` when another student takes over, so that a module can drop the work that it holds in memory. */
export function onAnotherStudent(forget: () => void): void {
  let last = student.peek();
  student.subscribe((id) => {
    if (id !== last) forget();
    last = id;
  });
}

/** Set for each assignment in a student's list. */
export const listedKey = (identity: string, id = student.value): LearnerKey =>
  learnerKey(`listed ${identity}`, id);

/** Programs are in IndexedDB. Without this key, a student who has no name could not return to theirs. */
export function markHasPrograms(id: string): void {
  writeWork(learnerKey('has-programs', id), 'yes', { asksBeforeClosing: false });
}
