/** Rust's tasks give the same run as async functions in JavaScript. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type * as Library from '../../src/library/index';
import { BUILT } from '../built-files';
import { failureOfLink, hashOfLink } from './cluster-link';

const { Cluster, Unavailable } = (await import(new URL('raft-playground.mjs', BUILT).href)) as typeof Library;

const SITE = 'http://localhost:8080/';

type TaskStep = [name: string, ms: number];
type TestStep = [name: string, clientOrMs: number, task: TaskStep[]];
type Result = [who: string, step: string, result: unknown, now: number];

/** What `wasm-tests/tests/same_runs/tasks.rs` has recorded. */
interface Program {
  scenario: string;
  steps: TestStep[];
  results: Result[];
  hash: string;
  fragment: string;
}

const PROGRAMS = readFileSync(
  new URL('../../../wasm-tests/tests/same_runs/tasks.jsonl', import.meta.url),
  'utf8',
)
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as Program);

function outcomeOf(error: unknown): unknown {
  if (!(error instanceof Unavailable)) throw error;
  return { outcome: error.outcome };
}

async function runTask(
  cluster: Library.Cluster,
  client: Library.Client,
  steps: TaskStep[],
  results: Result[],
) {
  for (const [name, ms] of steps) {
    const options = { timeout_ms: ms };
    let result: unknown = null;

    try {
      if (name === 'sleep') await cluster.sleep(ms);
      if (name === 'delete') await client.delete('count', options);
      if (name === 'getFrom') result = await client.get('count', { ...options, to: 'S3' });
      if (name === 'both') {
        const [put, get] = await Promise.allSettled([
          client.put('last', client.name, options),
          client.get('last', options),
        ]);
        if (put.status === 'rejected') throw put.reason;
        if (get.status === 'rejected') throw get.reason;
        result = get.value;
      }
      if (name === 'increment') {
        const old = await client.get('count', options);
        result = await client.compareAndSet('count', old, `${old ?? ''}+`, options);
      }
    } catch (error) {
      result = outcomeOf(error);
    }
    results.push([client.name, name, result, cluster.now]);
  }
}

async function runTest(cluster: Library.Cluster, steps: TestStep[]): Promise<Result[]> {
  const results: Result[] = [];
  const tasks: Promise<void>[] = [];

  for (const [name, number, task] of steps) {
    let result: unknown = null;

    try {
      if (name === 'spawn') tasks.push(runTask(cluster, cluster.clients[number]!, task, results));
      if (name === 'sleep') await cluster.sleep(number);
      if (name === 'waitFor') await cluster.waitFor('C1.open < 2');
      if (name === 'join') await Promise.all(tasks);
      if (name === 'leader') result = await cluster.leader();
      if (name === 'put') await cluster.clients[0]!.put('last', 'test', { timeout_ms: number });
      if (name === 'crash') cluster.crash('S4');
      if (name === 'restart') cluster.restart('S4');
      if (name === 'partition') cluster.partition(['S1']);
      if (name === 'heal') cluster.heal();
    } catch (error) {
      result = outcomeOf(error);
    }
    results.push(['test', name, result, cluster.now]);
  }

  await Promise.all(tasks);
  return results;
}

test.for(PROGRAMS)('Rust’s tasks %$ give the same run, and their link replays it', async (program) => {
  const cluster = new Cluster(JSON.parse(program.scenario) as object);

  expect(await runTest(cluster, program.steps)).toEqual(program.results);
  expect(cluster.hash).toBe(program.hash);
  expect(await hashOfLink(SITE + program.fragment)).toBe(program.hash);
  expect(await failureOfLink(await cluster.link(SITE))).toEqual(await failureOfLink(SITE + program.fragment));
});
