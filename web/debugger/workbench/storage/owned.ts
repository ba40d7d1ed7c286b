/** The code for a step belongs to one student and one assignment. Other programs belong to one student. */
import { ownerIn, ownerOfTask, type Owner } from '../../../src/lessons/answers/owner';
import { currentAssignment } from '../../../src/site/assignment';
import type { Work } from './work';

/** A program names a bundled step by its ID, and carries a teacher's step whole. */
export function ownerOfStep(step: unknown): Owner {
  if (step === undefined || step === null) return ownerIn(null);
  return ownerOfTask(typeof step === 'string' ? step : String((step as { id?: unknown }).id));
}

/** Whether the student may open it now. That includes code for a step that the teacher has since removed. */
export function isAvailable({ owner, program }: Work): boolean {
  const step = program.peek()?.step;
  if (owner === ownerOfStep(step)) return true;
  return currentAssignment.value !== null && owner === ownerIn(currentAssignment.value);
}
