/**
 * All stored work has an owner: one student in one assignment, written as "STUDENT/ASSIGNMENT". The second part is
 * empty for work outside assignments.
 *
 * A task keeps the owner with which it was opened. So if another student takes over while an answer is being graded,
 * the result is still stored for the student who gave the answer.
 */
import { identityOf, isDerived } from '../../share/assignment-id';
import { idsOfTasks, type Assignment } from '../../share/assignment';
import { currentAssignment } from '../../site/assignment';
import type { LearnerKey, LearnerName } from '../../state/browser/stored-keys';
import { FIRST_STUDENT, learnerKey, student, type Owner } from '../../state/learner/student';

export type { Owner };

/** Everything that releases up to 1.1 stored has this owner, and stays where it is. */
export const ORIGINAL_OWNER: Owner = `${FIRST_STUDENT}/`;

export const studentOf = (owner: Owner): string => owner.split('/')[0]!;

export const assignmentOf = (owner: Owner): string => owner.split('/')[1] ?? '';

export function ownerIn(assignment: Assignment | null, id = student.value): Owner {
  return `${id}/${assignment ? identityOf(assignment) : ''}`;
}

/** Who owns the work that begins now on this exercise or step. */
export function ownerOfTask(id: string): Owner {
  const open = currentAssignment.value;
  return ownerIn(open && idsOfTasks(open).includes(id) ? open : null);
}

export const keyOfOwner = (owner: Owner, name: LearnerName): LearnerKey =>
  learnerKey(name, studentOf(owner), assignmentOf(owner));

/**
 * Whether this owner inherits the work of `ORIGINAL_OWNER`. Releases up to 1.1 did not store which assignment an answer
 * was for. So the first student inherits it in every assignment from those releases, which `isDerived` recognizes.
 */
export const isHeir = (owner: Owner): boolean =>
  studentOf(owner) === FIRST_STUDENT && isDerived(assignmentOf(owner));
