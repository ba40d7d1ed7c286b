/** The engine under `raft-playground test`: Go's runtime with a seed and a virtual clock. */
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { findGo } from '../../cli/go/toolchain';
import { Workspace } from '../../cli/go/workspace';
import { Code } from '../../cli/go-test/code';
import { computesHeavily } from '../../cli/go-test/computing';
import { buildTests } from '../../cli/go-test/engine/build';
import { libraryFor, writeOverlay } from '../../cli/go-test/engine/compile';
import {
  DEFAULT_LIMITS,
  type BuildOptions,
  type Limits,
  type GoTestOutcome,
  type TestBinary,
} from '../../cli/go-test/engine/types';
import { problemOf } from '../../cli/go-test/problem';

let workspace: Workspace;
let closeWorkspace: () => void;
let folder: string;
let binary: TestBinary;

function copyOf(name: string): string {
  const copy = join(mkdtempSync(join(workspace.folder, 'copy-')), 'my 实验');
  cpSync(fileURLToPath(new URL(`rafts/${name}`, import.meta.url)), copy, { recursive: true });
  return copy;
}

async function build(path: string, options?: BuildOptions): Promise<TestBinary> {
  const built = await buildTests(path, workspace, options);
  if (built.kind !== 'built') throw new Error(JSON.stringify(built));
  return built.binary;
}

beforeAll(async () => {
  workspace = await new Promise((opened) => {
    void Workspace.with((own) => {
      opened(own);
      return new Promise<void>((close) => (closeWorkspace = close));
    });
  });
  folder = copyOf('simulated');
  binary = await build(folder);
}, 600_000);
afterAll(() => closeWorkspace());

const outcomeOf = async (name: string, limits: Partial<Limits> = {}): Promise<GoTestOutcome> =>
  (await binary.run({ test: name, seed: 1, limits })).outcome;

/** The first goroutine of an outcome, as its state and the text of its line. */
function firstGoroutine(outcome: GoTestOutcome): string {
  const goroutine = 'goroutines' in outcome ? outcome.goroutines[0] : undefined;
  if (goroutine === undefined) return 'none';
  const { file, line } = goroutine.frames[0]!;
  return `${goroutine.state}: ${readFileSync(file, 'utf8').split('\n')[line - 1]}`;
}

test('a seed gives the same run again and with debug prints, and another seed gives another', async () => {
  const loud = await build(folder, { debug: true });
  expect(loud.debugSwitches).toEqual([expect.stringMatching(/^doc\.go:\d+ Debug$/)]);
  const hashes = new Set<string>();
  for (const seed of [1, 2, 3, Number.MAX_SAFE_INTEGER]) {
    const request = { test: 'TestPrintsEverythingRandom', seed };
    const [first, second, debugged] = await Promise.all([
      binary.run(request),
      binary.run(request),
      loud.run(request),
    ]);
    expect(first.outcome).toEqual({ kind: 'passed' });
    expect([second.output, second.traceHash]).toEqual([first.output, first.traceHash]);
    expect(debugged.output).toContain('debug: map[');
    expect([debugged.output.replace(/^debug: .*\n/gm, ''), debugged.traceHash]).toEqual([
      first.output,
      first.traceHash,
    ]);
    hashes.add(first.traceHash);
  }
  expect(hashes.size).toBe(4);
});

test('files, maps, time, sync, context, sockets, gob and testing behave as in plain Go', async () => {
  const plain = join(workspace.folder, 'plain.exe');
  const env = { ...process.env, CGO_ENABLED: '0' };
  execFileSync('go', ['test', '-c', '-vet=off', '-o', plain], { cwd: folder, env });
  const likeGo = binary.tests.filter((name) => name.startsWith('TestLikeGo'));
  expect(likeGo.length).toBeGreaterThan(100);
  for (const name of likeGo) {
    const mustFail = name.startsWith('TestLikeGoFails');
    const cwd = name.startsWith('TestLikeGoFiles') ? copyOf('simulated') : folder;
    const args = ['-test.v', '-test.timeout=10m', `-test.run=^${name}$`];
    const { status, stdout } = spawnSync(plain, args, { cwd, encoding: 'utf8' });
    expect.soft(status !== 0, `plain Go: ${stdout}`).toBe(mustFail);
    const otherwise = stdout.includes('--- SKIP') ? 'skipped' : 'passed';
    // Seed 20 has the latest wake-ups.
    for (const seed of [1, 20]) {
      const run = await binary.run({ test: name, seed });
      expect.soft(run.outcome.kind, `seed ${seed}: ${run.output}`).toBe(mustFail ? 'failed' : otherwise);
      const message = problemOf(run, new Code(folder, {}), DEFAULT_LIMITS)?.message ?? '';
      expect.soft(message, name).toMatch(mustFail ? /no leader$/ : /^$/);
    }
  }
}, 600_000);

test.each([
  'DialAfterClose',
  'EqualTimersDrift',
  'ClockSeedsDiffer',
  'ComputingIsCheap',
  'LockedLoopsAreCheap',
  'ParallelSubtests',
  'OutlivesFailedMock',
])('Test%s passes in virtual time', async (name) => {
  const { outcome, output } = await binary.run({ test: `Test${name}`, seed: 1 });
  expect(outcome, output).toEqual({ kind: 'passed' });
});

test('a failed run returns the files that it wrote, but not those that it read', async () => {
  const { written } = await binary.run({ test: 'TestFailsWithFiles', seed: 1 });
  expect([...written!.contents.keys()]).toEqual([join('tmp/history.html'), join('testdata/state/vote')]);
});

test('build tags and go.work choose the code', async () => {
  const top = mkdtempSync(join(workspace.folder, 'work-'));
  const files = {
    'go.work': 'go 1.24\nuse ./app\nuse ./library\n',
    'library/go.mod': 'module library\ngo 1.24\n',
    'library/library.go': 'package library\nconst Message = "no leader"',
    'app/go.mod': 'module app\ngo 1.24\n',
    'app/app_test.go': `//go:build integration\n\npackage app
import ("library"; "testing")
func TestCluster(t *testing.T) { t.Fatal(library.Message) }`,
  };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(top, path)), { recursive: true });
    writeFileSync(join(top, path), text);
  }
  vi.stubEnv('GOFLAGS', '-tags=integration');
  const built = await build(join(top, 'app')).finally(() => vi.unstubAllEnvs());
  expect((await built.run({ test: 'TestCluster', seed: 1 })).output).toContain('no leader');
});

/** These make the calls that the instrumenter adds to labrpc. */
const LAB_FILES = {
  'go.mod': 'module lab\n\ngo 1.22\n',
  'raft.go': `package lab
func send(c chan int) { for range cap(c) { c <- 1 } }
type Raft struct{}
func (rf *Raft) Kill() {}
func receive(c chan int) { for range c {} }`,
  'lab_test.go': `package lab
import ("encoding/gob"; "io"; "runtime"; "testing"; "time")
func TestPromptReceiver(t *testing.T) {
	runtime.SimStartLab()
	c := make(chan int, 2)
	go receive(c)
	for range 100 { c <- 1; c <- 2; time.Sleep(time.Millisecond); if len(c) > 0 { t.Fatal("late") } }
}
func TestNothingAppliesAfterKill(t *testing.T) {
	runtime.SimStartLab()
	c := make(chan int, 2000)
	go send(c)
	time.Sleep(time.Millisecond)
	new(Raft).Kill()
	if len(c) < cap(c) { t.Fatal("still sending") }
}
func TestNoPauseOutlastsKill(t *testing.T) {
	runtime.SimStartLab()
	for range 1000 {
		c := make(chan int, 1)
		go send(c)
		time.Sleep(45 * time.Millisecond)
		new(Raft).Kill()
		if len(c) == 0 { t.Fatal("still paused") }
	}
}
func TestSlowCode(t *testing.T) {
	start, used := time.Now(), runtime.SimSystem.ProcessorTime
	end := used() + 100e6
	for range 1 << 30 { if used() > end { break } }
	if time.Since(start) > 50*time.Millisecond { t.Fatal("slow") }
}
func TestStudent(t *testing.T) { runtime.SimStartLab(); send(make(chan int, 2000)) }
func TestSpeed3A(t *testing.T) { TestStudent(t) }
func TestTester(t *testing.T) { runtime.SimStartLab(); c := make(chan int, 2000); for range cap(c) { c <- 1 } }
func callAfterSaving(entries int) {
	gob.NewEncoder(io.Discard).Encode(make([]struct{ Term int }, entries))
	runtime.SimPaceClient("ShardKV.Get", nil)
}
func TestShortLog(t *testing.T) { callAfterSaving(1000) }
func TestLongLog(t *testing.T) { callAfterSaving(5000) }`,
};

test("in a lab, some seeds delay the student's code, a long log slows the clients, and computing is measured", async () => {
  // A folder above the package may have any name, even that of a package of the lab.
  const lab = join(mkdtempSync(join(workspace.folder, 'lab-')), 'tester1', 'raft');
  mkdirSync(lab, { recursive: true });
  for (const [name, text] of Object.entries(LAB_FILES)) writeFileSync(join(lab, name), text);
  const built = await build(lab);
  for (const [name, seed, isDelayed] of [
    ['TestStudent', 4, true],
    ['TestStudent', 5, false],
    ['TestSpeed3A', 4, false],
    ['TestNothingAppliesAfterKill', 4, false],
    ['TestTester', 4, false],
    ['TestShortLog', 1, false],
    ['TestLongLog', 1, true],
  ] as const) {
    const { outcome, virtualMs } = await built.run({ test: name, seed });
    expect([outcome.kind, virtualMs > 30], `${name}, seed ${seed}`).toEqual(['passed', isDelayed]);
  }

  // The short delays end with the pauses of a slow place.
  const delays = { kind: 'send', file: 'unreached.go', line: 1, untilMs: 1 } as const;
  expect((await built.run({ test: 'TestStudent', seed: 4, delays })).virtualMs).toBeLessThan(30);

  const [passed, failed] = [{ outcome: { kind: 'passed' } }, { outcome: { kind: 'failed' } }];
  const { places } = await built.run({ test: 'TestStudent', seed: 1, listsPlaces: true });
  const withSlowSend = { test: 'TestNoPauseOutlastsKill', seed: 1, delays: places![0]! };
  expect(await built.run(withSlowSend)).toMatchObject(passed);

  expect(await built.run({ test: 'TestPromptReceiver', seed: 1 })).toMatchObject(passed);
  expect(await built.run({ test: 'TestPromptReceiver', seed: 2 })).toMatchObject(failed);
  expect(computesHeavily(await built.run({ test: 'TestSlowCode', seed: 1 }))).toBe(true);
  expect(await built.run({ test: 'TestSlowCode', seed: 1, isTimed: true })).toMatchObject(failed);
});

test('time is virtual', async () => {
  const { virtualMs } = await binary.run({ test: 'TestSleepsForMinutes', seed: 1 });
  expect(Math.round(virtualMs / 1000)).toBe(300);
  expect(await outcomeOf('TestSleepsForMinutes', { virtualSeconds: 299 })).toMatchObject({
    cause: 'timeout',
  });
});

test('a test reads the files in its folder, and changes none', async () => {
  expect(await outcomeOf('TestWritesFiles')).toEqual({ kind: 'passed' });
  expect(readFileSync(join(folder, 'testdata/greeting.txt'), 'utf8')).toBe('from the original folder\n');
  expect(existsSync(join(folder, '../visualization.html'))).toBe(false);
});

test.each([
  ['TestFails', 'failed'],
  ['TestPanics', 'failed'],
  ['TestUnlocksTwice', 'failed'],
  ['TestSkips', 'skipped'],
])('%s counts as %s', async (name, kind) => {
  const { outcome, traceHash } = await binary.run({ test: name, seed: 1 });
  expect(outcome).toEqual({ kind });
  expect(traceHash).toMatch(/^[0-9a-f]+$/);
});

test.each([
  ['TestDeadlocks', 'deadlock', /^sync.Mutex.Lock: .*deadlocks here/],
  ['TestWaitsForever', 'timeout', /^chan receive: .*waits here/],
  ['TestLoopsForever', 'busy loop', /^running: .*loops here/],
])('%s hangs, and the line is named', async (name, cause, goroutine) => {
  const outcome = await outcomeOf(name, { virtualSeconds: 30 });
  expect(outcome).toMatchObject({ kind: 'hang', cause });
  expect(firstGoroutine(outcome)).toMatch(goroutine);
});

test.each([
  ['TestComputesForever', 'processor time', { processorSeconds: 0.2 }, /computes here/],
  ['TestKeepsMemory', 'memory', { memoryMegabytes: 50 }, /allocates here/],
  ['TestPrintsForever', 'output', { outputMegabytes: 0.1 }, /^none$/],
])('%s reaches the limit on %s', async (name, limit, limits, goroutine) => {
  const outcome = await outcomeOf(name, limits);
  expect(outcome).toMatchObject({ kind: 'limit reached', limit });
  expect(firstGoroutine(outcome)).toMatch(goroutine);
});

test('an abort ends a run', async () => {
  const controller = new AbortController();
  const run = binary.run({ test: 'TestComputesForever', seed: 1, signal: controller.signal });
  controller.abort(new Error('enough'));
  await expect(run).rejects.toThrow('enough');
});

test.each([
  ['TestStartsProgram', /^the test starts another program, .* \(endings_test\.go:\d+\)$/],
  ['TestListensOnUDP', /^the test opens a socket of type udp/],
  ['TestSignalsItself', /^the test sends a signal \(signals_test\.go:\d+\)$/],
  ['TestNeedsCgo', /^Go found no such test in a build without cgo$/],
])('%s is not tried', async (name, reason) => {
  expect(await outcomeOf(name)).toEqual({
    kind: 'not tried',
    reason: expect.stringMatching(reason) as string,
  });
});

test('a simulated socket does not reach a real server', async () => {
  const server = createServer();
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
  vi.stubEnv('REAL_PORT', String((server.address() as AddressInfo).port));
  try {
    expect(await outcomeOf('TestDialsPort')).toEqual({ kind: 'passed' });
  } finally {
    vi.unstubAllEnvs();
    server.close();
  }
});

test('server processes also run under the tester of early 2026, which has no annotator', async () => {
  const daemons = await build(join(copyOf('early-daemons'), 'counter'));
  const { outcome, output } = await daemons.run({ test: 'TestKillEndsOneServer', seed: 1 });
  expect(outcome, output).toEqual({ kind: 'passed' });
});

test('server processes run as goroutines, and their shared variables cause no failure', async () => {
  const daemons = await build(join(copyOf('daemons'), 'counter'));
  for (const seed of [1, 2, 3]) {
    const { outcome, output } = await daemons.run({ test: 'TestKillEndsOneServer', seed });
    expect(outcome, output).toEqual({ kind: 'passed' });
  }
  const { outcome } = await daemons.run({ test: 'TestServerHasOwnVariables', seed: 1 });
  expect(outcome).toEqual({
    kind: 'not tried',
    reason: expect.stringContaining('variable lastName') as string,
  });
});

test.each([
  ['import "C"', { kind: 'not tried', reason: expect.stringContaining('uses cgo') as string }],
  [
    'func f() { for { missing() } }',
    { output: expect.stringContaining('more.go:3:18: undefined: missing') as string },
  ],
])('a package with `%s` is not built', async (code, expected) => {
  const copy = copyOf('simulated');
  writeFileSync(join(copy, 'more.go'), `package simulated\n\n${code}\n`);
  expect(await buildTests(copy, workspace)).toMatchObject(expected);
});

test('a downloaded Go gives the same run, although the build cache has its library from another folder', async () => {
  const { root } = await findGo(folder, workspace);
  const rootOfNextCall = (): Promise<string> =>
    Workspace.with(async (own) => (await findGo(folder, own)).root);
  vi.stubEnv('GOMODCACHE', dirname(root));
  try {
    const linked = await rootOfNextCall();
    expect(linked).not.toBe(root);
    // Otherwise each call would compile the library again.
    expect(await rootOfNextCall()).toBe(linked);

    const downloaded = await build(folder);
    for (const name of ['TestDeadlocks', 'TestPrintsEverythingRandom']) {
      const { outcome, traceHash } = await binary.run({ test: name, seed: 1 });
      expect(await downloaded.run({ test: name, seed: 1 })).toMatchObject({ outcome, traceHash });
    }
  } finally {
    vi.unstubAllEnvs();
  }
}, 600_000);

test('the WebAssembly fallback gives the same run', async () => {
  const fallback = await build(folder, { wasm: true });
  expect(fallback.platform).toBe('wasip1/wasm');
  for (const name of ['TestEqualTimersDrift', 'TestDialAfterClose', 'TestFails']) {
    const { outcome, traceHash } = await binary.run({ test: name, seed: 1 });
    expect(await fallback.run({ test: name, seed: 1 })).toMatchObject({ outcome, traceHash });
  }
}, 600_000);

/** Package net imports every patched package that differs between systems. */
test.each([
  ['darwin', 'arm64'],
  ['windows', 'amd64'],
])('the patched library compiles for %s', async (GOOS, GOARCH) => {
  const go = await findGo(folder, workspace);
  const library = libraryFor(go, GOOS);
  if ('misfit' in library) throw new Error(`${library.misfit} has changed`);
  const { overlay } = writeOverlay(mkdtempSync(join(workspace.folder, 'overlay-')), library.files);
  // Inlining and debug information take time, and nothing is run.
  const args = ['build', '-gcflags=all=-l -dwarf=false', '-overlay', overlay, 'net'];
  expect(await go.run(args, { cwd: folder, env: { GOOS, GOARCH } })).toEqual({ isOk: true, output: '' });
});
