/** Reads a class: a platform's gradebook, any other table, or a list of names. */
import Papa from 'papaparse';
import { decoded, encodingOf, NoText } from '../../engine/decoded';
import type { BadInput } from '../../engine/protocol';
import { BYTE_ORDER_MARK } from '../csv';
import { keyOfName, tidy, wordsOf, type Person } from './names';
import { formatOf, PLATFORM_NAMES, PLATFORMS, type PlatformName, type Table } from './platforms';
import { headingOf, isEmptyRow, isPointsRow } from './roster-cells';

export const MAX_ROSTER_BYTES = 10_000_000;

export interface RosterEntry extends Person {
  /** Its index in the roster's `rows`. */
  row: number;
  /** The number or username by which the roster's platform names this student's uploads. */
  platformId: string;
  /** The student's team, if the roster has a column for it. */
  team?: string;
  /** Set if the row marks the submission as late. */
  isLate?: true;
}

export interface Roster {
  platform: PlatformName | null;
  /** Every row of the file, also titles and empty ones. */
  rows: string[][];
  /** The index of the header row, or -1 without one. */
  header: number;
  /** The columns with names and IDs. */
  studentColumns: number[];
  entries: RosterEntry[];
  delimiter: string;
  lineEnd: string;
  hasByteOrderMark: boolean;
}

/** Keeps the byte order mark, which Excel needs to read the file again. Throws a `NoText`. */
export function decodeRoster(bytes: Uint8Array<ArrayBuffer>): string {
  const start = String.fromCharCode(...bytes.subarray(0, 4));
  if (start === 'PK\x03\x04' || start === '\xd0\xcf\x11\xe0') {
    throw new NoText('this is a workbook: save it as “CSV UTF-8” first');
  }
  const isMarked = start.startsWith('\xef\xbb\xbf') || encodingOf(bytes) !== 'utf-8';
  return (isMarked ? BYTE_ORDER_MARK : '') + decoded(bytes);
}

const HEADINGS = {
  first: /^(student)?(first(name)?|givennames?|forename|vorname|prenom|nombre|名)$/,
  last: /^(student)?(last(name)?|surname|familyname|nachname|nom(defamille)?|apellidos?|姓)$/,
  full: /^(students?|(student|full|display|sortable|vollstandiger)?names?|nomcomplet|nombrecompleto|姓名|全名|氏名)$/,
  id: /^((s|u|net|student|user|login|sisuser|sislogin|orgdefined)?id(number|nummer)?|identifier|student(number|no)|username|login|(student)?e?mail(add?resse?)?|matrikel(nummer|nr)|学号|邮箱)$/,
};

const columnsLike = (heading: RegExp, row: readonly string[]): number[] =>
  row.flatMap((cell, column) => (heading.test(headingOf(cell)) ? [column] : []));

const knownColumns = (row: readonly string[]): number[] =>
  Object.values(HEADINGS).flatMap((heading) => columnsLike(heading, row));

/** The header is among this many rows at the top. */
const TOP_ROWS = 30;

/** The row with the most known headings, since a title above it may look like one too. */
function headerIn(rows: readonly string[][]): { header: number; headings: number } {
  let best = { header: -1, headings: 0, cells: 0 };
  for (const [header, row] of rows.slice(0, TOP_ROWS).entries()) {
    const headings = knownColumns(row).length;
    const cells = row.filter((cell) => cell !== '').length;
    const isWider = headings > 0 && headings === best.headings && cells > best.cells;
    if (headings > best.headings || isWider) best = { header, headings, cells };
  }
  return best;
}

/** Counting separators is not enough: with semicolons, every "Lee, Ann" has an unquoted comma. */
function delimiterOf(text: string): string {
  let best = { delimiter: ',', score: 0 };
  for (const delimiter of ['\t', ';', '|', ',']) {
    const rows = Papa.parse<string[]>(text, { delimiter, preview: TOP_ROWS, skipEmptyLines: true }).data;
    const splitsMost = rows.filter((row) => row.length > 1).length > rows.length / 2;
    const score = 2 * headerIn(rows).headings + Number(splitsMost);
    if (score > best.score || (score === best.score && score % 2 === 0)) best = { delimiter, score };
  }
  return best.delimiter;
}

/** The platform that wrote the table, and the column with its IDs. */
function platformOf(head: readonly string[], body: readonly string[][]): [Roster['platform'], number] {
  for (const platform of PLATFORM_NAMES) {
    const column = formatOf(platform).idColumn({ head, body });
    if (column >= 0) return [platform, column];
  }
  return [null, -1];
}

/** Brightspace puts "#" before an ID, so that spreadsheets keep its leading zeros. */
const idIn = (cell: string): string => keyOfName(cell).replace(/^#/, '');

/** A platform gives every student an ID, so a row without one is a sum or a note. Null for such a row. */
function platformIdOf(platform: PlatformName | null, { name, ids }: Person, cell = ''): string | null {
  if (platform === null) return wordsOf([name, ...ids].join(' ')).length > 0 ? '' : null;

  const { matchBy } = PLATFORMS[platform];
  if (matchBy === 'username') return idIn(cell) || null;

  const hasNumberOrEmail = ids.some((id) => /[\d@]/.test(id));
  if (matchBy === 'name') return hasNumberOrEmail || idIn(cell) !== '' ? '' : null;
  return hasNumberOrEmail ? (/\d+/.exec(cell)?.[0] ?? '') : null;
}

function nameColumnsIn(head: readonly string[]): number[] {
  const [first] = columnsLike(HEADINGS.first, head);
  const [last] = columnsLike(HEADINGS.last, head);
  const full = columnsLike(HEADINGS.full, head).at(-1);
  // Beside "First name" or "Surname" alone, "Name" is the other half.
  const halves = [first ?? full, last ?? full];
  return [...new Set(halves)].filter((column) => column !== undefined);
}

const FULL_NAME = /^[\p{L}\p{M}'’.-]+(,? [\p{L}\p{M}'’.-]+)+$/u;

/** For a heading that we don't know: the first column in which most rows have a full name of their own. */
function columnsWithNames(head: readonly string[], body: readonly string[][]): number[] {
  const column = head.findIndex((_, nth) => {
    const names = body.map((row) => tidy(row[nth] ?? '')).filter((cell) => FULL_NAME.test(cell));
    return new Set(names).size > body.length / 2;
  });
  return column < 0 ? [] : [column];
}

/** Without a header, the name is in the first cell or two that hold no ID. */
function personWithoutHeader(row: readonly string[]): Person {
  const cells = row.filter((cell) => cell.trim() !== '');
  const isId = (cell: string): boolean => /[\d@]/.test(cell) && !/\s/.test(cell.trim());
  const [first = '', second] = cells.filter((cell) => !isId(cell));
  const ids = cells.filter(isId).map(keyOfName);
  if (second?.startsWith(' ')) return { name: tidy(`${first},${second}`), ids };
  return { name: tidy(first.trim().includes(' ') ? first : `${first} ${second ?? ''}`), ids };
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

  // In any language, the group comes before the grade (mod/assign/gradingtable.php). Without groups, this finds the
  // status, which is no upload's name.
  return table.head.findIndex((_, column) => formatOf(platform).takesGrades(column, table)) - 1;
}

export function readRoster(file: string): Roster | BadInput {
  const hasByteOrderMark = file.startsWith(BYTE_ORDER_MARK);
  const lineEnd = /^[^\n]*\r/.test(file) ? '\r\n' : '\n';
  // Papa Parse expects one kind of line end. Those within quoted cells must stay as they are.
  const text = file
    .slice(Number(hasByteOrderMark))
    .replace(/(?<![^,;\t|\r\n"])"[^"]*"|\r\n?/g, (found) => (found.startsWith('"') ? found : '\n'))
    .replace(/\n$/, '');
  const delimiter = delimiterOf(text);
  const parsed = Papa.parse<string[]>(text, { delimiter, newline: '\n' });
  const [error] = parsed.errors;
  if (error)
    return { place: `row ${(error.row ?? 0) + 1}`, message: 'a quotation mark is missing or misplaced' };

  let rows = parsed.data;
  let { header } = headerIn(rows);
  if (header < 0 && platformOf(rows[0] ?? [], rows.slice(1))[0] !== null) header = 0;
  const head = rows[header] ?? [];
  // In a single column, a comma is part of a name.
  if (head.length === 1) rows = rows.map((row) => [row.join(delimiter)]);
  const body = rows.slice(header + 1).filter((row) => !isEmptyRow(row));
  const [platform, platformColumn] = platformOf(head, body);
  let nameColumns = nameColumnsIn(head);
  if (nameColumns.length === 0 && platform === null) nameColumns = columnsWithNames(head, body);
  const idColumns = [...new Set([...(platform ? [platformColumn] : []), ...columnsLike(HEADINGS.id, head)])];

  const isMarkedLate = lateMarkReader(head);
  const teamColumn = teamColumnIn(platform, { head, body });
  const entries: RosterEntry[] = [];
  for (const [row, cells] of rows.entries()) {
    if (row <= header || isPointsRow(cells) || cells.join() === head.join()) continue;
    if (header >= 0 && !isEmptyRow(cells.slice(head.length))) {
      const message = `it has ${cells.length} cells, but the header has ${head.length}. Put quotation marks around text that contains “${delimiter}”`;
      return { place: `row ${row + 1}`, message };
    }
    const at = (columns: number[]): string[] =>
      columns.map((column) => tidy(cells[column] ?? '')).filter(Boolean);
    const { name, ids } =
      header < 0
        ? personWithoutHeader(cells)
        : { name: at(nameColumns).join(' '), ids: at(idColumns).map(idIn).filter(Boolean) };
    const platformId = platformIdOf(platform, { name, ids }, cells[platformColumn]);
    if (platformId === null) continue;

    const [team] = at([teamColumn]);
    entries.push({
      row,
      name,
      ids,
      platformId,
      ...(team && { team }),
      ...(isMarkedLate(cells) && { isLate: true }),
    });
  }
  if (entries.length === 0) {
    return {
      place: 'file',
      message:
        'it lists no students. Expected a column such as “Name”, “Email” or “ID”, and a row for each student',
    };
  }
  const studentColumns = [...nameColumns, ...idColumns];
  return { platform, rows, header, studentColumns, entries, delimiter, lineEnd, hasByteOrderMark };
}

export const nameOfEntry = ({ name, ids }: RosterEntry): string => name || ids[0]!;

/** Tells two students of the same name apart. */
export const labelOfEntry = (entry: RosterEntry): string => `${nameOfEntry(entry)} (row ${entry.row + 1})`;
