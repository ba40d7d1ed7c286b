/** The history's bars grow with the panel, and after a panic it opens where its labels can be read. */
import { expect, test } from 'vitest';
import type { HistoryOperation } from '../../../src/engine/protocol/protocol';
import { largestSize, SMALLEST, type BarSize } from '../../../src/panels/history/bar-size';
import { barTexts } from '../../../src/panels/history/describe';
import { spanAtEnd, spanAtFault, spanOfTakeover } from '../../../src/panels/history/first-span';
import { drawnOf, marksIn, type Drawn } from '../../../src/panels/history/marks';
import { heightAt, rowsOf } from '../../../src/panels/history/rows';
import { whole } from '../../../src/panels/history/span';
import { takeoverAfter, withTakeover } from '../../../src/panels/history/takeover';

const LARGE: BarSize = { scale: 1.3, lines: 2 };
const WIDTH = 1200;

const drawn = (operations: HistoryOperation[], size: BarSize): Drawn =>
  drawnOf(operations, rowsOf(operations, false, size), [], { verdict: 'linearizable', keys: [] });

const lastWriteOf = (operations: HistoryOperation[]): HistoryOperation =>
  operations
    .filter(({ op, outcome }) => op !== 'get' && outcome !== 'fail')
    .toSorted((a, b) => a.invoked - b.invoked)
    .at(-1)!;

/** Three clients send requests of seeded kinds and lengths, one after another. */
function requests(seed: number, count: number): HistoryOperation[] {
  let state = seed;
  const below = (limit: number): number => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * limit);
  };

  const freeAt = [0, 0, 0];
  return Array.from({ length: count }, (_, nth): HistoryOperation => {
    const invoked = freeAt[nth % 3]! + below(3) * below(100_000);
    const returned = invoked + 48_000 + below(40_000);
    freeAt[nth % 3] = returned;

    const op = (['get', 'put', 'delete', 'compare_and_set'] as const)[below(4)]!;
    const value = 'v'.repeat(1 + below(20));
    const outcome = op === 'compare_and_set' && below(2) === 0 ? 'fail' : 'ok';
    return {
      client: `C${nth % 3}`,
      op,
      key: 'lock',
      value,
      expected: value,
      result: value,
      invoked,
      returned,
      outcome,
    };
  });
}

const endOf = (operations: HistoryOperation[]) => Math.max(...operations.map(({ returned }) => returned!));

test('the rows get the largest size that needs no scrolling', () => {
  const operations = requests(1, 30);
  const rows = rowsOf(operations);
  const sizeIn = (width: number, height: number) =>
    largestSize({ width, height }, (size) => heightAt(rows, size));

  expect(sizeIn(WIDTH, 180)).toEqual(LARGE);
  expect(sizeIn(350, 180)).toEqual({ scale: 1, lines: 2 });
  expect(sizeIn(WIDTH, 40)).toEqual(SMALLEST);

  for (let height = rows.height; height < 200; height++) {
    expect(rowsOf(operations, false, sizeIn(WIDTH, height)).height).toBeLessThanOrEqual(height);
  }
});

test('at the end of a long history, each request that starts in sight has its whole label', () => {
  for (let seed = 1; seed <= 100; seed++) {
    const operations = requests(seed, 90);
    const history = drawn(operations, seed % 2 === 0 ? LARGE : SMALLEST);
    const end = endOf(operations);

    // A test may sleep long before it panics.
    const span = spanAtEnd(history, whole(seed % 3 === 0 ? 10 * end : end), WIDTH)!;
    expect(span.to, `seed ${seed}`).toBeGreaterThanOrEqual(lastWriteOf(operations).returned!);

    // A request after the last write may only begin at the right edge.
    const isEarly = (operation: number) =>
      operations[operation]!.invoked <= lastWriteOf(operations).returned!;
    const bars = marksIn(history, span, WIDTH).bars.filter(
      ({ x, operation }) => x >= 0 && isEarly(operation),
    );
    expect(bars.length, `seed ${seed}`).toBeGreaterThan(0);
    for (const { text, operation } of bars) {
      expect(text.replace('\n', ' '), `seed ${seed}`).toBe(barTexts(operations[operation]!)[0]);
    }
  }
});

test('a history whose labels all fit is not zoomed', () => {
  const operations = requests(1, 3);
  expect(spanAtEnd(drawn(operations, LARGE), whole(endOf(operations)), 5 * WIDTH)).toBeNull();
});

test('if a test only reads at its end, the history opens on the last writes', () => {
  const race = requests(1, 30);
  const invoked = endOf(race) + 5_000_000;
  const endsWith = (op: 'get' | 'delete') => {
    const operations = [...race, { ...race[0]!, op, invoked, returned: invoked + 60_000 }];
    return spanAtEnd(drawn(operations, LARGE), whole(endOf(operations)), WIDTH)!;
  };

  expect(endsWith('get').from).toBeLessThan(endOf(race));
  expect(endsWith('get').to).toBeGreaterThanOrEqual(lastWriteOf(race).returned!);

  // A slow client's write may be the bug itself.
  expect(endsWith('delete').to).toBeGreaterThan(invoked);
});

test('a history opens at its first fault, with the whole label of each request in sight', () => {
  for (let seed = 1; seed <= 20; seed++) {
    const operations = requests(seed, 90);
    const history = drawn(operations, LARGE);
    const { invoked } = operations[20 + seed]!;

    const span = spanAtFault(history, invoked, whole(endOf(operations)), WIDTH)!;
    expect([span.from < invoked, invoked < span.to], `seed ${seed}`).toEqual([true, true]);

    const bars = marksIn(history, span, WIDTH).bars.filter(({ x, width }) => x >= 0 && x + width <= WIDTH);
    expect(bars.length, `seed ${seed}`).toBeGreaterThan(0);
    for (const { text, operation } of bars) {
      expect(text.replace('\n', ' '), `seed ${seed}`).toBe(barTexts(operations[operation]!)[0]);
    }
  }
});

test('after a long pause, a history opens on all of it, and labels the write of the client that takes over', () => {
  const PAUSE = 15_000_000;

  for (let seed = 1; seed <= 20; seed++) {
    const all = requests(seed, 600);
    const { client, invoked: at } = all[10]!;
    const operations = all.filter(
      (one) => one.client !== client || one.invoked <= at || one.invoked > at + PAUSE,
    );

    const band = { what: 'program', client, state: 'paused', at, until: at + PAUSE } as const;
    const takeover = takeoverAfter(at, operations, [band])!;
    const span = spanOfTakeover(takeover, whole(at + 2 * PAUSE));
    expect([span.from <= at, span.to > at + PAUSE], `seed ${seed}`).toEqual([true, true]);

    const write = operations.findIndex(
      (one) => one.client !== client && one.invoked > at && one.op !== 'get' && one.outcome === 'ok',
    );
    const { bars } = marksIn(drawn(withTakeover(operations, takeover), SMALLEST), span, WIDTH);
    const bar = bars.find(({ operation }) => operation === write);
    expect(bar?.text, `seed ${seed}`).toBe(barTexts(operations[write]!)[0]);
  }
});
