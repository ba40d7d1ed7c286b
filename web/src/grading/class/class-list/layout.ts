/** Finds a class list's header and its columns of names and IDs: as the teacher chose, or else as we propose. */
import { fitsIn, hasPartsOfNames, isWithin, mostAre, type Fit } from './column-fits';
import { headerByContent } from './header-row';
import { formatOf } from './formats';
import { PLATFORM_NAMES, PLATFORMS, type PlatformName } from '../submissions/platforms';
import { proposalFor, type Headed } from './proposal';
import { countFilled, headingOf, isEmptyRow, TOP_ROWS, type Cells } from './cells';
import { isText } from './row-index';

/** What the submissions and their assignment tell about a class list. */
export interface Clues {
  /** For each submitter, the names and IDs to look for. */
  submitters: string[][];
  /** The platforms whose exports the submissions came in. */
  platforms: PlatformName[];
  title: string;
}

export interface ColumnChoice {
  /** The index of the header row, or -1 without one. Undefined leaves that to the proposal. */
  header: number | undefined;
  /** The columns with the students' own names and IDs. */
  columns: number[];
}

export interface Layout {
  platform: PlatformName | null;
  /** The index of the header row, or -1 without one. */
  header: number;
  /** The columns by which students are matched. They take no grade. */
  studentColumns: number[];
  /** The columns, or groups of columns, that each spell a whole name. The first one is shown. */
  nameColumns: number[][];
  /** The columns under known headings. */
  headed: Headed;
  /** The column with the platform's IDs, or -1. */
  platformColumn: number;
  /** Whether this is the gradebook of the platform that exported the submissions, which needs no choice. */
  isSettled: boolean;
  fits: Fit[];
  /** Why the proposed columns may be the wrong ones. */
  doubts: string[];
}

const HEADINGS = {
  first: /^(student)?(first(name)?|givennames?|forename|vorname|prenom|nombre|名)$/,
  last: /^(student)?(last(name)?|surname|familyname|nachname|nom(defamille)?|apellidos?|姓)$/,
  full: /^(students?|(student|full|display|sortable|vollstandiger)?names?|nomcomplet|nombrecompleto|姓名|全名|氏名)$/,
  id: /^((s|u|net|student|user|login|sisuser|sislogin|orgdefined)?id(number|nummer)?|identifier|student(number|no)|username|login|(student)?e?mail(add?resse?)?|matrikel(nummer|nr)|学号|邮箱)$/,
};

export const columnsLike = (heading: RegExp, row: readonly string[]): number[] =>
  row.flatMap((cell, column) => (heading.test(headingOf(cell)) ? [column] : []));

const knownColumns = (row: Cells): number[] =>
  Object.values(HEADINGS).flatMap((heading) => columnsLike(heading, row));

/** The row with the most known headings, since a title above it may look like one too. */
export function headerIn(rows: readonly Cells[]): { header: number; headings: number } {
  const top = rows.slice(0, TOP_ROWS);

  // A column of roles says "Student" in many rows.
  const isRepeated = (row: Cells, column: number): boolean =>
    new Set(top.filter((other) => other[column] === row[column]).map((other) => other.join())).size > 2;

  let best = { header: -1, headings: 0, cells: 0 };
  for (const [header, row] of top.entries()) {
    const headings = knownColumns(row).filter((column) => !isRepeated(row, column)).length;
    const cells = countFilled(row);
    const isWider = headings > 0 && headings === best.headings && cells > best.cells;
    if (headings > best.headings || isWider) best = { header, headings, cells };
  }
  return best;
}

/** The platform that wrote the table, and the column with its IDs. */
function platformOf(head: readonly string[], body: readonly string[][]): [PlatformName | null, number] {
  for (const platform of PLATFORM_NAMES) {
    const column = formatOf(platform).idColumn({ head, body });
    if (column >= 0) return [platform, column];
  }
  return [null, -1];
}

function nameColumnsIn(head: readonly string[]): number[] {
  const [first] = columnsLike(HEADINGS.first, head);
  const [last] = columnsLike(HEADINGS.last, head);
  const full = columnsLike(HEADINGS.full, head).at(-1);
  // If the table has only one of "First name" and "Surname", a column "Name" has the other half of the name.
  const halves = [first ?? full, last ?? full];
  return [...new Set(halves)].filter((column) => column !== undefined);
}

function headedIn(head: Cells, body: readonly Cells[], platformColumn: number): Headed {
  const ids = [...new Set([platformColumn, ...columnsLike(HEADINGS.id, head)])].filter(
    (column) => column >= 0,
  );
  if (head.length > 0) {
    const names = [HEADINGS.first, HEADINGS.last, HEADINGS.full].flatMap((heading) =>
      columnsLike(heading, head),
    );
    return { ids, names, preferred: nameColumnsIn(head) };
  }

  // A list with only one column of text leaves no choice.
  const withText = new Set(body.flatMap((row) => [...row.keys()].filter((column) => isText(row[column]))));
  return { ids, names: [], preferred: withText.size === 1 ? [...withText] : [] };
}

/** The ways to read a whole name in the chosen columns. Those under known headings come first. */
function nameColumnsAmong(
  chosen: number[],
  body: readonly Cells[],
  fits: readonly Fit[],
  headed: Headed,
): number[][] {
  const hasText = (column: number): boolean =>
    !headed.ids.includes(column) && mostAre(body, [column], isText);
  const fitting = fits.map(({ columns }) => columns).filter((columns) => columns.some(hasText));
  const isSameAsPreferred = (columns: number[]): boolean => isWithin(columns, headed.preferred);

  const all = [
    ...fitting.filter((columns) => isWithin(columns, headed.names) && !isSameAsPreferred(columns)),
    headed.preferred,
    ...fitting,
  ].filter((columns) => columns.length > 0 && isWithin(columns, chosen));

  // "Ann" is not enough where another column has the rest of her name.
  const countFitting = (columns: number[]): number =>
    fits.find((fit) => fit.columns.join() === columns.join())?.submitters.size ?? 0;
  const completes = (other: number[], columns: number[]): boolean =>
    other === headed.preferred ||
    hasPartsOfNames(body, columns) ||
    countFitting(other) >= countFitting(columns);
  const isHalf = (columns: number[]): boolean =>
    all.some(
      (other) => other.length > columns.length && isWithin(columns, other) && completes(other, columns),
    );
  const whole = all.filter((columns) => !isHalf(columns));
  return whole.length > 0 ? whole : [chosen.filter(hasText)];
}

export function layoutOf(rows: readonly string[][], clues: Clues, choice?: ColumnChoice): Layout {
  const bodyBelow = (header: number) => rows.slice(header + 1).filter((row) => !isEmptyRow(row));

  let header = choice?.header ?? headerIn(rows).header;
  const mayChooseHeader = choice?.header === undefined;
  if (mayChooseHeader && header < 0 && platformOf(rows[0] ?? [], rows.slice(1))[0] !== null) header = 0;

  const [platform, platformColumn] = header < 0 ? [null, -1] : platformOf(rows[header]!, bodyBelow(header));
  let headed = headedIn(rows[header] ?? [], bodyBelow(header), platformColumn);

  const isOwnExport = platform !== null && clues.platforms.includes(platform);
  const isSettled = isOwnExport && (PLATFORMS[platform].matchBy !== 'name' || headed.preferred.length > 0);
  const fits = isSettled && !choice ? [] : fitsIn(rows, header, clues.submitters);

  // One word above a wider table may be its title, such as "Students", and then says nothing about the first column.
  const mayBeTitle =
    countFilled(rows[header] ?? []) === 1 && bodyBelow(header).some((row) => countFilled(row) > 1);
  if (mayBeTitle && fits[0]) headed = { ...headed, names: [], preferred: [] };
  if (mayChooseHeader && fits[0] && (header < 0 || mayBeTitle))
    header = Math.max(header, headerByContent(rows, fits[0], clues.title));

  const { columns, doubts } = proposalFor(rows, header, fits, headed);
  const studentColumns = choice?.columns ?? columns;
  const nameColumns = nameColumnsAmong(studentColumns, bodyBelow(header), fits, headed);
  return { platform, header, studentColumns, nameColumns, headed, platformColumn, isSettled, fits, doubts };
}
