/** Reads single headings, cells and rows of a roster. */
import { wordsOf } from './names';

/** A heading without case, accents, spaces and punctuation. */
export const headingOf = (cell: string): string => wordsOf(cell).join('');

export const isEmptyRow = (row: readonly string[]): boolean => row.every((cell) => cell.trim() === '');

/** Canvas's row below the header (lib/gradebook_importer.rb). */
export const isPointsRow = (row: readonly string[]): boolean =>
  row.some((cell) => /^\s*points\s+possible\s*$/i.test(cell));

/** Reads "2.5", "2,5" and "1,000.00". NaN for a cell without a number. */
export const numberIn = (cell = ''): number =>
  Number.parseFloat(cell.replace(/,(?=\d{3}\.|000$)/, '').replace(',', '.'));
