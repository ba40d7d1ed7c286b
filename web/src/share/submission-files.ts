/** Classifies the files in a folder of submissions, for the page and the command line. */
import { decoded, isZipName, NoText } from '../files/decoded';
import { kindOf } from './format';

/** Just over a submission's 200,000 characters at two bytes each. Anything longer is judged oversized. */
export const MAX_READ_BYTES = 400_004;

/** Decodes the first bytes of a submission, or says why they are not text. */
export function textIn(bytes: Uint8Array<ArrayBuffer>): string | NoText {
  try {
    return decoded(bytes, { isCut: bytes.length === MAX_READ_BYTES });
  } catch (failure) {
    if (failure instanceof NoText) return failure;
    throw failure;
  }
}

/** Whether a file may be a submission. Some systems write extensions in upper case. */
export const isJsonFile = (name: string): boolean => /\.json$/i.test(name) && !isSystemFile(name);

/** Whether a file may be a submission, or a zip of submissions. */
export const isJsonOrZip = (name: string): boolean =>
  isJsonFile(name) || (isZipName(name) && !isSystemFile(name));

/** macOS puts a `._ada.json` beside each `ada.json`, and Gradescope adds a list of the submissions. */
export const isSystemFile = (name: string): boolean => /(^|\/)(\.[^/]*|submission_metadata\.yml)$/.test(name);

/** The dates and drafts in a submission. The dot makes graders take it for a system file. */
export const RECORD_FILE = '.raft-playground-record';

export const isRecordFile = (path: string): boolean => path.split('/').at(-1) === RECORD_FILE;

/** The folder or zip that holds a file, with its final slash. Empty for a file that came by itself. */
export const parentOf = (path: string): string =>
  path.slice(0, Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);

/** The list of uploaders in a Gradescope export. */
export const isMetadataFile = (name: string): boolean => /(^|\/)submission_metadata\.yml$/.test(name);

/** That list also has the autograder's output for every attempt. */
export const MAX_METADATA_BYTES = 50_000_000;

export function skippedMessage(count: number): string {
  const files = count === 1 ? '1 file was' : `${count} files were`;
  return `${files} skipped: submissions must end in .zip or .json`;
}

/** Everything but assignments, exercises, steps, marks and progress is judged, since someone submitted it. */
export const isJudged = (text: string | NoText | null): boolean =>
  typeof text !== 'string' ||
  !['assignment', 'exercise', 'program', 'marks', 'progress'].includes(kindOf(text));

export const PROGRESS_IS_NO_SUBMISSION =
  'this is a learner’s progress, not a submission. Ask for the file from “Save submission”';

/** Whether the text is a submission of code, even a damaged one. */
export const isCode = (text: string): boolean => /[{,]\s*"raft_playground_code"\s*:/.test(text);

/** The task that a submission names, even a damaged one. Empty if it names none. */
export function exerciseNamedIn(text: string | NoText | null): string {
  return (typeof text === 'string' && /"(?:exercise|step)"\s*:\s*"([\w-]{1,60})"/.exec(text)?.[1]) || '';
}

/** The teacher's files that the core reads: all but steps. */
export const withoutSteps = (own: readonly string[]): string[] =>
  own.filter((text) => kindOf(text) !== 'program');
