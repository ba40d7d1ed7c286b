/**
 * Lets several students share one browser. Each has a profile: an ID, with a name and work stored under it. Two
 * students may have the same name, and are then called namesakes.
 *
 * A newly typed name may correct the current student's name, or mean that someone else has sat down. This file decides
 * when the page must ask which it is. It also asks who wrote a dropped file, and switches, adds and removes students.
 */
import { batch, signal } from '@preact/signals';
import { fitsName } from '../../grading/class/names/names';
import { isSmallCorrection } from '../../grading/corrected-name';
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
import { readOnly } from '../../state/read-only';
import { showPlace } from '../../ui/dialogs';
import { profileIdsOf } from './profile-id';
import { giveName, lookAlikesOf, shownNameOf } from './names';
import { ORIGINAL_OWNER, studentOf } from './owner';
import { allLearnerKeys, allStudents, hasStoredWork, storedKeysOf } from './stored-work';
import { isSameTypedName } from './task';

interface AuthorQuestion {
  /** The names in the file and in this browser. Either or both may be empty. */
  inFile: string;
  here: string;
  reply(isSame: boolean): Promise<void>;
}

const state = {
  /** A typed name, while the page asks whether it belongs to the current student or to someone else. */
  pendingName: signal<string | null>(null),
  /** Asks whether a dropped file and some work in this browser are by the same person. */
  authorQuestion: signal<AuthorQuestion | null>(null),
};

export const { pendingName, authorQuestion } = readOnly(state);

export function askAboutName(name: string): void {
  state.pendingName.value = name;
}

export function dropPendingName(): void {
  state.pendingName.value = null;
}

/** Which student in this browser a dropped file belongs to. */
export type Author =
  | { is: 'known'; id: string }
  /** The file may be by one of these students, or by someone else. */
  | { is: 'unclear'; ids: string[] };

interface AuthorCallbacks {
  /** Gets the author's ID, or undefined if none of the students in question wrote the file. */
  answered(author: string | undefined): Promise<void>;
  /** Starts over. The student's name changed while the question was open, so the reply was about someone else. */
  again(): Promise<void>;
}

/** Asks about each student in `ids` in turn, until one is the file's author. `inFile` is the name in the file. */
export function askAboutAuthor(inFile: string, ids: string[], callbacks: AuthorCallbacks): void {
  const [id, ...others] = ids as [string, ...string[]];
  const name = nameOfStudent(id);

  async function reply(isSame: boolean): Promise<void> {
    state.authorQuestion.value = null;

    if (nameOfStudent(id) !== name) await callbacks.again();
    else if (isSame) await callbacks.answered(id);
    else if (others.length > 0) askAboutAuthor(inFile, others, callbacks);
    else await callbacks.answered(undefined);
  }

  showPlace('lessons');
  state.authorQuestion.value = { inFile, here: shownNameOf(id), reply };
}

student.subscribe(() => {
  dropPendingName();
  state.authorQuestion.value = null;
});

/** The IDs of the students with this name. The current student comes first. */
export function studentsNamed(name: string): string[] {
  if (name === '') return [];
  return [...new Set([student.peek(), ...lookAlikesOf(name)])].filter((id) =>
    isSameTypedName(nameOfStudent(id), name),
  );
}

export const studentNamed = (name: string): string | undefined => studentsNamed(name)[0];

/** The student who has one of these profile IDs. If several do, the one with this name. */
export function studentWithProfile(profileIds: readonly string[], name: string): string | undefined {
  const everyone = [
    ...studentsNamed(name),
    student.peek(),
    ...allLearnerKeys().flatMap(({ id }) => id ?? []),
  ];
  return [...new Set(everyone)].find((id) => profileIdsOf(id).some((one) => profileIds.includes(one)));
}

/**
 * The students to ask about a file from an unknown profile, the likeliest first: those with work who have its name or
 * a similar one, and whoever is working now. Asking about everyone would take too long on a computer in a lab.
 */
export function possibleAuthors(name: string, hasWork: (id: string) => boolean): string[] {
  const similar = allStudents().filter((id) => {
    const own = nameOfStudent(id);
    return [fitsName, isSmallCorrection].some((fits) => fits(own, name) || fits(name, own));
  });
  return [...new Set([...studentsNamed(name), ...similar, student.peek()])].filter((id) => hasWork(id));
}

/** The current student's ID, if she has this name and no work yet. */
export function unusedProfileNamed(name: string, hasWork: (id: string) => boolean): string | undefined {
  const id = student.peek();
  return studentNamed(name) === id && !hasWork(id) ? id : undefined;
}

/** Whether only other students have this name. It may mean that one of them is back, or be a namesake's. */
export function isTakenByOthers(name: string): boolean {
  const namesakes = studentsNamed(name);
  return namesakes.length > 0 && !namesakes.includes(student.peek());
}

/** Whether the name may belong to a new person, who must not get the work of the current student or of a namesake. */
export function mayBeAnotherPerson(name: string): boolean {
  if (isTakenByOthers(name)) return true;
  if (studentName.peek().trim() === '') return name !== '' && hasStoredWork(student.peek());
  return studentNamed(name) === undefined;
}

export function enterName(name: string): void {
  if (mayBeAnotherPerson(name)) askAboutName(name);
  else acceptName(name);
}

/** Continues as the student with this name. If there is none, the current student gets it. */
export function acceptName(name: string, id = studentNamed(name) ?? student.peek()): void {
  continueAs(id, name);
}

/** Adds a student without any work, even if someone else has this name. */
export function addStudent(name: string): void {
  continueAs(randomId(), name);
}

export function continueAs(id: string, name = nameOfStudent(id)): void {
  if (id !== student.peek() && studentName.peek() === '') void noteProgramsOf(student.peek());

  batch(() => {
    giveName(name, id);
    if (id !== student.peek()) switchStudent(id);
    dropPendingName();
  });
}

/**
 * A student without a name is listed only if `localStorage` shows that she has work. Earlier releases noted programs
 * only in IndexedDB, so note them here too, or she could not return to them.
 */
export async function noteProgramsOf(id: string): Promise<void> {
  const records = await readAll().catch(() => []);
  if (records.some(({ isOwn, owner = ORIGINAL_OWNER }) => isOwn && studentOf(owner) === id))
    markHasPrograms(id);
}

/** Deletes the student's name, answers, drafts, programs and progress. False if some code is left. */
export async function removeStudent(id = student.peek()): Promise<boolean> {
  if (!(await (await programs())?.removeCodeOf(id))) return false;

  for (const [name, row] of Object.entries(ROWS)) {
    if ((row as LearnerRow).isOfTab)
      writeStorage(learnerKey(name as LearnerName, id), null, 'sessionStorage');
  }

  const keys = [...storedKeysOf(id), ...allLearnerKeys().filter(({ row }) => row.home === 'check')];
  batch(() => {
    // Switch before deleting. Otherwise, an essay that is open in another tab would store her finished chapters again.
    if (student.peek() === id) switchStudent(randomId());
    for (const { key } of keys) writeWork(key, null);
  });
  return true;
}
