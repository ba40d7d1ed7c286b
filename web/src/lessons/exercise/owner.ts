/**
 * Says whose work the open exercise is, and what changes if it is part of an assignment. The work's owner is one
 * student in one assignment. An exercise with `back` is an author's preview, and `of.key` is an assignment's salt.
 */
import { student } from '../../state/learner/student';
import { assignmentOf, ORIGINAL_OWNER, ownerIn, ownerOfTask, type Owner } from '../answers/owner';
import { hidesRule, normalizeName, type Answerable } from '../answers/task';
import { withTaskName } from '../answers/task-name';
import { isAssigned } from '../assignment/exercise';
import { studentName, type CurrentExercise } from '../state/current';
import { actsOnRun, isPersonal } from './kinds/all';

export const taskOf = ({ of, kind }: CurrentExercise): Answerable => ({ owner: ORIGINAL_OWNER, ...of, kind });

/** Who should own the exercise now. If the student has closed its assignment, the exercise still belongs to that. */
export function ownerFor({ id, of, back }: Pick<CurrentExercise, 'id' | 'of' | 'back'>): Owner {
  if (back) return ownerIn(null);
  if (isAssigned(id) || of.owner === undefined) return ownerOfTask(id);
  return `${student.value}/${assignmentOf(of.owner)}`;
}

/** An author's preview belongs to no assignment. */
export const isInAssignment = ({ back, id }: CurrentExercise): boolean =>
  back === undefined && isAssigned(id);

/** An exercise can stay open after its assignment is closed. Its salt then still shows that it is from a teacher. */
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

/** Whether a student with this name would get another run than the open one. */
export function changesRun(at: CurrentExercise, name: string): boolean {
  const wanted = withTaskName({ ...taskOf(at), studentName: name }).studentName;
  return isPersonal(at) && normalizeName(at.of.studentName) !== normalizeName(wanted);
}

/** Whether the exercise still has the right owner, and the right run for the name that is typed now. */
export function isForCurrentStudent(at: CurrentExercise): boolean {
  return taskOf(at).owner === ownerFor(at) && !changesRun(at, studentName.peek());
}

export const canJudgeLocally = (at: CurrentExercise): boolean => !hidesRule(taskOf(at));
