import { strFromU8, unzipSync } from 'fflate';
import { expect, test } from 'vitest';
import { NoText } from '../../../src/files/decoded';
import { firstSheetOf } from '../../../src/files/workbook';
import { workbookOf } from '../../workbooks';
import { stating, zipOf } from '../../zips';
import { randomBelow, seeds } from '../random';

const read = (workbook: Buffer) => firstSheetOf(new Uint8Array(workbook));

test('the first sheet with rows is read, and each row gets the same length', async () => {
  const sheets = { Empty: [], Blank: [[' ']], 'A & B': [['Title'], [], ['Name', 'ID']], Other: [['x']] };
  expect(await read(workbookOf(sheets))).toEqual({
    name: 'A & B',
    rows: [
      ['Title', ''],
      ['', ''],
      ['Name', 'ID'],
    ],
  });
});

test.each([
  ['007', '007'],
  [{ stored: '12345678901234567891' }, '12345678901234567891'],
  [{ stored: '2024211001.0' }, '2024211001'],
  [{ stored: '2.024211001E9' }, '2024211001'],
  [{ stored: '1.10101200001011E+17' }, '110101200001011000'],
  [{ stored: '85.099999999999994' }, '85.1'],
  [{ stored: '46266', style: 1 as const }, '2026-09-01'],
  [{ stored: '46266.5', style: 1 as const }, '2026-09-01 12:00:00'],
  [{ stored: '0.25', style: 1 as const }, '06:00:00'],
])('%j reads as %s', async (cell, text) => {
  expect((await read(workbookOf({ Class: [[cell]] }))).rows).toEqual([[text]]);
});

test('a hidden sheet and a chart are passed over', async () => {
  const parts = unzipSync(workbookOf({ Choices: [['yes']], Chart: [], Class: [['Ann']] }));
  const edited = (path: string, from: string, to: string) => ({
    [path]: strFromU8(parts[path]!).replace(from, to),
  });
  const workbook = zipOf({
    ...parts,
    ...edited('xl/workbook.xml', 'name="Choices"', 'name="Choices" state="hidden"'),
    ...edited(
      'xl/_rels/workbook.xml.rels',
      'worksheet" Target="worksheets/sheet1',
      'chartsheet" Target="chartsheets/sheet1',
    ),
  });
  expect((await read(workbook)).name).toBe('Class');
});

test('a cell that has only a format may be anywhere', async () => {
  const sheet = '<row r="1"><c r="A1"><v>1</v></c></row><row r="9999"><c r="XFD9999" s="1"/></row>';
  expect((await read(workbookOf({ Class: sheet }))).rows).toEqual([['1']]);
});

test.each([
  ['20 MB limit', stating(30_000_000, workbookOf({ Class: [['Ann']] }))],
  ['declared size', stating(10, workbookOf({ Class: [['Ann']] }))],
  ['2,000,000 cells', workbookOf({ Class: '<row r="99999"><c r="XFD99999"><v>1</v></c></row>' })],
  ['2,000,000 cells', workbookOf({ Class: '<row r="99999999999"/>' })],
  ['damaged', workbookOf({ Class: '<row r="1e11"/>' })],
  ['are empty', workbookOf({ Class: [] })],
  ['not an .xlsx workbook', zipOf({ 'content.xml': '<a/>' })],
  ['damaged', workbookOf({ Class: [['Ann']] }).subarray(0, 200)],
])('a refusal says “%s”', async (words, workbook) => {
  await expect(read(workbook)).rejects.toThrow(words);
});

test.each(seeds(3))('a damaged part gives rows or a message (seed %i)', async (seed) => {
  const below = randomBelow(seed);
  const workbook = workbookOf({
    Class: [
      ['Name', 'Born'],
      ['Ann', { stored: '36266', style: 1 }],
    ],
  });

  for (let round = 0; round < 50; round++) {
    const parts = unzipSync(workbook);
    const part = Object.values(parts)[below(4)]!;
    part[below(part.length)] = '<>"/ 9Z&e'.charCodeAt(below(9));

    const result: unknown = await read(zipOf(parts)).catch((failure: unknown) => failure);
    if (!(result instanceof NoText)) expect(result).toHaveProperty('rows.0.0', expect.any(String));
  }
});
