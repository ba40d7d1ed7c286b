/** Stores the teacher's assignments. One is open in the form, and each other is stored under its identity. */
import { batch, computed } from '@preact/signals';
import { identityOf, randomId } from '../../share/assignment-id';
import { ASSIGNMENT_LIMITS, readAssignment, type Assignment } from '../../share/assignment';
import { notify } from '../../state/browser/notices';
import { objectIn, readWork, writeWork } from '../../state/browser/saved-work';
import { canStore } from '../../state/browser/storage';
import {
  counts,
  editForm,
  fillIn,
  formNow,
  identity,
  isFromEarlierRelease,
  mustHoldBack,
  NEW_FORM,
  parseForm,
  taskTextsIn,
  title,
  type AssignmentForm,
} from './form';
import { noteStorable, readSecret, secretKeys, writeSecret } from '../salts/secret-storage';
import {
  changeFormSalt,
  formSalt,
  freshSalt,
  generateFormSalt,
  isBlank,
  publishedSalts,
  saltKeyOf,
  storedSpelling,
} from '../salts/salts';
import { forgetDismissed, lastSharedVersion, rememberShared, sharedVersion } from '../salts/shared-version';

const PREFIX = 'raft-playground.created-assignment ';

const formKeyOf = (id: string) => `${PREFIX}${id}` as const;

export interface TeacherAssignment {
  form: AssignmentForm;
  salt: string;
  shared: Assignment | null;
}

/** A form from an earlier release has no identity, so this derives the same one as its students' pages did. */
export function knownIdentity(): string | undefined {
  if (identity.value !== undefined) return identity.value;

  if (sharedVersion.value) return identityOf(sharedVersion.value);
  if (!isFromEarlierRelease()) return undefined;

  const key = publishedSalts.value.findLast((one) => one.salt === storedSpelling(formSalt.value))?.key ?? '';
  return identityOf({ title: title.value.trim(), key });
}

/** Whether the assignment is meant to have a salt, and no student has it yet. */
function isNew(): boolean {
  const id = knownIdentity();
  if (id === undefined) return true;

  // The releases before `counts` could share an assignment without a salt, and did not always note that.
  return counts.value !== undefined && sharedVersion.value === null && lastSharedVersion(id) === null;
}

/** Whether the assignment has a salt, or will get one when it is first shared. */
export const hasSalt = computed(() => !isBlank(formSalt.value) || isNew());

/**
 * A new assignment gets its salt with its identity. Until then, the salt must not apply to any grading. If a reload has
 * lost a salt that was never stored or shared, the assignment gets another.
 */
export function ensureIdentity(): string {
  if (isNew() && isBlank(formSalt.value)) generateFormSalt();

  const id = knownIdentity() ?? randomId();
  editForm({ identity: id });
  return id;
}

export function storedTeacherAssignment(id: string): TeacherAssignment | null {
  const { form, shared } = objectIn(readSecret(formKeyOf(id)));
  if (typeof form !== 'object' || form === null) return null;

  const parsed = parseForm({ ...form, identity: id });
  if (readWork(formKeyOf(id)) === readSecret(formKeyOf(id))) noteStorable(taskTextsIn(parsed));

  const assignment = readAssignment(JSON.stringify(shared ?? null), 'course');
  return {
    form: parsed,
    salt: readSecret(saltKeyOf(id)) ?? '',
    shared: 'place' in assignment ? null : assignment,
  };
}

/** This browser's version of an assignment, whether or not it is in the form. */
export function browserVersionOf(id: string | undefined): TeacherAssignment | null {
  if (id === knownIdentity()) return { form: formNow(), salt: formSalt.value, shared: sharedVersion.value };
  return id === undefined ? null : storedTeacherAssignment(id);
}

export function otherAssignments(): { id: string; title: string }[] {
  const keys = secretKeys(PREFIX);
  const ids = keys.map((key) => key.slice(PREFIX.length)).filter((id) => id !== knownIdentity());

  return ids.map((id) => ({ id, title: storedTeacherAssignment(id)?.form.title ?? '' }));
}

export function isFormEmpty(): boolean {
  const { title, lessons, exercises, own, steps } = formNow();
  return (
    sharedVersion.value === null &&
    [title, lessons, exercises, own, steps].every(({ length }) => length === 0)
  );
}

export const hasAssignments = (): boolean => !isFormEmpty() || otherAssignments().length > 0;

export const assignmentInForm = (): TeacherAssignment => ({
  form: { ...formNow(), identity: ensureIdentity() },
  salt: formSalt.value,
  shared: sharedVersion.value,
});

/** Returns false if the storage is full. If it is blocked, returns true, because the page already warns of that. */
function storeFormAssignment(): boolean {
  if (isFormEmpty()) return true;

  const id = ensureIdentity();
  const text = JSON.stringify({ form: formNow(), shared: sharedVersion.value });

  // This tab may hold a version from before the keys were encrypted.
  const isHeldBack = mustHoldBack(formNow());
  if (!isHeldBack && readSecret(formKeyOf(id)) !== readWork(formKeyOf(id))) writeSecret(formKeyOf(id), null);

  const writeForm = isHeldBack ? writeSecret : writeWork;
  const writes = [writeSecret(saltKeyOf(id), formSalt.value || null), writeForm(formKeyOf(id), text)];
  return !writes.includes(false) || !canStore();
}

function show(assignment: TeacherAssignment): void {
  batch(() => {
    fillIn(assignment.form);
    changeFormSalt(assignment.salt);
    rememberShared(assignment.shared);
  });
}

/** Keeps the assignment that was in the form. Returns false, with a notice, if there is no room for it. */
export function switchTo(assignment: TeacherAssignment): boolean {
  if (!storeFormAssignment()) {
    notify('The browser’s storage is full. Save this assignment as a file, and then delete it here.', 'bad');
    return false;
  }

  show(assignment);
  return true;
}

export function editAssignment(id: string): boolean {
  const assignment = id === knownIdentity() ? null : storedTeacherAssignment(id);
  return assignment !== null && switchTo(assignment);
}

export const newAssignment = (): TeacherAssignment => ({
  form: parseForm({ ...NEW_FORM, identity: randomId() }),
  salt: freshSalt(),
  shared: null,
});

/** The same tasks under a new identity and salt. */
export function copyOfAssignment(
  original = formNow(),
  name = `Copy of ${original.title}`,
): TeacherAssignment {
  const form = {
    ...original,
    ...NEW_FORM,
    identity: randomId(),
    earlier: undefined,
    version: undefined,
    title: name.slice(0, ASSIGNMENT_LIMITS.title),
  };
  return { ...newAssignment(), form };
}

/** A published salt stays, so that the assignment's file can still be graded. */
export function deleteAssignment(): void {
  const id = ensureIdentity();
  writeSecret(formKeyOf(id), null);
  writeSecret(saltKeyOf(id), null);
  forgetDismissed(id);
  show(newAssignment());
}
