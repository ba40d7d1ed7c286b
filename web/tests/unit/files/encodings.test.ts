import { expect, test } from 'vitest';
import { decodedAs, ENCODINGS } from '../../../src/files/encodings';

const inEach = (...bytes: number[]) =>
  ENCODINGS.map((encoding) => decodedAs(Uint8Array.from(bytes), encoding));

test('each encoding reads the same bytes in its own way, or refuses them', () => {
  expect(inEach(0xc0, 0xee).slice(0, 5)).toEqual(['Àî', 'Ŕî', 'Ао', 'Àî', '李']);
  expect(inEach(0xa7, 0xf5)[5]).toBe('李');
  expect(inEach(0x97, 0x9b)[6]).toBe('李');
  expect(inEach(0xb1, 0xe8)[7]).toBe('김');
  expect(inEach(0x8a)).toEqual(['Š', 'Š', 'Љ', 'Š', null, null, null, null]);
});
