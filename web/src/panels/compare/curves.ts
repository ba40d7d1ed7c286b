/** Where a chart of cumulative distributions puts its runs and its ticks. */
import { shownValue, type CompareResult } from '../../engine/jobs/compare';
import type { MetricSummary, MetricValue } from '../../engine/pkg/raft_playground.js';

export interface Point {
  variant: number;
  seed: number;
  value: MetricValue;
  x: number;
  y: number;
}

export interface Curves {
  left: number;
  right: number;
  top: number;
  bottom: number;
  /** Each variant's runs, from the lowest value up. */
  points: Point[][];
  ticks: { value: MetricValue; x: number }[];
  isLogarithmic: boolean;
}

/** The room for runs that never finished, to the right of the axis. */
const NEVER_WIDTH = 56;

const TICK_WIDTH = 76;

/** If the values span more than this factor, a linear axis would squeeze most of them into its first pixels. */
const WIDE_SPREAD = 40;

const size = (value: MetricValue): number => (value === 'never' ? Number.MAX_VALUE : value);

export function curvesOf(
  { summary, runs }: CompareResult,
  { metric, unit, variants }: MetricSummary,
  width: number,
  height: number,
): Curves {
  const measured = runs.flatMap((run) => {
    const value = shownValue(summary, metric, run);
    return value === undefined ? [] : [{ variant: run.variant, seed: run.seed, value }];
  });
  measured.sort((one, other) => size(one.value) - size(other.value));

  const numbers = measured.flatMap(({ value }) => (value === 'never' ? [] : [value]));
  const hasNever = numbers.length < measured.length;
  const box = { left: 44, right: width - 28, top: 22, bottom: height - 26 };
  const length = box.right - box.left - (hasNever ? NEVER_WIDTH : 0);

  const min = numbers[0] ?? 0;
  const max = unit === '%' ? 100 : numbers.at(-1) || 1;
  const isLogarithmic = unit === 'ms' && min > 0 && max > WIDE_SPREAD * min;
  const ticks = isLogarithmic
    ? powersOfTen(min, max)
    : evenTicks(unit === '%' ? Math.min(min, 99) : 0, max, length / TICK_WIDTH, unit === '' ? 1 : 0);

  const scaled = isLogarithmic ? Math.log : (value: number) => value;
  const from = scaled(ticks[0]!);
  const span = scaled(ticks.at(-1)!) - from;
  const xOf = (value: MetricValue) =>
    value === 'never' ? box.right : box.left + (length * (scaled(value) - from)) / span;

  const points = variants.map((_, variant) =>
    measured
      .filter((run) => run.variant === variant)
      .map((run, rank, all) => ({
        ...run,
        x: xOf(run.value),
        y: box.bottom - ((box.bottom - box.top) * (rank + 1)) / all.length,
      })),
  );

  const labeled: MetricValue[] = numbers.length > 0 ? [...ticks] : [];
  if (hasNever) labeled.push('never');
  return { ...box, points, ticks: labeled.map((value) => ({ value, x: xOf(value) })), isLogarithmic };
}

const wholeNumbers = (from: number, to: number): number[] =>
  Array.from({ length: Math.ceil(to) - Math.floor(from) + 1 }, (_, nth) => Math.floor(from) + nth);

function powersOfTen(min: number, max: number): number[] {
  return wholeNumbers(Math.log10(min), Math.log10(max)).map((power) => 10 ** power);
}

function evenTicks(min: number, max: number, count: number, minStep: number): number[] {
  const rough = Math.max((max - min) / Math.max(count, 2), minStep);
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = power * ([1, 2, 5].find((factor) => factor * power >= rough) ?? 10);
  return wholeNumbers(min / step, max / step).map((nth) => nth * step);
}

/** A staircase through the points. Steps of less than a pixel are merged. */
export function pathOf(points: readonly Point[], bottom: number): string {
  let last = points[0];
  if (last === undefined) return '';

  let path = `M${last.x.toFixed(1)} ${bottom}V${last.y.toFixed(1)}`;
  for (const point of points) {
    if (point.x - last.x + (last.y - point.y) < 1 && point !== points.at(-1)) continue;
    path += `H${point.x.toFixed(1)}V${point.y.toFixed(1)}`;
    last = point;
  }
  return path;
}

export function nearest({ points }: Curves, x: number, y: number): Point {
  const distance = (point: Point) => (point.x - x) ** 2 + (point.y - y) ** 2;
  return points.flat().reduce((best, point) => (distance(point) < distance(best) ? point : best));
}
