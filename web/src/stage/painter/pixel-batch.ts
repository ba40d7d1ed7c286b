/**
 * Draws hundreds of signs at once. Without a graphics processor, a canvas takes some 4 µs to copy one small image;
 * writing its few hundred pixels into an array takes a tenth of that. So the signs are drawn pixel by pixel, and
 * handed to the canvas in one piece.
 */

/** The visible pixels of a sign: their offsets from its corner in the batch, and their colours. */
export interface Stamp {
  offsets: Int32Array;
  colours: Uint32Array;
}

/** Colours are 32-bit words with alpha in the highest byte, like image data on little-endian machines. */
export function stampOf(pixels: Uint32Array, side: number, batchWidth: number): Stamp {
  const visible: number[] = [];
  pixels.forEach((colour, i) => {
    if (colour >>> 24 > 8) visible.push(i);
  });
  return {
    offsets: Int32Array.from(visible, (i) => Math.floor(i / side) * batchWidth + (i % side)),
    colours: Uint32Array.from(visible, (i) => pixels[i]!),
  };
}

const NO_AREA = { left: Infinity, top: Infinity, right: 0, bottom: 0 };

/** The image has a margin of one sign around the canvas, so that no single pixel needs a check of its bounds. */
export class PixelBatch {
  readonly image: ImageData;
  readonly #pixels: Uint32Array;
  readonly #side: number;
  readonly #size: { width: number; height: number };
  #used = { ...NO_AREA };

  constructor(canvas: { width: number; height: number }, side: number) {
    this.image = new ImageData(canvas.width + 2 * side, canvas.height + 2 * side);
    this.#pixels = new Uint32Array(this.image.data.buffer);
    this.#side = side;
    this.#size = { width: this.image.width, height: this.image.height };
  }

  /** Draws a stamp with its corner at a whole pixel of the canvas. */
  put({ offsets, colours }: Stamp, x: number, y: number): void {
    const { width, height } = this.#size;
    const side = this.#side;
    const left = x + side;
    const top = y + side;
    if (left < 0 || top < 0 || left + side > width || top + side > height) return;

    const used = this.#used;
    used.left = Math.min(used.left, left);
    used.top = Math.min(used.top, top);
    used.right = Math.max(used.right, left + side);
    used.bottom = Math.max(used.bottom, top + side);

    const pixels = this.#pixels;
    const corner = top * width + left;
    for (let i = 0; i < colours.length; i++) {
      const at = corner + offsets[i]!;
      const over = colours[i]!;
      pixels[at] = over >>> 24 === 255 || pixels[at] === 0 ? over : blend(over, pixels[at]!);
    }
  }

  /** Replaces the part of the canvas that has signs, and empties the batch. */
  flush(context: Pick<CanvasImageData, 'putImageData'>): void {
    const { left, top, right, bottom } = this.#used;
    if (right < left) return;

    context.putImageData(this.image, -this.#side, -this.#side, left, top, right - left, bottom - top);

    const { width } = this.#size;
    for (let row = top; row < bottom; row++) this.#pixels.fill(0, row * width + left, row * width + right);
    this.#used = { ...NO_AREA };
  }
}

/** Blends one colour over another, two channels at a time. */
export function blend(over: number, under: number): number {
  const share = over >>> 24;
  const rest = 255 - share;
  const redBlue = (((over & 0xff00ff) * share + (under & 0xff00ff) * rest) >>> 8) & 0xff00ff;
  const green = (((over & 0xff00) * share + (under & 0xff00) * rest) >>> 8) & 0xff00;
  const alpha = share + (((under >>> 24) * rest) >>> 8);
  return ((alpha << 24) | redBlue | green) >>> 0;
}
