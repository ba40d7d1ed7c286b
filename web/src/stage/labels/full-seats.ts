/** The seats of a majority once they are full, each with the name of the replica that filled it. */

import { drawWords, inLine } from '../scene/notes';
import { labelHeight, type Sizes } from '../layout/trays';
import { checkMark, type Drawing } from '../draw/shapes';
import { textWidth } from '../draw/text';

/** More names than this would be wider than any tray. */
export const MAX_NAMED_SEATS = 5;

const GAP = 3;

function drawSeat(name: string, sizes: Sizes, hasCheck: boolean): Drawing {
  const height = labelHeight(sizes);
  const type = { size: sizes.font, bold: true };
  const padding = height / 3;
  const left = hasCheck ? height : padding;
  const width = Math.ceil(left + textWidth(name, type) + padding);

  const shapes: Drawing['shapes'] = [
    { kind: 'rect', x: 0, y: 0, width, height, radius: height / 2, fill: 'ok' },
    { kind: 'text', x: left, y: height / 2, text: name, ...type, fill: 'bg' },
  ];
  const check = checkMark(0.55 * height, height / 2, 0.22 * height);
  if (hasCheck) shapes.push({ kind: 'path', d: check, stroke: 'bg', line: 0.1 * height });
  return { width, height, shapes };
}

export const drawNamedSeats = (names: string[], sizes: Sizes, hasChecks: boolean): Drawing =>
  inLine(
    names.map((name) => drawSeat(name, sizes, hasChecks)),
    GAP,
  );

/** From wide to narrow. */
export function drawFullSeats(names: string[], text: string, sizes: Sizes): Drawing[] {
  const rows = [true, false].map((hasChecks) => drawNamedSeats(names, sizes, hasChecks));
  const words = drawWords({ text, ink: 'ok' }, sizes);
  return [...rows.map((row) => inLine([row, words], 2 * GAP)), ...rows];
}
