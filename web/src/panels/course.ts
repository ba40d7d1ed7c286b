/** Opens and leaves the student's assignments, which come from links or files. Each student has a list of them. */
import { batch, effect, untracked } from '@preact/signals';
import type { BadInput } from '../engine/protocol/protocol';
import { nameOf, nameOfStep, ownTexts, type Course } from '../share/course';
import { readCourseFile, readCourseLink, withoutEarlierTasks, withoutKeys } from '../share/course-link';
import { readProgramFile } from '../share/shared-program';
import { assignmentKey, course, COURSE_KEY, storedAssignments, storedCourse } from '../site/assignment';
import { activities } from '../state/learner/learning';
import { notify, notifyError, ScopedNotices } from '../state/browser/notices';
import { objectIn, readWork, workKeys, writeWork } from '../state/browser/saved-work';
import { listedKey, readLearnerKey } from '../state/learner/student';
import { rememberStep } from '../state/learner/step-titles';
import { openDialog } from '../ui/dialogs';
import { identityOf, isDerived } from '../share/assignment-id';
import { embedded, writeStorage } from '../state/browser/storage';
import type { StoredKey } from '../state/browser/stored-keys';

export { course };

/** Students share the assignment's text, which can be large. */
export function addToList(assignment: Course): void {
  writeWork(assignmentKey(identityOf(assignment)), JSON.stringify(assignment), { asksBeforeClosing: false });
  markListed(listedKey(identityOf(assignment)));
}

function markListed(key: StoredKey): void {
  if (readWork(key) === null) writeWork(key, 'yes', { asksBeforeClosing: false });
}

// Earlier releases stored only one assignment.
const latest = embedded ? null : storedCourse();
if (latest && readWork(assignmentKey(identityOf(latest))) === null) addToList(latest);

// The next student continues in the assignment that is open.
effect(() => {
  if (course.value === null || embedded) return;

  const key = listedKey(identityOf(course.value));
  untracked(() => markListed(key));
});

course.subscribe((joined) => {
  if (joined) writeStorage(COURSE_KEY, identityOf(joined), 'sessionStorage');

  for (const step of joined?.steps ?? []) {
    if (!('text' in step)) continue;

    const name = nameOfStep(step.text);
    const starter = readProgramFile(step.text);
    if (name !== null && 'files' in starter) rememberStep(name, starter.files);
  }
});

export async function openCourseLink(fragment: string): Promise<boolean> {
  const read = await readCourseLink(fragment);
  const isTaken = take(read);

  // A lecturer follows a practice link in front of a room, so it skips the list of its one task.
  const id = 'place' in read ? undefined : practiceTaskIn(read);
  if (id !== undefined) await (await activities())?.openExercise(id);
  return isTaken;
}

/** Only a practice link has answer keys but no salt. */
function practiceTaskIn(read: Course): string | undefined {
  const [text] = ownTexts(read);
  if (text === undefined || read.key !== undefined || read.exercises.length > 1) return undefined;
  return 'sealed' in objectIn(text) ? nameOf(text)?.id : undefined;
}

export const openCourseFile = (text: string, from?: string): boolean => take(readCourseFile(text), from);

/** Opens an exercise file as a course with one exercise. */
export function openExerciseFile(text: string, from?: string): boolean {
  const name = nameOf(text);
  const message = 'it needs an "id" of lowercase letters, digits and hyphens, and a "title"';
  const read = name && { title: name.title, lessons: [], exercises: [{ text }] };
  return take(read ?? { place: 'exercise', message }, from);
}

export function leaveCourse(): void {
  const left = course.peek();
  if (left) stopReopening(left);

  writeStorage(COURSE_KEY, '', 'sessionStorage');
  course.value = null;
}

/** Another tab may have joined a different assignment since. */
function stopReopening(assignment: Course): void {
  const stored = storedCourse();
  if (stored && identityOf(stored) === identityOf(assignment)) writeWork(COURSE_KEY, null);
}

export function forgetCourse(assignment: Course): void {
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
export function openCourse(assignment: Course): void {
  batch(() => {
    course.value = assignment;
    openDialog.value = 'lessons';
  });

  addToList(assignment);
  writeWork(COURSE_KEY, JSON.stringify(assignment), { asksBeforeClosing: false });
}

/** Earlier releases let teachers change a title freely, so a known assignment keeps its record under a new one. */
function withKnownIdentity(read: Course): Course {
  const identity = identityOf(read);
  if (!isDerived(identity)) return read;

  const aliasKey = `raft-playground.same-assignment ${identity}` as const;
  const alias = readWork(aliasKey);
  if (alias !== null) return alias === identity ? read : { ...read, identity: alias };

  const tasksOf = ({ key, lessons, exercises, steps }: Course): string =>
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

function take(read: Course | BadInput, from?: string): boolean {
  if ('place' in read) {
    notifyError(read, from);
    return false;
  }

  const assignment = withKnownIdentity(withoutEarlierTasks(read));
  const before = storedCourse(assignmentKey(identityOf(assignment)));
  openCourse(assignment);

  const after = storedCourse(assignmentKey(identityOf(assignment)));
  // An assignment's file has its keys, and its link does not.
  const textOf = (one: Course | null) => JSON.stringify(one && withoutKeys(one));
  if (before !== null && textOf(before) !== textOf(after)) {
    const undo = { text: 'Undo', press: () => openCourse(before) };
    versionNotices.notify(
      `This version of “${assignment.title}” replaces the one that you had. The list marks any task to answer again.`,
      'info',
      undo,
    );
  }
  return true;
}
