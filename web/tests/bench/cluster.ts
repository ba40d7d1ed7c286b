/** Times puts one after the other, for `cargo xtask bench cluster`. Prints seconds, MB and the run's hash. */
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { newRun } from '../../src/engine/run/new-run';
import { Queue } from '../../src/engine/run/queue';
import { loadWasm } from '../../src/engine/core/wasm';
import type * as Library from '../../src/library/index';

/** Does this many puts on a new cluster, and returns its hash. */
type Contestant = (puts: number) => string | Promise<string>;

const WARM_UP_PUTS = 1000;

const keyOf = (nth: number): string => `key${nth % 100}`;

async function withCluster(): Promise<Contestant> {
  const { Cluster } = (await import(pathToFileURL('dist/raft-playground.mjs').href)) as typeof Library;

  return async (puts) => {
    const cluster = new Cluster();
    for (let nth = 0; nth < puts; nth++) await cluster.clients[0]!.put(keyOf(nth), String(nth));
    return cluster.hash;
  };
}

async function withLoop(): Promise<Contestant> {
  const file = (name: string) => readFileSync(`src/engine/pkg/raft_playground_${name}.wasm`);
  const core = (await loadWasm({ first: file('bg'), rest: () => file('rest') }))();

  return (puts) => {
    const run = core.open(JSON.stringify(newRun('Loop')), undefined);
    const queue = new Queue(run, core.memory);

    for (let nth = 0; nth < puts; nth++) {
      const put = { op: 'put', key: keyOf(nth), value: String(nth) } as const;
      run.enqueue({ do: 'request', client: 'C1', to: 'leader', ...put }, queue.stamp());
      while (run.last_answered(0) !== nth) queue.step();
    }
    return run.hash();
  };
}

const [name, puts] = process.argv.slice(2);
const contestant = name === 'cluster' ? await withCluster() : await withLoop();
await contestant(WARM_UP_PUTS);

const bytesBefore = process.memoryUsage().rss;
const began = performance.now();
const hash = await contestant(Number(puts));
const seconds = (performance.now() - began) / 1000;

console.log(seconds, (process.memoryUsage().rss - bytesBefore) / 1e6, hash);
