/**
 * Reads a number as people type it, for every field and table of grading. `crate/src/exercise/number.rs` does the same
 * for students' answers and explains the characters. `tests/unit/share/typed-number.test.ts` checks that both agree.
 */

const ZEROS = [
  0x660, 0x6f0, 0x7c0, 0x966, 0x9e6, 0xa66, 0xae6, 0xb66, 0xbe6, 0xc66, 0xce6, 0xd66, 0xde6, 0xe50, 0xed0,
  0xf20, 0x1040, 0x1090, 0x17e0, 0x1810,
];

const SIGNS: Record<string, string> = { '。': '.', '\u066b': '.', '\u066c': "'", '’': "'", '−': '-' };

const FULL_WIDTH_OFFSET = '！'.charCodeAt(0) - '!'.charCodeAt(0);

function asciiForm(letter: string): string {
  const code = letter.charCodeAt(0);
  const zero = ZEROS.find((one) => code >= one && code < one + 10);
  if (zero !== undefined) return String(code - zero);

  if (/[！-～]/.test(letter)) return String.fromCharCode(code - FULL_WIDTH_OFFSET);
  if (/\p{White_Space}/u.test(letter)) return ' ';
  if (/[\u061c\u200e\u200f]/.test(letter)) return '';
  return SIGNS[letter] ?? letter;
}

const asciiText = (text: string): string => Array.from(text, asciiForm).join('').trim();

const GROUPED = /^[-+]?[1-9]\d{0,2}([, ']\d{3})+(?=\.|$)/;
const PLAIN = /^[-+]?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?$/i;

/** A comma groups thousands if it can: "1,165" is 1165, but "0,125" and "1,5" have a decimal comma. */
export function numberIn(typed: string): number | null {
  const text = asciiText(typed);
  const plain = GROUPED.test(text)
    ? text.replace(GROUPED, (whole) => whole.replace(/[, ']/g, ''))
    : text.replace(',', '.');

  const number = Number(plain);
  return PLAIN.test(plain) && Number.isFinite(number) ? number : null;
}

/** Countries disagree about "1.165" and "1,165". This says how such a number is read, and is null for any other. */
export function readingOf(typed: string): string | null {
  const match = /^([-+]?[1-9]\d{0,2})([.,])(\d{3})\D*$/.exec(asciiText(typed));
  if (match === null) return null;

  const [, before, separator, after] = match;
  return separator === ','
    ? `This counts as ${before}${after}. For decimals, use a point.`
    : `The point starts the decimals. If you mean ${before}${after}, leave it out.`;
}
