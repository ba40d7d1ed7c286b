/** Wraps and colours text for a terminal. In a pipe each paragraph stays one plain line, for grep and diff. */
import { styleText, type InspectColor } from 'node:util';
import { eastAsianWidth } from 'get-east-asian-width';
import { plain } from './output';

const STYLES = {
  bold: ['bold'],
  dim: ['dim'],
  red: ['bold', 'red'],
  yellow: ['yellow'],
  blue: ['bold', 'blue'],
  green: ['green'],
} as const satisfies Record<string, InspectColor[]>;

export type Colour = keyof typeof STYLES;

/** Longer lines are hard to read, and in shorter ones no word would fit beside an indentation. */
const [NARROWEST, WIDEST] = [40, 120];

const TAB_STOP = 4;

let graphemes: Intl.Segmenter | undefined;

/** How many columns a terminal gives to text without tabs or colors: two for a Chinese character or an emoji. */
export function widthOf(text: string): number {
  if (/^[ -~]*$/.test(text)) return text.length;
  graphemes ??= new Intl.Segmenter();
  let width = 0;
  for (const { segment } of graphemes.segment(text)) {
    if (/^[\p{Mark}\p{Default_Ignorable_Code_Point}]+$/u.test(segment)) continue;
    const isEmoji = /^\p{Emoji_Presentation}|^\p{Emoji}\uFE0F/u.test(segment);
    width += isEmoji ? 2 : eastAsianWidth(segment.codePointAt(0)!);
  }
  return width;
}

/** Like `padEnd`, but counts a terminal's columns. */
export const padded = (text: string, width: number): string =>
  text + ' '.repeat(Math.max(0, width - widthOf(text)));

/** Replaces each tab with spaces up to the next tab stop, so that a marker can line up under the text. */
export function withoutTabs(text: string): string {
  const [first = '', ...rest] = text.split('\t');
  let line = first;
  for (const part of rest) line += ' '.repeat(TAB_STOP - (widthOf(line) % TAB_STOP)) + part;
  return line;
}

export class Terminal {
  /** False in a pipe or a file. */
  readonly isInteractive: boolean;
  readonly #width: number;
  readonly #hasColour: boolean;

  constructor(
    { isTTY, columns }: { isTTY?: boolean; columns?: number } = process.stdout,
    { NO_COLOR, TERM }: NodeJS.ProcessEnv = process.env,
  ) {
    this.isInteractive = isTTY === true;
    this.#width = isTTY ? Math.min(WIDEST, Math.max(NARROWEST, columns || 80)) : Infinity;
    this.#hasColour = isTTY === true && !NO_COLOR && TERM !== 'dumb';
  }

  /** The text may be untrusted. */
  paint(colour: Colour | undefined, text: string): string {
    return this.#hasColour && colour && text !== ''
      ? styleText(STYLES[colour], plain(text), { validateStream: false })
      : plain(text);
  }

  /** `lead` begins the first line, and the others are indented by `hang`. A word such as a path is never split. */
  paragraph(text: string, { lead = '', hang = widthOf(lead), colour, leadColour }: Layout = {}): string {
    const lines: string[] = [];
    let column = widthOf(lead);
    for (const word of plain(text).split(' ')) {
      const width = widthOf(word);
      if (lines.length > 0 && this.fits(column + 1 + width)) {
        lines.push(`${lines.pop()!} ${word}`);
        column += 1 + width;
      } else {
        column = (lines.length > 0 ? hang : column) + width;
        lines.push(word);
      }
    }
    const before = (nth: number): string => (nth === 0 ? this.paint(leadColour, lead) : ' '.repeat(hang));
    return lines.map((line, nth) => `${before(nth)}${this.paint(colour, line)}\n`).join('');
  }

  paragraphs(texts: readonly string[], layout?: Layout): string {
    return texts.map((text) => this.paragraph(text, layout)).join('');
  }

  fits(length: number): boolean {
    return length <= this.#width;
  }
}

interface Layout {
  lead?: string;
  hang?: number;
  colour?: Colour | undefined;
  leadColour?: Colour;
}
