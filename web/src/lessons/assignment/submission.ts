/**
 * Saves a student's submission for a whole assignment, and tells the student what is missing from it. The submission
 * is a zip with one answer file for each task. Every release of the grader reads it, and so do Canvas and Gradescope.
 */
import { strToU8, zipSync } from 'fflate';
import type { Program } from '../../files/program';
import { type Assignment, type AssignmentStep } from '../../share/assignment';
import { codeSubmissionFile } from '../../share/shared-program';
import { markDownloaded, objectIn } from '../../state/browser/saved-work';
import { download, fileName } from '../../ui/download';
import { codeOf, codeTaskOf, digestOfCode, titleOfStep } from '../answers/code';
import { earlierFilesOf, hasVoidedWork } from '../answers/earlier-files';
import { migrate } from '../answers/migrate';
import { otherNamesIn } from '../answers/other-names';
import { overlongOf } from '../answers/questions';
import { statusOf } from '../answers/status';
import { answerOf, dateOfDraft, outdatedAnswerOf, readDraft, type Answer } from '../answers/store';
import { answerKey, draftKey, type Answerable, type Task } from '../answers/task';
import { attemptsJudged } from '../answers/unchecked';
import { pendingResponses } from '../answers/what-if';
import { bundledExercises } from '../exercise/bundled-exercises';
import { exercisesOf } from './tasks';
import { studentName as typedName } from '../state/current';
import { nameOfAssignment } from '../../share/assignment-id';
import { RECORD_FILE } from '../../share/submission-files';
import { differencesOf } from '../answers/differences';
import { hasOwnDraft, hasPortableDraft } from '../answers/join';
import { ownerIn, studentOf, type Owner } from '../answers/owner';
import { pendingName } from '../answers/people';
import { profileIdOf } from '../answers/profile-id';
import { recordFileOf, type TaskExtras } from '../answers/record-file';
import { savedMessage } from '../answers/saved-files';
import { noteSubmission, type UncheckedStep } from './watch-submission';
import { withStudentName } from '../answers/student-name';

/** What one task adds to the submission. */
interface Part {
  id: string;
  title: string;
  /** Null without an answer. */
  file: { task: Task; text: string } | null;
  /** The student's answers to versions of the task that the teacher has edited since. */
  earlier?: string[];
  extras?: TaskExtras;
  unchecked?: UncheckedStep;
  /**
   * - `unchecked`: the code has not passed Check.
   * - `edited`: the file has code that passed Check, but the editor has other code.
   * - `outdated`: the code passed Check, but the teacher has changed the step since.
   * - `voided`: the teacher has changed the exercise, and the earlier answer no longer counts.
   * - `overlong`: a typed answer is too long for the file.
   */
  state: 'done' | 'missing' | 'unfinished' | 'unchecked' | 'edited' | 'outdated' | 'voided' | 'overlong';
}

/** The code that the student is looking at. It may not be the version that they edited last. */
interface InEditor {
  step: string;
  code: Program;
}

const quoted = (titles: readonly string[]): string => titles.map((title) => `“${title}”`).join(', ');

/** Saves the whole assignment under the student's name, and returns what to tell them. */
export async function saveSubmission(
  assignment: Assignment,
  inEditor?: InEditor,
): Promise<{ text: string; isComplete: boolean }> {
  if (pendingName.peek() !== null) return { text: 'Choose which name to use first.', isComplete: false };

  const owner = ownerIn(assignment);
  if (differencesOf(owner).length > 0)
    return { text: 'First choose which answers to keep, above the assignment’s tasks.', isComplete: false };

  const name = typedName.peek().trim();
  const parts = await partsOf(assignment, owner, name, inEditor);

  const files: Record<string, Uint8Array> = {};
  const origin = { made_for: nameOfAssignment(assignment), profile: profileIdOf(studentOf(owner)) };
  const bytesOf = (text: string): Uint8Array =>
    strToU8(`${JSON.stringify({ ...objectIn(text), ...origin })}\n`);

  for (const { id, file, earlier = [] } of parts) {
    for (const [nth, text] of earlier.entries())
      files[`${id}${nth > 0 ? `.${nth + 1}` : ''}.earlier.json`] = bytesOf(text);
    if (file === null) continue;
    files[`${id}.json`] = bytesOf(file.text);
    markDownloaded([answerKey(file.task), draftKey(file.task)]);
  }

  const sentences: string[] = [];
  if (Object.keys(files).length === 0) {
    sentences.push(`This browser has no answers from ${name} yet. Open a task, and check your answer.`);
  } else {
    const tasks = Object.fromEntries(parts.map(({ id, extras = {} }) => [id, extras]));
    files[RECORD_FILE] = strToU8(recordFileOf(tasks));

    const zip = `${fileName(assignment.title, 'assignment')}-${fileName(name, 'submission')}.zip`;
    download(zip, 'application/zip', new Blob([new Uint8Array(zipSync(files, { mtime: zipDate() }))]));
    sentences.push(savedMessage(zip), ...warningsAbout(parts));

    const uncheckedSteps = parts.flatMap(({ unchecked }) => unchecked ?? []);
    noteSubmission(owner, uncheckedSteps);
  }

  const isComplete = parts.every(({ state }) => state === 'done');
  const others = otherNamesIn(assignment, name);
  if (!isComplete && others.length > 0)
    sentences.push(
      `For tasks that depend on your name, the answers given as ${quoted(others)} are not included.`,
    );
  return { text: sentences.join(' '), isComplete };
}

/** A wrong clock must not keep a student from saving, and the zip library refuses years outside this range. */
function zipDate(): number {
  return Math.min(Math.max(Date.now(), Date.UTC(1981, 0)), Date.UTC(2099, 0));
}

function warningsAbout(parts: readonly Part[]): string[] {
  const titlesOf = (wanted: Part['state']): string[] =>
    parts.filter(({ state }) => state === wanted).map(({ title }) => title);
  const sentences: string[] = [];

  // A long list would push the other sentences out of a notice.
  const missing = titlesOf('missing');
  const lacking = missing.length > 3 ? `${missing.length} tasks` : quoted(missing);
  if (lacking) sentences.push(`The file has no answer for ${lacking}.`);

  const unfinished = quoted(titlesOf('unfinished'));
  if (unfinished) sentences.push(`Not fully solved: ${unfinished}.`);

  const overlong = quoted(titlesOf('overlong'));
  if (overlong)
    sentences.push(
      `An answer to ${overlong} is too long, so the file lacks its latest text. Shorten it, and save again.`,
    );

  const unchecked = quoted(titlesOf('unchecked'));
  if (unchecked) sentences.push(`Your latest code for ${unchecked} has not passed Check in this browser.`);

  const voided = quoted(titlesOf('voided'));
  if (voided)
    sentences.push(
      `Your teacher has changed ${voided} since you answered. The file has your earlier work, but that may not earn all its points now. Answer again, and save again.`,
    );

  const outdated = quoted(titlesOf('outdated'));
  if (outdated) sentences.push(`Your teacher has changed ${outdated}. Check your code, and save again.`);

  const edited = quoted(titlesOf('edited'));
  if (edited)
    sentences.push(
      `For ${edited}, the file has the code that passed. Check again to include your later edits.`,
    );

  return sentences;
}

async function partsOf(
  assignment: Assignment,
  owner: Owner,
  studentName: string,
  inEditor?: InEditor,
): Promise<Part[]> {
  // Read the code first. The editor may take seconds to load, and the student may change another answer meanwhile.
  const code: Part[] = [];
  for (const step of assignment.steps ?? []) code.push(await codeFor(step, owner, studentName, inEditor));

  const bundled = await bundledExercises();
  await Promise.all(pendingResponses.peek());
  await attemptsJudged();

  const parts: Part[] = [];
  for (const { id, known } of exercisesOf(assignment, bundled, studentName, owner)) {
    if (known)
      parts.push({
        id,
        title: known.title,
        ...(await answerTo(known.task, studentName)),
        extras: extrasOf(known.task),
      });
    else parts.push({ id, title: id, file: null, state: 'missing' });
  }
  return [...parts, ...code];
}

async function answerTo(
  task: Answerable,
  studentName: string,
): Promise<Pick<Part, 'file' | 'earlier' | 'state'>> {
  await migrate(task);

  // Add the name now, because the student may have solved the task before typing one.
  const textOf = ({ text }: Answer): string => withStudentName(task, text, studentName);
  const answer = answerOf(task);
  const file = answer && { task, text: textOf(answer) };
  const earlier = earlierFilesOf(task).map(textOf);

  if (Object.keys(overlongOf(task)).length > 0) return { file, earlier, state: 'overlong' };
  if (hasVoidedWork(task)) return { file, earlier, state: 'voided' };
  if (file === null) return { file, earlier, state: 'missing' };
  return { file, earlier, state: statusOf(task).isDone ? 'done' : 'unfinished' };
}

function extrasOf(task: Answerable): TaskExtras {
  const { at, dates } = answerOf(task) ?? {};
  const outdatedScore = outdatedAnswerOf(task)?.score ?? earlierFilesOf(task)[0]?.score;
  if (!hasPortableDraft(task) || !hasOwnDraft(task)) return { at, dates, outdatedScore };
  return { at, outdatedScore, draft: readDraft(task) ?? undefined, draftAt: dateOfDraft(task) };
}

async function codeFor(
  step: AssignmentStep,
  owner: Owner,
  studentName: string,
  inEditor?: InEditor,
): Promise<Part> {
  const task = codeTaskOf(step, owner);
  const { id } = task;
  const title = titleOfStep(task);

  const { draft, draftAt, passed, isEdited, isOutdated } = await codeOf(
    task,
    inEditor?.step === id ? inEditor.code : undefined,
  );
  const code = passed ?? draft;
  const unchecked = { task, digest: draft && digestOfCode(draft) };
  if (code === null) return { id, title, file: null, unchecked, state: 'missing' };

  // Tells the student's other browsers that this code passed. The grader ignores it.
  const ofFile = passed ? { checked: digestOfCode(passed) } : {};
  const version = passed?.version ?? task.version;
  const text = codeSubmissionFile({
    step: id,
    ...(version && { version }),
    studentName,
    main: code.main,
    files: code.files,
    ofFile,
  });
  const file = { task, text };

  const extras: TaskExtras = { at: passed ? answerOf(task)?.at : draftAt, draftAt };
  if (draft && isEdited)
    extras.draft = codeSubmissionFile({ step: id, studentName, main: draft.main, files: draft.files });

  if (isOutdated) return { id, title, file, extras, state: 'outdated' };
  if (passed === null) return { id, title, file, extras, unchecked, state: 'unchecked' };
  return { id, title, file, extras, state: isEdited ? 'edited' : 'done' };
}
