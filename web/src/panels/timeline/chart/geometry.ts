/** Where the chart draws a time and a latency, in px. */
import type { RequestDot } from '../../../engine/words/measurement';

export const PLOT_HEIGHT = 80;

/** Requests that did not succeed have a row of their own, above every latency. */
export const NO_ANSWER_Y = 7;

const SLOWEST_Y = 23;
const FASTEST_Y = PLOT_HEIGHT - 7;

export interface Scale {
  x(ms: number): number;
  y(latencyMs: number | null): number;
  /** The latencies that get a line and a label. */
  ticks: number[];
}

/** The latency axis is logarithmic and spans whole powers of ten, so that it rarely changes while the run plays. */
export function scaleFor(dots: RequestDot[], durationMs: number, width: number): Scale {
  const powers = dots.flatMap(({ latency_ms: latency }) => (latency ? Math.log10(latency) : []));
  const lowest = powers.length === 0 ? 1 : Math.floor(Math.min(...powers));
  const needed = Math.ceil(Math.max(lowest + 1, ...powers)) - lowest;

  // There is room for four labels.
  const step = Math.ceil(needed / 3);
  const span = Math.ceil(needed / step) * step;
  const ticks = Array.from({ length: span / step + 1 }, (_, nth) => 10 ** (lowest + nth * step));
  if (span === 1) ticks.push(3 * 10 ** lowest);

  return {
    ticks,
    x: (ms) => Math.min(ms / durationMs, 1) * width,
    y: (latency) => {
      if (latency === null) return NO_ANSWER_Y;

      const share = Math.max(Math.log10(latency) - lowest, 0) / span;
      return FASTEST_Y - share * (FASTEST_Y - SLOWEST_Y);
    },
  };
}

/** One path for many dots. `shape` is drawn relative to each. */
export function dotsPath(dots: RequestDot[], scale: Scale, shape: string): string {
  return dots
    .map((dot) => `M${scale.x(dot.asked_ms).toFixed(1)} ${scale.y(dot.latency_ms).toFixed(1)}${shape}`)
    .join('');
}

/** A finger is about this wide. */
const REACH = 24;

export function nearestDot(dots: RequestDot[], scale: Scale, x: number, y: number): RequestDot | null {
  let nearest = null;
  let shortest = REACH;

  for (const dot of dots) {
    const distance = Math.hypot(scale.x(dot.asked_ms) - x, scale.y(dot.latency_ms) - y);
    if (distance < shortest) {
      nearest = dot;
      shortest = distance;
    }
  }
  return nearest;
}
