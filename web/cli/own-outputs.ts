/**
 * Tells the files that our commands wrote, and that nobody has changed, from the user's own.
 *
 * A gradebook or a JUnit report has no place for a checksum of ours. So each output leaves an empty file in the user's
 * home, which is named by the hash of that output. Outputs can then be moved, and their folders get no extra file.
 */
import { createHash } from 'node:crypto';
import { accessSync, constants, existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { isAbsolute, join } from 'node:path';
import { isDescriptor } from './replace-file';

/** No output is larger, so a larger file need not be read. */
const MAX_OUTPUT_BYTES = 2_000_000_000;

/** Not in the cache, which the user may delete at any time. */
function markFolder(): string {
  const { XDG_STATE_HOME = '', LOCALAPPDATA } = process.env;
  const usual = LOCALAPPDATA ?? join(homedir(), '.local', 'state');
  return join(isAbsolute(XDG_STATE_HOME) ? XDG_STATE_HOME : usual, 'raft-playground-outputs');
}

const markOf = (content: string | Uint8Array): string =>
  join(markFolder(), createHash('sha256').update(content).digest('hex'));

export function rememberOutput(content: string | Uint8Array): void {
  try {
    mkdirSync(markFolder(), { recursive: true, mode: 0o700 });
    writeFileSync(markOf(content), '');
  } catch {
    // The output is still worth writing. A later command will only refuse to replace it.
  }
}

/** The folder of the hashes, if we cannot write there. Our own outputs then look like the user's files. */
export function unwritableFolder(): string | undefined {
  try {
    mkdirSync(markFolder(), { recursive: true, mode: 0o700 });
    accessSync(markFolder(), constants.W_OK);
    return undefined;
  } catch {
    return markFolder();
  }
}

/** Whether writing to this path would destroy something that none of our commands has written. */
export function holdsOthersWork(path: string): boolean {
  const file = statSync(path, { throwIfNoEntry: false });

  // Pipes, devices and empty files have nothing to lose.
  if (isDescriptor(path) || !file?.isFile() || file.size === 0) return false;
  return file.size > MAX_OUTPUT_BYTES || !existsSync(markOf(readFileSync(path)));
}
