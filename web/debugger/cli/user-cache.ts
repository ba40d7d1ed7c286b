import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, isAbsolute, join } from 'node:path';
import { replaceFile } from '../../cli/replace-file';

/** The folder that Go's `os.UserCacheDir` names. */
function userCache(): string {
  const { XDG_CACHE_HOME = '', LOCALAPPDATA } = process.env;
  if (process.platform === 'win32') return LOCALAPPDATA ?? join(homedir(), 'AppData', 'Local');
  if (process.platform === 'darwin') return join(homedir(), 'Library', 'Caches');
  return isAbsolute(XDG_CACHE_HOME) ? XDG_CACHE_HOME : join(homedir(), '.cache');
}

/** A path in our folder of the user's cache. The user may delete that folder at any time. */
export const inCache = (...names: string[]): string => join(userCache(), 'raft-playground', ...names);

/** Empty if the file is missing or cannot be read. */
export function readCached(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return '';
  }
}

/** Returns whether the file was written. Every command works without a cache. */
export function writeCached(file: string, text: string): boolean {
  try {
    // The file may hold a student's code, and the machine may be shared.
    mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
    replaceFile(file, text);
    return true;
  } catch {
    return false;
  }
}

export function removeCached(file: string): void {
  try {
    rmSync(file, { recursive: true, force: true });
  } catch {
    // An outdated file only costs the next command some time.
  }
}
