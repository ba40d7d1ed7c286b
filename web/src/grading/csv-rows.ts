/** Splits a table's text into rows. Each caller chooses the delimiter by what its table must contain. */
import Papa from 'papaparse';

const QUOTED_CELL_OR_LINE_END = /(?<![^,;\t|\r\n"])"[^"]*"|\r\n?/g;

type Options = Pick<Papa.ParseConfig, 'preview' | 'skipEmptyLines'>;

export function parseRows(
  text: string,
  delimiter: string,
  options: Options = {},
): Papa.ParseResult<string[]> {
  // Papa Parse expects one kind of line end. Those within quoted cells must stay as they are.
  const lines = text.replace(QUOTED_CELL_OR_LINE_END, (found) => (found.startsWith('"') ? found : '\n'));
  return Papa.parse<string[]>(lines.replace(/\n$/, ''), { ...options, delimiter, newline: '\n' });
}
