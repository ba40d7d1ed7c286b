/** Opens local files: scenarios, shared runs, assignments and exercises. */
import { isZipName, textOf, tooLarge } from '../../files/decoded';
import type { BadInput } from '../../engine/protocol/protocol';
import { isSource, withoutTools } from '../../share/program-files';
import { kindOf, LARGEST_PROGRAM_FILE } from '../../share/format';
import { isJsonFile, isRecordFile, MAX_READ_BYTES, RECORD_FILE } from '../../share/submission-files';
import { isPrivateName, isSaltName } from '../../share/salt-spellings';
import { readRunFile, RUN_FILE } from '../../share/shared-run';
import { isProgressFile } from '../../files/progress-file';
import { isTestFile } from '../../files/test-file';
import { dismiss, dismissBad, notices, notify } from '../../state/browser/notices';
import { storeTest, nameOfPasted } from '../../state/learner/own-tests';
import { importOrNotify } from '../../state/browser/parts';
import { passFilesToTeach } from '../../state/places/teach-part';
import { runsSeen } from '../../state/run/run';
import { closeDialog, openPlace, showPlace } from '../../ui/dialogs';
import { openAssignmentFile, openExerciseFile } from '../tasks/assignment';
import { LARGEST, openText } from '../../state/run/open-text';
import { openProgress } from '../../state/learner/progress-file';
import { submissions, type SubmittedFile } from './own-submission';
import { programs } from '../programs';
import { openShared } from '../share/opening';
import { notifyErrors, withZipsOpened } from '../zips/open-zips';

/** The last file stays on the stage. Errors come at the end, since each opened file dismisses notices. */
export async function openFiles(
  chosen: readonly File[],
  environments: readonly string[] = [],
): Promise<void> {
  if (chosen.length === 0) notify('No files were found.', 'bad');
  if (tookSalt(chosen)) return;

  const given = await withProgressOpened(chosen);
  if (given.length === 0) return;

  // A program's folder often holds the zip in which it was submitted.
  if (await tookProgram(given, environments)) return;
  const hasZip = given.some(({ name }) => isZipName(name));
  const wrong: string[] = [];
  const all = await withZipsOpened(given, wrong);
  const files = all.filter(({ name }) => !isRecordFile(name));
  if (
    (hasZip && (await tookProgram(files, environments))) ||
    (await tookSubmission(all, wrong)) ||
    (await tookFromElsewhere(files))
  ) {
    notifyErrors(wrong);
    return;
  }
  let opened: string | null = null;
  for (const file of files) {
    dismissBad();
    if (await openFile(file)) opened = file.name;
    for (const { text, tone } of notices.peek()) if (tone === 'bad') wrong.push(text);
  }
  if (opened !== null) notify(`Opened ${opened}.`, 'good');
  if ((files.length < 2 && !hasZip) || wrong.length === 0) return;
  dismissBad();
  notifyErrors(wrong);
}

/** Returns the other files. */
async function withProgressOpened(files: readonly File[]): Promise<File[]> {
  const others: File[] = [];
  for (const file of files) {
    if (await isProgressFile(file)) await openProgress(file);
    else others.push(file);
  }
  return others;
}

/** A place such as Learn would hide what has opened. */
function revealIf(hasOpened: boolean): boolean {
  if (hasOpened && openPlace.peek() !== null) closeDialog();
  return hasOpened;
}

/** Only a teacher has a salt, so her place gets all the files. */
function tookSalt(files: readonly File[]): boolean {
  if (!files.some(({ name }) => isSaltName(name) || isPrivateName(name))) return false;

  passFilesToTeach(files);
  showPlace('teach');
  return true;
}

async function openFile(file: File): Promise<boolean> {
  let text: string;
  try {
    const isProgram =
      (await startOf(file)).includes('"raft_playground_program"') || file.name.endsWith('.program.json');
    text = await textOf(file, isProgram ? LARGEST_PROGRAM_FILE : RUN_FILE.largest);
  } catch (failure) {
    notify(`${file.name}: ${(failure as Error).message}`, 'bad');
    return false;
  }
  return openByContent(text, file);
}

/** Opens pasted or dropped text as if it were a file. */
export async function openPasted(text: string): Promise<void> {
  if (/^\s*(#|import |from |""")/.test(text) && (await tookProgram([new File([text], 'pasted')]))) return;
  if (!(await tookFromElsewhere([new File([text], 'pasted')]))) await openByContent(text);
}

/** Tells logs, histories and playbacks from the page's own files, even from broken ones, which have better messages. */
export function isFromElsewhere(text: string): boolean {
  // UTF-16 without its zero bytes is readable enough for this.
  const start = text.slice(0, START).replace(/[\0\ufffd]/g, '');
  if (
    /"(?:ts|@timestamp|__REALTIME_TIMESTAMP|stream|operations|annotations|raft_playground_playback)"\s*:/.test(
      start,
    )
  )
    return true;
  return !/^\s*\{\s*"/.test(start) && /\d\d:\d\d:\d\d|:invoke\b| became \w+ at term /.test(start);
}

const START = 65_536;

/** UTF-16 without its zero bytes is readable enough to tell what a file is. */
const startOf = (file: File): Promise<string> =>
  file
    .slice(0, START)
    .text()
    .then(
      (text) => text.replace(/[\0\ufffd]/g, ''),
      () => '',
    );

/** Opens all files together if any is a log, a history or a playback. */
async function tookFromElsewhere(files: readonly File[]): Promise<boolean> {
  for (const file of files) {
    const start = await startOf(file);
    if (!/\.(?:log|edn|t?gz|xz|zst|bz2|tar|journal)$/.test(file.name) && !isFromElsewhere(start)) continue;

    const before = runsSeen.peek();
    await (await importOrNotify(() => import('../sources/open')))?.openElsewhere(files);
    revealIf(runsSeen.peek() !== before);
    return true;
  }
  return false;
}

/** Opens the source files as one program, unless they are just scripts beside logs. */
async function tookProgram(files: readonly File[], environments: readonly string[] = []): Promise<boolean> {
  const sources: File[] = [];
  let [isReplica, isGo] = [false, false];
  for (const file of withoutTools(files, ({ name }) => name).included) {
    const start = await startOf(file);
    isGo ||= /\.go$/i.test(file.name) && /labrpc|raftpb"/.test(start);
    if (!isSource(file.name, start)) continue;
    sources.push(file);
    isReplica ||= /SOCK_DGRAM|extends Server/.test(start);
  }
  if (isGo && !isReplica) {
    (await programs())?.explainGo();
    return revealIf(true);
  }
  const isProjectFile = (file: File): boolean =>
    sources.includes(file) || /(^|\/)(makefile|\d*kvstore)$/i.test(file.name);
  if (sources.length === 0 || !(isReplica || files.every(isProjectFile))) return false;
  await (await programs())?.openSources(files, environments);
  return revealIf(true);
}

/** More files than this are a class, not one student's work. */
const MAX_SUBMISSION_FILES = 200;

/** Loads a student's own answers into the assignment, whose file may come with them. */
async function tookSubmission(given: readonly File[], wrong: string[]): Promise<boolean> {
  const isSubmitted = ({ name }: File): boolean => isJsonFile(name) || isZipName(name) || isRecordFile(name);
  if (given.length > MAX_SUBMISSION_FILES) return false;

  // A student may keep notes beside the answers, or have zipped the submissions from two computers together.
  const zipErrors: string[] = [];
  const all = await withZipsOpened(given.filter(isSubmitted), zipErrors);
  const files = all.filter(({ name }) => !isRecordFile(name));
  const texts = await Promise.all(
    files.slice(0, MAX_SUBMISSION_FILES).map((file) => textOf(file, MAX_READ_BYTES).catch(() => '')),
  );
  const submissionTexts = texts.filter((text) => kindOf(text) === 'submission');
  if (submissionTexts.length === 0) return false;
  const assignment = texts.find((text) => kindOf(text) === 'assignment');
  if (assignment !== undefined) openAssignmentFile(assignment);

  const submitted: SubmittedFile[] = [];
  for (const [nth, text] of texts.entries()) {
    if (!submissionTexts.includes(text)) continue;
    const { name, lastModified } = files[nth]!;
    submitted.push({ text, savedAt: lastModified, record: await recordBeside(name, all) });
  }
  if (!(await (await submissions())?.continueFrom(submitted))) return false;

  wrong.push(...zipErrors);
  for (const [nth, text] of texts.entries()) {
    if (text !== assignment && !submissionTexts.includes(text))
      wrong.push(`${files[nth]!.name}: this is not a readable submission`);
  }
  return true;
}

async function recordBeside(path: string, files: readonly File[]): Promise<string | undefined> {
  const folder = path.slice(0, path.lastIndexOf('/') + 1);
  const record = files.find(({ name }) => name === folder + RECORD_FILE);
  return record && (await textOf(record, LARGEST_PROGRAM_FILE).catch(() => undefined));
}

/** The id of the last notice about a submission. */
let submission = 0;

async function openByContent(text: string, file?: File): Promise<boolean> {
  switch (kindOf(text)) {
    case 'run':
      return revealIf(await openShared(readRunFile(text), file?.name));
    case 'program':
      return revealIf((await (await programs())?.openProgramFile(text, file?.name)) ?? false);
    case 'assignment':
      return openAssignmentFile(text, file?.name);
    case 'exercise':
      return openExerciseFile(text, file?.name);
    case 'submission':
      // Show one notice for a whole folder of submissions.
      dismiss(submission);
      submission = notify(
        `${file?.name ?? 'This'} is a submission: grade it under “Teach”, “Submissions”. To continue your own work, open the assignment’s link first, and then drop your submission.`,
      );
      return false;
    case 'marks':
      notify('This file has a teacher’s marks: drop it under “Teach”, “Submissions”.');
      return false;
    case 'progress':
      await openProgress(file ?? new File([text], 'The pasted text'));
      return false;
    case 'other':
      return revealIf(await openScenario(text, file));
  }
}

async function openScenario(text: string, file?: File): Promise<boolean> {
  if (file !== undefined && file.size > LARGEST) {
    notify(`${file.name}: ${tooLarge(LARGEST)}`, 'bad');
    return false;
  }
  return (await openOwn(text, file)) === null;
}

/** Opens a user's scenario or test file. A test file also joins the list of tests. */
export async function openOwn(text: string, file?: File): Promise<BadInput | null> {
  const name = file?.name.replace(/\.json$/, '') ?? nameOfPasted(text);
  const why = await openText(text, name, { isNew: true, ...(file && { from: file.name }) });
  if (why === null && isTestFile(text)) storeTest(name, text);
  return why;
}
