/** Slow places and `check`, with the built command line and the real engine. cli/go-check.test.ts has the details. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import type { FolderResult } from '../../cli/go-test/results';
import { freshCache } from '../fresh-cache';
import { CLI } from './open-lab';
import { runCli } from './run-cli';
import { writeTestedLab } from './tested-lab';

const top = mkdtempSync(join(tmpdir(), 'raft-go-check-'));
afterAll(() => rmSync(top, { recursive: true }));

// The race detector needs a C compiler, and conda-forge's Go looks for one that it does not bring.
const env = { ...process.env, CC: 'gcc', ...freshCache(join(top, 'cache')) };
const cli = (...args: string[]) => runCli(args, top, env);

test('check finds a bug that needs a long pause, explains it, and its Replay line repeats it', () => {
  // The sleep keeps the messages in order, unless a goroutine falls 20 ms behind.
  const send = '\t\tgo func() {\n\t\t\tapplyCh <- message\n\t\t}()\n\t\ttime.Sleep(20 * time.Millisecond)';
  writeTestedLab(join(top, 'narrow'), ['\t\tapplyCh <- message', send]);

  const { status, stdout } = cli('check', 'narrow', '--run', 'Snapshot3D', '--minutes', '2');
  expect(status, stdout).toBe(1);
  expect(stdout).toMatch(
    /ok +passes with more seeds.*\n {2}ok +shows no data race.*\n {2}FAIL +passes with one slow place/,
  );
  expect(stdout).toMatch(/apply out of order.*--> .*raft\.go:\d+ in apply/s);

  const pause = /Pause: .*/.exec(stdout)![0];
  const replay = cli(.../Replay:\n.*? (test .*)/.exec(stdout)![1]!.split(' '), '--no-explain');
  expect([replay.status, replay.stdout]).toEqual([1, expect.stringContaining(pause)]);
});

test('a report says that the rules need a function Make', () => {
  const folder = writeTestedLab(join(top, 'renamed'));
  for (const name of readdirSync(folder)) {
    const path = join(folder, name);
    writeFileSync(path, readFileSync(path, 'utf8').replaceAll(/\bMake\(/g, 'NewPeer('));
  }
  const failing = 'package raft\n\nimport "testing"\n\nfunc TestFails(t *testing.T) { t.Fatal("wrong") }\n';
  writeFileSync(join(folder, 'fails_test.go'), failing);

  const { stdout } = runCli(['test', '--run', 'TestFails', '--seed', '1'], folder, env);
  expect(stdout.replaceAll(/\s+/g, ' ')).toContain("no function Make with the lab's parameters");
});

test('check finds a data race and marks its line, whatever GORACE says', () => {
  const unlocked = '\treturn rf.term, rf.role == leader';
  writeTestedLab(join(top, 'racy'), [`\trf.mu.Lock()\n\tdefer rf.mu.Unlock()\n${unlocked}`, unlocked]);

  const { status, stdout } = runCli(['check', 'racy', '--run', 'Election3A', '--minutes', '1'], top, {
    ...env,
    GORACE: 'log_path=race exitcode=0',
  });
  expect(status, stdout).toBe(1);
  expect(stdout).toMatch(/FAIL +shows no data race.*--> .*raft\.go:\d+ in GetState/s);
  expect(stdout).toMatch(/Look at: \S*raft\.go:\d+\s+in\s+\S+,\s+and\s+\S*raft\.go:\d+/);

  const answer = cli('show', 'GetState', '--folder', 'racy');
  expect(answer.stdout, answer.stderr).toMatch(/GetState was called \d+ times/);

  const replay = cli(.../Rerun:\n.*? (test .*)/.exec(stdout)![1]!.split(' '), '--no-explain');
  expect([replay.status, replay.stdout]).toEqual([1, expect.stringContaining('data race')]);
});

test('without a C compiler, check still runs its other stages', () => {
  writePlaces(
    'no-compiler',
    'package places\n\nimport "testing"\n\nfunc TestWork(t *testing.T) { Work() }\n',
  );

  const args = [CLI, 'check', 'no-compiler', '--minutes', '1'];
  const options = { cwd: top, env: { ...env, CC: 'no-such-compiler' }, encoding: 'utf8' } as const;
  const { status, stdout } = spawnSync(process.execPath, args, options);

  expect(status, stdout).toBe(2);
  expect(stdout).toMatch(/\? +shows no data race .*needs a C compiler.*ok +passes with one slow place/s);
});

test('--watch notices a save in a package that the tests import', async () => {
  const shared = join(top, 'watched/shared/shared.go');
  for (const name of ['shared', 'raft']) mkdirSync(join(top, 'watched', name), { recursive: true });
  writeFileSync(join(top, 'watched/go.mod'), 'module lab\n\ngo 1.24\n');
  writeFileSync(join(top, 'watched/raft/raft.go'), 'package raft\n\nimport _ "lab/shared"\n');
  writeFileSync(
    join(top, 'watched/raft/a_test.go'),
    'package raft\n\nimport "testing"\n\nfunc TestA(t *testing.T) {}\n',
  );
  writeFileSync(shared, 'package shared\n\nvar Step = firstTypo\n');

  const child = spawn(process.execPath, [CLI, 'check', 'watched/raft', '--watch', '--json'], {
    cwd: top,
    env,
  });
  const exited = once(child, 'exit');
  onTestFinished(async () => {
    child.kill();
    await exited;
  });

  const results = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  expect((await results.next()).value).toContain('firstTypo');

  writeFileSync(shared, 'package shared\n\nvar Step = secondTypo\n');
  expect((await results.next()).value).toContain('secondTypo');
});

const PLACES = `package places

import (
	"sync"
	"time"
)

func Work() {
	var mu sync.Mutex
	for range 100 {
		done, ready := make(chan bool), make(chan bool, 1)
		mu.Lock()
		mu.Unlock()
		go close(done)
		ready <- true
		select {
		case ready <- true:
		case <-done:
		}
		time.Sleep(8 * time.Millisecond)
	}
}
`;

const DEADLINES = `package places

import (
	"testing"
	"time"
)

func TestOwnDeadline(t *testing.T) {
	start := time.Now()
	Work()
	if time.Since(start) > 1500*time.Millisecond {
		t.Fatal("late")
	}
}

func TestTimeout(t *testing.T) {
	for range 3 {
		Work()
	}
}
`;

function writePlaces(folder: string, tests: string): void {
  mkdirSync(join(top, folder));
  writeFileSync(join(top, folder, 'go.mod'), 'module places\n\ngo 1.24\n');
  writeFileSync(join(top, folder, 'places.go'), PLACES);
  writeFileSync(join(top, folder, 'places_test.go'), tests);
}

test('each kind of place can be slow, and no pause fails a deadline or the timeout', () => {
  writePlaces('places', DEADLINES);

  const { status, stdout } = cli(
    'test',
    'places',
    '--slow-places',
    '--count',
    '4',
    '--timeout',
    '4s',
    '--json',
  );
  const [ownDeadline, timeout] = (JSON.parse(stdout) as FolderResult).tests;

  expect(status, stdout).toBe(0);
  expect(ownDeadline!.excused).toEqual({ count: 4, seed: 1, message: 'late' });
  expect(timeout!.excused?.count).toBe(4);
});

const LAB_DEADLINES = `package places

import (
	"runtime"
	"testing"
	"time"
)

// isLate is true after our pauses. As in a lab, even seeds also have short delays.
func isLate() bool {
	runtime.SimStartLab()
	start := time.Now()
	Work()
	return time.Since(start) > 1500*time.Millisecond
}

func TestSpeed3A(t *testing.T) {
	if isLate() {
		t.Fatal("Operations completed too slowly")
	}
}

func TestRenamed(t *testing.T) {
	if isLate() {
		t.Fatal("Operations completed too slowly")
	}
}

func TestTesterPanics(t *testing.T) {
	if isLate() {
		panic("the tester has a race of its own")
	}
}

type config struct{}

func (cfg *config) ShutdownGroup() {}
func (cfg *config) StartGroup()    {}

func TestShardLeftBehind(t *testing.T) {
	if isLate() {
		new(config).ShutdownGroup()
		select {}
	}
}

func TestHangsAfterRestart(t *testing.T) {
	if isLate() {
		new(config).ShutdownGroup()
		new(config).StartGroup()
		select {}
	}
}
`;

test("in a lab, a missed deadline is excused whatever the test's name, also if it ends in a panic or a hang", () => {
  writePlaces('deadlines', LAB_DEADLINES);

  const { stdout } = cli('test', 'deadlines', '--slow-places', '--count', '4', '--no-explain', '--json');
  const { tests } = JSON.parse(stdout) as FolderResult;

  expect(
    tests.map(({ name, runs, excused }) => [name, runs.failed, runs.noVerdict, excused?.count ?? 0]),
  ).toEqual([
    ['TestSpeed3A', 0, 0, 4],
    ['TestRenamed', 0, 0, 4],
    ['TestTesterPanics', 0, 0, 4],
    ['TestShardLeftBehind', 0, 0, 4],
    ['TestHangsAfterRestart', 0, 4, 0],
  ]);
});

/** Writes a package from `rafts/slow-places`, and runs the tests that match with slow places. */
function slowResults(pattern: string, ...options: string[]): FolderResult['tests'] {
  cpSync(fileURLToPath(new URL('rafts/slow-places', import.meta.url)), join(top, 'slow'), {
    recursive: true,
  });

  const args = ['--run', pattern, '--slow-places', '--count', '12', '--no-explain', '--json', ...options];
  return (JSON.parse(cli('test', 'slow/raft1', ...args).stdout) as FolderResult).tests;
}

test("a hang after a missed deadline has no verdict, but the program's own hangs are failures", () => {
  const tests = slowResults('Hang', '--timeout', '20s');

  expect(tests.map(({ name, groups }) => [name, ...groups.map(({ kind }) => kind)])).toEqual([
    ['TestHangAfterTimer', 'no verdict'],
    ['TestHangAfterSleep', 'no verdict'],
    ['TestHangAfterTimeoutInCall', 'no verdict'],
    ['TestHangBesideTicker', 'no verdict'],
    ['TestHangOnLostWakeUp', 'hang'],
    ['TestHangOnLockOrder', 'hang'],
    ['TestHangOnLockLeftBehind', 'hang'],
  ]);
  expect(tests[0]!.groups[0]!.replay).toMatch(/--seed \d+ .*--slow-places/);
  expect(tests.at(-1)!.groups[0]!.details[0]).toMatch(
    /took the lock at raft.go:\d+ in .*ended without unlocking/,
  );
});

test('an apply error is excused only if the tester had killed the peer', () => {
  const [killed, alive] = slowResults('Apply');

  expect([killed!.runs.failed, killed!.excused?.message]).toEqual([
    0,
    expect.stringContaining('out of order'),
  ]);
  expect(alive!.groups.map(({ message }) => message)).toEqual([expect.stringContaining('out of order')]);
});

test("a watchdog's exit shows its line, and the lock that was never released", () => {
  expect(slowResults('Watchdog')[0]!.groups[0]!.details).toEqual([
    'The process exited after it printed this.',
    expect.stringMatching(/^The exit is at raft.go:\d+ in Watchdog/),
    expect.stringMatching(/^A goroutine took the lock at raft.go:\d+ in \(\*Store\).Check,/),
    expect.stringMatching(/^1 goroutine: sync.Mutex.Lock at raft.go:\d+ in \(\*Store\).Close/),
  ]);
});
