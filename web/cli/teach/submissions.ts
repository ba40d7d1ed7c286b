/** Finds and reads the submission files among the paths on the command line, also inside folders and zips. */
import type { Dirent } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { isZipName, NoText } from '../../src/files/decoded';
import { BadZip, Budget, type Bytes } from '../../src/files/zip';
import type { MetadataFile } from '../../src/grading/class/submissions/gradescope-metadata';
import {
  isJudged,
  PROGRESS_IS_NO_SUBMISSION,
  isMetadataFile,
  isSystemFile,
  isJsonOrZip,
  MAX_READ_BYTES,
  textIn,
  skippedMessage,
} from '../../src/share/submission-files';
import { kindOf } from '../../src/share/format';
import { submissionsOfZip, orAsOneResult, type Zipped } from '../../src/share/zipped-submissions';
import { beginningOf, blobOf, reading } from '../files';
import { plain, Progress, warn } from '../output';
import { Failure } from '../status';

/** The submission files found from the arguments. */
export interface Found {
  files: string[];
  /** The paths of the files that were skipped. */
  skipped: string[];
  /** The contents of the files that came from a zip. */
  unzipped: Map<string, Bytes | NoText>;
  metadata: MetadataFile[];
}

type Finding = Found & { budget: Budget; onOpened(): void };

/** The named files, plus the `.json` files in the named folders and zips, sorted by name. */
export async function filesIn(names: readonly string[]): Promise<Found> {
  const progress = new Progress();
  let opened = 0;
  const onOpened = (): void => progress.show(`unpacked ${++opened} zips`);
  const found: Finding = {
    files: [],
    skipped: [],
    unzipped: new Map(),
    metadata: [],
    budget: new Budget(),
    onOpened,
  };
  for (const name of new Set(names)) {
    if (name === '-') {
      found.files.push(name);
      continue;
    }
    const what = await stat(name).catch(() => {
      throw new Failure(`cannot read ${name}: there is no such file or folder`);
    });
    if (what.isDirectory()) await scanFolder(name, found);
    else if (isZipName(name)) add(await reading(name, () => zipAt(name, found)), found);
    else if (isMetadataFile(basename(name))) await addMetadata(name, found);
    else if (what.isFile()) found.files.push(name);
    else throw new Failure(`cannot read ${name}: it is neither a file nor a folder`);
  }
  return { ...found, files: [...new Set(found.files)] };
}

async function zipAt(path: string, { budget, onOpened }: Finding): Promise<Zipped> {
  const zip = await blobOf(path).catch((failure: unknown) => {
    throw new BadZip((failure as Error).message);
  });
  return submissionsOfZip(path, zip, budget, onOpened);
}

async function addMetadata(path: string, found: Found): Promise<void> {
  found.metadata.push({ path, content: await blobOf(path).catch((failure: unknown) => failure as NoText) });
}

function add({ files, metadata, skipped }: Zipped, found: Found): void {
  found.metadata.push(...metadata);
  found.skipped.push(...skipped);
  for (const { path, content } of files) {
    // A zip may hold one name twice.
    let name = path;
    for (let nth = 2; found.unzipped.has(name); nth++) name = `${path} (${nth})`;
    found.files.push(name);
    found.unzipped.set(name, content);
  }
}

async function scanFolder(folder: string, found: Finding): Promise<void> {
  const entries = await readdir(folder, { withFileTypes: true }).catch(() => null);
  if (entries === null) {
    // Listed as an unreadable submission, so that the others are still judged.
    found.files.push(folder);
    return;
  }
  entries.sort((one, other) => (one.name < other.name ? -1 : 1));
  for (const entry of entries) {
    const path = join(folder, entry.name);
    // Links to folders are not followed, since they may form a cycle.
    if (entry.isDirectory()) await scanFolder(path, found);
    else if (isMetadataFile(entry.name)) await addMetadata(path, found);
    else if (!isJsonOrZip(entry.name) || !(await isSubmission(entry, path))) {
      if (!isSystemFile(entry.name)) found.skipped.push(path);
    } else if (isZipName(path)) add(await orAsOneResult(path, () => zipAt(path, found)), found);
    else found.files.push(path);
  }
}

/** A file or a link to one. A dangling link counts too, so that it shows up in the results. */
async function isSubmission(entry: Dirent, path: string): Promise<boolean> {
  if (!entry.isSymbolicLink()) return entry.isFile();
  const what = await stat(path).catch(() => null);
  return what === null || what.isFile();
}

/** The note about skipped files, for a user who misses one. */
export const skippedNote = ({ skipped }: Found): string =>
  skipped.length === 0 ? '' : skippedMessage(skipped.length);

export interface Read {
  file: string;
  /** A `NoText` if the encoding is unknown; null if the file cannot be read. */
  text: string | NoText | null;
}

/**
 * Skips and reports assignments, exercises and marks among the submissions. They do not count: a student may have submitted an
 * easy exercise under the id of the assigned one.
 */
export function submissionsAmong(read: readonly Read[]): Read[] {
  return read.filter(({ file, text }) => {
    if (file === '-' || isJudged(text)) return true;

    if (typeof text === 'string' && kindOf(text) === 'progress') {
      warn(`${plain(file)}: ${PROGRESS_IS_NO_SUBMISSION}`);
      return false;
    }

    const isMarks = typeof text === 'string' && kindOf(text) === 'marks';
    const advice = isMarks
      ? 'if these are your own marks, pass it with --marks'
      : 'pass it with --exercise to use it';
    warn(`${plain(file)} is not a submission; ${advice}`);
    return false;
  });
}

/** The text of a submission, or enough of it to show that it is too long. */
export async function textOf(file: string, unzipped?: Bytes | NoText): Promise<Read['text']> {
  if (unzipped instanceof NoText) return unzipped;
  if (unzipped instanceof Uint8Array) return textIn(unzipped);
  if (unzipped) return textIn(new Uint8Array(await unzipped.arrayBuffer()));
  const bytes = await beginningOf(file, MAX_READ_BYTES).catch(() => null);
  return bytes && textIn(bytes);
}

/** The files of shard i of n, counted from 1. */
export function shardOf<File>(files: readonly File[], shard: string | undefined): File[] {
  if (shard === undefined) return [...files];
  const [, which, of] = /^(\d{1,6})\/(\d{1,6})$/.exec(shard) ?? [];
  const [nth, count] = [Number(which), Number(of)];
  if (!(nth >= 1 && nth <= count)) {
    throw new Failure(`--shard is "${shard}": expected i/n, with i from 1 to n, such as 1/4`);
  }
  return files.filter((_, index) => index % count === nth - 1);
}
