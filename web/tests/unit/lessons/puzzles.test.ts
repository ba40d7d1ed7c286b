import { expect, test } from 'vitest';
import { refusable } from '../../../src/engine/core/core';
import {
  generate_puzzle,
  pose_puzzle,
  read_puzzle,
  solve_puzzle,
} from '../../../src/engine/pkg/raft_playground.js';
import { withNewReplica, withoutReplica, withTerm } from '../../../src/puzzles/logs/edits';
import { codeOf, makeExam, readPlan, type ExamPlan } from '../../../src/puzzles/exam/exam-plan';
import { OTHER_EXAMPLES, PAPER_EXAMPLES } from '../../../src/puzzles/logs/examples';
import { unambiguous } from '../../../src/puzzles/logs/stored-logs';
import type { PuzzleSpec } from '../../../src/puzzles/logs/types';
import { packed } from '../../../src/share/packing';
import { puzzleFragment, readPuzzleLink } from '../../../src/share/puzzle-link';
import { realCore } from '../real-core';

(await realCore())();

const generate = (spec: PuzzleSpec) => Promise.resolve(refusable(generate_puzzle)(spec));

test('each example shows what its title says', () => {
  const answers = [...PAPER_EXAMPLES, ...OTHER_EXAMPLES].map(({ title, lines }) => {
    const { occurrence, safety, winners } = solve_puzzle(read_puzzle(lines.join('\n')));
    return [title, { reason: occurrence.reason, safe: safety?.index, winners }];
  });
  expect(Object.fromEntries(answers)).toMatchObject({
    'Figure 7': { reason: null },
    'Figure 7, with the leader down': { safe: 9, winners: [1, 3, 4] },
    'Figure 8 (c)': { safe: 1 },
    'Figure 8 (e)': { safe: 3 },
    'The longest log cannot win': { reason: null, winners: [1, 2, 3] },
    'Log Matching fails': { reason: 'log_matching' },
    'A leader that nobody elected': { reason: 'election' },
    'On a majority, but not safe': { safe: 0 },
    'A follower to repair': { reason: null },
  });
});

test('edits leave no gap, no duplicate name, and the same leader', () => {
  const puzzle = read_puzzle('S1: 1\nS2: ?\nS3: 1 2 (leader of term 2)\nS4: -');
  expect(withTerm(puzzle, { replica: 0, index: 3 }, 2).replicas[0]!.log).toEqual([1, 2, 2]);
  expect(withTerm(puzzle, { replica: 1, index: 1 }, 1).replicas[1]!.log).toEqual([1]);
  const smaller = withoutReplica(puzzle, 0);
  expect(smaller.leader).toEqual({ replica: 1, term: 2 });
  expect(withoutReplica(puzzle, 2).leader).toBeNull();
  expect(withNewReplica(smaller).replicas.map(({ name }) => name)).toEqual(['S2', 'S3', 'S4', 'S5']);
});

const PRACTICE = { version: 1, question: 'safe', difficulty: 'hard', seed: 4_000_000_000 } as const;

test('links of version 1 open', async () => {
  const read = await Promise.all(
    [
      '#puzzle.1.eJyrVsrJTy9WslIKNrRSMFQwiskLNrJSsAdSxlYKugoaKfnleZoxeUo6SiX5BZnJQIXlmXl5qUXFSrUA8kERlg',
      '#puzzle.1.eJyrViooSkwuyUxOVbKqVipLLSrOzM9TsjLUUSosTS0uAXOUihPTUpV0lFIy09Iyk0tzSiqBYhmJRSlAseLU1BQlKxMDGKitBQCHbBpj',
    ].map(readPuzzleLink),
  );
  expect(read).toEqual([
    { logs: 'S1: 1 2\nS2: ?\nS3: - (down)\n', topic: 'winners' },
    { practice: PRACTICE },
  ]);
});

test('a bad link is refused with its cause', async () => {
  const link = await puzzleFragment({ practice: PRACTICE });
  const of = async (value: unknown) => `#puzzle.1.${await packed(JSON.stringify(value))}`;
  const cases: [string, RegExp][] = [
    [link.replace('.1.', '.2.'), /newer version/],
    [await of([]), /not an object/],
    [await of({ logs: 7 }), /not a string/],
    [await of({ logs: '1 '.repeat(5000) }), /8000 bytes/],
    [await of({ practice: { ...PRACTICE, seed: -1 } }), /whole number/],
    [await of({ practice: { ...PRACTICE, question: 'toString' } }), /one of possible/],
  ];
  for (let length = '#puzzle.1.'.length; length < link.length; length++)
    cases.push([link.slice(0, length), /damaged/]);
  for (const [fragment, cause] of cases) {
    const read = await readPuzzleLink(fragment);
    expect('message' in read && read.message, fragment).toMatch(cause);
  }
});

const PLAN: ExamPlan = {
  seed: 7,
  variants: 6,
  questions: [
    { question: 'winners', difficulty: 'easy' },
    { question: 'winners', difficulty: 'easy' },
  ],
};

async function logsOfExam(plan: ExamPlan, generator = generate) {
  const made = await makeExam(plan, {
    generate: generator,
    pose: ({ logs, question }) => Promise.resolve(refusable(pose_puzzle)(logs, question)),
  });
  if (made === null || 'refused' in made) throw new Error('no exam');
  const logs = made.answer.variants.flat().map(({ puzzle }) => JSON.stringify(puzzle));
  return { logs, repeats: made.answer.repeats };
}

test('an exam has no puzzle twice, and more variants keep the earlier ones', async () => {
  const { logs, repeats } = await logsOfExam(PLAN);
  expect([new Set(logs).size, repeats]).toEqual([12, 0]);
  const fewer = await logsOfExam({ ...PLAN, variants: 2 });
  expect(fewer.logs).toEqual(logs.slice(0, 4));
});

test('an exam counts the puzzles that it had to repeat', async () => {
  const only = await generate({ ...PRACTICE, difficulty: 'easy' });
  const { repeats } = await logsOfExam(PLAN, () => Promise.resolve(only));
  expect(repeats).toBe(11);
});

test('the seeds and the code of a printed exam never change', async () => {
  const asked: number[][] = [];
  await logsOfExam({ ...PLAN, variants: 2 }, (spec) => {
    asked.push([spec.version, spec.seed]);
    return generate(spec);
  });
  expect(asked).toEqual([0, 20, 200, 220].map((offset) => [1, 1_401_181_143 + offset]));
  expect([codeOf(PLAN), codeOf({ ...PLAN, seed: 8 })]).toEqual(['274', '517']);
});

test('seven-digit seeds use version 2, and a drawing is the same in every variant', async () => {
  const drawn = { question: 'safe', logs: '1 2\n1 2\n1', points: 2.5 } as const;
  const plan = { seed: 1_000_007, variants: 2, lines: 4, questions: [drawn, PLAN.questions[0]!] };
  const versions: number[] = [];
  const { logs, repeats } = await logsOfExam(plan, (spec) => {
    versions.push(spec.version);
    return generate(spec);
  });
  const own = JSON.stringify(read_puzzle(drawn.logs));
  expect([versions, repeats, logs[0], logs[2]]).toEqual([[2, 2], 0, own, own]);
  expect(readPlan(JSON.stringify(plan))).toEqual(plan);
});

test('stored logs open even if a row looks like a header', () => {
  const { replicas } = read_puzzle(unambiguous('Ann: 1 2 3 (down)\nS2: 1 2\nS3: 1\nS4: -\n'));
  expect(replicas[0]).toEqual({ name: 'Ann', log: [1, 2, 3], down: true });
});

test('a stored plan is read back, and a damaged one is ignored', () => {
  expect(readPlan(JSON.stringify(PLAN))).toEqual(PLAN);
  const damaged = [
    { variants: 0 },
    { variants: 201 },
    { seed: '7' },
    { questions: [] },
    { questions: [null] },
  ];
  for (const part of damaged) expect(readPlan(JSON.stringify({ ...PLAN, ...part }))).toBeNull();
  expect(readPlan('')).toBeNull();
});
