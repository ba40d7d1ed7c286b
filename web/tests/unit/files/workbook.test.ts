import { strFromU8, unzipSync } from 'fflate';
import { expect, test } from 'vitest';
import { NoText } from '../../../src/files/decoded';
import { sheetsOf } from '../../../src/files/workbook';
import { workbookOf } from '../../workbooks';
import { stating, zipOf } from '../../zips';
import { randomBelow, seeds } from '../random';

const read = (workbook: Buffer) => sheetsOf(new Uint8Array(workbook)).then(([first]) => first!);

test('the sheets with values are read, and each row gets the same length', async () => {
  const sheets = { Empty: [], Blank: [[' ']], 'A & B': [['Title'], [], ['Name', 'ID']], Other: [['x']] };
  const all = await sheetsOf(new Uint8Array(workbookOf(sheets)));

  expect(all.map(({ name }) => name)).toEqual(['A & B', 'Other']);
  expect(all[0]).toEqual({
    name: 'A & B',
    merges: [],
    rows: [
      ['Title', ''],
      ['', ''],
      ['Name', 'ID'],
    ],
  });
});

test.each([
  ['007', '007'],
  ['12345678901234567891', '12345678901234567891'],
  [{ stored: '2024211001.0' }, '2024211001'],
  [{ stored: '2.024211001E9' }, '2024211001'],
  [{ stored: '1.10101200001011E+17' }, '110101200001011000'],
  [{ stored: '85.099999999999994' }, '85.1'],
  [{ stored: '46266', style: 1 }, '2026-09-01'],
  [{ stored: '1.25', style: 2 }, '30:00:00'],
  [{ stored: '123', style: 3 }, '000123'],
  [{ stored: '4.5', style: 4 }, '4.5'],
  [{ stored: '1234', style: 5 }, 's0001234'],
  [{ stored: '1234', style: 6 }, '001-234'],
  [{ stored: '1234567', style: 6 }, '1234-567'],
])('%j reads as %s', async (cell, text) => {
  expect((await read(workbookOf({ Class: [[cell]] }))).rows).toEqual([[text]]);
});

test('a rare letter stays, also as a character reference', async () => {
  const row = '<row r="1"><c r="A1" t="inlineStr"><is><t>&#134071;田 &#x20BB7;&#30000;</t></is></c></row>';
  expect((await read(workbookOf({ Class: row }))).rows).toEqual([['𠮷田 𠮷田']]);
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

test('a date follows the workbook’s calendar', async () => {
  const workbook = workbookOf(
    { Class: [[{ stored: '1', style: 1 }]] },
    { properties: '<workbookPr date1904="1"/>' },
  );
  expect((await read(workbook)).rows).toEqual([['1904-01-02']]);
});

test('an error stays, and a time without a date does not get the file refused', async () => {
  const cells =
    '<c t="e"><v>#N/A</v></c><c t="d" s="1"><v>2026-09-01T00:00:00</v></c><c t="d"><v>12:00:00</v></c>';
  const { rows } = await read(workbookOf({ Class: `<row>${cells}</row>` }));
  expect(rows[0]!.slice(0, 2)).toEqual(['#N/A', '2026-09-01']);
});

test('rows and cells need no addresses', async () => {
  const sheet = '<row><c><v>1</v></c><c><v>2</v></c></row><row><c><v>3</v></c></row>';
  expect((await read(workbookOf({ Class: sheet }))).rows).toEqual([
    ['1', '2'],
    ['3', ''],
  ]);
});

test('empty rows at the end and links over the whole sheet do not count', async () => {
  const sheet = '<row r="2"><c r="B2"><v>1</v></c></row><row r="1048576"/>';
  const afterRows = '<hyperlinks><hyperlink ref="A1:XFD1048576" location="A1"/></hyperlinks>';
  const workbook = workbookOf({ Class: sheet, Notes: sheet }, { afterRows });
  expect((await read(workbook)).rows).toEqual([
    ['', ''],
    ['', '1'],
  ]);
});

test('a cell that has only a format may be anywhere', async () => {
  const sheet = '<row r="1"><c r="A1"><v>1</v></c></row><row r="9999"><c r="XFD9999" s="1"/></row>';
  expect((await read(workbookOf({ Class: sheet }))).rows).toEqual([['1']]);
});

test.each([
  ['20 MB limit', stating(30_000_000, workbookOf({ Class: [['Ann']] }))],
  ['declared size', stating(10, workbookOf({ Class: [['Ann']] }))],
  ['2,000,000 cells', workbookOf({ Class: '<row r="99999"><c r="XFD99999"><v>1</v></c></row>' })],
  ['2,000,000 cells', workbookOf({ Class: '<row r="99999999999"><c><v>1</v></c></row>' })],
  ['are empty', workbookOf({ Class: '<row r="99999999999"/>' })],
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
    const part = Object.values(parts)[below(5)]!;
    part[below(part.length)] = '<>"/ 9Z&e'.charCodeAt(below(9));

    const result: unknown = await read(zipOf(parts)).catch((failure: unknown) => failure);
    if (!(result instanceof NoText)) expect(result).toHaveProperty('rows.0.0', expect.any(String));
  }
});
