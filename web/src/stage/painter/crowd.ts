/** Draws messages as small signs. Each costs one copy of a small image. */

import { FLIGHT, isClients } from '../../engine/protocol';
import type { StagedMessage } from '../messages/arrangement';
import type { Context } from './drop-marks';
import { laneAt, type Layout } from '../layout/geometry';
import { laneAngle, slotOf } from '../layout/lane-position';
import type { PainterState, Traffic } from './picture';
import { PixelBatch, stampOf, type Stamp } from './pixel-batch';
import { BATCH_ABOVE, signOf, signScale } from '../messages/signs';
import { cellX, cellY, drawSprites, type Sprites } from './sprites';

/** The number of a message's sprite. */
export function signFor(
  { at, share }: StagedMessage,
  { flights, entryTerms }: Traffic,
  layout: Layout,
): number {
  const kind = flights[at + FLIGHT.KIND]!;
  const note = flights[at + FLIGHT.NOTE]!;
  if (!isClients(kind)) return signOf(kind, note, 0, entryTerms?.[at / FLIGHT.STRIDE]);

  const count = layout.replicas.length;
  const lane = laneAt(
    layout,
    slotOf(flights[at + FLIGHT.FROM]!, count),
    slotOf(flights[at + FLIGHT.TO]!, count),
  );
  return signOf(kind, note, laneAngle(layout.lanes, lane, share));
}

export class Crowd {
  readonly #context: Context;
  readonly #stamps = new Map<number, Stamp>();
  #sprites: { key: string; made: Sprites } | null = null;
  #batch: PixelBatch | null = null;

  constructor(context: Context) {
    this.#context = context;
  }

  /** Very many signs replace all that is on the canvas. */
  draw(state: PainterState, signs: StagedMessage[]): void {
    const sprites = this.#spritesFor(state);
    const { image, cell } = sprites;
    const batch = signs.length > BATCH_ABOVE ? this.#emptyBatch() : null;

    this.#context.resetTransform();
    for (const message of signs) {
      const { x, y } = message.point;
      const sign = signFor(message, state.picture, state.layout);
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
    this.#context.scale(state.size.ratio, state.size.ratio);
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
