/** Messages that died. For a moment, a cross marks where each one ended, so that people notice the loss. */

import { FLIGHT } from '../engine/protocol';
import { laneBetween, type Layout, type Point } from './geometry';
import type { Palette } from './palette';
import { alongLane, fractionGone, slotOf } from './way';
import { DEATH, OUTCOME } from '../engine/deaths';

export type Context = CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D;

/** How long a cross stays, in ms of real time, since a loss must be visible at every speed of the run. */
const LINGER = 500;
/** More crosses at once say nothing more. */
const MOST = 160;

interface Death {
  from: number;
  to: number;
  gone: number;
  born: number;
}

/** Where a message died, and how visible its cross still is. */
export interface Cross extends Point {
  opacity: number;
}

export class Deaths {
  #dead: Death[] = [];
  #last = -Infinity;

  /** Takes in the deaths up to `now`. If `now` goes back, this is another moment or run, and the old crosses go. */
  absorb(deaths: Float64Array, now: number, time: number): void {
    if (now < this.#last) this.#dead = [];
    this.#last = now;
    for (let at = 0; at < deaths.length; at += DEATH.STRIDE) {
      if (deaths[at + DEATH.OUTCOME] === OUTCOME.DELIVERED) continue;
      this.#dead.push({
        from: deaths[at + FLIGHT.FROM]!,
        to: deaths[at + FLIGHT.TO]!,
        gone: fractionGone(deaths[at + FLIGHT.SENT]!, deaths[at + FLIGHT.ARRIVES]!, deaths[at + DEATH.AT]!),
        born: time,
      });
    }
    if (this.#dead.length > MOST) this.#dead.splice(0, this.#dead.length - MOST);
  }

  /** The crosses that are still visible. */
  crosses(layout: Layout, time: number, calm: boolean): Cross[] {
    this.#dead = this.#dead.filter((death) => time - death.born < LINGER);
    const n = layout.replicas.length;
    return this.#dead.map(({ from, to, gone, born }) => {
      const age = (time - born) / LINGER;
      const lane = laneBetween(layout, slotOf(from, n), slotOf(to, n));
      return { ...alongLane(lane, gone), opacity: calm ? 1 : 1 - age * age };
    });
  }

  /** Draws the crosses that are still visible. Returns whether there are any. */
  draw(context: Context, layout: Layout, colours: Palette, time: number, calm: boolean): boolean {
    const crosses = this.crosses(layout, time, calm);
    context.lineCap = 'round';
    for (const cross of crosses) drawCross(context, colours, cross);
    context.globalAlpha = 1;
    return crosses.length > 0;
  }
}

function drawCross(context: Context, colours: Palette, { x, y, opacity }: Cross): void {
  const arm = 5.5;
  context.globalAlpha = opacity;
  context.beginPath();
  context.moveTo(x - arm, y - arm);
  context.lineTo(x + arm, y + arm);
  context.moveTo(x + arm, y - arm);
  context.lineTo(x - arm, y + arm);
  context.lineWidth = 5.5;
  context.strokeStyle = colours.bg;
  context.stroke();
  context.lineWidth = 2.5;
  context.strokeStyle = colours.bad;
  context.stroke();
}
