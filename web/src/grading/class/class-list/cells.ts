/** Reads single headings, cells and rows of a class list. */
import { numberIn } from '../../../share/typed-number';
import { keyOfName, lettersOf, tidy } from '../names/names';

export type Cells = readonly string[];

/** The header is among this many rows at the top. */
export const TOP_ROWS = 30;

/** A heading without case, accents, spaces and punctuation. */
export const headingOf = (cell: string): string => lettersOf(cell);

export const textIn = (row: Cells, columns: readonly number[]): string =>
  tidy(columns.map((column) => row[column] ?? '').join(' '));

/** A student number, a login with a digit, or an email address. */
export const isId = (cell: string): boolean => /[\d@]/.test(cell) && !/\s/.test(cell.trim());

export const isEmptyRow = (row: readonly string[]): boolean => row.every((cell) => cell.trim() === '');

/** Canvas's row below the header (lib/gradebook_importer.rb). */
export const isPointsRow = (row: readonly string[]): boolean =>
  row.some((cell) => /^\s*points\s+possible\s*$/i.test(cell));

const MAXIMUM_LABEL =
  /^(pointspossible|(possible|total|available|max(imum)?)(points|score|marks?|grade)|maximum|outof|max(imale)?punkt(e|zahl)|满分)$/;

const SUMMARY_LABEL =
  /^((class|section)?(average|median)|classmean|totals?|durchschnitt|mittelwert|平均分?|合计)$/;

/** Before the first cell with a letter, three digits in a row make an ID, as in "042". */
const ID_BEFORE_TEXT = /\d{3}/;

/** From that cell on, "100" may be a score, so an ID must look like "12345", "s12345" or "max@example.edu". */
const ID_AMONG_SCORES = /^[a-z]*\d{5,}$|@/i;

/**
 * The first cell with a letter, normalized like a heading. Empty if the row has an ID, because a student may be
 * called Max Marks.
 */
function labelOfRow(row: Cells): string {
  const first = row.findIndex((cell) => /\p{L}/u.test(cell));
  const hasId = row.some((cell, column) =>
    (column < first ? ID_BEFORE_TEXT : ID_AMONG_SCORES).test(cell.trim()),
  );
  return hasId ? '' : headingOf(row[first] ?? '');
}

/** A row such as "Max points", which has each column's maximum and is no student. */
export const isMaximumRow = (row: Cells): boolean => isPointsRow(row) || MAXIMUM_LABEL.test(labelOfRow(row));

/** A row such as "Class average", which is no student either. */
export const isSummaryRow = (row: Cells): boolean => SUMMARY_LABEL.test(labelOfRow(row));

/** NaN for a cell without a number. A platform may put a unit after it, as in "85 %". */
export const numberInCell = (cell = ''): number => numberIn(cell.replace(/[\s%\p{L}]+$/u, '')) ?? Number.NaN;

/** A longer text is no name, and its words would take long to compare. */
const MAX_NAME_LENGTH = 100;

export const canBeName = (text: string): boolean => text.length <= MAX_NAME_LENGTH && /\p{L}/u.test(text);

/** Brightspace puts "#" before an ID, so that spreadsheets keep its leading zeros. pandas writes 410007 as 410007.0. */
export const idIn = (cell = ''): string =>
  keyOfName(cell)
    .replace(/^#/, '')
    .replace(/^(\d+)[.,]00?$/, '$1');

export const widthOf = (rows: readonly Cells[]): number =>
  rows.reduce((widest, row) => Math.max(widest, row.length), 0);

export const countFilled = (row: Cells): number => row.filter((cell) => cell !== '').length;

/** Whether `head` is wide enough to be the header: every row is blank beyond its last column. */
export const hasRoomFor = (rows: readonly Cells[], head: Cells): boolean =>
  rows.every((row) => isEmptyRow(row.slice(head.length)));

export function nameOfColumns(head: Cells, columns: readonly number[], joiner = ' with '): string {
  const nameOf = (nth: number): string =>
    textIn(head, [nth]) === '' ? `column ${nth + 1}` : `“${textIn(head, [nth])}”`;
  return columns.map(nameOf).join(joiner);
}
