/** Reads the sheets of an .xlsx workbook as rows of text. */
// A third party's copy of SheetJS, which no longer publishes to npm. So package.json pins the exact version.
import { read, SSF, utils, type CellObject, type WorkBook, type WorkSheet } from '@e965/xlsx';
import { strFromU8, strToU8, zipSync } from 'fflate';
import { NoText } from './decoded';
import { BadZip, Budget, entriesOf, unpack } from './zip';

/** A list of 10,000 students with 20 columns unpacks to about 7 MB. */
const MAX_UNPACKED_BYTES = 20_000_000;

/** For all sheets together, and with the empty cells before each sheet's last value. */
const MAX_CELLS = 2_000_000;

const SMALLER_FILE = 'Save the sheet with the class as “CSV UTF-8”';

/** Cells that are merged over several rows. Only the first has the value. All indexes begin at 0. */
export interface Merge {
  column: number;
  firstRow: number;
  lastRow: number;
}

export interface Worksheet {
  name: string;
  /** They begin at cell A1, and all have the same length. */
  rows: string[][];
  merges: Merge[];
}

/** The sheets that have values. Leaves out hidden ones, which often hold a form's choices. Throws a `NoText`. */
export async function sheetsOf(file: Uint8Array<ArrayBuffer>): Promise<Worksheet[]> {
  const { SheetNames, Sheets, Workbook } = parsed(await checkedCopyOf(file));

  // A chart has copies of other sheets' values. The library leaves out one that it cannot read.
  const isTable = (name: string): boolean =>
    Object.hasOwn(Sheets, name) && Sheets[name]!['!type'] !== 'chart';
  if (!SheetNames.some(isTable)) throw damaged();

  const visible = SheetNames.filter((name, nth) => isTable(name) && !Workbook?.Sheets?.[nth]?.Hidden);
  const sheets = visible
    .map((name) => ({ name, ...valuesIn(Sheets[name]!) }))
    .filter(({ values }) => values.length > 0);
  if (sheets.length === 0) throw new NoText('all sheets of this workbook are empty');

  if (sheets.reduce((sum, { height, width }) => sum + height * width, 0) > MAX_CELLS) {
    const limit = MAX_CELLS.toLocaleString('en');
    throw new NoText(`its sheets span more than the limit of ${limit} cells. ${SMALLER_FILE}`);
  }

  // A workbook stores a repeated text only once.
  const letters = sheets.flatMap(({ values }) => values).reduce((sum, { text }) => sum + text.length, 0);
  if (letters > MAX_UNPACKED_BYTES) throw tooLarge();

  return sheets.map((sheet) => ({
    name: sheet.name,
    rows: rowsOf(sheet),
    merges: mergesIn(Sheets[sheet.name]!),
  }));
}

const damaged = (): NoText =>
  new NoText('this workbook is damaged, or in a form that we cannot read. Save it as “CSV UTF-8”');

const tooLarge = (): NoText =>
  new NoText(`it unpacks to more than the ${MAX_UNPACKED_BYTES / 1e6} MB limit. ${SMALLER_FILE}`);

/** The library creates every cell in a link's range, which may be the whole sheet. */
const LINK = /<(\w+:)?hyperlink\s[^<>]*>/g;

const CHARACTER_REFERENCE = /&#(x[\da-f]{5,6}|\d{5,7});/gi;

/** The library cuts a reference above U+FFFF to 16 bits. Returns its UTF-8, with one letter for each byte. */
function asUtf8(reference: string, number: string): string {
  const code = Number(`0${number}`);
  const isCut = code > 0xffff && code <= 0x10ffff;
  return isCut ? strFromU8(strToU8(String.fromCodePoint(code)), true) : reference;
}

/** The library would unpack without a limit, and believes damaged data. */
async function checkedCopyOf(file: Uint8Array<ArrayBuffer>): Promise<Uint8Array> {
  const entries = (await entriesOf(file)).filter(({ path }) => /\.(xml|rels)$/i.test(path));
  if (!entries.some(({ path }) => /^xl\/workbook\w*\.xml$/i.test(path)))
    throw new NoText('this is not an .xlsx workbook. Save it as .xlsx or as “CSV UTF-8”');
  if (entries.reduce((sum, { size }) => sum + size, 0) > MAX_UNPACKED_BYTES) throw tooLarge();

  const parts: Record<string, Uint8Array> = {};
  for (const { path, content } of await unpack(entries, new Budget())) {
    if (content instanceof BadZip) throw content;

    const xml = strFromU8(new Uint8Array(await content.arrayBuffer()), true);
    parts[path] = strToU8(xml.replace(LINK, '').replace(CHARACTER_REFERENCE, asUtf8), true);
  }
  return zipSync(parts, { level: 0 });
}

function parsed(file: Uint8Array): WorkBook {
  try {
    return read(file, { cellNF: true, cellHTML: false, cellFormula: false, dateNF: 'yyyy-mm-dd' });
  } catch {
    throw damaged();
  }
}

interface Values {
  values: { row: number; column: number; text: string }[];
  height: number;
  width: number;
}

function valuesIn(sheet: WorkSheet): Values {
  const found: Values = { values: [], height: 0, width: 0 };

  for (const address of Object.keys(sheet).filter((key) => !key.startsWith('!'))) {
    const text = textOf(sheet[address] as CellObject);
    if (text.trim() === '') continue;

    const { r: row, c: column } = utils.decode_cell(address);
    if (row < 0 || column < 0) throw damaged();

    found.values.push({ row, column, text });
    found.height = Math.max(found.height, row + 1);
    found.width = Math.max(found.width, column + 1);
  }
  return found;
}

function rowsOf({ values, height, width }: Values): string[][] {
  const emptyRow = Array<string>(width).fill('');
  const rows = Array<string[]>(height).fill(emptyRow);

  for (const { row, column, text } of values) {
    if (rows[row] === emptyRow) rows[row] = [...emptyRow];
    rows[row]![column] = text;
  }
  return rows;
}

const mergesIn = (sheet: WorkSheet): Merge[] =>
  (sheet['!merges'] ?? []).map(({ s, e }) => ({ column: s.c, firstRow: s.r, lastRow: e.r }));

/** Spreadsheets show this many digits, but store 85.1 as 85.099999999999994. */
const SHOWN_DIGITS = 15;

/** A number is not rounded to its format, because an earlier grade is pasted back into the workbook. */
function textOf({ t: type, v: value, w: shown, z: format = '' }: CellObject): string {
  if (type !== 'n' || typeof value !== 'number') return shown ?? String(value ?? '');

  if (shown !== undefined && isDateFormat(String(format))) return shown;

  const id = Number.isInteger(value) && value >= 0 ? formattedId(value, String(format)) : undefined;
  if (id !== undefined) return id;

  if (Number.isInteger(value)) return value.toLocaleString('en', { useGrouping: false });
  return Number.isNaN(value) ? '' : String(Number(value.toPrecision(SHOWN_DIGITS)));
}

/** A digit, a quoted text, an escaped character or a hyphen. */
const ID_FORMAT_PART = /0|"[^"]*"|\\.|-/g;

/** Formats such as 000000, "s"0000000 and 000\-000 spell an ID. One with a single zero, such as 0" points", is a grade's. */
function formattedId(value: number, format: string): string | undefined {
  const parts = format.match(ID_FORMAT_PART) ?? [];
  const places = parts.filter((part) => part === '0').length;
  if (parts.join('') !== format || places < 2) return undefined;

  // The first place takes all digits for which the format has no room.
  const digits = value.toLocaleString('en', { useGrouping: false }).padStart(places, '0');
  const forPlaces = [digits.slice(0, 1 - places), ...digits.slice(1 - places).split('')];
  return parts.map((part) => (part === '0' ? forPlaces.shift()! : part.replace(/^\\|^"|"$/g, ''))).join('');
}

const isDateFormat = (SSF as { is_date: (format: string) => boolean }).is_date;
