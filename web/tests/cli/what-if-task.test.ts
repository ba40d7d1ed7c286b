/** Grading "What if?" tasks by replay, in `verify` and in the autograder. */
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { askExercise } from '../../src/engine/jobs/ask-exercise';
import {
  what_if_gallery,
  type WhatIfResponse,
  type WhatIfTask,
} from '../../src/engine/pkg/raft_playground.js';
import { assignmentFileOf } from '../../src/share/assignment-link';
import { textOfQuestion } from '../../src/share/single-question';
import { call } from '../command-line';

const root = await mkdtemp(join(tmpdir(), 'what-if-task-'));
afterAll(() => rm(root, { recursive: true }));

const textOf = (task: WhatIfTask) =>
  textOfQuestion({ id: 'change', title: 'A change', kind: 'what-if', task });

const answerFile = (exercise: string, response: WhatIfResponse) =>
  JSON.stringify({
    ...(JSON.parse(
      askExercise({ ask: 'submission', exercise, studentName: 'Ann', answers: [response] }),
    ) as object),
    profile: '0123456789abcdef',
  });

function losingGame() {
  const { change, replicas, setup, solution } = what_if_gallery().challenges.find(
    ({ id }) => id === 'vote-twice',
  )!;
  return { change, replicas, moves: [...setup, ...solution] };
}

/** Runs `verify` on one student's files. */
async function verify(text: string, files: string[]) {
  const folder = await mkdtemp(join(root, 'case-'));
  const [assignment, submission] = [join(folder, 'week.course.json'), join(folder, 'submission')];
  await writeFile(
    assignment,
    assignmentFileOf({ title: 'Week 6', lessons: [], exercises: [{ text }], points: { change: 10 } }),
  );
  await mkdir(submission);
  for (const [nth, file] of files.entries()) await writeFile(join(submission, `${nth}.json`), file);
  return {
    folder,
    submission,
    ...(await call(['verify', submission, '--exercise', assignment, '--grades', '-'])),
  };
}

test('verify and the autograder give the same points for a verdict and any valid run', async () => {
  const evidence = losingGame();
  const { replicas, moves } = evidence;
  const own = textOf({ evidence });
  const harmless = textOf({ question: 'skip-term' });
  const otherRun: WhatIfResponse = {
    verdict: 'unsafe',
    replicas,
    moves: [{ type: 'restart', replica: 0 }, ...moves],
  };
  const cases: [string, WhatIfResponse[], number][] = [
    [own, [otherRun], 10],
    [own, [{ verdict: 'unsafe', replicas, moves: moves.slice(0, -1) }], 5],
    [own, [{ verdict: 'unsafe', replicas, moves: [{ type: 'write', replica: 99 }] }], 5],
    [own, [{ verdict: 'unsafe' }, { verdict: 'stalls' }], 0],
    [own, [{ verdict: 'unsafe' }, otherRun], 10],
    [harmless, [{ verdict: 'nothing found' }, {}], 10],
    [harmless, [otherRun], 0],
  ];
  for (const [nth, [text, responses, points]] of cases.entries()) {
    const { folder, submission, stdout } = await verify(
      text,
      responses.map((response) => answerFile(text, response)),
    );
    expect(stdout, `case ${nth}`).toContain(`,${points},${points},10,`);
    const settings = { salts: [''], expected: ['change'], points: 10, own: [text], minutes: 40 };
    await writeFile(join(folder, 'course.json'), JSON.stringify(settings));
    const out = join(folder, 'results.json');
    await call(['gradescope', folder, '--grade', submission, '--out', out]);
    expect(JSON.parse(await readFile(out, 'utf8')), `case ${nth}`).toMatchObject({ score: points });
  }
});

test('a disputed question, a change without a run, and a newer task are not graded', async () => {
  const disputed = what_if_gallery().questions.find((question) => question.disputed)!;
  const cases = [
    [textOf({ question: disputed.id }), 'disputed'],
    [
      textOf({ evidence: { ...losingGame(), change: 'timeout.term = currentTerm + 2' } }),
      'neither loses data nor gets stuck',
    ],
    [textOf({ question: 'skip-term' }).replace('"version":1', '"version":2'), 'newer version'],
  ] as const;
  for (const [text, cause] of cases) {
    const { status, stderr } = await verify(text, ['{}']);
    expect([status, stderr]).toEqual([2, expect.stringContaining(cause)]);
  }
});

test('an answer of version 1 counts for its own question only', () => {
  const submitted =
    '{"hand_in":1,"exercise":"change","version":"1-197a1451b0b71e24","engine":"","tag":"Ann","seed":0,"answers":[{"verdict":"nothing found"}]}';
  const verdictFor = (question: string) =>
    askExercise({ ask: 'judge', submission: submitted, own: [textOf({ question })] }).verdict;
  expect([verdictFor('skip-term'), verdictFor('own-terms')]).toEqual(['solved', 'other-version']);
});
