/**
 * A puzzle's logs, as in the paper's figures: the index is above each column, and a tile shows its entry's term.
 * Marks differ in shape as well as in color, so they can be read in black and white.
 */

import { checkMark, crossMark, crownAt, faded, grown } from '../../stage/draw/shapes';
import type { Box, Drawing, Ink, Shape } from '../../stage/draw/shapes';
import { textWidth } from '../../stage/draw/text';
import { tileShapes } from '../../stage/scene/tile';

/** A ring around cells or empty places. All but `accent` and `muted` have a badge: ✓, ✕, ? or +. */
export interface LogMark {
  index: number;
  /** The last index, if the ring is around several cells. */
  last?: number;
  kind: 'ok' | 'bad' | 'ask' | 'new' | 'accent' | 'muted';
}

export interface LogRow {
  name: string;
  /** Null if the log is unknown. */
  cells: { term: number }[] | null;
  down?: boolean;
  leader?: boolean;
  /** Written after the last column. */
  note?: string | undefined;
  marks?: LogMark[];
  commitIndex?: number | undefined;
  nextIndex?: number | undefined;
  matchIndex?: number | undefined;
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
const ROW_GAP = 14;

const CELL = { width: 36, height: 36 };
const NAME_TYPE = { size: 14, bold: true };
const NOTE_TYPE = { size: 12 };

export function cellBox({ first, x, y, cell, pitch }: Grid, row: number, index: number): Box {
  return { x: x + (index - first) * pitch.x, y: y + row * pitch.y, ...cell };
}

/** Whole logs in at least this many columns. `grid` tells `cellBox` where each cell is. */
export function drawLogs(rows: LogRow[], columns: number, indexLabel = 'index'): Drawing & { grid: Grid } {
  const nameWidth = Math.max(20, ...rows.map(({ name }) => textWidth(name, NAME_TYPE)));
  const grid: Grid = {
    first: 1,
    columns: Math.max(columns, ...rows.map((row) => row.cells?.length ?? 0)),
    x: Math.ceil(nameWidth) + 28,
    y: 26,
    cell: CELL,
    pitch: { x: CELL.width + 5, y: CELL.height + ROW_GAP },
    font: 15,
  };
  const shapes: Shape[] = [
    { kind: 'text', x: 2, y: 9, text: indexLabel, size: 11, fill: 'ink-3' },
    ...indexShapes(grid, 9),
    ...rowShapes(rows, grid),
    ...nameShapes(rows, grid, NAME_TYPE.size),
  ];

  let width = cellBox(grid, 0, grid.columns + 1).x + 6;
  const notesAt = width + 6;
  for (const [at, { note }] of rows.entries()) {
    if (!note) continue;

    const y = cellBox(grid, at, 1).y + CELL.height / 2;
    shapes.push({ kind: 'text', x: notesAt, y, text: note, ...NOTE_TYPE, fill: 'ink-2' });
    width = Math.max(width, notesAt + textWidth(note, NOTE_TYPE) + 4);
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

/** The cells of all rows, with their marks. */
export function rowShapes(rows: readonly LogRow[], grid: Grid): Shape[] {
  const shapes: Shape[] = [];
  const marks: Shape[] = [];
  const rise = Math.min(3, grid.pitch.y - grid.cell.height - 7);
  for (const [at, row] of rows.entries()) {
    const own = cellsOf(row, at, grid);
    shapes.push(...(row.down ? own.flatMap(asCrashed) : own));
    for (const { index, last = index, kind } of uncovered(row.marks ?? [])) {
      const cell = cellBox(grid, at, index);
      marks.push(...markShapes(kind, { ...cell, width: cell.width + (last - index) * grid.pitch.x }, rise));
    }
  }
  return [...shapes, ...marks];
}

/** Of marks that share a cell, only the last is drawn. */
function uncovered(marks: LogMark[]): LogMark[] {
  const meet = (a: LogMark, b: LogMark) => a.index <= (b.last ?? b.index) && b.index <= (a.last ?? a.index);
  return marks.filter((mark, nth) => !marks.slice(nth + 1).some((later) => meet(mark, later)));
}

function cellsOf({ cells, marks = [] }: LogRow, row: number, grid: Grid): Shape[] {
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

  const shapes: Shape[] = [];
  for (let column = 0; column < grid.columns; column++) {
    const box = cellBox(grid, row, grid.first + column);
    const cell = cells[column];
    const at = grid.first + column;
    const isRinged = marks.some(({ index, last = index }) => index <= at && at <= last);
    if (cell) shapes.push(...tileShapes({ ...cell, state: 'committed' }, grown(box, isRinged ? -1.75 : 0)));
    else shapes.push({ kind: 'rect', ...grown(box, -0.5), radius: 4, stroke: 'line', line: 1, opacity: 0.6 });
  }
  return shapes;
}

/** Fades a crashed replica's cells. Their text takes the page's color instead, so it stays readable in both themes. */
function asCrashed(shape: Shape): Shape[] {
  if (shape.kind !== 'text') return faded([shape], 0.35);
  return [shape.fill === 'term-ink' ? { ...shape, fill: 'ink' } : shape];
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
