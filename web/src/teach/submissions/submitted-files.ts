/** The students' files that the teacher has dropped. They are only in this tab's memory. */
import { computed, signal } from '@preact/signals';
import { submissionAt, type SubmittersByFolder } from '../../grading/class/submissions/gradescope-metadata';
import { forChosenAssignment } from '../../grading/class/submissions/chosen-assignment';
import { rowsOf, skippedFile } from '../../grading/class/class-table/class-table';
import type { Result } from '../../grading/results';
import { beginningOf, isSame } from '../../panels/files/dropped';
import { gradedNames, results } from '../assignment/graded-assignment';
import type { DatedFile } from './zipped';
import { askBeforeLeaving } from '../../state/browser/leaving';

/** Keyed by the name shown in the table. */
let submissions = new Map<string, DatedFile>();

let submitters: SubmittersByFolder = new Map();

const skippedFiles = signal<readonly Result[]>([]);

/** By path, the last drop that had the file. */
let drops = new Map<string, number>();
let dropCount = 0;

// Students' files are never stored, so a reload would discard them.
askBeforeLeaving(() => submissions.size > 0);

export const submittedFiles = (): ReadonlyMap<string, DatedFile> => submissions;

/** The files of the assignment that is being graded, and those that are set aside. */
export const chosenFiles = computed(() =>
  forChosenAssignment(results.value, skippedFiles.value, gradedNames.value, ({ file }) => drops.get(file)),
);

export const chosenResults = computed(() => chosenFiles.value.results);
export const unmarkedRows = computed(() => rowsOf(chosenResults.value));

/** The text of the submission with this name in the table; null if it has none. */
export async function textOfSubmission(name: string): Promise<string | null> {
  const dropped = submissions.get(name);
  const text = dropped && (await beginningOf(dropped));
  return typeof text === 'string' ? text : null;
}

/** Who uploaded this file, if it is from a Gradescope export. */
export const gradescopeSubmissionOf = (file: string) => submissionAt(file, submitters);

/** What an earlier drop has said about a folder stays. */
export function addSubmitters(listed: SubmittersByFolder): void {
  submitters = new Map([...listed, ...submitters]);
}

/** Returns the drop's number, for `addSubmission` and `addSkipped`. */
export const beginDrop = (): number => ++dropCount;

export async function addSubmission(submission: DatedFile, drop: number): Promise<void> {
  drops.set(await takeSubmission(submission), drop);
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

/** Notes the files that are no submissions, so that the table can list them. */
export function addSkipped(paths: readonly string[], drop: number): void {
  for (const path of paths) drops.set(path, drop);

  const all = new Set([...skippedFiles.value.map(({ file }) => file), ...paths]);
  skippedFiles.value = Array.from(all, (path) => skippedFile(path, submitters));
}

export function forgetFiles(): void {
  submissions = new Map();
  submitters = new Map();
  drops = new Map();
  skippedFiles.value = [];
}
