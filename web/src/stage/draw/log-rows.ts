/**
 * Rows of logs, as in the paper's figures: the index is above each column, and a cell shows its entry's term as "t4".
 * Marks differ in shape as well as in color, so they can be read in black and white.
 *
 * Each mark has a place of its own. Above a cell, from left to right: nextIndex, the term of a replaced entry, and
 * a ring's badge. Below it: matchIndex. In the gap after it: commitIndex, and under that lastApplied.
 */

import type { Count } from '../../engine/mechanisms';
import { tileShapes } from '../scene/tile';
import { countShapes } from './cards';
import { checkMark, crossMark, crownAt, faded, termFill, termLine } from './shapes';
import type { Box, Drawing, Ink, Shape } from './shapes';
import { fitted, LETTER, shortened, textWidth, wrapped } from './text';

export interface LogCell {
  term: number;
  /** The command, after the term: "x=1". */
  text?: string | undefined;
  /**
   * `solid` by default; on the stage that means committed. `dashed` is not committed, `dotted` is not on disk yet, and
   * `compacted` is part of a snapshot.
   */
  style?: 'solid' | 'dashed' | 'dotted' | 'faded' | 'removed' | 'compacted';
  /** The term of a removed entry that this one has replaced. */
  replaced?: number | undefined;
}

/** A ring around cells or empty places. All but `accent` and `muted` have a badge: ✓, ✕, ? or +. */
export interface LogMark {
  index: number;
  /** The last index, if the ring is around several cells. */
  last?: number;
  kind: 'ok' | 'bad' | 'ask' | 'new' | 'accent' | 'muted';
}

export interface RowNote {
  text: string;
  tone?: 'plain' | 'ok' | 'bad' | 'warn' | 'accent';
  /** Drawn as seats before the text. */
  counts?: Count[];
}

export interface LogRow {
  name: string;
  /** The entries from the first visible index on, with null for a gap. Null instead of the list: the log is unknown. */
  cells: (LogCell | null)[] | null;
  /** The last index of a log that ends before the first visible one, and so would look empty. */
  endsAt?: number | undefined;
  down?: boolean;
  leader?: boolean;
  /** Drawn faintly, because other rows matter more. */
  dimmed?: boolean;
  /** Written after the last column. */
  note?: RowNote | undefined;
  marks?: LogMark[];
  commitIndex?: number | undefined;
  lastApplied?: number | undefined;
  nextIndex?: number | undefined;
  /** An arrow leads from here to `nextIndex`. */
  nextIndexWas?: number | undefined;
  matchIndex?: number | undefined;
}

export interface CellPlace {
  row: number;
  index: number;
}

/** Two cells that are compared. */
export interface LogLink {
  from: CellPlace;
  to: CellPlace;
  kind: LogMark['kind'];
}

/** Where the cells are. */
export interface Grid {
  /** The first visible index, and how many columns follow from there. */
  first: number;
  columns: number;
  /** The top left corner of the first row's first cell. */
  x: number;
  y: number;
  cell: { width: number; height: number };
  /** The distance between the corners of neighboring cells. */
  pitch: { x: number; y: number };
  font: number;
}

/** The room that the marks need between two rows. */
export const ROW_GAP = 14;

/** From this height on, a cell has its command on a second line. */
export const TWO_LINES = 32;

export function cellBox({ first, x, y, cell, pitch }: Grid, row: number, index: number): Box {
  return { x: x + (index - first) * pitch.x, y: y + row * pitch.y, ...cell };
}

export interface LogsLook {
  rows: LogRow[];
  links?: LogLink[];
  /** The first index; 1 by default. */
  first?: number;
  /** The least number of columns. */
  columns?: number;
  /** `large`: square cells of 36 px that show only the term. `small` by default: low cells, with commands. */
  size?: 'small' | 'large';
  /** Wider notes take two lines. */
  noteWidth?: number;
}

/** Whole logs with their names, indexes and notes. `grid` tells `cellBox` where each cell is. */
export function drawLogs({
  rows,
  links = [],
  first = 1,
  columns = 1,
  size,
  noteWidth,
}: LogsLook): Drawing & { grid: Grid } {
  const isLarge = size === 'large';
  const names = { size: isLarge ? 14 : 12.5, bold: true };
  const nameWidth = Math.max(20, ...rows.map(({ name }) => textWidth(name, names)));
  const cells = rows.flatMap((row) => row.cells ?? []);
  const letters = Math.max(2, ...cells.map((cell) => (cell ? cellLabel(cell).length : 0)));
  const cell = isLarge
    ? { width: 36, height: 36 }
    : { width: Math.ceil(letters * LETTER * 11) + 12, height: 19 };
  const grid: Grid = {
    first,
    columns: Math.max(columns, ...rows.map((row) => row.cells?.length ?? 0)),
    x: Math.ceil(nameWidth) + 28,
    y: 26,
    cell,
    pitch: { x: cell.width + 5, y: cell.height + ROW_GAP },
    font: isLarge ? 15 : 11,
  };
  const shapes: Shape[] = [
    { kind: 'text', x: 2, y: 9, text: 'index', size: 10.5, fill: 'ink-3' },
    ...indexShapes(grid, 9),
    ...rowShapes(rows, links, grid),
  ];
  let width = cellBox(grid, 0, first + grid.columns).x + 6;
  const notesAt = width + 6;
  shapes.push(...nameShapes(rows, grid, names.size));
  for (const [at, { note, nextIndex = 0 }] of rows.entries()) {
    const y = cellBox(grid, at, first).y + cell.height / 2;
    if (nextIndex >= first + grid.columns) width = Math.max(width, notesAt + 16);
    if (!note) continue;
    const written = noteShapes(note, notesAt, y, noteWidth);
    shapes.push(...written.shapes);
    width = Math.max(width, notesAt + written.width + 4);
  }
  return { width: Math.ceil(width), height: grid.y + rows.length * grid.pitch.y - 6, shapes, grid };
}

/** The name of each row, before its first cell. */
export function nameShapes(rows: readonly LogRow[], grid: Grid, size: number): Shape[] {
  const type = { size, bold: true };
  return rows.flatMap(({ name, down, leader }, at) => {
    const y = cellBox(grid, at, grid.first).y + grid.cell.height / 2;
    const shapes: Shape[] = [{ kind: 'text', x: 2, y, text: name, ...type, fill: down ? 'ink-3' : 'ink' }];
    if (down)
      shapes.push({ kind: 'path', d: `M1 ${y}h${textWidth(name, type) + 2}`, stroke: 'ink-3', line: 1.25 });
    if (leader) shapes.push({ kind: 'path', d: crownAt(grid.x - 15, y + 3.5, 0.48), fill: 'ink' });
    return shapes;
  });
}

/** "t4 x=1". */
const cellLabel = ({ term, text }: LogCell): string => (text ? `t${term} ${text}` : `t${term}`);

/** The index of each column, at the height `y`. */
export function indexShapes(grid: Grid, y: number): Shape[] {
  return Array.from({ length: grid.columns }, (_, column) => {
    const index = grid.first + column;
    const x = cellBox(grid, 0, index).x + grid.cell.width / 2;
    return {
      kind: 'text',
      x,
      y,
      text: String(index),
      size: Math.max(11, grid.font - 2),
      anchor: 'middle',
      fill: 'ink-3',
    };
  });
}

/** The cells of all rows, with their markers and marks. */
export function rowShapes(rows: readonly LogRow[], links: readonly LogLink[], grid: Grid): Shape[] {
  const shapes = links.map((link) => linkShape(link, grid));
  const marks: Shape[] = [];
  const rise = Math.min(3, grid.pitch.y - grid.cell.height - 7);
  for (const [at, row] of rows.entries()) {
    const own = [...cellsOf(row, at, grid), ...markersOf(row, at, grid)];
    if (row.dimmed) shapes.push(...faded(own, 0.33));
    else shapes.push(...(row.down ? own.flatMap(asCrashed) : own));
    for (const { index, last = index, kind } of uncovered(row.marks ?? [])) {
      const cell = cellBox(grid, at, index);
      marks.push(...markShapes(kind, { ...cell, width: cell.width + (last - index) * grid.pitch.x }, rise));
    }
    for (const [column, cell] of (row.cells ?? []).entries()) {
      if (cell?.replaced)
        marks.push(...replacedShapes(cell.replaced, cellBox(grid, at, grid.first + column)));
    }
  }
  return [...shapes, ...marks];
}

/** Of marks that share a cell, only the last is drawn. */
function uncovered(marks: LogMark[]): LogMark[] {
  const meet = (a: LogMark, b: LogMark) => a.index <= (b.last ?? b.index) && b.index <= (a.last ?? a.index);
  return marks.filter((mark, nth) => !marks.slice(nth + 1).some((later) => meet(mark, later)));
}

function cellsOf({ cells, endsAt, marks = [] }: LogRow, row: number, grid: Grid): Shape[] {
  if (cells === null) {
    const box = {
      ...cellBox(grid, row, grid.first),
      width: (grid.columns - 1) * grid.pitch.x + grid.cell.width,
    };
    const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
    const text = box.width < 70 ? '?' : 'unknown';
    return [
      { kind: 'rect', ...box, radius: 4, stroke: 'line-strong', line: 1, dash: [2, 4] },
      { kind: 'text', x, y, text, size: 12, anchor: 'middle', fill: 'ink-3' },
    ];
  }

  if (endsAt && cells.every((cell) => cell === null)) {
    // The first column may be partly scrolled out of view.
    const box = cellBox(grid, row, grid.first);
    const [x, y] = [Math.max(box.x, 4), box.y + box.height / 2];
    return [{ kind: 'text', x, y, text: `ends at index ${endsAt}`, size: 13, fill: 'ink-3' }];
  }

  const shapes: Shape[] = [];
  for (let column = 0; column < grid.columns; column++) {
    const box = cellBox(grid, row, grid.first + column);
    const cell = cells[column];
    const at = grid.first + column;
    const isRinged = marks.some(({ index, last = index }) => index <= at && at <= last);
    if (cell) shapes.push(...cellShapes(cell, box, grid.font, isRinged ? 1.75 : 0));
    else shapes.push({ kind: 'rect', ...grown(box, -0.5), radius: 4, stroke: 'line', line: 1, opacity: 0.6 });
  }
  return shapes;
}

/** Fades a crashed replica's cells. Their text takes the page's color instead, so it stays readable in both themes. */
function asCrashed(shape: Shape): Shape[] {
  if (shape.kind !== 'text') return faded([shape], 0.35);
  return [shape.fill === 'term-ink' ? { ...shape, fill: 'ink' } : shape];
}

const grown = ({ x, y, width, height }: Box, by: number): Box => ({
  x: x - by,
  y: y - by,
  width: width + 2 * by,
  height: height + 2 * by,
});

/** One entry in a box, with a font of this size. With an `inset`, its edge stays clear of a ring. */
export function cellShapes(cell: LogCell, box: Box, size: number, inset = 0): Shape[] {
  const { term, style = 'solid' } = cell;
  if (!cell.style && !cell.text) return tileShapes({ term, state: 'committed' }, grown(box, -inset));

  const y = box.y + box.height / 2;
  if (style === 'compacted') {
    const word = {
      text: box.width < 52 ? 'snap' : 'snapshot',
      size: 11,
      anchor: 'middle',
      fill: 'ink-2',
    } as const;
    return [
      { kind: 'rect', ...box, radius: 4, fill: 'line' },
      { kind: 'text', x: box.x + box.width / 2, y, ...word },
    ];
  }
  const ground = {
    kind: 'rect',
    ...grown(box, -inset),
    radius: 4 - inset / 2,
    fill: termFill(term),
  } as const;
  if (style === 'solid' || style === 'faded') {
    const shapes = [ground, ...labelShapes(cell, box, size, 'term-ink')];
    return style === 'faded' ? faded(shapes, 0.4) : shapes;
  }
  const outline = { kind: 'rect', ...grown(box, -0.75 - inset), radius: 3.5 - inset / 2, line: 1.5 } as const;
  if (style === 'removed') {
    const d = crossMark(box.x + box.width / 2, box.y - 5.5, 2.5);
    return [
      { ...ground, opacity: 0.25 },
      { ...outline, stroke: 'bad', line: 1 },
      { kind: 'path', d, stroke: 'bad', line: 1.5 },
      ...labelShapes(cell, box, size, 'bad'),
    ];
  }
  return [
    { ...ground, opacity: 0.45 },
    { ...outline, stroke: termLine(term), dash: style === 'dashed' ? [4, 3] : [1.5, 3] },
    ...labelShapes(cell, box, size, 'ink'),
  ];
}

function labelShapes(cell: LogCell, box: Box, size: number, fill: Ink): Shape[] {
  const y = box.y + box.height / 2;
  const centered = { kind: 'text', x: box.x + box.width / 2, anchor: 'middle', fill } as const;
  if (cell.text !== undefined && box.height >= TWO_LINES) {
    const command = { size: size - 1.5 };
    // A long text starts on the first line.
    const split = textWidth(cell.text, command) > box.width - 5 ? cell.text.indexOf(' ') + 1 : 0;
    const upper = `t${cell.term} ${cell.text.slice(0, split)}`.trim();
    return [
      {
        ...centered,
        y: y - 0.55 * size,
        text: fitted(upper, { size, bold: true }, box.width - 5),
        size,
        bold: true,
      },
      {
        ...centered,
        y: y + 0.55 * size,
        text: fitted(cell.text.slice(split), command, box.width - 5),
        ...command,
      },
    ];
  }
  const text = shortened(cellLabel(cell), Math.max(4, Math.floor((box.width - 7) / (LETTER * size))));
  return [{ ...centered, y, text, size, mono: true }];
}

/** The term of the removed entry, struck through, above the cell. */
function replacedShapes(term: number, cell: Box): Shape[] {
  const text = `t${term}`;
  const [x, y] = [cell.x + cell.width / 2, cell.y - 6.5];
  const half = 2.8 * text.length + 1;
  return [
    { kind: 'text', x, y, text, size: 10, bold: true, anchor: 'middle', fill: 'bad' },
    { kind: 'path', d: `M${x - half} ${y + 0.5}h${2 * half}`, stroke: 'bad', line: 0.6 },
  ];
}

/**
 * A bar after commitIndex, and a triangle below the cells after lastApplied. What the leader knows is a triangle above
 * nextIndex and a line under matchIndex.
 */
function markersOf(row: LogRow, at: number, grid: Grid): Shape[] {
  const { commitIndex = 0, lastApplied = 0, nextIndex = 0, nextIndexWas, matchIndex = 0 } = row;
  const { y, width, height } = cellBox(grid, at, grid.first);
  const leftOf = (index: number) => cellBox(grid, at, index).x;
  const after = (index: number) => Math.round(leftOf(index + 1) - (grid.pitch.x - width) / 2);
  const shapes: Shape[] = [];
  if (commitIndex >= grid.first) {
    const bar = { x: after(commitIndex) - 1, y: y - 1, width: 2, height: height + 2 };
    shapes.push({ kind: 'rect', ...bar, radius: 0, fill: 'ink' });
  }
  if (lastApplied >= grid.first) {
    shapes.push({
      kind: 'path',
      d: `M${after(lastApplied) - 4} ${y + height + 6.5}h8l-4-5z`,
      fill: 'ink',
    });
  }
  if (matchIndex >= grid.first) {
    const line = { x: leftOf(matchIndex) + 7, y: y + height + 2, width: width - 14, height: 2 };
    shapes.push({ kind: 'rect', ...line, radius: 0, fill: 'accent' });
  }
  if (nextIndex >= grid.first) {
    shapes.push({ kind: 'path', d: `M${leftOf(nextIndex) + 2} ${y - 8}h10l-5 6z`, fill: 'accent' });
  }
  if (nextIndexWas !== undefined) {
    const [from, to] = [leftOf(nextIndexWas) + 2, leftOf(nextIndex) + 16];
    shapes.push(
      { kind: 'path', d: `M${from} ${y - 8}h10l-5 6z`, fill: 'surface', stroke: 'accent', line: 1 },
      { kind: 'path', d: `M${from - 3} ${y - 5.5}H${to}m5-3l-5 3l5 3`, stroke: 'accent', line: 1.5 },
    );
  }
  return shapes;
}

const MARK_INKS: Record<LogMark['kind'], Ink> = {
  ok: 'ok',
  bad: 'bad',
  ask: 'accent',
  new: 'accent',
  accent: 'accent',
  muted: 'ink-3',
};

/** A mark around a box. The center of its badge is `rise` above the box. */
export function markShapes(kind: LogMark['kind'], around: Box, rise = 0): Shape[] {
  const box = grown(around, 0.5);
  const ink = MARK_INKS[kind];
  const line = kind === 'muted' || kind === 'new' ? 1.5 : 2;
  const ring: Shape = { kind: 'rect', ...box, radius: 6, stroke: ink, line };
  if (kind === 'muted' || kind === 'accent') return [ring];
  const [x, y] = [around.x + around.width - 7, around.y - rise];
  const disc: Shape = { kind: 'circle', x, y, radius: 6, fill: ink };
  if (kind === 'ask') {
    return [
      ring,
      disc,
      { kind: 'text', x, y, text: '?', size: 10, bold: true, anchor: 'middle', fill: 'surface' },
    ];
  }
  const d = { ok: checkMark(x, y, 3), bad: crossMark(x, y, 2.3), new: `M${x - 3} ${y}h6m-3-3v6` }[kind];
  return [ring, disc, { kind: 'path', d, stroke: 'surface', line: 1.6 }];
}

function linkShape({ from, to, kind }: LogLink, grid: Grid): Shape {
  const [upper, lower] = from.row < to.row ? [from, to] : [to, from];
  const [a, b] = [cellBox(grid, upper.row, upper.index), cellBox(grid, lower.row, lower.index)];
  if (upper.index !== lower.index) {
    const d = `M${a.x + a.width / 2} ${a.y + a.height + 2}L${b.x + b.width / 2} ${b.y - 2}`;
    return { kind: 'path', d, stroke: MARK_INKS[kind], line: 2 };
  }
  // A band behind the column crosses no text, as a line would.
  const band = { ...a, y: a.y + a.height, height: b.y - a.y - a.height };
  return { kind: 'rect', ...band, radius: 0, fill: MARK_INKS[kind], opacity: 0.08 };
}

/** A row's note, from `x` on and with its middle at `y`. If it is wider than `widest`, it takes two lines. */
export function noteShapes(
  { text, tone = 'plain', counts = [] }: RowNote,
  x: number,
  y: number,
  widest = Infinity,
) {
  const ink = tone === 'plain' ? 'ink-2' : tone;
  const shapes: Shape[] = [];
  let left = x;
  for (const count of counts) {
    const seats = countShapes(count, left, y);
    shapes.push(...seats.shapes);
    left += seats.width + 6;
  }
  const room = widest - (left - x);
  const type = { size: textWidth(text, { size: 12 }) <= room ? 12 : 11 };
  const [upper = '', ...rest] = wrapped(text, type, room);
  const lines = rest.length > 0 ? [upper, rest.join(' ')] : [upper];
  for (const [nth, line] of lines.entries()) {
    shapes.push({
      kind: 'text',
      x: left,
      y: y + 13 * (nth - (lines.length - 1) / 2),
      text: line,
      ...type,
      fill: ink,
    });
  }
  return { shapes, width: left - x + Math.max(...lines.map((line) => textWidth(line, type))) };
}
