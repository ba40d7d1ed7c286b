/** Dropped messages. For a moment, a cross marks where each one ended, so that people notice the loss. */

import type { Point } from '../layout/geometry';
import { crossMark, type Shape } from '../draw/shapes';
import type { StageMoment } from '../messages/picture';
import { pointOf, positionOf } from '../messages/routes';
import { DROPPED_FLIGHT, OUTCOME } from '../../engine/protocol/outcomes';

export type Context = CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D;

/** How long a cross stays, in ms of real time, since a loss must be visible at every speed of the run. */
const LINGER = 500;
/** Max crosses at once; more add no information. */
const MAX_MARKS = 160;

interface Drop {
  record: Float64Array;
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
      this.#drops.push({ record: dropped.subarray(at, at + DROPPED_FLIGHT.STRIDE), shownAt: time });
    }
    if (this.#drops.length > MAX_MARKS) this.#drops.splice(0, this.#drops.length - MAX_MARKS);
  }

  /** The crosses that are still visible. */
  crosses(moment: StageMoment, time: number): Cross[] {
    this.#drops = this.#drops.filter((drop) => time - drop.shownAt < LINGER);
    return this.#drops.map(({ record, shownAt }) => {
      const age = (time - shownAt) / LINGER;
      const point = pointOf(positionOf(moment, 0, record, record[DROPPED_FLIGHT.AT]));
      return { ...point, opacity: moment.picture.reducedMotion ? 1 : 1 - age * age };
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
