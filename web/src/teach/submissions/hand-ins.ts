/** The dropped hand-ins and their results. */
import { batch, computed, effect, signal, untracked } from '@preact/signals';
import { loadPlaygroundCoreOnPage } from '../../engine/core/on-page';
import { CoreWorker } from '../../engine/jobs/core-client';
import { readMetadata, submissionAt, type SubmittersByFolder } from '../../grading/class/gradescope-metadata';
import { marksForClass } from '../../grading/class/mark-owners';
import { withMarks, type Mark } from '../../grading/class/marks';
import { rowsOf, skippedFile, type Row } from '../../grading/class/sheet';
import { type Result } from '../../grading/results';
import { count, plural } from '../../ui/format';
import { bundledExercises } from '../../lessons/exercise/bundled-exercises';
import { variesByStudent } from '../../lessons/answers/task';
import { nameOf, nameOfStep, ownTexts, type Course } from '../../share/course';
import { isJudged, skippedMessage } from '../../share/hand-in-files';
import { spellingsOf } from '../../share/salt-spellings';
import { beginningOf, isSame, MAX_HAND_INS, type Dropped, type Found } from '../../panels/dropped';
import {
  courseFilesIn,
  type CourseFiles,
  type DroppedCourse,
  type FileVersion,
} from '../assignment/course-files';
import {
  droppedCourse,
  gradedIdentity,
  earlierTexts,
  isReadyHomework,
  results,
} from '../assignment/graded-assignment';
import { forgetTableChoices } from '../assignment/grading-choices';
import { judgeAll } from './judges';
import { linkedExercises } from '../assignment/linked-exercises';
import { oldMarksAmong } from './old-marks';
import { confirmed, confirmMarks, marks, storeFromFile } from './stored-marks';
import { assignmentsAmong } from '../assignment/named-assignments';
import { rostersAmong, setRoster, takeRoster } from './roster-state';
import { fittingSalt, isSaltFile, saltInFile } from '../salts/salt-files';
import { awaitingSalt, isBlank, formSalt, saltOf, storedSpelling, spellingOfKey } from '../salts/salts';
import { bundled, dependsOnSalt, tasksSetUp } from '../assignment/set-up';
import { withZipsOpened, type DatedFile } from './zipped';
import { assignmentNamedIn, identityOf, type AssignmentName } from '../../share/assignment-id';
import { knownIdentity, openAssignment } from '../assignment/assignments';

/** The least time between table updates, in ms. An update's cost grows with the table, and so does the wait. */
const TABLE_UPDATE_MS = 250;

const READ_BATCH = 100;
const PROGRESS_STEP = 20;

export const skippedFiles = signal<readonly Result[]>([]);
const unmarkedRows = computed(() => rowsOf(results.value));

/** The stored marks, without those that are probably from another year. */
export const currentMarks = computed(() => {
  const startedAt = ({ file }: Result) => handIns.get(file)?.startedAt;
  const old = new Set(oldMarksAmong([...marks.value.values()], results.value, startedAt));
  return new Map([...marks.value].filter(([key, mark]) => !old.has(mark) || confirmed.value.has(key)));
});

export const rows = computed<readonly Row[]>(() => {
  const ofClass = marksForClass(unmarkedRows.value, currentMarks.value);
  return unmarkedRows.value.map((row) => withMarks(row, ofClass));
});

export const progress = signal<{ done: number; all: number } | null>(null);
/** What the page is doing with dropped files before it grades them. */
export const preparing = signal<string | null>(null);
/** The number of hand-ins left unjudged after a cancel. */
export const notJudged = signal(0);
/** Custom exercises dropped with the hand-ins, by id. */
export const droppedTasks = signal<ReadonlyMap<string, string>>(new Map());
/** The dropped files that compete to be the assignment, and to be each task. The last of a list is in use. */
export const courseVersions = signal<readonly FileVersion[]>([]);
export const taskVersions = signal<ReadonlyMap<string, readonly FileVersion[]>>(new Map());
/** Exercises that this browser shared by their own link, and that are not otherwise known. By id. */
export const linked = signal<ReadonlyMap<string, string>>(new Map());
/** The marks in the last dropped file that had any. */
export const marksRead = signal<readonly Mark[]>([]);
/** Errors about the dropped files. */
export const wrong = signal<readonly string[]>([]);

/** The salt that was typed, or stored for the dropped course, and the assignment that was being graded then. */
const typed = signal<{ text: string; identity: string | undefined } | null>(null);

/** The salt for judging. Defaults to that of the course being set up. */
export const gradingSalt = computed(() =>
  isReadyHomework.value ? '' : (typed.value?.text ?? formSalt.value),
);

export function typeSalt(text: string): void {
  typed.value = { text, identity: gradedIdentity() };
}

/** The salt that the results were judged with. */
export const judgedWith = signal<string | null>(null);

/** Everything besides the salt that decides a verdict: the texts of the teacher's tasks, with their answer keys. */
const taskTexts = computed(() => {
  const assigned = ownTexts(droppedCourse.value ?? tasksSetUp(bundled.value));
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
    if (isOutdated.value && preparing.value === null) untracked(() => void judge());
  });

/** The dropped assignment and tasks that an edit in the form has replaced since. */
export const replacedCourse = signal<DroppedCourse | null>(null);
export const replacedTasks = signal<ReadonlyMap<string, string>>(new Map());

const formVersion = computed(() => ({ identity: knownIdentity(), tasks: tasksSetUp(bundled.value) }));
let formBefore = { ...formVersion.peek(), bundled: bundled.peek() };

// An edit in the form is newer than a file of the same assignment or task that was dropped before.
formVersion.subscribe(({ identity, tasks }) => {
  const before = formBefore;
  formBefore = { identity, tasks, bundled: bundled.peek() };

  const isSameForm = identity === before.identity && before.bundled === bundled.peek();
  if (!isSameForm || JSON.stringify(tasks) === JSON.stringify(before.tasks)) return;

  const edited = ownTexts(tasks).filter((text) => !ownTexts(before.tasks).includes(text));
  batch(() => {
    if (droppedCourse.value && identityOf(droppedCourse.value) === identity) {
      replacedCourse.value = droppedCourse.value;
      droppedCourse.value = null;
    }

    const replaced = new Map(
      [...droppedTasks.value].filter(([id]) => edited.some((text) => nameOf(text)?.id === id)),
    );
    replacedTasks.value = new Map([...replacedTasks.value, ...replaced]);
    droppedTasks.value = new Map([...droppedTasks.value].filter(([id]) => !replaced.has(id)));
  });
});

/** A warning, if the salt used for judging does not match the course. */
export const wrongSalt = signal<string | null>(null);

const needsSalt = ({ kind, exercise }: Result): boolean => dependsOnSalt(kind) && !linked.value.has(exercise);

/** Whether some hand-ins were judged without a salt although their course may have one. */
export const lacksSalt = computed(
  () =>
    isBlank(gradingSalt.value) &&
    (droppedCourse.value ?? awaitingSalt()) === null &&
    results.value.some(needsSalt),
);

/** If every hand-in that reveals its salt has a different one, the teacher's salt is probably wrong. */
export const allUseAnotherSalt = computed(() => {
  const showing = results.value.filter(({ kind }) => variesByStudent(kind));
  return showing.length > 0 && showing.every(({ verdict }) => verdict === 'wrong-seed');
});

/** Keyed by the name shown in the table. */
let handIns = new Map<string, DatedFile>();
let cancelling = new AbortController();

let submitters: SubmittersByFolder = new Map();

// Students' files are never stored, so a reload would discard them.
if (typeof addEventListener === 'function') {
  addEventListener('beforeunload', (event) => {
    if (handIns.size > 0) event.preventDefault();
  });
}

/** The table needs the core at once, to read names of uploads and numbers. Returns whether it has loaded. */
async function loadReader(): Promise<boolean> {
  preparing.value = 'Reading the files…';
  try {
    await loadPlaygroundCoreOnPage();
    return true;
  } catch {
    wrong.value = ['The grader could not be loaded. Check your connection, and drop the files again.'];
    return false;
  } finally {
    preparing.value = null;
  }
}

export async function take(found: Found): Promise<void> {
  if (!(await loadReader())) return;

  const saltFiles = found.files.filter(isSaltFile);
  const rosters = rostersAmong(found.files).filter((file) => !saltFiles.includes(file));
  wrong.value = await takeRoster(rosters);
  const files = found.files.filter((file) => !rosters.includes(file) && !saltFiles.includes(file));
  // A roster changes no verdict.
  if (rosters.length > 0 && rosters.length === found.files.length) return;
  preparing.value = 'Reading the files…';
  try {
    await takeFiles({ ...found, files });
    // This comes last, or a student's salt could make the page trust a student's assignment file.
    await takeSalt(saltFiles);
  } finally {
    preparing.value = null;
  }
  await judge();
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
  const { files, metadata, skipped, unread } = await withZipsOpened(found, async () => {
    if (++opened % READ_BATCH !== 0) return;
    preparing.value = `Unpacked ${plural(opened, 'zip')}…`;
    // Unpacking in memory never waits, so the page would not get to draw.
    await new Promise((resume) => setTimeout(resume));
  });
  // Grading only some of them would give some students too few points.
  if (new Set([...handIns.keys(), ...files.map(({ name }) => name)]).size > MAX_HAND_INS) {
    addError(`More than ${count(MAX_HAND_INS)} files, so none were added. Grade them on the command line.`);
    return;
  }
  const listed = await readMetadata(metadata);
  submitters = new Map([...listed.submitters, ...submitters]);
  wrong.value = [
    ...wrong.value,
    ...listed.warnings,
    ...(skipped.length > 0 ? [`${skippedMessage(skipped.length)}.`] : []),
    ...unread.map((folder) => `${folder}: some of its files could not be read.`),
  ];
  const isFirstDrop = handIns.size === 0;
  const names: AssignmentName[] = [];
  const others: Dropped[] = [];
  for (let first = 0; first < files.length; first += READ_BATCH) {
    preparing.value = `Read ${count(first)} of ${plural(files.length, 'file')}…`;
    const some = files.slice(first, first + READ_BATCH);
    const texts = await Promise.all(some.map(beginningOf));
    for (const [nth, one] of some.entries()) {
      const text = texts[nth] ?? null;
      const name = typeof text === 'string' ? assignmentNamedIn(text) : undefined;
      if (name) names.push(name);

      if (isJudged(text)) await takeHandIn(one);
      else others.push(one);
    }
  }
  const paths = new Set([
    ...skippedFiles.value.map(({ file }) => file),
    ...skipped,
    ...others.map(({ name }) => name),
  ]);
  skippedFiles.value = Array.from(paths, (path) => skippedFile(path, submitters));
  const isAlone = others.length === files.length;
  const given = await courseFilesIn(others, isAlone, gradingSalt.value);
  const saltFromFile = await fittingSalt(given.course?.key);
  batch(() => {
    noteVersions(given, isAlone);
    droppedCourse.value = given.course ?? droppedCourse.value;
    // Fill in the salt if this browser has stored it.
    const courseSalt = given.course ? (saltOf(given.course) ?? saltFromFile ?? typed.value?.text) : undefined;
    if (courseSalt !== undefined) typeSalt(courseSalt);

    droppedTasks.value = new Map([...droppedTasks.value, ...given.exercises]);
    wrong.value = [...wrong.value, ...given.wrong];
    if (given.marks.length === 0) return;

    marksRead.value = given.marks;
    confirmMarks(given.marks);
    storeFromFile(given.marks);
  });

  if (isFirstDrop && droppedCourse.value === null) chooseAssignment(names);
}

/** `isAlone` says that no submission came with the files. */
function noteVersions(given: CourseFiles, isAlone: boolean): void {
  // A teacher who drops one of the files again by itself has chosen it. Files from two folders may share a name.
  function hasChosen(earlier: readonly FileVersion[], added: readonly FileVersion[]): boolean {
    const known = new Set(earlier.map((version) => JSON.stringify(version)));
    return isAlone && added.some((version) => known.has(JSON.stringify(version)));
  }

  if (given.course) {
    const identity = identityOf(given.course);
    const earlier = courseVersions.value.filter(({ content }) => identityOf(content) === identity);

    if (hasChosen(earlier, given.courseVersions)) {
      const chosen = tasksById(ownTexts(given.course));
      droppedTasks.value = new Map([...droppedTasks.value].filter(([id]) => !chosen.has(id)));
      courseVersions.value = given.courseVersions;
    } else {
      courseVersions.value = [...earlier, ...given.courseVersions];
    }
  }

  const byTask = new Map(taskVersions.value);
  for (const [id, added] of given.taskVersions) {
    const earlier = byTask.get(id) ?? [];
    byTask.set(id, hasChosen(earlier, added) ? added : [...earlier, ...added]);
  }
  taskVersions.value = byTask;
}

/** Chooses the assignment that the most files name, if this browser knows it. */
function chooseAssignment(names: readonly AssignmentName[]): void {
  const [first] = assignmentsAmong(names);
  // Files from early releases name nothing, and count for the assignment in the form.
  if (!first || first.files <= handIns.size - names.length) return;

  if (first.isOwn) chooseOwn(first.name.identity);
  else if (first.ready) chooseReady(first.ready);
}

export function chooseOwn(identity: string): void {
  batch(() => {
    openAssignment(identity);
    droppedCourse.value = null;
    if (typed.value?.identity !== identity && !isBlank(formSalt.value)) typed.value = null;
  });
}

/** Leaves the teacher's form and her salt alone. */
export function chooseReady(homework: Course): void {
  droppedCourse.value = { ...homework, file: null };
}

/** The text of the hand-in with this name in the table; null if it has none. */
export async function textOfHandIn(name: string): Promise<string | null> {
  const dropped = handIns.get(name);
  const text = dropped && (await beginningOf(dropped));
  return typeof text === 'string' ? text : null;
}

function addError(about: string): void {
  wrong.value = [...wrong.value, about];
}

/** Keeps different files with the same name apart. The same file dropped twice counts once. */
async function takeHandIn(handIn: DatedFile): Promise<void> {
  const { name } = handIn;
  for (let nth = 1; ; nth++) {
    const shown = nth === 1 ? name : `${name} (${nth})`;
    const known = handIns.get(shown);
    // Replace a file that is no longer readable.
    if (known === undefined || (await beginningOf(known)) === null || (await isSame(known, handIn))) {
      handIns.set(shown, { ...handIn, name: shown });
      return;
    }
  }
}

/** Judges all hand-ins, including those already judged with another salt. */
export async function judge(): Promise<void> {
  cancelling.abort();
  const { signal: cancel } = (cancelling = new AbortController());
  const judged: (Result | undefined)[] = [];
  let done = 0;
  let last = performance.now();
  const show = (): void =>
    batch(() => {
      results.value = judged.filter((result) => result !== undefined);
      progress.value = { done, all: handIns.size };
    });
  show();
  judgedWith.value = gradingSalt.value;
  judgedTaskTexts.value = taskTexts.value;
  const earlier = earlierTexts.value;
  const key = (droppedCourse.value ?? awaitingSalt())?.key;
  const spelling =
    key === undefined ? storedSpelling(gradingSalt.value) : await spellingOfKey(key, gradingSalt.value);
  const why = saltError(spelling);
  const texts = await ownTextsNow();
  const byLink = await linkedBesides(texts);
  if (cancel !== cancelling.signal) return;

  wrongSalt.value = why;
  linked.value = byLink;
  const jobs = [...handIns].map(([name, dropped]) => ({ name, text: () => beginningOf(dropped) }));
  const judging = {
    salts: spellingsOf(gradingSalt.value, spelling),
    own: texts,
    earlier,
    linked: linked.value,
    cancel,
    judged: (index: number, result: Result) => {
      const gradescope = submissionAt(result.file, submitters);
      if (gradescope) result.gradescope = gradescope;
      judged[index] = why !== null && needsSalt(result) ? unsalted(result) : result;
      done += 1;
      if (performance.now() - last < Math.max(TABLE_UPDATE_MS, done)) {
        if (done % PROGRESS_STEP === 0) progress.value = { done, all: handIns.size };
        return;
      }
      last = performance.now();
      show();
    },
  };
  await judgeAll(jobs, judging, () => new CoreWorker());
  // A newer call may have taken over.
  if (cancel !== cancelling.signal) return;
  show();
  batch(() => {
    progress.value = null;
    notJudged.value = handIns.size - done;
  });
}

/** Custom exercises, by priority: dropped files, the dropped course, the course being set up. */
async function ownTextsNow(): Promise<string[]> {
  const ofCourse = ownTexts(droppedCourse.value ?? tasksSetUp(await bundledExercises().catch(() => [])));
  return [...tasksById([...ofCourse, ...droppedTasks.value.values()]).values()];
}

/** A link from long ago must not replace the assignment's exercise, or a bundled one. */
async function linkedBesides(texts: readonly string[]): Promise<Map<string, string>> {
  const others = linkedExercises();
  for (const { id } of await bundledExercises().catch(() => [])) others.delete(id);
  for (const text of texts) others.delete(nameOf(text)?.id ?? '');
  return others;
}

/** The last text of each task. */
export function tasksById(texts: readonly string[]): Map<string, string> {
  return new Map(texts.map((text) => [(nameOf(text) ?? nameOfStep(text))?.id ?? text, text]));
}

/** `spelling` is the spelling of the salt that matches the course's key, if any. */
function saltError(spelling: string | undefined): string | null {
  const assignment = droppedCourse.value ?? awaitingSalt();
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
  handIns = new Map();
  submitters = new Map();
  batch(() => {
    setRoster('');
    forgetTableChoices();
    results.value = [];
    skippedFiles.value = [];
    notJudged.value = 0;
    marksRead.value = [];
    confirmed.value = new Set();
    progress.value = null;
    droppedCourse.value = null;
    replacedCourse.value = null;
    replacedTasks.value = new Map();
    droppedTasks.value = new Map();
    courseVersions.value = [];
    taskVersions.value = new Map();
    wrong.value = [];
    wrongSalt.value = null;
    judgedWith.value = null;
    judgedTaskTexts.value = null;
  });
}
