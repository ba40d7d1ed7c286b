import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import type { Result } from '../../../src/grading/results';
import type { Program } from '../../../src/files/program';
import { starter } from '../../runtimes/starters';
import { codeSubmissionFile, programFile } from '../../../src/share/shared-program';
import { STEPS } from '../../../src/grading/steps';
import { edited } from './wrong-solutions';

const script = fileURLToPath(new URL('../../../dist/cli.mjs', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'raft-submissions-'));
afterAll(() => rmSync(folder, { recursive: true }));

const node = (...args: string[]) => spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' });

function write(path: string, text: string): void {
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  writeFileSync(join(folder, path), text);
}

const submission = (where: string, studentName: string, program: Program): void =>
  write(`${where}/${studentName}.json`, codeSubmissionFile({ step: 'short', studentName, ...program }));

const complete = starter('javascript', 'complete');
const step = { ...STEPS[0], id: 'short', schedules: 2 };
write(
  'step.json',
  programFile({ ...complete, step, test: null, seed: 1, amongOurs: true, meanings: {}, actions: [], now: 0 }),
);

test('verify tells programs apart that are right, wrong, loop, flood or read a file of others', () => {
  const starting = (code: string): Program => edited('javascript', 'super();', `super(); ${code}`);
  submission(
    'in',
    'floods',
    starting("for (let i = 0; i < 5000; i++) this.send({ dst: 'FFFF', type: 'x' });"),
  );
  submission('in', 'loops', starting('for (;;);'));
  submission('in', 'reads', starting("process.getBuiltinModule('fs').readFileSync('in/right.json');"));
  submission('in', 'right', complete);
  // It hides its faults from the core that runs beside it. The judge has a core of its own.
  const blinds =
    "const { includes } = []; Array.prototype.includes = function (x) { return x !== 'votes' && includes.call(this, x); };";
  submission('in', 'wrong', starting(`this.onRequestVote = () => {}; ${blinds}`));
  const { stdout } = node(script, 'verify', 'in', '--exercise', 'step.json', '--json');
  const results = stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as Result);
  expect(results.map(({ verdict, reason }) => [verdict, reason.split(/[:,]/)[0]])).toEqual([
    ['too-much-work', 'it produces too much output'],
    ['too-much-work', 'it loops forever'],
    ['not-allowed', 'it tries to access something outside its sandbox'],
    ['solved', ''],
    ['unsolved', 'No response'],
  ]);
});

test('the salt decides hidden schedules, which catch what the student’s own check has missed', () => {
  submission('lucky', 'ada', edited('javascript', ' && isUpToDate', ''));
  const verify = (salt: string): string =>
    node(script, 'verify', 'lucky', '--exercise', 'step.json', '--salt', salt).stdout;
  expect(verify('pepper')).toContain(': solved');
  expect(verify('dill')).toContain('Vote for an older log, in hidden schedule 1');
});

test('the Gradescope bundle judges Python with nothing but its own files', () => {
  submission('submission', 'ada', starter('python', 'complete'));
  expect(node(script, 'gradescope', 'source', '--exercise', 'step.json', '--expect', 'short').stderr).toBe(
    '',
  );
  node('source/cli.mjs', 'gradescope', 'source', '--grade', 'submission', '--out', 'results.json');
  expect(JSON.parse(readFileSync(join(folder, 'results.json'), 'utf8'))).toMatchObject({
    tests: [{ score: 10 }, { name: 'Your upload', score: 0 }],
  });
});

test('search writes a scenario in which the invariant breaks again', () => {
  const { status, stdout } = node(script, 'search', '--rule', 'CandidateLogUpToDate', '--out', 'found.json');
  expect([status, stdout]).toEqual([1, expect.stringMatching(/^3 replicas.*ms {2}LeaderCompleteness: /s)]);
  expect(node(script, 'run', 'found.json').stdout).toContain('LeaderCompleteness');
});
