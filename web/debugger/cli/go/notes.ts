/** What one command has learned about a Go, kept in the user's cache for the next. */
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { replaceFile } from '../../../cli/replace-file';
import { inCache } from '../user-cache';

/** A note is only found again while everything in `about` stays the same. */
export function notePath(kind: string, about: unknown): string {
  const hash = createHash('sha256').update(JSON.stringify(about)).digest('hex');
  return inCache(`${kind}-${hash.slice(0, 16)}`);
}

export function readNote(path: string, maxAgeMs = Infinity): string | null {
  try {
    return Date.now() - statSync(path).mtimeMs > maxAgeMs ? null : readFileSync(path, 'utf8');
  } catch {
    return null;
  }
}

export function writeNote(path: string, text: string): void {
  try {
    mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
    replaceFile(path, text);
  } catch {
    // Without a cache, the next command finds it out again.
  }
}
