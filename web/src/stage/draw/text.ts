/** Measures, shortens and wraps the texts of drawings. */

import type { Type } from './shapes';
import { FONT } from './theme';

/** The width of a letter in the monospace font, in em. Other fonts are no wider on average. */
export const LETTER = 0.605;

const MAX_WIDTHS = 1000;

const widths = new Map<string, number>();
let ruler: OffscreenCanvasRenderingContext2D | null | undefined;

let family = FONT;

/** Call this when a font has loaded. */
export function forgetWidths(font = FONT): void {
  family = font;
  widths.clear();
  ruler = undefined;
}

/** Measured where there is a canvas, and estimated elsewhere. */
export function textWidth(text: string, { size, bold, mono }: Type): number {
  ruler ??= typeof OffscreenCanvas === 'undefined' ? null : new OffscreenCanvas(1, 1).getContext('2d');
  if (!ruler || (mono && /^[ -~]*$/.test(text))) return text.length * LETTER * size;

  const key = `${size}${bold ? 'b' : ''}${mono ? 'm' : ''} ${text}`;
  let width = widths.get(key);
  if (width === undefined) {
    ruler.font = `${bold ? 600 : 400} ${size}px ${mono ? 'monospace' : family}`;
    ruler.textRendering = 'geometricPrecision';
    width = ruler.measureText(text).width;

    // Chromium keeps all that a canvas has measured until it shows a frame, so the ruler is replaced too.
    if (widths.size >= MAX_WIDTHS) forgetWidths(family);
    widths.set(key, width);
  }
  return width;
}

/** Cuts a text to `max` characters, including the ellipsis. */
export function shortened(text: string, max: number): string {
  const letters = Array.from(text.slice(0, 2 * max + 2));
  return letters.length > max ? `${letters.slice(0, max - 1).join('')}…` : text;
}

/** Cuts a text to a width. */
export function fitted(text: string, type: Type, width: number): string {
  let max = text.length;
  while (max > 2 && textWidth(shortened(text, max), type) > width) max--;
  return shortened(text, max);
}

/** Breaks a text between words into lines of at most `width`. */
export function wrapped(text: string, type: Type, width: number): string[] {
  const lines: string[] = [];
  // "not set" stands for one value, so it stays together.
  for (const word of text.split(/(?<!\bnot) | (?!set\b)/)) {
    const last = lines.at(-1);
    if (last !== undefined && textWidth(`${last} ${word}`, type) <= width)
      lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
  }
  return lines;
}
