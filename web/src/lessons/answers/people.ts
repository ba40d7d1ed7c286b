/** What a typed name means, and how a student leaves a shared computer. */
import { batch, signal } from '@preact/signals';
import { programs } from '../../panels/programs';
import { randomId } from '../../share/assignment-id';
import { course } from '../../site/assignment';
import { workKeys, writeWork } from '../../state/browser/saved-work';
import {
  allStudents,
  hasLearnedAnything,
  nameOfStudent,
  prefixOfStudent,
  renameStudent,
  student,
  switchStudent,
  studentName,
} from '../../state/learner/student';
import { storedKeysOf } from './stored-work';
import { isSameTag } from './task';

/** A new name that waits for the student to say what it means. */
export const pendingName = signal<string | null>(null);

interface UnnamedWorkQuestion {
  name: string;
  /** Set if the file's work has no name. Otherwise, it is the work in this browser. */
  isOfFile?: boolean;
  reply(isSame: boolean): Promise<void>;
}

/** Asks whether some work without a name is by this student. A dropped file raises the question. */
export const unnamedWorkQuestion = signal<UnnamedWorkQuestion | null>(null);

student.subscribe(() => {
  pendingName.value = null;
  unnamedWorkQuestion.value = null;
});

export function studentNamed(name: string): string | undefined {
  if (name === '') return undefined;
  return [student.peek(), ...allStudents()].find((id) => isSameTag(nameOfStudent(id), name));
}

/** Whether this may be someone else, who must not get the current student's work. */
export function mayBeAnotherPerson(name: string): boolean {
  if (studentName.peek().trim() === '' || studentNamed(name) !== undefined) return false;
  return course.peek() !== null || hasRecords() || hasLearnedAnything();
}

/** Whether the current student has begun any assignment. */
export function hasRecords(): boolean {
  const records = `${prefixOfStudent(student.peek())}in `;
  return workKeys().some((key) => key.startsWith(records));
}

export function enterName(name: string): void {
  if (mayBeAnotherPerson(name)) pendingName.value = name;
  else acceptName(name);
}

/** Continues as the student with this name. If there is none, the current student gets it. */
export function acceptName(name: string): void {
  continueAs(studentNamed(name) ?? student.peek(), name);
}

export function addStudent(name: string): void {
  continueAs(studentNamed(name) ?? randomId(), name);
}

export function continueAs(id: string, name = nameOfStudent(id)): void {
  batch(() => {
    renameStudent(name, id);
    if (id !== student.peek()) switchStudent(id);
    pendingName.value = null;
  });
}

/** Deletes the student's name, answers, drafts, programs and progress. False if some code is left. */
export async function removeStudent(): Promise<boolean> {
  const id = student.peek();
  if (!(await (await programs())?.removeCodeOf(id))) return false;

  const keys = [...storedKeysOf(id), ...workKeys().filter((key) => LAST_CHECK_KEY.test(key))];
  batch(() => {
    for (const key of keys) writeWork(key, null);
    if (student.peek() === id) switchStudent(randomId());
  });
  return true;
}

/** The results of the last test run and search quote the program. Whoever ran them can run them again. */
const LAST_CHECK_KEY = /^raft-playground\.(program-results|known-bugs)$/;
