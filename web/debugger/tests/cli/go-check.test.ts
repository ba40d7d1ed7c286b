/** `check` and `test --slow-places` with a fake test binary. programs/go-check.test.ts has the real one. */
import { realpathSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeEach, expect, test, vi } from 'vitest';
import { call } from '../../../tests/command-line';
import * as search from '../../cli/lab/build';
import { lastPartInReach } from '../../cli/lab/check/lab-parts';
import * as outline from '../../cli/lab/check/outline';
import type { PackageOutline } from '../../runtimes/go/instrument';
import { CompileError, Failure, NoCompiler } from '../../../cli/status';
import * as engine from '../../cli/go-test/engine/build';
import type { CodePlace, RunRequest, SlowPlace, TestRun } from '../../cli/go-test/engine/types';
import * as analysis from '../../cli/go-test/explain/analyze';
import * as explain from '../../cli/go-test/explain/explain';
import * as recorder from '../../cli/go-test/record';
import type { FolderResult } from '../../cli/go-test/results';
import type { CheckStage, FailureCause } from '../../core/pkg/raft_debugger.js';
import { inRecord } from '../../cli/record/folder-record';
import type { CheckState } from '../../grading/check/check';
import { realCore } from '../real-core';
import { inEmptyFolders, write } from '../../../tests/cli/scratch';

inEmptyFolders();

const TESTS = ['TestElection3A', 'TestAgree3B', 'TestPersist13C', 'TestSnapshot3D'];

const RAFT = `package raft
import "lab/labrpc"
type Raft struct{ log []any }
func Make(peers []*labrpc.ClientEnd) *Raft { return nil }
`;

/** Parts A and B are written. programs/lab-parts.test.ts reads real code. */
const OUTLINE: PackageOutline = {
  imports: ['lab/labrpc'],
  declarations: [
    { function: 'Make' },
    { method: 'campaign', members: ['Call'] },
    { method: 'Start', hasEffect: true },
    { method: 'persist', isEmpty: true },
    { method: 'Snapshot', isEmpty: true, ignoresArgument: true },
  ],
};

const PASSED: TestRun = {
  outcome: { kind: 'passed' },
  output: '',
  virtualMs: 20_000,
  processorMs: 10,
  traceHash: 'same',
};

const failed = (message: string): TestRun => ({
  ...PASSED,
  outcome: { kind: 'failed' },
  output: `    config.go:7: ${message}\n--- FAIL: T (1s)\n`,
  linesBeforeError: 0,
  failedAtMs: 20_000,
});

const slowIn = ({ delays }: RunRequest): SlowPlace | undefined => (delays === 'none' ? undefined : delays);

let behavior: (request: RunRequest) => TestRun;
let requests: RunRequest[];
let tests: string[];

beforeEach(() => {
  behavior = () => PASSED;
  requests = [];
  tests = [...TESTS];
  write({
    'raft/raft.go': RAFT,
    'raft/a_test.go': TESTS.map((name) => `func ${name}(t *testing.T) {}\n`).join(''),
  });
  for (const name of ['XDG_CACHE_HOME', 'HOME', 'LOCALAPPDATA']) vi.stubEnv(name, resolve('cache'));

  const folder = realpathSync('raft');
  const file = join(folder, 'raft.go');
  const places: CodePlace[] = [
    { kind: 'lock', file, line: 10 },
    { kind: 'send', file, line: 20 },
    { kind: 'go', file, line: 30 },
  ];
  const run = (request: RunRequest): Promise<TestRun> => {
    requests.push(request);
    const { delays, listsPlaces } = request;
    return Promise.resolve({
      ...behavior(request),
      ...(delays && { delays }),
      ...(listsPlaces && { places }),
    });
  };
  const binary = {
    folder,
    importPath: 'lab/raft',
    tests,
    goVersion: 'go1',
    platform: 'fake',
    debugSwitches: [],
    isLab: true,
    run,
  };

  vi.spyOn(engine, 'buildTests').mockImplementation(async (_folder, _workspace, options) => {
    await options?.extend?.({ folder, packages: [{ files: [file] }] } as never);
    return { kind: 'built', binary };
  });
  vi.spyOn(outline, 'ownCodeIn').mockResolvedValue(OUTLINE);
  vi.spyOn(explain, 'explainFailure').mockResolvedValue({ text: 'The explanation.\n' });
  vi.spyOn(recorder, 'buildRecorded').mockResolvedValue({ kind: 'not recorded', reason: 'no recorder' });
  vi.spyOn(search, 'buildRaft').mockRejectedValue(new Failure('no search'));
  return () => vi.unstubAllEnvs();
});

const run = (line: string) => call(line.split(' '));

async function slowResult() {
  const { stdout } = await run('test raft --run Agree --count 6 --slow-places --json');
  return (JSON.parse(stdout) as FolderResult).tests[0]!;
}

async function stagesOf(line: string): Promise<Record<string, string>> {
  const { stages } = JSON.parse((await run(`${line} --json`)).stdout) as { stages: CheckStage[] };
  return Object.fromEntries(stages.map(({ id, status }) => [id, status]));
}

const edit = (comment: string): void => write({ 'raft/raft.go': `${RAFT}// ${comment}\n` });

const checked = async () => JSON.parse((await run('check raft --minutes 1 --json')).stdout) as CheckState;

test('seeds take the places in turn, and a wrong result names its pause', async () => {
  behavior = (request) => (slowIn(request)?.line === 20 ? failed('apply error: out of order') : PASSED);
  const [group] = (await slowResult()).groups;

  expect(group).toMatchObject({ seeds: [1, 4], isReplayable: true });
  expect(group!.pause).toMatch(/before the send at raft.raft\.go:20/);
  expect(group!.replay).toMatch(/--seed 1 --slow-places$/);
});

test('a failure that the pause may explain counts only if it also happens without delays', async () => {
  behavior = (request) => (slowIn(request) || request.seed === 5 ? failed('took 3 s') : PASSED);
  const { runs, excused, groups } = await slowResult();

  expect(runs).toMatchObject({ passed: 5, failed: 1 });
  expect(excused).toEqual({ count: 5, seed: 1, message: 'took 3 s' });
  expect(groups[0]!.seeds).toEqual([5]);
  expect(groups[0]!.pause).toBeUndefined();
});

test('a stall counts only if it outlasts the pauses', async () => {
  behavior = (request) => {
    const slow = slowIn(request);
    const isStuck = slow?.line === 30 || (slow !== undefined && slow.untilMs === undefined);
    return isStuck ? failed('one(7) failed to reach agreement') : PASSED;
  };
  const { groups, excused } = await slowResult();

  expect(groups[0]!.seeds).toEqual([2, 5]);
  expect(groups[0]!.pause).toContain('in the first 10.5 s only');
  expect(excused?.count).toBe(4);
});

test('a timeout counts only if more time without pauses does not help', async () => {
  const timedOut: TestRun = { ...PASSED, outcome: { kind: 'hang', cause: 'timeout', goroutines: [] } };
  behavior = (request) => {
    const slow = slowIn(request);
    return slow && (slow.line === 10 || slow.untilMs === undefined) ? timedOut : PASSED;
  };
  const { groups, excused } = await slowResult();

  expect(groups[0]!.seeds).toEqual([3, 6]);
  expect(excused?.count).toBe(4);
});

test('a hang that may be a missed deadline leaves its stage without a verdict, and can be rerun', async () => {
  const outcome: TestRun['outcome'] = { kind: 'hang', cause: 'deadlock', goroutines: [] };
  behavior = (request) => (slowIn(request)?.line === 20 ? { ...PASSED, outcome, hasSeenTime: true } : PASSED);
  const { status, stdout } = await run('check raft --run Election --minutes 1');

  expect(status).toBe(2);
  expect(stdout).toMatch(/\? +passes with one slow place.*no verdict: the test hangs only with our pause/s);
  expect(stdout).toMatch(/Pause: .*raft\.go:20.*Rerun:\n.* --seed 1 --slow-places\n/s);
});

test('a passing test suggests check, and neither pauses nor records', async () => {
  expect((await run('test raft --run Agree')).stdout).toMatch(/ check raft --run Agree\n$/);
  expect(requests.filter(({ delays, recording }) => delays ?? recording)).toEqual([]);
  expect(explain.explainFailure).not.toHaveBeenCalled();
});

test('check explains the first part that fails, and builds no search', async () => {
  behavior = ({ test: name }) => (name === 'TestElection3A' ? PASSED : failed('no agreement'));
  const { stdout, status } = await run('check raft');

  expect(status).toBe(1);
  expect(stdout).toMatch(
    /ok .* 3A\n {2}FAIL .* 3B .*Replay:\n.* --run TestAgree3B --seed 1\n.*The explanation/s,
  );
  expect(search.buildRaft).not.toHaveBeenCalled();
});

test('a part that is not begun is the next step, and stages that cannot run say why', async () => {
  behavior = ({ test: name }) => (/3[CD]$/.test(name) ? failed('no agreement') : PASSED);
  const { stdout, status } = await run('check raft --minutes 1');

  expect(status).toBe(2);
  expect(stdout).toMatch(/3 of 3 places.*cannot tell: no recorder.*cannot tell: no search/s);
  expect(stdout).toMatch(/check raft --minutes 5\n.*Next step: part 3C.*never saves/s);
  expect(requests.filter(({ test: name }) => /3[CD]$/.test(name))).toHaveLength(1);
});

test('the next step is the first missing part, even if --run leaves that out', async () => {
  behavior = () => failed('no agreement');
  expect((await run('check raft --run 3D')).stdout).toMatch(/Next step: part 3C.*never saves/s);
});

test('if the tests cannot be built, the search leaves out the parts that are not begun', async () => {
  vi.mocked(engine.buildTests).mockResolvedValue({ kind: 'not tried', reason: 'no porcupine' });
  write({ 'skeleton/raft.go': RAFT });
  vi.spyOn(outline, 'ownCodeIn').mockImplementation((folder) =>
    Promise.resolve(
      folder.endsWith('skeleton') ? { imports: [], declarations: [{ function: 'Make' }] } : OUTLINE,
    ),
  );

  const { status, stdout } = await run('check skeleton');
  expect(status).toBe(2);
  expect(stdout).toMatch(/next +survives a search.*Next step: part A.*never sends a RequestVote/s);
  expect(search.buildRaft).not.toHaveBeenCalled();

  const { next } = JSON.parse((await run('check raft --json')).stdout) as { next: unknown };
  expect(next).toEqual({ part: 'C', reason: 'your Raft never saves its state' });
  expect(search.buildRaft).toHaveBeenCalledOnce();
});

test('a part is not begun even if the only test that --run chooses from it passes', async () => {
  tests.push('TestFigure8Unreliable3C');
  const { status, stdout } = await run('check raft --run Figure8');

  expect([status, stdout]).toEqual([0, expect.stringContaining('Next step: part 3C')]);
  expect(search.buildRaft).not.toHaveBeenCalled();
});

test("the search's last failure is only retried within the parts that are selected and begun", async () => {
  (await realCore())();
  expect(await lastPartInReach('raft', [{ name: 'TestElection3A' }])).toBe('A');
  expect(await lastPartInReach('raft', [{ name: 'TestSnapshot3D' }])).toBe('B');
});

test('such a part hides no rare bug, and the next check tries that bug first', async () => {
  behavior = (request) => {
    if (request.test === 'TestPersist13C') return failed('no agreement');
    const isRare = request.test === 'TestAgree3B' && slowIn(request)?.line === 30;
    return isRare ? failed('apply error') : PASSED;
  };
  const first = await stagesOf('check raft --minutes 1');
  expect(first).toMatchObject({ 'tests-3C': 'not-checked', seeds: 'passed', 'slow-places': 'failed' });

  expect(await stagesOf('check raft')).toMatchObject({ 'last-failure': 'failed', seeds: 'not-checked' });
});

/** Each run of TestAgree3B takes a second. */
function agreementFails(fails: (seed: number) => boolean, message = 'no agreement'): void {
  behavior = ({ test: name, seed }) => {
    if (name !== 'TestAgree3B') return PASSED;
    return { ...(fails(seed) ? failed(message) : PASSED), processorMs: 1000 };
  };
}

test.each([
  ['without', 29],
  ['with', 28],
])('a partial fix of a costly test does not end clean, if a seed %s delays fails', async (_, failing) => {
  agreementFails(() => true);
  await checked();

  edit('rarer');
  agreementFails((seed) => seed === failing);
  const { previous, stages } = await checked();

  expect(previous).toMatchObject({ title: 'TestAgree3B', verdict: 'still fails' });
  expect(previous).not.toHaveProperty('isProgress');
  expect(stages.find(({ status }) => status === 'failed')?.id).toBe('last-failure');
});

test('a test is only fixed once enough runs have passed, which may take several checks and edits', async () => {
  agreementFails(() => true);
  await checked();

  edit('fixed');
  behavior = () => ({ ...PASSED, processorMs: 10_000 });
  const early = (await run('check raft --minutes 1')).stdout.replace(/\s+/g, ' ');
  expect(early).toMatch(/Too early to tell.*TestAgree3B \(failed 2 of 2 before, 0 of \d+ now\)/);
  expect(early).not.toContain('No bug was found');

  edit('something else');
  behavior = () => PASSED;
  expect((await checked()).previous).toMatchObject({ verdict: 'fixed' });
  expect((await checked()).previous).toBeNull();
});

test('a different error in the same test is progress', async () => {
  agreementFails(() => true);
  await checked();

  edit('further');
  agreementFails(() => true, 'apply error');
  expect((await checked()).previous).toMatchObject({ verdict: 'still fails', isProgress: true });
});

test('check retries what test has seen fail, and lists the failure that it does not explain', async () => {
  behavior = ({ test: name, seed }) => (seed === 4 && /3[AB]$/.test(name) ? failed(`${name} errs`) : PASSED);
  await run('test raft');

  expect(await checked()).toMatchObject({
    run: { test: 'TestElection3A', seed: 4 },
    otherFailures: [{ title: 'TestAgree3B', message: 'TestAgree3B errs' }],
    alsoFailed: [],
  });
});

test('a second check has new seeds, unless its record is damaged, and names the test that ran least', async () => {
  async function slowSeeds(): Promise<number[]> {
    requests = [];
    expect((await run('check raft --run Agree --minutes 1')).stdout).toContain('ran least is TestAgree3B');
    return requests.filter(slowIn).map(({ seed }) => seed);
  }

  const first = await slowSeeds();
  expect(Math.min(...(await slowSeeds()))).toBe(Math.max(...first) + 1);

  write({ [inRecord('raft', 'record.json')]: '{"version": 1, "tests": [{"name": 3}, null], "programs": 7}' });
  expect(await slowSeeds()).toEqual(first);
});

/** Lets each recorded run show this report, as a lead or as a broken rule. */
async function recordingsShow(key: 'leads' | 'reports'): Promise<void> {
  const report = {
    title: 'Some title',
    headline: 'Peer 0 errs.',
    manual: '',
    excerpts: [],
    facts: [],
    goroutines: [],
    events: [],
  };
  const shown = { at: 0, isLinked: false, link: 'The link.', report };
  const group = { name: '', members: [], clients: [], findings: [] };
  const explanation = { reports: [], summary: [], groups: [group], notChecked: [], end: 0, [key]: [shown] };

  const built = await engine.buildTests('raft', undefined as never);
  if (built.kind === 'built')
    vi.mocked(recorder.buildRecorded).mockResolvedValue({ ...built, files: {}, hasMake: true });
  vi.spyOn(analysis, 'analyze').mockResolvedValue({
    explanation,
    plans: [],
    events: [],
  });
}

test('a lead is printed once and is no failure, but a broken rule in a passing run is', async () => {
  await recordingsShow('leads');
  const withLead = await run('check raft --minutes 1');
  expect(withLead.status).toBe(2);
  expect(withLead.stdout.match(/^Lead \d.*/gm)).toEqual(['Lead 1, Some title: Peer 0 errs.']);

  await recordingsShow('reports');
  const withBug = await run('check raft --minutes 1');
  expect([withBug.status, withBug.stdout]).toEqual([
    1,
    expect.stringMatching(/FAIL +keeps the rules.*\n\nFinding 1, Some title: Peer 0 errs/s),
  ]);
});

test('the next check records the run that has broken a rule, until that run is clean', async () => {
  await recordingsShow('reports');
  expect(await stagesOf('check raft --minutes 1')).toMatchObject({ rules: 'failed' });
  expect(await stagesOf('check raft')).toMatchObject({ 'last-failure': 'failed', seeds: 'not-checked' });

  await recordingsShow('leads');
  edit('fixed');
  expect(await stagesOf('check raft --minutes 1')).toMatchObject({ 'last-failure': 'passed' });
  expect(await stagesOf('check raft --minutes 1')).not.toHaveProperty('last-failure');
});

test('a check of one test looks at the rules in more than one run', async () => {
  await recordingsShow('leads');
  expect((await run('check raft --run Agree --minutes 1')).stdout).toContain('passing runs (10 runs');
});

test('a stage that breaks down takes no verdict from the others', async () => {
  await recordingsShow('leads');
  vi.mocked(analysis.analyze).mockRejectedValue(new Error('the disk is full'));
  vi.mocked(search.buildRaft).mockRejectedValue(new CompileError('undefined: tester.Extra'));
  const { stdout, status } = await run('check raft --minutes 1');

  expect(status).toBe(2);
  expect(stdout).toMatch(
    /\? +keeps the rules.*disk is full.*\? +survives.*the tests compile.*tester\.Extra/s,
  );
  expect(stdout).toContain('the stages marked with ? have no verdict');
});

test('a run that reaches a limit is not passed over', async () => {
  await recordingsShow('leads');
  const limited: TestRun = { ...PASSED, outcome: { kind: 'limit reached', limit: 'memory', goroutines: [] } };
  behavior = ({ test: name, recording }) => (name === 'TestAgree3B' || recording ? limited : PASSED);
  const { stdout } = await run('check raft --minutes 1');

  expect(stdout.replace(/\s+/g, ' ')).toMatch(
    /keeps the rules.*recorded runs did not pass.*its memory limit/,
  );
  expect(stdout).toMatch(/add its option to this command:\n.* test raft --run TestAgree3B --seed 1\n/);
});

test('a failing optional challenge is reported last, and hides no rare bug', async () => {
  tests.unshift('TestChallenge1Delete');
  behavior = ({ test: name }) => (name === 'TestChallenge1Delete' ? failed('too big') : PASSED);
  expect(await stagesOf('check raft --minutes 1')).toMatchObject({
    challenges: 'failed',
    'slow-places': 'passed',
  });
});

/** The race detector's report. Each stack lists its files, from the innermost. */
function raceOf(...stacks: [string[], string[]]): string {
  const [write, read] = stacks.map((files) =>
    files.map((file) => `  lab/raft.f()\n      ${realpathSync(file)}:3 +0x1\n`).join(''),
  );
  const accesses = `Write at 0x1 by goroutine 7:\n${write}\nPrevious read at 0x1 by goroutine 8:\n${read}\n`;
  return `==================\nWARNING: DATA RACE\n${accesses}==================\n`;
}

/** Gives the build with the race detector its own behavior. */
async function withDetector(behave: (request: RunRequest) => TestRun): Promise<void> {
  write({ 'raft/config.go': 'package raft\n', 'labgob/labgob.go': 'package labgob\n' });
  const files = ['raft/raft.go', 'raft/config.go', 'raft/a_test.go', 'labgob/labgob.go'];
  const sources = { folder: 'raft', packages: [{ files: files.map((file) => realpathSync(file)) }] };
  const plain = await engine.buildTests('raft', undefined as never);

  vi.mocked(engine.buildTests).mockImplementation(async (_folder, _workspace, options) => {
    if (!options?.race || plain.kind !== 'built') return plain;
    await options.extend?.(sources as never);
    return { ...plain, binary: { ...plain.binary, run: (request) => Promise.resolve(behave(request)) } };
  });
  const explanation = { reports: [], summary: [], groups: [], notChecked: [], end: 0 };
  vi.spyOn(analysis, 'analyze').mockResolvedValue({ explanation, plans: [], events: [] });
}

const testersRace = () => raceOf(['raft/config.go'], ['raft/a_test.go']);
const studentsRace = () => raceOf(['raft/config.go'], ['labgob/labgob.go', 'raft/raft.go']);

test("a race in the tester is no bug, and hides none of the student's, even in a run that is cut short", async () => {
  await withDetector(() => ({ ...PASSED, outcome: { kind: 'failed' }, output: testersRace() }));
  const clean = await run('check raft --minutes 1');
  expect(clean.status).toBe(2);
  expect(clean.stdout).toMatch(/ok +shows no data race \(4 runs; 4 of 4 tests; not counted/);

  const outcome: TestRun['outcome'] = { kind: 'limit reached', limit: 'processor time', goroutines: [] };
  await withDetector(() => ({ ...PASSED, outcome, output: testersRace() + studentsRace() }));
  const { status, stdout } = await run('check raft --minutes 1');
  expect(status).toBe(1);
  expect(stdout).toMatch(/FAIL +shows no data race.*labgob\.go:3.*Rerun:\n.* --seed 3 --race\n/s);
});

test('a run that fails only with the race detector is a failure, even without a report', async () => {
  await withDetector(() => failed('race detected during execution of test'));
  expect(await stagesOf('check raft --minutes 1')).toMatchObject({ races: 'failed' });
});

test('the runs with the race detector keep to their share of the time', async () => {
  await withDetector(() => ({ ...PASSED, processorMs: 60_000 }));
  expect((await run('check raft --minutes 1')).stdout).toContain('no data race (1 run; 1 of 4 tests)');
});

test('without a race detector, its stage says why and the others go on', async () => {
  const plain = await engine.buildTests('raft', undefined as never);
  vi.mocked(engine.buildTests).mockImplementation((_folder, _workspace, options) =>
    options?.race ? Promise.reject(new NoCompiler('no C compiler')) : Promise.resolve(plain),
  );
  const { status, stdout } = await run('check raft --minutes 1');

  expect(status).toBe(2);
  expect(stdout).toMatch(/\? +shows no data race \(cannot tell: no C compiler\)\n {2}ok .* slow place/);
});

/** Lets the cause in each failure's explanation depend on the test. */
function explainWith(causeOf: (test: string) => FailureCause): void {
  vi.mocked(explain.explainFailure).mockImplementation(({ request: { test: name, seed } }) => {
    const cause = causeOf(name);
    const json = { test: name, seed, result: 'explained', cause } as explain.ExplanationJson;
    return Promise.resolve({ text: `Explained: ${cause}\n`, json });
  });
}

test.each([
  ['unknown', true],
  ['named', false],
] as const)('after a failure whose cause is %s, check looks for a race: %s', async (cause, looks) => {
  behavior = ({ test: name }) => (name === 'TestAgree3B' ? failed('no agreement') : PASSED);
  explainWith(() => cause);
  await withDetector(() => ({ ...PASSED, outcome: { kind: 'failed' }, output: studentsRace() }));
  const { status, stdout } = await run('check raft');

  expect(status).toBe(1);
  expect(/Explained.*Also found: a data race.*TestAgree3B --seed 1 --race/s.test(stdout)).toBe(looks);
});

test.each([1, 3])('a count of RPCs that fails from seed %i on hides no other bug', async (firstSeed) => {
  tests.unshift('TestCount3A');
  explainWith((name) => (name === 'TestCount3A' ? 'over-limit' : 'named'));
  const counting = ({ test: name, seed }: RunRequest): TestRun =>
    name === 'TestCount3A' && seed >= firstSeed ? failed('too many RPCs') : PASSED;

  behavior = counting;
  const alone = await run('check raft --minutes 1');
  expect(alone.status).toBe(1);
  expect(alone.stdout).toMatch(/FAIL .*TestCount3A.*ok .* slow place.*Explained: over-limit/s);
  expect(alone.stdout).not.toContain('Also');
  expect(alone.stdout.replace(/\s+/g, ' ')).toContain('without TestCount3A, which failed above');

  behavior = (request) =>
    request.test === 'TestElection3A' && slowIn(request) ? failed('apply error') : counting(request);
  const both = await run('check raft --minutes 1');
  expect(both.status).toBe(1);
  expect(both.stdout).toMatch(/Explained: named.*Also, TestCount3A fails.*too many RPCs/s);
});

test('check asks for one package, and finds the lab around the current folder', async () => {
  const lab = {
    'server.go': 'package kv\nimport "lab/labrpc"\n',
    'a_test.go': 'func TestShards(t *testing.T) {}\n',
  };
  for (const [name, text] of Object.entries(lab))
    write({ [`shardkv/${name}`]: text, [`copy/${name}`]: text });
  write({ 'shardkv/group/group.go': 'package group\n' });

  const { status, stderr } = await run('check . --run Shards');
  expect([status, stderr]).toEqual([2, '. has several packages with tests. Name one:\n  copy\n  shardkv\n']);

  process.chdir('shardkv/group');
  expect((await run('check --minutes 1')).stdout).toMatch(/^Checking .*\n {2}ok/);
});

test('--variables, which the reports suggest, reaches the recorder, the search and the Replay line', async () => {
  const variables = { log: 'entries' };
  await run('check raft --minutes 1 --variables log=entries');
  expect(recorder.buildRecorded).toHaveBeenCalledWith('raft', expect.anything(), { variables });
  expect(search.buildRaft).toHaveBeenCalledWith(expect.anything(), variables);

  behavior = () => failed('no leader');
  const { stdout } = await run('check raft --variables log=entries');
  expect(stdout).toMatch(/Replay:\n.* --variables log=entries\n/);
  expect(explain.explainFailure).toHaveBeenCalledWith(expect.objectContaining({ variables }));
});

test('a name in --variables that the Raft does not have gets a warning', async () => {
  const { stdout } = await run('check raft --minutes 1 --variables log=log,term=nosuch');
  expect(stdout).toContain('never mentions nosuch. Check --variables');
});

test('a check in which no stage can run is not a pass', async () => {
  behavior = () => ({ ...PASSED, outcome: { kind: 'not tried', reason: 'it sends a signal' } });
  const { stdout, status } = await run('check raft');

  expect([status, stdout]).toEqual([2, expect.stringContaining('it sends a signal')]);
  expect((await run('check raft --run Typo')).status).toBe(2);
});
