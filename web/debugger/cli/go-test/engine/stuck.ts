/** Runs whose service no longer answers the test. `runtimes/go/sim/runtime/sim_stuck.go` is the other side. */
import type { Goroutine, RunRequest, TestRun } from './types';

export const isStuck = ({ outcome }: Pick<TestRun, 'outcome'>): boolean =>
  outcome.kind === 'hang' && outcome.cause === 'stuck call';

/** Whether the goroutine runs a Test function itself. */
export const runsTest = ({ frames }: Goroutine): boolean =>
  frames.some((frame) => frame.file.endsWith('_test.go') && /\.Test\w*$/.test(frame.function));

/**
 * Whether a run has to be repeated without the limit on stuck calls. Delayed polls may have caused its failure, and a test
 * that sleeps may be about to repair the network.
 */
export function needsFullRun(run: TestRun): boolean {
  const { outcome, wasRepeating = false } = run;
  if (outcome.kind !== 'hang' || !isStuck(run)) return wasRepeating && outcome.kind === 'failed';
  return outcome.goroutines.some(
    (one) => runsTest(one) && one.state === 'sleep' && one.frames[0]!.file.endsWith('_test.go'),
  );
}

/** The request that repeats a run. A stuck one is only repeated until nothing new happens in it. */
export function repeatOf(original: RunRequest, run: TestRun): RunRequest {
  const request = { ...original, ...(run.delays && { delays: run.delays }) };
  if (run.isFullRun) return { ...request, limits: { ...request.limits, stuckSeconds: 0 } };
  if (!isStuck(run) || !run.repeats) return request;
  return { ...request, limits: { ...request.limits, virtualSeconds: (run.repeats.fromMs + 2) / 1000 } };
}

/** `again` is the result of `repeatOf`. */
export function hasSameTrace(
  run: Pick<TestRun, 'outcome' | 'traceHash' | 'repeats'>,
  again: TestRun,
): boolean {
  if (isStuck(run) && run.repeats) return again.repeats?.traceHash === run.repeats.traceHash;
  return again.traceHash === run.traceHash;
}
