/** A worker's part of a comparison. Each call names its comparison, so any worker can take any call. */
import { refusable } from '../core/core';
import {
  SeedComparison,
  vary_choices,
  type ComparedRun,
  type CompareOptions,
  type Metric,
} from '../pkg/raft_playground.js';

export interface CompareRequest {
  scenario: string;
  options: CompareOptions;
}

export type CompareCalls = ReturnType<typeof compareCalls>;

/** The core must be loaded. */
export function compareCalls() {
  /** Planning plays the original run, so the last plan is kept. */
  let last: { key: string; comparison: SeedComparison } | undefined;

  function planned(request: CompareRequest): SeedComparison {
    const key = JSON.stringify(request);
    if (last?.key !== key) {
      const comparison = new SeedComparison(request.scenario, request.options);
      last?.comparison.free();
      last = { key, comparison };
    }
    return last.comparison;
  }

  return {
    varyChoices: refusable(vary_choices),
    comparePlan: refusable((request: CompareRequest) => planned(request).plan()),
    compareRuns: (request: CompareRequest, from: number, count: number) => planned(request).run(from, count),
    compareSummary: (request: CompareRequest, runs: readonly ComparedRun[]) =>
      planned(request).summarize(runs),
    comparedScenario: (request: CompareRequest, variant: number, seed: number, metric: Metric) =>
      planned(request).scenario(variant, seed, metric),
  };
}
