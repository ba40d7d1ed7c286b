import type { CompareResult } from '../engine/jobs/compare';
import { SeedComparison, type CompareOptions } from '../engine/pkg/raft_playground.js';
import { core } from './core';
import { refusing } from './refused';

export type { CompareResult };
export type {
  ComparedRun,
  CompareOptions,
  ComparePlan,
  CompareSummary,
  Metric,
  MetricValue,
} from '../engine/pkg/raft_playground.js';

/**
 * Repeats a scenario (an object or its JSON) over many seeds, on the calling thread. Returns what
 * `run --seeds N --vary KEY=A,B --json` prints. Throws a `Refused` if the scenario or an option is invalid.
 */
export function compare(scenario: object | string, options: CompareOptions = {}): CompareResult {
  const text = typeof scenario === 'string' ? scenario : JSON.stringify(scenario);
  refusing(() => core.checkNewValues(text, 'scenario'));
  const comparison = refusing(() => new SeedComparison(text, options));

  try {
    const plan = comparison.plan();
    const runs = comparison.run(0, plan.seeds);
    return { plan, summary: comparison.summarize(runs), runs };
  } finally {
    comparison.free();
  }
}
