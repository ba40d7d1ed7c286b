/** The command line's workers: threads that run this script again and offer `threadCalls`. */
import { availableParallelism } from 'node:os';
import { createInterface } from 'node:readline';
import { Worker } from 'node:worker_threads';
import { Pool } from '../src/workers/pool';
import { Remote, type Connect } from '../src/workers/remote';
import { reasonOf } from '../src/workers/serve';
import { warn } from './output';
import { Failure } from './status';
import type { ThreadCalls } from './thread-calls';

/** The time limits are set for a machine with two cores. */
export const TWO_THREADS = 2;
/** Each thread that runs programs holds an interpreter of some 100 MB. */
export const MAX_THREADS = 16;

export type Thread = Remote<ThreadCalls, null>;

/** The runtimes stop a program at their own, lower limits, with its line. This one is for what they do not count. */
const resourceLimits = { maxOldGenerationSizeMb: 1200 };

const failureOf = (error: unknown): string =>
  (error as NodeJS.ErrnoException | null)?.code === 'ERR_WORKER_OUT_OF_MEMORY'
    ? `a run was stopped at the memory limit of ${resourceLimits.maxOldGenerationSizeMb} MB. Something may be growing without bound`
    : reasonOf(error);

const inThread: Connect = (hear) => {
  const worker = new Worker(new URL(import.meta.url), { resourceLimits, stdout: true, stderr: true });
  // A program that gets past its runtime's `print` must not write to the terminal, or into our JSON.
  for (const output of [worker.stdout, worker.stderr]) createInterface({ input: output }).on('line', warn);
  worker.on('message', hear).on('error', (error) => hear({ failed: failureOf(error) }));
  return { send: (call) => worker.postMessage(call), end: () => void worker.terminate() };
};

export const startThreads = (max: number): Pool<Thread> =>
  new Pool<Thread>(() => new Remote(inThread), max, availableParallelism());

/** Ends the command with the reason why a call failed. */
export function asFailure(why: unknown): never {
  throw new Failure(reasonOf(why));
}
