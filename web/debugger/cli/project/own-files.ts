/** Gives a Python program a copy of its project's other files and folders. The copy is in memory, and so is all that it writes. */
import { posix } from 'node:path';
import { load, type Candidate } from '../../runtimes/gather';
import type { Program } from '../../../src/files/program';
import { isSource, MAX_CHARACTERS, MAX_FILES } from '../../../src/share/program-files';
import { isInside } from '../../runtimes/project/paths';
import { FOLDER_MARK } from './tree';

const { basename, dirname, join } = posix;

const sizeOf = ({ content }: Candidate): number => (content instanceof Error ? 0 : content.size);

interface Layout {
  /** The folder in which the program expects to start. */
  workingFolder: string;
  /** The folders that its launcher or Makefile creates. */
  madeFolders: readonly string[];
}

/** `withheld` has the files that the code names but does not get, each with the reason. */
export async function withOwnFiles(
  program: Program,
  all: readonly Candidate[],
  { workingFolder, madeFolders }: Layout,
): Promise<{ program: Program; withheld: string[]; usesOwnFiles: boolean }> {
  const files = new Map(Object.entries(program.files));
  const code = [...files.values()].join('\n');
  let room = MAX_CHARACTERS - code.length;

  // Every replica starts at the top of its own disk, so the working folder's files go there too.
  function add(path: string, text: string): boolean {
    const places = new Set([path]);
    if (workingFolder !== '.' && isInside(workingFolder, path))
      places.add(path.slice(workingFolder.length + 1));

    for (const place of places) {
      if (files.get(place) === text) continue;
      const clashes = [...files.keys()].some((other) => isInside(other, place) || isInside(place, other));
      if (clashes || place === program.main || files.size >= MAX_FILES || text.length > room) return false;
      files.set(place, text);
      room -= text.length;
    }
    return true;
  }

  const folders = new Set([...madeFolders, ...all.map(({ path }) => dirname(path))]);
  folders.delete('.');
  // Every message has a "src", so the folders with code count as named only by chance.
  const codeFolders = new Set(Object.keys(program.files).map((path) => join(dirname(path), FOLDER_MARK)));
  const marks = Array.from(folders, (folder) => ({ path: join(folder, FOLDER_MARK), content: new Blob() }));

  const nameOf = (path: string): string => basename(basename(path) === FOLDER_MARK ? dirname(path) : path);
  const isQuoted = (name: string): boolean => ['"', "'", '/'].some((start) => code.includes(start + name));
  const data = [...marks, ...all.filter(({ path }) => !isSource(path, files.get(path) ?? ''))]
    .map((file) => ({ ...file, isNamed: !codeFolders.has(file.path) && isQuoted(nameOf(file.path)) }))
    .sort((one, other) => Number(other.isNamed) - Number(one.isNamed) || sizeOf(one) - sizeOf(other));

  const withheld: string[] = [];
  for (const file of data) {
    const { path, text, wrong } = await load(file);
    const isAdded = wrong === undefined && add(path, text);
    if (!isAdded && file.isNamed) withheld.push(`${path} (${wrong ?? 'it does not fit'})`);
  }

  const usesOwnFiles = data.some(({ path, isNamed }) => isNamed && !(path in program.files));
  return { usesOwnFiles, program: { ...program, files: Object.fromEntries(files) }, withheld };
}
