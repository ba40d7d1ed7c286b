/** The bars on each replica's line: its role and term over time, and its waits for the disk. */
import { SPAN, STATE, WAIT } from '../engine/protocol/diagram-protocol';
import { hueOf, HUES, type Palette } from '../stage/draw/palette';
import { xOf } from '../panels/history/span';
import { LETTER, type Drawing } from './draw';
import { spanAt, type Viewport } from './lines';
import type { Pen, Style } from './pen';

/** Bar labels, shown where they fit. */
const WORDS: Record<number, string> = {
  [STATE.PRE_CANDIDATE]: 'pre-candidate ',
  [STATE.CANDIDATE]: 'candidate ',
  [STATE.LEADER]: 'leader ',
  [STATE.FOLLOWER]: '',
};

/** Half the thickness of a bar, by state. A replica that is down has no bar. */
const HALF: Record<number, number> = {
  [STATE.FOLLOWER]: 2.5,
  [STATE.PRE_CANDIDATE]: 4.5,
  [STATE.CANDIDATE]: 4.5,
  [STATE.LEADER]: 6,
  [STATE.SEVERAL]: 4.5,
};

/** The visible part of a bar, from `x` to `end`, on the line at `y`. */
interface Bar {
  x: number;
  end: number;
  y: number;
  state: number;
  term: number;
}

export interface Bars {
  bars: readonly Bar[];
  waits: readonly Bar[];
}

export function barsSeen(drawing: Drawing): Bars {
  const { stretch } = drawing;
  const bars: Bar[] = [];
  for (let at = 0; at < stretch.spans.length; at += SPAN.STRIDE) {
    const bar = barSeen(drawing, at, stretch.spans[at + SPAN.FROM]!, stretch.spans[at + SPAN.TO]!);
    if (bar) bars.push(bar);
  }
  return { bars, waits: waitsSeen(drawing) };
}

export function drawBars(pen: Pen, palette: Palette, { bars, waits }: Bars): void {
  for (const bar of bars) drawBar(pen, palette, bar);
  for (const wait of waits) drawWait(pen, palette, wait);
}

/** Draws the bars' labels over the messages: an arrow is still easy to follow under a letter. */
export function drawWords(pen: Pen, { stretch, palette }: Drawing, { bars, waits }: Bars): void {
  // Message counts take the space above followers' bars.
  const isNamed = ({ state }: Bar) => state !== STATE.FOLLOWER || stretch.cells.length === 0;
  for (const bar of bars.filter(isNamed)) {
    const own = waits.filter(({ x, y }) => y === bar.y && bar.x <= x && x < bar.end);
    drawNames(pen, palette, bar, own);
  }
}

/** The parts of bars in which a replica waits for its disk. Role and term cannot change during a wait. */
function waitsSeen(drawing: Drawing): Bar[] {
  const { waits } = drawing.stretch;
  const seen: Bar[] = [];
  for (let at = 0; at < waits.length; at += WAIT.STRIDE) {
    const from = waits[at + WAIT.FROM]!;
    const of = spanAt(drawing, waits[at + WAIT.REPLICA]!, from);
    const part = of < 0 ? null : barSeen(drawing, of, from, waits[at + WAIT.TO]!);
    if (part) seen.push(part);
  }
  return seen;
}

/** The visible part of a span's bar between two times, or null. */
function barSeen({ stretch, span, width, rows }: Viewport, at: number, from: number, to: number): Bar | null {
  const { spans, upTo } = stretch;
  const until = Math.min(to, upTo);
  if (from > span.to || until < span.from) return null;
  return {
    x: Math.max(xOf(span, width, from), -4),
    end: Math.min(xOf(span, width, until), width + 4),
    y: rows.rows[spans[at + SPAN.REPLICA]!]!.y,
    state: spans[at + SPAN.STATE]!,
    term: spans[at + SPAN.TERM]!,
  };
}

function drawBar(pen: Pen, palette: Palette, { x, end, y, state, term }: Bar): void {
  const wide = Math.max(end - x, 1);
  const hue = hueOf(term) % HUES;
  const fill = term > 0 ? palette.terms[hue]! : palette.line;
  const stroke = term > 0 ? palette.termLines[hue]! : palette.lineStrong;
  const half = HALF[state] ?? 0;
  const bar = (style: Style, round = 0) => pen.rect(x, y - half, wide, 2 * half, style, round);
  switch (state) {
    case STATE.DOWN:
      pen.line([x, y, x + wide, y], { stroke: palette.surface, width: 3 });
      pen.line([x, y - 4, x, y + 4], { stroke: palette.bad, width: 1.5 });
      return;
    case STATE.LEADER:
      bar({ fill, stroke, width: 1 }, 2);
      return;
    case STATE.CANDIDATE:
      bar({ fill, stroke, width: 1.25, dash: [3, 2] }, 2);
      return;
    case STATE.PRE_CANDIDATE:
      bar({ fill: palette.surface, stroke, width: 1.25, dash: [3, 2] }, 2);
      return;
    case STATE.SEVERAL:
      bar({ fill: palette.ink3, alpha: 0.45 });
      return;
    default:
      bar({ fill, stroke, width: 0.75 }, 1);
  }
}

/** A waiting replica is pale, as on the stage. */
function drawWait(pen: Pen, palette: Palette, { x, end, y, state }: Bar): void {
  const half = (HALF[state] ?? 0) - 0.5;
  pen.rect(x, y - half, Math.max(end - x, 1), 2 * half, { fill: palette.surface, alpha: 0.65 });
}

const WAITS = 'waiting for disk';

/** Labels a bar, and then the first of its waits that has room for a label. */
function drawNames(pen: Pen, palette: Palette, bar: Bar, waits: readonly Bar[]): void {
  const { end, y, state, term } = bar;
  const left = Math.max(bar.x, 0);
  const { surface } = palette;
  if (state === STATE.DOWN) {
    if (end - left > 34) pen.text('down', left + 4, y - 3, { fill: palette.bad, size: 9, halo: surface });
    return;
  }
  const fits = (text: string, from: number, to: number) => text.length * LETTER + 8 < to - from;
  const write = (text: string, x: number): void => {
    const pale = waits.some((wait) => wait.x <= x && x < wait.end);
    const light = pale || state === STATE.PRE_CANDIDATE;
    const on = light
      ? { fill: palette.ink, halo: surface }
      : { fill: palette.termInk, halo: palette.terms[hueOf(term) % HUES]! };
    if (state === STATE.FOLLOWER) pen.text(text, x, y - 5, { fill: palette.ink2, halo: surface, size: 9 });
    else if (state === STATE.LEADER) pen.text(text, x, y + 3.2, { ...on, size: 9, bold: !pale });
    else pen.text(text, x, y + 3, { ...on, size: 9 });
  };
  const names = term === 0 || state === STATE.SEVERAL ? [] : [`${WORDS[state] ?? ''}t${term}`, `t${term}`];
  const name = names.find((text) => fits(text, left, end));
  if (name !== undefined) write(name, left + 4);
  const behind = name === undefined ? left : left + (name.length + 1) * LETTER + 4;
  const wait = waits.find(({ x, end: to }) => fits(WAITS, Math.max(x, behind), to));
  if (wait) write(WAITS, Math.max(wait.x, behind) + 4);
}
