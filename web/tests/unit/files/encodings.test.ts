import { expect, test } from 'vitest';
import { readingsOf } from '../../../src/files/encodings';

function samplesOf(hex: string): Record<string, string | null> {
  const bytes = new Uint8Array(Buffer.concat([Buffer.from('Name,ID\nAnn,1\n'), Buffer.from(hex, 'hex')]));
  return Object.fromEntries(readingsOf(bytes).map(({ encoding, sample }) => [encoding.name, sample]));
}

test.each([
  ['Windows-1252', '4a6fe36f', 'João'],
  ['Windows-1250', 'a3756b61737a', 'Łukasz'],
  ['Windows-1251', 'c8e2e0ed', 'Иван'],
  ['Windows-1254', 'de6168696e', 'Şahin'],
  ['GBK', 'cdf5d7d3baad', '王子涵'],
  ['Big5', 'b35ca55c', '許功'],
  ['Shift JIS', '8e529363', '山田'],
  ['EUC-KR', 'b1e8b9cec1d8', '김민준'],
])('%s shows its word', (name, hex, word) => {
  expect(samplesOf(hex)[name]).toBe(word);
});

test('a second word is shown where the first reads the same in several encodings', () => {
  expect(samplesOf(Buffer.from('Müller\nMöller\nÞahin\n', 'latin1').toString('hex'))).toMatchObject({
    'Windows-1250': 'Müller, Ţahin',
    'Windows-1252': 'Müller, Þahin',
    'Windows-1254': 'Müller, Şahin',
  });
});

test('an encoding that does not allow the bytes has no sample', () => {
  expect(samplesOf('4a6f73e90a')).toMatchObject({ 'Windows-1252': 'José', GBK: null, 'Shift JIS': null });
});
