/** Whose work the current exercise is, and what its assignment changes about it. */
import { student } from '../../state/learner/student';
import { assignmentOf, ORIGINAL_OWNER, ownerIn, ownerOfTask, type Owner } from '../answers/owner';
import { hidesRule, normalizeName, type Answerable } from '../answers/task';
import { isAssigned } from '../assignment/exercise';
import { studentName, type CurrentExercise } from '../state/current';
import { actsOnRun, isPersonal } from './kinds/all';

export const taskOf = ({ of, kind }: CurrentExercise): Answerable => ({ owner: ORIGINAL_OWNER, ...of, kind });

/** Who should own the exercise now. It stays in its assignment if the student only leaves that. */
export function ownerFor({ id, of, back }: Pick<CurrentExercise, 'id' | 'of' | 'back'>): Owner {
  if (back) return ownerIn(null);
  if (isAssigned(id) || of.owner === undefined) return ownerOfTask(id);
  return `${student.value}/${assignmentOf(of.owner)}`;
}

/** An author's preview belongs to no assignment. */
export const isInAssignment = ({ back, id }: CurrentExercise): boolean =>
  back === undefined && isAssigned(id);

/** A salted task stays open when the student leaves its assignment. */
const isFromTeacher = (at: CurrentExercise): boolean =>
  isInAssignment(at) || (!at.back && at.of.key !== undefined);

/** Whether the student may go past the limit on actions. An author's preview shows what an assignment would do. */
export const allowsPractice = (at: CurrentExercise): boolean =>
  actsOnRun(at) && !at.back && !isFromTeacher(at);

/** Whether the run depends on a name that is still missing. Only a task from an assignment needs one. */
export const awaitsName = (at: CurrentExercise): boolean =>
  isPersonal(at) && isFromTeacher(at) && normalizeName(at.of.studentName) === '';

export const nameFirst = ({ title }: CurrentExercise): string =>
  `Type your name or ID first: your run for "${title}" depends on it.`;

/** The name that the run depends on. Empty if all students get the same run. */
const nameOfRun = (at: CurrentExercise): string => (isPersonal(at) ? normalizeName(at.of.studentName) : '');

/** Whether the exercise belongs to the open record, and its run to the name now in the field. */
export function isForCurrentStudent(at: CurrentExercise): boolean {
  if (taskOf(at).owner !== ownerFor(at)) return false;
  return !isPersonal(at) || nameOfRun(at) === normalizeName(studentName.peek());
}

export const canJudgeLocally = (at: CurrentExercise): boolean => !hidesRule(taskOf(at));
