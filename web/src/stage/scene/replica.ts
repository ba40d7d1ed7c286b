/** A replica: its circle, on a tray that holds the end of its log. */

import { faded, grouped, grown, termFill, type Ink, type Shape } from '../draw/shapes';
import { textWidth } from '../draw/text';
import type { Point, ReplicaSpot } from '../layout/geometry';
import { filled, type SceneLog, type SceneReplica, type Words } from './scene';
import {
  centered,
  cornerOf,
  MIN_FONT,
  shadowOf,
  smallFont,
  stubShapes,
  termText,
  textIn,
  tileShapes,
} from './tile';
import { crownTurn, tileBox, trayBox, type Sizes, type Trays } from '../layout/trays';

/** Smaller circles have no room for the term. */
export const NAME_ONLY = 17;

export function circleShapes(
  replica: SceneReplica,
  spot: Point & Pick<ReplicaSpot, 'side'>,
  sizes: Sizes | Trays,
  words: Words,
): Shape {
  const { name, role, term } = replica;
  const outer = role === 'leader' ? sizes.leaderRadius : sizes.radius;
  const isCrowned = role === 'leader' || role === 'deposed';
  const inner = outer - Math.max(2.5, (isCrowned ? 0.1 : 0.16) * outer);
  const disc = { kind: 'circle', x: 0, y: 0 } as const;
  const shapes: Shape[] = [{ ...disc, radius: outer + Math.min(3, outer / 12), fill: 'bg' }];

  let ink: Ink = 'ink';
  if (role === 'down') {
    ink = 'ink-3';
    shapes.push({ ...disc, radius: outer - 2, stroke: 'line-field', line: 2, dash: [2, 5] });
  } else if (isCrowned) {
    ink = 'bg';
    shapes.push({ ...disc, radius: outer, fill: role === 'leader' ? 'ink' : 'ink-3' });
  } else {
    if (role === 'candidate') ink = 'bg';
    const line = timerWidth(outer);
    const dash = role === 'outsider' ? [6, 5] : undefined;
    shapes.push(
      { ...disc, radius: inner, fill: role === 'candidate' ? 'k-vote' : dash ? 'bg' : 'raised' },
      { ...disc, radius: outer - line / 2, stroke: 'ink', line, dash, opacity: 0.14 },
    );
  }

  const small = Math.max(MIN_FONT, Math.min(17, Math.round(0.345 * outer)));
  const hasSecondLine = outer >= NAME_ONLY && (role === 'down' || term !== undefined);
  if (hasSecondLine && role === 'down') shapes.push(centered(words.down, 0, 0.42 * inner, small, ink));
  else if (hasSecondLine) shapes.push(...termBand(term!, inner, small, words));

  const width = Math.max(28, 1.8 * inner);
  const nameBox = { x: -width / 2, y: hasSecondLine ? -0.3 * inner : 0, width, height: 0 };
  shapes.push(textIn(nameBox, name, [MIN_FONT, Math.round(0.59 * outer)], ink, true));

  if (isCrowned) {
    const crown = { ...grouped(crownShapes(role === 'deposed'), { x: 0, y: 2 - outer }), scale: outer / 60 };
    shapes.push({ ...grouped([crown]), turn: crownTurn(spot, sizes) });
  }
  return grouped(shapes, spot);
}

/** In a smaller disc, the term stands higher and in lighter type, so that the word "term" still fits. */
const ROOMY_DISC = 22;

function termBand(term: number, radius: number, size: number, words: Words): Shape[] {
  const isRoomy = radius >= ROOMY_DISC;
  const top = (radius > 24 ? 0.22 : 0.12) * radius;
  const half = Math.sqrt(radius ** 2 - top ** 2);
  const text = termText(term, size, (isRoomy ? 1.5 : 1.8) * radius, words);
  return [
    {
      kind: 'path',
      d: `M${-half} ${top}A${radius} ${radius} 0 0 0 ${half} ${top}Z`,
      fill: term > 0 ? termFill(term) : 'line',
    },
    centered(text, 0, (isRoomy ? 0.5 : 0.38) * radius, size, term > 0 ? 'term-ink' : 'ink', isRoomy),
  ];
}

function crownShapes(isHollow: boolean): Shape[] {
  const outline = { kind: 'path', d: 'M-19 0-23-21-10.5-11 0-27 10.5-11 23-21 19 0Z' } as const;
  if (isHollow) return [{ ...outline, fill: 'bg', stroke: 'ink-2', line: 3 }];

  const tips = [-23, 0, 23].map((x): Shape => ({
    kind: 'circle',
    x,
    y: x ? -22 : -28,
    radius: 3.6,
    fill: 'crown',
  }));
  return [
    { ...outline, stroke: 'bg', line: 7 },
    { ...outline, fill: 'crown', stroke: 'crown', line: 2.5 },
    ...tips,
  ];
}

const timerWidth = (radius: number): number => Math.max(1.75, radius / 11.5);

/** An arc that shrinks until the election timer fires. Over its last fifth it is darker. */
export function timerShapes(
  { role, timer }: Pick<SceneReplica, 'role' | 'timer'>,
  { x, y }: Point,
  { radius }: Sizes,
): Shape[] {
  if (!timer || role === 'leader' || role === 'deposed' || role === 'down') return [];

  const line = timerWidth(radius);
  const r = radius - line / 2;
  const angle = 2 * Math.PI * Math.min(timer, 0.999);
  const end = `${(x + r * Math.sin(angle)).toFixed(2)} ${(y - r * Math.cos(angle)).toFixed(2)}`;
  const stroke = role === 'candidate' ? 'k-vote' : timer < 0.2 ? 'ink' : 'ink-3';
  return [
    { kind: 'path', d: `M${x} ${y - r}A${r} ${r} 0 ${Number(angle > Math.PI)} 1 ${end}`, stroke, line },
  ];
}

export function trayShapes(
  replica: SceneReplica,
  spot: ReplicaSpot,
  trays: Trays,
  first: number,
  words: Words,
): Shape[] {
  const { log, role } = replica;
  if (!log) return [];

  const leads = role === 'leader';
  const box = trayBox(spot, trays, leads);
  const boxAt = (column: number) => tileBox(spot, trays, column, leads);
  const radius = cornerOf(boxAt(0)) + 0.75 * trays.padding;
  const shapes: Shape[] = [];

  if (role === 'down')
    shapes.push({ kind: 'rect', ...box, radius, stroke: 'line-strong', line: 1.4, dash: [2, 5] });
  else if (leads) shapes.push(...shadowOf(box, radius, 2), { kind: 'rect', ...box, radius, fill: 'ink' });
  else
    shapes.push(...shadowOf(box, radius, 1), {
      kind: 'rect',
      ...box,
      radius,
      fill: 'surface',
      stroke: 'line',
      line: 0.75,
    });

  const ink = leads ? 'line' : 'ink-3';
  const font = smallFont(trays.tile);
  const lastTile = trays.head > 0 ? log.lastTile : null;
  const endsEarlier = log.last !== null && log.last.index < first;
  const contents: Shape[] = [];
  if (trays.hasStubs) {
    contents.push(...(log.last ? stubShapes(log.last, boxAt(0), words) : [emptySlot(boxAt(0))]));
  } else if (log.last && endsEarlier) {
    const start = boxAt(lastTile ? 1 : 0);
    const rest = { ...start, width: boxAt(trays.columns).x - start.x - trays.gap };
    const text = lastTile && trays.columns <= 2 ? '…' : filled(words.endsAt, log.last.index);
    contents.push(emptySlot(rest), textIn(rest, text, [font, font + 2], ink));
    if (lastTile) contents.push(...tileShapes(lastTile, boxAt(0), words));
  } else {
    contents.push(...slotShapes(log, trays.columns, boxAt, words));
  }
  shapes.push(...(role === 'down' ? faded(contents, 0.6) : contents));
  if (trays.hasStubs) return shapes;

  if (replica.letter && trays.indent) {
    const x = boxAt(0).x - trays.indent / 2 - 1;
    shapes.push(centered(replica.letter, x, spot.y, font + 2, leads ? 'bg' : 'ink', true));
  }

  const indexAbove = (column: number, index: number): Shape => {
    const { x, y, width } = boxAt(column);
    return centered(String(index), x + width / 2, y - trays.head / 2 - 3, font + 1, ink, true);
  };
  if (lastTile && log.last) return [grouped([...shapes, indexAbove(0, log.last.index)])];

  for (let column = 0; trays.head > 0 && column < trays.columns; column++) {
    shapes.push(indexAbove(column, first + column));
  }

  const tags: Shape[] = [];
  for (const { index, ink: stroke, word } of log.marks ?? []) {
    if (index < first || index >= first + trays.columns) continue;

    const slot = boxAt(index - first);
    const ring = {
      kind: 'rect',
      ...grown(slot, trays.gap / 2),
      radius: cornerOf(slot) + trays.gap / 2,
    } as const;
    if (word) {
      // In a ring, the entry's index is above it.
      const edge = trays.head > 0 ? slot.y + slot.height + 4 : slot.y - 4;
      const y = log.tiles[index - first] ? edge : slot.y + slot.height / 2;
      tags.push(tagShape(word, { x: slot.x + slot.width / 2, y }, font, stroke));
      continue;
    }
    // A ring would cross the words "ends at 4".
    if (endsEarlier) continue;

    if (leads) shapes.push({ ...ring, stroke: 'bg', line: 5 });
    shapes.push({ ...ring, stroke, line: 2.5 });
  }

  const hidden = (log.last?.index ?? 0) - (first + trays.columns - 1);
  if (hidden > 0)
    tags.push(
      tagShape(
        filled(words.more, hidden),
        { x: boxAt(trays.columns).x - 24, y: boxAt(0).y - 4 },
        font,
        'ink-3',
      ),
    );

  if (leads && trays.foot > 0) shapes.push(...footShapes(log, replica.term, trays, boxAt, words));
  return [grouped(shapes), ...tags];
}

function tagShape(text: string, at: Point, size: number, fill: Ink): Shape {
  const [width, height] = [textWidth(text, { size, bold: true }) + 8, size + 3];
  const ground: Shape = { kind: 'rect', x: -width / 2, y: -height / 2, width, height, radius: 5, fill };
  return grouped([ground, centered(text, 0, -0.5, size, 'bg', true)], at);
}

type BoxAt = (column: number) => ReturnType<typeof tileBox>;

const emptySlot = (box: ReturnType<BoxAt>): Shape => ({
  kind: 'rect',
  ...box,
  radius: cornerOf(box),
  fill: 'line-field',
  opacity: 0.13,
});

/** The entries that a snapshot has replaced share one wide tile. */
function slotShapes({ tiles }: SceneLog, columns: number, boxAt: BoxAt, words: Words): Shape[] {
  const shapes: Shape[] = [];
  for (let column = 0; column < columns; column++) {
    const [tile, box] = [tiles[column], boxAt(column)];
    while (tile?.state === 'snapshot' && column + 1 < columns && tiles[column + 1]?.state === 'snapshot')
      column++;

    box.width += boxAt(column).x - box.x;
    shapes.push(...(tile ? tileShapes(tile, box, words) : [emptySlot(box)]));
  }
  return shapes;
}

/** An entry of an earlier term may be committed without the leader knowing, so it is "not known". */
function footShapes(
  { tiles }: SceneLog,
  term: number | undefined,
  trays: Trays,
  boxAt: BoxAt,
  words: Words,
): Shape[] {
  const said = tiles.slice(0, trays.columns).map((tile) => {
    if (!tile || tile.state === 'removed') return '';
    if (tile.state === 'committed' || tile.state === 'snapshot') return words.committed;
    return tile.term === term ? words.notYet : words.notKnown;
  });

  const size = smallFont(trays.tile);
  const y = boxAt(0).y + trays.tile.height + (trays.foot + trays.padding) / 2;
  const runs = [...new Set(said)].filter(Boolean);
  const [start, end] = [boxAt(0).x, boxAt(trays.columns).x - trays.gap];

  const labels = runs.map((short) => {
    // "not yet" and "not known" make sense only beside "committed".
    const long = { [words.notYet]: words.notCommitted, [words.notKnown]: words.notKnownCommitted }[short];
    const text = long && runs.length === 1 && textWidth(long, { size }) <= end - start ? long : short;

    const left = boxAt(said.indexOf(short)).x + 2;
    const right = boxAt(said.lastIndexOf(short)).x + trays.tile.width - 2;
    const half = textWidth(text, { size }) / 2 + WORD_MARGIN;
    const center = (left + right) / 2;
    const middle = text === short ? center : Math.max(center, start + half - WORD_MARGIN);
    return { text, left, right, half, middle };
  });
  moveApart(labels, end + WORD_MARGIN + trays.padding / 2);

  return labels.flatMap(({ text, left, right, half, middle }) => {
    const shapes = [centered(text, middle, y - 0.5, size, 'line')];
    const d = `M${left} ${y - 5}v5H${middle - half}M${middle + half} ${y}H${right}v-5`;
    if (right - left > 2 * half + 10) shapes.push({ kind: 'path', d, stroke: 'line-field', line: 1.4 });
    return shapes;
  });
}

/** The free room at each end of a word below the tiles. */
const WORD_MARGIN = 6;

/** A word may be wider than its one tile. It pushes its neighbors to the right, and from `end` back to the left. */
function moveApart(labels: { middle: number; half: number }[], end: number): void {
  if (labels.length < 2) return;

  let edge = -Infinity;
  for (const label of labels) {
    label.middle = Math.max(label.middle, edge + label.half);
    edge = label.middle + label.half;
  }

  edge = end;
  for (const label of labels.toReversed()) {
    label.middle = Math.min(label.middle, edge - label.half);
    edge = label.middle - label.half;
  }
}
