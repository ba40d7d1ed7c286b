/** The results table in a spreadsheet: what students wrote stays text, whichever separator it uses. */
import { describe, expect, test } from 'vitest';
import { unjudged, type Result } from '../../../src/grading/results';
import { asCsv } from '../../../src/grading/compare-results';
import { randomBelow, seeds } from '../random';
import { realCore } from '../real-core';

await realCore();

const result = (more: Partial<Result>): Result => ({
  ...unjudged('a.json', ''),
  studentName: 'ada',
  ...more,
});

/** Splits a table at commas, semicolons or tabs. Quotes count only at the start of a cell. */
function cellsOf(table: string, separator: string): string[] {
  const cells: string[] = [];
  let at = 0;
  while (at < table.length) {
    let cell = '';
    if (table[at] === '"') {
      for (at++; at < table.length; at++) {
        if (table[at] === '"' && table[++at] !== '"') break;
        cell += table[at] ?? '';
      }
    }
    for (; at < table.length && table[at] !== separator && !'\r\n'.includes(table[at]!); at++)
      cell += table[at]!;
    cells.push(cell);
    at++;
  }
  return cells;
}

const isFormula = (cell: string): boolean => /^[\s\0]*[=+\-@＝＋－＠]/.test(cell);

const formulas = (table: string): string[] =>
  [',', ';', '\t'].flatMap((separator) => cellsOf(table, separator).filter(isFormula));

describe('a student’s text never becomes a formula', () => {
  test.each([
    '=1+1',
    'ada;=1+1;',
    'ada\t@SUM(1)',
    'ada,+1',
    '"=1',
    'a";"=1',
    'a\r\n-1',
    ' =1',
    '\0=1',
    '＝1+1',
    '\t=1',
  ])('%j', (studentName) => {
    expect(formulas(asCsv([result({ studentName, reason: studentName, file: studentName })]))).toEqual([]);
    expect(isFormula(studentName) || formulas(studentName).length > 0, 'it would be one').toBe(true);
  });

  test.each(seeds(300))('for random text (seed %i)', (seed) => {
    const below = randomBelow(seed);
    const letters = [
      '=',
      '+',
      '-',
      '@',
      '＝',
      '"',
      "'",
      ';',
      ',',
      ' ',
      '\t',
      '\r',
      '\n',
      'a',
      '""',
      ';"',
      '";"',
    ];
    const text = (): string =>
      Array.from({ length: below(9) }, () => letters[below(letters.length)]!).join('');
    const some = [text(), text(), text()];
    const table = asCsv(some.map((studentName) => result({ studentName, reason: text(), file: text() })));
    expect(formulas(table), JSON.stringify(table)).toEqual([]);
  });
});

test('ordinary names and reasons stay unchanged', () => {
  const names = [
    'José Müller-Lüdenscheidt',
    "Siobhán O'Brien",
    'Lovelace, Ada',
    '李 小龙',
    'ada=bob',
    'a@b.org',
  ];
  const reasons = ['not met: A.term < B.term; S1 leads - for long.', 'crash S1, time_out S3 (+2 ms)'];
  const table = asCsv(names.map((studentName, nth) => result({ studentName, reason: reasons[nth % 2]! })));
  const cells = cellsOf(table, ',');
  for (const text of [...names, ...reasons]) expect(cells).toContain(text);
});
