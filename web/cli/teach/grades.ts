/** `--grades` and `--roster`: the page's class table and gradebook, for `verify` and `merge`. */
import {
  canAddColumn,
  columnFor,
  columnNamed,
  columnWithTotals,
  fillGradebook,
  gradeColumns,
  knownMaximum,
  refusalOf,
  type DecimalMark,
  type GradeColumn,
} from '../../src/grading/class/gradebook/gradebook';
import { rounded } from '../../src/grading/class/class-table/counting';
import type { Marks } from '../../src/grading/class/marks/marks';
import { keyOfName } from '../../src/grading/class/names/names';
import {
  MAX_LIST_BYTES,
  classListIn,
  withClues,
  type ClassList,
} from '../../src/grading/class/class-list/class-list';
import { columnDoubts } from '../../src/grading/class/class-list/column-doubts';
import { nameOfColumns, TOP_ROWS, widthOf } from '../../src/grading/class/class-list/cells';
import { bestFitting, classListsInFile } from '../../src/grading/class/class-list/list-file';
import type { ColumnChoice } from '../../src/grading/class/class-list/layout';
import {
  hasOrderedConflict,
  hasWorseAnswerCounted,
  missingWithPoints,
  rowsOf,
  classTableOf,
  type ClassTable,
  type GradingOptions,
} from '../../src/grading/class/class-table/class-table';
import { tableAsCsv } from '../../src/grading/class/class-table/table-csv';
import { BYTE_ORDER_MARK } from '../../src/grading/csv';
import type { AssignmentSummary, Result } from '../../src/grading/results';
import { pointsOf } from '../../src/share/assignment';
import { bytesOf, reading, writeTable } from '../files';
import { flag, input, list, output, value, type Values } from '../options';
import { plain, warn } from '../output';
import { Failure } from '../status';
import { cluesOf, needsAcceptance } from '../../src/grading/class/students/students';
import { refuseUnknownAssignment } from './homework';
import { differingLines, replaceOption, replacesFor } from './filled-cells';
import { matchOptions, waitingLines, withChosenMatches, type MatchChoices } from './matches';
import { createFeedbackFolder, titlesForStudents, writeFeedback, type Graded } from './feedback';

export const gradeOptions = {
  grades: output('write a row per student, with the total; - prints it instead'),
  roster: input('a gradebook or class list as CSV or .xlsx, which --grades writes back as a filled-in CSV'),
  sheet: value(
    'NAME',
    "the workbook's sheet with the class (default: the one that fits the most submissions)",
  ),
  'student-column': list(
    'NAME',
    "a column of the class list with the students' own names or IDs, by its heading or number",
  ),
  column: value('NAME', "the class list's column to fill in or add (default: the assignment's)"),
  ...matchOptions,
  'out-of': value('POINTS', "the maximum of the class list's column, to which the totals are scaled"),
  scale: value(
    'yes|no',
    'whether to scale the totals to the maximum that the class list states, or enter them as they are',
  ),
  'replace-grade': replaceOption,
  'decimal-mark': value('point|comma', 'the decimal mark of a class list with semicolons that shows none'),
  feedback: value('FOLDER', 'also write a text file per student, with the reason for each score'),
  latest: flag("if a student's uploads have conflicting answers, count the latest instead of the worst"),
  'accept-other-versions': flag(
    'also give a total to submissions that were made for another version of the assignment',
  ),
};

export interface GradeOutput extends MatchChoices {
  outOf: number | undefined;
  scales: boolean | undefined;
  decimalMark: DecimalMark | undefined;
  /** The values of `--replace-grade`. */
  replaced: readonly string[];
  file: string;
  feedback: string | undefined;
  /** For the feedback. */
  graded?: Graded;
  countsLatest: boolean;
  acceptsOtherVersions: boolean;
  skipped?: GradingOptions['skipped'];
  listOptions?: ListOptions;
  /** Known once the submissions are. */
  gradebook?: Gradebook;
}

/** The file of `--roster`, and the options that say how to read it. */
interface ListOptions {
  file: string;
  /** A workbook has one for each sheet. */
  classLists: ClassList[];
  columnName: string | undefined;
  studentColumns: readonly string[] | undefined;
  assignment: AssignmentSummary | undefined;
}

interface Gradebook {
  classList: ClassList;
  column: GradeColumn;
  choice: ColumnChoice | undefined;
}

function columnIn(classList: ClassList, name?: string, assignment?: AssignmentSummary): GradeColumn | null {
  if (name !== undefined) return columnNamed(classList, name);

  const maxPoints = rounded(Object.values(assignment?.points ?? {}).reduce((sum, points) => sum + points, 0));
  return columnFor(classList, assignment?.title ?? '', maxPoints);
}

function columnList(rows: ClassList['rows'], header: number): string {
  const width = widthOf(rows);
  const head = rows[header] ?? rows.find((row) => row.length === width)!;
  return head.map((cell, column) => `${column + 1} "${cell}"`).join(', ');
}

/** The columns that `--student-column` names. The row that has their headings is the header. */
function choiceIn({ rows, header: known }: ClassList, names: readonly string[], file: string): ColumnChoice {
  const columnsNamed = (name: string, row: number): number[] =>
    (rows[row] ?? []).flatMap((cell, column) => (keyOfName(cell) === keyOfName(name) ? [column] : []));
  const isNumber = (name: string): boolean => /^\d+$/.test(name);

  const headings = names.filter((name) => !isNumber(name));
  const hasHeadings = (row: number): boolean => headings.every((name) => columnsNamed(name, row).length > 0);
  const header =
    headings.length === 0 ? undefined : [known, ...rows.slice(0, TOP_ROWS).keys()].find(hasHeadings);

  const width = widthOf(rows);
  const columns = names.map((name) => {
    const found = isNumber(name) ? [Number(name) - 1] : columnsNamed(name, header ?? known);
    if (found.length === 1 && found[0]! >= 0 && found[0]! < width) return found[0]!;

    const all = columnList(rows, header ?? known);
    const cause = found.length > 1 ? 'several columns have the heading' : 'there is no column';
    throw new Failure(
      plain(`${file}: ${cause} "${name}". Give --student-column a heading or a number: ${all}`),
    );
  });
  return { header, columns: [...new Set(columns)].sort((one, other) => one - other) };
}

async function readClassLists(
  file: string,
  sheet: string | undefined,
  gradesFile: string,
): Promise<ClassList[]> {
  const classLists = await reading(file, async () => classListsInFile(await bytesOf(file, MAX_LIST_BYTES)));
  if ('place' in classLists) throw new Failure(plain(`${file}: ${classLists.place}: ${classLists.message}`));

  const names = classLists.flatMap(({ worksheet }) => worksheet?.name ?? []);
  if (names.length > 0 && /\.xls\w?$/i.test(gradesFile))
    throw new Failure('the filled gradebook is a CSV file, so give --grades a name that ends in .csv');
  if (sheet === undefined) return classLists;
  if (names.length === 0) throw new Failure(plain(`--sheet needs a workbook, but ${file} is a text file`));

  const named =
    classLists[names.findIndex((name) => name.trim().toLowerCase() === sheet.trim().toLowerCase())];
  if (named) return [named];

  const choices = names.map((name) => `"${name}"`).join(', ');
  throw new Failure(
    plain(`${file}: no sheet "${sheet}" lists students. Give --sheet one of these: ${choices}`),
  );
}

function meaningOf<Meaning>(
  option: string,
  word: string | undefined,
  meanings: Record<string, Meaning>,
): Meaning | undefined {
  if (word === undefined) return undefined;
  if (Object.hasOwn(meanings, word)) return meanings[word];
  throw new Failure(`--${option} must be ${Object.keys(meanings).join(' or ')}`);
}

function maximumIn({ 'out-of': text, scale }: Values<typeof gradeOptions>): number | undefined {
  if (text === undefined) return undefined;
  if (scale === 'no') throw new Failure('--out-of scales the totals, so it cannot be given with --scale no');

  const maximum = /^\d+([.,]\d{1,2})?$/.test(text) ? Number(text.replace(',', '.')) : 0;
  if (maximum > 0 && Number.isFinite(maximum)) return maximum;
  throw new Failure('--out-of must be a number above 0, such as 100');
}

/** Reads the class list and chooses its column, so that a mistake shows before any grading. */
export async function gradeOutputOf(
  values: Values<typeof gradeOptions>,
  assignment: AssignmentSummary | undefined,
): Promise<GradeOutput | undefined> {
  const { grades: file, roster: classListFile, column: name, 'student-column': studentColumns } = values;
  const choices = {
    feedback: values.feedback,
    countsLatest: values.latest === true,
    acceptsOtherVersions: values['accept-other-versions'] === true,
    matches: values.match ?? [],
    sameName: meaningOf('same-name', values['same-name'], { one: 'one', several: 'several' } as const),
    confirmsSuggestions: values['confirm-suggestions'] === true,
    replaced: values['replace-grade'] ?? [],
    outOf: maximumIn(values),
    scales: meaningOf('scale', values.scale, { yes: true, no: false }),
    decimalMark: meaningOf('decimal-mark', values['decimal-mark'], { point: '.', comma: ',' } as const),
  };
  if (file === undefined && choices.sameName) throw new Failure('--same-name needs --grades FILE');
  if (file === undefined && values.match) throw new Failure('--match needs --grades FILE');
  if (file === undefined && (choices.countsLatest || choices.acceptsOtherVersions)) {
    throw new Failure('--latest and --accept-other-versions need --grades FILE');
  }

  if (choices.feedback !== undefined) {
    if (file === undefined) throw new Failure('--feedback needs --grades FILE');
    await createFeedbackFolder(choices.feedback);
  }

  if (classListFile === undefined) {
    const forClassList = [
      'sheet',
      'column',
      'student-column',
      'confirm-suggestions',
      'out-of',
      'scale',
      'replace-grade',
      'decimal-mark',
    ] as const;
    const misplaced = forClassList.find((option) => values[option] !== undefined && values[option] !== false);
    if (misplaced) throw new Failure(`--${misplaced} needs --roster`);
    return file === undefined ? undefined : { file, ...choices };
  }
  if (file === undefined) throw new Failure('--roster needs --grades FILE, for the copy with the grades');

  const classLists = await readClassLists(classListFile, values.sheet, file);
  const listOptions = { file: classListFile, classLists, columnName: name, studentColumns, assignment };

  // Among several sheets, only the submissions can tell which one matters.
  if (classLists.length === 1) gradebookOf(classLists[0]!, listOptions);
  return { file, ...choices, listOptions };
}

function gradebookOf(
  read: ClassList,
  { file, columnName, studentColumns, assignment }: ListOptions,
): Gradebook {
  const choice = studentColumns && choiceIn(read, studentColumns, file);
  const classList = choice ? classListIn(read, cluesOf([], ''), choice) : read;
  if ('place' in classList) throw new Failure(`${file}: ${classList.place}: ${classList.message}`);

  const column = columnIn(classList, columnName, assignment);
  const refusal = refusalOf(classList, column);
  if (refusal) throw new Failure(plain(`${file}: ${refusal}`));

  const canAdd = canAddColumn(classList);
  if (column !== null && (column.index !== null || canAdd)) return { classList, column, choice };

  const headings = gradeColumns(classList).map(({ heading }) => `"${plain(heading)}"`);
  if (canAdd) headings.push('or a new name');
  throw new Failure(`${file}: choose the column for the grades with --column: ${headings.join(', ')}`);
}

/** The submissions' names show the right sheet. They may reveal its header, and with it a column for the grades. */
export function withClassListFor(results: readonly Result[], wanted: GradeOutput): GradeOutput {
  const { listOptions } = wanted;
  if (!listOptions) return wanted;

  const assignment = results.find((result) => result.assignment)?.assignment;
  const clues = cluesOf(rowsOf(results), assignment?.title ?? '');

  const best = bestFitting(listOptions.classLists, clues);
  if (best.worksheet) {
    const hint = listOptions.classLists.length > 1 ? '. To choose another, add --sheet NAME' : '';
    warn(plain(`${listOptions.file}: reading the sheet “${best.worksheet.name}”${hint}`));
  }

  const earlier = gradebookOf(best, listOptions);
  const classList = withClues(earlier.classList, clues, earlier.choice);
  const column = columnIn(classList, listOptions.columnName, assignment) ?? earlier.column;

  return { ...wanted, gradebook: { ...earlier, classList, column } };
}

/** The assignment that `verify` was given. Shards of earlier releases do not name it. */
export function assignmentOf(results: readonly Result[]): AssignmentSummary | undefined {
  const all = results.flatMap(({ assignment }) => assignment ?? []);
  if (new Set(all.map(({ points }) => JSON.stringify(points))).size > 1) {
    throw new Failure('these results are for different assignments, so --grades cannot add them up');
  }
  if (new Set(all.map(({ tests }) => tests)).size > 1) {
    throw new Failure('these results are from different tests or seeds, so their grades are not comparable');
  }
  return all[0];
}

export function gradingOptionsOf(
  results: readonly Result[],
  marks: Marks,
  wanted?: GradeOutput,
  titles: ReadonlyMap<string, string> = new Map(),
): GradingOptions & { marks: Marks } {
  return {
    ...tasksOf(results, titles),
    marks,
    classList: wanted?.gradebook?.classList,
    skipped: wanted?.skipped,
    countsLatest: wanted?.countsLatest,
    keepsAnswers: wanted?.acceptsOtherVersions,
    acceptsOtherVersion: () => wanted?.acceptsOtherVersions ?? false,
  };
}

/** Adds the matches that the options ask for. They overrule stored ones. */
export function withMatchOptions(results: readonly Result[], marks: Marks, wanted: GradeOutput): Marks {
  refuseUnknownAssignment(results);
  refuseDoubtfulColumns(wanted);

  const classTableWith = (all: Marks): ClassTable =>
    classTableOf(rowsOf(results), gradingOptionsOf(results, all, wanted));
  return withChosenMatches(marks, wanted, wanted.gradebook?.classList ?? null, classTableWith);
}

function tasksOf(results: readonly Result[], titles: ReadonlyMap<string, string>): GradingOptions {
  const { points, names, latest } = results.find(({ assignment }) => assignment)?.assignment ?? {};
  if (points)
    return { assignedTasks: Object.keys(points), titles, points, assignments: names, latestIn: latest };
  const known = results.filter(({ exercise, verdict }) => exercise !== '' && verdict !== 'unknown-exercise');
  const ids = known.map(({ exercise }) => exercise).sort();
  const pointsOfTasks = known.flatMap(({ exercise, max_points }) =>
    max_points === undefined ? [] : [[exercise, max_points] as const],
  );
  return {
    assignedTasks: null,
    titles: new Map(ids.map((id) => [id, titles.get(id) ?? id])),
    points: Object.fromEntries(pointsOfTasks),
  };
}

/** A result for each task that a student did not submit, but got points for. */
export function missingResults(results: readonly Result[], marks: Marks, grades?: GradeOutput): Result[] {
  if (![...marks.values()].some(({ kind }) => kind === 'missing')) return [];

  const assignment = assignmentOf(results);
  const gradingOptions = gradingOptionsOf(results, marks, grades);
  const hasPoints = results.some(({ max_points }) => max_points !== undefined);

  return missingWithPoints(classTableOf(rowsOf(results), gradingOptions)).map((result) => ({
    ...result,
    ...(hasPoints && { max_points: pointsOf(gradingOptions.points, result.exercise) }),
    ...(assignment && { assignment }),
  }));
}

/** The page would ask which columns name the student. */
function refuseDoubtfulColumns({ gradebook }: GradeOutput): void {
  const doubts = gradebook && !gradebook.choice ? columnDoubts(gradebook.classList) : [];
  if (doubts.length === 0) return;

  const { rows, header } = gradebook!.classList;
  const advice = `No gradebook was written. Give --student-column the heading or number of each column with the students' own names or IDs: ${columnList(rows, header)}`;
  throw new Failure([...doubts, advice].map(plain).join('\n'));
}

/** Lists on standard error what the teacher should check, and the options that would help. */
function warnOfRemarks(
  { students, strays }: ClassTable,
  { gradebook, countsLatest, acceptsOtherVersions }: GradeOutput,
): void {
  for (const { label: name, entry, total, remarks, missing } of students) {
    // The totals that wait for a match are listed last.
    const waits = gradebook !== undefined && entry === null;
    for (const { kind, text } of remarks) {
      if (kind !== 'same name' && (!waits || kind !== 'unclear match')) warn(plain(`${name}: ${text}`));
    }

    // Unlike the class table, a gradebook has no column for this.
    if (gradebook && total !== null && missing.length > 0)
      warn(plain(`${name}: No answer for ${missing.join(', ')}.`));
  }
  for (const stray of strays) warn(plain(`${stray.file} names no student or no exercise: ${stray.verdict}`));

  const kinds = new Set(students.flatMap(({ remarks }) => remarks.map(({ kind }) => kind)));
  if ([...kinds].some(needsAcceptance) && !acceptsOtherVersions) {
    warn(
      'To grade another version in full, pass its file to verify with --exercise. To accept the totals above, add --accept-other-versions',
    );
  }
  const unsettled = students.filter(hasWorseAnswerCounted);
  if (unsettled.length > 0 && !unsettled.some(hasOrderedConflict)) {
    warn('These files do not show which upload is the latest. To count only one, remove the others');
  } else if (unsettled.length > 0 && !countsLatest) {
    warn('To count the latest of conflicting answers instead, add --latest');
  }
}

/** Adds to `doubts` the totals and the filled cells that wait for the teacher. */
export async function writeGrades(
  results: readonly Result[],
  marks: Marks,
  wanted: GradeOutput,
  titles: ReadonlyMap<string, string>,
  doubts: string[],
): Promise<void> {
  const { feedback, gradebook } = wanted;
  const assignment = assignmentOf(results);
  if (!assignment)
    warn('The assignment is unknown, so every submitted task counts. Pass it to verify with --exercise');

  const rows = rowsOf(results);
  const classList = gradebook?.classList ?? null;
  const classTableWith = (shown: ReadonlyMap<string, string>): ClassTable =>
    classTableOf(rows, gradingOptionsOf(results, marks, wanted, shown));

  const classTable = classTableWith(titles);
  warnOfRemarks(classTable, wanted);
  doubts.push(...waitingLines(classTable, classList));

  await writeClassTable(classTable, wanted, doubts);
  if (feedback === undefined) return;

  // A project's tests have only their names.
  if (assignment?.tests !== undefined) return writeFeedback(feedback, classTable, assignment);

  const allTitles = new Map([...(await titlesForStudents(classTable, wanted.graded?.own)), ...titles]);
  await writeFeedback(feedback, classTableWith(allTitles), assignment, wanted.graded);
}

/** Says how the class list was read. */
function notesOnColumns(classList: ClassList, { students }: ClassTable): string[] {
  const used = nameOfColumns(classList.rows[classList.header] ?? [], classList.studentColumns, ', ');
  if (used === '') return ['No column is used to match students. Name one with --student-column NAME'];

  const notes = [`Students are matched by ${used}`];

  // Headings that we don't know look like a student who submitted nothing.
  const first = students.find(({ entry }) => entry === classList.entries[0]);
  if (classList.header < 0 && first?.submitters.length === 0) {
    notes.push(
      `“${first.name}” counts as a student, because no row of headings was recognized. If the list has one, give --student-column the headings of the students' columns`,
    );
  }
  return notes;
}

/** Returns what to ask the teacher, if the options and the list leave the column's maximum open. */
function maximumFor(
  { classList, column }: Gradebook,
  max: number,
  { outOf, scales }: GradeOutput,
): number | string {
  if (outOf !== undefined) return outOf;
  if (scales === false) return max;

  const asTheyAre = '--scale no to enter them as they are';
  const stated = knownMaximum(classList, column, max);
  if (stated === null)
    return `The list states no maximum for "${column.heading}", and the totals are out of ${max}. Add --out-of with the column's maximum to scale them, or ${asTheyAre}.`;

  if (scales || stated === max) return stated;
  return `"${column.heading}" is out of ${stated}, but the totals are out of ${max}. Add --scale yes to scale them, or ${asTheyAre}.`;
}

const ASKS_DECIMAL_MARK =
  'The class list has semicolons, and does not show whether your spreadsheet writes 4.5 or 4,5. Add --decimal-mark point or --decimal-mark comma.';

/** Grading again must not add a second column beside the one that the first run has filled. */
function withEarlierColumn(gradebook: Gradebook, classTable: ClassTable, wanted: GradeOutput): Gradebook {
  if (gradebook.column.index !== null || wanted.listOptions?.columnName !== undefined) return gradebook;

  const earlier = columnWithTotals(gradebook.classList, classTable, (column) => {
    const maximum = maximumFor({ ...gradebook, column }, classTable.maxPoints, wanted);
    return typeof maximum === 'number' ? maximum : classTable.maxPoints;
  });
  if (earlier === undefined) return gradebook;
  if (earlier.isCertain) return { ...gradebook, column: earlier.column };

  const question = `"${earlier.column.heading}" may already have this assignment's grades. Give --column that heading, or a new name.`;
  throw new Failure(`${plain(question)}\nNo gradebook was written.`);
}

async function writeClassTable(classTable: ClassTable, wanted: GradeOutput, doubts: string[]): Promise<void> {
  const { file, decimalMark } = wanted;
  if (!wanted.gradebook)
    return writeTable(file, (file === '-' ? '' : BYTE_ORDER_MARK) + tableAsCsv(classTable));

  const gradebook = withEarlierColumn(wanted.gradebook, classTable, wanted);
  const refusal = (question: string) => new Failure(`${plain(question)}\nNo gradebook was written.`);
  const outOf = maximumFor(gradebook, classTable.maxPoints, wanted);
  if (typeof outOf === 'string') throw refusal(outOf);

  const { classList, column } = gradebook;
  const { text, filled, differing, warnings, pasteAdvice } = fillGradebook(classList, classTable, column, {
    outOf,
    decimalMark,
    replaces: replacesFor(wanted.replaced, classList),
  });
  if (text === null) throw refusal(refusalOf(classList, column) ?? ASKS_DECIMAL_MARK);

  for (const warning of warnings) warn(plain(warning));
  await writeTable(file, text);
  doubts.push(...differingLines(differing, classList));

  for (const note of notesOnColumns(classList, classTable)) warn(plain(note));

  if (pasteAdvice) warn(plain(pasteAdvice));

  const which = column.index === null ? 'the new column' : 'the column';
  const place = `${which} "${column.heading}", out of ${outOf}`;
  warn(plain(`${filled} of ${classList.entries.length} students have a grade in ${place}`));
}
