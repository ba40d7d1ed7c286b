/** A student's answers to a ready homework, or to a private copy. The core must be loaded. */
import { readdirSync, readFileSync } from 'node:fs';
import { askExercise } from '../src/engine/jobs/ask-exercise';
import type { ReplicaAnswer } from '../src/engine/pkg/raft_playground';
import type { TimedAction } from '../src/engine/protocol/exercise-protocol';
import { nameOfAssignment } from '../src/share/assignment-id';
import { idsOfTasks, type Assignment } from '../src/share/assignment';
import { puzzleSetOf } from '../src/share/puzzle-set';
import { replicaSetOf } from '../src/share/replica-set';

const CRATE = new URL('../../crate/', import.meta.url);

const read = (path: string): string => readFileSync(new URL(path, CRATE), 'utf8');

interface Task {
  exercise: string;
  studentName: string;
  key?: string;
}

/** The page cannot reveal these, so they are known only for the pinned students, without a salt. */
function pinnedAnswers({ exercise, studentName }: Task): ReplicaAnswer[] {
  const lines = read('what-if/src/replica/pinned.txt').trim().split('\n');
  const cases = lines.map((line) => JSON.parse(line) as [string, string, unknown, ReplicaAnswer]);
  return cases.filter(([id, name]) => id === exercise && name === studentName).map((pinned) => pinned[3]);
}

function solved(task: Task): string {
  if (replicaSetOf(task.exercise)) {
    return task.key
      ? untouched(task)
      : askExercise({ ask: 'submission', ...task, answers: pinnedAnswers(task) });
  }
  if (puzzleSetOf(task.exercise)) {
    const answers = askExercise({ ask: 'puzzles', ...task }).map(({ answer }) => answer);
    return askExercise({ ask: 'submission', ...task, answers });
  }

  const folder = readdirSync(new URL('exercises', CRATE)).find((name) => name.endsWith(task.exercise))!;
  const run = JSON.parse(read(`exercises/${folder}/solution.json`)) as {
    actions: TimedAction[];
    until_ms: number;
  };
  return askExercise({ ask: 'submission', ...task, ...run });
}

export function untouched(task: Task): string {
  const set = replicaSetOf(task.exercise) ?? puzzleSetOf(task.exercise);
  if (set)
    return askExercise({
      ask: 'submission',
      ...task,
      answers: Array.from({ length: set.count }, () => null),
    });
  return askExercise({ ask: 'submission', ...task, actions: [], until_ms: 10_000 });
}

/** The files of a submission, by their names. */
export function answersTo(
  assignment: Assignment,
  studentName = 'Ann',
  work = solved,
): Record<string, string> {
  const files = idsOfTasks(assignment).map((exercise): [string, string] => {
    const answer = JSON.parse(
      work({ exercise, studentName, ...(assignment.key && { key: assignment.key }) }),
    ) as object;
    return [`${exercise}.json`, JSON.stringify({ ...answer, made_for: nameOfAssignment(assignment) })];
  });
  return Object.fromEntries(files);
}
