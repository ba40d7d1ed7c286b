/** Writes the totals into one column of a class list, so that the platform that exported it can import it. */
import { BYTE_ORDER_MARK, inQuotes, quoted, withoutFormulas } from '../../csv';
import { keyOfName, wordsOf } from '../names/names';
import { formatOf, type Table } from '../class-list/formats';
import { PLATFORMS } from '../submissions/platforms';
import type { ClassList, ListEntry } from '../class-list/class-list';
import { headingOf, isEmptyRow, isMaximumRow, numberInCell, widthOf } from '../class-list/cells';
import { rounded } from '../class-table/counting';
import type { ClassTable } from '../class-table/class-table';

export interface GradeColumn {
  /** Null for a column that has to be added. */
  index: number | null;
  heading: string;
}

const studentRows = ({ rows, entries }: ClassList): string[][] => entries.map(({ row }) => rows[row]!);

function tableOf(classList: ClassList): Table {
  const { rows, header } = classList;
  return { head: rows[header] ?? [], body: [...studentRows(classList), ...rows.filter(isMaximumRow)] };
}

/** For a missing grade, Moodle writes "-" and Blackboard writes the attempt's status. */
const isBlank = (cell = ''): boolean => /^(-|needs\s+(grading|marking)|in\s+progress)?$/i.test(cell.trim());

const titleIn = ({ platform }: ClassList, heading: string): string =>
  heading.replace(formatOf(platform).decoration, '');

const DEFAULT_TITLE = 'Raft Playground';

const GRADE_HEADING = /^(grade|score|points|marks?|punkte|bewertung|成绩|分数)$/;

/** The existing columns that can take a grade. */
export function gradeColumns(classList: ClassList): GradeColumn[] {
  const table = tableOf(classList);
  return table.head
    .map((heading, index) => ({ index, heading }))
    .filter(({ index, heading }) => heading.trim() !== '' && !classList.studentColumns.includes(index))
    .filter(({ index }) => formatOf(classList.platform).takesGrades(index, table));
}

/** What the list says that the column is out of; NaN if it does not say. */
export function maximumOf(classList: ClassList, { index }: GradeColumn): number {
  if (index === null) return Number.NaN;

  // Google Classroom has a row "Points" above the students.
  const above = classList.rows.slice(classList.header + 1, classList.entries[0]!.row);
  const pointsRow = above.find((row) => headingOf(row[0] ?? '') === 'points');
  if (pointsRow) return numberInCell(pointsRow[index]);

  return formatOf(classList.platform).maximum(index, tableOf(classList));
}

/** What a full score becomes in the column. Null if it exists and the list does not say, so that the teacher has to. */
export function knownMaximum(classList: ClassList, column: GradeColumn, max: number): number | null {
  if (column.index === null || max === 0) return max;

  const maximum = maximumOf(classList, column);
  if (Number.isNaN(maximum)) return null;

  // A column for extra credit is out of 0, and takes points as they are.
  return maximum > 0 ? maximum : max;
}

export const canAddColumn = ({ platform }: ClassList): boolean => formatOf(platform).newColumn !== null;

export function newColumn(classList: ClassList, title: string): GradeColumn {
  const suffix = formatOf(classList.platform).newColumn?.suffix;
  const heading = title || DEFAULT_TITLE;
  return { index: null, heading: suffix ? titleIn(classList, heading) + suffix : heading };
}

/** The column with this heading, or else a new one. Null if several have it. */
export function columnNamed(classList: ClassList, name: string): GradeColumn | null {
  const named = gradeColumns(classList).filter(({ heading }) => {
    const spellings = [heading, titleIn(classList, heading), newColumn(classList, heading).heading];
    return spellings.map(keyOfName).includes(keyOfName(name));
  });
  return named.length > 1 ? null : (named[0] ?? newColumn(classList, name));
}

/** The column for an assignment with this title and these points. Null if the teacher has to choose. */
export function columnFor(classList: ClassList, title: string, max: number): GradeColumn | null {
  const columns = gradeColumns(classList);
  if (!canAddColumn(classList)) return columns.length === 1 ? columns[0]! : null;

  // A column with exactly this title is the right one. If several have it, `named` is null.
  const named = columnNamed(classList, title || DEFAULT_TITLE);
  if (named?.index !== null) return named;

  const phrase = (text: string): string => ` ${wordsOf(text).join(' ')} `;
  const resemblesTitle = ({ heading }: GradeColumn): boolean => {
    const [ours, theirs] = [phrase(title), phrase(titleIn(classList, heading))];
    return ours.includes(theirs) || theirs.includes(ours);
  };

  // Anything less than the exact title may be another assignment, whose grades must not be replaced.
  const isUnused = ({ index }: GradeColumn): boolean =>
    studentRows(classList).every((row) => isBlank(row[index!]) || isExcused(row[index!]));

  let likely = columns.filter(resemblesTitle);
  if (likely.length === 0 && classList.platform === null) {
    likely = columns.filter((column) => GRADE_HEADING.test(headingOf(column.heading)) && isUnused(column));
    if (likely.length === 0) return named;
  }
  if (columns.length === 0) return named;

  // An equal maximum counts only for a single column. Among several, it is too often a coincidence.
  if (columns.length === 1 && maximumOf(classList, columns[0]!) === max) likely = columns;
  return likely.length === 1 && isUnused(likely[0]!) ? likely[0]! : null;
}

const isExcused = (cell = ''): boolean => /^(ex|exempt)$/i.test(cell.trim());

/** Escapes a possible formula with an apostrophe. Skips "-2" and "- good", or the platform would import a change. */
function withFormulaEscaped(cell: string, isName: boolean): string {
  const canCompute = /[=＝|]|\w[(（]|^\s*[@＠]|^\s*[+-]\w+[+*]|^\s*[+-].*\b\$?[a-z]{1,3}\$?\d/i.test(cell);
  return canCompute || (isName && !isBlank(cell)) ? withoutFormulas(cell) : cell;
}

export type DecimalMark = '.' | ',';

/** What only the teacher can confirm about her gradebook. */
export interface Answers {
  /** What a full score becomes in the column. */
  outOf: number;
  decimalMark?: DecimalMark | undefined;
  /** Whether the teacher has asked to replace this cell. Otherwise it stays. */
  replaces?: (cell: Omit<DifferingCell, 'isReplaced'>) => boolean;
}

/** A filled cell that differs from the student's grade, such as one with the teacher's penalty for late work. */
export interface DifferingCell {
  entry: ListEntry;
  label: string;
  before: string;
  grade: number;
  isReplaced: boolean;
}

export interface Gradebook {
  /** Null if the list cannot take points, or until the teacher has chosen a decimal mark that it needs. */
  text: string | null;
  needsDecimalMark: boolean;
  /** How many students got a grade. */
  filled: number;
  differing: DifferingCell[];
  warnings: string[];
  /** How the grades get into the teacher's workbook. Undefined if the file is for a platform, or was text. */
  pasteAdvice: string | undefined;
}

/** Undefined for a list with semicolons and only whole numbers. Its spreadsheet may read 4.5 as a date, so we ask. */
function decimalMarkOf({ platform, delimiter, rows }: ClassList): DecimalMark | undefined {
  if (platform !== null || delimiter === ',') return '.';

  const has = (pattern: RegExp): boolean => rows.some((row) => row.some((cell) => pattern.test(cell.trim())));
  if (has(/^-?\d+,\d\d?$/)) return ',';
  return delimiter !== ';' || has(/^-?\d+\.\d\d?$/) ? '.' : undefined;
}

/** A workbook has formulas and formats that a CSV file would get wrong, so most of its columns are left out. */
function savedColumns(classList: ClassList, grade: GradeColumn): number[] {
  const all = Array.from({ length: widthOf(classList.rows) }, (_, column) => column);
  if (!classList.worksheet) return all;

  const { platform, platformColumn, studentColumns, teamColumn } = classList;
  const own = [...studentColumns, platformColumn, teamColumn, grade.index];
  const table = tableOf(classList);
  return all.filter((column) => own.includes(column) || formatOf(platform).importNeeds?.(column, table));
}

/** A copy of the class list's rows, and the index of the grade in them. Empty rows are not copied. */
function rowsToSave(classList: ClassList, grade: GradeColumn): { rows: string[][]; index: number } {
  const { header, studentColumns, worksheet } = classList;
  const columns = savedColumns(classList, grade);
  const index = grade.index === null ? columns.length : columns.indexOf(grade.index);

  const emptyRow = Array<string>(Math.max(columns.length, index + 1)).fill('');
  const rows = classList.rows.map((row, nth) => {
    if (isEmptyRow(row) && nth !== header) return worksheet ? emptyRow : row;

    // Importers need the same number of cells in every row below a title.
    const length = nth < header && !worksheet ? row.length : emptyRow.length;
    return Array.from({ length }, (_, place) => {
      const column = columns[place] ?? -1;
      return withFormulaEscaped(row[column] ?? '', header < 0 || studentColumns.includes(column));
    });
  });
  return { rows, index };
}

/** The range ends at the last row that got a grade, because a row below may have a formula for the average. */
function pasteAdvice(
  classList: ClassList,
  grade: GradeColumn,
  filledRows: readonly number[],
): string | undefined {
  if (!classList.worksheet || classList.platform || filledRows.length === 0) return undefined;

  const columns = savedColumns(classList, grade);
  const from = lettersOfColumn(grade.index === null ? columns.length : columns.indexOf(grade.index));
  const to = lettersOfColumn(grade.index ?? widthOf(classList.rows));

  // A spreadsheet refuses to paste over a title that is merged across the columns.
  const first = Math.max(classList.header, 0) + 1;
  const last = filledRows.reduce((lowest, row) => Math.max(lowest, row)) + 1;
  return `The saved CSV file has the same rows as the sheet “${classList.worksheet.name}”. Open it, copy the cells ${from}${first} to ${from}${last}, and paste their values into cell ${to}${first} of that sheet.`;
}

/** 0 is "A", and 26 is "AA". */
const lettersOfColumn = (index: number): string =>
  index < 0 ? '' : lettersOfColumn(Math.floor(index / 26) - 1) + String.fromCharCode(65 + (index % 26));

export const gradeFor = (total: number, max: number, outOf: number): number =>
  outOf === max || max === 0 ? total : rounded((total * outOf) / max);

/** Why the list, or this column of it, cannot take points. */
export const refusalOf = (classList: ClassList, column: GradeColumn | null): string | undefined =>
  formatOf(classList.platform).refusal?.(tableOf(classList), column?.index ?? null);

export function fillGradebook(
  classList: ClassList,
  { students, maxPoints }: ClassTable,
  column: GradeColumn,
  { outOf, decimalMark, replaces }: Answers,
): Gradebook {
  const { platform, header } = classList;
  const format = formatOf(platform);
  const { rows, index } = rowsToSave(classList, column);

  const numbers: number[] = [];
  const ownMark = decimalMarkOf(classList);
  function written(points: number): string {
    numbers.push(points);
    return String(points).replace('.', ownMark ?? decimalMark ?? '.');
  }

  if (column.index === null) {
    if (header >= 0) rows[header]![index] = withoutFormulas(column.heading);
    const pointsRow = rows[classList.rows.findIndex(isMaximumRow)];
    if (pointsRow) pointsRow[index] = written(outOf);
  }

  const warnings = importWarnings(classList, column, outOf);
  const filledRows: number[] = [];
  const withZero: string[] = [];
  const differing: DifferingCell[] = [];
  for (const { entry, label: name, total } of students) {
    if (entry === null) continue;
    const row = rows[entry.row]!;
    const before = row[index] ?? '';
    // Canvas would take an emptied cell as an order to delete the grade.
    if (total === null || isExcused(before)) {
      if (!isBlank(before)) warnings.push(`${name} keeps the earlier “${before}”.`);
      continue;
    }

    const grade = gradeFor(total, maxPoints, outOf);
    filledRows.push(entry.row);

    if (!isBlank(before)) {
      if (numberInCell(before) === grade) continue;

      const cell = { entry, label: name, before: before.trim(), grade };
      const isReplaced = replaces?.(cell) ?? false;
      differing.push({ ...cell, isReplaced });
      if (!isReplaced) continue;
    }

    row[index] = written(grade);
    if (grade === 0) withZero.push(name);
  }

  if (format.skipsZero && withZero.length > 0)
    warnings.push(
      `Some versions of ${platform} skip a grade of 0. After the import, check ${withZero.join('; ')}.`,
    );

  if (format.lastColumn) endRowsWith(format.lastColumn, rows.slice(header));
  const needsDecimalMark = ownMark === undefined && !numbers.every(Number.isInteger);
  const canSave =
    refusalOf(classList, column) === undefined && (decimalMark !== undefined || !needsDecimalMark);
  return {
    text: canSave ? fileOf(classList, rows) : null,
    needsDecimalMark,
    filled: filledRows.length,
    differing,
    warnings,
    pasteAdvice: pasteAdvice(classList, column, filledRows),
  };
}

/**
 * A column with a heading such as "Grade", in which at least half of the numbers are these totals. It may be from an
 * earlier run, but is only `isCertain` if filling it in again would change nothing.
 */
export function columnWithTotals(
  classList: ClassList,
  table: ClassTable,
  maximumFor: (column: GradeColumn) => number,
): { column: GradeColumn; isCertain: boolean } | undefined {
  const graded = table.students.filter(({ entry, total }) => entry !== null && total !== null);

  for (const column of gradeColumns(classList)) {
    if (!GRADE_HEADING.test(headingOf(column.heading))) continue;

    const cells = graded
      .map(({ entry, total }) => ({
        before: classList.rows[entry!.row]![column.index!],
        grade: gradeFor(total!, table.maxPoints, maximumFor(column)),
      }))
      .filter(({ before }) => !isExcused(before));
    const filled = cells.filter(({ before }) => !isBlank(before));
    const equal = filled.filter(({ before, grade }) => numberInCell(before) === grade);
    if (equal.length > 0 && equal.length >= filled.length / 2)
      return { column, isCertain: equal.length === cells.length };
  }
  return undefined;
}

function importWarnings(classList: ClassList, column: GradeColumn, max: number): string[] {
  const { platform, entries } = classList;
  const format = formatOf(platform);
  const warnings: string[] = [];

  const advice =
    column.index === null ? format.newColumn?.advice?.(max) : format.warningFor?.(column.heading);
  if (advice) warnings.push(advice);

  const lacksNames = classList.doubts.length === 0 && entries.every(({ name }) => name === '');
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

function fileOf(classList: ClassList, all: string[][]): string {
  const { platform, header, lineEnd, hasByteOrderMark } = classList;
  const delimiter = classList.savedDelimiter ?? classList.delimiter;
  const { delimiters = [delimiter], needsQuotes, lastColumn } = formatOf(platform);
  const separator = delimiters.includes(delimiter) ? delimiter : delimiters[0]!;
  const written = (cell: string): string => (needsQuotes ? inQuotes(cell) : quoted(cell, separator));

  // The platforms take the first row for the header. Canvas may have a row of empty cells below it.
  const isIncluded = (row: string[]): boolean => !isEmptyRow(row) || (row.length > 1 && !lastColumn);
  const rows = platform ? all.slice(header).filter(isIncluded) : all;

  const lines = rows.map((row) => row.map(written).join(separator) + lineEnd);
  return (hasByteOrderMark ? BYTE_ORDER_MARK : '') + lines.join('');
}
