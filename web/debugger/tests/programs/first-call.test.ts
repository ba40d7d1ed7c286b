/** The first calls that a student or a teacher types. Go must be on the PATH. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text as textOf } from 'node:stream/consumers';
import { afterAll, expect, test } from 'vitest';
import { starter } from '../../runtimes/starters';
import { writeLab } from './lab-folders';
import { CLI } from './open-lab';
import { writeRawNode } from './rawnode-folders';
import { runCli } from './run-cli';
import { skipWithout } from '../../../tests/system';

const top = mkdtempSync(join(tmpdir(), 'raft-first-'));
afterAll(() => rmSync(top, { recursive: true }));

const cli = (call: string, folder = '.') => runCli(call.split(' '), join(top, folder));

function write(folder: string, file: string, text: string): void {
  mkdirSync(join(top, folder), { recursive: true });
  writeFileSync(join(top, folder, file), text);
}

const CORRECT = starter('javascript', 'complete').files['replica.js']!;

test('a bare search finds the bug in the current folder, and not in a copy of etcd beside it', () => {
  const panics = 'panic("\\x1b[2J\\a")\n\treturn rf.term, rf.role';
  writeLab(join(top, 'lab'), 2025, ['return rf.term, rf.role', panics]);
  writeRawNode(join(top, 'lab/reference/raft'), 'etcd');
  const { stdout, status } = cli('search --first --seeds 1', 'lab');
  expect(stdout).toMatch(
    /^Error: .*\?\[2J\?.*\nbug 1 of 1, .*\?\[2J\?.*etcd-style Raft in reference.raft was not searched/s,
  );
  expect(stdout).toMatch(
    /\nSearched src.raft1 \(MIT 6\.5840, Go\)\.\n\nFound 1 bug:\n {2}1\. Error at .* without any fault\.\n$/,
  );
  expect(status).toBe(1);
});

test('one Go folder in a class costs only its own row, with a pattern and options after it', () => {
  write('class/ada', 'main.go', 'package main\n');
  write('class/bob', 'replica.js', CORRECT);
  const rows = cli('search class/* --seeds 1 --faults loss --json --unsandboxed').stdout.trim().split('\n');
  expect(rows.map((row): unknown => JSON.parse(row))).toMatchObject([
    { folder: 'class/ada', result: 'not tried' },
    {
      folder: 'class/bob',
      result: 'nothing broke',
      code: { path: join('class/bob/replica.js'), protocol: 'course' },
    },
  ]);
});

test('grade --virtual takes its program without --, and names it', () => {
  write('short', 'test.json', '{"lifetime": 5, "replicas": 3, "requests": 5, "start_wait": 2}');
  write('short', 'replica.js', CORRECT);
  expect(cli('grade test.json replica.js --virtual', 'short').stdout).toMatch(/\nGraded replica\.js\.\n$/);
});

test('Ctrl+C says how far a search without a bug got', async ({ skip }) => {
  skipWithout('way to send Ctrl+C from Node', skip);
  write('long', 'replica.js', CORRECT);
  const child = spawn(process.execPath, [CLI, 'search', 'long', '--seeds', '100000'], { cwd: top });
  // It says which file it starts.
  child.stderr.once('data', () => child.kill('SIGINT'));
  const [stdout, [status]] = await Promise.all([
    textOf(child.stdout),
    once(child, 'close') as Promise<[number]>,
  ]);
  expect(stdout).toMatch(/^Stopped after \d+ of 100,000 schedules\. No bug was found so far\.\n/);
  expect(status).toBe(130);
});
