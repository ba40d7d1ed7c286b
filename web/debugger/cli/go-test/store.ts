/** Keeps logs in the user's cache, so that no file in their repository changes. */
import { mkdirSync, readdirSync, rmSync, statSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { why } from '../../../cli/files';
import { harmless, warn } from '../../../cli/output';
import { inRecord, nameFor } from '../record/folder-record';
import { replaceFile } from '../../../cli/replace-file';
import { SCRATCH, type WrittenFiles } from './engine/types';
import type { Group } from './results';

/** A folder's logs from earlier calls are deleted, the oldest first, until they take no more bytes than this. */
const MAX_KEPT = 20_000_000;

type Saved = Pick<Group, 'log' | 'files'>;

const filesBeside = (log: string): string => log.replace(/\.log$/, '.files');

export class Logs {
  readonly #folder: string;
  readonly #isChosen: boolean;
  #hasWarned = false;

  /** `chosen` is the folder of `--logs`, from which nothing old is deleted. */
  constructor(tested: string, chosen: string | undefined) {
    this.#folder = chosen === undefined ? inRecord(tested) : join(chosen, nameFor(tested));
    this.#isChosen = chosen !== undefined;
    if (chosen === undefined) deleteOldLogs(this.#folder);
  }

  /** Returns the paths of what could be written. The results are worth more than their logs. */
  save(name: string, output: string, written: WrittenFiles | undefined): Saved {
    const log = join(this.#folder, `${name}.log`);
    const files = filesBeside(log);
    const saved: Saved = {};
    let text = output;
    if (written?.contents.size) text = text.replaceAll(SCRATCH + sep, () => files + sep);
    if (written?.leftOut)
      text += `\nFiles that were too many, too large or unreadable to keep: ${written.leftOut}\n`;

    try {
      mkdirSync(this.#folder, { recursive: true });
      replaceFile(log, harmless(text));
      saved.log = log;
      if (!this.#isChosen) rmSync(files, { recursive: true, force: true });
      for (const [path, content] of written?.contents ?? []) {
        mkdirSync(dirname(join(files, path)), { recursive: true });
        replaceFile(join(files, path), content);
        saved.files = files;
      }
    } catch (failure) {
      if (!this.#hasWarned)
        warn(`cannot save logs in ${this.#folder}: ${why(failure)}. Choose another folder with --logs`);
      this.#hasWarned = true;
    }
    return saved;
  }

  delete(log: string | undefined): void {
    if (log !== undefined) deleteLog(log);
  }
}

function deleteLog(log: string): void {
  rmSync(filesBeside(log), { recursive: true, force: true });
  rmSync(log, { recursive: true, force: true });
}

function bytesIn(path: string): number {
  const entry = statSync(path, { throwIfNoEntry: false });
  if (!entry?.isDirectory()) return entry?.size ?? 0;
  return readdirSync(path).reduce((sum, name) => sum + bytesIn(join(path, name)), 0);
}

function deleteOldLogs(folder: string): void {
  try {
    const logs = readdirSync(folder)
      .filter((name) => name.endsWith('.log'))
      .map((name) => ({ path: join(folder, name), file: statSync(join(folder, name)) }))
      .sort((one, other) => other.file.mtimeMs - one.file.mtimeMs);
    let bytes = 0;
    for (const { path, file } of logs) {
      bytes += file.size + bytesIn(filesBeside(path));
      if (bytes > MAX_KEPT) deleteLog(path);
    }
  } catch {
    // There are no logs yet, or another call is deleting them.
  }
}
