/** What a typed name means, and how a student leaves a shared computer. */
import { batch, signal } from '@preact/signals';
import { programs } from '../../panels/programs';
import { randomId } from '../../share/assignment-id';
import { course } from '../../site/assignment';
import { objectIn, readWork, workKeys, writeWork } from '../../state/browser/saved-work';
import {
  allStudents,
  FIRST_STUDENT,
  nameOfStudent,
  prefixOfStudent,
  renameStudent,
  student,
  switchStudent,
  studentName,
} from '../../state/learner/student';
import { answerIn, nameIn } from './store';
import { isSameTag } from './task';

/** A new name that waits for the student to say what it means. */
export const pendingName = signal<string | null>(null);

/** Asks whether the work without a name in this browser is by the student who made the dropped file. */
export const unnamedWorkQuestion = signal<{ name: string; reply(isSame: boolean): Promise<void> } | null>(
  null,
);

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
  return course.peek() !== null || hasRecords();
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
  const name = studentName.peek();
  if (!(await (await programs())?.removeCodeOf(id))) return false;

  const isLast = allStudents().every((other) => other === id);

  function isOwn(key: string): boolean {
    if (SHARED_PROGRESS_KEY.test(key)) return isLast;
    return key.startsWith(prefixOfStudent(id)) || LAST_CHECK_KEY.test(key) || isOriginalKeyOf(key, id, name);
  }

  batch(() => {
    for (const key of workKeys().filter(isOwn)) writeWork(key, null);
    if (student.peek() === id) switchStudent(randomId());
  });
  return true;
}

/** The results of the last test run and search quote the program. Whoever ran them can run them again. */
const LAST_CHECK_KEY = /^raft-playground\.(program-results|known-bugs)$/;

/** What was read and practiced in this browser. It is never graded, and all students share it. */
const SHARED_PROGRESS_KEY =
  /^raft-playground\.((essay|earlier-marks|practice|replica|last-activity)$|what-if-answered )/;

const PROGRESS_KEY = /^raft-playground\.(tag$|lessons$|steps-solved$|step-passed |task-\w+ step )/;

/** Ends with a name, if the task depends on one. */
const TASK_KEY =
  /^raft-playground\.(?:task-answer|task-draft|answer) (?:exercise \w+|\w* (?:puzzles|replica)-\S+|\w* \{.*\}|\S+) (.*)$/s;

/** Under earlier releases, several people may have written to these keys. The answers of the others stay. */
function isOriginalKeyOf(key: string, id: string, name: string): boolean {
  if (PROGRESS_KEY.test(key)) return id === FIRST_STUDENT;

  const nameInKey = TASK_KEY.exec(key)?.[1];
  if (nameInKey === undefined) return false;
  if (nameInKey !== '') return isSameTag(nameInKey, name);

  // The first student's submissions contain this answer, whoever gave it.
  if (id !== FIRST_STUDENT) return false;
  const stored = objectIn(readWork(key));
  const author = nameIn(answerIn(stored['answer'] ?? stored));
  return author === '' || isSameTag(author, name);
}
