/** Positions and hit tests for the diagram. Pure, so the page, SVG export and tests share it. */
import { ARROW, CELLS, SHADE, SPAN, WAIT, type Stretch } from '../engine/protocol/diagram-protocol';
import { OUTCOME } from '../engine/protocol/outcomes';
import { timeAt, xOf, type Span } from '../panels/history/span';
import { slotOf } from '../stage/layout/lane-position';
import { rowAt, rowOf, type Rows } from './rows';

/** The visible part of a stretch. */
export interface Viewport {
  stretch: Stretch;
  span: Span;
  /** In pixels. */
  width: number;
  rows: Rows;
}

/** A message's path: from (x1, y1) towards (x2, y2). It has got as far as (x, y). */
export interface Line {
  x1: number;
  y1: number;
  x2: number;
  y2: number;
  x: number;
  y: number;
  lost: boolean;
  /** Still in flight. */
  flying: boolean;
}

/** Arrows start and end this far from a row's line, to clear the role bars. */
const OFF = 7;
/** A lost message ends this fraction of a row before its receiver. */
const BEFORE = 0.5;

/** The line of the arrow whose record begins at `at`. */
export function lineOf({ stretch: { arrows, upTo }, span, width, rows }: Viewport, at: number): Line {
  const [from, to] = [rowOf(rows, arrows[at + ARROW.FROM]!), rowOf(rows, arrows[at + ARROW.TO]!)];
  const down = Math.sign(to - from);
  const y1 = rows.rows[from]!.y + down * OFF;
  const y2 = rows.rows[to]!.y - down * OFF;
  const [sent, ends, arrives] = [
    arrows[at + ARROW.SENT]!,
    arrows[at + ARROW.ENDS]!,
    arrows[at + ARROW.ARRIVES]!,
  ];
  const outcome = arrows[at + ARROW.OUTCOME]!;
  const [x1, x2] = [xOf(span, width, sent), xOf(span, width, arrives)];
  const flying = outcome < 0;
  const lost = outcome > OUTCOME.DELIVERED;
  const until = flying ? Math.min(Math.max(upTo, sent), arrives) : ends;
  const gone = arrives > sent ? Math.min(Math.max((until - sent) / (arrives - sent), 0), 1) : 1;
  const x = x1 + gone * (x2 - x1);
  // Always near the receiver: on another row, the cross would seem to belong to that replica.
  const y = lost ? rows.rows[to]!.y - down * BEFORE * rows.pitch : y1 + gone * (y2 - y1);
  return { x1, y1, x2, y2, x, y, lost, flying };
}

/** The record offsets of the visible arrows. */
export function arrowsSeen({ stretch: { arrows }, span }: Viewport): number[] {
  const seen: number[] = [];
  for (let at = 0; at < arrows.length; at += ARROW.STRIDE) {
    if (arrows[at + ARROW.SENT]! <= span.to && arrows[at + ARROW.ARRIVES]! >= span.from) seen.push(at);
  }
  return seen;
}

/** Max pointer distance that still hits an arrow. */
const NEAR = 6;

/** The offset of the arrow nearest to a point; −1 if none is close. */
export function arrowAt(viewport: Viewport, x: number, y: number, near = NEAR): number {
  let [best, min] = [-1, near];
  for (const at of arrowsSeen(viewport)) {
    const line = lineOf(viewport, at);
    if (Math.max(line.x1, line.x) < x - near || Math.min(line.x1, line.x) > x + near) continue;
    const away = distance(line, x, y);
    if (away < min) [best, min] = [at, away];
  }
  return best;
}

function distance({ x1, y1, x: x2, y: y2 }: Line, x: number, y: number): number {
  const [dx, dy] = [x2 - x1, y2 - y1];
  const square = dx * dx + dy * dy;
  const share = square === 0 ? 0 : ((x - x1) * dx + (y - y1) * dy) / square;
  const on = Math.min(Math.max(share, 0), 1);
  return Math.hypot(x - x1 - on * dx, y - y1 - on * dy);
}

/** Whether a point is nearer to the head of a line than to its tail. */
export function nearHead({ x1, y1, x, y }: Line, px: number, py: number): boolean {
  return Math.hypot(px - x, py - y) < Math.hypot(px - x1, py - y1);
}

/** The offset of a replica's span at a time; −1 for none. */
export function spanAt({ stretch: { spans } }: Viewport, replica: number, time: number): number {
  for (let at = 0; at < spans.length; at += SPAN.STRIDE) {
    const own = spans[at + SPAN.REPLICA] === replica;
    if (own && spans[at + SPAN.FROM]! <= time && time < spans[at + SPAN.TO]!) return at;
  }
  return -1;
}

/** The offset of a replica's disk wait at a time; −1 for none. */
export function waitAt({ stretch: { waits } }: Viewport, replica: number, time: number): number {
  for (let at = 0; at < waits.length; at += WAIT.STRIDE) {
    const own = waits[at + WAIT.REPLICA] === replica;
    if (own && waits[at + WAIT.FROM]! <= time && time < waits[at + WAIT.TO]!) return at;
  }
  return -1;
}

export const cellCount = ({ stretch: { cells }, rows }: Viewport): number =>
  Math.max(cells.length - CELLS.COUNTS, 0) / (SHADE.STRIDE * Math.max(rows.replicas + rows.clients, 1));

/** The offset of a row's counts in a cell. A cell also has counts for the clients without a row. */
export function countsAt({ rows: { rows, replicas, clients } }: Viewport, cell: number, row: number): number {
  const slot = slotOf(rows[row]!.address, replicas);
  return CELLS.COUNTS + (cell * (replicas + clients) + slot) * SHADE.STRIDE;
}

export interface CellAt {
  row: number;
  from: number;
  to: number;
  /** Messages sent, indexed by `KIND`, then the number dropped. */
  counts: Float64Array;
}

/** The histogram cell at a point. */
export function cellAt(viewport: Viewport, x: number, y: number): CellAt | null {
  const { cells } = viewport.stretch;
  const row = rowAt(viewport.rows, y);
  if (cells.length === 0 || row < 0) return null;
  const [first, width] = [cells[CELLS.FROM]!, cells[CELLS.WIDTH]!];
  const cell = Math.floor((timeAt(viewport.span, viewport.width, x) - first) / width);
  if (cell < 0 || cell >= cellCount(viewport)) return null;
  const at = countsAt(viewport, cell, row);
  const from = first + cell * width;
  return { row, from, to: from + width, counts: cells.subarray(at, at + SHADE.STRIDE) };
}
