/** Draws messages as small signs. Each costs one copy of a small image. */

import { FLIGHT, isClients } from '../../engine/protocol/protocol';
import type { StagedMessage } from '../messages/arrangement';
import type { Context } from './drop-marks';
import { laneAt, type Layout } from '../layout/geometry';
import { laneAngle, slotOf } from '../layout/lane-position';
import type { PainterState, Traffic } from '../messages/picture';
import { PixelBatch, stampOf, type Stamp } from './pixel-batch';
import { signOf, signScale } from '../messages/signs';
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

/** More signs than this are drawn as one batch. Its cost grows with the pixels, so a denser screen needs more signs. */
const batchAbove = (ratio: number): number => Math.min(150 * ratio ** 2, 600);

/** A sprite with its corner, in device pixels. */
interface PlacedSign {
  sign: number;
  left: number;
  top: number;
}

/** Under load, many messages wait at the same end of a link. Equal signs in one place are drawn once. */
function placeSigns(
  messages: StagedMessage[],
  { picture, layout, size }: PainterState,
  cell: number,
): PlacedSign[] {
  const placed: PlacedSign[] = [];
  const signsByPlace = new Map<number, number>();

  for (const message of messages) {
    const sign = signFor(message, picture, layout);
    const left = Math.round(message.point.x * size.ratio - cell / 2);
    const top = Math.round(message.point.y * size.ratio - cell / 2);

    const place = (top << 16) + left;
    if (signsByPlace.get(place) === sign) continue;

    signsByPlace.set(place, sign);
    placed.push({ sign, left, top });
  }
  return placed;
}

export class Crowd {
  readonly #context: Context;
  readonly #stamps = new Map<number, Stamp>();
  #sprites: { key: string; made: Sprites } | null = null;
  #batch: PixelBatch | null = null;
  /** What the batch and its stamps were made for. */
  #size: PainterState['size'] | null = null;

  constructor(context: Context) {
    this.#context = context;
  }

  /** Very many signs replace what is on the canvas around them. */
  draw(state: PainterState, messages: StagedMessage[]): void {
    const context = this.#context;
    const sprites = this.#spritesFor(state);
    const { image, cell } = sprites;
    const signs = placeSigns(messages, state, cell);

    if (messages.length > batchAbove(state.size.ratio)) {
      const batch = (this.#batch ??= new PixelBatch(context.canvas, cell));
      for (const { sign, left, top } of signs) batch.put(this.#stampFor(sign, sprites, batch), left, top);
      batch.flush(context);
      return;
    }

    context.resetTransform();
    for (const { sign, left, top } of signs)
      context.drawImage(image, cellX(sprites, sign), cellY(sprites, sign), cell, cell, left, top, cell, cell);
    context.scale(state.size.ratio, state.size.ratio);
  }

  #stampFor(sign: number, sprites: Sprites, batch: PixelBatch): Stamp {
    let stamp = this.#stamps.get(sign);
    if (!stamp) {
      const { cell } = sprites;
      const context = new OffscreenCanvas(cell, cell).getContext('2d', { willReadFrequently: true })!;
      context.drawImage(sprites.image, -cellX(sprites, sign), -cellY(sprites, sign));
      stamp = stampOf(
        new Uint32Array(context.getImageData(0, 0, cell, cell).data.buffer),
        cell,
        batch.image.width,
      );
      this.#stamps.set(sign, stamp);
    }
    return stamp;
  }

  #spritesFor({ layout, palette, picture, size }: PainterState): Sprites {
    const scale = signScale(layout.radius, picture.flights.length / FLIGHT.STRIDE);
    const key = `${palette.bg} ${scale.toFixed(2)} ${size.ratio}`;
    if (this.#sprites?.key !== key || this.#size !== size) {
      this.#size = size;
      this.#batch = null;
      this.#stamps.clear();
    }

    if (this.#sprites?.key !== key) this.#sprites = { key, made: drawSprites(palette, scale, size.ratio) };
    return this.#sprites.made;
  }
}
