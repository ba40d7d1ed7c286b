/** The small cards beside replicas and clients: a store, a count against a majority, or a few words. */

import type { Count } from '../../engine/protocol/mechanisms';
import { plural } from '../../ui/format';
import { drawSeatRow } from '../scene/notes';
import { checkMark, crossMark, grouped, type Drawing, type Ink, type Shape } from '../draw/shapes';
import { shortened, textWidth, wrapped } from '../draw/text';

export const PAD = 7;
const LINE = 15;
const WORDS = { size: 11.5 };
const VALUE = { size: 12, bold: true };
const ICON = 16;

export type Tone = 'plain' | 'ok' | 'bad' | 'warn' | 'vote' | 'client' | 'accent';

const INKS: Record<Tone, { text: Ink; edge: Ink; fill: Ink }> = {
  plain: { text: 'ink-2', edge: 'line-strong', fill: 'surface' },
  ok: { text: 'ok', edge: 'ok', fill: 'ok-soft' },
  bad: { text: 'bad', edge: 'bad', fill: 'bad-soft' },
  warn: { text: 'warn', edge: 'warn', fill: 'warn-soft' },
  vote: { text: 'k-vote', edge: 'k-vote', fill: 'surface' },
  client: { text: 'ink', edge: 'k-client', fill: 'surface' },
  accent: { text: 'accent', edge: 'accent', fill: 'surface' },
};

export function framed(width: number, lines: number, tone: Tone, shapes: Shape[], dashed = false): Drawing {
  const size = { width: Math.ceil(width) + 2 * PAD, height: lines * LINE + 7 };
  const { fill, edge } = INKS[tone];
  const dash = dashed ? [3, 2.5] : undefined;
  const box = { x: 0.5, y: 0.5, width: size.width - 1, height: size.height - 1 };
  return {
    ...size,
    shapes: [{ kind: 'rect', ...box, radius: 6, fill, stroke: edge, line: 1, dash }, ...shapes],
  };
}

export const middleOf = (line: number): number => 3.5 + (line + 0.5) * LINE;

export interface StoreLook {
  key: string;
  /** "" if the key is not set. */
  value: string;
  /** How many keys the store has. */
  size?: number | undefined;
  /** A wrong value is struck through. An outdated one is lighter, or has the color of the warning. */
  state?: 'outdated' | 'wrong';
  /** The store is behind, and some store will stay so for a while. */
  warns: boolean;
  /** A second line that says what is wrong: "stale: should be x=2". */
  note?: string;
  /** It is empty or old only because its replica has restarted. Its contents would look like lost data. */
  rebuilds?: boolean;
  /** The most characters of a key or a value. Each may also use those that the other leaves. */
  letters: number;
  /** The replica's name, where the line's place does not tell it. */
  name?: string | undefined;
}

export const STORE_LETTERS = { roomy: 10, belowReplica: 8, tight: 6 };

export const REBUILDING = 'rebuilding from its log';

/** "x=1". */
export function pairText(key: string, value: string, letters = 10): string {
  return `${shortened(key, letters)}${value === '' ? ' ' : '='}${valueText(value, letters)}`;
}

/** A long value ends after its first word, if that fits. */
export function valueText(value: string, letters: number): string {
  if (value === '') return 'not set';

  const space = value.indexOf(' ');
  if (value.length > letters && space > 0 && space < letters) return `${value.slice(0, space)}…`;
  return shortened(value, letters);
}

/** The parts of a store's line, and their colors: a database symbol, "color is blue", and "· 4 keys". */
export function storeParts(look: StoreLook) {
  const { size, state, warns, note, rebuilds, name } = look;

  let ink: Ink = 'ink-2';
  if (state === 'wrong') ink = 'bad';
  else if (state === 'outdated') ink = warns ? 'warn' : 'ink-3';

  const symbolInk: Ink = note ? 'bad' : warns ? 'warn' : ink;
  const text = name ? `${name}: ${storeText(look)}` : storeText(look);
  const sizeText = size === undefined || rebuilds ? undefined : `· ${plural(size, 'key')}`;
  return { symbolInk, ink, text, sizeText };
}

function storeText({ key, value, letters, rebuilds }: StoreLook): string {
  if (rebuilds) return letters > STORE_LETTERS.tight ? REBUILDING : 'rebuilding';

  const roomBeside = (other: string): number => Math.max(letters, 2 * letters - other.length);
  const shownValue = valueText(value, roomBeside(key));
  return `${shortened(key, roomBeside(shownValue))} is ${shownValue}`;
}

/** A store's line in a frame. If the store is behind, the frame is dashed. */
export function drawStore(look: StoreLook): Drawing {
  const { symbolInk, ink, text, sizeText } = storeParts(look);
  const [x, y] = [PAD + ICON, middleOf(0)];
  const cylinder = `M${PAD} ${y - 3.5}a5 2 0 0 0 10 0a5 2 0 0 0-10 0v7a5 2 0 0 0 10 0v-7M${PAD} ${y}a5 2 0 0 0 10 0`;
  const shapes: Shape[] = [
    { kind: 'path', d: cylinder, stroke: symbolInk, line: 1.1 },
    { kind: 'text', x, y, text, ...VALUE, fill: ink },
  ];

  let width = textWidth(text, VALUE);
  if (look.state === 'wrong' && look.value !== '')
    shapes.push({ kind: 'path', d: `M${x} ${y}h${width}`, stroke: 'bad', line: 0.9 });

  if (look.note) {
    const type = { size: 11, bold: true };
    shapes.push({ kind: 'text', x: PAD, y: middleOf(1), text: look.note, ...type, fill: 'bad' });
    return framed(Math.max(ICON + width, textWidth(look.note, type)), 2, 'bad', shapes);
  }

  if (sizeText) {
    shapes.push({ kind: 'text', x: x + width + 4, y, text: sizeText, ...WORDS, fill: 'ink-3' });
    width += 4 + textWidth(sizeText, WORDS);
  }
  return framed(ICON + width, 1, look.warns ? 'warn' : 'plain', shapes, look.warns);
}

export interface NoteLook {
  /** The first line is bold if there are several. */
  lines: string[];
  tone?: Tone;
  icon?: 'check' | 'cross' | 'clock' | undefined;
  /** Drawn as a row of seats before the line with the same number. */
  counts?: Count[];
  /** The index of the counted entry, if the lines name it. */
  entry?: number;
  /** The last of several entries that they name. */
  lastEntry?: number | undefined;
  /** The replicas that have filled the seats. */
  names?: string[];
  /** Longer lines are wrapped. */
  widest?: number;
}

/** A few words in a frame. */
export function drawNote({ lines, tone = 'plain', icon, counts = [], widest = 240 }: NoteLook): Drawing {
  const ink = INKS[tone].text;
  const shapes: Shape[] = [];
  const left = icon ? PAD + 14 : PAD;
  if (icon) shapes.push({ kind: 'path', d: ICONS[icon](PAD + 4.5, middleOf(0)), stroke: ink, line: 1.5 });
  let [row, right] = [0, 0];
  for (const [nth, line] of lines.entries()) {
    const count = counts[nth];
    const seats = count && countShapes(count, left, middleOf(row));
    shapes.push(...(seats?.shapes ?? []));
    let x = seats ? left + seats.width + 5 : left;
    const type = { ...WORDS, bold: nth === 0 && (lines.length > 1 || count !== undefined) };
    // Where the words do not fit beside the seats, they go below.
    if (seats && x + textWidth(line, type) > widest) {
      right = Math.max(right, left + seats.width);
      row++;
      x = left;
    }
    for (const text of wrapped(line, type, widest - x)) {
      shapes.push({ kind: 'text', x, y: middleOf(row++), text, ...type, fill: ink });
      right = Math.max(right, x + textWidth(text, type));
    }
  }
  return framed(right - PAD, row, tone, shapes);
}

export const ICONS = {
  arrow: (x: number, y: number) => `M${x - 4.5} ${y + 4}v-2a3 3 0 0 1 3-3h6m-3-3l3 3l-3 3`,
  check: (x: number, y: number) => checkMark(x, y, 4),
  cross: (x: number, y: number) => crossMark(x, y, 3.25),
  pause: (x: number, y: number) => `M${x - 2} ${y - 4}v8m4 0v-8`,
  clock: (x: number, y: number) => `M${x} ${y - 5}a5 5 0 1 0 .01 0M${x} ${y - 2.5}v2.8h2.2`,
};

/** The seats of a majority, small enough for a line of text whose middle is at `y`. */
export function countShapes(count: Count, x: number, y: number) {
  const { shapes, width, height } = drawSeatRow(count, count.needs > 5 ? 9 : 13, 2);
  return { shapes: [grouped(shapes, { x, y: y - height / 2 })], width };
}
