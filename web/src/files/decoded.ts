/** Decodes the files that people save, for the page and the command line alike. */
import { getBOMEncoding, TextDecoder } from '@exodus/bytes/encoding-browser.js';

/** Why a file cannot be read as text, and what to do about it. */
export class NoText extends Error {}

/** The file is text, but not in the encoding that was tried. */
export class UnknownEncoding extends NoText {}

interface Decoding {
  /** The encoding of a file without a byte order mark. */
  label?: string;
  /** Set if the file goes on after these bytes, so that the last character may be incomplete. */
  isCut?: boolean;
}

/**
 * Throws a `NoText` for wrong bytes. The encoding is never guessed, because a student's name decoded wrongly is
 * somebody else's.
 */
export function decoded(bytes: Uint8Array, { label = 'UTF-8', isCut = false }: Decoding = {}): string {
  const marked = getBOMEncoding(bytes);

  let text: string;
  try {
    text = new TextDecoder(marked ?? label, { fatal: true }).decode(bytes, { stream: isCut });
  } catch {
    // A mark leaves no choice of encoding.
    if (marked) throw new NoText(`this is not in ${marked.toUpperCase()}. ${SAVE_AGAIN}`);
    if (bytes.includes(0)) throw new NoText(NOT_TEXT);
    throw new UnknownEncoding(`this is not in ${label}. ${SAVE_AGAIN}`);
  }

  if (isUnmarkedUtf16(text)) throw new NoText(NOT_TEXT);
  return text;
}

const SAVE_AGAIN = 'Save it again as UTF-8';

export const NOT_TEXT = `this is not a text file, or it is UTF-16 without a byte order mark. ${SAVE_AGAIN}`;

/**
 * English, Russian, Arabic or Thai in UTF-16 is also valid UTF-8, so the decoder does not refuse it. Every second
 * character is then the same control character.
 */
// oxlint-disable-next-line no-control-regex -- They are the high bytes of those scripts.
export const isUnmarkedUtf16 = (text: string): boolean => /[^\0]([\0\x04\x06\x0e])([^\0]\1){2}/.test(text);

/** For a file that begins with these bytes, and may have wrong ones. They become U+FFFD. */
export const tolerantDecoder = (start: Uint8Array) => new TextDecoder(getBOMEncoding(start) ?? 'UTF-8');

/** Reads a file that a person chose or dropped, if it has at most `max` bytes. */
export async function textOf(file: Blob, max: number): Promise<string> {
  if (file.size > max) throw new NoText(tooLarge(max));
  const bytes = await file.arrayBuffer().catch(() => {
    throw new NoText('it cannot be read');
  });
  return decoded(new Uint8Array(bytes));
}

/** By name, since documents of Word and Excel are zip files too. `zip.ts` reads them. */
export const isZipName = (name: string): boolean => /\.zip$/i.test(name);

/** The message for a file that is larger. */
export function tooLarge(max: number): string {
  const size = max < 1_000_000 ? `${max / 1000} kB` : `${max / 1_000_000} MB`;
  return `is larger than the ${size} limit`;
}
