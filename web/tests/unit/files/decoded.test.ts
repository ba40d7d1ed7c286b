import { describe, expect, test } from 'vitest';
import { decoded, textOf, tooLarge } from '../../../src/files/decoded';
import { randomBelow, seeds } from '../random';

const TEXT = '{ "title": "Zoë’s cluster" }';
const units = Array.from({ length: TEXT.length }, (_, nth) => TEXT.charCodeAt(nth));
const utf16 = (bigEndian: boolean, text = [0xfeff, ...units]) => {
  const view = new DataView(new ArrayBuffer(2 * text.length));
  text.forEach((unit, nth) => view.setUint16(2 * nth, unit, !bigEndian));
  return new Uint8Array(view.buffer);
};
const bytesOf = (text: string) => new TextEncoder().encode(text);

/** Encodes a text with one byte per letter, as old programs do. */
const old = (text: string) => Uint8Array.from(Buffer.from(text.replaceAll('’', '\x92'), 'latin1'));

describe('a file', () => {
  test.each([
    ['UTF-8', bytesOf(TEXT)],
    ['UTF-8 with a mark', bytesOf(`\uFEFF${TEXT}`)],
    ['UTF-16, as Windows PowerShell writes it', utf16(false)],
    ['UTF-16 the other way round', utf16(true)],
  ])('is read in %s', (_, bytes) => expect(decoded(bytes)).toBe(TEXT));

  test.each([TEXT, 'Name\nAnn', '名前,ID\n', 'Иван Петров\r\n', 'سارة\n'])(
    'in UTF-16 without a mark is refused: %j',
    (text) => {
      const bytes = Buffer.from(text, 'utf16le');
      expect(() => decoded(bytes)).toThrow('UTF-16 without a byte order mark');
      expect(() => decoded(bytes.swap16())).toThrow('UTF-16 without a byte order mark');
    },
  );

  test('is read in a chosen encoding, unless it has a mark', () => {
    expect(decoded(old(TEXT), { label: 'Windows-1252' })).toBe(TEXT);
    expect(decoded(utf16(true), { label: 'Windows-1252' })).toBe(TEXT);
  });

  test('in UTF-8 may have zeros', () => expect(decoded(bytesOf('a\0\n\0\0\0'))).toBe('a\0\n\0\0\0'));

  test('in an old Windows encoding is refused with advice, never misread', async () => {
    const why = 'this is not in UTF-8. Save it again as UTF-8';
    // Valid UTF-8 may come before it, including U+FFFD.
    for (const before of ['{\n\n', '{"a":"é\ufffd\ufffd",\n\n', '\ufeff{\r\n\r\n']) {
      const bytes = new Uint8Array([...bytesOf(before), ...old(TEXT)]);
      expect(() => decoded(bytes)).toThrow(why);
      await expect(textOf(new Blob([bytes]), 1000)).rejects.toThrow(why);
    }
  });

  test('that is binary or broken is reported as such', () => {
    expect(() => decoded(Uint8Array.of(0x50, 0x4b, 3, 4, 0, 0xff))).toThrow('this is not a text file');
    expect(() => decoded(Uint8Array.of(0xff, 0xfe, 0x00))).toThrow('UTF-16');
  });

  test('that is empty is an empty text', () => expect(decoded(new Uint8Array())).toBe(''));

  test('that is too large is not even read', async () => {
    const file = { size: 1001, arrayBuffer: () => Promise.reject(new Error('read')) } as unknown as Blob;
    await expect(textOf(file, 1000)).rejects.toThrow('is larger than the 1 kB limit');
    expect(tooLarge(4_000_000)).toContain('4 MB');
  });

  test('that is cut within a character is read up to there', () => {
    const bytes = bytesOf('{"tag":"José');
    expect(decoded(bytes.slice(0, -1), { isCut: true })).toBe('{"tag":"Jos');
    expect(() => decoded(bytes.slice(0, -1))).toThrow('UTF-8');
  });

  test.each(seeds(200))('of random bytes is decoded correctly or refused (seed %i)', (seed) => {
    const below = randomBelow(seed);
    const letters = ['a', '"', '\n', 'é', '\ufffd', '語', '😀'];
    const text = `{${Array.from({ length: below(30) }, () => letters[below(letters.length)]!).join('')}`;
    const bytes = bytesOf(text);
    expect(decoded(bytes)).toBe(text);
    // Cut after an ASCII byte, which always ends a character.
    const before = bytes.subarray(0, bytes.findLastIndex((byte) => byte < 0x80) + 1);
    const broken = new Uint8Array([...before, 0xe9, 0x2e, ...bytes.subarray(before.length)]);
    expect(() => decoded(broken)).toThrow('not in UTF-8');
  });
});
