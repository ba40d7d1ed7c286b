/** How large the history draws its bars and their labels. They grow with the room that the panel has. */

export interface BarSize {
  /** Applies to the bars' height and to their text. */
  scale: number;
  /** With two lines, a label fits into a bar of half the width, so more of the history can be read at once. */
  lines: 1 | 2;
}

export const SMALLEST: BarSize = { scale: 1, lines: 1 };

/** The sizes for a long history, largest first. There are only a few, so that a small change of room moves nothing. */
const SIZES: readonly BarSize[] = [
  { scale: 1.3, lines: 2 },
  { scale: 1.15, lines: 2 },
  { scale: 1, lines: 2 },
  { scale: 1.2, lines: 1 },
];

/** In a narrower chart, larger text would leave room for only one or two bars. */
const MIN_WIDTH_FOR_LARGER_TEXT = 600;

/** These are in pixels, at scale 1. */
const FONT_SIZE = 9.5;
const CHAR_WIDTH = 5.9;
const LABEL_PADDING = 8;
const LINE_HEIGHT = 11;
const BAR_PADDING = 2;

export const fontSize = ({ scale }: BarSize): number => FONT_SIZE * scale;
export const lineHeight = ({ scale }: BarSize): number => LINE_HEIGHT * scale;
export const barHeight = ({ scale, lines }: BarSize): number =>
  Math.round((lines * LINE_HEIGHT + BAR_PADDING) * scale);

/** The width that a label needs, with its padding. */
export function labelWidth(text: string, { scale }: BarSize = SMALLEST): number {
  const longestLine = Math.max(...text.split('\n').map((line) => line.length));
  return longestLine * CHAR_WIDTH * scale + LABEL_PADDING;
}

/** The largest size at which the rows fit into the chart without scrolling. */
export function largestSize(
  room: { width: number; height: number },
  heightAt: (size: BarSize) => number,
): BarSize {
  const isAllowed = ({ scale }: BarSize) => scale === 1 || room.width >= MIN_WIDTH_FOR_LARGER_TEXT;
  return SIZES.find((size) => isAllowed(size) && heightAt(size) <= room.height) ?? SMALLEST;
}
