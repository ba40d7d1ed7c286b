/** The exercises of an assignment, with what the list of tasks and the submission need to know about each. */
import { idOfExercise, nameOf, type Assignment, type AssignmentExercise } from '../../share/assignment';
import type { BundledExercise } from '../exercise/bundled-exercises';
import type { Answerable } from '../answers/task';
import { withTaskName } from '../answers/task-name';
import { forWhom } from './exercise';
import { generatedSetOf } from '../../share/generated-set';
import { ownerIn } from '../answers/owner';

export interface AssignmentTask {
  id: string;
  /** Null if this version of the page does not know the exercise. */
  known: { title: string; task: Answerable } | null;
}

export function exercisesOf(
  assignment: Assignment,
  bundled: readonly BundledExercise[],
  studentName: string,
  owner = ownerIn(assignment),
): AssignmentTask[] {
  return assignment.exercises.map((exercise) => {
    const summary = summaryOf(exercise, bundled);
    const known = summary && {
      title: summary.title,
      task: withTaskName({ ...forWhom(exercise, assignment), studentName, owner, kind: summary.kind }),
    };
    return { id: idOfExercise(exercise), known };
  });
}

type Summary = Pick<Answerable, 'kind'> & { title: string };

function summaryOf(exercise: AssignmentExercise, bundled: readonly BundledExercise[]): Summary | null {
  if ('text' in exercise) {
    const { kind } = JSON.parse(exercise.text) as Summary;
    return { kind, title: nameOf(exercise.text)?.title ?? '' };
  }
  const set = generatedSetOf(exercise.id);
  if (set) return { kind: 'puzzles', title: set.title };
  return bundled.find(({ id }) => id === exercise.id) ?? null;
}
