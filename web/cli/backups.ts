/** Keeps an earlier table or feedback file under a new number, as `cp --backup=numbered` does. It may have a teacher's edits. */
import fs from 'node:fs';
import { join, parse } from 'node:path';
import { isDescriptor } from './replace-file';

/** Git may have changed the line ends. */
export const hasSameLines = (one: Buffer, other: string | Uint8Array): boolean =>
  linesOf(one) === linesOf(Buffer.from(other));

const linesOf = (bytes: Buffer): string => bytes.toString('latin1').replaceAll('\r\n', '\n');

/** Whether writing this text would destroy something. Pipes, devices and empty files have nothing to lose. */
export function differs(path: string, text: string): boolean {
  const file = fs.statSync(path, { throwIfNoEntry: false });
  if (!file?.isFile() || file.size === 0 || isDescriptor(path)) return false;
  return !hasSameLines(fs.readFileSync(path), text);
}

/** Whether the file's first lines are this text. */
export function beginsWith(path: string, text: string): boolean {
  const isFile = fs.statSync(path, { throwIfNoEntry: false })?.isFile() === true && !isDescriptor(path);
  return isFile && linesOf(fs.readFileSync(path)).startsWith(linesOf(Buffer.from(text)));
}

/** Copies a file into the folder, with the number after the highest so far, as in `grades.1.csv`. Returns that path. */
export function backUp(path: string, folder: string): string {
  const { name, ext } = parse(path);
  fs.mkdirSync(folder, { recursive: true });

  // Some file systems ignore case, and decompose accents.
  const keyOf = (text: string): string => text.normalize().toLowerCase();

  let highest = 0;
  for (const other of fs.readdirSync(folder)) {
    const number = keyOf(other)
      .slice(keyOf(name).length + 1)
      .split('.')[0]!;
    if (/^\d{1,9}$/.test(number) && keyOf(other) === keyOf(`${name}.${number}${ext}`))
      highest = Math.max(highest, Number(number));
  }

  const backup = join(folder, `${name}.${highest + 1}${ext}`);
  fs.writeFileSync(backup, fs.readFileSync(path), { flag: 'wx', mode: fs.statSync(path).mode, flush: true });
  return backup;
}
