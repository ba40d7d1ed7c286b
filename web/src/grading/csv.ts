/** Writes tables for spreadsheets (RFC 4180). */

export const csvOf = (rows: readonly (readonly (string | number | null)[])[]): string =>
  rows.map((row) => `${row.map(cell).join(',')}\r\n`).join('');

/** Excel only reads a CSV file as UTF-8 if it begins with this. */
export const BYTE_ORDER_MARK = '\ufeff';

/**
 * Where a formula begins, at the beginning of a cell. A spreadsheet may separate cells by commas, semicolons or tabs,
 * whatever the file does, so a cell may also begin in the middle of a student's text. Blanks, quotes and invisible
 * characters may come first, and Japanese spreadsheets also accept full-width signs (OWASP, CSV Injection).
 * The blanks exclude tabs and line ends, which begin a cell themselves. Otherwise, many of them take quadratic time.
 */
const FORMULA = /(^|[,;\t\r\n])((?:(?![\t\r\n])["\s\p{C}])*)(?=[=+\-@＝＋－＠])/gu;

/**
 * Puts an apostrophe before whatever the teacher's spreadsheet would take for a formula, so
 * that a student's text stays text.
 */
export const withoutFormulas = (text: string): string =>
  text.replace(FORMULA, "$1$2'").replace(/^(?=[\t\r\n])/, "'");

export const inQuotes = (text: string): string => `"${text.replaceAll('"', '""')}"`;

/** Quotes a cell that has a quotation mark, a line end, or one of these separators. */
export function quoted(text: string, ...separators: string[]): string {
  const needsQuotes = /["\r\n]/.test(text) || separators.some((separator) => text.includes(separator));
  return needsQuotes ? inQuotes(text) : text;
}

function cell(value: string | number | null): string {
  if (value === null) return '';
  if (typeof value === 'number') return String(Number(value.toFixed(4)));
  return quoted(withoutFormulas(value), ',', ';', '\t');
}
