/** Rust's `Cluster` agrees with JavaScript's, with the page and with the manual. */
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type * as Library from '../../src/library/index';
import { RUN_LIMITS } from '../../src/share/shared-run';
import { BUILT } from '../built-files';
import { failureOfLink, hashOfLink } from './cluster-link';

const { Cluster, Refused, Unavailable } = (await import(
  new URL('raft-playground.mjs', BUILT).href
)) as typeof Library;

const SITE = 'http://localhost:8080/';
const ROOT = new URL('../../../', import.meta.url);

const read = (path: string): string => readFileSync(new URL(path, ROOT), 'utf8');

/** What `wasm-tests/tests/same_runs` has recorded. */
interface Program {
  scenario: string;
  calls: [name: string, args: unknown[], answer: unknown, now: number][];
  hash: string;
  fragment: string;
}

const PROGRAMS = read('wasm-tests/tests/same_runs/programs.jsonl')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as Program);

async function answerOf(cluster: Library.Cluster, name: string, args: unknown[]): Promise<unknown> {
  if (name === 'store') return Object.fromEntries(cluster.store(args[0] as string));
  if (name === 'waitUntil') return cluster.waitUntil(() => cluster.evaluate(args[0] as string) === 'true');

  const receiver = name in cluster ? cluster : cluster.clients[0]!;
  const method = Reflect.get(receiver, name) as (...args: unknown[]) => unknown;
  try {
    return await method.apply(receiver, args);
  } catch (error) {
    if (name === 'act' && error instanceof Refused) return error.message;
    if (!(error instanceof Unavailable)) throw error;
    return { outcome: error.outcome };
  }
}

test.for(PROGRAMS)('Rust’s program %$ gives the same run, and both links replay it', async (program) => {
  const cluster = new Cluster(JSON.parse(program.scenario) as object);
  for (const call of program.calls) {
    const [name, args] = call;
    const answer = await answerOf(cluster, name, args);
    expect([name, args, answer ?? null, cluster.now]).toEqual(call);
  }

  expect(cluster.hash).toBe(program.hash);
  expect(await hashOfLink(await cluster.link(SITE))).toBe(program.hash);
  expect(await hashOfLink(SITE + program.fragment)).toBe(program.hash);
  expect(await failureOfLink(await cluster.link(SITE))).toEqual(await failureOfLink(SITE + program.fragment));
});

function constant(file: string, name: string): number {
  const digits = new RegExp(`const ${name}\\b.* = ([\\d_]+);`).exec(read(file))![1]!;
  return Number(digits.replaceAll('_', ''));
}

test.for([
  ['MAX_ACTIONS', RUN_LIMITS.actions],
  ['MAX_EVENTS', RUN_LIMITS.processed],
  ['MAX_BYTES', RUN_LIMITS.bytes],
  ['MAX_SCENARIO', RUN_LIMITS.scenario],
  ['MAX_FRAGMENT', constant('web/src/share/fragment.ts', 'MAX_FRAGMENT_LENGTH')],
] as const)('%s in Rust’s links is the page’s limit', ([name, limit]) => {
  expect(constant('crate/cluster/src/report/link.rs', name)).toBe(limit);
});

test.for(['store.md', 'rust.md', 'own-program.md'])(
  'each Rust example in %s is one of the store’s tests',
  (page) => {
    const folder = 'wasm-tests/tests/store/';
    const tests = globSync('*', { cwd: new URL(folder, ROOT) }).map((name) => read(folder + name));

    const examples = read(`web/docs/${page}`).match(/^#\[test\]\n.*?^\}\n/gms)!;
    expect(examples.filter((example) => !tests.some((file) => file.includes(example)))).toEqual([]);
  },
);

test('the guide’s programs are the ones that we test', () => {
  const withoutIndent = (code: string) => code.replaceAll(/^ +/gm, '');
  const programs = read('web/docs/own-program.md').match(/^async fn .*?^\}\n/gms)!;

  expect(programs).toHaveLength(5);
  for (const program of programs) {
    expect(withoutIndent(read('wasm-tests/tests/store/programs.rs'))).toContain(withoutIndent(program));
  }
});

test('the guide’s machine is the one that we test, apart from its bug', () => {
  const examples = read('web/docs/own-machine.md').matchAll(/^```rust\n(.*?)^```/gms);
  const [machine, repair, ...tests] = Array.from(examples, (example) => example[1]!);
  const repaired = machine!.replace(/fn restore.*?\}\n/s, repair!);

  // Our files share the machine, write their imports in another form, and try fewer seeds.
  const plain = (code: string) => code.replaceAll(/^use .*\n+|^pub |^ +|\.seeds\(1\.\.=\d+\)/gm, '').trim();
  const files = ['bank.rs', 'generated.rs'].map((name) => plain(read(`wasm-tests/tests/machine/${name}`)));

  const untested = [repaired, ...tests].filter((code) => !files.some((file) => file.includes(plain(code))));
  expect(untested).toEqual([]);
});

test('the manual’s Figure 8 is the one that we test', () => {
  const [script] = /^use playground_cluster::\{Builder.*?(?=#\[test\])/ms.exec(read('web/docs/rust.md'))!;
  expect(read('wasm-tests/tests/store/scripts.rs')).toContain(script);
});

test('`restart` crashes a replica that is up, and a call may make sure of a state', async () => {
  const cluster = new Cluster();
  await cluster.clients[0]!.put('x', '1');
  await cluster.waitFor('all S: S.lastApplied = commitIndex');

  cluster.pause('S2');
  for (const replica of cluster.replicas) cluster.restart(replica);
  expect(cluster.replicas.map((replica) => cluster.store(replica).size)).toEqual([0, 0, 0, 0, 0]);
  expect(cluster.evaluate('count(S: S.up and not S.paused)')).toBe('5');

  cluster.heal();
  cluster.resume('S1');
  cluster.crash('S1');
  cluster.crash('S1');
  expect(() => cluster.pause('S1')).toThrow(Refused);
  expect(() => cluster.act({ do: 'fault', kind: 'crash', target: 'leader' })).toThrow('no leader');
});

test('`elect` and `waitFor` fail with the same words as in Rust, and a link quotes them', async () => {
  const cluster = new Cluster();
  cluster.crash('S3');
  const text = 'S3 cannot be elected: it is down. Restart it first';
  await expect(cluster.elect('S3')).rejects.toMatchObject({ name: 'Unavailable', message: text });
  expect(await failureOfLink(await cluster.link(SITE))).toMatchObject({ call: { kind: 'wait', text } });

  await expect(cluster.waitFor('S1.term = 99')).rejects.toThrow(
    '`S1.term = 99` is still false after 10000 ms',
  );
  for (const call of [cluster.waitFor('S1.term'), cluster.waitFor('S1.'), cluster.elect('S9')]) {
    await expect(call).rejects.toMatchObject({ name: 'Refused' });
  }
});

const QUIET = { raft: { election_timeout_ms: [60_000, 90_000], no_op: false } };

test('`waitFor` accepts a condition that has no value yet, and looks at the clock at its deadline', async () => {
  const cluster = new Cluster();
  await cluster.waitFor('leader.up');
  expect(cluster.evaluate('leaders')).toBe('1');

  const quiet = new Cluster(QUIET);
  await quiet.waitFor('time >= 500');
  expect(quiet.now).toBe(10_000);
});

test('a wait that times out shows each replica’s state, but its link only the first line', async () => {
  const cluster = new Cluster({ ...QUIET, replicas: 3 });
  await cluster.elect('S1');
  cluster.crash('S3');

  const text = 'the condition is still false after 10000 ms';
  await expect(cluster.waitUntil(() => false)).rejects.toThrow(
    [
      text,
      'S1: leader, term 1, lastIndex 0, commitIndex 0',
      'S2: follower, term 1, lastIndex 0, commitIndex 0',
      'S3: down, with term 1 and lastIndex 0 on its disk',
    ].join('\n'),
  );
  expect(await failureOfLink(await cluster.link(SITE))).toMatchObject({ call: { text } });
});

test('`elect` gives a leader that was replaced a new term', async () => {
  const cluster = new Cluster(QUIET);
  await cluster.elect('S1');
  cluster.partition(['S1']);
  await cluster.elect('S2');
  cluster.crash('S2');
  cluster.heal();

  await cluster.elect('S1');
  expect(cluster.evaluate('S1.term')).toBe('3');
});

test('the exercises start from the settings and steps that our solutions test', () => {
  const [start] = /^use playground_cluster.*?(?=#\[test\])/ms.exec(read('web/docs/rust-exercises.md'))!;
  expect(read('wasm-tests/tests/store/solutions.rs')).toContain(start);
});

test('`act` refuses a loss that can hit no message, as in Rust', () => {
  const cluster = new Cluster();
  expect(() => cluster.act({ do: 'link', between: ['C1', 'S1'], loss: 1 })).toThrow('faults()');
  cluster.act({ do: 'link', between: ['S1', 'S2'], loss: 1 });
});

test('a request that an action gives up is not sent again', async () => {
  const cluster = new Cluster({ replicas: 1 });
  const [client] = cluster.clients;
  cluster.crash('S1');

  const put = client!.put('x', '1');
  cluster.act({ do: 'give_up', request: 0, reason: 'crash' });
  await cluster.sleep(100);
  cluster.restart('S1');

  await expect(put).rejects.toMatchObject({ outcome: 'unknown' });
  expect(await client!.get('x')).toBe(null);
});
