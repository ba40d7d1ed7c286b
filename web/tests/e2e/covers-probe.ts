/** Runs in a blank page: paints with the stage's own code, and reads the pixels. */
import type { Box, Point } from '../../src/stage/layout/geometry';
import { readPalette } from '../../src/stage/draw/palette';
import type { StageMoment } from '../../src/stage/messages/picture';
import { PixelBatch, stampOf } from '../../src/stage/painter/pixel-batch';
import { SIGN_COUNT } from '../../src/stage/messages/signs';
import { cellX, cellY, drawSprites } from '../../src/stage/painter/sprites';
import { StageCanvas } from '../../src/stage/painter/stage-canvas';

const canvas = document.createElement('canvas');
const context = canvas.getContext('2d', { willReadFrequently: true })!;
const stage = new StageCanvas(canvas);
const palette = readPalette();

async function pixelsOf(moment: StageMoment, boxes: Box[]): Promise<Uint32Array[]> {
  const { width, height } = moment.layout;
  stage.take({ ...moment, palette, size: { width, height, ratio: 1 } });
  await new Promise(requestAnimationFrame);
  return boxes.map(
    (box) => new Uint32Array(context.getImageData(box.x, box.y, box.width, box.height).data.buffer),
  );
}

/** For each box, whether it looks different without the messages. */
export async function changes(moment: StageMoment, boxes: Box[]): Promise<boolean[]> {
  const busy = await pixelsOf(moment, boxes);
  const empty = await pixelsOf(
    { ...moment, picture: { ...moment.picture, flights: new Float64Array() } },
    boxes,
  );
  return busy.map((pixels, nth) => pixels.some((pixel, at) => pixel !== empty[nth]![at]));
}

/** Draws squares of two pixels on a tiny canvas, batch after batch. Each picture is a list of rows. */
export function batchPictures(batches: Point[][]): string[][] {
  const [width, height] = [5, 3];
  const batch = new PixelBatch({ width, height }, 2);
  const square = stampOf(new Uint32Array(4).fill(0xff000000), 2, batch.image.width);

  return batches.map((corners) => {
    const target = new OffscreenCanvas(width, height).getContext('2d', { willReadFrequently: true })!;
    for (const { x, y } of corners) batch.put(square, x, y);
    batch.flush(target);

    return Array.from({ length: height }, (_, row) => {
      const pixels = new Uint32Array(target.getImageData(0, row, width, 1).data.buffer);
      return Array.from(pixels, (pixel) => (pixel === 0 ? '.' : '#')).join('');
    });
  });
}

/** The width of the narrowest sign, without the rim that has the stage's color. */
export function narrowestSign(scale: number): number {
  const sprites = drawSprites({ ...palette, inks: { ...palette.inks, bg: 'transparent' } }, scale, 1);
  const { image, cell } = sprites;
  const sheet = new OffscreenCanvas(image.width, image.height).getContext('2d', {
    willReadFrequently: true,
  })!;
  sheet.drawImage(image, 0, 0);

  const widths = Array.from({ length: SIGN_COUNT }, (_, sign) => {
    const { data } = sheet.getImageData(cellX(sprites, sign), cellY(sprites, sign), cell, cell);
    const columns = new Set<number>();
    for (let pixel = 0; pixel < cell * cell; pixel++)
      if (data[4 * pixel + 3]! > 127) columns.add(pixel % cell);
    return columns.size;
  });
  return Math.min(...widths);
}
