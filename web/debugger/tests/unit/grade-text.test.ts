import { expect, test } from 'vitest';
import { Row } from '../../cli/grade/row';
import { inWords } from '../../cli/grade/text';
import type { GradeReport } from '../../../src/engine/jobs/cs3700-tests';

function rowOf(...latencies: (number | null)[]): Row {
  const row = new Row('simple-1');
  for (const [seed, value] of latencies.entries()) {
    row.add({
      ...{
        seed,
        passed: true,
        reasons: [],
        counts: {} as GradeReport['counts'],
        failedAt: null,
        warnings: [],
      },
      figures: [{ name: 'median_latency', value, bounds: [0.0004, 0.002, 0.05], tier: 'partial' }],
      opinion: { linearizable: 'linearizable', violation: null, storm: false, latencyWithoutRedirects: null },
    });
  }
  return row;
}

test('a figure never touches its tier, however long it is', () => {
  const lines = [0.0004, 0.021565, 12345.678901].map((seconds) => inWords(rowOf(seconds)));
  expect(lines[1]).toContain('0.021565 s (model)  partial ');
  for (const line of lines) expect(line).toMatch(/ s \(model\) +partial +below 0\.0004, /);
});

test('the median counts a seed without a value as the slowest', () => {
  const medians = [
    [3, 1, 2],
    [1, 1, 5, 9],
    [1, null, 2],
    [1, null],
  ].map((all) => rowOf(...all).median('median_latency'));
  expect(medians).toEqual([2, 5, 2, null]);
});
