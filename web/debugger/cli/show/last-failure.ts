/** The part of a folder's record that `show` replays: the failure that was reported last. */
import { existsSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { join, resolve, sep } from 'node:path';
import type { NextQuestion } from '../../core/pkg/raft_debugger.js';
import { allRecords, inRecord } from '../record/folder-record';
import { readCached, writeCached } from '../user-cache';

/** Everything that a replay needs, including the code that failed. `kind` picks a row in `cli/protocols.ts`. */
export interface StoredFailure {
  kind: string;
}

interface FailureFile {
  version: number;
  folder: string;
  failure: StoredFailure;
}

const VERSION = 1;
const FILE = 'last-failure.json';

/** Ends with a separator, so that one folder contains another if its path begins the other's. */
const canonical = (folder: string): string =>
  join(existsSync(folder) ? realpathSync.native(folder) : resolve(folder), sep);

/** Returns whether it was stored. */
export function rememberFailure(folder: string, failure: StoredFailure): boolean {
  const file: FailureFile = { version: VERSION, folder: canonical(folder), failure };
  return writeCached(inRecord(folder, FILE), JSON.stringify(file));
}

/** Keeps `show` from answering about an older failure instead. */
export function rememberWithoutReplay(folder: string, reason: string): void {
  const failure = { kind: 'no replay', reason };
  rememberFailure(folder, failure);
}

/** The newest failure in or below this folder, or else the newest one in a folder above it. */
export function lastFailureNear(folder: string): StoredFailure | undefined {
  const here = canonical(folder);
  let above: StoredFailure | undefined;

  for (const path of newestFirst()) {
    const file = read(path);
    if (file?.folder.startsWith(here)) return file.failure;
    if (file && here.startsWith(file.folder)) above ??= file.failure;
  }
  return above;
}

/** The questions about a folder's failure, as they have to be asked in the current folder. */
export function askedFromHere(next: NextQuestion[], folder: string): NextQuestion[] {
  if (canonical(folder).startsWith(canonical('.'))) return next;
  return next.map((one) => ({ ...one, arguments: [...one.arguments, '--folder', folder] }));
}

function newestFirst(): string[] {
  try {
    const paths = readdirSync(allRecords())
      .map((name) => join(allRecords(), name, FILE))
      .filter((path) => existsSync(path));
    const files = paths.map((path) => ({
      path,
      time: statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0,
    }));
    return files.sort((one, other) => other.time - one.time).map(({ path }) => path);
  } catch {
    return [];
  }
}

/** Undefined if the file is damaged, or from another version. */
function read(path: string): FailureFile | undefined {
  try {
    const file = JSON.parse(readCached(path)) as FailureFile;
    const isWhole = typeof file.folder === 'string' && typeof file.failure.kind === 'string';
    return isWhole && file.version === VERSION ? file : undefined;
  } catch {
    return undefined;
  }
}
