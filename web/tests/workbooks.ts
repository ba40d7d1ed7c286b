/** Writes small .xlsx workbooks. */
import { escaped } from '../src/files/xml';
import { zipOf } from './zips';

/** The styles 0 to 4 show a number plainly, as a date, as a duration, with six digits, and rounded. 5 and 6 spell IDs. */
const FORMATS = [0, 14, 46, 164, 1, 165, 166];

/** A text, or a number as the file spells it. */
export type Cell = string | { stored: string; style?: number };

function cellXml(cell: Cell, address: string): string {
  if (typeof cell === 'string') return `<c r="${address}" t="inlineStr"><is><t>${escaped(cell)}</t></is></c>`;
  return `<c r="${address}" s="${cell.style ?? 0}"><v>${cell.stored}</v></c>`;
}

function rowXml(cells: readonly Cell[], nth: number): string {
  const all = cells.map((cell, column) => cellXml(cell, `${String.fromCharCode(65 + column)}${nth + 1}`));
  return `<row r="${nth + 1}">${all.join('')}</row>`;
}

const RELATION = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships';

const TYPE = 'application/vnd.openxmlformats-officedocument.spreadsheetml';

/** Each sheet has its rows, or their XML. The options are XML for each sheet, and for the workbook. */
export function workbookOf(
  sheets: Record<string, Cell[][] | string>,
  { afterRows = '', properties = '' } = {},
): Buffer<ArrayBuffer> {
  const parts: Record<string, string> = {};
  let [names, relations] = ['', ''];

  for (const [nth, [name, rows]] of Object.entries(sheets).entries()) {
    const data = typeof rows === 'string' ? rows : rows.map(rowXml).join('');
    parts[`xl/worksheets/sheet${nth}.xml`] =
      `<worksheet><sheetData>${data}</sheetData>${afterRows}</worksheet>`;
    names += `<sheet name="${escaped(name)}" sheetId="${nth + 1}" r:id="id${nth}"/>`;
    relations += `<Relationship Id="id${nth}" Type="${RELATION}/worksheet" Target="worksheets/sheet${nth}.xml"/>`;
  }

  return zipOf({
    ...parts,
    '[Content_Types].xml': `<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types"><Override PartName="/xl/workbook.xml" ContentType="${TYPE}.sheet.main+xml"/><Override PartName="/xl/styles.xml" ContentType="${TYPE}.styles+xml"/></Types>`,
    'xl/workbook.xml': `<workbook xmlns:r="${RELATION}" xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main">${properties}<sheets>${names}</sheets></workbook>`,
    'xl/_rels/workbook.xml.rels': `<Relationships>${relations}</Relationships>`,
    'xl/styles.xml': `<styleSheet><numFmts><numFmt numFmtId="164" formatCode="000000"/><numFmt numFmtId="165" formatCode="&quot;s&quot;0000000"/><numFmt numFmtId="166" formatCode="000\\-000"/></numFmts><cellXfs>${FORMATS.map((id) => `<xf numFmtId="${id}"/>`).join('')}</cellXfs></styleSheet>`,
  });
}
