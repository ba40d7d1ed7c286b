/** `test` from end to end: the built command line, the real engine, and our own lab. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import type { FolderResult } from '../../cli/go-test/results';
import type { Playback } from '../../../src/engine/playback/events';
import { readPlayback } from '../../../src/engine/playback/format';
import { readRecordedTest } from '../../formats/recorded-test';
import { freshCache } from '../fresh-cache';
import { expectConsistentOutput } from './contradictions';
import { BUGS } from './lab-folders';
import { writeTestedLab } from './tested-lab';
import { skipWithout } from '../../../tests/system';

const CLI = fileURLToPath(new URL('../../../dist/cli.mjs', import.meta.url));
const top = mkdtempSync(join(tmpdir(), 'raft-go-test-'));
const temporary = join(top, 'tmp');
mkdirSync(temporary);
afterAll(() => rmSync(top, { recursive: true }));

const env = { ...process.env, TMPDIR: temporary, TEMP: temporary, ...freshCache(join(top, 'cache')) };

/** With `stopsAt`, presses Ctrl+C as soon as standard error has that text. */
async function run(args: string[], stopsAt?: string) {
  const child = spawn(process.execPath, [CLI, 'test', ...args], { cwd: top, env });
  const printed = { stdout: '', stderr: '' };
  child.stdout.setEncoding('utf8').on('data', (text: string) => (printed.stdout += text));
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    printed.stderr += text;
    if (stopsAt !== undefined && !child.killed && printed.stderr.includes(stopsAt)) child.kill('SIGINT');
  });
  const [status] = (await once(child, 'close')) as [number];
  expectConsistentOutput(printed.stdout);
  return { status, ...printed };
}

const OTHER_TESTS = `package raft

import (
	"sync"
	"testing"
)

func TestOtherDeadlock(t *testing.T) {
	var mu sync.Mutex
	mu.Lock()
	mu.Lock()
}

func TestOtherPanic(t *testing.T) {
	var votes map[int]bool
	votes[1] = true
}

func TestOtherParts(t *testing.T) {
	t.Run("good one", func(t *testing.T) {})
	t.Run("bad one", func(t *testing.T) {
		t.Log("about to fail")
		t.Errorf("got %d", 5)
	})
}
`;

const TWO_LINES = `package raft

import "testing"

func TestTwoLines(t *testing.T) {
	cfg := make_config(t, 3, false, false)
	defer cfg.cleanup()
	cfg.one(101, 3)
	t.Fatal("expected:\\nx")
}
`;

const raft = writeTestedLab(join(top, 'my 实验'), BUGS.longerLogWins.edit);
writeFileSync(join(raft, 'other_test.go'), OTHER_TESTS);
writeFileSync(join(raft, 'lines_test.go'), TWO_LINES);

test('each kind of failure gets its message, and a rare one replays with debug prints on', async () => {
  const files = readdirSync(join(top, 'my 实验'), { recursive: true });
  const { stdout, status } = await run([
    'my 实验',
    '-run',
    'Agree|Figure8|Other',
    '-count=8',
    '--no-explain',
    '--json',
  ]);
  const { tests } = JSON.parse(stdout) as FolderResult;
  const [deadlock, panic, parts, agree, figure8] = tests;
  expect(status).toBe(1);
  expect(agree!.runs).toMatchObject({ passed: 8, failed: 0 });
  expect(deadlock!.groups).toMatchObject([
    { kind: 'hang', count: 8, details: [expect.stringContaining('other_test.go:11 in TestOtherDeadlock')] },
  ]);
  expect(panic!.groups).toMatchObject([{ kind: 'panic', place: 'other_test.go:16', isReplayable: true }]);
  expect(parts!.groups).toMatchObject([{ message: 'got 5', place: 'other_test.go:23' }]);
  expect(figure8!.runs.passed).toBeGreaterThan(0);
  const { message, seeds, log, isReplayable } = figure8!.groups[0]!;
  expect([message, isReplayable]).toEqual([expect.stringMatching(/^apply error: commit index=/), true]);
  expect(readFileSync(log!, 'utf8')).toContain(message);

  const replay = await run([raft, '--run', 'Figure8|Parts/good one', '--seed', String(seeds[0]), '--debug']);
  expect(replay.stdout).toContain('starts an election in term');
  expect(replay.stdout).toContain(`failure: ${message}\n`);
  expect(replay.stdout).toMatch(/PASS .* TestOtherParts/);
  expect(readdirSync(join(top, 'my 实验'), { recursive: true })).toEqual(files);
});

test('a failure is traced to the rule that broke, and is saved with its code and prints', async () => {
  const { stdout } = await run([
    raft,
    '--run',
    'Figure8',
    '--count',
    '8',
    '--debug',
    '--json',
    '--out',
    'run.jsonl',
  ]);
  const linked = { isLinked: true, report: { title: 'Vote for an older log' } };
  expect((JSON.parse(stdout) as FolderResult).explanation).toMatchObject({
    result: 'explained',
    reports: [linked],
  });

  const saved = readRecordedTest(readPlayback(readFileSync(join(top, 'run.jsonl'), 'utf8')) as Playback);
  if (typeof saved === 'string') throw new Error(saved);
  expect(saved.test.reports[0]!.report.excerpts[0]!.place.function).toBe('RequestVote');
  expect(saved.test.files['raft/raft.go']).toBe(readFileSync(join(raft, 'raft.go'), 'utf8'));
  const { events } = saved.playbacks[0]!;
  expect(events.some((event) => event.type === 'links' && event.cut.length > 0)).toBe(true);
  expect(events.some((event) => event.type === 'note' && event.text.includes('starts an election'))).toBe(
    true,
  );
});

test('a panic after a restart is traced to the line that put lastApplied behind the snapshot', async () => {
  const forgets = writeTestedLab(
    join(top, 'forgets'),
    ['\trf.wait()\n\tgo rf.tick()', '\trf.applied, rf.restored = 0, rf.base\n$&'],
    ['base, commitIndex, applied int', 'restored, $&'],
    ['if rf.applied < rf.base {', 'if rf.applied < rf.base && rf.base > rf.restored {'],
  );

  const { stdout } = await run([forgets, '--run', 'Snapshot3D', '--count', '4']);
  expect(stdout).toMatch(
    /Look here first: the restart set lastApplied to 0.*rf\.applied, rf\.restored = 0, rf\.base {2}» [^\n]*\n +\| +\^/s,
  );
});

test("a saved run has every line of the test's message", async () => {
  await run([raft, '--run', 'TestTwoLines', '--seed', '1', '--out', 'lines.jsonl']);
  const saved = readRecordedTest(readPlayback(readFileSync(join(top, 'lines.jsonl'), 'utf8')) as Playback);
  if (typeof saved === 'string') throw new Error(saved);
  expect(saved.test.message).toBe('expected:\nx');
  expect(saved.playbacks[0]!.events).toContainEqual(
    expect.objectContaining({ type: 'violation', text: 'expected:\nx' }),
  );
});

test('Ctrl+C prints the results so far, and leaves nothing behind', async ({ skip }) => {
  skipWithout('way to send Ctrl+C from Node', skip);
  const { stdout, status } = await run([raft, '--run', 'Panic|Busy', '--count', '100000'], 'A test failed');
  expect(status).toBe(130);
  expect(stdout).toMatch(/FAIL .* TestOtherPanic .* not run\n +UNFINISHED .* TestBusyClients3D /);
  expect(readdirSync(temporary)).toEqual([]);
});
