/**
 * The salt with which submissions are graded.
 *
 * The salt is an assignment's secret. Students' seeds and the encrypted answer keys depend on it, so many tasks can
 * only be graded with the right one. An assignment's `key` comes from its salt, and shows whether a salt is right.
 */
import { computed, signal } from '@preact/signals';
import type { Assignment } from '../../share/assignment';
import { droppedAssignment, gradedIdentity, isReadyHomework } from '../assignment/graded-assignment';
import { fittingSalt } from '../salts/salt-files';
import { awaitingSalt, isBlank, formSalt, saltOf } from '../salts/salts';

/** The salt that was typed, or stored for the dropped assignment, and the assignment that was being graded then. */
const typedSalt = signal<{ text: string; identity: string | undefined } | null>(null);

/** The salt for judging. Defaults to that of the assignment being set up. */
export const gradingSalt = computed(() =>
  isReadyHomework.value ? '' : (typedSalt.value?.text ?? formSalt.value),
);

export function typeSalt(text: string): void {
  typedSalt.value = { text, identity: gradedIdentity() };
}

export async function typeSaltOf(assignment: Assignment): Promise<void> {
  const salt = saltOf(assignment) ?? (await fittingSalt(assignment.key)) ?? typedSalt.value?.text;
  if (salt !== undefined) typeSalt(salt);
}

/** Lets the salt in the form count, if it has one and the typed salt was for another assignment. */
export function preferFormSalt(identity: string): void {
  if (typedSalt.value?.identity !== identity && !isBlank(formSalt.value)) typedSalt.value = null;
}

/** `spelling` is the spelling of the salt that matches the assignment's key, if any. */
export function saltError(spelling: string | undefined): string | null {
  const assignment = droppedAssignment.value ?? awaitingSalt();
  if (assignment === null) return null;
  const { key, title } = assignment;
  if (key === undefined) {
    const leave = 'Leave the field empty, or puzzles, predictions, bug hunts and timeouts cannot be graded.';
    return isBlank(gradingSalt.value) ? null : `“${title}” has no salt. ${leave}`;
  }
  if (spelling !== undefined) return null;
  const what = isBlank(gradingSalt.value)
    ? `Enter the salt for “${title}”.`
    : `This is not the salt for “${title}”.`;
  return `${what} Without it, your own questions, puzzles, predictions, bug hunts and timeouts cannot be graded.`;
}
