/** What stands beside a replica: a few words, its store, the seats of a majority, or a comparison. */

import { checkMark, grouped, type Drawing, type Ink, type Shape } from '../draw/shapes';
import { textWidth } from '../draw/text';
import { WORDS, type Comparison, type Note, type Seats, type Words } from './scene';
import { centered, MIN_FONT, shadowOf, stubShapes } from './tile';
import { labelHeight, type Sizes } from '../layout/trays';

export function drawWords({ text, ink = 'ink-2' }: Note, sizes: Sizes, bold = true): Drawing {
  const type = { size: sizes.font, bold };
  const height = labelHeight(sizes);
  return {
    width: Math.ceil(textWidth(text, type)),
    height,
    shapes: [{ kind: 'text', x: 0, y: height / 2, text, ...type, fill: ink }],
  };
}

/** Drawings of the same height, from left to right. */
export function inLine(drawings: Drawing[], gap: number): Drawing {
  const shapes: Shape[] = [];
  let x = 0;
  for (const drawing of drawings) {
    shapes.push(grouped(drawing.shapes, { x, y: 0 }));
    x += drawing.width + gap;
  }
  return { width: Math.ceil(x - gap), height: drawings[0]?.height ?? 0, shapes };
}

const CYLINDER =
  'M-6-5v10c0 3.4 12 3.4 12 0v-10M-6 0c0 3.4 12 3.4 12 0M-6-5c0-3.4 12-3.4 12 0c0 3.4-12 3.4-12 0';

export function drawStoreLine(notes: Note[], sizes: Sizes, symbolInk = notes[0]?.ink): Drawing {
  const [width, height] = [0.82 * sizes.font, labelHeight(sizes)];
  const path: Shape = { kind: 'path', d: CYLINDER, stroke: symbolInk ?? 'ink-2', line: 1.4 };
  const icon = { ...grouped([path], { x: width / 2, y: height / 2 }), scale: sizes.font / 17 };
  return inLine(
    [{ width, height, shapes: [icon] }, ...notes.map((note) => drawWords(note, sizes))],
    sizes.font / 3,
  );
}

/** A seat for each yes that a majority takes. The filled ones have a check mark. */
export function drawSeatRow({ has, needs }: Seats, height: number, gap: number): Drawing {
  const [radius, y] = [height / 2, height / 2];
  const shapes: Shape[] = [];

  for (let nth = 0; nth < needs; nth++) {
    const x = radius + nth * (height + gap);
    if (nth >= has) {
      const line = Math.min(1.8, radius / 4);
      shapes.push({ kind: 'circle', x, y, radius: radius - 1, fill: 'surface', stroke: 'ok', line });
      continue;
    }
    shapes.push(
      { kind: 'circle', x, y, radius, fill: 'ok' },
      { kind: 'path', d: checkMark(x, y, 0.46 * radius), stroke: 'bg', line: 0.22 * radius },
    );
  }
  return { width: Math.max(0, needs * (height + gap) - gap), height, shapes };
}

export function drawSeats(sets: Seats[], sizes: Sizes): Drawing {
  const parts = sets.flatMap(({ text, ...count }) => {
    const seats = drawSeatRow(count, labelHeight(sizes), 3);
    return text ? [drawWords({ text, ink: 'ok' }, sizes), seats] : [seats];
  });
  return inLine(parts, 8);
}

/** As paths, since the typeface has no "≠". */
const SIGNS = {
  '<': 'M4-7-6 0 4 7',
  '>': 'M-4-7 6 0-4 7',
  '=': 'M-7-3h14M-7 3h14',
  '≠': 'M-7-3h14M-7 3h14M3.5-8-3.5 8',
  '?': 'M-4.5-4.5c0-5.5 9-5.5 9 0c0 3.5-4.5 3-4.5 7M0 8v.1',
};

const signShapes = (sign: Comparison['sign'], fill: Ink): Shape[] => [
  { kind: 'circle', x: 0, y: 0, radius: 16, fill },
  { kind: 'path', d: SIGNS[sign], stroke: 'bg', line: 2.7 },
];

export function drawComparison(
  comparison: Omit<Comparison, 'replica'>,
  sizes: Sizes,
  words: Words = WORDS,
): Drawing {
  const { left, right, sign, verdict, ink } = comparison;
  const stub = { width: Math.max(56, 4 * sizes.font), height: Math.max(36, sizes.tile.height - 3) };
  const type = { size: Math.max(11, sizes.font - 1), bold: true };
  const line = labelHeight(sizes) + 8;

  const titleWidth = Math.max(textWidth(left.title, type), textWidth(right.title, type));
  const offset = Math.max(stub.width / 2 + 1.5 * sizes.font, titleWidth / 2 + 6);
  const width = Math.ceil(
    Math.max(2 * offset + Math.max(stub.width, titleWidth), textWidth(verdict, type)) + 24,
  );
  const height = stub.height + 2 * line + 4;
  const box = { x: 1, y: 1, width: width - 2, height: height - 2 };

  const sides = [left, right].flatMap((side, nth) => {
    const x = width / 2 + (nth === 0 ? -offset : offset);
    return [
      centered(side.title, x, line / 2 + 3, type.size, 'ink-2', true),
      ...stubShapes(side.stub, { x: x - stub.width / 2, y: line + 2, ...stub }, words),
    ];
  });
  const shapes: Shape[] = [
    ...shadowOf(box, 14, 1),
    { kind: 'rect', ...box, radius: 14, fill: 'raised', stroke: ink, line: 1.6 },
    ...sides,
    { ...grouped(signShapes(sign, ink), { x: width / 2, y: height / 2 }), scale: sizes.font / 17 },
    centered(verdict, width / 2, height - line / 2 - 3, type.size, ink, true),
  ];
  return { width, height, shapes };
}

/** For a narrow stage: the two stubs and their sign, without the verdict. */
export function drawBriefComparison({ left, right, sign, ink }: Comparison): Drawing {
  const stub = { y: 21, width: 52, height: 34 };
  const titleWidths = [left, right].map(({ title }) => textWidth(title, { size: MIN_FONT, bold: true }));
  const column = Math.ceil(Math.max(stub.width, ...titleWidths));
  const [width, height] = [Math.max(136, 2 * column + 20), 62];

  const sides = [left, right].flatMap((side, nth) => {
    const x = nth === 0 ? 6 + column / 2 : width - 6 - column / 2;
    return [
      centered(side.title, x, 11.5, MIN_FONT, 'ink-2', true),
      ...stubShapes(side.stub, { ...stub, x: x - stub.width / 2 }),
    ];
  });
  const box = { x: 1, y: 1, width: width - 2, height: height - 2 };
  const shapes: Shape[] = [
    { kind: 'rect', ...box, radius: 10, fill: 'raised', stroke: ink, line: 1.6 },
    ...sides,
    { ...grouped(signShapes(sign, ink), { x: width / 2, y: stub.y + stub.height / 2 }), scale: 0.56 },
  ];
  return { width, height, shapes };
}
