/** `grade` and `search` without a program. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { CLI, call } from '../../../tests/command-line';

test('a CS 3700 test is graded with its tiers and a second opinion', async () => {
  const { status, stdout } = await call(['grade', 'simple-2', '--seeds', '3']);
  expect(stdout).toMatch(/simple-2: passed 3 of 3 seeds/);
  expect(stdout).toMatch(/total_msgs +\d+ +bonus +below 2200, 4000, 5000/);
  expect(stdout).toMatch(/linearizable, invariants held, no storm/);
  expect(status).toBe(0);
});

test('reports are JSON lines in the order of tests and seeds, whichever thread finishes first', () => {
  const args = ['grade', 'simple-1', 'crash-1', '--seeds', '9', '--first', '4', '--json'];
  const stdout = execFileSync(process.execPath, [CLI, ...args], { encoding: 'utf8' });
  const lines = stdout.trim().split('\n');
  const reports = lines.map((line) => JSON.parse(line) as { test: string; seed: number; passed: boolean });
  const expected = ['simple-1', 'crash-1'].flatMap((name) =>
    Array.from({ length: 9 }, (_, index) => `${name} ${index + 4}`),
  );
  expect(reports.map(({ test: name, seed }) => `${name} ${seed}`)).toEqual(expected);
  expect(reports.every(({ passed }) => passed)).toBe(true);
});

test('a failed test is exit status 1, and a bad test file 2', async () => {
  const hopeless = '{"lifetime": 5, "replicas": 5, "requests": 20, "drops": 1}';
  const { status, stdout } = await call(['grade', '-'], hopeless);
  expect(stdout).toContain('no put was acknowledged: at least 1 is required');
  expect(status).toBe(1);
  const wrong = '{"lifetime": 5, "replicas": 2, "requests": 20}';
  const said = 'test.replicas: 2 is not allowed: expected a whole number from 3 to 21';
  expect(await call(['grade', '-'], wrong)).toMatchObject({
    status: 2,
    stderr: expect.stringContaining(said) as string,
  });
  expect(await call(['grade', '--seeds', '0'])).toMatchObject({ status: 2 });
  expect(await call(['grade', 'simple-1', '--profile', 'nowhere.json'])).toMatchObject({ status: 2 });
});

test('the table explains each figure below bonus, and counts the seeds that still earned it', async () => {
  // Like unreliable-3, except that half of the seeds stay below the first bound.
  const work = { lifetime: 30, replicas: 5, requests: 500, mix: 0.2, drops: 0.15 };
  const lossy = JSON.stringify({ ...work, tests: { benchmarks: { total_msgs: [2070, 4500, 6000] } } });
  const { stdout } = await call(['grade', 'simple-2', '-', '--seeds', '40', '--markdown'], lossy);
  const [head, , simple, unreliable] = stdout.split('\n');
  expect(head).toContain('below bonus, because');
  expect(simple).toMatch(/\| failures, duplicates: nothing is below 0 \|$/);
  expect(unreliable).toMatch(
    /total_msgs: one by one, 400 puts × 2 followers × 2\.56 messages = 2048, .* \(bonus on \d+ of 40\)/,
  );
});

test.each([
  [['grade', '--seeds', 'ten'], '--seeds is "ten": expected a whole number from 1 to 100000'],
  [['grade', '--json', '--markdown'], '--json and --markdown cannot be used together'],
  [
    ['grade', 'simple-9'],
    'cannot read simple-9: no such file or directory; and the course has no test with this name',
  ],
])('%j is reported with exit status 2', async (args, said) => {
  expect(await call(args)).toEqual({ status: 2, stdout: '', stderr: `${said}\n` });
});

test('a search without a defense writes a small scenario that breaks, and names an unknown fault', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'raft-defense-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const search = (...more: string[]) =>
    spawnSync(process.execPath, [CLI, 'search', ...more], { cwd: folder, encoding: 'utf8' });
  const found = search('--defence', 'RefuseEmptyDisk', '--out', 'found.json');
  expect(found).toMatchObject({ status: 1, stdout: expect.stringContaining('wiped') as string });
  expect((await call(['run', join(folder, 'found.json')])).status).toBe(1);
  expect(search('--built-in', '--faults', 'wipe')).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('wipes, corruption') as string,
  });
});
