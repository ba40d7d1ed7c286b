/** A playback's time axis, which leaves out the quiet stretches between elections. */
import type { Header } from '../../engine/playback/events';
import { indexAt } from './facts/facts';

/** Where nothing but warnings happens for longer than `QUIET` ms, all is skipped but `MARGIN` at each end. */
const QUIET = 20_000;
const MARGIN = 5000;

/** Wall-clock times as times of a playback. */
export class Axis {
  readonly epoch: number;
  readonly skips: NonNullable<Header['skips']> = [];
  /** In ms: where each skip begins and ends on the wall clock, and all that is skipped up to its end. */
  readonly #gaps: { at: number; to: number; total: number }[] = [];

  /** `moments` are those that must be shown. */
  constructor(moments: readonly number[]) {
    // Whole seconds, so that the ticks of an axis fall on round times of day.
    const sorted = moments.map((ms) => Math.floor(ms / 1000) * 1000).sort((a, b) => a - b);
    this.epoch = sorted[0]!;
    let total = 0;
    for (const [i, moment] of sorted.entries()) {
      const previous = sorted[i - 1] ?? moment;
      if (moment - previous <= QUIET) continue;
      const [at, to] = [previous + MARGIN, moment - MARGIN];
      this.skips.push([(at - this.epoch - total) * 1000, (to - at) * 1000]);
      total += to - at;
      this.#gaps.push({ at, to, total });
    }
  }

  /** In µs. A time that is skipped becomes that of its skip. */
  of(wall: number): number {
    const gap = this.#gaps[indexAt(this.#gaps, wall) - 1];
    return Math.max(0, Math.round(((gap ? Math.max(wall, gap.to) - gap.total : wall) - this.epoch) * 1000));
  }

  isSkipped(wall: number): boolean {
    return wall < (this.#gaps[indexAt(this.#gaps, wall) - 1]?.to ?? -Infinity);
  }
}
