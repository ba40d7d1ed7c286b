/** The laws for a replay's tallies, in any language. */
import { expect } from 'vitest';
import type { Site, SitePass, SiteTally } from '../../core/pkg/raft_debugger.js';

export const watchAll = (sites: Site[]) => ({ count: [...sites.keys()], trace: [], keep: 0 });

export const totalOf = (site: number, tallies: SiteTally[]): number =>
  tallies.filter((tally) => tally.site === site).reduce((sum, { count }) => sum + count, 0);

/** Undefined unless the test compares two whole numbers. */
function resultOf({ site, values = [] }: SitePass, sites: Site[]): boolean | undefined {
  const [left = NaN, right = NaN] = values.map(([, text]) => (/^-?\d+$/.test(text) ? Number(text) : NaN));
  if (Number.isNaN(left + right)) return undefined;

  const results: Record<string, boolean> = {
    '<': left < right,
    '<=': left <= right,
    '>': left > right,
    '>=': left >= right,
    '==': left === right,
    '!=': left !== right,
  };
  return results[sites[site]!.operator?.slice(0, 2) ?? ''];
}

/** A pass evaluates each test at most once and in order. The last one that it gets to is its result. */
export function expectValuesToGiveOutcomes(tallies: SiteTally[], sites: Site[]): void {
  const conditions = tallies.filter(
    ({ outcome, tests = [] }) => typeof outcome === 'boolean' && tests.length > 0,
  );
  expect(conditions.length).toBeGreaterThan(10);

  for (const { site, outcome, tests = [] } of conditions) {
    const line = `line ${sites[site]!.line}`;
    const evaluated = tests.map((test) => test.site);

    expect(evaluated, line).toEqual([...new Set(evaluated)].sort((one, other) => one - other));
    expect(tests.at(-1)!.outcome, line).toBe(outcome);
    for (const test of tests) expect(resultOf(test, sites), line).not.toBe(!test.outcome);
  }
}
