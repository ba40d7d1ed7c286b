/** The assignments in this browser, and the one that this tab has open. `panels/tasks/assignment.ts` joins and leaves them. */
import { signal } from '@preact/signals';
import { identityOf } from '../share/assignment-id';
import { readAssignment, type Assignment } from '../share/assignment';
import { readWork, workKeys } from '../state/browser/saved-work';
import { embedded, readStorageOnReload } from '../state/browser/storage';
import { listedKey } from '../state/learner/student';
import { readOnly } from '../state/read-only';

/** In `localStorage`, the assignment that a new tab opens. In `sessionStorage`, the identity of this tab's. */
export const ASSIGNMENT_KEY = 'raft-playground.course';

export const assignmentKey = (identity: string) => `raft-playground.assignment ${identity}` as const;

const state = {
  currentAssignment: signal<Assignment | null>(assignmentOfTab()),
};

export const { currentAssignment } = readOnly(state);

/** Changes only this tab, and stores nothing. */
export function switchAssignment(assignment: Assignment | null): void {
  state.currentAssignment.value = assignment;
}

function assignmentOfTab(): Assignment | null {
  // An embed shares the tab's storage with the full page, and must not make it forget its assignment.
  if (embedded) return null;

  const identity = readStorageOnReload(ASSIGNMENT_KEY);
  if (identity === '') return null;

  const own = identity === null ? null : storedAssignment(assignmentKey(identity));
  return own ?? storedAssignment();
}

export function storedAssignment(key: string = ASSIGNMENT_KEY): Assignment | null {
  const read = readAssignment(readWork(key) ?? '', 'course');
  return 'place' in read ? null : read;
}

export function storedAssignments(): Assignment[] {
  const keys = workKeys().filter((key) => key.startsWith(assignmentKey('')));
  const all = keys.flatMap((key) => storedAssignment(key) ?? []);
  return all.sort((one, other) => one.title.localeCompare(other.title, 'en', { numeric: true }));
}

/** The current student's assignments. */
export const listedAssignments = (): Assignment[] =>
  storedAssignments().filter((one) => readWork(listedKey(identityOf(one))) !== null);
