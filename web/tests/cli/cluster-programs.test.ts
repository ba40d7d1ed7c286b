/** Whole programs that use `Cluster`, each in its own process, which must end by itself. */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { RUN_VERSION } from '../../src/share/shared-run';
import { BUILT } from '../built-files';
import { inEmptyFolders } from './scratch';

inEmptyFolders();

const read = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');

function run(source: string, nodeOptions: string[] = [], args: string[] = []): string {
  const built = JSON.stringify(new URL('raft-playground.mjs', BUILT).href);
  const program = source.replace(/'(raft-playground|\.\.\/dist\/raft-playground\.mjs)'/, () => built);
  writeFileSync('main.mjs', program);
  return execFileSync(process.execPath, [...nodeOptions, 'main.mjs', ...args], {
    encoding: 'utf8',
    timeout: 120_000,
  });
}

test('the first example of the module’s guide prints the value and a link', () => {
  const [example] = /(?<=```js\n).*?(?=```)/s.exec(read('docs/library.md'))!;
  expect(run(example)).toMatch(/^1\nhttp:\/\/localhost:8080\/#3\.[\w-]+\n$/);
});

test('each exercise shows what its question asks about', () => {
  expect(run(read('examples/lost-update.mjs'))).toMatch(
    /^getThenPut: the total is [12]\d, .* is linearizable\ncompareAndSet: the total is 30, .* is linearizable\n$/,
  );
  expect(run(read('examples/timeout.mjs'))).toBe("The put's outcome is unknown.\nThe order is paid.\n");
  expect(run(read('examples/sessions.mjs'), [], ['http://localhost:8080/'])).toMatch(
    /^Sessions off: [1-9]\d* of 20 .*\nhttp:.*#3\..*\nSessions on: 0 of 20 .*\n$/,
  );
});

test('a cluster works in `node --test`, with mocked timers', () => {
  const source = `
    import assert from 'node:assert';
    import { test } from 'node:test';
    import { Cluster } from 'raft-playground';

    test('a put', async ({ mock }) => {
      mock.timers.enable();
      const cluster = new Cluster();
      await cluster.clients[0].put('x', '1');
      assert.equal(await cluster.clients[0].get('x'), '1');
      assert.match(await cluster.link('http://localhost:8080/'), /#${RUN_VERSION}/);
    });`;
  expect(run(source, ['--test', '--test-reporter=tap'])).toContain('# pass 1\n# fail 0');
});

test('`stop` ends a program with a loop in the background, and its run can still be read', () => {
  const source = `
    import { Cluster } from 'raft-playground';

    const cluster = new Cluster();
    async function restartLeaders() {
      for (;;) {
        await cluster.sleep(1000);
        const leader = await cluster.leader();
        cluster.crash(leader);
        cluster.restart(leader);
      }
    }
    restartLeaders().finally(() => console.log('settled'));

    for (let n = 1; n <= 50; n++) await cluster.clients[0].put('x', String(n));
    const link = await cluster.link('http://localhost/');
    cluster.stop();

    cluster.crash('S1');
    cluster.clients[0].get('x').finally(() => console.log('settled'));
    console.log(cluster.history().operations.length, link === (await cluster.link('http://localhost/')));`;
  expect(run(source)).toBe('50 true\n');
});

test('each program in the store’s guide prints what the guide shows', () => {
  const examples = [...read('docs/store.md').matchAll(/```js\n(.*?)```.*?```text\n(.*?)```/gs)];
  expect(examples).toHaveLength(3);
  for (const [, program, output] of examples) expect(run(program!)).toBe(output);
});

test('the manual’s check accepts a cluster’s history with a missing key and a released lock', () => {
  const record = `
    import { writeFileSync } from 'node:fs';
    import { Cluster } from 'raft-playground';

    const cluster = new Cluster();
    const [client] = cluster.clients;
    for (let round = 0; round < 2; round++) {
      await client.get('lock');
      await client.compareAndSet('lock', null, 'me');
      await client.compareAndSet('lock', 'me', null);
    }
    console.log(cluster.history().operations[0].result, cluster.evaluate('leader.keys'));
    writeFileSync('history.json', JSON.stringify(cluster.history()));`;
  expect(run(record)).toBe('null 0\n');

  const [, example] = /## Check a history\s+```js\n(.*?)```/s.exec(read('docs/library-reference.md'))!;
  expect(run(example!)).toBe('linearizable\n');
});

/** 12 MB. */
const LITTLE_MEMORY = '--wasm-max-mem-pages=192';

test('clusters that nobody holds free their memory, and others get an error when it runs out', () => {
  const source = `
    import { Cluster } from 'raft-playground';

    // Each cluster takes more than 1 MB.
    async function fillClusters(held) {
      for (let count = 0; count < 12; count++) {
        const cluster = new Cluster({ replicas: 1 });
        const puts = Array.from({ length: 50 }, () => cluster.clients[0].put('x', 'x'.repeat(10_000)));
        await Promise.all(puts);
        held?.push(cluster);
        gc();
        await new Promise(setImmediate);
      }
      console.log('done');
    }

    await fillClusters();
    await fillClusters([]).catch((error) => console.log(error.message));`;
  expect(run(source, [LITTLE_MEMORY, '--expose-gc'])).toMatch(/^done\nthe run is too long: memory ran out/);
});

test('a new cluster says so if earlier ones have used all memory', () => {
  const source = `
    import { Cluster } from 'raft-playground';

    const clusters = [];
    try {
      for (;;) clusters.push(new Cluster({ replicas: 21 }));
    } catch (error) {
      console.log(error.message);
    }`;
  expect(run(source, [LITTLE_MEMORY])).toMatch(/^memory ran out: earlier clusters/);
});

test('a run that exhausts memory rejects all waiting and later calls', () => {
  const source = `
    import { Cluster } from 'raft-playground';

    const cluster = new Cluster({ workload: { rate: 1000 } });
    const results = await Promise.allSettled([cluster.sleep(1e7), cluster.sleep(2e7)]);
    results.push(...(await Promise.allSettled([cluster.clients[0].get('x'), cluster.link('http://localhost/')])));
    for (const { reason } of results) console.log(reason.message);`;
  expect(run(source, [LITTLE_MEMORY])).toMatch(/^(the run is too long: memory ran out.*\n){4}$/);
});
