/** The comparison in the panel, and the workers that run it. */
import { batch, signal } from '@preact/signals';
import { runSeeds, type CompareResult } from '../../engine/jobs/compare';
import type { CompareRequest } from '../../engine/jobs/compare-calls';
import { CoreWorker } from '../../engine/jobs/core-client';
import type { ComparedRun, CompareOptions, VaryChoice } from '../../engine/pkg/raft_playground.js';
import type { BadInput } from '../../engine/protocol/protocol';
import { readOnly } from '../../state/read-only';
import { Pool } from '../../workers/pool';
import { reasonOf } from '../../workers/serve';

const MAX_WORKERS = 8;

/** The least real ms between two updates of the chart. Each costs more as the runs add up, so they get rarer. */
const UPDATE_MS = 300;

export interface Result extends CompareResult {
  request: CompareRequest;
}

const state = {
  /** The scenario that is compared, and what varies. */
  request: signal<CompareRequest | null>(null),
  /** The metric that the reader has chosen. */
  measure: signal<string | undefined>(undefined),
  /** What can vary in that scenario. */
  choices: signal<readonly VaryChoice[]>([]),
  /** The last result stays until the next one's first runs arrive, so that the panel does not jump. */
  result: signal<Result | null>(null),
  /** Why the request was not run. */
  refusal: signal<BadInput | null>(null),
  /** Null unless a comparison runs. Closing the workers gives their memory back. */
  workers: signal<Pool<CoreWorker> | null>(null),
};

export const { request, measure, choices, result, refusal, workers } = readOnly(state);

export function chooseMeasure(metric: string): void {
  state.measure.value = metric;
}

export function forgetComparison(): void {
  batch(() => {
    state.request.value = null;
    state.result.value = null;
    state.measure.value = undefined;
  });
}

/** Starts the comparison of a link or an experiment, which has nothing to do with the last result. */
export function startAnew(wanted: CompareRequest, metric: string | undefined): void {
  state.result.value = null;
  state.measure.value = metric;
  void start(wanted);
}

export function stop(): void {
  workers.peek()?.close();

  batch(() => {
    state.workers.value = null;
    if (result.peek()?.request !== request.peek()) state.result.value = null;
  });
}

/** Set while another run becomes the compared one. The reader's next change waits for it, or else one of the two is lost. */
let replacement: Promise<void> | null = null;

export async function replacementDone(): Promise<void> {
  await replacement;
}

/** Does nothing while an earlier replacement is under way. `replace` must not fail. */
export async function replaceOnce(replace: () => Promise<void>): Promise<void> {
  if (replacement !== null) return;

  replacement = replace();
  await replacement;
  replacement = null;
}

export async function changeOptions(changed: CompareOptions): Promise<void> {
  if (replacement !== null) await replacement;

  const { scenario, options } = request.peek()!;
  return start({ scenario, options: { ...options, ...changed } });
}

export async function start(wanted: CompareRequest): Promise<void> {
  workers.peek()?.close();
  const pool = new Pool(() => new CoreWorker(), MAX_WORKERS);
  batch(() => {
    state.workers.value = pool;
    state.request.value = wanted;
    state.refusal.value = null;
  });

  // The calls of a closed pool fail, so a comparison that was replaced shows nothing more.
  const why = await run(pool, wanted).catch((thrown: unknown) => ({
    place: 'worker',
    message: `The comparison failed: ${reasonOf(thrown)}`,
  }));

  if (workers.peek() !== pool) return;
  state.refusal.value = why;
  stop();
}

async function run(pool: Pool<CoreWorker>, wanted: CompareRequest): Promise<BadInput | null> {
  const [offered, planned] = await Promise.all([
    pool.run((worker) => worker.call('varyChoices', [wanted.scenario])),
    pool.run((worker) => worker.call('comparePlan', [wanted])),
  ]);
  state.choices.value = 'answer' in offered ? offered.answer : [];
  if ('refused' in planned) return planned.refused;

  const plan = planned.answer;
  let nextUpdate = performance.now() + UPDATE_MS;
  let shown = 0;

  const update = async (soFar: readonly ComparedRun[], worker: CoreWorker): Promise<void> => {
    const isLast = soFar.length === plan.seeds * plan.variants.length;
    if (soFar.length === 0 || (!isLast && performance.now() < nextUpdate)) return;
    nextUpdate = performance.now() + UPDATE_MS + soFar.length / 5;

    const runs = [...soFar];
    const summary = await worker.call('compareSummary', [wanted, runs]);
    if (runs.length <= shown) return;
    shown = runs.length;
    state.result.value = { request: wanted, plan, summary, runs };
  };

  await runSeeds(
    pool,
    plan.seeds,
    (worker, from, count) => worker.call('compareRuns', [wanted, from, count]),
    update,
  );
  return null;
}
