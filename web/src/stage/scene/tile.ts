/** An entry as a tile. It looks the same in a log, in a message and on paper. */

import { crossMark, faded, grown, termFill, termLine, type Box, type Ink, type Shape } from '../draw/shapes';
import { fitted, textWidth } from '../draw/text';
import { filled, WORDS, type Stub, type Tile, type Words } from './scene';
import { TWO_LINES } from '../layout/trays';

export const MIN_FONT = 11;

export const cornerOf = ({ height }: Box): number => Math.round(height / 6);
export const smallFont = ({ height }: Pick<Box, 'height'>): number =>
  Math.max(MIN_FONT, Math.min(14, Math.round(height / 3.6)));
const bandHeight = ({ height }: Box): number => Math.max(13, Math.round(0.35 * height));

export const centered = (
  text: string,
  x: number,
  y: number,
  size: number,
  fill: Ink,
  bold = false,
): Shape => ({
  kind: 'text',
  x,
  y,
  text,
  size,
  fill,
  bold,
  anchor: 'middle',
});

const roomIn = ({ width }: Box): number => width - (width > 70 ? 12 : 5);

/** A text in the middle of a box. It shrinks to the `min` size before it is cut. */
export function textIn(box: Box, text: string, [min, max]: [number, number], fill: Ink, bold = false): Shape {
  const room = roomIn(box);
  const fitting = Math.floor((max * room) / Math.max(1, textWidth(text, { size: max, bold })));
  const size = Math.max(min, Math.min(max, fitting));
  return centered(
    fitted(text, { size, bold }, room),
    box.x + box.width / 2,
    box.y + box.height / 2,
    size,
    fill,
    bold,
  );
}

/** "term 12", or "t12" where that is too wide. */
export function termText(term: number, size: number, room: number, words: Words): string {
  const long = filled(words.term, term);
  return textWidth(long, { size }) <= room ? long : filled(words.shortTerm, term);
}

/** Two translucent layers cost far less than a blur. */
export const shadowOf = (box: Box, radius: number, depth: number): Shape[] =>
  [0.25, 0.7].map((spread) => ({
    kind: 'rect',
    ...grown({ ...box, y: box.y + 0.8 * depth }, spread * depth),
    radius: radius + spread * depth,
    fill: 'shade',
    opacity: 0.045,
  }));

function bandShapes(box: Box, text: string, fill: Ink, opacity = 1): Shape[] {
  const [height, r] = [bandHeight(box), cornerOf(box)];
  const top = box.y + box.height - height;
  const corner = `a${r} ${r} 0 0 1 ${-r}`;
  const d = `M${box.x} ${top}h${box.width}v${height - r}${corner} ${r}h${2 * r - box.width}${corner} ${-r}z`;
  return [
    { kind: 'path', d, fill, opacity },
    centered(
      text,
      box.x + box.width / 2,
      top + height / 2 - 1,
      smallFont(box),
      fill === 'line' ? 'ink' : 'term-ink',
    ),
  ];
}

function edgeOf(box: Box, stroke: Ink, dash?: number[]): Shape {
  const line = box.height > 44 && dash ? 2 : 1.5;
  return { kind: 'rect', ...grown(box, -line / 2), radius: cornerOf(box) - line / 2, stroke, line, dash };
}

/** In a narrower tile, the word "snapshot" has to shrink. */
const SNAPSHOT_WIDTH = 60;

const DASHED = [5, 3.4];
const DOTTED = [1.6, 3];

export function tileShapes(tile: Tile, box: Box, words: Words = WORDS): Shape[] {
  const { term, state } = tile;
  const ground = { kind: 'rect', ...box, radius: cornerOf(box) } as const;

  if (state === 'snapshot') {
    return [
      { ...ground, fill: 'line' },
      textIn(
        box,
        words.snapshot,
        [box.width < SNAPSHOT_WIDTH ? MIN_FONT : smallFont(box), smallFont(box)],
        'ink-2',
      ),
    ];
  }
  if (state === 'removed') {
    const d = crossMark(box.x + box.width / 2, box.y + box.height / 2, 0.3 * box.height);
    const old = tileShapes({ ...tile, state: 'pending' }, box, words);
    return [...faded(old, 0.5), { kind: 'path', d, stroke: 'bad', line: 2 }];
  }

  const face = faceOf(tile, box, words);
  if (state === 'committed') return [{ ...ground, fill: term ? termFill(term) : 'line' }, ...face];

  const edge = edgeOf(box, term ? termLine(term) : 'ink-3', state === 'unsynced' ? DOTTED : DASHED);
  return [{ ...ground, fill: 'raised' }, ...face, edge];
}

/** A narrower tile shows only the number of its term, as in the paper's figures. */
const NARROWEST_WITH_WORDS = 40;

/** Takes the place of the term, which the tile's color still shows. No translated figure has a retry. */
const RETRY = 'retry';

/** The command and the term. */
function faceOf({ term, command, state, isRetry }: Tile, box: Box, words: Words): Shape[] {
  const isCommitted = state === 'committed';
  const ink = isCommitted && term ? 'term-ink' : 'ink';
  const small = smallFont(box);
  const large = Math.max(small, Math.round(0.41 * box.height));
  if (!term) return [textIn(box, command ?? '?', [small, large], ink, true)];

  const isNarrow = box.width < NARROWEST_WITH_WORDS;
  if (box.height < TWO_LINES || command === undefined || isNarrow) {
    let text = termText(term, small, box.width - 9, words);
    if (command) text = isNarrow ? String(term) : `${isRetry ? RETRY : filled(words.term, term)}: ${command}`;

    const tint: Shape = { kind: 'rect', ...box, radius: cornerOf(box), fill: termFill(term), opacity: 0.3 };
    return [
      tint,
      textIn(box, text, [small, Math.max(12, Math.min(large, small + 4))], ink, !command || isNarrow),
    ];
  }

  const isQuiet = command === 'no-op';
  const upper = { ...box, y: box.y + 1, height: box.height - bandHeight(box) };
  const kind = isRetry ? RETRY : termText(term, small, box.width - 4, words);
  const below = state === 'unsynced' ? words.saving : kind;
  return [
    ...(isCommitted ? bandShapes(box, below, 'shine', 0.36) : bandShapes(box, below, termFill(term))),
    ...(isQuiet
      ? [textIn(upper, command, [small, Math.round(0.8 * large)], ink)]
      : commandShapes(command, upper, [small, large], ink)),
  ];
}

/** A long command takes two lines if there is room. It breaks after the first "=" or space, or a cas before its "if". */
function commandShapes(command: string, box: Box, [min, max]: [number, number], ink: Ink): Shape[] {
  const casHead = /^.+=.+? (?=if (?:not set|it is ))/.exec(command)?.[0];
  const split = casHead?.length ?? command.search(/[= ]./) + 1;
  const fits = textWidth(command, { size: min, bold: true }) <= roomIn(box);
  if (fits || split === 0 || box.height < 2 * min) return [textIn(box, command, [min, max], ink, true)];

  // Each line of a cas has several words.
  const smallest = casHead ? MIN_FONT : min;
  let lines = [command.slice(0, split).trim(), command.slice(split)];

  // In a race, only the value tells two entries apart. So the condition goes first, and the word "cas" stands for it.
  if (casHead && textWidth(lines[0]!, { size: smallest, bold: true }) > roomIn(box)) {
    const equals = casHead.indexOf('=');
    lines = [`cas ${casHead.slice(0, equals)}`, casHead.slice(equals + 1).trim()];
  }

  return lines.map((line, nth) =>
    textIn({ ...box, y: box.y + (nth - 0.55) * min }, line, [smallest, min], ink, true),
  );
}

/** A stub of this size has room for "index 10" above its term. */
export const MIN_STUB = { width: 52, height: TWO_LINES + 2 };

/** The room around and between a stub's word and its number. */
const STUB_SPARE = { wanted: 11, min: 7 };

export function stubShapes(stub: Stub, box: Box, words: Words = WORDS): Shape[] {
  if (box.height < TWO_LINES) return chipShapes(stub, box, words);

  const { index, term, isPending } = stub;
  const small = { size: smallFont(box) };
  const spareAt = (size: number) =>
    box.width - textWidth(words.index, small) - textWidth(String(index), { size, bold: true });

  // The number shrinks before the word goes.
  const large = Math.max(small.size, Math.round((index > 99 ? 0.3 : 0.37) * box.height));
  const number = { size: spareAt(large) >= STUB_SPARE.wanted ? large : small.size, bold: true };
  const numberWidth = textWidth(String(index), number);
  const word = spareAt(number.size) >= STUB_SPARE.min ? words.index : '#';
  const wordWidth = textWidth(word, small) + 3;
  const x = box.x + (box.width - wordWidth - numberWidth) / 2;
  const y = box.y + (box.height - bandHeight(box)) / 2 + 0.5;

  const band = term > 0 ? termText(term, small.size, box.width - 4, words) : term < 0 ? '?' : words.noEntry;
  return [
    { kind: 'rect', ...box, radius: cornerOf(box), fill: 'raised' },
    ...bandShapes(box, band, term > 0 ? termFill(term) : 'line'),
    edgeOf(box, isPending ? termLine(term) : 'line-field', isPending ? DASHED : undefined),
    { kind: 'text', x, y: y + 0.35 * (number.size - small.size), text: word, ...small, fill: 'ink' },
    { kind: 'text', x: x + wordWidth, y, text: String(index), ...number, fill: 'ink' },
  ];
}

/** The smallest form of an entry: only its index. */
export function chipShapes({ index, term, isPending }: Stub, box: Box, words: Words = WORDS): Shape[] {
  const isFilled = term > 0 && !isPending;
  const text = index < 100 ? `${words.index} ${index}` : `#${index}`;
  return [
    { kind: 'rect', ...box, radius: cornerOf(box), fill: isFilled ? termFill(term) : 'raised' },
    edgeOf(box, term > 0 ? termLine(term) : 'ink-3', isPending ? DASHED : undefined),
    centered(text, box.x + box.width / 2, box.y + box.height / 2, MIN_FONT, isFilled ? 'term-ink' : 'ink'),
  ];
}
