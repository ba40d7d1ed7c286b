/** `test` and `merge` with a fake test binary. programs/go-test.test.ts has the real one. */
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { Window } from 'happy-dom';
import { beforeEach, expect, test, vi } from 'vitest';
import { call } from '../../../tests/command-line';
import * as engine from '../../cli/go-test/engine/build';
import type { GoTestOutcome, RunRequest, Sources, TestRun } from '../../cli/go-test/engine/types';
import * as explain from '../../cli/go-test/explain/explain';
import type { FolderResult } from '../../cli/go-test/results';
import { randomBelow } from '../../../tests/unit/random';
import { inEmptyFolders, write } from '../../../tests/cli/scratch';

inEmptyFolders();

const ended = (outcome: GoTestOutcome, output = ''): TestRun => ({
  outcome,
  output,
  virtualMs: 1000,
  processorMs: 10,
  traceHash: 'same',
});
const PASSED = ended({ kind: 'passed' }, 'a print\nPASS\n');
const failed = (message: string): TestRun => ({
  ...ended({ kind: 'failed' }, `    config.go:7: ${message}\n--- FAIL: T (1s)\n`),
  linesBeforeError: 0,
});

/** TestRare fails with every seventh seed, and in another way with seed 10. */
function flaky({ test: name, seed }: RunRequest): TestRun {
  if (name !== 'TestRare') return PASSED;
  if (seed === 10) return failed('expected one leader, got none');
  return seed % 7 === 0 ? failed(`one(${seed}) failed to reach agreement`) : PASSED;
}

let behavior: (request: RunRequest) => TestRun;

const testFile = (...names: string[]): string =>
  names.map((name) => `func ${name}(t *testing.T) {}\n`).join('');
const TESTS = testFile('TestBasic', 'TestRare');

beforeEach(() => {
  behavior = flaky;
  write({ 'raft/a_test.go': TESTS });
  for (const name of ['XDG_CACHE_HOME', 'HOME', 'LOCALAPPDATA']) vi.stubEnv(name, resolve('cache'));
  vi.spyOn(explain, 'explainFailure').mockResolvedValue({ text: '' });
  vi.spyOn(engine, 'buildTests').mockImplementation(async (folder, _, options) => {
    const file = resolve(folder, 'a_test.go');
    const text = readFileSync(file, 'utf8');
    if (text.includes('typo'))
      return { kind: 'compile error', output: '# raft\n./a_test.go:1:1: undefined: typo\n' };
    await options?.extend?.({ folder: dirname(file), packages: [{ files: [file] }] } as Sources);
    const run = async (request: RunRequest): Promise<TestRun> => {
      // Later seeds often end first.
      for (let turn = 0; turn < 9 - (request.seed % 10); turn++) await setImmediate();
      return behavior(request);
    };
    const tests = text.match(/Test\w+/g)!;
    return {
      kind: 'built',
      binary: {
        folder,
        importPath: 'lab/raft',
        tests,
        notRun: text.match(/(?:Example|Fuzz)\w*/g) ?? [],
        goVersion: 'go1',
        platform: 'fake',
        debugSwitches: [],
        run,
      },
    };
  });
  return () => vi.unstubAllEnvs();
});

const run = (line: string) => call(line.split(' '));
const json = async (line: string) => JSON.parse((await run(`${line} --json`)).stdout) as FolderResult;

test('the report has a row per test, and a log and a replay for each message', async () => {
  const { stdout, stderr, status } = await run('test raft -count=30 --logs logs');
  expect(status).toBe(1);
  expect(stderr).toContain('Ctrl+C to see the results so far');
  const stable = stdout
    .replace(/raft-[\da-f]{8}/g, 'raft')
    .replace(/Replay:\n.*? test /g, 'Replay: test ')
    .replace(/Summary \[.*?\]/, 'Summary');
  expect(stable).toBe(`    Starting 2 tests in raft, 30 seeds each (go1 fake)
        PASS [    0.30s] TestBasic  30 runs passed
        FAIL [    0.30s] TestRare   5 of 30 runs failed (17%)

failure: config.go:7: one(7) failed to reach agreement
    TestRare: 4 runs, seeds 7, 14, 21, 28
    Log:    logs/raft/TestRare-7.log
    Replay: test raft --run TestRare --seed 7

failure: config.go:7: expected one leader, got none
    TestRare: seed 10
    Log:    logs/raft/TestRare-10.log
    Replay: test raft --run TestRare --seed 10
────────────
     Summary 2 tests: 1 passed, 1 failed (60 runs)
`);
  const logs = join('logs', readdirSync('logs')[0]!);
  expect(readdirSync(logs).sort()).toEqual(['TestRare-10.log', 'TestRare-7.log']);
  expect(readFileSync(join(logs, 'TestRare-7.log'), 'utf8')).toContain('one(7) failed');
  expect(readdirSync('raft')).toEqual(['a_test.go']);
});

test('the most frequent failure is explained, and a passing run only on request', async () => {
  const explained = vi.mocked(explain.explainFailure).mockResolvedValue({ text: 'The reason.\n' });
  expect((await run('test raft --seed 8 --count 20')).stdout).toContain('\nThe reason.\n────');
  await run('test raft --no-explain');
  await run('test raft --run Rare --seed 3');
  await run('test raft --run Rare --seed 4 --out run.jsonl');
  expect(explained.mock.calls.map(([{ request, message }]) => [request.seed, message])).toEqual([
    [14, 'one(14) failed to reach agreement'],
    [4, ''],
  ]);
});

test('a passing run that cannot be saved gives status 2, and a failing one still gives 1', async () => {
  const statusWith = async (seeds: string) =>
    (await run(`test raft --run Rare --out run.jsonl ${seeds}`)).status;
  expect(await statusWith('--seed 4')).toBe(2);
  expect(await statusWith('--seed 7')).toBe(1);
  expect(await statusWith('--count 3'), 'there is no failure to save').toBe(0);
  vi.mocked(explain.explainFailure).mockResolvedValue({ text: '', hasPlayback: true });
  expect(await statusWith('--seed 4')).toBe(0);
});

test('a long value below a message is marked as cut', async () => {
  behavior = () => failed(`expected:\n        ${'x'.repeat(400)}`);
  expect((await run('test raft --run Rare --json')).stdout).toContain(`"details":["${'x'.repeat(300)}…"]`);
});

test('the results do not depend on the number of jobs', async () => {
  expect(await json('test raft --count 200 --jobs 50')).toEqual(await json('test raft --count 200 --jobs 1'));
});

test('the replay has every option that can cause the failure', async () => {
  expect((await run('test raft -race --debug -timeout 90s --jobs 1')).stdout).toContain(
    'test raft --run TestRare --seed 7 --race --debug --timeout 90s\n',
  );
});

test('a failure that a second run does not repeat is not called replayable', async () => {
  let calls = 0;
  behavior = () => ({ ...failed('oops'), traceHash: String(calls++) });
  const { stdout } = await run('test raft --run Rare --seed 3');
  expect(stdout).toContain('A second run of seed 3 went differently');
  expect(stdout).not.toContain('Replay:');
});

test.each([
  [{ kind: 'limit reached', limit: 'memory', goroutines: [] }, 'no verdict', 'NO VERDICT'],
  [{ kind: 'not tried', reason: 'it uses cgo' }, 'not tried', 'NOT TRIED'],
] satisfies [GoTestOutcome, string, string][])(
  '%o is neither a pass nor a failure',
  async (outcome, result, label) => {
    behavior = ({ seed }) => (seed === 2 ? ended(outcome) : PASSED);
    expect(await run('test raft --junit out.xml')).toMatchObject({
      status: 2,
      stdout: expect.stringContaining(label) as string,
    });
    expect(readFileSync('out.xml', 'utf8')).toContain('tests="2" failures="0" errors="2"');
    expect(await json('test raft')).toMatchObject({
      result,
      tests: [{ runs: { passed: 9, failed: 0 } }, {}],
    });
  },
);

test('Ctrl+C prints the results so far, without the run that it killed', async () => {
  const others = process.listeners('SIGINT');
  const ours = () => process.listeners('SIGINT').filter((listener) => !others.includes(listener));
  behavior = (request) => {
    if (request.seed < 9) return flaky(request);
    for (const listener of ours()) listener('SIGINT');
    return failed('killed');
  };
  const { stdout, status } = await run('test raft --count 100 --jobs 1');
  for (const listener of ours()) process.off('SIGINT', listener);
  expect(status).toBe(130);
  expect(stdout).toMatch(/UNFINISHED .* TestBasic +8 runs passed, 92 not run/);
  expect(stdout).toContain('1 of 8 runs failed');
  expect(stdout).toContain('Seed 7 was not run a second time');
});

test('a fix needs enough runs, and a failure stays open until it has them', async () => {
  await run('test raft --count 30');
  expect((await run('test raft --count 5')).stdout).toContain(
    'failed 5 of 30 runs of this same code earlier',
  );
  write({ 'raft/a_test.go': `${TESTS}// An edit that only adds a print.` });
  expect((await run('test raft --run Rare --seed 7')).stdout).not.toContain('more often');
  behavior = () => PASSED;
  const replay = (await run('test raft --run Rare --seed 7')).stdout;
  expect(replay).toContain(
    'failed 5 of 30 runs before your edit, and 0 of 1 run now. That is too few runs to tell: 43',
  );
  expect(replay).toContain('does not show that a bug is fixed');
  expect((await run('test raft --count 42')).stdout).toContain('too few runs');
  write({ 'raft/a_test.go': `${TESTS}// A second edit.` });
  expect((await run('test raft --count 43')).stdout).toContain(
    'and 0 of 43 runs now. That is very unlikely to be luck',
  );
  write({ 'raft/a_test.go': `${TESTS}// A third edit.` });
  expect((await run('test raft')).stdout).not.toContain('before your edit');
});

test('--against compares with a saved result', async () => {
  write({ 'before.json': JSON.stringify(await json('test raft --count 30')) });
  expect((await run('test raft --against before.json')).stdout).toContain('The code has not changed');
  write({ 'raft/a_test.go': `${TESTS}// An edit.` });
  behavior = () => failed('oops');
  const { tests } = await json('test raft --against before.json');
  expect(tests[1]!.comparison).toMatchObject({
    before: { failed: 5, passed: 25 },
    verdict: 'fails more often',
  });
  expect((await run('test raft -race --against before.json')).stderr).toContain(
    'a different --race or --timeout',
  );
});

test('--against does not take lucky seeds for a fix', async () => {
  behavior = () => failed('oops');
  write({ 'before.json': JSON.stringify(await json('test raft --run Rare')) });
  write({ 'raft/a_test.go': `${TESTS}// An edit.` });
  behavior = flaky;
  await run('test raft --count 30');
  const { stdout } = await run('test raft --count 6 --against before.json');
  expect(stdout).toContain('failed 5 of 30 runs of this same code earlier');
});

test("a lab's root means its Raft, or the package that has the test", async () => {
  write({
    'lab/src/go.mod': 'module lab\n',
    'lab/src/raft1/a_test.go': testFile('TestBasic3A'),
    'lab/src/kvraft1/a_test.go': testFile('TestBasic4B'),
    'lab/src/kvraft1/rsm/a_test.go': testFile('TestBasic4A'),
    'lab/vendor/x/a_test.go': testFile('TestBasic4B'),
  });
  expect((await json('test lab')).folder).toBe('lab/src/raft1');
  expect((await json('test lab -run 4B')).folder).toBe('lab/src/kvraft1');
  expect((await json('test lab/src/raft1/a_test.go')).folder).toBe('lab/src/raft1');
  expect((await json('test lab -run 4')).error).toContain('run all with lab/...');
  expect((await run('test lab/... -run 4')).stdout).toContain('2 folders: 2 passed.');
  expect(await run('test raft -run Typo')).toEqual({
    status: 2,
    stdout: 'Not tried.\n',
    stderr: 'no test matches --run. raft has these tests:\n  TestBasic\n  TestRare\n',
  });
});

const CLASS = 'test raft 张三 typo gone --unsandboxed';
const writeClass = (): void => write({ '张三/a_test.go': testFile('TestBasic'), 'typo/a_test.go': 'typo' });

test('several folders give a table, and a broken one does not stop the others', async () => {
  writeClass();
  const { stdout, status } = await run(`${CLASS} --csv-file class.csv`);
  expect(status).toBe(2);
  expect(stdout.split('\n').slice(0, 7)).toEqual([
    'folder  result            tests passed  runs failed     top problem',
    'raft    failed            1 of 2        2 of 20         TestRare, seed 7: config.go:7: one(7) failed to reach agreement',
    '张三    passed            1 of 1        0 of 10',
    'typo    does not compile                                ./a_test.go:1:1: undefined: typo',
    'gone    not tried                                       cannot read gone: no such file or directory',
    '',
    '4 folders: 1 passed, 1 failed, 1 not tried, 1 did not compile.',
  ]);
  expect(readFileSync('class.csv', 'utf8')).toContain('\r\nraft,TestRare,failed,8,2,0,0,0,7,');
});

test('whatever a test prints stays text in the XML and on the terminal', async () => {
  behavior = () => failed('</failure>]]> "a" & \x1b[2J\0\x9b\ud800\uffff 日志');
  const { stdout } = await run('test raft --junit out.xml');
  const xml = readFileSync('out.xml', 'utf8');
  expect((xml + stdout).replaceAll('\n', '')).not.toMatch(/\p{Cc}/u);
  const document = new new Window().DOMParser().parseFromString(xml, 'text/xml');
  expect(
    [...document.querySelectorAll('failure')].map(({ textContent }) => textContent.split('\n')[0]),
  ).toEqual(Array(2).fill('config.go:7: </failure>]]> "a" & ?[2J???? 日志'));
});

async function writeShards(line: string, of: number): Promise<void> {
  for (let index = 1; index <= of; index++)
    write({ [`${index}.jsonl`]: (await run(`${line} --json --shard ${index}/${of}`)).stdout });
}

test('the shards of one folder merge into what one machine finds', async () => {
  await writeShards('test raft --count 200', 3);
  expect(await json('merge 3.jsonl 1.jsonl 2.jsonl')).toEqual(await json('test raft --count 200'));
  const repeated = await run('merge 1.jsonl 2.jsonl 3.jsonl 2.jsonl');
  expect(repeated).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('Shard 2/3 is in 2.jsonl and again') as string,
  });
  expect(repeated.stdout).toContain('(400 runs)');
  const partial = await run('merge 1.jsonl 3.jsonl --junit out.xml');
  expect(partial).toMatchObject({ status: 2, stderr: 'Results are missing from shard 2/3.\n' });
  expect(partial.stdout).toMatch(/UNFINISHED .* 133 runs passed, 67 not run/);
  expect(readFileSync('out.xml', 'utf8')).toContain('Results are missing');
});

test('a shard that could not build no longer counts once it has run again', async () => {
  behavior = () => PASSED;
  vi.mocked(engine.buildTests).mockResolvedValueOnce({ kind: 'not tried', reason: 'the disk is full' });
  write({ 'broken.jsonl': (await run('test raft --json --shard 2/2')).stdout });
  await writeShards('test raft', 2);
  expect((await run('merge 1.jsonl broken.jsonl')).status).toBe(2);
  expect((await run('merge 1.jsonl broken.jsonl 2.jsonl')).status).toBe(0);
});

test('shards that do not belong together are named', async () => {
  await writeShards('test raft', 2);
  const errorWith = async (options: string): Promise<string> => {
    write({ 'other.jsonl': (await run(`test raft --json ${options}`)).stdout });
    return (await run('merge 1.jsonl other.jsonl')).stderr;
  };
  const start = '1.jsonl and other.jsonl do not belong together:';
  expect(await errorWith('--shard 2/2 --count 11')).toBe(`${start} --count differs (10 and 11)\n`);
  expect(await errorWith('--shard 2/3')).toBe(`${start} the number of shards differs (2 and 3)\n`);
  write({ 'raft/a_test.go': TESTS.replaceAll('\n', '\r\n') });
  expect(await errorWith('--shard 2/2')).toBe('');
  write({ 'raft/a_test.go': `${TESTS}// An edit.` });
  expect(await errorWith('--shard 2/2')).toBe(`${start} they tested different code\n`);
});

test('results without a scheduler version still merge, and work with --against', async () => {
  await writeShards('test raft --count 30', 2);
  for (const name of ['1.jsonl', '2.jsonl'])
    write({ [`old-${name}`]: readFileSync(name, 'utf8').replace(/"(scheduler|package)":[^,]*,/g, '') });
  write({ 'old.json': JSON.stringify(await json('merge old-1.jsonl old-2.jsonl')) });
  expect((await run('merge old-1.jsonl 2.jsonl')).stderr).toContain('scheduler version differs (1 and 2)');
  write({ 'raft/a_test.go': `${TESTS}// An edit.` });
  const { stdout } = await run('test raft --against old.json');
  expect(stdout).toContain('failed 5 of 30 runs before your edit');
  expect(stdout).toContain('another scheduler version');
});

test("the files of each failure's first seed are kept next to its log", async () => {
  const picture = join('tmp', 'history.html');
  behavior = ({ seed }) => ({
    ...failed(`see ${join('SCRATCH', picture)}`),
    written: { contents: new Map([[picture, Buffer.from(`seed ${seed}`)]]), leftOut: 0 },
  });
  const { log, files } = (await json('test raft --run Rare --jobs 5')).tests[0]!.groups[0]!;
  expect(readFileSync(join(files!, picture), 'utf8')).toBe('seed 1');
  expect(readFileSync(log!, 'utf8')).toContain(join(files!, picture));
  expect(readdirSync(dirname(log!)).filter((name) => name.endsWith('.files'))).toHaveLength(1);
});

test.each([
  [500, 2, true],
  [500, 1, false],
  [5, 2, false],
])('a pass that lags by %i ms and fails %i timed runs gets a warning: %s', async (lagMs, failures, warns) => {
  let left = failures;
  behavior = ({ isTimed }) => (isTimed && left-- > 0 ? failed('too slow') : { ...PASSED, lagMs });
  const { stdout, status } = await run('test raft --run Rare');
  expect([status, stdout.includes('computing takes no virtual time')]).toEqual([0, warns]);
});

test("JUnit names the current folder's package, and has only the totals that Jenkins allows", async () => {
  write({ 'a_test.go': TESTS });
  await run('test --junit out.xml');
  const xml = readFileSync('out.xml', 'utf8');
  expect(xml).toMatch(/<testsuites( (name|tests|failures|errors|time)="[^"]*")+>/);
  expect(xml).toContain('classname="lab/raft"');
});

test('shards of one folder must come from the same Go', async () => {
  await writeShards('test raft', 2);
  write({ '2.jsonl': readFileSync('2.jsonl', 'utf8').replace('go1 fake', 'go2 fake') });
  expect(await run('merge 1.jsonl 2.jsonl')).toMatchObject({
    status: 2,
    stderr: '1.jsonl and 2.jsonl do not belong together: Go differs (go1 fake and go2 fake)\n',
  });
});

test('the shards of a class split its folders', async () => {
  writeClass();
  await writeShards(CLASS, 3);
  const merged = await run('merge 1.jsonl 2.jsonl 3.jsonl --json');
  const sorted = (lines: string): string[] => lines.split('\n').sort();
  expect(sorted(merged.stdout)).toEqual(sorted((await run(`${CLASS} --json`)).stdout));
  expect(merged.stderr).toBe('');
  write({ '1.jsonl': readFileSync('1.jsonl', 'utf8').slice(0, -20) });
  expect((await run('merge 1.jsonl 2.jsonl')).stderr).toContain('Results are missing from shards 1/3, 3/3.');
});

test('a damaged shard gives a message or a result, and never a crash or a pass', async () => {
  await writeShards('test raft --count 30', 2);
  const shard = readFileSync('1.jsonl', 'utf8');
  const tokens = [...shard.matchAll(/"[^"]*"|\d+|true|false|\[[^[\]]*\]|\{[^{}]*\}/g)];
  const values = [
    'null',
    '-1',
    '1.5',
    '1e99',
    '0',
    '""',
    '"__proto__"',
    '"passed"',
    '[]',
    '{}',
    '[null]',
    'true',
    '',
  ];
  const below = randomBelow(11);
  for (let round = 0; round < 150; round++) {
    const { 0: token, index } = tokens[below(tokens.length)]!;
    const rest = round % 10 === 0 ? '' : shard.slice(index + token.length);
    const damaged = shard.slice(0, index) + values[below(values.length)]! + rest;
    const { status, stderr } = await call(
      ['merge', '-', '2.jsonl', '--junit', 'out.xml', '--csv', 'out.csv'],
      damaged,
    );
    expect(stderr, damaged).not.toMatch(/\n +at /);
    expect(status, damaged).not.toBe(0);
  }
});

test('--logs replaces its earlier logs and files, and deletes nothing', async () => {
  const line = 'test raft --run Rare --count 1 --logs logs';
  behavior = () => ({
    ...failed('wrong'),
    written: { contents: new Map([['state.txt', Buffer.from('state')]]), leftOut: 0 },
  });
  const { log, files } = (await json(line)).tests[0]!.groups[0]!;
  const paths = [log!, join(files!, 'state.txt'), join(files!, 'notes.txt')];
  for (const path of paths) write({ [path]: 'mine' });

  await run(line);
  expect(paths.map((path) => readFileSync(path, 'utf8'))).toEqual([
    expect.stringContaining('wrong'),
    'state',
    'mine',
  ]);
});

test('examples and fuzz tests are listed as not run', async () => {
  write({ 'raft/a_test.go': testFile('TestBasic', 'ExampleMake', 'FuzzLog') });

  expect((await run('test raft --junit out.xml')).stdout).toContain('Not run: ExampleMake, FuzzLog.');
  expect(readFileSync('out.xml', 'utf8')).toContain('skipped="2"');
  expect((await json('test raft --run Basic|Fuzz')).notRun).toEqual(['FuzzLog']);
});
