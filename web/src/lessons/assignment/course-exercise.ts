/** Which version of an exercise a student in a course gets. */
import type { ForWhom } from '../../engine/protocol/exercise-protocol';
import { course } from '../../panels/course';
import { idOfExercise, pointsOf, type Course, type CourseExercise } from '../../share/course';

/** Prefers the course's version of a bundled exercise, because the teacher judges only that one. */
export function resolveExercise(id: string): ForWhom {
  const now = course.value;
  const found = now?.exercises.find((exercise) => idOfExercise(exercise) === id);
  return now && found ? forWhom(found, now) : { exercise: id };
}

export const forWhom = (exercise: CourseExercise, { key }: Course) => ({
  exercise: 'id' in exercise ? exercise.id : exercise.text,
  ...(key === undefined ? {} : { key }),
});

export const isInCourse = (id: string): boolean =>
  course.value?.exercises.some((exercise) => idOfExercise(exercise) === id) ?? false;

/** Adds what the task is worth, if the teacher has given points. */
export function withPoints(about: string, id: string): string {
  const points = course.value?.points;
  if (points === undefined) return about;
  const worth = pointsOf(points, id);
  return `${about} · ${worth} ${worth === 1 ? 'point' : 'points'}`;
}
