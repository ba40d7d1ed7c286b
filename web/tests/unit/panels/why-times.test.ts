/** Times in an answer to "Why?" have decimals only where two would look equal. */
import { expect, test } from 'vitest';
import { timesOf } from '../../../src/panels/why/times';
import { exactMs } from '../../../src/ui/format';
import { randomBelow } from '../random';

function shortened(verdict: string, askedAt = 9_000_000): string {
  return timesOf({ verdict, reasons: [] }, askedAt).shorten(verdict);
}

test.each([
  ['1,293.646 ms: S1 stepped down.', '1,294 ms: S1 stepped down.'],
  ['drawn from 150.000 to 300.000 ms', 'drawn from 150 to 300 ms'],
  ['at 70.120 ms, and again at 70.120 ms', 'at 70 ms, and again at 70 ms'],
  ['at 70.120 ms, 70.340 ms and 95.500 ms', 'at 70.1 ms, 70.3 ms and 96 ms'],
  ['at 70.000 ms and 70.004 ms', 'at 70 ms and 70.004 ms'],
  ['after 0.300 ms', 'after 0.3 ms'],
  ['put x=1.500 ms at 3', 'put x=1.500 ms at 3'],
  ['Heartbeat interval: 2.5 → 3.5 ms', 'Heartbeat interval: 2.5 → 3.5 ms'],
])('%s', (exact, short) => {
  expect(shortened(exact)).toBe(short);
});

test('a time that is still to come does not look like the present', () => {
  expect(shortened('It would arrive at 90.300 ms.', 90_000)).toBe('It would arrive at 90.3 ms.');
});

test('different times never look equal', () => {
  for (let seed = 1; seed <= 300; seed++) {
    const below = randomBelow(seed);
    const times = new Set(Array.from({ length: 6 }, () => 999_000 + below(30) * 10 ** below(4)));
    const shown = shortened([...times].map((us) => `at ${exactMs(us)} ms`).join('; ')).split('; ');
    const values = shown.map((text) => Number(text.replace(/[^\d.]/g, '')));
    expect(new Set(values).size, `seed ${seed}: ${shown.join('; ')}`).toBe(times.size);
  }
});
