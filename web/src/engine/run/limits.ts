/** The limits of a run that nobody watches. A run keeps its whole trace, so these bound its memory to about 1 GB. */
import type { Core } from '../core/core';
import { count } from '../words/grammar';
import type { Queue } from './queue';

const MAX_EVENTS = 10_000_000;
const MAX_REQUESTS = 500_000;

/** Counting the requests takes a call into the core, so a run checks its limits only after this many events. */
export const EVENTS_PER_CHECK = 10_000;

const ADVICE = 'Shorten the run, or lower the load';

/** The limit that the run has reached, as in "it reached …". */
export function reachedLimit(core: Core, queue: Queue): string | undefined {
  if (queue.processed >= MAX_EVENTS) return `the limit of ${count(MAX_EVENTS)} events`;
  if (core.counters().requests > MAX_REQUESTS) return `the limit of ${count(MAX_REQUESTS)} requests`;
  return undefined;
}

/** Why a run must stop before its end, if it must. */
export function whyStopped(core: Core, queue: Queue): string | undefined {
  const limit = reachedLimit(core, queue);
  return (
    limit &&
    `the run is too long: it reached ${limit} after ${count(Math.floor(queue.now / 1000))} ms. ${ADVICE}`
  );
}

interface Loaded {
  workload?: { rate?: number };
}

/** Why a run up to `end`, in µs, need not even start: its workload alone has too many requests. */
export function whyTooLong(core: Core, end: number): string | undefined {
  const { workload, actions = [] } = JSON.parse(core.export()) as Loaded & {
    actions?: (Loaded & { at_ms: number })[];
  };

  let rate = workload?.rate ?? 0;
  let requests = (rate * end) / 1e6;
  for (const action of actions.toSorted((one, other) => one.at_ms - other.at_ms)) {
    const next = action.workload?.rate ?? rate;
    requests += ((next - rate) * Math.max(end - action.at_ms * 1000, 0)) / 1e6;
    rate = next;
  }

  if (requests <= MAX_REQUESTS) return undefined;
  return `the run is too long: it would have about ${count(Math.round(requests))} requests, and the limit is ${count(MAX_REQUESTS)}. ${ADVICE}`;
}
