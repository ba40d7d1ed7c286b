/** Opens and leaves the student's assignments, which come from links or files. Each student has a list of them. */
import { batch, effect, untracked } from '@preact/signals';
import type { BadInput } from '../../engine/protocol/protocol';
import { nameOf, nameOfStep, ownTexts, type Assignment } from '../../share/assignment';
import {
  readAssignmentFile,
  readAssignmentLink,
  withoutEarlierTasks,
  withoutKeys,
} from '../../share/assignment-link';
import { readProgramFile } from '../../share/shared-program';
import {
  assignmentKey,
  currentAssignment,
  switchAssignment,
  ASSIGNMENT_KEY,
  storedAssignments,
  storedAssignment,
} from '../../site/assignment';
import { activities } from '../../state/learner/learning';
import { notify, notifyError, ScopedNotices } from '../../state/browser/notices';
import { objectIn, readWork, workKeys, writeWork } from '../../state/browser/saved-work';
import { listedKey, readLearnerKey } from '../../state/learner/student';
import { rememberStep } from '../../state/learner/step-titles';
import { openDialog, showPlace } from '../../ui/dialogs';
import { identityOf, isDerived } from '../../share/assignment-id';
import { embedded, writeStorage } from '../../state/browser/storage';
import type { StoredKey } from '../../state/browser/stored-keys';

export { currentAssignment };

/** Students share the assignment's text, which can be large. */
export function addToList(assignment: Assignment): void {
  writeWork(assignmentKey(identityOf(assignment)), JSON.stringify(assignment), { asksBeforeClosing: false });
  markListed(listedKey(identityOf(assignment)));
}

function markListed(key: StoredKey): void {
  if (readWork(key) === null) writeWork(key, 'yes', { asksBeforeClosing: false });
}

// Earlier releases stored only one assignment.
const latest = embedded ? null : storedAssignment();
if (latest && readWork(assignmentKey(identityOf(latest))) === null) addToList(latest);

// The next student continues in the assignment that is open.
effect(() => {
  if (currentAssignment.value === null || embedded) return;

  const key = listedKey(identityOf(currentAssignment.value));
  untracked(() => markListed(key));
});

currentAssignment.subscribe((joined) => {
  if (joined) writeStorage(ASSIGNMENT_KEY, identityOf(joined), 'sessionStorage');

  for (const step of joined?.steps ?? []) {
    if (!('text' in step)) continue;

    const name = nameOfStep(step.text);
    const starter = readProgramFile(step.text);
    if (name !== null && 'files' in starter) rememberStep(name, starter.files);
  }
});

export async function openAssignmentLink(fragment: string): Promise<boolean> {
  const read = await readAssignmentLink(fragment);
  const isTaken = take(read);

  // A lecturer follows a practice link in front of a room, so it skips the list of its one task.
  const id = 'place' in read ? undefined : practiceTaskIn(read);
  if (id !== undefined) await (await activities())?.openExercise(id);
  return isTaken;
}

/** Only a practice link has answer keys but no salt. */
function practiceTaskIn(read: Assignment): string | undefined {
  const [text] = ownTexts(read);
  if (text === undefined || read.key !== undefined || read.exercises.length > 1) return undefined;
  return 'sealed' in objectIn(text) ? nameOf(text)?.id : undefined;
}

export const openAssignmentFile = (text: string, from?: string): boolean =>
  take(readAssignmentFile(text), from);

/** Opens an exercise file as an assignment with one exercise. */
export function openExerciseFile(text: string, from?: string): boolean {
  const name = nameOf(text);
  const message = 'it needs an "id" of lowercase letters, digits and hyphens, and a "title"';
  const read = name && { title: name.title, lessons: [], exercises: [{ text }] };
  return take(read ?? { place: 'exercise', message }, from);
}

export function leaveAssignment(): void {
  const left = currentAssignment.peek();
  if (left) stopReopening(left);

  writeStorage(ASSIGNMENT_KEY, '', 'sessionStorage');
  switchAssignment(null);
}

/** Another tab may have joined a different assignment since. */
function stopReopening(assignment: Assignment): void {
  const stored = storedAssignment();
  if (stored && identityOf(stored) === identityOf(assignment)) writeWork(ASSIGNMENT_KEY, null);
}

export function forgetAssignment(assignment: Assignment): void {
  const identity = identityOf(assignment);
  stopReopening(assignment);
  writeWork(listedKey(identity), null);

  const isStillListed = workKeys().some(
    (key) => readLearnerKey(key)?.name === `listed ${identity}` && readWork(key) !== null,
  );
  if (!isStillListed) writeWork(assignmentKey(identity), null);

  const undo = { text: 'Undo', press: () => addToList(assignment) };
  notify(
    `“${assignment.title}” is no longer listed. Its link brings it back, with your answers.`,
    'info',
    undo,
  );
}

/** Joins the assignment and shows its tasks. */
export function openAssignment(assignment: Assignment): void {
  batch(() => {
    switchAssignment(assignment);
    showPlace('lessons');
  });

  addToList(assignment);
  writeWork(ASSIGNMENT_KEY, JSON.stringify(assignment), { asksBeforeClosing: false });
}

/** Earlier releases let teachers change a title freely, so a known assignment keeps its record under a new one. */
function withKnownIdentity(read: Assignment): Assignment {
  const identity = identityOf(read);
  if (!isDerived(identity)) return read;

  const aliasKey = `raft-playground.same-assignment ${identity}` as const;
  const alias = readWork(aliasKey);
  if (alias !== null) return alias === identity ? read : { ...read, identity: alias };

  const tasksOf = ({ key, lessons, exercises, steps }: Assignment): string =>
    JSON.stringify([key, lessons, exercises, steps]);
  const earlier = storedAssignments().find(
    (one) => isDerived(identityOf(one)) && tasksOf(one) === tasksOf(read),
  );
  const isListed = readWork(assignmentKey(identity)) !== null;
  const known = earlier && !isListed ? identityOf(earlier) : identity;

  // The decision must never change, because work is stored under it.
  writeWork(aliasKey, known, { asksBeforeClosing: false });
  return known === identity ? read : { ...read, identity: known };
}

const versionNotices = new ScopedNotices();

// The notice is about the list of tasks, and would cover an open task's buttons.
openDialog.subscribe((dialog) => {
  if (dialog === null) versionNotices.end();
});

function take(read: Assignment | BadInput, from?: string): boolean {
  if ('place' in read) {
    notifyError(read, from);
    return false;
  }

  const assignment = withKnownIdentity(withoutEarlierTasks(read));
  const before = storedAssignment(assignmentKey(identityOf(assignment)));
  openAssignment(assignment);

  const after = storedAssignment(assignmentKey(identityOf(assignment)));
  // An assignment's file has its keys, and its link does not.
  const textOf = (one: Assignment | null) => JSON.stringify(one && withoutKeys(one));
  if (before !== null && textOf(before) !== textOf(after)) {
    const undo = { text: 'Undo', press: () => openAssignment(before) };
    versionNotices.notify(
      `This version of “${assignment.title}” replaces the one that you had. The list marks any task to answer again.`,
      'info',
      undo,
    );
  }
  return true;
}
