/** Writes the totals into one column of a roster, so that the platform that exported it can import it. */
import { BYTE_ORDER_MARK, inQuotes, quoted, withoutFormulas } from '../csv';
import { keyOfName, wordsOf } from './names';
import { formatOf, PLATFORMS, type Table } from './platforms';
import type { Roster } from './roster';
import { headingOf, isEmptyRow, isPointsRow, numberInCell, widthOf } from './roster-cells';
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
function maximumOf(roster: Roster, { index }: GradeColumn): number {
  return index === null ? Number.NaN : formatOf(roster.platform).maximum(index, tableOf(roster));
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
  const canCompute = /[=＝|]|\w[(（]|^\s*[@＠]|^\s*[+-]\w+[+*]/.test(cell);
  return canCompute || (isName && !isBlank(cell)) ? withoutFormulas(cell) : cell;
}

export interface Gradebook {
  text: string;
  /** How many students got a grade. */
  filled: number;
  warnings: string[];
}

export function fillGradebook(roster: Roster, { students, most }: Sheet, column: GradeColumn): Gradebook {
  const { platform, header, studentColumns } = roster;
  const format = formatOf(platform);
  const rows = roster.rows.map((row) =>
    row.map((cell, index) => guarded(cell, header < 0 || studentColumns.includes(index))),
  );
  const width = widthOf(rows);
  const index = column.index ?? width;
  // Importers need the same number of cells in every row.
  for (const row of rows.slice(Math.max(header, 0))) {
    if (isEmptyRow(row)) continue;
    while (row.length < Math.max(width, index + 1)) row.push('');
  }

  const hasDecimalCommas =
    !format.needsDecimalPoint &&
    roster.delimiter !== ',' &&
    rows.some((row) => row.some((cell) => /^\d+,\d\d?$/.test(cell)));
  const written = (points: number): string => String(points).replace('.', hasDecimalCommas ? ',' : '.');
  if (column.index === null) {
    if (header >= 0) rows[header]![index] = withoutFormulas(column.heading);
    const pointsRow = rows.find(isPointsRow);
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
    if (!isBlank(before) && numberInCell(before) !== total)
      warnings.push(`${name}: ${total} replaces “${before}”.`);
    row[index] = written(total);
    filled += 1;
  }

  if (format.lastColumn) endRowsWith(format.lastColumn, rows.slice(header));
  return { text: fileOf(roster, rows), filled, warnings };
}

function importWarnings(roster: Roster, column: GradeColumn, most: number): string[] {
  const { platform, entries } = roster;
  const format = formatOf(platform);
  const warnings: string[] = [];

  const maximum = maximumOf(roster, column);
  if (!Number.isNaN(maximum) && maximum !== most) {
    warnings.push(
      `“${column.heading}” is out of ${maximum}, but these grades are out of ${most}. They are not scaled, so change the maximum on your platform and export again.`,
    );
  }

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
