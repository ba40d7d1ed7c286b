/** "You are the replica" as a task of an assignment, in WebAssembly. */
import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { askExercise } from '../../../src/engine/jobs/ask-exercise';
import * as core from '../../../src/engine/pkg/raft_playground.js';
import { branchesOf } from '../../../src/replica/branches';
import { idOfReplicaSet, replicaSetOf } from '../../../src/share/replica-set';
import { realCore } from '../real-core';

beforeAll(async () => {
  await realCore();
});

type Pinned = [
  id: string,
  studentName: string,
  core.ReplicaCase,
  raft: core.ReplicaAnswer,
  guess: core.ReplicaAnswer,
  isRight: boolean,
];

const PINNED = ['pinned.txt', 'pinned-v2.txt']
  .map((name) =>
    readFileSync(new URL(`../../../../crate/what-if/src/replica/${name}`, import.meta.url), 'utf8'),
  )
  .flatMap((text) => text.trim().split('\n'))
  .map((line) => JSON.parse(line) as Pinned);

const nameOf = ([id, studentName]: Pinned): string => `${id} of ${studentName}`;

function graded(exercise: string, studentName: string, answers: (core.ReplicaAnswer | null)[]) {
  return askExercise({
    ask: 'judge',
    submission: askExercise({ ask: 'submission', exercise, studentName, answers }),
  });
}

test.for([...new Set(PINNED.map(nameOf))])('%s has the same cases and grades as in native code', (name) => {
  const lines = PINNED.filter((line) => nameOf(line) === name);
  const [exercise, studentName] = lines[0]!;
  expect(askExercise({ ask: 'cases', exercise, studentName })).toEqual(lines.map((line) => line[2]));

  const solutions = lines.map((line) => line[3]);
  expect(graded(exercise, studentName, solutions)).toMatchObject({ verdict: 'solved', score: 1 });

  const guesses = lines.map((line) => line[4]);
  expect(graded(exercise, studentName, guesses).part_scores).toEqual(lines.map((line) => Number(line[5])));
});

test('a student’s page gets only what the replica knows, and a verdict names no rule', () => {
  const task = { exercise: 'replica-v1-all-24', studentName: 'Ann' };
  const cases = askExercise({ ask: 'cases', ...task });
  const keys = new Set(cases.flatMap((one) => Object.keys(one)));
  expect([...keys].toSorted().join(' ')).toBe(
    'commitIndex followers log me message role size term votedFor votes',
  );

  const answers = cases.map(({ term, role }) => ({ term, role, reply: true }));
  const { parts, reason } = graded(task.exercise, task.studentName, answers);
  expect(reason).toMatch(/^fully correct answers: \d+ of 24$/);
  for (const { says, measured } of parts) {
    expect(`${says} ${measured}`).toMatch(/^Case \d+ is answered correctly\. (right|wrong)$/);
  }
});

test('the page and the core read the same ids', () => {
  const isKnownToCore = (exercise: string): boolean => {
    try {
      return core.assigned_cases({ exercise }).length > 0;
    } catch {
      return false;
    }
  };
  for (const topic of ['log', 'logs', 'constructor']) {
    for (const count of ['0', '1', '2', '02', '7', '24', '26', '']) {
      const id = `replica-v1-${topic}-${count}`;
      const set = replicaSetOf(id);
      expect(set && idOfReplicaSet(set), id).toBe(isKnownToCore(id) ? id : null);
    }
  }
});

test('in its example, each idea’s misconception is wrong and does harm', () => {
  for (let idea = 1; idea <= 12; idea++) {
    const { spec, misconception } = core.replica_case({
      branch: branchesOf([idea])[0]!,
      isExample: true,
      seed: idea,
    });
    const verdict = core.judge_replica(spec, misconception!);
    expect(verdict.isRight, `idea ${idea}`).toBe(false);
    expect(core.judge_replica(spec, verdict.raft).isRight, `idea ${idea}`).toBe(true);
    expect(core.replica_consequence(spec, misconception!).kind, `idea ${idea}`).toBe('harm');
  }
});
