/** Writes the totals into one column of a roster, so that the platform that exported it can import it. */
import { BYTE_ORDER_MARK, inQuotes, quoted, withoutFormulas } from '../csv';
import { keyOfName, wordsOf } from './names';
import { formatOf, PLATFORMS, type Table } from './platforms';
import type { Roster } from './roster';
import { headingOf, isEmptyRow, isPointsRow, numberInCell, widthOf } from './roster-cells';
import { rounded } from './counting';
import type { Sheet } from './sheet';

export interface GradeColumn {
  /** Null for a column that has to be added. */
  index: number | null;
  heading: string;
}

const studentRows = ({ rows, entries }: Roster): string[][] => entries.map(({ row }) => rows[row]!);

function tableOf(roster: Roster): Table {
  const { rows, header } = roster;
  return { head: rows[header] ?? [], body: [...studentRows(roster), ...rows.filter(isPointsRow)] };
}

/** For a missing grade, Moodle writes "-" and Blackboard writes the attempt's status. */
const isBlank = (cell = ''): boolean => /^(-|needs\s+(grading|marking)|in\s+progress)?$/i.test(cell.trim());

const titleIn = ({ platform }: Roster, heading: string): string =>
  heading.replace(formatOf(platform).decoration, '');

const DEFAULT_TITLE = 'Raft Playground';

const GRADE_HEADING = /^(grade|score|points|marks?|punkte|bewertung|成绩|分数)$/;

/** The existing columns that can take a grade. */
export function gradeColumns(roster: Roster): GradeColumn[] {
  const table = tableOf(roster);
  return table.head
    .map((heading, index) => ({ index, heading }))
    .filter(({ index, heading }) => heading.trim() !== '' && !roster.studentColumns.includes(index))
    .filter(({ index }) => formatOf(roster.platform).takesGrades(index, table));
}

/** What the platform says the assignment is worth; NaN if it does not say. */
export function maximumOf(roster: Roster, { index }: GradeColumn): number {
  if (index === null) return Number.NaN;

  // Google Classroom has a row "Points" above the students.
  const above = roster.rows.slice(roster.header + 1, roster.entries[0]!.row);
  const pointsRow = above.find((row) => headingOf(row[0] ?? '') === 'points');
  if (pointsRow) return numberInCell(pointsRow[index]);

  return formatOf(roster.platform).maximum(index, tableOf(roster));
}

/** A column for extra credit is out of 0, and takes points as they are. */
export function hasOtherMaximum(roster: Roster, column: GradeColumn, most: number): boolean {
  const maximum = maximumOf(roster, column);
  return maximum > 0 && most > 0 && maximum !== most;
}

export const canAddColumn = ({ platform }: Roster): boolean => formatOf(platform).newColumn !== null;

export function newColumn(roster: Roster, title: string): GradeColumn {
  const suffix = formatOf(roster.platform).newColumn?.suffix;
  const heading = title || DEFAULT_TITLE;
  return { index: null, heading: suffix ? titleIn(roster, heading) + suffix : heading };
}

/** The column with this heading, or else a new one. Null if several have it. */
export function columnNamed(roster: Roster, name: string): GradeColumn | null {
  const named = gradeColumns(roster).filter(({ heading }) => {
    const spellings = [heading, titleIn(roster, heading), newColumn(roster, heading).heading];
    return spellings.map(keyOfName).includes(keyOfName(name));
  });
  return named.length > 1 ? null : (named[0] ?? newColumn(roster, name));
}

/** The column for an assignment with this title and these points. Null if the teacher has to choose. */
export function columnFor(roster: Roster, title: string, most: number): GradeColumn | null {
  const columns = gradeColumns(roster);
  if (!canAddColumn(roster)) return columns.length === 1 ? columns[0]! : null;
  const named = columnNamed(roster, title || DEFAULT_TITLE);
  if (named?.index !== null) return named;

  const phrase = (text: string): string => ` ${wordsOf(text).join(' ')} `;
  const resemblesTitle = ({ heading }: GradeColumn): boolean => {
    const [ours, theirs] = [phrase(title), phrase(titleIn(roster, heading))];
    return ours.includes(theirs) || theirs.includes(ours);
  };
  // Anything less than the exact title may be another assignment, whose grades must not be replaced.
  const isUnused = ({ index }: GradeColumn): boolean =>
    studentRows(roster).every((row) => isBlank(row[index!]) || isExcused(row[index!]));
  let likely = columns.filter(resemblesTitle);
  if (likely.length === 0 && roster.platform === null) {
    likely = columns.filter((column) => GRADE_HEADING.test(headingOf(column.heading)) && isUnused(column));
    if (likely.length === 0) return named;
  }
  if (columns.length === 0) return named;
  // Among several assignments, equal points are too often a coincidence.
  if (columns.length === 1 && maximumOf(roster, columns[0]!) === most) likely = columns;
  return likely.length === 1 && isUnused(likely[0]!) ? likely[0]! : null;
}

const isExcused = (cell = ''): boolean => /^(ex|exempt)$/i.test(cell.trim());

/** Leaves "-", "-2" and "- good work" alone: the platform would import the apostrophe as a change. */
function guarded(cell: string, isName: boolean): string {
  const canCompute = /[=＝|]|\w[(（]|^\s*[@＠]|^\s*[+-]\w+[+*]|^\s*[+-].*\b\$?[a-z]{1,3}\$?\d/i.test(cell);
  return canCompute || (isName && !isBlank(cell)) ? withoutFormulas(cell) : cell;
}

export type DecimalMark = '.' | ',';

/** What only the teacher knows about her gradebook. */
export interface Answers {
  /** Whether totals are scaled to the column's maximum, if that differs. */
  scales?: boolean | undefined;
  decimalMark?: DecimalMark | undefined;
}

export interface Gradebook {
  /** Null until the teacher has answered every question. */
  text: string | null;
  /** The answers that this gradebook depends on. */
  questions: (keyof Answers)[];
  /** How many students got a grade. */
  filled: number;
  warnings: string[];
}

/** Undefined for a list with semicolons that has only whole numbers. Its spreadsheet may read 4.5 as a date. */
function decimalMarkOf({ platform, delimiter, rows }: Roster): DecimalMark | undefined {
  if (platform !== null || delimiter === ',') return '.';

  const has = (pattern: RegExp): boolean => rows.some((row) => row.some((cell) => pattern.test(cell.trim())));
  if (has(/^-?\d+,\d\d?$/)) return ',';
  return delimiter !== ';' || has(/^-?\d+\.\d\d?$/) ? '.' : undefined;
}

/** A workbook has formulas and formats that a CSV file would get wrong, so most of its columns are left out. */
function savedColumns(roster: Roster, grade: GradeColumn): number[] {
  const all = Array.from({ length: widthOf(roster.rows) }, (_, column) => column);
  if (!roster.worksheet) return all;

  const { platform, platformColumn, studentColumns, teamColumn } = roster;
  const own = [...studentColumns, platformColumn, teamColumn, grade.index];
  const table = tableOf(roster);
  return all.filter((column) => own.includes(column) || formatOf(platform).importNeeds?.(column, table));
}

/** A copy of the roster's rows, and the index of the grade in them. Empty rows are not copied. */
function rowsToSave(roster: Roster, grade: GradeColumn): { rows: string[][]; index: number } {
  const { header, studentColumns, worksheet } = roster;
  const columns = savedColumns(roster, grade);
  const index = grade.index === null ? columns.length : columns.indexOf(grade.index);

  const emptyRow = Array<string>(Math.max(columns.length, index + 1)).fill('');
  const rows = roster.rows.map((row, nth) => {
    if (isEmptyRow(row) && nth !== header) return worksheet ? emptyRow : row;

    // Importers need the same number of cells in every row below a title.
    const length = nth < header && !worksheet ? row.length : emptyRow.length;
    return Array.from({ length }, (_, place) => {
      const column = columns[place] ?? -1;
      return guarded(row[column] ?? '', header < 0 || studentColumns.includes(column));
    });
  });
  return { rows, index };
}

/** How the grades get into the teacher's workbook. Undefined if the file is for a platform, or was text. */
export function pasteAdvice(roster: Roster, grade: GradeColumn): string | undefined {
  if (!roster.worksheet || roster.platform) return undefined;

  const columns = savedColumns(roster, grade);
  const from = lettersOfColumn(grade.index === null ? columns.length : columns.indexOf(grade.index));
  const to = lettersOfColumn(grade.index ?? widthOf(roster.rows));

  // A spreadsheet refuses to paste over a title that is merged across the columns.
  const first = Math.max(roster.header, 0) + 1;
  const last = roster.entries.at(-1)!.row + 1;
  return `The saved CSV file has the same rows as the sheet “${roster.worksheet.name}”. Open it, copy the cells ${from}${first} to ${from}${last}, and paste their values into cell ${to}${first} of that sheet.`;
}

/** 0 is "A", and 26 is "AA". */
const lettersOfColumn = (index: number): string =>
  index < 0 ? '' : lettersOfColumn(Math.floor(index / 26) - 1) + String.fromCharCode(65 + (index % 26));

export function fillGradebook(
  roster: Roster,
  { students, most }: Sheet,
  column: GradeColumn,
  answers: Answers = {},
): Gradebook {
  const { platform, header } = roster;
  const format = formatOf(platform);
  const { rows, index } = rowsToSave(roster, column);

  const questions = new Set<keyof Answers>();
  if (hasOtherMaximum(roster, column, most)) questions.add('scales');
  const factor = questions.has('scales') && answers.scales ? maximumOf(roster, column) / most : 1;

  const ownMark = decimalMarkOf(roster);
  function written(points: number): string {
    if (ownMark === undefined && !Number.isInteger(points)) questions.add('decimalMark');
    return String(points).replace('.', ownMark ?? answers.decimalMark ?? '.');
  }

  if (column.index === null) {
    if (header >= 0) rows[header]![index] = withoutFormulas(column.heading);
    const pointsRow = rows[roster.rows.findIndex(isPointsRow)];
    if (pointsRow) pointsRow[index] = written(most);
  }

  const warnings = importWarnings(roster, column, most);
  let filled = 0;
  for (const { entry, name, total } of students) {
    if (entry === null) continue;
    const row = rows[entry.row]!;
    const before = row[index];
    // Canvas would take an emptied cell as an order to delete the grade.
    if (total === null || isExcused(before)) {
      if (!isBlank(before)) warnings.push(`${name} keeps the earlier “${before}”.`);
      continue;
    }

    const grade = factor === 1 ? total : rounded(total * factor);
    if (!isBlank(before) && numberInCell(before) !== grade)
      warnings.push(`${name}: ${grade} replaces “${before}”.`);
    row[index] = written(grade);
    filled += 1;
  }

  if (format.lastColumn) endRowsWith(format.lastColumn, rows.slice(header));
  const isAnswered = [...questions].every((question) => answers[question] !== undefined);
  return { text: isAnswered ? fileOf(roster, rows) : null, questions: [...questions], filled, warnings };
}

function importWarnings(roster: Roster, column: GradeColumn, most: number): string[] {
  const { platform, entries } = roster;
  const format = formatOf(platform);
  const warnings: string[] = [];

  const advice =
    column.index === null ? format.newColumn?.advice?.(most) : format.warningFor?.(column.heading);
  if (advice) warnings.push(advice);

  const lacksNames = roster.doubts.length === 0 && entries.every(({ name }) => name === '');
  if (platform && PLATFORMS[platform].matchBy === 'name' && lacksNames) {
    warnings.push(
      `${platform} labels uploads by name, but this gradebook has no names. Export it with first and last names.`,
    );
  }
  return warnings;
}

/** Moves a column to the end, or adds it there. The first row is the header. */
function endRowsWith({ heading, cell }: { heading: string; cell: string }, rows: string[][]): void {
  const index = rows[0]!.map(headingOf).indexOf(headingOf(heading));
  for (const [nth, row] of rows.entries()) {
    if (isEmptyRow(row)) continue;
    if (index >= 0) row.splice(index, 1);
    row.push(nth === 0 ? heading : cell);
  }
}

function fileOf(roster: Roster, all: string[][]): string {
  const { platform, header, lineEnd, hasByteOrderMark } = roster;
  const delimiter = roster.savedDelimiter ?? roster.delimiter;
  const { delimiters = [delimiter], needsQuotes, lastColumn } = formatOf(platform);
  const separator = delimiters.includes(delimiter) ? delimiter : delimiters[0]!;
  const written = (cell: string): string => (needsQuotes ? inQuotes(cell) : quoted(cell, separator));

  // The platforms take the first row for the header. Canvas may have a row of empty cells below it.
  const isIncluded = (row: string[]): boolean => !isEmptyRow(row) || (row.length > 1 && !lastColumn);
  const rows = platform ? all.slice(header).filter(isIncluded) : all;

  const lines = rows.map((row) => row.map(written).join(separator) + lineEnd);
  return (hasByteOrderMark ? BYTE_ORDER_MARK : '') + lines.join('');
}
