/** The signs of messages as images, drawn once per theme, size and pixel ratio, and then only copied. */

import type { Palette } from '../draw/palette';
import { ANGLES, shapeOf, SIGN_COUNT } from '../messages/signs';

/** The side of a sprite's cell, in sign units. One sign unit is a CSS pixel at full size. */
const CELL = 28;
const COLUMNS = 16;

export interface Sprites {
  image: ImageBitmap;
  /** The side of a cell, in device pixels and in CSS pixels. */
  cell: number;
  side: number;
  /** The size of a sign unit, in CSS pixels. */
  scale: number;
}

/** The position of a sign in the sheet, in device pixels. */
export const cellX = (sprites: Sprites, sign: number): number => (sign % COLUMNS) * sprites.cell;
export const cellY = (sprites: Sprites, sign: number): number => Math.floor(sign / COLUMNS) * sprites.cell;

export function drawSprites(palette: Palette, scale: number, ratio: number): Sprites {
  const cell = Math.ceil(CELL * scale * ratio);
  const sheet = new OffscreenCanvas(cell * COLUMNS, cell * Math.ceil(SIGN_COUNT / COLUMNS));
  const context = sheet.getContext('2d')!;
  for (let sign = 0; sign < SIGN_COUNT; sign++) {
    context.save();
    context.translate((sign % COLUMNS) * cell + cell / 2, Math.floor(sign / COLUMNS) * cell + cell / 2);
    context.scale(scale * ratio, scale * ratio);
    drawSign(context, palette, sign);
    context.restore();
  }
  return { image: sheet.transferToImageBitmap(), cell, side: cell / ratio, scale };
}

function drawSign(context: OffscreenCanvasRenderingContext2D, palette: Palette, sign: number): void {
  const { layers, turn } = shapeOf(sign);
  context.rotate((turn / ANGLES) * 2 * Math.PI);
  for (const { d, fill, stroke, width = 0, dash = [], round } of layers) {
    const path = new Path2D(d);
    if (fill) {
      context.fillStyle = palette.inks[fill]!;
      context.fill(path);
    }
    if (stroke) {
      context.lineWidth = width;
      context.strokeStyle = palette.inks[stroke]!;
      context.lineCap = round ? 'round' : 'butt';
      context.lineJoin = round ? 'round' : 'miter';
      context.setLineDash(dash);
      context.stroke(path);
    }
  }
}
