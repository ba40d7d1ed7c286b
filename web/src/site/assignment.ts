/** The assignments in this browser, and the one that this tab has open. `panels/course.ts` joins and leaves them. */
import { signal } from '@preact/signals';
import { identityOf } from '../share/assignment-id';
import { readCourse, type Course } from '../share/course';
import { readWork, workKeys } from '../state/browser/saved-work';
import { embedded, readStorageOnReload } from '../state/browser/storage';
import { listedKey } from '../state/learner/student';

/** In `localStorage`, the assignment that a new tab opens. In `sessionStorage`, the identity of this tab's. */
export const COURSE_KEY = 'raft-playground.course';

export const assignmentKey = (identity: string) => `raft-playground.assignment ${identity}` as const;

export const course = signal<Course | null>(courseOfTab());

function courseOfTab(): Course | null {
  // An embed shares the tab's storage with the full page, and must not make it forget its assignment.
  if (embedded) return null;

  const identity = readStorageOnReload(COURSE_KEY);
  if (identity === '') return null;

  const own = identity === null ? null : storedCourse(assignmentKey(identity));
  return own ?? storedCourse();
}

export function storedCourse(key: string = COURSE_KEY): Course | null {
  const read = readCourse(readWork(key) ?? '', 'course');
  return 'place' in read ? null : read;
}

export function storedAssignments(): Course[] {
  const keys = workKeys().filter((key) => key.startsWith(assignmentKey('')));
  const all = keys.flatMap((key) => storedCourse(key) ?? []);
  return all.sort((one, other) => one.title.localeCompare(other.title, 'en', { numeric: true }));
}

/** The current student's assignments. */
export const listedAssignments = (): Course[] =>
  storedAssignments().filter((one) => readWork(listedKey(identityOf(one))) !== null);
