/** Chooses among the files of `--exercise`, by the rule in `grading/versions.ts`. Their order changes nothing. */
import { unseal_keys } from '../../src/engine/pkg/raft_playground.js';
import { indexBy } from '../../src/grading/class/names/index-by';
import {
  asAssignment,
  compareGrading,
  descendsFrom,
  joinedHistory,
  withTask,
  type Graded,
} from '../../src/grading/versions';
import { identityOf } from '../../src/share/assignment-id';
import { idOfExercise, idOfStep, idsOfTasks, pointsOf, type Course } from '../../src/share/course';
import { warn } from '../output';
import { Failure } from '../status';

export interface CourseFile {
  file: string;
  course: Course;
}

export interface TaskFile {
  file: string;
  id: string;
  text: string;
}

const refusal = (one: { file: string }, other: { file: string }, what: string): Failure =>
  new Failure(
    `${one.file} and ${other.file} grade ${what} differently, and nothing shows which is newer. Pass only the right one`,
  );

/** One version of each assignment, with the tasks' own files as edits. The core must be loaded. */
export async function chosenVersions(
  courses: readonly CourseFile[],
  tasks: readonly TaskFile[],
  salts: readonly string[],
): Promise<Course[]> {
  const keysOf = (exercise: string) => Promise.resolve(unseal_keys({ exercise, salts: [...salts] }) ?? null);
  const gradeAlike = async (one: Graded, other: Graded) =>
    (await compareGrading(one, other, keysOf)) === 'same';

  for (const [first, ...others] of indexBy(tasks, ({ id }) => [id]).values()) {
    for (const other of others) {
      if (!(await gradeAlike(asAssignment(first!.text), asAssignment(other.text))))
        throw refusal(first!, other, 'one task');
    }
  }

  const chosen: CourseFile[] = [];
  for (const versions of indexBy(courses, ({ course }) => [identityOf(course)]).values()) {
    const { file, course } = await newestOf(versions, gradeAlike);
    chosen.push({ file, course: tasks.reduce((edited, { id, text }) => withTask(edited, id, text), course) });
  }

  // A submission names its task by the ID alone, so two assignments must agree on it.
  for (const [id, [first, ...others]] of indexBy(chosen, ({ course }) => idsOfTasks(course))) {
    for (const other of others) {
      if (!(await gradeAlike(onlyTask(first!.course, id), onlyTask(other.course, id))))
        throw refusal(first!, other, 'one task');
    }
  }
  return chosen.map(({ course }) => course);
}

async function newestOf(
  versions: readonly CourseFile[],
  gradeAlike: (one: Graded, other: Graded) => Promise<boolean>,
): Promise<CourseFile> {
  const isOlder = ({ course }: CourseFile): boolean =>
    versions.some(
      (other) =>
        descendsFrom(other.course.history, course.history) &&
        !descendsFrom(course.history, other.course.history),
    );
  const latest = versions
    .filter((one) => !isOlder(one))
    .sort((one, other) => (one.file < other.file ? -1 : 1));
  const [first = versions[0]!, ...others] = latest;

  let { history } = first.course;
  for (const other of others) {
    const isAlike = first.course.key === other.course.key && (await gradeAlike(first.course, other.course));
    if (!isAlike) throw refusal(first, other, 'one assignment');
    history = joinedHistory(history, other.course.history);
  }

  for (const { file } of versions.filter(isOlder))
    warn(`${file} is not used, because ${first.file} is newer`);
  return { file: first.file, course: { ...first.course, ...(history?.length && { history }) } };
}

function onlyTask({ exercises, steps = [], points }: Course, id: string): Graded {
  return {
    exercises: exercises.filter((one) => idOfExercise(one) === id),
    steps: steps.filter((one) => idOfStep(one) === id),
    points: { [id]: pointsOf(points, id) },
  };
}
