import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import type * as library from '../../src/library';
import type { History, LinearizabilityReport } from '../../src/library';
import { call } from '../command-line';
import { BUILT } from '../built-files';

const dist = (name: string) => fileURLToPath(new URL(name, BUILT));
if (!existsSync(dist('cli.mjs'))) throw new Error('it is not built: run `cargo xtask build` first');

const put = {
  client: 'C1',
  op: 'put',
  key: 'x',
  value: '1',
  invoked: 0,
  returned: 1,
  outcome: 'ok',
} as const;
const read = (result: string | null, invoked = 2) =>
  ({ client: 'C2', op: 'get', key: 'x', result, invoked, returned: invoked + 1, outcome: 'ok' }) as const;
const good: History = { operations: [put, read('1')] };
const stale: History = { operations: [put, read('1'), read(null, 4)] };

const lin = (args: string[], input: string) => call(['lin', ...args], input);

test('lin accepts a linearizable history, or names the operations that do not fit', async () => {
  expect(await lin(['-'], JSON.stringify(good))).toEqual({
    status: 0,
    stdout: `linearizable: 2 operations on 1 key, 2 steps
  key "x": in this order
    #0 C1 at 0–1: put "1": ok
    #1 C2 at 2–3: get: "1"
`,
    stderr: '',
  });
  const { status, stdout } = await lin(['-'], JSON.stringify(stale));
  expect(status).toBe(1);
  expect(stdout.split('\n')).toEqual([
    expect.stringMatching(/^not linearizable: 3 operations on 1 key, \d+ steps$/),
    '  key "x": in this order',
    '    #0 C1 at 0–1: put "1": ok',
    '    #1 C2 at 2–3: get: "1"',
    '  and then there is no place for',
    '    #2 C2 at 4–5: get: null',
    '',
  ]);
});

test('only a few of many misplaced operations are printed', async () => {
  const stale = Array.from({ length: 30 }, (_, nth) => read('1', 4 + 2 * nth));
  const operations = [put, { ...put, value: '2', invoked: 2, returned: 3 }, ...stale];
  const { stdout } = await lin(['-'], JSON.stringify({ operations }));
  expect(stdout.split('\n').slice(-3)).toEqual([
    '    #21 C2 at 42–43: get: "1"',
    '    and 10 others: --json lists them all',
    '',
  ]);
});

test('a long order is cut short unless --all is given', async () => {
  const puts = Array.from({ length: 1_000 }, (_, nth) => ({
    ...put,
    key: nth < 30 ? 'a' : 'b',
    invoked: nth,
    returned: nth,
  }));
  const some = (await lin(['-'], JSON.stringify({ operations: puts }))).stdout.split('\n');
  expect(some.slice(0, 3)).toEqual([
    expect.stringMatching(/^linearizable: 1,000 operations on 2 keys/),
    '  key "a": in this order',
    '    #0 C1 at 0–0: put "1": ok',
  ]);
  expect(some.slice(-4)).toEqual([
    '    #39 C1 at 39–39: put "1": ok',
    '    and 960 others',
    '  --all prints the whole order',
    '',
  ]);
  const all = (await lin(['-', '--all'], JSON.stringify({ operations: puts }))).stdout;
  expect(all.match(/: put/g)).toHaveLength(1_000);
});

test('a history of any length is checked, or the verdict is unknown', async () => {
  const clients = 20_000;
  const together = Array.from({ length: clients }, (_, nth) => ({
    ...put,
    op: 'append',
    client: `C${nth}`,
    value: String(nth),
    invoked: nth,
    returned: clients + nth,
  }));
  const { status, stdout } = await lin(['-'], JSON.stringify({ operations: together }));
  expect(status).toBe(2);
  expect(stdout).toMatch(/^unknown: 20,000 operations on 1 key, 1,000,000 steps/);
  const deep = `{"operations": ${'['.repeat(100_000)}${']'.repeat(100_000)}}`;
  expect(await lin(['-'], deep)).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('line 1, column ') as string,
  });
});

test('the JSON report includes the operations that it names', async () => {
  const { status, stdout } = await lin(['-', '--json'], JSON.stringify(stale));
  expect(status).toBe(1);
  expect(JSON.parse(stdout)).toMatchObject({
    verdict: 'not linearizable',
    keys: [{ key: 'x', prefix: [0, 1], misplaced: [2] }],
    operations: stale.operations,
  });
});

test('a register distinguishes null from "", and an exhausted budget gives no verdict', async () => {
  const empty = JSON.stringify({ operations: [read('')] });
  expect((await lin(['-'], empty)).status).toBe(0);
  expect((await lin(['-', '--model', 'register'], empty)).status).toBe(1);
  const puts = [put, { ...put, invoked: 2, returned: 3 }];
  const { status, stdout } = await lin(['-', '--budget', '1'], JSON.stringify({ operations: puts }));
  expect(status).toBe(2);
  expect(stdout).toBe(
    'unknown: 2 operations on 1 key, 1 step\n  key "x": ran out of steps\nTry more steps: --budget 10\n',
  );
});

test('Jepsen histories are read in every format', async () => {
  const entries = [
    ['0', ':invoke', ':write', '1'],
    ['0', ':ok', ':write', '1'],
    ['1', ':invoke', ':read', 'nil'],
  ];
  const edn = (last: string) =>
    [...entries, ['1', ':ok', ':read', last]]
      .map(
        ([process, type, f, value]) => `{:process ${process!}, :type ${type!}, :f ${f!}, :value ${value!}}`,
      )
      .join('\n');
  const text = (last: string) =>
    [...entries, ['1', ':ok', ':read', last]].map((entry) => entry.join('\t')).join('\n');
  for (const form of [edn, text]) {
    expect((await lin(['-'], form('1'))).status).toBe(0);
    expect((await lin(['-'], form('nil'))).status, 'the meaning of this read decides').toBe(2);
    expect((await lin(['-'], form('2'))).status).toBe(1);
  }
});

test('lin suggests --initial for a value that was read but never written', async () => {
  const filled = JSON.stringify({
    operations: [read('7', 0), { ...read('8', 0), key: 'y' }, { ...put, key: 'y', invoked: 5, returned: 6 }],
  });
  const { status, stdout } = await lin(['-'], filled);
  expect(status).toBe(1);
  expect(stdout.split('\n').slice(1)).toEqual([
    '  key "x": nobody had written "7" when it was read',
    '  key "y": nobody had written "8" when it was read',
    'Nothing else is wrong. If these values were there before the first operation, add',
    '  --initial x=7 --initial y=8',
    '',
  ]);
  expect((await lin(['-', '--initial', 'x=7', '--initial', 'y=8'], filled)).status).toBe(0);
  expect((await lin(['-', '--initial', '7'], filled)).status).toBe(1);
  const { unwritten } = JSON.parse((await lin(['-', '--json'], filled)).stdout) as LinearizabilityReport;
  expect(unwritten).toEqual({ x: '7', y: '8' });
  const folder = mkdtempSync(join(tmpdir(), 'lin-'));
  try {
    const file = join(folder, 'initial.json');
    writeFileSync(file, JSON.stringify(unwritten));
    expect((await lin(['-', '--initial', `@${file}`], filled)).status).toBe(0);
    writeFileSync(file, '[]');
    expect((await lin(['-', '--initial', `@${file}`], filled)).stderr).toContain(
      'expected a JSON object of keys and values',
    );
  } finally {
    rmSync(folder, { recursive: true });
  }
  expect((await lin(['-', '--initial', '7', '--initial', 'y=8'], filled)).stderr).toContain(
    '--initial 7 sets every key',
  );
  const zero = JSON.stringify({ operations: [{ ...read('0', 0), key: '' }] });
  expect((await lin(['-', '--model', 'register'], zero)).stdout).toContain('  --initial 0\n');
  expect((await lin(['-', '--model', 'register', '--initial', '0'], zero)).status).toBe(0);
});

test('a bad history or argument is reported with its place', async () => {
  const broken = { operations: [{ ...put, returned: -1 }] };
  expect(await lin(['-'], JSON.stringify(broken))).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('history.operations[0].returned: -1 is not allowed') as string,
  });
  expect(await lin(['-'], '{"operations": [')).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('line 1, column ') as string,
  });
  expect(await lin(['-'], JSON.stringify([put]))).toMatchObject({
    status: 2,
    stderr: expect.stringMatching(/^-: history: .* is not allowed: expected an object\n$/) as string,
  });
  expect(await lin(['-'], '\n'), 'that of a program that failed').toMatchObject({
    status: 2,
    stderr: '-: it is empty\n',
  });
  expect(await lin(['-', '--model', 'queue'], '{}')).toMatchObject({
    status: 2,
    stderr: '--model is "queue": expected store or register\n',
  });
});

test('the built module checks a history in Node', async () => {
  const built = pathToFileURL(dist('raft-playground.mjs'));
  const { checkLinearizable } = (await import(built.href)) as typeof library;
  expect(checkLinearizable(good).verdict).toBe('linearizable');
  const report: LinearizabilityReport = checkLinearizable(stale, { model: 'register' });
  expect(report.keys[0]?.misplaced).toEqual([2]);
  expect(() => checkLinearizable({} as History)).toThrow(/^history: /);

  const failed = JSON.stringify({ operations: [{ ...put, outcome: 'fail' }] });
  expect(checkLinearizable(failed)).toMatchObject({
    verdict: 'unknown',
    doubt: expect.stringContaining('no operation has succeeded') as string,
  });
});

const WRITE = '0 :invoke :write 4\n0 :ok :write 4\n';
const readOf = (value: string): string => `1 :invoke :read nil\n1 :ok :read ${value}\n`;

test.for([
  { found: 'nil', option: '--nil', strict: 'empty', lenient: 'ignored' },
  { found: '"4"', option: '--numbers', strict: 'distinct', lenient: 'as-text' },
])('a read of $found after a write of 4 is unknown until $option decides', async (row) => {
  const { found, option, strict, lenient } = row;
  const history = WRITE + readOf(found);

  const { status, stdout } = await lin(['-'], history);
  expect(status).toBe(2);
  expect(stdout).toMatch(/^unknown: /);
  expect(new Set(stdout.match(/--\w+/g))).toEqual(new Set([option]));

  expect((await lin(['-', option, strict], history)).status).toBe(1);
  expect((await lin(['-', option, lenient], history)).status).toBe(0);
  expect((await lin(['-', option, 'maybe'], history)).stderr).toContain(`expected ${strict} or ${lenient}`);
});

test.for([
  { history: readOf('nil') + WRITE + readOf('4'), status: 0 },
  { history: WRITE + readOf('nil') + readOf('"4"') + readOf('5'), status: 1 },
  { history: WRITE + WRITE.replaceAll('4', '"4"') + readOf('"4"'), status: 0 },
])('a verdict that holds for every reading needs no option: $status', async ({ history, status }) => {
  expect((await lin(['-'], history)).status).toBe(status);
});

test('--json names every option on which the verdict depends', async () => {
  const { stdout } = await lin(['-', '--json'], WRITE + readOf('nil') + readOf('"4"'));
  expect(JSON.parse(stdout)).toMatchObject({ verdict: 'unknown', dependsOn: ['numbers', 'nil'] });
});

test.for([
  [':a', '"a"'],
  ['4', '4.0'],
  ['a', ':a'],
  ['true', '"true"'],
  ['{:n 4}', '{"n" 4}'],
  ['#{4 5}', '#{5.0 4}'],
] as const)('whether a write of %s explains a read of %s is up to --numbers', async ([written, found]) => {
  const history = WRITE.replaceAll('4', written) + readOf(found);

  expect(await lin(['-'], history)).toMatchObject({
    status: 2,
    stdout: expect.stringContaining('--numbers') as string,
  });
  expect((await lin(['-', '--numbers', 'distinct'], history)).status).toBe(1);
  expect((await lin(['-', '--numbers', 'as-text'], history)).status).toBe(0);
  expect((await lin(['-'], WRITE.replaceAll('4', written) + readOf(written))).status).toBe(0);
});

test('keys that only look alike are up to --numbers too', async () => {
  const history = `0 :invoke :write [:a 1]\n0 :ok :write [:a 1]\n1 :invoke :read ["a" nil]\n1 :ok :read ["a" 1]\n`;
  expect((await lin(['-'], history)).status).toBe(2);
  expect((await lin(['-', '--numbers', 'distinct'], history)).status).toBe(1);
});

test('a history in which nothing has succeeded gets no verdict', async () => {
  const unanswered = { ...put, returned: null, outcome: 'unknown' };
  for (const history of [
    '0 :invoke :write 1\n0 :fail :write 1\n',
    '0 :invoke :write 1\n0 :info :write 1\n',
    JSON.stringify({ operations: [] }),
    JSON.stringify({ operations: [unanswered, { ...put, outcome: 'fail' }] }),
  ]) {
    const { status, stdout } = await lin(['-'], history);
    expect([status, stdout]).toEqual([
      2,
      expect.stringMatching(/^unknown: .*\n.*no operation has succeeded/),
    ]);
  }
  expect((await lin(['-'], readOf('nil'))).status).toBe(0);
});

test("one client's operations keep their order at equal times, and other ties give no verdict", async () => {
  const lost = (client: string) => JSON.stringify({ operations: [put, { ...read(null, 1), client }] });
  expect((await lin(['-'], lost('C1'))).status).toBe(1);

  const { status, stdout } = await lin(['-'], lost('C2'));
  expect(status).toBe(2);
  expect(stdout).toMatch(/depends on the order of operations with equal times\nRecord the history again/);
});
