/**
 * Builds the class table, which has a line for each student and a column for each task (an exercise or a coding step).
 * `classTableOf` finds each file's student, applies the teacher's marks (her manual grading decisions), and adds up the
 * totals. A total stays blank while it may be wrong, and a remark tells the teacher why.
 */
import { pointsOf, type Points, type TaskName } from '../../../share/assignment';
import { isJsonOrZip } from '../../../share/submission-files';
import { unjudged, type ComparedResult, type Result } from '../../results';
import {
  counted,
  hasUnansweredPuzzle,
  partNameOf,
  pointsEarned,
  rounded,
  wasJudged,
  type Counted,
} from './counting';
import { decisionRemarks, lapseRemarks, unclearMarkRemark } from './decisions';
import { submissionAt, type SubmittersByFolder } from '../submissions/gradescope-metadata';
import { indexBy } from '../names/index-by';
import {
  awaitsNewerKey,
  canBeKept,
  countUnmarked,
  decisionOn,
  hasKey,
  hasText,
  isAnswered,
  pointsOfItems,
  withDecidedShare,
  type Item,
} from '../marks/items';
import { assignmentOf, keyOfAnswer, keyOfMark, taskId, withMarks, type Marks } from '../marks/marks';
import { withOverride } from '../marks/overrides';
import { ownersOf, type StartedAt, type UnclearMark } from '../marks/owners';
import {
  changedQuestionsReason,
  conflictReasons,
  nameOfItem,
  otherAssignmentReason,
  otherVersionReason,
  rejectionReasons,
  ungradedTasks,
  unseenTasks,
  type Answered,
} from './reasons';
import type { ClassList } from '../class-list/class-list';
import { withExportsJoined, withOthersSetAside } from '../students/set-aside';
import { studentsOf, type UngradedStudent, type Remark } from '../students/students';
import { isReceipt } from '../submissions/upload-names';
import { uploadsOf } from '../submissions/uploads';
import { isFromUnknownVersion, UNKNOWN_VERSION, withNewerQuestions } from './unknown-versions';
import { isForOtherAssignment, type AssignmentName } from '../../../share/assignment-id';
import { placed } from '../../compare-results';

/** One graded file, as a row in the list of submissions. */
export interface GradedFile extends ComparedResult {
  /** The number that alike submissions share, from 1; 0 if there are none. */
  group: number;
}

export function rowsOf(results: readonly Result[]): GradedFile[] {
  const groups = new Map<number, number>();
  const all = placed(results);
  return all.map((result) => {
    if (result.alike === 0) return { ...result, group: 0 };
    const group = groups.get(result.first) ?? groups.size + 1;
    groups.set(result.first, group);
    return { ...result, group };
  });
}

export interface Column extends TaskName {
  /** False for a task that is not in the assignment. It adds nothing to totals, and is never listed as missing. */
  counts: boolean;
  /** What a score of 1 is worth. */
  points: number;
}

/** One student's work on one task. */
export interface Cell extends Counted<GradedFile> {
  files: GradedFile[];
}

export interface Student extends UngradedStudent<GradedFile> {
  /** One for each column; null without a file, unless the teacher has set its points. */
  cells: (Cell | null)[];
  /** Null without a submission, if unjudged work might raise it, or while it waits for the teacher. */
  total: number | null;
  /** The points for the work that could be judged. */
  earned: number;
  /** The teacher's marks for this student, by `keyOfAnswer`. */
  marks: Marks;
  /** The titles of the tasks without a file. */
  missing: string[];
}

export interface ClassTable {
  columns: Column[];
  students: Student[];
  /** The highest possible total. */
  maxPoints: number;
  /** Files without an uploader that name no student or no task. */
  strays: GradedFile[];
  /** Every file with its student's marks, in the order in which they were given. */
  files: GradedFile[];
  /** The marks that wait until the teacher says whose they are. */
  unclearMarks: UnclearMark[];
}

export interface GradingOptions {
  classList?: ClassList | null | undefined;
  /** The ids of the assignment's tasks; null without an assignment, and then all that were submitted count. */
  assignedTasks: readonly string[] | null;
  /** Titles by id, in the order for tasks that no assignment orders. */
  titles: ReadonlyMap<string, string>;
  /** The assignments that are being graded, as submissions name them. */
  assignments?: readonly AssignmentName[] | undefined;
  points?: Points | undefined;
  /** The files that are no submissions, such as a PDF or the assignment itself. */
  skipped?: readonly Result[] | undefined;
  /** Whether the latest of conflicting answers counts, instead of the worst. */
  countsLatest?: boolean | undefined;
  /** The tasks in which the assignment itself says so, for the teacher's choices and numbers. */
  latestIn?: readonly string[] | undefined;
  /** With the teacher's matches. */
  marks?: Marks | undefined;
  startedAt?: StartedAt;
  /** Whether all answers from before an edit count as they are. */
  keepsAnswers?: boolean | undefined;
  /** Whether the teacher accepts these files, although some are for another version of the assignment. */
  acceptsOtherVersion?(files: readonly GradedFile[]): boolean;
}

export const percent = (score: number): string => `${Math.round(score * 100)} %`;

function columnsOf(rows: readonly GradedFile[], { assignedTasks, titles, points }: GradingOptions): Column[] {
  const submitted = new Set(
    rows
      .map(({ exercise }) => exercise)
      .filter((id) => id !== '')
      .sort(),
  );
  const ids = new Set([
    ...(assignedTasks ?? []),
    ...[...titles.keys()].filter((id) => submitted.has(id)),
    ...submitted,
  ]);
  // Outside an assignment, a teacher's questions are worth the points that she gave them.
  const ownPoints = (id: string): number | undefined => {
    const items = assignedTasks === null && rows.find((row) => row.exercise === id && row.items)?.items;
    return items ? rounded(pointsOfItems(items)) : undefined;
  };
  const all = [...ids].map((id) => ({
    id,
    title: titles.get(id) ?? id,
    counts: assignedTasks?.includes(id) ?? titles.has(id),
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

/** The skipped files of accounts that uploaded nothing else. A student who sent only a PDF must still be listed. */
function otherUploads(rows: readonly GradedFile[], skipped: readonly Result[] = []): GradedFile[] {
  if (skipped.length === 0) return [];
  const known = new Set(rows.flatMap(({ uploaders }) => uploaders.map(({ key }) => key)));
  const platforms = new Set(rows.map(({ uploaders }) => uploaders[0]?.platform));
  return rowsOf([...skipped, ...rows])
    .slice(0, skipped.length)
    .filter(({ uploaders }) =>
      uploaders.some(({ key, platform }) => platforms.has(platform) && !known.has(key)),
    );
}

export function classTableOf(rows: readonly GradedFile[], gradingOptions: GradingOptions): ClassTable {
  const { assignments, classList = null, marks = NO_MARKS } = gradingOptions;
  const all = withExportsJoined(rows, assignments);
  const uploads = uploadsOf([...all, ...otherUploads(rows, gradingOptions.skipped)]);
  const matches = [...marks.values()].filter((mark) => mark.kind === 'match');
  const theClass = studentsOf(uploads, classList, matches, assignments);
  const { byStudent, unclear } = ownersOf(marks, theClass, gradingOptions.startedAt);

  // The members of a team share their files, which are marked once.
  const marked = new Map<ComparedResult, GradedFile>();
  const uploadOf = indexBy(uploads, ({ files }) => files);
  function markedFile(file: GradedFile, own: Marks): GradedFile {
    if (!marked.has(file)) {
      const upload = uploadOf.get(file)?.[0]!.keys[0];
      const decided = withMarks({ ...withNewerQuestions(file, assignments), upload }, own, marks);
      marked.set(file, gradingOptions.keepsAnswers ? withAnswersKept(decided) : decided);
    }
    return marked.get(file)!;
  }

  const waits = indexBy(unclear, ({ waiting }) => waiting);
  const identified = theClass.students.map((student) => {
    const own = byStudent.get(student)!;
    const files = student.files.map((file) => markedFile(file, own));
    const doubts = waits.get(student) ?? [];
    return { student: withOthersSetAside({ ...student, files }, assignments), own, doubts };
  });
  const strays = all.filter((row) => !marked.has(row)).map((row) => markedFile(row, NO_MARKS));

  const columns = columnsOf(
    identified.flatMap(({ student }) => student.files),
    gradingOptions,
  );
  const students = identified.map(({ student, own, doubts }) =>
    gradeStudent(student, own, doubts, columns, gradingOptions),
  );
  const { compare } = new Intl.Collator('en', { numeric: true });
  students.sort((one, other) => compare(one.name, other.name));

  const maxPoints = rounded(columns.reduce((sum, { counts, points }) => (counts ? sum + points : sum), 0));
  const files = all.map((row) => marked.get(row)!);
  return withoutOtherAssignments(
    { columns, students, maxPoints, strays, files, unclearMarks: unclear },
    assignments,
  );
}

const NO_MARKS: Marks = new Map();

/** Grades the answers from before the teacher's edit by her current answer key. */
function withAnswersKept(row: GradedFile): GradedFile {
  if (!row.items?.some(canBeKept)) return row;

  const items = row.items.map((item) => (canBeKept(item) ? withDecidedShare({ ...item, kept: true }) : item));
  return withMarks({ ...row, items }, NO_MARKS);
}

/** One student's upload of the wrong homework must not add that homework's columns for the whole class. */
function withoutOtherAssignments(table: ClassTable, graded: readonly AssignmentName[] = []): ClassTable {
  if (graded.length === 0) return table;

  const hasOwnFile = (cell?: Cell | null) => cell?.files.some((file) => !isForOtherAssignment(file, graded));
  const isShown = table.columns.map(
    ({ counts }, nth) => counts || table.students.some(({ cells }) => hasOwnFile(cells[nth])),
  );
  const shown = <One>(all: readonly One[]): One[] => all.filter((_, nth) => isShown[nth]);

  const students = table.students.map((student) => ({ ...student, cells: shown(student.cells) }));
  return { ...table, columns: shown(table.columns), students };
}

const uploadOrderOf = ({ uploaders }: GradedFile): number | undefined => uploaders[0]?.order;

/** Whether counting the latest upload would settle any of this student's conflicts. */
export const hasOrderedConflict = ({ cells }: Student): boolean =>
  cells.some((cell) => cell?.hasConflict && counted(cell.files, uploadOrderOf).rule === 'latest');

/** Whether the worse answer counts in any of this student's conflicts. */
export const hasWorseAnswerCounted = ({ cells }: Student): boolean =>
  cells.some((cell) => cell?.hasConflict && cell.rule !== 'latest');

function countsLatestOf(files: readonly GradedFile[], { countsLatest, latestIn }: GradingOptions): boolean {
  if (countsLatest) return true;

  // An autograder may have shown each result at once, so that a student could try every answer.
  const isFromGradescope = files.some(({ uploaders }) => uploaders[0]?.platform === 'Gradescope');
  return !isFromGradescope && files.some(({ items, exercise }) => items && latestIn?.includes(exercise));
}

/** Stands for a task that a student has not answered, so that it can have an override. Null without any upload. */
export function missingResult(
  { key, files }: UngradedStudent<GradedFile>,
  exercise: string,
): GradedFile | null {
  const named = files.find(({ studentName }) => studentName !== '');
  if (!named) return null;

  const { studentName, made_for, uploaders, upload, profile } = named;
  return {
    ...unjudged(`missing ${exercise} of ${key}`, 'nothing was submitted'),
    ...(made_for && { made_for }),
    ...(profile && { profile }),
    verdict: 'unsolved',
    exercise,
    studentName,
    digest: '',
    uploaders,
    upload,
    rank: null,
    alike: 0,
    first: -1,
    group: 0,
  };
}

export const isMissing = ({ digest }: Result): boolean => digest === '';

/** The missing tasks that the teacher gave points. A list of results needs them to add up to the totals. */
export function missingWithPoints({ students, columns }: ClassTable): Result[] {
  const rows = students.flatMap(({ cells }) =>
    cells.flatMap((cell, nth) => (cell && isMissing(cell.result) && columns[nth]!.counts ? cell.result : [])),
  );

  // The members of a team share their files.
  const distinct = new Map(rows.map((row) => [keyOfMark(taskId(row)), row]));
  return Array.from(distinct.values(), (row) => {
    const { uploader, upload } = taskId(row);
    return { ...resultIn(row), ...(uploader && { uploader }), ...(upload && { upload }) };
  });
}

/** Without what only the class table needs. */
export function resultIn(row: GradedFile): Result {
  const {
    uploaders: _uploaders,
    upload: _upload,
    rank: _rank,
    alike: _alike,
    first: _first,
    group: _group,
    ...result
  } = row;
  return result;
}

/** A stand-in result with the teacher's points for a task that the student did not submit, if she gave any. */
function excusedResult(
  student: UngradedStudent<GradedFile>,
  exercise: string,
  own: Marks,
): GradedFile[] | undefined {
  const missing = own.size > 0 && missingResult(student, exercise);
  if (!missing) return undefined;

  // A file from an earlier release names no assignment, so the student's files may name several.
  const mark = student.files
    .map((file) => own.get(keyOfAnswer({ ...taskId(missing), assignment: assignmentOf(file) })))
    .find((one) => one !== undefined);
  if (!mark || mark.share === null) return undefined;
  return [withOverride(missing, { share: mark.share, comment: mark.comment, at: mark.at })];
}

/** Adds the cells, total and remarks. `own` has the student's marks, and `doubts` those that may be hers. */
function gradeStudent(
  student: UngradedStudent<GradedFile>,
  own: Marks,
  doubts: readonly UnclearMark[],
  columns: readonly Column[],
  gradingOptions: GradingOptions,
): Student {
  const byTask = indexBy(student.files, ({ exercise }) => [exercise]);
  const cells = columns.map(({ id }) => {
    const files = byTask.get(id) ?? excusedResult(student, id, own);
    if (!files) return null;
    return { ...counted(files, countsLatestOf(files, gradingOptions) ? uploadOrderOf : undefined), files };
  });

  const missing: string[] = [];
  const answered: (Cell & Answered)[] = [];
  for (const [nth, { counts, title, points }] of columns.entries()) {
    const cell = cells[nth];
    if (counts && !cell) missing.push(title);
    // Without an assignment, an unknown task says nothing about versions.
    if (cell && (counts || gradingOptions.assignedTasks))
      answered.push({ ...cell, title, points, isAssigned: counts });
  }
  const assigned = answered.filter(({ isAssigned }) => isAssigned);
  const earned = rounded(assigned.reduce((sum, { result, points }) => sum + pointsEarned(result, points), 0));

  const remarks = [
    ...student.remarks,
    ...lateRemarks(student),
    ...assigned.flatMap((task) => lateChangeRemarks(task, student)),
    ...decisionRemarks(assigned),
    ...lapseRemarks(assigned, own),
    ...doubts.map(unclearMarkRemark),
    ...editRemarks(assigned),
    ...numberRemarks(assigned),
    ...mixedPuzzleRemarks(assigned),
    ...conflictReasons(answered).map((text): Remark => ({ kind: 'conflict', text })),
    ...rejectionReasons(answered).map((text): Remark => ({ kind: 'rejected', text })),
  ];

  // An unreadable file may hold a missing answer or a correction. So it blanks the total if the work has such a gap.
  const hasGaps =
    missing.length > 0 ||
    assigned.some(
      ({ result, files }) =>
        hasUnansweredPuzzle(result) ||
        hasUnansweredQuestion(result) ||
        (result.score < 1 && canBeReplaced(files, gradingOptions)),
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

  isBlank ||= student.withClassmateName.length > 0 || student.mayBePart;
  isBlank ||= doubts.some(({ mark }) => mark.kind !== 'written');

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

  const newer = answered.some(({ result }) => !result.override && result.items?.some(awaitsNewerKey));
  if (newer || student.files.some((file) => isFromUnknownVersion(file, gradingOptions.assignments))) {
    const isAccepted = !newer && (gradingOptions.acceptsOtherVersion?.(student.files) ?? false);
    const outcome = isAccepted ? 'You accepted the total.' : 'The total stays blank.';
    remarks.push({ kind: 'unknown version', text: `${UNKNOWN_VERSION} ${outcome}` });
    isBlank ||= !isAccepted;
  }

  const unseen = unseenTasks(student.files, gradingOptions.assignments).filter(
    (id) => !answered.some(({ result }) => result.exercise === id),
  );
  const added = columns.filter(({ id }) => unseen.includes(id)).map(({ title }) => title);
  const otherAssignment = otherAssignmentReason(student.files, gradingOptions.assignments);
  const otherVersion = otherAssignment ?? otherVersionReason(answered, added);
  if (otherVersion !== null) {
    const isAccepted = gradingOptions.acceptsOtherVersion?.(student.files) ?? false;
    const outcome = isAccepted ? 'You accepted that.' : 'The total stays blank until you accept that.';
    remarks.push({
      kind: otherAssignment ? 'other assignment' : 'other version',
      text: `${otherVersion} ${otherAssignment ? 'Here it' : 'The other work'} earns ${earned}. ${outcome}`,
    });
    isBlank ||= !isAccepted;
  }

  return { ...student, cells, total: isBlank ? null : earned, earned, marks: own, missing, remarks };
}

/** Whether a later upload would count instead of these. */
const canBeReplaced = (files: readonly GradedFile[], gradingOptions: GradingOptions): boolean =>
  gradingOptions.countsLatest === true ||
  (countsLatestOf(files, gradingOptions) && files.every((file) => uploadOrderOf(file) !== undefined));

const hasUnansweredQuestion = ({ items = [] }: GradedFile): boolean =>
  items.some(({ answer, share }) => answer === '' && share !== 1);

const isUnmarkedText = (item: Item): boolean => hasText(item) && item.share === undefined;

/** Points out answers such as "about 150". The grader cannot read them as a number, but the teacher may accept them. */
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

function lateRemarks({ files, entry }: UngradedStudent<GradedFile>): Remark[] {
  const late = files.flatMap(({ uploaders }) => uploaders).find(({ isLate }) => isLate);
  if (!late && !entry?.isLate) return [];

  const source = late?.platform ?? 'The gradebook';
  return [{ kind: 'late', text: `${source} marked the upload as late. No points were deducted.` }];
}

/** Points out answers that a late upload changed, because the student may have learned them after the deadline. */
function lateChangeRemarks(task: Cell & Answered, student: UngradedStudent<GradedFile>): Remark[] {
  if (task.files.length < 2) return [];

  // A gradebook only says that the student was late, which is about her last upload.
  const last = student.files.reduce((highest, file) => Math.max(highest, uploadOrderOf(file) ?? 0), 0);
  const isLate = (file: GradedFile): boolean =>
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

/** Points out a student who answered under several names. Each name gets other puzzles, and so another `sequence`. */
function mixedPuzzleRemarks(cells: readonly Cell[]): Remark[] {
  const isMixed = ({ sources, files }: Cell): boolean =>
    sources.length > 0 && new Set(files.filter(wasJudged).map(({ sequence }) => sequence)).size > 1;
  const mixed = cells.find(isMixed);
  if (!mixed) return [];

  const part = partNameOf(mixed.result);
  const text = `Answered different ${part}s under several names. Only one answer counts for each ${part} number.`;
  return [{ kind: 'other name', text }];
}
