/** Draws many messages as small signs. Each costs one copy of a small image. */

import { FLIGHT, isClients } from '../engine/protocol';
import type { Context } from './drop-marks';
import { laneAt, type Layout } from './geometry';
import { fractionGone, laneAngle, laneX, laneY, slotOf } from './lane-position';
import type { PainterState, Traffic } from './picture';
import { PixelBatch, stampOf, type Stamp } from './pixel-batch';
import { BATCH_ABOVE, signOf, signScale } from './signs';
import { cellX, cellY, drawSprites, type Sprites } from './sprites';

/** The sign of the message whose record begins at `at`, and its position. */
export function signAt(layout: Layout, { flights, now, entryTerms }: Traffic, at: number) {
  const { lanes, replicas } = layout;
  const from = slotOf(flights[at + FLIGHT.FROM]!, replicas.length);
  const lane = laneAt(layout, from, slotOf(flights[at + FLIGHT.TO]!, replicas.length));
  const gone = fractionGone(flights[at + FLIGHT.SENT]!, flights[at + FLIGHT.ARRIVES]!, now);

  const kind = flights[at + FLIGHT.KIND]!;
  const angle = isClients(kind) ? laneAngle(lanes, lane, gone) : 0;
  return {
    sign: signOf(kind, flights[at + FLIGHT.NOTE]!, angle, entryTerms?.[at / FLIGHT.STRIDE]),
    x: laneX(lanes, lane, gone),
    y: laneY(lanes, lane, gone),
  };
}

export class Crowd {
  readonly #context: Context;
  readonly #stamps = new Map<number, Stamp>();
  #sprites: { key: string; made: Sprites } | null = null;
  #batch: PixelBatch | null = null;

  constructor(context: Context) {
    this.#context = context;
  }

  /** Leaves out the messages that are drawn `whole`. */
  draw(state: PainterState, whole: number[]): void {
    const { flights } = state.picture;
    const sprites = this.#spritesFor(state);
    const { image, cell } = sprites;
    const batch = flights.length > BATCH_ABOVE * FLIGHT.STRIDE ? this.#emptyBatch() : null;

    for (let at = 0; at < flights.length; at += FLIGHT.STRIDE) {
      if (whole.includes(flights[at + FLIGHT.ID]!)) continue;

      const { sign, x, y } = signAt(state.layout, state.picture, at);
      const left = Math.round(x * state.size.ratio - cell / 2);
      const top = Math.round(y * state.size.ratio - cell / 2);
      if (batch) batch.put(this.#stampFor(sign, sprites), left, top);
      else
        this.#context.drawImage(
          image,
          cellX(sprites, sign),
          cellY(sprites, sign),
          cell,
          cell,
          left,
          top,
          cell,
          cell,
        );
    }
    if (batch) this.#context.putImageData(batch.image, 0, 0);
  }

  #emptyBatch(): PixelBatch {
    const { width, height } = this.#context.canvas;
    if (this.#batch?.image.width !== width || this.#batch.image.height !== height)
      this.#batch = new PixelBatch(width, height);

    this.#batch.clear();
    return this.#batch;
  }

  #stampFor(sign: number, sprites: Sprites): Stamp {
    let stamp = this.#stamps.get(sign);
    if (!stamp) {
      const { cell } = sprites;
      const context = new OffscreenCanvas(cell, cell).getContext('2d', { willReadFrequently: true })!;
      context.drawImage(sprites.image, -cellX(sprites, sign), -cellY(sprites, sign));
      stamp = stampOf(new Uint32Array(context.getImageData(0, 0, cell, cell).data.buffer), cell);
      this.#stamps.set(sign, stamp);
    }
    return stamp;
  }

  #spritesFor({ layout, palette, picture, size }: PainterState): Sprites {
    const scale = signScale(layout.radius, picture.flights.length / FLIGHT.STRIDE);
    const key = `${palette.bg} ${scale.toFixed(2)} ${size.ratio}`;
    if (this.#sprites?.key !== key) {
      this.#sprites = { key, made: drawSprites(palette, scale, size.ratio) };
      this.#stamps.clear();
    }
    return this.#sprites.made;
  }
}
