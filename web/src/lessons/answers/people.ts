/** What a typed name means, and how a student leaves a shared computer. */
import { batch, signal } from '@preact/signals';
import { programs } from '../../panels/programs';
import { randomId } from '../../share/assignment-id';
import { writeWork } from '../../state/browser/saved-work';
import { writeStorage } from '../../state/browser/storage';
import { ROWS, type LearnerName, type LearnerRow } from '../../state/browser/stored-keys';
import { readAll } from '../../state/learner/program-records';
import {
  learnerKey,
  markHasPrograms,
  nameOfStudent,
  student,
  switchStudent,
  studentName,
} from '../../state/learner/student';
import { openDialog } from '../../ui/dialogs';
import { isEarlierName } from './earlier-names';
import { giveName, lookAlikesOf, shownNameOf } from './names';
import { ORIGINAL_OWNER, studentOf } from './owner';
import { allLearnerKeys, storedKeysOf } from './stored-work';
import { isSameTypedName } from './task';

/** A new name that waits for the student to say what it means. */
export const pendingName = signal<string | null>(null);

interface AuthorQuestion {
  /** The names in the file and in this browser. Either or both may be empty. */
  inFile: string;
  here: string;
  reply(isSame: boolean): Promise<void>;
}

/** Asks whether a dropped file and some work in this browser are by the same person. */
export const authorQuestion = signal<AuthorQuestion | null>(null);

export type Author =
  | { is: 'known'; id: string }
  /** The file may be by one of these students, or by someone else. */
  | { is: 'unclear'; ids: string[] };

interface Afterward {
  /** Undefined if the file is by none of them. */
  answered(author: string | undefined): Promise<void>;
  /** The student has got another name meanwhile, so the answer was about someone else. */
  again(): Promise<void>;
}

/** Asks for one student after the other whether a file with the name `inFile` is by her. */
export function askAboutAuthor(inFile: string, ids: string[], afterward: Afterward): void {
  const [id, ...others] = ids as [string, ...string[]];
  const name = nameOfStudent(id);

  async function reply(isSame: boolean): Promise<void> {
    authorQuestion.value = null;

    if (nameOfStudent(id) !== name) await afterward.again();
    else if (isSame) await afterward.answered(id);
    else if (others.length > 0) askAboutAuthor(inFile, others, afterward);
    else await afterward.answered(undefined);
  }

  openDialog.value = 'lessons';
  authorQuestion.value = { inFile, here: shownNameOf(id), reply };
}

student.subscribe(() => {
  pendingName.value = null;
  authorQuestion.value = null;
});

/** The current student comes first. */
export function studentsNamed(name: string): string[] {
  if (name === '') return [];
  return [...new Set([student.peek(), ...lookAlikesOf(name)])].filter((id) =>
    isSameTypedName(nameOfStudent(id), name),
  );
}

export const studentNamed = (name: string): string | undefined => studentsNamed(name)[0];

/** The current student, if she has this name and nothing else yet. */
export function unusedProfileNamed(name: string, hasWork: (id: string) => boolean): string | undefined {
  const id = student.peek();
  return studentNamed(name) === id && !hasWork(id) ? id : undefined;
}

/** Whether others have this name, and it does not say enough to open their work. */
export function isTakenByOthers(name: string): boolean {
  const namesakes = studentsNamed(name);
  if (namesakes.length === 0 || namesakes.includes(student.peek())) return false;

  // Instead of returning, she may be adding her name, or going back to one that she has had.
  const mayBeHers = studentName.peek() === '' || isEarlierName(name, student.peek());
  return namesakes.length > 1 || mayBeHers;
}

/** Whether this may be someone else, who must not get the work of the current student or of a namesake. */
export function mayBeAnotherPerson(name: string): boolean {
  if (isTakenByOthers(name)) return true;
  return studentName.peek().trim() !== '' && studentNamed(name) === undefined;
}

export function enterName(name: string): void {
  if (mayBeAnotherPerson(name)) pendingName.value = name;
  else acceptName(name);
}

/** Continues as the student with this name. If there is none, the current student gets it. */
export function acceptName(name: string, id = studentNamed(name) ?? student.peek()): void {
  continueAs(id, name);
}

/** Starts empty, even if someone else has this name. */
export function addStudent(name: string): void {
  continueAs(randomId(), name);
}

export function continueAs(id: string, name = nameOfStudent(id)): void {
  if (id !== student.peek() && studentName.peek() === '') void noteProgramsOf(student.peek());

  batch(() => {
    giveName(name, id);
    if (id !== student.peek()) switchStudent(id);
    pendingName.value = null;
  });
}

/** Earlier releases left no sign of the first student's programs, and she must be able to return to them. */
async function noteProgramsOf(id: string): Promise<void> {
  const records = await readAll().catch(() => []);
  if (records.some(({ isOwn, owner = ORIGINAL_OWNER }) => isOwn && studentOf(owner) === id))
    markHasPrograms(id);
}

/** Deletes the student's name, answers, drafts, programs and progress. False if some code is left. */
export async function removeStudent(): Promise<boolean> {
  const id = student.peek();
  if (!(await (await programs())?.removeCodeOf(id))) return false;

  for (const [name, row] of Object.entries(ROWS)) {
    if ((row as LearnerRow).isOfTab)
      writeStorage(learnerKey(name as LearnerName, id), null, 'sessionStorage');
  }

  const keys = [...storedKeysOf(id), ...allLearnerKeys().filter(({ row }) => row.home === 'check')];
  batch(() => {
    // First, so that an essay in another tab does not store her marks again.
    if (student.peek() === id) switchStudent(randomId());
    for (const { key } of keys) writeWork(key, null);
  });
  return true;
}
