/** Dropped messages. For a moment, a cross marks where each one ended, so that people notice the loss. */

import { FLIGHT } from '../engine/protocol';
import { laneBetween, type Layout, type Point } from './geometry';
import { crossMark, type Shape } from './draw/shapes';
import { alongLane, fractionGone, slotOf } from './lane-position';
import { DROPPED_FLIGHT, OUTCOME } from '../engine/outcomes';

export type Context = CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D;

/** How long a cross stays, in ms of real time, since a loss must be visible at every speed of the run. */
const LINGER = 500;
/** Max crosses at once; more add no information. */
const MAX_MARKS = 160;

interface Drop {
  from: number;
  to: number;
  gone: number;
  shownAt: number;
}

/** Where a message was dropped, and how far its cross has faded. */
export interface Cross extends Point {
  opacity: number;
}

export class DropMarks {
  #drops: Drop[] = [];
  #last = -Infinity;

  /** Adds the drops up to `now`. If `now` goes back, the run was rewound or replaced, so old crosses are cleared. */
  absorb(dropped: Float64Array, now: number, time: number): void {
    if (now < this.#last) this.#drops = [];
    this.#last = now;
    for (let at = 0; at < dropped.length; at += DROPPED_FLIGHT.STRIDE) {
      if (dropped[at + DROPPED_FLIGHT.OUTCOME] === OUTCOME.DELIVERED) continue;
      this.#drops.push({
        from: dropped[at + FLIGHT.FROM]!,
        to: dropped[at + FLIGHT.TO]!,
        gone: fractionGone(
          dropped[at + FLIGHT.SENT]!,
          dropped[at + FLIGHT.ARRIVES]!,
          dropped[at + DROPPED_FLIGHT.AT]!,
        ),
        shownAt: time,
      });
    }
    if (this.#drops.length > MAX_MARKS) this.#drops.splice(0, this.#drops.length - MAX_MARKS);
  }

  /** The crosses that are still visible. */
  crosses(layout: Layout, time: number, reducedMotion: boolean): Cross[] {
    this.#drops = this.#drops.filter((drop) => time - drop.shownAt < LINGER);
    const n = layout.replicas.length;
    return this.#drops.map(({ from, to, gone, shownAt }) => {
      const age = (time - shownAt) / LINGER;
      const lane = laneBetween(layout, slotOf(from, n), slotOf(to, n));
      return { ...alongLane(lane, gone), opacity: reducedMotion ? 1 : 1 - age * age };
    });
  }
}

export function crossShapes({ x, y, opacity }: Cross): Shape[] {
  const cross = { kind: 'path', d: crossMark(x, y, 6.5), opacity } as const;
  return [
    { ...cross, stroke: 'bg', line: 6 },
    { ...cross, stroke: 'bad', line: 2.75 },
  ];
}
