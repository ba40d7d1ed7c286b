/** The paths in a report, which an editor or a browser can open. */
import { existsSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import type { Program } from '../src/files/program';

/** From the current folder to a program's file, in the first of these folders that has it. A file in a zip keeps its name. */
export function pathOf(file: string, folders: readonly string[], otherwise = file): string {
  const path = folders.map((folder) => resolve(join(folder, file))).find((one) => existsSync(one));
  return path === undefined ? otherwise : shortPath(path);
}

/** Every place where one of a program's files may lie. */
export const placesOf = (path: string, { main, files }: Program): string[] =>
  foldersAround(path, main).flatMap((folder) => Object.keys(files).map((file) => join(folder, file)));

/** Where the files of a program may lie, if it was named by its folder or by its main file. */
export const foldersAround = (path: string, main: string): string[] => [
  path,
  join(dirname(path), ...main.split('/').slice(1).fill('..')),
];

/** The same for `lab`, `./lab`, `lab/` and `.\lab`. It does not look at the disk, since shards come from other machines. */
export const pathKey = (path: string): string => resolve(path.replaceAll('\\', '/'));

/** From the current folder, unless that would be a long way up. */
export function shortPath(path: string): string {
  const short = relative('.', path) || '.';
  return isAbsolute(short) || short.startsWith(`..${sep}..${sep}`) ? resolve(path) : short;
}

/** The manual lies beside the command line, in a build and in the package. */
export const manualLink = (section: string): string => new URL(`manual/${section}`, import.meta.url).href;
