/** The exercises of a course, with what the list of tasks and the submission need to know about each. */
import { idOfExercise, nameOf, type Course, type CourseExercise } from '../../share/course';
import type { BundledExercise } from '../exercise/bundled-exercises';
import type { Answerable } from '../answers/task';
import { forWhom } from './course-exercise';
import { generatedSetOf } from '../../share/generated-set';
import { ownerIn } from '../answers/owner';

export interface CourseTask {
  id: string;
  /** Null if this version of the page does not know the exercise. */
  known: { title: string; task: Answerable } | null;
}

export function exercisesOf(
  course: Course,
  bundled: readonly BundledExercise[],
  tag: string,
  owner = ownerIn(course),
): CourseTask[] {
  return course.exercises.map((exercise) => {
    const summary = summaryOf(exercise, bundled);
    const known = summary && {
      title: summary.title,
      task: { ...forWhom(exercise, course), tag, owner, kind: summary.kind },
    };
    return { id: idOfExercise(exercise), known };
  });
}

type Summary = Pick<Answerable, 'kind'> & { title: string };

function summaryOf(exercise: CourseExercise, bundled: readonly BundledExercise[]): Summary | null {
  if ('text' in exercise) {
    const { kind } = JSON.parse(exercise.text) as Summary;
    return { kind, title: nameOf(exercise.text)?.title ?? '' };
  }
  const set = generatedSetOf(exercise.id);
  if (set) return { kind: 'puzzles', title: set.title };
  return bundled.find(({ id }) => id === exercise.id) ?? null;
}
