import Papa from 'papaparse';
import { expect, test } from 'vitest';
import { readClassList, withClues, type ClassList } from '../../../src/grading/class/class-list/class-list';
import { withoutFormulas } from '../../../src/grading/csv';

test.each(['Lee, Ann;1\nNg, Bo;2', 'Spring\n\nName;ID\nAnn Lee;1'])(
  'we find the semicolon that Papa Parse misses: %j',
  (text) => {
    expect(Papa.parse(text).meta.delimiter).toBe(',');
    expect(readClassList(text)).toMatchObject({ delimiter: ';' });
  },
);

test.each([
  ['a;=2', "a;'=2"],
  ['a\n \t\r\n "=2', 'a\n \t\r\n "\'=2'],
  ['a,\u200b\n@b', "a,\u200b\n'@b"],
])('a formula stays text behind any separator and blanks: %j', (text, guarded) => {
  expect(withoutFormulas(text)).toBe(guarded);
});

test('a cell with a million line breaks is guarded', () => {
  const cell = `=${'\n'.repeat(1_000_000)}`;
  expect(withoutFormulas(cell) === `'${cell}`).toBe(true);
});

test('empty rows keep their place, and fit nobody', () => {
  const classList = readClassList(`Ann Lee,s1\n${',\n'.repeat(1_000)}Bo Ng,s2`) as ClassList;
  const { fits, entries } = withClues(classList, { submitters: [['Bo Ng']], platforms: [], title: '' });

  expect(entries.map(({ row }) => row)).toEqual([0, 1_001]);
  expect(fits[0]!.rowsByText.get('Bo Ng')).toEqual([1_001]);
});

test.each([',\r\n', ';\n', '"",""\r'])('a million rows of %j are dropped', (emptyRow) => {
  const { rows } = readClassList(`Name,ID\nAnn Lee,s1\n${emptyRow.repeat(1_048_000)}Bo Ng,s2`) as ClassList;
  expect(rows.map(([name]) => name)).toEqual(['Name', 'Ann Lee', 'Bo Ng']);
});
