/** Places a comparison without changing the size of the picture. */
import { grown, type Box, type Drawing, type Placed, type Shape } from '../draw/shapes';
import { touches } from '../layout/label-layout';
import { drawComparison } from '../scene/notes';
import type { Comparison, Words } from '../scene/scene';
import { centered, stubShapes } from '../scene/tile';
import { sizesOf } from '../layout/trays';
import type { FigureLayout } from './layout';

/** At the right edge, where it covers the fewest of `taken`, and then as near its replica as it can be. */
export function placeComparison(
  comparison: Comparison,
  layout: FigureLayout,
  words: Words,
  taken: Box[],
): Placed {
  if (layout.strip) return { ...layout.strip, ...drawStrip(comparison, layout.strip, words) };

  // Its texts are one size below the labels.
  const font = Math.max(sizesOf(layout).font, (layout.minFont ?? 0) + 1);
  const drawing = drawComparison(comparison, { ...sizesOf(layout), font }, words);
  const wanted = layout.replicas[comparison.replica]!.y - drawing.height / 2;
  const lowest = layout.isNarrow ? 2 : layout.height - drawing.height;

  const places: Placed[] = [];
  for (let y = 2; y <= lowest; y += 4) places.push({ ...drawing, x: layout.width - drawing.width - 2, y });

  const covered = (place: Box) => taken.filter((box) => touches(place, grown(box, 3))).length;
  places.sort((a, b) => covered(a) - covered(b) || Math.abs(a.y - wanted) - Math.abs(b.y - wanted));
  return places[0]!;
}

/** A comparison on one line. The caption gives the verdict. */
function drawStrip({ left, right, sign, ink }: Comparison, { width, height }: Box, words: Words): Drawing {
  const [x, y] = [width / 2, height / 2];
  const stub = { y: 5, width: 56, height: height - 10 };
  const toStub = 17;
  const toTitle = (x + toStub + stub.width) / 2;

  const shapes: Shape[] = [
    { kind: 'rect', x: 0, y: 0, width, height, radius: 12, fill: 'raised', stroke: ink, line: 1.6 },
    centered(left.title, x - toTitle, y, 13, 'ink-2', true),
    ...stubShapes(left.stub, { ...stub, x: x - toStub - stub.width }, words),
    { kind: 'circle', x, y, radius: 12, fill: ink },
    centered(sign, x, y - 1, 18, 'bg', true),
    ...stubShapes(right.stub, { ...stub, x: x + toStub }, words),
    centered(right.title, x + toTitle, y, 13, 'ink-2', true),
  ];
  return { width, height, shapes };
}
