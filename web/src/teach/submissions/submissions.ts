/**
 * Takes the files that the teacher drops on "Submissions". `addDroppedFiles` sorts a drop into submissions, class lists,
 * assignments, marks and salts, and then has all submissions graded.
 */
import { batch, effect, signal, untracked } from '@preact/signals';
import { loadPlaygroundCoreOnPage } from '../../engine/core/on-page';
import { readMetadata } from '../../grading/class/submissions/gradescope-metadata';
import { keyOfMark, type Mark } from '../../grading/class/marks/marks';
import type { Result } from '../../grading/results';
import { descendsFrom, withTask } from '../../grading/versions';
import { count, plural } from '../../ui/format';
import { idsOfTasks, type Assignment } from '../../share/assignment';
import { isJudged, skippedMessage } from '../../share/submission-files';
import { beginningOf, MAX_SUBMISSIONS, type Dropped, type Found } from '../../panels/files/dropped';
import {
  assignmentFilesIn,
  type AssignmentFile,
  type DroppedAssignment,
  type TaskFile,
} from '../assignment/assignment-files';
import {
  droppedAssignment,
  droppedAssignments,
  forgetResultsAndAssignments,
  gradeForDropped,
  gradeForForm,
} from '../assignment/graded-assignment';
import { forgetTableChoices } from '../assignment/grading-choices';
import { storeFromFile } from './stored-marks';
import { assignmentsAmong } from '../assignment/named-assignments';
import { classListsAmong, setClassList, takeClassList } from './class-list-state';
import { isSaltFile, saltInFile } from '../salts/salt-files';
import { withZipsApart, withZipsOpened } from './zipped';
import { gradingSalt, typeSalt, typeSaltOf, preferFormSalt } from './grading-salt';
import { addDroppedTask, forgetDroppedTasks } from './task-texts';
import {
  submittedFiles,
  addSubmitters,
  beginDrop,
  addSubmission,
  addSkipped,
  forgetFiles,
} from './submitted-files';
import { isOutdated, gradeAll, abandonGrading } from './grade-all';
import { assignmentNamedIn, identityOf, randomId, type AssignmentName } from '../../share/assignment-id';
import { readOnly } from '../../state/read-only';
import { browserVersionOf, editAssignment } from '../assignment/assignments';
import { formNow, idsInForm } from '../assignment/form';
import type { FeedbackMessage } from '../assignment/form-message';
import { addTaskFile } from '../assignment/read-files';
import { addHistoryOf, askAbout, dropVersionQuestions, openInForm, relationOf } from '../assignment/versions';
import { lastSharedVersion } from '../salts/shared-version';

const READ_BATCH = 100;
const state = {
  /** What the page is doing with dropped files before it grades them. */
  preparing: signal<string | null>(null),
  /** What became of the last dropped file of a known assignment or task. */
  editNote: signal<FeedbackMessage | null>(null),
  /** The marks in the last dropped file that had any. */
  marksRead: signal<readonly Mark[]>([]),
  /** Errors about the dropped files. */
  dropErrors: signal<readonly string[]>([]),
};

export const { preparing, editNote, marksRead, dropErrors } = readOnly(state);

/** The date of the student's first answer, to detect last year's marks. Marks from a dropped file always apply. */
export function startedAt({ file }: Result, mark: Mark): number | undefined {
  const isDropped = marksRead.value.some((one) => keyOfMark(one) === keyOfMark(mark));
  return isDropped ? undefined : submittedFiles().get(file)?.startedAt;
}

/** Call this while the table is shown, so that typing in the form starts no grading. Returns a function that stops it. */
export const regradeAfterEdits = (): (() => void) =>
  effect(() => {
    if (isOutdated.value && preparing.value === null) untracked(() => void gradeAll());
  });

/** Loads the WebAssembly core on this thread, because the table calls it synchronously. Returns false if that fails. */
async function loadCore(): Promise<boolean> {
  state.preparing.value = 'Reading the files…';
  try {
    await loadPlaygroundCoreOnPage();
    return true;
  } catch {
    state.dropErrors.value = [
      'The grader could not be loaded. Check your connection, and drop the files again.',
    ];
    return false;
  } finally {
    state.preparing.value = null;
  }
}

/** Takes in the files of one drop, and then grades all submissions again. */
export async function addDroppedFiles(found: Found): Promise<void> {
  if (!(await loadCore())) return;

  const saltFiles = found.files.filter(isSaltFile);
  const classLists = classListsAmong(found.files).filter((file) => !saltFiles.includes(file));
  state.dropErrors.value = await takeClassList(classLists);
  const files = found.files.filter((file) => !classLists.includes(file) && !saltFiles.includes(file));

  // A class list changes no verdict.
  if (classLists.length > 0 && classLists.length === found.files.length) return;
  state.preparing.value = 'Reading the files…';
  try {
    await takeFiles({ ...found, files });
    // This comes last, or a student's salt could make the page trust a student's assignment file.
    await takeSalt(saltFiles);
  } finally {
    state.preparing.value = null;
  }
  await gradeAll();
}

async function takeSalt(files: readonly Dropped[]): Promise<void> {
  if (files.length > 1) {
    addError(`${files.length} files could be the salt. Drop the right one by itself.`);
    return;
  }

  const file = files[0]?.file;
  const text = file && (await saltInFile(file));
  if (text) typeSalt(text);
}

async function takeFiles(found: Found): Promise<void> {
  let opened = 0;
  const { metadata, skipped, unread, ...unpacked } = await withZipsOpened(found, async () => {
    if (++opened % READ_BATCH !== 0) return;
    state.preparing.value = `Unpacked ${plural(opened, 'zip')}…`;
    // Unpacking in memory never waits, so the page would not get to draw.
    await new Promise((resume) => setTimeout(resume));
  });
  const files = await withZipsApart(unpacked.files, submittedFiles());

  // Grading only some of them would give some students too few points.
  if (new Set([...submittedFiles().keys(), ...files.map(({ name }) => name)]).size > MAX_SUBMISSIONS) {
    addError(
      `More than ${count(MAX_SUBMISSIONS)} files, so none were added. Grade them on the command line.`,
    );
    return;
  }

  const listed = await readMetadata(metadata);
  addSubmitters(listed.submitters);
  state.dropErrors.value = [
    ...dropErrors.value,
    ...listed.warnings,
    ...(skipped.length > 0 ? [`${skippedMessage(skipped.length)}.`] : []),
    ...unread.map((folder) => `${folder}: some of its files could not be read.`),
  ];

  // Store the submissions, and note which assignments they name.
  const isFirstDrop = submittedFiles().size === 0;
  const drop = beginDrop();
  const names: AssignmentName[] = [];
  const others: Dropped[] = [];
  for (let first = 0; first < files.length; first += READ_BATCH) {
    state.preparing.value = `Read ${count(first)} of ${plural(files.length, 'file')}…`;
    const some = files.slice(first, first + READ_BATCH);
    const texts = await Promise.all(some.map(beginningOf));
    for (const [nth, one] of some.entries()) {
      const text = texts[nth] ?? null;
      const name = typeof text === 'string' ? assignmentNamedIn(text) : undefined;
      if (name) names.push(name);

      if (isJudged(text)) await addSubmission(one, drop);
      else others.push(one);
    }
  }

  addSkipped([...skipped, ...others.map(({ name }) => name)], drop);

  // The other files may be the teacher's assignments, tasks and marks. Beside submissions, they may be a student's.
  const hasNoSubmissions = others.length === files.length;
  const given = await assignmentFilesIn(others, hasNoSubmissions, gradingSalt.value);
  state.dropErrors.value = [...dropErrors.value, ...given.wrong];

  const { assignments } = given;
  const isSuperseded = (assignment: Assignment): boolean =>
    assignments.some(
      (one) => identityOf(one) === identityOf(assignment) && descendsFrom(one.history, assignment.history),
    );
  for (const assignment of assignments.filter((one) => !isSuperseded(one))) await takeAssignment(assignment);
  for (const task of given.tasks) await takeTask(task);

  if (given.marks.length > 0) {
    state.marksRead.value = given.marks;
    storeFromFile(given.marks);
  }
  if (isFirstDrop && assignments.length === 0 && droppedAssignment.value === null) chooseAssignment(names);
}

/** Uses a dropped assignment's file if it is the first or a newer version. If that is unclear, asks the teacher. */
async function takeAssignment(assignment: AssignmentFile): Promise<void> {
  const identity = identityOf(assignment);
  const isStored = browserVersionOf(identity) !== null;

  // The teacher may be returning to last week's assignment with an older file.
  const earlier = droppedAssignments.value.get(identity);
  if (earlier && !isStored && earlier !== droppedAssignment.value) await chooseDropped(earlier);

  const relation = await relationOf(assignment);

  async function useFile(): Promise<void> {
    if (!isStored) gradeForDropped(assignment);
    const opened = isStored && (await openInForm(assignment));
    if (opened)
      state.editNote.value = { ...opened, text: `${assignment.file} has replaced this browser’s version.` };
    await typeSaltOf(assignment);
  }

  if (isStored) chooseOwn(identity);
  if (relation === 'first' || relation === 'newer') return useFile();

  if (relation === 'same') {
    addHistoryOf(assignment);
    state.editNote.value = { text: `${assignment.file} grades like the version in use.`, good: true };
  }
  if (relation === 'declined')
    state.editNote.value = {
      text: `You kept this browser’s version instead of ${assignment.file}. To change that, open the file under “Your assignments”.`,
      good: true,
    };
  if (relation === 'unclear') askAbout(assignment, () => useFile().then(gradeAll));

  // The version in use may need this file's salt, but not another one.
  const key = isStored ? lastSharedVersion(identity)?.key : droppedAssignment.value?.key;
  if (relation === 'same' || key === assignment.key) await typeSaltOf(assignment);
}

/** A task's file is an edit of the assignment that is being graded, if that has the task. */
async function takeTask({ file, id, text }: TaskFile): Promise<void> {
  const dropped = droppedAssignment.value;
  if (dropped && idsOfTasks(dropped).includes(id)) {
    gradeForDropped({
      ...withTask(dropped, id, text),
      history: [...(dropped.history ?? []), randomId()],
    });
  } else if (!dropped && idsInForm(formNow()).includes(id)) {
    state.editNote.value = await addTaskFile(file, text);
  } else {
    addDroppedTask(id, text);
  }
}

/** Chooses the assignment that the most files name, if this browser knows it. */
function chooseAssignment(names: readonly AssignmentName[]): void {
  const [first] = assignmentsAmong(names);
  // Files from early releases name no assignment. If there are at least as many of those, the form's assignment stays.
  if (!first || first.files <= submittedFiles().size - names.length) return;

  if (first.isOwn) chooseOwn(first.name.identity);
  else if (first.ready) chooseReady(first.ready);
}

export function chooseOwn(identity: string): void {
  batch(() => {
    editAssignment(identity);
    gradeForForm();
    preferFormSalt(identity);
  });
}

export async function chooseDropped(assignment: DroppedAssignment): Promise<void> {
  gradeForDropped(assignment);
  await typeSaltOf(assignment);
}

/** Leaves the teacher's form and her salt alone. */
export function chooseReady(homework: Assignment): void {
  gradeForDropped({ ...homework, file: null });
}

/** Replaces the errors about the last drop. */
export function showErrors(errors: readonly string[]): void {
  state.dropErrors.value = errors;
}

function addError(about: string): void {
  state.dropErrors.value = [...dropErrors.value, about];
}

export function clear(): void {
  batch(() => {
    abandonGrading();
    forgetFiles();
    setClassList('');
    forgetTableChoices();
    forgetResultsAndAssignments();
    dropVersionQuestions();
    forgetDroppedTasks();
    state.marksRead.value = [];
    state.editNote.value = null;
    state.dropErrors.value = [];
  });
}
