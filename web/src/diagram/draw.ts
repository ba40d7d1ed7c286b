/** Draws a time range of the run: partitions, bars, arrows or message counts, and the current time. */
import { ARROW, CELLS, SHADE } from '../engine/protocol/diagram-protocol';
import { FAMILIES, isReply, lookOf } from '../stage/scene/message-kinds';
import type { Palette } from '../stage/draw/palette';
import { cutText } from '../panels/history/bands';
import { ticks, xOf } from '../panels/history/span';
import { barsSeen, drawBars, drawWords } from './bars';
import { drawRowLabels, labelsSeen } from './labels';
import { arrowsSeen, cellCount, countsAt, lineOf, type Line, type Viewport } from './lines';
import type { Pen } from './pen';
import { drawSign } from './signs';
import { OUTCOME } from '../engine/protocol/outcomes';
import { wallClock } from '../state/run/run';

export interface Marks {
  /** The row of the hovered replica or client. */
  row: number;
  /** Whether the arrow at this offset is hovered, or carries the hovered item. */
  arrow(at: number): boolean;
  /** The id of the message under the keyboard cursor; −1 for none. */
  cursor: number;
}

export interface Drawing extends Viewport {
  palette: Palette;
  /** The current time. */
  now: number;
  marks: Marks;
}

/** The axis above the rows: one line for partitions, one for times. */
export const AXIS = { height: 32, bands: 9, ticks: 26 };

/** Width of one character in a label. */
export const LETTER = 5.4;

export function drawAxis(pen: Pen, drawing: Drawing): void {
  const { span, width, palette } = drawing;
  let taken = -Infinity;
  for (const { x, end, text, fill } of bandsAcross(drawing)) {
    pen.rect(x, AXIS.bands + 2, Math.max(end - x, 1), 2, { fill });
    if (x >= taken && x + text.length * LETTER < width) {
      pen.text(text, x, AXIS.bands - 1, { fill, size: 9.5 });
      taken = x + (text.length + 2) * LETTER;
    }
  }
  for (const { at, text: passed } of ticks(span, width)) {
    const text = wallClock(at)?.replace('.000', '') ?? passed;
    const half = text.length * 2.9;
    const x = Math.min(Math.max(xOf(span, width, at), half), width - half);
    pen.text(text, x, AXIS.ticks, { fill: palette.ink3, size: 9.5, middle: true });
  }
}

export function drawRows(pen: Pen, drawing: Drawing): void {
  const { stretch, width, rows, palette, span, marks } = drawing;
  const marked = rows.rows[marks.row];
  if (marked) {
    const top = marked.y - rows.pitch / 2;
    pen.rect(0, top, width, rows.pitch, { fill: palette.accentSoft, alpha: 0.7 });
  }
  for (const { x, end, fill } of bandsAcross(drawing)) {
    pen.rect(x, 0, Math.max(end - x, 1), rows.height, { fill, alpha: 0.1 });
  }
  for (const { at } of ticks(span, width)) {
    const x = Math.round(xOf(span, width, at)) + 0.5;
    pen.line([x, 0, x, rows.height], { stroke: palette.line });
  }
  const known = Math.min(xOf(span, width, stretch.upTo), width);
  const begin = Math.max(xOf(span, width, 0), 0);
  for (const { y } of rows.rows) {
    pen.line([begin, y, Math.max(known, begin), y], { stroke: palette.lineStrong, dash: [1, 3] });
  }
  const bars = barsSeen(drawing);
  drawBars(pen, palette, bars);
  if (stretch.cells.length > 0) drawCells(pen, drawing);
  else drawArrows(pen, drawing);
  drawNow(pen, drawing);
  drawWords(pen, drawing, bars);
  drawRowLabels(pen, drawing);
}

interface BandSeen {
  x: number;
  end: number;
  text: string;
}

/** Cuts, and what a playback says of the whole cluster, from left to right. */
function bandsAcross(drawing: Drawing): (BandSeen & { fill: string })[] {
  const { cut, ink2 } = drawing.palette;
  const labels = labelsSeen(drawing).filter(({ row }) => row < 0);
  return [
    ...labels.map((label) => ({ ...label, fill: ink2 })),
    ...bandsSeen(drawing).map((band) => ({ ...band, fill: cut })),
  ].sort((one, other) => one.x - other.x);
}

function bandsSeen({ stretch: { bands, upTo }, rows, span, width }: Viewport): BandSeen[] {
  const seen: BandSeen[] = [];
  const stride = 2 + rows.replicas;
  for (let at = 0; at < bands.length; at += stride) {
    const [from, to] = [bands[at]!, bands[at + 1]!];
    if (from > span.to || to < span.from) continue;
    const x = Math.max(xOf(span, width, from), 0);
    const end = Math.min(xOf(span, width, Math.min(to, upTo)), width);
    seen.push({ x, end, text: cutText(Array.from(bands.subarray(at + 2, at + stride))) ?? '' });
  }
  return seen;
}

/** Requests are bold if each message has this many pixels. Without a graphics card, bold lines are slow to paint. */
const BOLD = 10;

function drawArrows(pen: Pen, drawing: Drawing): void {
  const seen = arrowsSeen(drawing);
  const { width, marks } = drawing;
  // The more arrows there are, the less detail each gets.
  const look = seen.length < width / BOLD ? 'bold' : seen.length < width / 1.5 ? 'heads' : 'lines';
  const marked = seen.filter((at) => isMarked(drawing, at));
  const faint = marked.length > 0 && marked.length < seen.length ? 0.35 : 1;
  for (const at of seen) drawArrow(pen, drawing, at, look, faint);
  if (seen.length < width / SIGNED && faint === 1) drawSigns(pen, drawing, seen);
  for (const at of marked) drawMarked(pen, drawing, at);
  if (marks.cursor >= 0) {
    const at = seen.find((one) => drawing.stretch.arrows[one + ARROW.ID] === marks.cursor);
    if (at !== undefined) drawMarked(pen, drawing, at);
  }
}

const isMarked = ({ marks }: Drawing, at: number): boolean => marks.arrow(at);

function drawArrow(
  pen: Pen,
  drawing: Drawing,
  at: number,
  look: 'bold' | 'heads' | 'lines',
  faint: number,
): void {
  const { palette, stretch } = drawing;
  const kind = stretch.arrows[at + ARROW.KIND]!;
  const note = stretch.arrows[at + ARROW.NOTE]!;
  const colour = palette[lookOf(kind, note).colour];
  const line = lineOf(drawing, at);
  const alpha = faint * (look === 'lines' ? 0.45 : isReply(kind) ? 0.75 : 0.9);
  const width = look === 'bold' && !isReply(kind) ? 1.4 : 1;
  pen.line([line.x1, line.y1, line.x, line.y], { stroke: colour, width, alpha });
  if (line.flying) {
    pen.line([line.x, line.y, line.x2, line.y2], {
      stroke: colour,
      width: 1,
      alpha: alpha * 0.6,
      dash: [2, 3],
    });
  }
  if (look === 'lines' && !line.lost) return;
  if (line.lost) drawCross(pen, palette, stretch.arrows[at + ARROW.OUTCOME]!, line);
  else if (!line.flying) drawHead(pen, line, colour, alpha);
}

/** Min pixels per message for signs to be drawn, and the min distance between signs. */
const SIGNED = 3;
const APART = 13;

/** Draws each message's sign at its midpoint, skipping signs that would overlap an earlier one. */
function drawSigns(pen: Pen, drawing: Drawing, seen: readonly number[]): void {
  const { arrows } = drawing.stretch;
  const taken = new Set<string>();
  const cell = (n: number) => Math.round(n / APART);
  for (const at of seen) {
    const line = lineOf(drawing, at);
    const [x, y] = [(line.x1 + line.x) / 2, (line.y1 + line.y) / 2];
    const place = `${cell(x)} ${cell(y)}`;
    if (taken.has(place)) continue;
    for (const dx of [-1, 0, 1]) for (const dy of [-1, 0, 1]) taken.add(`${cell(x) + dx} ${cell(y) + dy}`);
    drawSign(pen, drawing.palette, arrows[at + ARROW.KIND]!, arrows[at + ARROW.NOTE]!, x, y);
  }
}

function drawMarked(pen: Pen, drawing: Drawing, at: number): void {
  const { palette, stretch } = drawing;
  const line = lineOf(drawing, at);
  const kind = stretch.arrows[at + ARROW.KIND]!;
  const note = stretch.arrows[at + ARROW.NOTE]!;
  const way = [line.x1, line.y1, line.x, line.y];
  pen.line(way, { stroke: palette.accent, width: 6, alpha: 0.3 });
  pen.line(way, { stroke: palette[lookOf(kind, note).colour], width: 2 });
  if (line.lost) drawCross(pen, palette, stretch.arrows[at + ARROW.OUTCOME]!, line);
  else if (!line.flying) drawHead(pen, line, palette[lookOf(kind, note).colour], 1);
  drawSign(pen, palette, kind, note, (line.x1 + line.x) / 2, (line.y1 + line.y) / 2);
}

function drawHead(pen: Pen, { x1, y1, x2, y2 }: Line, fill: string, alpha: number): void {
  const length = Math.hypot(x2 - x1, y2 - y1);
  if (length === 0) return;
  const [ux, uy] = [(x2 - x1) / length, (y2 - y1) / length];
  const [bx, by] = [x2 - 7 * ux, y2 - 7 * uy];
  pen.line([x2, y2, bx - 3 * uy, by + 3 * ux, bx + 3 * uy, by - 3 * ux], { fill, alpha }, true);
}

/** Marks where a message was dropped. The colour gives the reason. */
function drawCross(pen: Pen, palette: Palette, outcome: number, { x, y }: Line): void {
  const stroke = outcome === OUTCOME.CUT ? palette.cut : palette.bad;
  pen.shape('M-3.5 -3.5L3.5 3.5M3.5 -3.5L-3.5 3.5', x, y, { stroke: palette.surface, width: 4 });
  pen.shape('M-3.5 -3.5L3.5 3.5M3.5 -3.5L-3.5 3.5', x, y, { stroke, width: 1.8 });
}

/** Draws a histogram per row: messages sent above the line, incoming messages dropped below it. */
function drawCells(pen: Pen, drawing: Drawing): void {
  const { stretch, rows, span, width, palette } = drawing;
  const { cells } = stretch;
  const count = cellCount(drawing);
  const [first, step] = [cells[CELLS.FROM]!, cells[CELLS.WIDTH]!];
  let [max, maxLost] = [1, 1];
  for (let at = CELLS.COUNTS; at < cells.length; at += SHADE.STRIDE) {
    max = Math.max(max, total(cells, at));
    maxLost = Math.max(maxLost, cells[at + SHADE.LOST]!);
  }
  const [up, down] = [rows.pitch * 0.56 - 6, rows.pitch * 0.36 - 5];
  for (let cell = 0; cell < count; cell++) {
    const x = Math.round(xOf(span, width, first + cell * step));
    const end = Math.round(xOf(span, width, first + (cell + 1) * step));
    if (end < 0 || x > width || end === x) continue;
    for (const [row, { y }] of rows.rows.entries()) {
      const at = countsAt(drawing, cell, row);
      const sum = total(cells, at);
      // A square-root scale keeps small counts visible beside large ones.
      const height = Math.sqrt(sum / max) * up;
      let base = y - 6;
      for (const { colour, kinds } of FAMILIES) {
        const part = kinds.reduce<number>((own, kind) => own + cells[at + kind]!, 0);
        if (part === 0) continue;
        const tall = (part / sum) * height;
        pen.rect(x, base - tall, end - x, tall, { fill: palette[colour] });
        base -= tall;
      }
      const lost = cells[at + SHADE.LOST]!;
      if (lost > 0) {
        const deep = Math.max(Math.sqrt(lost / maxLost) * down, 1.5);
        pen.rect(x, y + 6, end - x, deep, { fill: palette.bad });
      }
    }
  }
}

/** The number of messages that a row sent in a cell. */
function total(cells: Float64Array, at: number): number {
  let sum = 0;
  for (let kind = 0; kind < SHADE.LOST; kind++) sum += cells[at + kind]!;
  return sum;
}

/** Draws the current time, and dims the known future after it. */
function drawNow(pen: Pen, { stretch, now, span, width, rows, palette }: Drawing): void {
  const x = Math.round(xOf(span, width, now)) + 0.5;
  if (x > width + 1) return;
  const end = Math.min(xOf(span, width, stretch.upTo), width);
  if (end - x > 1) {
    const left = Math.max(x, 0);
    pen.rect(left, 0, end - left, rows.height, { fill: palette.surface, alpha: 0.5 });
  }
  if (x >= -1) pen.line([x, 0, x, rows.height], { stroke: palette.accent, width: 1.5 });
}
