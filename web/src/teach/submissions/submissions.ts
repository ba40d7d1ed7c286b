/**
 * Holds the files that the teacher drops on "Submissions", and grades them. `addDroppedFiles` sorts a drop into submissions, class
 * lists, assignments, marks and salts. `gradeAll` then grades all submissions.
 *
 * The salt is an assignment's secret. Students' seeds and the encrypted answer keys depend on it, so many tasks can
 * only be graded with the right one. An assignment's `key` comes from its salt, and shows whether a salt is right.
 */
import { batch, computed, effect, signal, untracked } from '@preact/signals';
import { loadPlaygroundCoreOnPage } from '../../engine/core/on-page';
import { CoreWorker } from '../../engine/jobs/core-client';
import {
  readMetadata,
  submissionAt,
  type SubmittersByFolder,
} from '../../grading/class/submissions/gradescope-metadata';
import { forChosenAssignment } from '../../grading/class/submissions/chosen-assignment';
import { keyOfMark, type Mark } from '../../grading/class/marks/marks';
import { rowsOf, skippedFile } from '../../grading/class/class-table/class-table';
import { type Result } from '../../grading/results';
import { descendsFrom, withTask } from '../../grading/versions';
import { count, plural } from '../../ui/format';
import { bundledExercises } from '../../lessons/exercise/bundled-exercises';
import { variesByStudent } from '../../lessons/answers/task';
import { idsOfTasks, nameOf, nameOfStep, ownTexts, type Assignment } from '../../share/assignment';
import { isJudged, skippedMessage } from '../../share/submission-files';
import { spellingsOf } from '../../share/salt-spellings';
import { beginningOf, isSame, MAX_SUBMISSIONS, type Dropped, type Found } from '../../panels/files/dropped';
import {
  assignmentFilesIn,
  type AssignmentFile,
  type DroppedAssignment,
  type TaskFile,
} from '../assignment/assignment-files';
import {
  droppedAssignment,
  droppedAssignments,
  earlierTexts,
  forgetResultsAndAssignments,
  gradedIdentity,
  gradedNames,
  gradeForDropped,
  gradeForForm,
  isReadyHomework,
  results,
  showResults,
} from '../assignment/graded-assignment';
import { forgetTableChoices } from '../assignment/grading-choices';
import { judgeAll } from './judges';
import { linkedExercises } from '../assignment/linked-exercises';
import { storeFromFile } from './stored-marks';
import { assignmentsAmong } from '../assignment/named-assignments';
import { classListsAmong, setClassList, takeClassList } from './class-list-state';
import { fittingSalt, isSaltFile, saltInFile } from '../salts/salt-files';
import { awaitingSalt, isBlank, formSalt, saltOf, storedSpelling, spellingOfKey } from '../salts/salts';
import { bundled, dependsOnSalt, tasksInForm } from '../assignment/set-up';
import { withZipsApart, withZipsOpened, type DatedFile } from './zipped';
import { assignmentNamedIn, identityOf, randomId, type AssignmentName } from '../../share/assignment-id';
import { readOnly } from '../../state/read-only';
import { askBeforeLeaving } from '../../state/browser/leaving';
import { browserVersionOf, editAssignment } from '../assignment/assignments';
import { formNow, idsInForm } from '../assignment/form';
import type { FeedbackMessage } from '../assignment/form-message';
import { addTaskFile } from '../assignment/read-files';
import { addHistoryOf, askAbout, dropVersionQuestions, openInForm, relationOf } from '../assignment/versions';
import { lastSharedVersion } from '../salts/shared-version';

/** The least time between table updates, in ms. */
const TABLE_UPDATE_MS = 250;

/** After an update, grading goes on for this many times as long as the update took. */
const WAIT_PER_UPDATE = 20;

const READ_BATCH = 100;
const PROGRESS_STEP = 20;

const skippedFiles = signal<readonly Result[]>([]);

/** By path, the last drop that had the file. */
let drops = new Map<string, number>();
let dropCount = 0;

/** The files of the assignment that is being graded, and those that are set aside. */
export const chosenFiles = computed(() =>
  forChosenAssignment(results.value, skippedFiles.value, gradedNames.value, ({ file }) => drops.get(file)),
);

export const chosenResults = computed(() => chosenFiles.value.results);
export const unmarkedRows = computed(() => rowsOf(chosenResults.value));

/** The date of the student's first answer, to detect last year's marks. Marks from a dropped file always apply. */
export function startedAt({ file }: Result, mark: Mark): number | undefined {
  const isDropped = marksRead.value.some((one) => keyOfMark(one) === keyOfMark(mark));
  return isDropped ? undefined : submissions.get(file)?.startedAt;
}

const state = {
  progress: signal<{ done: number; all: number } | null>(null),
  preparing: signal<string | null>(null),
  /** The number of submissions left unjudged after a cancel. */
  notJudged: signal(0),
  /** The dropped tasks that were in no assignment, by id. */
  droppedTasks: signal<ReadonlyMap<string, string>>(new Map()),
  /** What became of the last dropped file of a known assignment or task. */
  editNote: signal<FeedbackMessage | null>(null),
  /** Exercises that this browser shared by their own link, and that are not otherwise known. By id. */
  linked: signal<ReadonlyMap<string, string>>(new Map()),
  /** The marks in the last dropped file that had any. */
  marksRead: signal<readonly Mark[]>([]),
  /** Errors about the dropped files. */
  dropErrors: signal<readonly string[]>([]),
  /** The salt that the results were judged with. */
  judgedWith: signal<string | null>(null),
  /** A warning, if the salt used for judging does not match the assignment. */
  wrongSalt: signal<string | null>(null),
};

export const {
  progress,
  preparing,
  notJudged,
  droppedTasks,
  editNote,
  linked,
  marksRead,
  dropErrors,
  judgedWith,
  wrongSalt,
} = readOnly(state);

/** What the page is doing with dropped files before it grades them. */

/** The salt that was typed, or stored for the dropped assignment, and the assignment that was being graded then. */
const typedSalt = signal<{ text: string; identity: string | undefined } | null>(null);

/** The salt for judging. Defaults to that of the assignment being set up. */
export const gradingSalt = computed(() =>
  isReadyHomework.value ? '' : (typedSalt.value?.text ?? formSalt.value),
);

export function typeSalt(text: string): void {
  typedSalt.value = { text, identity: gradedIdentity() };
}

/** Everything besides the salt that decides a verdict: the texts of the teacher's tasks, with their answer keys. */
const taskTexts = computed(() => {
  const assigned = ownTexts(droppedAssignment.value ?? tasksInForm(bundled.value));
  return JSON.stringify([assigned, earlierTexts.value, [...droppedTasks.value], [...linkedExercises()]]);
});

const judgedTaskTexts = signal<string | null>(null);

/** Whether a task has changed since the results were judged. They must not be shown or exported then. */
export const isOutdated = computed(
  () => judgedTaskTexts.value !== null && judgedTaskTexts.value !== taskTexts.value,
);

/** Call this while the table is shown, so that typing in the form starts no grading. Returns a function that stops it. */
export const regradeAfterEdits = (): (() => void) =>
  effect(() => {
    if (isOutdated.value && preparing.value === null) untracked(() => void gradeAll());
  });

const needsSalt = ({ kind, exercise }: Result): boolean => dependsOnSalt(kind) && !linked.value.has(exercise);

/** Whether some submissions were judged without a salt although their assignment may have one. */
export const lacksSalt = computed(
  () =>
    isBlank(gradingSalt.value) &&
    (droppedAssignment.value ?? awaitingSalt()) === null &&
    chosenResults.value.some(needsSalt),
);

/** If every submission that reveals its salt has a different one, the teacher's salt is probably wrong. */
export const allUseAnotherSalt = computed(() => {
  const showing = chosenResults.value.filter(({ kind }) => variesByStudent(kind));
  return showing.length > 0 && showing.every(({ verdict }) => verdict === 'wrong-seed');
});

/** Keyed by the name shown in the table. */
let submissions = new Map<string, DatedFile>();
let cancelling = new AbortController();

let submitters: SubmittersByFolder = new Map();

// Students' files are never stored, so a reload would discard them.
askBeforeLeaving(() => submissions.size > 0);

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
  const files = await withZipsApart(unpacked.files, submissions);

  // Grading only some of them would give some students too few points.
  if (new Set([...submissions.keys(), ...files.map(({ name }) => name)]).size > MAX_SUBMISSIONS) {
    addError(
      `More than ${count(MAX_SUBMISSIONS)} files, so none were added. Grade them on the command line.`,
    );
    return;
  }

  const listed = await readMetadata(metadata);
  submitters = new Map([...listed.submitters, ...submitters]);
  state.dropErrors.value = [
    ...dropErrors.value,
    ...listed.warnings,
    ...(skipped.length > 0 ? [`${skippedMessage(skipped.length)}.`] : []),
    ...unread.map((folder) => `${folder}: some of its files could not be read.`),
  ];

  // Store the submissions, and note which assignments they name.
  const isFirstDrop = submissions.size === 0;
  const drop = ++dropCount;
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

      if (isJudged(text)) drops.set(await takeSubmission(one), drop);
      else others.push(one);
    }
  }

  const skippedNow = [...skipped, ...others.map(({ name }) => name)];
  for (const path of skippedNow) drops.set(path, drop);

  const paths = new Set([...skippedFiles.value.map(({ file }) => file), ...skippedNow]);
  skippedFiles.value = Array.from(paths, (path) => skippedFile(path, submitters));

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

async function typeSaltOf(assignment: Assignment): Promise<void> {
  const salt = saltOf(assignment) ?? (await fittingSalt(assignment.key)) ?? typedSalt.value?.text;
  if (salt !== undefined) typeSalt(salt);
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
    state.droppedTasks.value = new Map(droppedTasks.value).set(id, text);
  }
}

/** Chooses the assignment that the most files name, if this browser knows it. */
function chooseAssignment(names: readonly AssignmentName[]): void {
  const [first] = assignmentsAmong(names);
  // Files from early releases name no assignment. If there are at least as many of those, the form's assignment stays.
  if (!first || first.files <= submissions.size - names.length) return;

  if (first.isOwn) chooseOwn(first.name.identity);
  else if (first.ready) chooseReady(first.ready);
}

export function chooseOwn(identity: string): void {
  batch(() => {
    editAssignment(identity);
    gradeForForm();
    if (typedSalt.value?.identity !== identity && !isBlank(formSalt.value)) typedSalt.value = null;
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

/** The text of the submission with this name in the table; null if it has none. */
export async function textOfSubmission(name: string): Promise<string | null> {
  const dropped = submissions.get(name);
  const text = dropped && (await beginningOf(dropped));
  return typeof text === 'string' ? text : null;
}

/** Replaces the errors about the last drop. */
export function showErrors(errors: readonly string[]): void {
  state.dropErrors.value = errors;
}

function addError(about: string): void {
  state.dropErrors.value = [...dropErrors.value, about];
}

/** Keeps different files with the same name apart. The same file dropped twice counts once. Returns the name in the table. */
async function takeSubmission(submission: DatedFile): Promise<string> {
  const { name } = submission;
  for (let nth = 1; ; nth++) {
    const shown = nth === 1 ? name : `${name} (${nth})`;
    const known = submissions.get(shown);
    // Replace a file that is no longer readable.
    if (known === undefined || (await beginningOf(known)) === null || (await isSame(known, submission))) {
      submissions.set(shown, { ...submission, name: shown });
      return shown;
    }
  }
}

/** Judges all submissions, including those already judged with another salt. */
export async function gradeAll(): Promise<void> {
  cancelling.abort();
  const { signal: cancel } = (cancelling = new AbortController());
  const judged: (Result | undefined)[] = [];
  let done = 0;
  const started = performance.now();
  let wait = TABLE_UPDATE_MS;
  let nextUpdate = started + wait;
  const show = (): void =>
    batch(() => {
      showResults(judged.filter((result) => result !== undefined));
      state.progress.value = { done, all: submissions.size };
    });
  show();

  function updateTable(): void {
    const began = performance.now();
    nextUpdate = Infinity;
    show();

    // The page computes and draws the table after this call, so only a later task can tell how long that took.
    setTimeout(() => {
      const ended = performance.now();
      wait = Math.max(TABLE_UPDATE_MS, WAIT_PER_UPDATE * (ended - began));
      nextUpdate = ended + wait;
    });
  }

  state.judgedWith.value = gradingSalt.value;
  judgedTaskTexts.value = taskTexts.value;
  const earlier = earlierTexts.value;
  const key = (droppedAssignment.value ?? awaitingSalt())?.key;
  const spelling =
    key === undefined ? storedSpelling(gradingSalt.value) : await spellingOfKey(key, gradingSalt.value);
  const saltProblem = saltError(spelling);
  const texts = await ownTextsNow();
  const byLink = await linkedBesides(texts);

  // A newer call may have taken over.
  if (cancel !== cancelling.signal) return;

  state.wrongSalt.value = saltProblem;
  state.linked.value = byLink;
  const jobs = [...submissions].map(([name, dropped]) => ({ name, text: () => beginningOf(dropped) }));
  const judging = {
    salts: spellingsOf(gradingSalt.value, spelling),
    own: texts,
    earlier,
    linked: linked.value,
    cancel,
    judged: (index: number, result: Result) => {
      const gradescope = submissionAt(result.file, submitters);
      if (gradescope) result.gradescope = gradescope;
      judged[index] = saltProblem !== null && needsSalt(result) ? unsalted(result) : result;
      done += 1;

      // The last result updates the table anyway, so an update shortly before it would only cost time.
      const now = performance.now();
      const timeLeft = ((now - started) / done) * (submissions.size - done);
      if (now >= nextUpdate && timeLeft > wait) updateTable();
      else if (done % PROGRESS_STEP === 0) state.progress.value = { done, all: submissions.size };
    },
  };
  await judgeAll(jobs, judging, () => new CoreWorker());
  if (cancel !== cancelling.signal) return;
  batch(() => {
    show();
    state.progress.value = null;
    state.notJudged.value = submissions.size - done;
  });
}

/** The texts of the teacher's own tasks: those in the graded assignment, and the dropped ones that it lacks. */
async function ownTextsNow(): Promise<string[]> {
  const ofAssignment = ownTexts(
    droppedAssignment.value ?? tasksInForm(await bundledExercises().catch(() => [])),
  );
  return [...tasksById([...droppedTasks.value.values(), ...ofAssignment]).values()];
}

/** The exercises that were shared by their own link, except those with the ID of a bundled one or of one in `texts`. */
async function linkedBesides(texts: readonly string[]): Promise<Map<string, string>> {
  const others = linkedExercises();
  for (const { id } of await bundledExercises().catch(() => [])) others.delete(id);
  for (const text of texts) others.delete(nameOf(text)?.id ?? '');
  return others;
}

/** The last text of each task. */
function tasksById(texts: readonly string[]): Map<string, string> {
  return new Map(texts.map((text) => [(nameOf(text) ?? nameOfStep(text))?.id ?? text, text]));
}

/** `spelling` is the spelling of the salt that matches the assignment's key, if any. */
function saltError(spelling: string | undefined): string | null {
  const assignment = droppedAssignment.value ?? awaitingSalt();
  if (assignment === null) return null;
  const { key, title } = assignment;
  if (key === undefined) {
    const leave = 'Leave the field empty, or puzzles, predictions, bug hunts and timeouts cannot be graded.';
    return isBlank(gradingSalt.value) ? null : `“${title}” has no salt. ${leave}`;
  }
  if (spelling !== undefined) return null;
  const what = isBlank(gradingSalt.value)
    ? `Enter the salt for “${title}”.`
    : `This is not the salt for “${title}”.`;
  return `${what} Without it, your own questions, puzzles, predictions, bug hunts and timeouts cannot be graded.`;
}

/** A verdict under the wrong salt says nothing about the student. */
const unsalted = (result: Result): Result => ({
  ...result,
  verdict: 'unjudged',
  reason: 'its assignment has a different salt, or none',
  score: 0,
  parts: [],
});

export function cancel(): void {
  cancelling.abort();
}

export function clear(): void {
  cancelling.abort();
  // A new controller marks the running call as stale. Otherwise it would show its results again.
  cancelling = new AbortController();
  submissions = new Map();
  submitters = new Map();
  drops = new Map();
  batch(() => {
    setClassList('');
    forgetTableChoices();
    forgetResultsAndAssignments();
    dropVersionQuestions();
    skippedFiles.value = [];
    state.notJudged.value = 0;
    state.marksRead.value = [];
    state.progress.value = null;
    state.editNote.value = null;
    state.droppedTasks.value = new Map();
    state.dropErrors.value = [];
    state.wrongSalt.value = null;
    state.judgedWith.value = null;
    judgedTaskTexts.value = null;
  });
}
