/** Draws the stage's signs of messages, a little smaller. */
import { KIND } from '../engine/protocol/protocol';
import { lookOf, type Sign } from '../stage/scene/message-kinds';
import type { Palette } from '../stage/draw/palette';
import { layersOf } from '../stage/messages/signs';
import type { Pen, Style } from './pen';

/** Every heartbeat has a reply, so a dot of the stage's size would drown the other signs. */
export const scaleOf = (sign: Sign): number => (sign === 'dot' ? 0.42 : 0.72);

/** A line has no room for a stack, so entries stand in a row. More than these are a tray with their number. */
const MAX_SQUARES = 3;
export const SQUARE = { d: 'M-4 -4H4V4H-4Z', pitch: 7 };
const TRAY = 'M-9 -6H9V6H-9Z';

/** Draws a message's sign centered on (x, y). */
export function drawSign(pen: Pen, palette: Palette, kind: number, note: number, x: number, y: number): void {
  const look = lookOf(kind, note);
  if (look.sign === 'tiles') {
    drawEntries(pen, palette, Math.max(note, 1), x, y);
    return;
  }

  for (const { d, fill, stroke, width = 0, dash } of layersOf(look)) {
    const style: Style = { width, scale: scaleOf(look.sign) };
    if (fill) style.fill = palette.inks[fill]!;
    if (stroke) style.stroke = palette.inks[stroke]!;
    if (dash) style.dash = dash;
    pen.shape(d, x, y, style);
  }
}

function drawEntries(pen: Pen, palette: Palette, count: number, x: number, y: number): void {
  const style = { fill: palette[lookOf(KIND.APPEND).colour], stroke: palette.surface, width: 1 };
  if (count > MAX_SQUARES) {
    pen.shape(TRAY, x, y, style);
    const text = count > 999 ? '1k+' : String(count);
    pen.text(text, x, y + 3.2, { fill: palette.surface, size: 9, bold: true, middle: true });
    return;
  }

  for (let nth = 0; nth < count; nth++)
    pen.shape(SQUARE.d, x + (nth - (count - 1) / 2) * SQUARE.pitch, y, style);
}
