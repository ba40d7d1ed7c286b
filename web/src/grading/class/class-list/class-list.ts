/**
 * Reads a class list: a platform's gradebook, any other table, or a list of names. An "entry" is one student's row.
 * "Clues" are the submissions' names and IDs, which show the columns that name the students.
 */
import { getBOMEncoding } from '@exodus/bytes/encoding-browser.js';
import { decoded, NoText } from '../../../files/decoded';
import type { Worksheet } from '../../../files/workbook';
import type { BadInput } from '../../../engine/protocol/protocol';
import { BYTE_ORDER_MARK } from '../../csv';
import { parseRows } from '../../csv-rows';
import { shareAWord, tidy, wordsOf, type Person } from '../names/names';
import { formatOf, type Table } from './formats';
import { PLATFORMS, type PlatformName } from '../submissions/platforms';
import { idIn, isEmptyRow, isMaximumRow, isSummaryRow, textIn, TOP_ROWS, type Cells } from './cells';
import { columnsLike, headerIn, layoutOf, type Clues, type ColumnChoice, type Layout } from './layout';
import { idsInCell, nameIn, type NamedRow } from './row-index';

export const MAX_LIST_BYTES = 10_000_000;

export interface ListEntry extends Person, NamedRow {
  /** The number or username by which the class list's platform names this student's uploads. */
  platformId: string;
  /** The row's text, if no column with names is chosen. */
  label?: string;
  /** The student's team, if the class list has a column for it. */
  team?: string;
  /** Set if the row marks the submission as late. */
  isLate?: true;
}

interface ListFile {
  /** Every row of the file, also titles and empty ones. */
  rows: string[][];
  delimiter: string;
  /** The delimiter for the filled gradebook, if it differs. */
  savedDelimiter?: string;
  lineEnd: string;
  hasByteOrderMark: boolean;
  /** Set if the rows are from a workbook. */
  worksheet?: Omit<Worksheet, 'rows'>;
  /** The workbook's other sheets that list students. */
  otherSheets?: readonly ClassList[];
}

export interface ClassList extends ListFile, Layout {
  entries: ListEntry[];
  /** The column with the students' teams, or -1. */
  teamColumn: number;
}

const startOf = (bytes: Uint8Array): string => String.fromCharCode(...bytes.subarray(0, 4));

/** An .xlsx or .ods workbook is a zip. An .xls workbook is binary, and so is any workbook with a password. */
export function workbookKindOf(bytes: Uint8Array): 'zip' | 'binary' | null {
  if (startOf(bytes) === 'PK\x03\x04') return 'zip';
  return startOf(bytes) === '\xd0\xcf\x11\xe0' ? 'binary' : null;
}

/** Keeps the byte order mark, which Excel needs to read the file again. Throws a `NoText`. */
export function decodeClassList(bytes: Uint8Array): string {
  if (workbookKindOf(bytes) !== null) throw new NoText('this is a workbook: save it as “CSV UTF-8” first');

  return (getBOMEncoding(bytes) ? BYTE_ORDER_MARK : '') + decoded(bytes);
}

/** Counting separators is not enough: with semicolons, every "Lee, Ann" has an unquoted comma. */
function delimiterOf(text: string): string {
  let best = { delimiter: ',', score: 0 };
  for (const delimiter of ['\t', ';', '|', ',']) {
    const rows = parseRows(text, delimiter, { preview: TOP_ROWS, skipEmptyLines: true }).data;
    const splitsMost = rows.filter((row) => row.length > 1).length > rows.length / 2;
    // Known headings count most. The score is even if most rows stay whole, and such a tie goes to the comma.
    const score = 2 * headerIn(rows).headings + Number(splitsMost);
    if (score > best.score || (score === best.score && score % 2 === 0)) best = { delimiter, score };
  }
  return best.delimiter;
}

/** A platform gives every student an ID, so a row without one is a sum or a note. Null for such a row. */
function platformIdOf(cells: Cells, { platform, platformColumn, headed }: Layout): string | null {
  if (platform === null) return '';

  const cell = cells[platformColumn] ?? '';
  const { matchBy } = PLATFORMS[platform];
  if (matchBy === 'username') return idIn(cell) || null;

  const hasNumberOrEmail = /[\d@]/.test(textIn(cells, headed.ids));
  if (matchBy === 'name') return hasNumberOrEmail || idIn(cell) !== '' ? '' : null;
  return hasNumberOrEmail ? (/\d+/.exec(cell)?.[0] ?? '') : null;
}

/** Moodle's worksheet has a status such as "Submitted for grading - 3 mins late", and Gradescope's scores a duration. */
function lateMarkReader(head: readonly string[]): (cells: readonly string[]) => boolean {
  const [status = -1] = columnsLike(/^status$/, head);
  const [lateness = -1] = columnsLike(/^lateness(hms)?$/, head);
  return (cells) => /\d \w+ late\b/.test(cells[status] ?? '') || /[1-9]/.test(cells[lateness] ?? '');
}

const TEAM_HEADING = /^((group|team)(name)?|gruppe|groupe|grupp?o|groep|小组)$/;

function teamColumnIn(platform: PlatformName | null, table: Table): number {
  const [named = -1] = columnsLike(TEAM_HEADING, table.head);
  if (named >= 0 || platform !== 'Moodle') return named;

  // In any language, the group comes between the status and the grade (mod/assign/gradingtable.php).
  const grade = table.head.findIndex((_, column) => formatOf(platform).takesGrades(column, table));
  const [status] = columnsLike(/^status$/, table.head);
  if (status !== undefined) return status === grade - 1 ? -1 : grade - 1;

  // A status is repeated. Without groups, a name or an email address stands in its place.
  const texts = new Set(table.body.map((cells) => cells[grade - 2]));
  return texts.size < table.body.length ? grade - 1 : -1;
}

/** Each row's team. A name that is merged over several rows holds for all of them. */
function teamsIn({ rows, worksheet }: ListFile, teamColumn: number): string[] {
  if (teamColumn < 0) return [];

  const merges = worksheet?.merges.filter(({ column }) => column === teamColumn) ?? [];
  const lastRows = new Map(merges.map(({ firstRow, lastRow }) => [firstRow, lastRow]));

  let current = { team: '', lastRow: -1 };
  return rows.map((cells, row) => {
    if (row > current.lastRow)
      current = { team: textIn(cells, [teamColumn]), lastRow: lastRows.get(row) ?? row };
    return current.team;
  });
}

const NO_CLUES: Clues = { submitters: [], platforms: [], title: '' };

const EMPTY_LINE = /^[\s,;|]*(?:""[\s,;|]*)*$/;

/** Up to this many in a row are part of the list's layout, which the saved gradebook keeps. */
const MAX_EMPTY_LINES = 1_000;

/** Excel may save a million rows of only commas, and every later step would read them. */
function withoutManyEmptyLines(text: string): string {
  const lines = text.split(/(?<=\n|\r(?!\n))/);
  const kept: string[] = [];

  let start = 0;
  for (let end = 0; end <= lines.length; end++) {
    if (end < lines.length && EMPTY_LINE.test(lines[end]!)) continue;

    const empty = end - start > MAX_EMPTY_LINES ? [] : lines.slice(start, end);
    kept.push(...empty, lines[end] ?? '');
    start = end + 1;
  }
  return kept.join('');
}

export function readClassList(file: string): ClassList | BadInput {
  const hasByteOrderMark = file.startsWith(BYTE_ORDER_MARK);
  const lineEnd = /^[^\n]*\r/.test(file) ? '\r\n' : '\n';
  const text = withoutManyEmptyLines(file.slice(Number(hasByteOrderMark)));
  const delimiter = delimiterOf(text);
  const parsed = parseRows(text, delimiter);
  const [error] = parsed.errors;
  if (error)
    return { place: `row ${(error.row ?? 0) + 1}`, message: 'a quotation mark is missing or misplaced' };

  let rows = parsed.data;
  // In a single column, a comma is part of a name.
  if (rows[headerIn(rows).header]?.length === 1) rows = rows.map((row) => [row.join(delimiter)]);

  return classListIn({ rows, delimiter, lineEnd, hasByteOrderMark }, NO_CLUES);
}

/** How a gradebook is saved if it cannot keep the form in which it came. */
const FOR_EXCEL = { savedDelimiter: ',', lineEnd: '\r\n', hasByteOrderMark: true };

export const classListOfSheet = ({ rows, ...worksheet }: Worksheet): ClassList | BadInput =>
  classListIn({ rows, worksheet, delimiter: ',', ...FOR_EXCEL }, NO_CLUES);

export function readPastedList(text: string): ClassList | BadInput {
  const classList = readClassList(text);
  return 'place' in classList ? classList : { ...classList, ...FOR_EXCEL };
}

/** For the text of a file that was not in Unicode. */
export function readConvertedList(text: string): ClassList | BadInput {
  const classList = readPastedList(text);

  // An Excel that writes semicolons also expects them.
  return 'rows' in classList && classList.delimiter === ';'
    ? { ...classList, savedDelimiter: ';' }
    : classList;
}

/** Reads a class list again once the submissions are known, and with the teacher's choice if she has made one. */
export function withClues(classList: ClassList, clues: Clues, choice?: ColumnChoice): ClassList {
  const reread = classListIn(classList, clues, choice);
  if ('place' in reread) return classList;

  const otherSheets = classList.otherSheets?.map((sheet) => withClues(sheet, clues));
  return otherSheets ? { ...reread, otherSheets } : reread;
}

function personIn(
  cells: Cells,
  { studentColumns, nameColumns, headed }: Layout,
): Person & { names: string[] } {
  // Under a heading that we know, even "R2D2" is a name, and "alee" is an ID.
  const nameOf = (columns: number[]): string =>
    columns.every((column) => headed.names.includes(column))
      ? textIn(cells, columns)
      : nameIn(cells, columns);
  const names = [...new Set(nameColumns.map(nameOf))].filter((name) => wordsOf(name).length > 0);

  const ids = [
    ...headed.ids.filter((column) => studentColumns.includes(column)).map((column) => idIn(cells[column])),
    ...studentColumns.flatMap((column) => idsInCell(cells[column])),
  ];
  return { name: names[0] ?? '', names, ids: [...new Set(ids)].filter((id) => wordsOf(id).length > 0) };
}

/** A single row that looks like a description may be a student who has only one name. */
const MIN_DESCRIPTIONS = 2;
const MAX_DESCRIPTIONS = 3;

/**
 * How many entries at the top describe the columns, as Google Classroom's rows "Date" and "Points" do. Such a row has
 * no ID, and only a part of a name, while the students have both.
 */
function countDescriptions(
  entries: readonly ListEntry[],
  rows: readonly Cells[],
  { header, nameColumns: [nameColumns = []] }: Layout,
  { submitters }: Clues,
): number {
  const hasId = ({ row, ids }: ListEntry): boolean => ids.length > 0 || rows[row]!.join().includes('@');
  const isComplete = (entry: ListEntry): boolean => hasId(entry) && wordsOf(entry.name).length > 1;
  if (header < 0 || entries.filter(isComplete).length < (entries.length - MAX_DESCRIPTIONS) / 2) return 0;

  const isDescription = (entry: ListEntry): boolean => {
    const [{ name }, cells] = [entry, rows[entry.row]!];
    const hasHalfName = wordsOf(name).length === 1 || nameColumns.some((nth) => textIn(cells, [nth]) === '');
    const hasValues = cells.some((cell, column) => !nameColumns.includes(column) && /\d/.test(cell));
    return (
      !hasId(entry) && hasHalfName && hasValues && !submitters.flat().some((one) => shareAWord(one, name))
    );
  };
  const count = entries.findIndex((entry) => !isDescription(entry));
  return count >= MIN_DESCRIPTIONS && count <= MAX_DESCRIPTIONS && isComplete(entries[count]!) ? count : 0;
}

export function classListIn(file: ListFile, clues: Clues, choice?: ColumnChoice): ClassList | BadInput {
  const { rows, delimiter } = file;
  const layout = layoutOf(rows, clues, choice);
  const { header, platform } = layout;
  const head = rows[header] ?? [];
  const body = rows.slice(header + 1).filter((row) => !isEmptyRow(row));

  const isMarkedLate = lateMarkReader(head);
  const teamColumn = teamColumnIn(platform, { head, body });
  const teams = teamsIn(file, teamColumn);
  const people = new Map(body.map((cells) => [cells, personIn(cells, layout)]));
  // The teacher can still choose a row by its text, and the submissions may yet show where the names are.
  const needsLabels = platform === null && [...people.values()].every(({ name }) => name === '');

  const all: ListEntry[] = [];
  for (const [row, cells] of rows.entries()) {
    const person = people.get(cells);
    if (!person || isMaximumRow(cells) || isSummaryRow(cells) || cells.join() === head.join()) continue;
    if (header >= 0 && !isEmptyRow(cells.slice(head.length))) {
      const message = `it has ${cells.length} cells, but the header has ${head.length}. Put quotation marks around text that contains “${delimiter}”`;
      return { place: `row ${row + 1}`, message };
    }

    const label = needsLabels ? labelOf(cells, layout) : '';
    const platformId = platformIdOf(cells, layout);
    const isNobody = platform === null && person.name === '' && person.ids.length === 0 && label === '';
    if (platformId === null || isNobody) continue;

    const team = teams[row];
    all.push({
      row,
      ...person,
      platformId,
      ...(label && { label }),
      ...(team && { team }),
      ...(isMarkedLate(cells) && { isLate: true }),
    });
  }

  const entries = all.slice(countDescriptions(all, rows, layout, clues));
  if (entries.length === 0) {
    return {
      place: 'file',
      message:
        'it lists no students. Expected a column such as “Name”, “Email” or “ID”, and a row for each student',
    };
  }
  return { ...file, ...layout, entries, teamColumn };
}

function labelOf(cells: Cells, { studentColumns }: Layout): string {
  const texts = cells.filter(
    (cell, column) => /\p{L}/u.test(cell) || (studentColumns.includes(column) && /\d/.test(cell)),
  );
  return texts.slice(0, 4).map(tidy).join(' / ');
}

export const nameOfEntry = ({ row, name, ids, label }: ListEntry): string =>
  name || (label ?? ids[0] ?? `row ${row + 1}`);

/** The IDs that a student may type. Moodle's and Canvas's own numbers can equal another student's by chance. */
export function schoolIdsOf({ ids, platformId }: ListEntry, platform: PlatformName | null): string[] {
  const hasOwnNumbers = platform === 'Moodle' || platform === 'Canvas';
  const isOwnNumber = (id: string): boolean => id.replace(/^\D+/, '') === platformId;
  return ids.filter((id) => !hasOwnNumbers || !isOwnNumber(id));
}

export const idOfEntry = ({ platformId, ids }: ListEntry): string => platformId || (ids[0] ?? '');

/** Tells two students of the same name apart. */
export function labelOfEntry(entry: ListEntry): string {
  const name = nameOfEntry(entry);
  const ids = [...new Set([idOfEntry(entry), ...entry.ids])].filter((id) => id !== '' && id !== name);
  const shown = ids.filter((id) => !/\s/.test(id)).slice(0, 2);
  return `${name} (${[...shown, `row ${entry.row + 1}`].join(', ')})`;
}
