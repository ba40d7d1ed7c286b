/** `check` on a program in another language. Real runs only show crashes and wrong values, which no lag can change. */
import { execFileSync, spawnSync } from 'node:child_process';
import {
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { launcherAt, launcherOfCommand } from '../../cli/cs3700/real-time/launcher';
import {
  judge_live_milestones,
  judge_live_test,
  milestone_test,
  type ExamNote,
  type LiveRun,
} from '../../core/pkg/raft_debugger.js';
import { readPlayback } from '../../../src/engine/playback/format';
import type { CheckState } from '../../grading/check/check';
import { realCore } from '../real-core';
import { CLI } from './open-lab';

await realCore();

const top = mkdtempSync(join(tmpdir(), 'raft-real-time-'));
afterAll(() => rmSync(top, { recursive: true, maxRetries: 5 }));

function folderWith(name: string, files: Record<string, string>): string {
  const folder = join(top, name);
  mkdirSync(folder);
  for (const [file, text] of Object.entries(files)) writeFileSync(join(folder, file), text);
  return folder;
}

test('a Rust program is told how to build, and then hears of its crash and of its wrong value', () => {
  const cwd = folderWith('rust', { Makefile: '3700kvstore: main.rs\n\trustc --edition 2021 -o $@ $<\n' });
  copyFileSync(new URL('rafts/fixed-leader.rs', import.meta.url), join(cwd, 'main.rs'));

  function cli(BUG: string, ...args: string[]) {
    const env = { ...process.env, BUG, HOME: top, XDG_CACHE_HOME: top, LOCALAPPDATA: top };
    return spawnSync(process.execPath, [CLI, ...args], { cwd, env, encoding: 'utf8' });
  }

  const unbuilt = cli('', 'check');
  expect([unbuilt.status, unbuilt.stderr]).toEqual([2, expect.stringMatching(/Rust.*\n {2}make\n$/)]);

  const launcher = process.platform === 'win32' ? '3700kvstore.exe' : '3700kvstore';
  execFileSync('rustc', ['--edition', '2021', '-o', join(cwd, launcher), join(cwd, 'main.rs')]);

  const { status, stdout } = cli('panics', 'check');
  expect(status, stdout).toBe(1);
  expect(stdout).toMatch(/no marked lines.*FAIL +stays up.*output of 0001.*nobody expects a heartbeat/s);
  expect(readPlayback(readFileSync(stdout.trim().split('\n').at(-1)!.trim(), 'utf8'))).toHaveProperty(
    'events',
  );
  expect(cli('', 'show').stderr).toContain('happened in real time');

  const next = JSON.parse(
    cli('forgets', 'check', '--command', `./${launcher}`, '--json').stdout,
  ) as CheckState;
  expect(next.previous?.verdict).toBe('fixed');
  expect(next.problem?.text).toMatch(/^0000 answers a get of .* with ""/);

  const started = readdirSync(cwd).filter((name) => name.endsWith('.pid'));
  expect(started).toHaveLength(10);
  for (const name of started) expect(() => process.kill(parseInt(name), 0)).toThrow();
});

test('only programs that virtual time cannot run get a launcher', async () => {
  const node = "const socket = require('node:dgram').createSocket('udp4');\n";
  const callIn = async (name: string, files: Record<string, string>) =>
    (await launcherAt(folderWith(name, files)))?.call;

  expect(await callIn('script', { '3700kvstore': `#!/usr/bin/env node\n${node}` })).toEqual([
    './3700kvstore',
  ]);
  expect(await callIn('node', { 'replica.js': node })).toEqual([process.execPath, 'replica.js']);
  expect(await callIn('java', { '4730kvstore': '#!/bin/sh\njava Main "$@"', 'Main.java': '' })).toEqual([
    './4730kvstore',
  ]);
  expect(await callIn('python', { '3700kvstore': '#!/usr/bin/env python3\nimport socket' })).toBeUndefined();
  await expect(callIn('content', { 'Cargo.toml': '', 'main.rs': '' })).rejects.toThrow(
    /cargo build.*--command/s,
  );

  expect((await launcherOfCommand(top, 'java -cp "my classes" Main')).call).toEqual([
    'java',
    '-cp',
    'my classes',
    'Main',
  ]);
});

/** Five replicas say hello, and nothing more. */
function silentRun(lagMs: number, more: ExamNote[]): LiveRun {
  const hellos = ['0000', '0001', '0002', '0003', '0004'].map((replica) => ({
    ms: 0,
    replica,
    datagram: JSON.stringify({ src: replica, dst: 'FFFF', leader: 'FFFF', type: 'hello' }),
  }));
  const ticks = Array.from({ length: 2000 }, (_, nth) => ({ ms: 10 * (nth + 1) }));
  return {
    test: milestone_test(0)!.text,
    seed: 1,
    notes: [...hellos, ...more, ...ticks],
    isOver: true,
    lagMs,
  };
}

const UNANSWERED: ExamNote = {
  ms: 1,
  replica: '0002',
  datagram: JSON.stringify({ src: '0002', dst: 'FFFF', leader: 'FFFF', type: 'request_vote' }),
};

test.each([
  ['a missed deadline fails on an idle computer', 0, [UNANSWERED], ['passed', 'failed']],
  ['a missed deadline has no verdict on a busy one', 5000, [UNANSWERED], ['passed', 'unknown']],
  ['some lag does not explain why no election starts', 5000, [], ['passed', 'failed']],
  ['lag for most of the run does', 16_000, [], ['passed', 'unknown']],
  ['a crash fails even there', 5000, [{ ms: 1, replica: '0002' }], ['failed', 'not-checked']],
])('%s', (_, lagMs, more, statuses) => {
  const run = silentRun(lagMs, more);
  const step = judge_live_milestones(run, 0);

  expect(step.do === 'stop' && step.verdict.stages.slice(0, 2).map(({ status }) => status)).toEqual(statuses);
  expect(judge_live_test(run).mayBeLag).toBe(statuses.includes('unknown'));
});
