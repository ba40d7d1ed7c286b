/** Arranges the results of hand-ins as a sheet of students by tasks. A task is an exercise or a step. */
import { pointsOf, type Points, type TaskName } from '../../share/course';
import { isJsonOrZip } from '../../share/hand-in-files';
import { csvOf } from '../csv';
import { placed, unjudged, type Placed, type Result } from '../results';
import {
  counted,
  hasUnansweredPuzzle,
  partNameOf,
  pointsEarned,
  rounded,
  wasJudged,
  type Counted,
} from './counting';
import { decisionRemarks, lapseRemarks, overridesIn, type Overrides } from './decisions';
import { submissionAt, type SubmittersByFolder } from './gradescope-metadata';
import { indexBy } from './index-by';
import { countUnmarked, decisionOn, hasKey, hasText, isAnswered, pointsOfItems, type Item } from './items';
import { marksForClass } from './mark-owners';
import { assignmentOf, keyOfAnswer, taskId, withMarks, type Marks } from './marks';
import {
  changedQuestionsReason,
  conflictReasons,
  filesRunNotes,
  nameOfItem,
  otherAssignmentReason,
  otherVersionReason,
  rejectionReasons,
  ungradedTasks,
  unseenTasks,
  type Answered,
} from './reasons';
import { withExportsJoined, withOthersSetAside } from './set-aside';
import { identify, type Identified, type Matching, type Remark } from './students';
import { submitterKeysOf } from './submitters';
import { isReceipt } from './upload-names';
import { isForOtherAssignment, type AssignmentName } from '../../share/assignment-id';

export interface Row extends Placed {
  /** The number that alike hand-ins share, from 1; 0 if there are none. */
  group: number;
}

export function rowsOf(results: readonly Result[]): Row[] {
  const groups = new Map<number, number>();
  const all = placed(results);
  // Nobody is alike with themselves.
  const shared = new Set<number>();
  for (const [first, files] of indexBy(all, (result) => [result.first])) {
    if (new Set(files.map((file) => submitterKeysOf(file)[0] ?? file.file)).size > 1) shared.add(first);
  }
  return all.map((result) => {
    if (result.alike === 0 || !shared.has(result.first)) return { ...result, group: 0 };
    const group = groups.get(result.first) ?? groups.size + 1;
    groups.set(result.first, group);
    return { ...result, group };
  });
}

export interface Column extends TaskName {
  /** False for a task that the course did not set. It is left out of totals, and nobody misses it. */
  counts: boolean;
  /** What a score of 1 is worth. */
  points: number;
}

/** One student's work on one task. */
export interface Cell extends Counted<Row> {
  files: Row[];
}

export interface Student extends Identified<Row> {
  /** One for each column; null without a file, unless the teacher has set its points. */
  cells: (Cell | null)[];
  /** Null without a submission, if unjudged work might raise it, or while it waits for the teacher. */
  total: number | null;
  /** The points for the work that could be judged. */
  earned: number;
  /** The titles of the tasks without a file. */
  missing: string[];
}

export interface Sheet {
  columns: Column[];
  students: Student[];
  /** The highest possible total. */
  most: number;
  /** Files without an uploader that name no student or no task. */
  strays: Row[];
}

export interface Syllabus extends Matching {
  /** The ids of the course's tasks; null without a course, and then all that were handed in count. */
  set: readonly string[] | null;
  /** Titles by id, in the order for tasks that no course orders. */
  titles: ReadonlyMap<string, string>;
  /** The assignments that are being graded, as submissions name them. */
  assignments?: readonly AssignmentName[] | undefined;
  points?: Points | undefined;
  /** The files that are no hand-ins, such as a PDF or the assignment itself. */
  skipped?: readonly Result[] | undefined;
  /** Whether the latest of conflicting answers counts, instead of the worst. */
  countsLatest?: boolean | undefined;
  /** The tasks in which the assignment itself says so, for the teacher's choices and numbers. */
  latestIn?: readonly string[] | undefined;
  /** The rows already have these applied. The sheet needs them for matches, and for overrides that fit no file. */
  marks?: Marks | undefined;
  /** Whether the teacher accepts these files, although some are for another version of the assignment. */
  acceptsOtherVersion?(files: readonly Row[]): boolean;
}

export const percent = (score: number): string => `${Math.round(score * 100)} %`;

function columnsOf(rows: readonly Row[], { set, titles, points }: Syllabus): Column[] {
  const handedIn = new Set(
    rows
      .map(({ exercise }) => exercise)
      .filter((id) => id !== '')
      .sort(),
  );
  const ids = new Set([...(set ?? []), ...[...titles.keys()].filter((id) => handedIn.has(id)), ...handedIn]);
  // Outside an assignment, a teacher's questions are worth the points that she gave them.
  const ownPoints = (id: string): number | undefined => {
    const items = set === null && rows.find((row) => row.exercise === id && row.items)?.items;
    return items ? rounded(pointsOfItems(items)) : undefined;
  };
  const all = [...ids].map((id) => ({
    id,
    title: titles.get(id) ?? id,
    counts: set?.includes(id) ?? titles.has(id),
    points: pointsOf(points, id, ownPoints(id)),
  }));
  const isShared = ({ id, title }: Column): boolean =>
    all.some((other) => other.id !== id && other.title === title);
  return all.map((column) =>
    isShared(column) ? { ...column, title: `${column.title} (${column.id})` } : column,
  );
}

export function skippedFile(path: string, submitters: SubmittersByFolder): Result {
  const gradescope = submissionAt(path, submitters);
  const reason = isJsonOrZip(path)
    ? 'it is not a file from “Save submission”'
    : 'its name does not end in .zip or .json';
  return { ...unjudged(path, reason), ...(gradescope && { gradescope }) };
}

/** A student who uploaded only a PDF has not submitted nothing. */
function otherUploads(rows: readonly Row[], skipped: readonly Result[] = []): Row[] {
  if (skipped.length === 0) return [];
  const known = new Set(rows.flatMap(submitterKeysOf));
  const platforms = new Set(rows.map(({ uploaders }) => uploaders[0]?.platform));
  return rowsOf([...skipped, ...rows])
    .slice(0, skipped.length)
    .filter(({ uploaders }) =>
      uploaders.some(({ key, platform }) => platforms.has(platform) && !known.has(key)),
    );
}

export function sheetOf(rows: readonly Row[], syllabus: Syllabus): Sheet {
  const all = withExportsJoined(rows, syllabus.assignments);
  const withAllFiles = identify([...all, ...otherUploads(rows, syllabus.skipped)], syllabus);
  const identified = withAllFiles.map((student) => withOthersSetAside(student, syllabus.assignments));
  const columns = columnsOf(
    identified.flatMap(({ files }) => files),
    syllabus,
  );
  const marks = marksForClass(rows, syllabus.marks ?? new Map());
  const overrides = overridesIn(marks);
  const students = identified.map((student) => graded(student, columns, { ...syllabus, marks }, overrides));
  const { compare } = new Intl.Collator('en', { numeric: true });
  students.sort((one, other) => compare(one.name, other.name));
  const most = rounded(columns.reduce((sum, { counts, points }) => (counts ? sum + points : sum), 0));
  const owned = new Set(withAllFiles.flatMap(({ files }) => files));
  const strays = all.filter((row) => !owned.has(row));
  return withoutOtherAssignments({ columns, students, most, strays }, syllabus.assignments);
}

/** One student's upload of the wrong homework must not add that homework's columns for the whole class. */
function withoutOtherAssignments(sheet: Sheet, graded: readonly AssignmentName[] = []): Sheet {
  if (graded.length === 0) return sheet;

  const hasOwnFile = (cell?: Cell | null) => cell?.files.some((file) => !isForOtherAssignment(file, graded));
  const isShown = sheet.columns.map(
    ({ counts }, nth) => counts || sheet.students.some(({ cells }) => hasOwnFile(cells[nth])),
  );
  const shown = <One>(all: readonly One[]): One[] => all.filter((_, nth) => isShown[nth]);

  const students = sheet.students.map((student) => ({ ...student, cells: shown(student.cells) }));
  return { ...sheet, columns: shown(sheet.columns), students };
}

const uploadOrderOf = ({ uploaders }: Row): number | undefined => uploaders[0]?.order;

/** Whether counting the latest upload would settle any of this student's conflicts. */
export const hasOrderedConflict = ({ cells }: Student): boolean =>
  cells.some((cell) => cell?.hasConflict && counted(cell.files, uploadOrderOf).rule === 'latest');

/** Whether the worse answer counts in any of this student's conflicts. */
export const hasWorseAnswerCounted = ({ cells }: Student): boolean =>
  cells.some((cell) => cell?.hasConflict && cell.rule !== 'latest');

function countsLatestOf(files: readonly Row[], { countsLatest, latestIn }: Syllabus): boolean {
  if (countsLatest) return true;

  // An autograder may have shown each result at once, so that a student could try every answer.
  const isFromGradescope = files.some(({ uploaders }) => uploaders[0]?.platform === 'Gradescope');
  return !isFromGradescope && files.some(({ items, exercise }) => items && latestIn?.includes(exercise));
}

/** Stands for a task that a student has not answered, so that it can have an override. There is one for each name. */
export function missingFiles({ key, files }: Identified<Row>, exercise: string): Row[] {
  const named = files.filter(({ tag }) => tag !== '');
  const byName = new Map(named.map((file) => [`${assignmentOf(file)} ${file.tag}`, file]));

  return Array.from(byName.values(), ({ tag, made_for, uploaders }) => ({
    ...unjudged(`missing ${exercise} of ${key}`, 'nothing was submitted'),
    ...(made_for && { made_for }),
    verdict: 'unsolved',
    exercise,
    tag,
    digest: '',
    uploaders,
    rank: null,
    alike: 0,
    first: -1,
    group: 0,
  }));
}

export const isMissing = ({ digest }: Result): boolean => digest === '';

/** The missing tasks that the teacher gave points. A list of results needs them to add up to the totals. */
export function missingWithPoints({ students, columns }: Sheet): Result[] {
  const rows = students.flatMap(({ cells }) =>
    cells.flatMap((cell, nth) => (cell && isMissing(cell.result) && columns[nth]!.counts ? cell.result : [])),
  );

  // The members of a team share their files.
  const distinct = new Map(rows.map((row) => [keyOfAnswer(taskId(row)), row]));
  return Array.from(distinct.values(), (row) => {
    const {
      uploaders: _uploaders,
      rank: _rank,
      alike: _alike,
      first: _first,
      group: _group,
      ...result
    } = row;
    const { uploader } = taskId(row);
    return { ...result, ...(uploader !== undefined && { uploader }) };
  });
}

function overriddenMissingFile(student: Identified<Row>, exercise: string, marks?: Marks): Row[] | undefined {
  if (!marks?.size) return undefined;

  const files = missingFiles(student, exercise).map((file) => withMarks(file, marks));
  const overridden = files.find(({ override }) => override);
  return overridden && [overridden];
}

function graded(
  student: Identified<Row>,
  columns: readonly Column[],
  syllabus: Syllabus,
  overrides: Overrides,
): Student {
  const byTask = indexBy(student.files, ({ exercise }) => [exercise]);
  const cells = columns.map(({ id }) => {
    const files = byTask.get(id) ?? overriddenMissingFile(student, id, syllabus.marks);
    if (!files) return null;
    return { ...counted(files, countsLatestOf(files, syllabus) ? uploadOrderOf : undefined), files };
  });

  const missing: string[] = [];
  const answered: (Cell & Answered)[] = [];
  for (const [nth, { counts, title, points }] of columns.entries()) {
    const cell = cells[nth];
    if (counts && !cell) missing.push(title);
    // Without an assignment, an unknown task says nothing about versions.
    if (cell && (counts || syllabus.set)) answered.push({ ...cell, title, points, isAssigned: counts });
  }
  const assigned = answered.filter(({ isAssigned }) => isAssigned);
  const earned = rounded(assigned.reduce((sum, { result, points }) => sum + pointsEarned(result, points), 0));

  const remarks = [
    ...student.remarks,
    ...lateRemarks(student),
    ...assigned.flatMap((task) => lateChangeRemarks(task, student)),
    ...decisionRemarks(assigned),
    ...lapseRemarks(assigned, overrides),
    ...editRemarks(assigned),
    ...numberRemarks(assigned),
    ...sharedNameRemarks(student, assigned),
    ...mixedPuzzleRemarks(assigned),
    ...conflictReasons(answered).map((text): Remark => ({ kind: 'conflict', text })),
    ...rejectionReasons(answered).map((text): Remark => ({ kind: 'rejected', text })),
  ];

  // A file that does not even name its task may hold whatever is missing, or a correction.
  const hasGaps =
    missing.length > 0 ||
    assigned.some(
      ({ result, files }) =>
        hasUnansweredPuzzle(result) ||
        hasUnansweredQuestion(result) ||
        (result.score < 1 && canBeReplaced(files, syllabus)),
    );
  const unnamed = (byTask.get('') ?? []).filter(({ file }) => !isReceipt(file));
  const unreadable = unnamed.map(({ file, reason }) => `${file} (${reason})`);
  const ungraded = ungradedTasks(answered);
  let isBlank = answered.length === 0 || ungraded.length > 0 || (hasGaps && unreadable.length > 0);

  ungraded.push(...unreadable);
  if (ungraded.length > 0) {
    const rest = isBlank && earned > 0 ? ` The total stays blank. The other work earns ${earned}.` : '';
    remarks.push({ kind: 'not graded', text: `Could not grade ${ungraded.join('; ')}.${rest}` });
  } else if (isBlank && student.files.length > 0) {
    remarks.push({ kind: 'not graded', text: 'None of the submitted tasks is in this assignment.' });
  }

  isBlank ||= student.withClassmateName.length > 0;

  const unmarked = assigned
    .filter(({ result }) => countUnmarked(result) > 0 && result.items!.some(isUnmarkedText))
    .map(({ title }) => `“${title}”`);
  if (unmarked.length > 0) {
    const text = `The total stays blank until the written answers in ${unmarked.join(', ')} are marked.`;
    remarks.push({ kind: 'not marked', text });
    isBlank = true;
  }

  const changed = changedQuestionsReason(assigned);
  if (changed !== null) {
    const text = `${changed} The other work earns ${earned}. The total stays blank until you keep or mark the answer.`;
    remarks.push({ kind: 'changed question', text });
    isBlank = true;
  }

  const unseen = unseenTasks(student.files, syllabus.assignments).filter(
    (id) => !answered.some(({ result }) => result.exercise === id),
  );
  const added = columns.filter(({ id }) => unseen.includes(id)).map(({ title }) => title);
  const otherAssignment = otherAssignmentReason(student.files, syllabus.assignments);
  const otherVersion = otherAssignment ?? otherVersionReason(answered, added);
  if (otherVersion !== null) {
    const isAccepted = syllabus.acceptsOtherVersion?.(student.files) ?? false;
    const outcome = isAccepted ? 'You accepted that.' : 'The total stays blank until you accept that.';
    remarks.push({
      kind: otherAssignment ? 'other assignment' : 'other version',
      text: `${otherVersion} ${otherAssignment ? 'Here it' : 'The other work'} earns ${earned}. ${outcome}`,
    });
    isBlank ||= !isAccepted;
  }

  return { ...student, cells, total: isBlank ? null : earned, earned, missing, remarks };
}

/** Whether a later upload would count instead of these. */
const canBeReplaced = (files: readonly Row[], syllabus: Syllabus): boolean =>
  syllabus.countsLatest === true ||
  (countsLatestOf(files, syllabus) && files.every((file) => uploadOrderOf(file) !== undefined));

const hasUnansweredQuestion = ({ items = [] }: Row): boolean =>
  items.some(({ answer, share }) => answer === '' && share !== 1);

const isUnmarkedText = (item: Item): boolean => hasText(item) && item.share === undefined;

/** A person may see the right number in "about 150". */
function numberRemarks(tasks: readonly Answered[]): Remark[] {
  return tasks.flatMap(({ title, result }) => {
    const items = result.override ? [] : (result.items ?? []);
    const unread = items.filter(
      (item) => item.not_a_number && item.share === 0 && decisionOn(item) !== 'override',
    );
    return unread.map(({ answer }): Remark => ({
      kind: 'not a number',
      text: `In “${title}”, “${answer}” is not a number, and earns no points.`,
    }));
  });
}

function lateRemarks({ files, entry }: Identified<Row>): Remark[] {
  const late = files.flatMap(({ uploaders }) => uploaders).find(({ isLate }) => isLate);
  if (!late && !entry?.isLate) return [];

  const source = late?.platform ?? 'The gradebook';
  return [{ kind: 'late', text: `${source} marked the upload as late. No points were deducted.` }];
}

/** A student may have learned the right answer after the deadline. */
function lateChangeRemarks(task: Cell & Answered, student: Identified<Row>): Remark[] {
  if (task.files.length < 2) return [];

  // A gradebook only says that the student was late, which is about her last upload.
  const last = student.files.reduce((highest, file) => Math.max(highest, uploadOrderOf(file) ?? 0), 0);
  const isLate = (file: Row): boolean =>
    file.uploaders.some((one) => one.isLate) ||
    (student.entry?.isLate === true && uploadOrderOf(file) === last);

  const latestFirst = task.files.toSorted(
    (one, other) => (uploadOrderOf(other) ?? 0) - (uploadOrderOf(one) ?? 0),
  );
  const late = latestFirst.filter(isLate);
  const inTime = latestFirst.filter((file) => !isLate(file));
  if (inTime.length === 0) return [];

  return (task.result.items ?? []).filter(hasKey).flatMap((item): Remark[] => {
    const [before, after] = [inTime, late].map((files) =>
      files.flatMap(({ items = [] }) => items).find((one) => one.id === item.id && isAnswered(one)),
    );
    if (!after || before?.answer_digest === after.answer_digest) return [];

    const change = `${before ? `from “${before.answer}”` : 'from no answer'} to “${after.answer}”`;
    const outcome = `The ${item.answer_digest === after.answer_digest ? 'late' : 'earlier'} answer counts.`;
    return [
      { kind: 'late change', text: `A late upload changes ${nameOfItem(task, item)} ${change}. ${outcome}` },
    ];
  });
}

function editRemarks(tasks: readonly Answered[]): Remark[] {
  const earlier = tasks.flatMap((task) =>
    (task.result.items ?? [])
      .filter((item) => item.earlier !== undefined)
      .map((item) => nameOfItem(task, item)),
  );
  const replayed = tasks
    .filter(
      ({ result }) =>
        result.edited && !result.items?.some((item) => item.changed || item.earlier !== undefined),
    )
    .map(({ title }) => `“${title}”`);

  const texts: string[] = [];
  if (earlier.length > 0)
    texts.push(`Answered an earlier version of ${earlier.join(', ')}, and was graded on it.`);
  if (replayed.length > 0)
    texts.push(
      `Answered another version of ${replayed.join(', ')}. The work was replayed on this version, and counts.`,
    );
  return texts.map((text) => ({ kind: 'edited', text }));
}

/** Each name gets its own puzzles, and their `sequence` tells them apart. */
function mixedPuzzleRemarks(cells: readonly Cell[]): Remark[] {
  const isMixed = ({ sources, files }: Cell): boolean =>
    sources.length > 0 && new Set(files.filter(wasJudged).map(({ sequence }) => sequence)).size > 1;
  const mixed = cells.find(isMixed);
  if (!mixed) return [];

  const part = partNameOf(mixed.result);
  const text = `Answered different ${part}s under several names. Only one answer counts for each ${part} number.`;
  return [{ kind: 'other name', text }];
}

/** Without an uploader, two students who type the same name look like one. */
function sharedNameRemarks({ submitters }: Identified<Row>, cells: readonly Cell[]): Remark[] {
  const isDoubtful = ({ hasConflict, rule, files, result }: Cell): boolean =>
    hasConflict ||
    new Set(files.flatMap(({ items }) => (items ? JSON.stringify(items) : []))).size > 1 ||
    files
      .filter(({ verdict }) => verdict !== 'other-version')
      .some(
        ({ alike, group, score }) => (alike > 0 && group === 0) || (rule === 'best' && score < result.score),
      );
  if (
    submitters.some(({ uploader }) => uploader) ||
    !cells.some((cell) => cell.files.length > 1 && isDoubtful(cell))
  )
    return [];
  const text = 'Several files under this name answer the same task. Check that they are from one student.';
  return [{ kind: 'unclear match', text }];
}

/** A cell has the points earned, or says why it has none. Files that fit no cell get a row at the end. */
export function sheetAsCsv({ columns, students, most, strays }: Sheet): string {
  const titles = columns.map(({ title, counts }) => (counts ? title : `${title} (not counted)`));
  const rows = students.map(({ name, id, cells, total, missing, remarks }) => {
    const earned = cells.map((cell, nth) => {
      const { counts, points } = columns[nth]!;
      if (cell === null) return counts ? 'missing' : null;
      if (countUnmarked(cell.result) > 0) return 'not marked';
      return wasJudged(cell.result) ? pointsEarned(cell.result, points) : cell.result.verdict;
    });
    const notes = cells.flatMap((cell, nth) =>
      notesOn(cell).map((note) => `${columns[nth]!.title}: ${note}`),
    );
    notes.unshift(...remarks.map(({ text }) => text));
    notes.push(...filesRunNotes(cells.flatMap((cell) => cell?.result ?? [])));
    return [name, ...earned, total, most, missing.join('; '), notes.join('; '), id];
  });
  const blank = Array<null>(columns.length + 3).fill(null);
  const left = strays.map(({ file, verdict }) => [
    file,
    ...blank,
    `names no student or no exercise: ${verdict}`,
    null,
  ]);
  const table = [['Student', ...titles, 'Total', 'Out of', 'Missing', 'Notes', 'ID'], ...rows, ...left];
  const hasIds = students.some(({ id }) => id !== '');
  return csvOf(hasIds ? table : table.map((row) => row.slice(0, -1)));
}

function notesOn(cell: Cell | null): string[] {
  if (cell === null) return [];
  const groups = new Set(cell.files.map(({ group }) => group).filter((group) => group > 0));
  return [
    ...(cell.files.length > 1 ? [`${cell.rule} of ${cell.files.length} files`] : []),
    ...Array.from(groups, (group) => `alike, group ${group}`),
  ];
}
