import { describe, expect, test } from 'vitest';
import type { GradeReport } from '../../../src/engine/jobs/cs3700-tests';
import {
  bounds,
  invariants,
  latency,
  linearizable,
  range,
  storm,
  summary,
  tiers,
  verdict,
  worst,
} from '../../../src/panels/grader/format';
import { MAX_FINDINGS, NOTHING, withReport, worstTier, type Tally } from '../../../src/grading/tally';

/** A report that passes, unless the test overrides it. */
function report(seed: number, change: Partial<GradeReport> = {}): GradeReport {
  return {
    seed,
    passed: true,
    reasons: [],
    counts: {} as GradeReport['counts'],
    figures: [
      { name: 'total_msgs', value: 1000 + seed, bounds: [1200, 3000, 5000], tier: 'bonus' },
      { name: 'median_latency', value: 0.0004, bounds: [0.0004, 0.002, 0.05], tier: 'full' },
    ],
    opinion: {
      linearizable: 'linearizable',
      violation: null,
      storm: false,
      latencyWithoutRedirects: 0.00041,
    },
    failedAt: null,
    warnings: [],
    ...change,
  };
}

const failed = (seed: number): GradeReport =>
  report(seed, { passed: false, reasons: ['incorrect 1, only 0 is allowed'], failedAt: 5000 });

const tallyOf = (...reports: GradeReport[]): Tally => reports.reduce(withReport, NOTHING);

describe('a tally', () => {
  test('counts seeds, verdicts and tiers, and keeps the range of each figure', () => {
    const tally = tallyOf(report(1), failed(2), report(3));
    expect(tally).toMatchObject({ seeds: 3, passed: 2, found: 1 });
    expect(tally.figures[0]).toMatchObject({ range: { least: 1001, most: 1003 }, tiers: { bonus: 3 } });
    expect(tally.withoutRedirects).toEqual({ least: 0.00041, most: 0.00041 });
  });

  test('lists a seed that CS 3700 fails, with its reason and time', () => {
    expect(tallyOf(report(1), failed(2)).findings).toEqual([
      { seed: 2, failed: true, reasons: ['incorrect 1, only 0 is allowed'], at: 5000 },
    ]);
  });

  test('lists a seed that CS 3700 passes but we fail', () => {
    const opinion = { ...report(1).opinion, linearizable: 'not linearizable', storm: true } as const;
    const tally = tallyOf(report(4, { opinion, failedAt: 77 }));
    expect(tally).toMatchObject({ notLinearizable: 1, storms: 1 });
    expect(tally.findings).toMatchObject([{ seed: 4, failed: false, at: 77 }]);
    expect(tally.findings[0]!.reasons).toHaveLength(2);
  });

  test('lists a figure that earns no tier, with its bound', () => {
    const figures = [
      { name: 'total_msgs', value: 6000, bounds: [1200, 3000, 5000], tier: 'none' },
    ] as GradeReport['figures'];
    const tally = tallyOf(report(1, { figures }));
    expect(tally.findings[0]!.reasons).toEqual(['total_msgs 6000: no credit, the limit is 5000']);
    expect(worstTier(tally.figures[0]!)).toBe('none');
  });

  test('stays bounded: it keeps the lowest failed seeds, CS 3700’s failures first', () => {
    const opinion = { ...report(1).opinion, storm: true };
    const all = Array.from({ length: 100 }, (_, i) =>
      i % 2 === 0 ? failed(100 - i) : report(i, { opinion }),
    );
    const { findings, found } = tallyOf(...all);
    expect(found).toBe(100);
    expect(findings.map(({ seed }) => seed)).toEqual(
      Array.from({ length: MAX_FINDINGS }, (_, i) => 2 * i + 2),
    );
  });
});

describe('the table writes', () => {
  test('one seed as a word, several as k of N', () => {
    expect(verdict(NOTHING).text).toBe('–');
    expect(verdict(tallyOf(report(1)))).toEqual({ text: 'passed', tone: 'good' });
    expect(verdict(tallyOf(failed(1)))).toEqual({ text: 'failed', tone: 'bad' });
    expect(verdict(tallyOf(report(1), failed(2)))).toEqual({ text: '1 of 2', tone: 'bad' });
  });

  test('figures with their range, tiers and bounds, latencies in ms', () => {
    const [messages, median] = tallyOf(report(1), report(300)).figures;
    expect(range('total_msgs', messages!.range)).toBe('1001–1300');
    expect(range('median_latency', median!.range)).toBe('0.4');
    expect(range('median_latency', null)).toBe('–');
    expect(bounds(messages!)).toBe('1200 3000 5000');
    expect(bounds(median!)).toBe('0.4 2 50');
    expect(latency(0.00015)).toBe('0.15');
  });

  test('one tier as CS 3700 prints it, several with their counts', () => {
    const figure = tallyOf(report(1)).figures[0]!;
    expect(tiers(figure, 1)).toBe('bonus');
    expect(tiers({ ...figure, tiers: { bonus: 98, full: 2, partial: 0, none: 0 } }, 100)).toBe(
      'bonus 98, full 2',
    );
    expect(worst(figure, 1)).toBe('bonus');
    expect(worst({ ...figure, tiers: { bonus: 98, full: 2, partial: 0, none: 0 } }, 100)).toBe('2 full');
    expect(tiers({ ...figure, tiers: { bonus: 0, full: 0, partial: 0, none: 0 } }, 1)).toBe('');
  });

  test('the second opinion', () => {
    const { opinion } = report(1);
    const unknown = report(2, { opinion: { ...opinion, linearizable: 'unknown' } });
    const broken = report(3, { opinion: { ...opinion, violation: 'ElectionSafety', storm: true } });
    expect(linearizable(tallyOf(report(1)))).toEqual({ text: 'yes', tone: 'good' });
    expect(linearizable(tallyOf(report(1), unknown))).toEqual({ text: '1, 1 unknown', tone: 'open' });
    expect(invariants(tallyOf(broken))).toEqual({ text: 'broken', tone: 'bad' });
    expect(invariants(tallyOf(report(1), broken)).text).toBe('broken in 1');
    expect(storm(tallyOf(broken)).text).toBe('yes');
  });

  test('everything in one line', () => {
    expect(summary([tallyOf(report(1)), NOTHING])).toBe('1 of 1 test passed.');
    expect(summary([tallyOf(report(1), report(2)), tallyOf(report(1), failed(2))])).toBe(
      '1 of 2 tests passed on every seed; 3 of 4 runs.',
    );
  });
});
