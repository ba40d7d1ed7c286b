/** Reads a project's points: a table with a row for each test, as a person types it or a spreadsheet saves it. */
import type { BadInput } from '../../../src/engine/protocol/protocol';
import { parseRows } from '../../../src/grading/csv-rows';
import { isValidPoints, MAX_POINTS, type Points } from '../../../src/share/assignment';
import { numberIn, readingOf } from '../../../src/share/typed-number';

export const MAX_POINTS_BYTES = 100_000;

const DELIMITERS = [',', ';', '\t', '|', ' '];
const POINTS_HEADING = /^(max\w*\.? )?(points?|pts|score|marks?|weight)\b/i;
const TOTAL = /^(grand )?(total|sum)\b/i;

const isNumber = (cell: string): boolean => numberIn(cell) !== null;

/** Null if it is unclear: a file cannot be told how "1.000" was read, and a space may stand between two cells. */
const clearNumberIn = (cell: string): number | null =>
  readingOf(cell) === null && !cell.includes(' ') ? numberIn(cell) : null;

type Row = readonly string[];

/** A number stays as it was typed, or "2²" would become 22. */
const tidyCell = (cell: string): string => (/\p{L}/u.test(cell) ? cell.normalize('NFKC') : cell).trim();

function rowsOf(text: string, delimiter: string): Row[] {
  const rows = parseRows(text, delimiter).data.map((row) => row.map(tidyCell));
  return delimiter === ' ' ? rows.map(filled) : rows;
}

const filled = (row: Row): Row => row.filter((cell) => cell !== '');

const isHeader = (row: Row): boolean =>
  filled(row).length > 1 && row.some((cell) => POINTS_HEADING.test(cell)) && !row.some(isNumber);

function testIn(row: Row, tests: readonly string[]): string | undefined {
  const names = new Set(row.map((cell) => cell.toLowerCase().replace(/\.json$/, '')));
  return tests.find((test) => row.includes(test)) ?? tests.find((test) => names.has(test.toLowerCase()));
}

/** `tests` are the names that the file may use. */
export function readPoints(text: string, tests: readonly string[]): { points: Points } | BadInput {
  const hasTest = (row: Row): boolean => testIn(row, tests) !== undefined;
  const readings = DELIMITERS.map((delimiter) => rowsOf(text, delimiter));
  const rows = readings.sort((one, other) => other.filter(hasTest).length - one.filter(hasTest).length)[0]!;

  const choices = `The tests are ${tests.join(', ')}`;
  const first = rows.findIndex(hasTest);
  if (first < 0)
    return { place: 'file', message: `it names no test. Write lines such as "${tests[0]},5". ${choices}` };

  const header = rows.slice(0, first).findLastIndex(isHeader);
  const points = new Map<string, number>();
  for (const [nth, row] of rows.entries()) {
    const place = `line ${nth + 1}`;
    const [label] = filled(row);
    if (nth <= header || label === undefined || label.startsWith('#')) continue;

    const test = testIn(row, tests);
    if (test === undefined) {
      // A misspelled test, or one with another separator, must not pass for a title.
      const hasPoints = row.some(isNumber) || tests.some((name) => label.includes(name));
      const isTitle = header < 0 && nth < first && !hasPoints;
      if (isTitle || TOTAL.test(label) || isHeader(row)) continue;
      return { place, message: `"${filled(row).join(' ').slice(0, 60)}" names no test. ${choices}` };
    }
    if (points.has(test)) return { place, message: `${test} is listed twice` };

    const cell = pointsCell(row, rows[header], test);
    const maxPoints = clearNumberIn(cell);
    if (!isValidPoints(maxPoints)) {
      const expected = `one number from 0 to ${MAX_POINTS}, such as 5 or 2.25`;
      return { place, message: `the points for ${test} are "${cell.slice(0, 60)}": expected ${expected}` };
    }
    points.set(test, maxPoints);
  }

  return points.size > 0
    ? { points: Object.fromEntries(points) }
    : { place: 'file', message: 'it has only comments' };
}

/** If it is unclear which cell has the points, returns all candidates, which then make no number. */
function pointsCell(row: Row, header: Row | undefined, test: string): string {
  // A cell without a heading may be the second half of "2,5".
  const isCandidate = (cell: string, nth: number): boolean => {
    if (header === undefined) return testIn([cell], [test]) === undefined;
    return nth >= header.length || POINTS_HEADING.test(header[nth]!);
  };
  return filled(row.filter(isCandidate)).join(' ');
}
