/** Reads a sheet of an .xlsx workbook as rows of text. */
import { strFromU8, zipSync } from 'fflate';
import readXlsxFile from 'read-excel-file/universal';
import { NoText } from './decoded';
import { entriesOf, type Entry } from './zip';

/** A list of 10,000 students with 20 columns unpacks to about 7 MB. */
const MAX_UNPACKED_BYTES = 20_000_000;

/** For all sheets together, and with the empty cells before each sheet's last row and column. */
const MAX_CELLS = 2_000_000;

const SMALLER_FILE = 'Save the sheet with the class as “CSV UTF-8”';

export interface Worksheet {
  name: string;
  /** All have the same length. */
  rows: string[][];
}

/** The first sheet that has rows, and is not hidden. Throws a `NoText`. */
export async function firstSheetOf(workbook: Uint8Array<ArrayBuffer>): Promise<Worksheet> {
  const parts = await partsOf(workbook);
  const cells = Object.values(parts).reduce((sum, part) => sum + countCells(strFromU8(part)), 0);
  if (cells > MAX_CELLS) {
    throw new NoText(
      `its sheets span more than the limit of ${MAX_CELLS.toLocaleString('en')} cells. ${SMALLER_FILE}`,
    );
  }

  const sheets = await sheetsIn(parts).catch(() => {
    throw damaged();
  });
  const sheet = sheets.find(({ rows }) => rows.flat().some((cell) => cell !== ''));
  if (!sheet) throw new NoText('all sheets of this workbook are empty');

  // A workbook stores a repeated text only once.
  if (sheet.rows.flat().reduce((sum, cell) => sum + cell.length, 0) > MAX_UNPACKED_BYTES) throw tooLarge();
  return sheet;
}

const damaged = (): NoText =>
  new NoText('this workbook is damaged, or in a form that we cannot read. Save it as “CSV UTF-8”');

const tooLarge = (): NoText =>
  new NoText(`it unpacks to more than the ${MAX_UNPACKED_BYTES / 1e6} MB limit. ${SMALLER_FILE}`);

type Parts = Record<string, Uint8Array>;

/** The library would unpack without a limit, and in workers that the page's security policy forbids. */
async function partsOf(workbook: Uint8Array<ArrayBuffer>): Promise<Parts> {
  const entries = (await entriesOf(workbook)).filter(({ path }) => /\.(xml|rels)$/.test(path));
  if (!entries.some(({ path }) => path === 'xl/workbook.xml'))
    throw new NoText('this is not an .xlsx workbook. Save it as .xlsx or as “CSV UTF-8”');
  if (entries.reduce((sum, { size }) => sum + size, 0) > MAX_UNPACKED_BYTES) throw tooLarge();

  const parts: Parts = {};
  for (const entry of entries) parts[entry.path] = await contentOf(entry);
  return parts;
}

async function contentOf(entry: Entry): Promise<Uint8Array> {
  const pieces: Uint8Array<ArrayBuffer>[] = [];
  for await (const piece of entry.pieces()) pieces.push(piece);
  return new Uint8Array(await new Blob(pieces).arrayBuffer());
}

/** A tag that ends in "/>" has no content. */
const ROW_OR_CELL = /<(?:\w+:)?(?:row|c)\s[^<>]*>/g;
const ADDRESS = /\sr\s*=\s*["']([^"']*)/;

/** How many cells the library would create for this part. One value in a far corner would make it fill the memory. */
function countCells(xml: string): number {
  let [allRows, filledRows, filledColumns] = [0, 0, 0];

  for (const [tag] of xml.matchAll(ROW_OR_CELL)) {
    const address = ADDRESS.exec(tag)?.[1];
    if (address === undefined) continue;

    const [, letters = '', row] = /^([A-Z]*)(\d+)$/.exec(address) ?? [];
    if (row === undefined) throw damaged();

    allRows = Math.max(allRows, Number(row));
    if (letters === '' || tag.endsWith('/>')) continue;

    filledRows = Math.max(filledRows, Number(row));
    filledColumns = Math.max(filledColumns, columnNumber(letters));
  }
  return Math.max(allRows, filledRows * filledColumns);
}

/** "A" is 1, and "AA" is 27. */
const columnNumber = (letters: string): number =>
  Array.from(letters).reduce((number, letter) => 26 * number + parseInt(letter, 36) - 9, 0);

const SHEET = /<(?:\w+:)?sheet\s[^>]*>/g;
const HIDDEN = /\sstate\s*=\s*["'](hidden|veryHidden)/;

/** Leaves out the sheets that the teacher does not see, which often hold a form's lists of choices. */
async function sheetsIn(parts: Parts): Promise<Worksheet[]> {
  const sheets = await readXlsxFile(zipSync(parts, { level: 0 }), { parseNumber: numberAsText });
  const tags = strFromU8(parts['xl/workbook.xml']!).match(SHEET) ?? [];

  // A sheet that is only a chart comes without data.
  const visible = sheets.filter(({ data }, nth) => Array.isArray(data) && !HIDDEN.test(tags[nth] ?? ''));
  return visible.map(({ sheet, data }) => ({ name: sheet, rows: data.map((row) => row.map(cellAsText)) }));
}

/** Spreadsheets show this many digits, but store 85.1 as 85.099999999999994. */
const SHOWN_DIGITS = 15;

/** A student's number may be stored as 2024211001, 2024211001.0 or 2.024211001E9. */
function numberAsText(stored: string): string {
  const digits = /^(-?\d+)(\.0*)?$/.exec(stored)?.[1];
  if (digits !== undefined) return digits;

  const number = Number(stored);
  if (Number.isInteger(number)) return number.toLocaleString('en', { useGrouping: false });
  return Number.isNaN(number) ? stored : String(Number(number.toPrecision(SHOWN_DIGITS)));
}

function cellAsText(value: string | boolean | Date | null): string {
  if (value instanceof Date) return dateAsText(value);
  if (typeof value === 'boolean') return value ? 'TRUE' : 'FALSE';
  return value ?? '';
}

function dateAsText(date: Date): string {
  const rounded = new Date(Math.round(date.getTime() / 1000) * 1000);
  const [day = '', time = ''] = rounded.toISOString().split(/[T.]/);

  // A time without a date is stored as a part of the day before the calendar begins.
  if (rounded.getUTCFullYear() < 1900) return time;
  return time === '00:00:00' ? day : `${day} ${time}`;
}
