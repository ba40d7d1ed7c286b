/** How large the stage's logs are in a given room, and the notes under their rows. */

import { clamp } from '../geometry';
import { countShapes } from './cards';
import { ROW_GAP, TWO_LINES, type RowNote } from './log-rows';
import type { Shape } from './shapes';
import { LETTER, wrapped } from './text';

/** The height of the row of indexes, and the room for marks above each row's cells. */
export const HEAD = 16;
export const ABOVE_CELL = 9;
export const COLUMN_GAP = 6;

const CELL = { least: 19, usual: 36, most: 56 };
const NOTE_LINE = 15;
const TALLEST_ROW = 124;

export interface RowSizes {
  /** The height of a row with its marks and note, and of its cells. */
  row: number;
  cell: number;
  /** How many lines of a note fit under the cells. */
  noteLines: number;
}

/** Spare height goes to the cells up to their usual size, then to notes, and then to the cells again. */
export function rowSizes(width: number, height: number, rows: number): RowSizes {
  const row = clamp(Math.floor((height - HEAD - 2) / rows), CELL.least + ROW_GAP, TALLEST_ROW);
  const free = row - ROW_GAP;
  const noteLines = clamp(Math.floor((free - CELL.usual) / NOTE_LINE), 0, width < 480 ? 3 : 2);
  const spare = Math.max(0, free - CELL.usual - noteLines * NOTE_LINE);
  const cell = Math.min(free, CELL.usual + Math.floor(0.7 * spare), CELL.most);
  return { row, cell, noteLines };
}

interface Contents {
  /** The highest index and term, and the length of the longest command. */
  last: number;
  term: number;
  letters: number;
}

/** Columns shrink to keep the whole log in `width`, as far as their text allows. */
export function columnSizes(width: number, cell: number, contents: Contents, leastFont = 11) {
  const { last, term, letters } = contents;
  const isTwoLines = cell >= TWO_LINES;
  const termLetters = `t${term}`.length;
  const pitchFor = (font: number): number => {
    const text = isTwoLines
      ? Math.max(termLetters * font * LETTER, (Math.min(letters, 13) + 1) * (font - 1.5) * 0.5)
      : (termLetters + 1 + letters) * font * LETTER;
    return Math.ceil(Math.max(32, text, String(last).length * font * LETTER)) + 8 + COLUMN_GAP;
  };
  if (!isTwoLines) return { font: leastFont, pitch: pitchFor(leastFont) };
  // In steps of two entries, so that cells seldom change their width.
  const share = Math.floor(width / Math.max(2, last + (last % 2)));
  const smallest = Math.max(13, leastFont);
  let font = Math.max(smallest, Math.round(5 + cell / 4.4));
  while (font > smallest && pitchFor(font) > share) font--;
  return { font, pitch: Math.max(pitchFor(font), Math.min(share, Math.round(1.5 * cell))) };
}

/** A note under the cells whose bottom left corner is given. Null if it does not fit. */
export function noteBelow(note: RowNote, x: number, y: number, width: number, most: number): Shape[] | null {
  if (most === 0) return null;
  const { text, tone = 'plain', counts = [] } = note;
  const fill = tone === 'plain' ? 'ink-2' : tone;
  const middleOf = (line: number) => y + 6 + (line + 0.5) * NOTE_LINE;
  for (const [size, shownCounts] of [
    [13, counts],
    [12, counts],
    [12, []],
    [11, []],
  ] as const) {
    const shapes: Shape[] = [];
    let left = x;
    for (const count of shownCounts) {
      const seats = countShapes(count, left, middleOf(0));
      shapes.push(...seats.shapes);
      left += seats.width + 4;
    }
    const lines = wrapped(text, { size }, x + width - left);
    if (lines.length > most) continue;
    for (const [nth, line] of lines.entries()) {
      shapes.push({ kind: 'text', x: left, y: middleOf(nth), text: line, size, fill });
    }
    return shapes;
  }
  return null;
}
