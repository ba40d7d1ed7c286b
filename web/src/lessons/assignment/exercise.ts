/** Which version of an exercise a student in an assignment gets. */
import type { ForWhom } from '../../engine/protocol/exercise-protocol';
import { currentAssignment } from '../../panels/tasks/assignment';
import { idOfExercise, pointsOf, type Assignment, type AssignmentExercise } from '../../share/assignment';

/** Prefers the assignment's version of a bundled exercise, because the teacher judges only that one. */
export function resolveExercise(id: string): ForWhom {
  const now = currentAssignment.value;
  const found = now?.exercises.find((exercise) => idOfExercise(exercise) === id);
  return now && found ? forWhom(found, now) : { exercise: id };
}

export const forWhom = (exercise: AssignmentExercise, { key }: Assignment) => ({
  exercise: 'id' in exercise ? exercise.id : exercise.text,
  ...(key === undefined ? {} : { key }),
});

export const isAssigned = (id: string): boolean =>
  currentAssignment.value?.exercises.some((exercise) => idOfExercise(exercise) === id) ?? false;

/** Adds what the task is worth, if the teacher has given points. */
export function withPoints(about: string, id: string): string {
  const points = currentAssignment.value?.points;
  if (points === undefined) return about;
  const maxPoints = pointsOf(points, id);
  return `${about} · ${maxPoints} ${maxPoints === 1 ? 'point' : 'points'}`;
}
