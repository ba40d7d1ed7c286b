/** Writes small .xlsx workbooks. */
import { escaped } from '../src/files/xml';
import { zipOf } from './zips';

/** A text, or a number as the file spells it. The style 1 shows a number as a date. */
export type Cell = string | { stored: string; style?: 1 };

function cellXml(cell: Cell, address: string): string {
  if (typeof cell === 'string') return `<c r="${address}" t="inlineStr"><is><t>${escaped(cell)}</t></is></c>`;
  return `<c r="${address}" s="${cell.style ?? 0}"><v>${cell.stored}</v></c>`;
}

function rowXml(cells: readonly Cell[], nth: number): string {
  const all = cells.map((cell, column) => cellXml(cell, `${String.fromCharCode(65 + column)}${nth + 1}`));
  return `<row r="${nth + 1}">${all.join('')}</row>`;
}

const RELATION = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships';

/** Each sheet has its rows, or their XML. */
export function workbookOf(sheets: Record<string, Cell[][] | string>): Buffer<ArrayBuffer> {
  const parts: Record<string, string> = {};
  let [names, relations] = ['', ''];

  for (const [nth, [name, rows]] of Object.entries(sheets).entries()) {
    const data = typeof rows === 'string' ? rows : rows.map(rowXml).join('');
    parts[`xl/worksheets/sheet${nth}.xml`] = `<worksheet><sheetData>${data}</sheetData></worksheet>`;
    names += `<sheet name="${escaped(name)}" sheetId="${nth + 1}" r:id="id${nth}"/>`;
    relations += `<Relationship Id="id${nth}" Type="${RELATION}/worksheet" Target="worksheets/sheet${nth}.xml"/>`;
  }

  return zipOf({
    ...parts,
    'xl/workbook.xml': `<workbook xmlns:r="${RELATION}"><sheets>${names}</sheets></workbook>`,
    'xl/_rels/workbook.xml.rels': `<Relationships>${relations}</Relationships>`,
    'xl/styles.xml': '<styleSheet><cellXfs><xf numFmtId="0"/><xf numFmtId="14"/></cellXfs></styleSheet>',
  });
}
