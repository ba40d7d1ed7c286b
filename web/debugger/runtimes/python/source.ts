/** Decodes Python source that names its encoding in a coding line (PEP 263). */
import { decoded, NoText, UnknownEncoding } from '../../../src/files/decoded';

/** On the first line, or on the second if the first has no code. */
const CODING_LINE = /^((?:[ \t\f]*(?:#.*)?(?:\r\n?|\n))??[ \t\f]*#.*?coding[:=][ \t]*)([-\w.]+)/;

/**
 * The text of a source file. Programs are kept, shared and saved as UTF-8, so the coding line of a file in another
 * encoding is changed to say so. A file that is valid UTF-8 stays as it is: Python then sees the same bytes.
 */
export function decodedSource(bytes: Uint8Array<ArrayBuffer>): string {
  try {
    return decoded(bytes);
  } catch (failure) {
    if (!(failure instanceof UnknownEncoding)) throw failure;

    const name = CODING_LINE.exec(latin1(bytes.subarray(0, 1000)))?.[2];
    if (name === undefined || /^(utf|u8|(us.)?ascii)/i.test(name)) throw failure;
    return decodedAs(name, bytes).replace(CODING_LINE, '$1utf-8');
  }
}

const latin1 = (bytes: Uint8Array): string => Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');

/** Python's names for which the web has another. */
const LABELS = new Map([
  ['latin9', 'iso-8859-15'],
  ['cp932', 'shift_jis'],
  ['cp936', 'gbk'],
  ['cp949', 'euc-kr'],
  ['cp950', 'big5'],
  ['mac-roman', 'macintosh'],
  ['macroman', 'macintosh'],
]);

function decodedAs(name: string, bytes: Uint8Array<ArrayBuffer>): string {
  const label = name
    .toLowerCase()
    .replaceAll('_', '-')
    .replace(/^(iso-)?latin-/, 'latin');
  // To the web, Latin-1 means Windows-1252.
  if (/^(latin1?|l1|iso-?8859-1)(-|$)/.test(label)) return latin1(bytes);

  try {
    return decoded(bytes, { label: LABELS.get(label) ?? label });
  } catch {
    throw new NoText(`it is not valid ${name}, the encoding that it declares. Save it again as UTF-8`);
  }
}
