/** Chooses the newest version of each assignment among the files of `--exercise`, and fails if that is unclear. */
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
import { idOfExercise, idOfStep, idsOfTasks, pointsOf, type Assignment } from '../../src/share/assignment';
import { warn } from '../output';
import { Failure } from '../status';

export interface AssignmentFile {
  file: string;
  assignment: Assignment;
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
  assignments: readonly AssignmentFile[],
  tasks: readonly TaskFile[],
  salts: readonly string[],
): Promise<Assignment[]> {
  const keysOf = (exercise: string) => Promise.resolve(unseal_keys({ exercise, salts: [...salts] }) ?? null);
  const gradeAlike = async (one: Graded, other: Graded) =>
    (await compareGrading(one, other, keysOf)) === 'same';

  for (const [first, ...others] of indexBy(tasks, ({ id }) => [id]).values()) {
    for (const other of others) {
      if (!(await gradeAlike(asAssignment(first!.text), asAssignment(other.text))))
        throw refusal(first!, other, 'one task');
    }
  }

  const chosen: AssignmentFile[] = [];
  for (const versions of indexBy(assignments, ({ assignment }) => [identityOf(assignment)]).values()) {
    const { file, assignment } = await newestOf(versions, gradeAlike);
    chosen.push({
      file,
      assignment: tasks.reduce((edited, { id, text }) => withTask(edited, id, text), assignment),
    });
  }

  // A submission names its task by the ID alone, so two assignments must agree on it.
  for (const [id, [first, ...others]] of indexBy(chosen, ({ assignment }) => idsOfTasks(assignment))) {
    for (const other of others) {
      if (!(await gradeAlike(onlyTask(first!.assignment, id), onlyTask(other.assignment, id))))
        throw refusal(first!, other, 'one task');
    }
  }
  return chosen.map(({ assignment }) => assignment);
}

async function newestOf(
  versions: readonly AssignmentFile[],
  gradeAlike: (one: Graded, other: Graded) => Promise<boolean>,
): Promise<AssignmentFile> {
  const isOlder = ({ assignment }: AssignmentFile): boolean =>
    versions.some(
      (other) =>
        descendsFrom(other.assignment.history, assignment.history) &&
        !descendsFrom(assignment.history, other.assignment.history),
    );
  const latest = versions
    .filter((one) => !isOlder(one))
    .sort((one, other) => (one.file < other.file ? -1 : 1));
  const [first = versions[0]!, ...others] = latest;

  let { history } = first.assignment;
  for (const other of others) {
    const isAlike =
      first.assignment.key === other.assignment.key && (await gradeAlike(first.assignment, other.assignment));
    if (!isAlike) throw refusal(first, other, 'one assignment');
    history = joinedHistory(history, other.assignment.history);
  }

  for (const { file } of versions.filter(isOlder))
    warn(`${file} is not used, because ${first.file} is newer`);
  return { file: first.file, assignment: { ...first.assignment, ...(history?.length && { history }) } };
}

function onlyTask({ exercises, steps = [], points }: Assignment, id: string): Graded {
  return {
    exercises: exercises.filter((one) => idOfExercise(one) === id),
    steps: steps.filter((one) => idOfStep(one) === id),
    points: { [id]: pointsOf(points, id) },
  };
}
