/** Collects the files that a run has left in its scratch folder, such as Porcupine's visualization. */
import { lstatSync, readdirSync, readFileSync, type Stats } from 'node:fs';
import { join, parse, relative, sep } from 'node:path';
import type { WrittenFiles } from './types';

const MAX_BYTES = 64 * 2 ** 20;
const MAX_FILES = 1000;

/** Follows no links. */
function filesBelow(folder: string): string[] {
  try {
    return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
      const path = join(folder, entry.name);
      if (entry.isDirectory()) return filesBelow(path);
      return entry.isFile() ? [path] : [];
    });
  } catch {
    // The test has removed or locked the folder.
    return [];
  }
}

function isCopyOf(original: string, file: Stats): boolean {
  try {
    const { size, mtimeMs } = lstatSync(original);
    return size === file.size && Math.abs(mtimeMs - file.mtimeMs) < 1;
  } catch {
    return false;
  }
}

/** `folder` is the user's package. In the names of files above it, "parent" stands for "..". */
export function writtenFiles(scratch: string, folder: string): WrittenFiles {
  const written: WrittenFiles = { contents: new Map(), leftOut: 0 };
  let bytesLeft = MAX_BYTES;
  const keep = (path: string, name: string, original?: string): void => {
    try {
      const file = lstatSync(path);
      if (original !== undefined && isCopyOf(original, file)) return;
      if (file.size > bytesLeft || written.contents.size === MAX_FILES || written.contents.has(name)) {
        written.leftOut++;
        return;
      }
      written.contents.set(name, readFileSync(path));
      bytesLeft -= file.size;
    } catch {
      written.leftOut++;
    }
  };

  for (const path of filesBelow(join(scratch, 'tmp'))) keep(path, relative(scratch, path));
  const mirror = join(scratch, 'mirror');
  for (const path of filesBelow(mirror)) {
    const original = join(parse(folder).root, relative(mirror, path));
    const parts = relative(folder, original).split(sep);
    keep(path, join(...parts.map((part) => (part === '..' ? 'parent' : part))), original);
  }
  return written;
}
