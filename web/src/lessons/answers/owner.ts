/**
 * All work belongs to one student and one assignment: that pair is its owner, and the work is the owner's record.
 * A task keeps the owner with which it was opened, so a verdict that arrives late cannot reach someone else's record.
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

/** Earlier releases did not note which assignment an answer was for, so it is offered to all that they could make. */
export const isHeir = (owner: Owner): boolean =>
  studentOf(owner) === FIRST_STUDENT && isDerived(assignmentOf(owner));
