/** Decodes the files that people save, for the page and the command line alike. */

/** Why a file cannot be read as text, and what to do about it. */
export class NoText extends Error {}

/** The file is text, but neither UTF-8 nor UTF-16. */
export class UnknownEncoding extends NoText {}

/**
 * Decodes a file as UTF-8, or as UTF-16, which Windows PowerShell writes. Any other encoding throws a `NoText` that
 * shows the first wrong word. The encoding is never guessed: nothing in the file names it, and a student's name decoded
 * wrongly is somebody else's. Set `isCut` if the file goes on after these bytes, so that the last character may be
 * incomplete.
 */
export function decoded(bytes: Uint8Array<ArrayBuffer>, isCut = false): string {
  const encoding = encodingOf(bytes);
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes, { stream: isCut });
  } catch {
    if (encoding !== 'utf-8') throw new NoText('this looks like UTF-16, but is not valid: save it as UTF-8');
    if (bytes.includes(0)) throw new NoText('this is not a text file');
    throw new UnknownEncoding(wrongIn(bytes));
  }
}

/** Reads a file that a person chose or dropped, if it has at most `most` bytes. */
export async function textOf(file: Blob, most: number): Promise<string> {
  if (file.size > most) throw new NoText(tooLarge(most));
  const bytes = await file.arrayBuffer().catch(() => {
    throw new NoText('it cannot be read');
  });
  return decoded(new Uint8Array(bytes));
}

/** By name, since documents of Word and Excel are zip files too. `zip.ts` reads them. */
export const isZipName = (name: string): boolean => /\.zip$/i.test(name);

/** The message for a file that is larger. */
export function tooLarge(most: number): string {
  const size = most < 1_000_000 ? `${most / 1000} kB` : `${most / 1_000_000} MB`;
  return `is larger than the ${size} limit`;
}

/**
 * Detected by the byte order mark, or by a zero next to the first character: all files that we read
 * begin with an ASCII character.
 */
export function encodingOf([first = 1, second = 1]: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le';
  return (first === 0xfe && second === 0xff) || (first === 0 && second !== 0) ? 'utf-16be' : 'utf-8';
}

/** How many characters of a word the message shows, to each side of the broken one. */
const SHOWN = 20;

/** Names the first word that is not UTF-8, as it reads in Windows-1252, the older Windows encoding. */
function wrongIn(bytes: Uint8Array<ArrayBuffer>): string {
  const at = firstBroken(bytes);
  const letters = (from: number, to: number): string => windows1252(bytes.subarray(Math.max(0, from), to));
  const [before] = /[^\s"]*$/.exec(letters(at - SHOWN, at))!;
  const [behind] = /^[^\s"]*/.exec(letters(at, at + SHOWN))!;
  let line = 1;
  for (let end = bytes.indexOf(0x0a); end >= 0 && end < at; end = bytes.indexOf(0x0a, end + 1)) line += 1;
  return `this is not in UTF-8. In Windows-1252, line ${line} would have “${before}${behind}”. Save it again as UTF-8`;
}

/** The index of the first byte that is not UTF-8. */
function firstBroken(bytes: Uint8Array<ArrayBuffer>): number {
  const text = new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes);
  let [at, read] = [0, 0];
  for (let broken = text.indexOf('\ufffd'); broken >= 0; broken = text.indexOf('\ufffd', read)) {
    at += new TextEncoder().encode(text.slice(read, broken)).length;
    // The file itself may also contain U+FFFD, correctly encoded.
    if (bytes[at] !== 0xef || bytes[at + 1] !== 0xbf || bytes[at + 2] !== 0xbd) break;
    [at, read] = [at + 3, broken + 1];
  }
  return at;
}

/**
 * The characters 0x80 to 0x9f of Windows-1252; the others are those of Unicode. Node
 * decodes these as control characters.
 */
const LETTERS = '€?‚ƒ„…†‡ˆ‰Š‹Œ?Ž??‘’“”•–—˜™š›œ?žŸ';

export const windows1252 = (bytes: Uint8Array): string => Array.from(bytes, letterOf).join('');

const letterOf = (byte: number): string => LETTERS[byte - 0x80] ?? String.fromCharCode(byte);
