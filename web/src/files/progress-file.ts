/** Recognizes a file from "Save my progress". Every page of the site needs this, so it imports nothing. */

/** In bytes. A browser's whole storage fits, with hundreds of programs. */
export const LARGEST_PROGRESS_FILE = 30_000_000;

export const PROGRESS_FILE_PREFIX = 'raft-progress';

/** By its content, or else by its name, so that a damaged one gets the right message. */
export async function isProgressFile(file: File): Promise<boolean> {
  const start = await file
    .slice(0, 400)
    .text()
    .catch(() => '');

  // UTF-16 without its zero bytes is readable enough for this.
  if (/^[\s\ufffd]*\{\s*"raft_playground_progress"/.test(start.replaceAll('\0', ''))) return true;
  return file.name.startsWith(PROGRESS_FILE_PREFIX) && file.name.endsWith('.json');
}
