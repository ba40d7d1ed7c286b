import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { saltOf } from '../../../cli/teach/salt';

const folder = mkdtempSync(join(tmpdir(), 'salt-'));
afterAll(() => rmSync(folder, { recursive: true }));

const inFile = (text: string | Uint8Array) => {
  const file = join(folder, 'week-5.salt.txt');
  writeFileSync(file, text);
  return saltOf({ 'salt-file': file });
};

test('a salt is read as the page saves it, and as editors and shells do', async () => {
  expect(await saltOf({})).toBe('');
  expect(await saltOf({ salt: ' between us ' })).toBe('between us');
  for (const text of [
    'between us\n',
    '\ufeffbetween us\r\n',
    Buffer.from('\ufeffbetween us\r\n', 'utf16le'),
  ]) {
    expect(await inFile(text)).toBe('between us');
  }
});

test('an empty one is refused: it would count as none', async () => {
  for (const text of ['', '\n', '\ufeff \r\n'])
    await expect(inFile(text)).rejects.toThrow(/salt\.txt is empty/);
  await expect(saltOf({ salt: '' })).rejects.toThrow(/^--salt is empty: omit the option/);
});

test('an invalid salt is refused with the cause', async () => {
  await expect(inFile('between us\nautumn')).rejects.toThrow('has several lines');
  await expect(inFile(Buffer.from('zwischen uns f\xfcnf', 'latin1'))).rejects.toThrow('not in UTF-8');
  await expect(inFile('x'.repeat(20_000))).rejects.toThrow('larger than the 10 kB limit');
});
