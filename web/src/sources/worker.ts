/** Does one job off the page's thread. The page then ends the worker, which frees all that it has read. */
import { isBadInput } from '../engine/core/core';
import { check_linearizable } from '../engine/pkg/raft_playground.js';
import { loadWasm } from '../engine/core/wasm';
import { serveInWorker } from '../workers/serve';
import { bytesOfBlob, Unreadable } from './input';
import { rebuild, type Rebuilt } from './logs/rebuild';
import type { Report } from './logs/answer/why';
import { openSources, type Opened } from './sources';

export type Job = { files: readonly File[] } | { report: Report };
export type SourceOutcome = { opened: Opened } | { rebuilt: Rebuilt } | { refused: string };

async function outcomeOf(job: Job): Promise<SourceOutcome> {
  if ('report' in job) return { rebuilt: rebuild(job.report, (await loadWasm())()) };
  const total = job.files.reduce((sum, { size }) => sum + size, 0);
  let [read, reported] = [0, 0];
  const onRead = (bytes: number): void => {
    read += bytes;
    if (read - reported >= total / 50) globalThis.postMessage({ progress: (reported = read) / total });
  };
  const inputs = job.files.map((file) => ({ name: file.name, bytes: bytesOfBlob(file, onRead) }));
  const opened = await openSources(inputs, async (history, options) => {
    await loadWasm();
    return check_linearizable(history, options);
  });
  return { opened };
}

const calls = {
  work: (job: Job): Promise<SourceOutcome> =>
    outcomeOf(job).catch((thrown: unknown) => {
      if (isBadInput(thrown)) return { refused: `${thrown.place}: ${thrown.message}` };
      return {
        refused: thrown instanceof Unreadable ? thrown.message : `This could not be read (${String(thrown)})`,
      };
    }),
};

export type SourceCalls = typeof calls;

serveInWorker(calls);
