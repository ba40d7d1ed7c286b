/** Reads the Go files in one folder. */
import { existsSync } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { reading } from '../../../cli/files';
import type { Failure } from '../../../cli/status';
import { readSource } from './read-source';

const SKIPPED = /^(\.|node_modules$|vendor$)/;
/** Go ignores names that begin with a dot or an underscore. */
const GO_SOURCE = /^[^._].*(?<!_test)\.go$/;

export type Sources = Record<string, string>;

export interface Folder {
  path: string;
  /** The Go files without tests, by name. */
  sources: Sources;
  otherFiles: string[];
  folders: string[];
  /** Why the folder, or one of its Go files, cannot be read. */
  failure?: Failure;
  hasUnreadableSource?: true;
}

export async function readFolder(path: string): Promise<Folder> {
  const folder: Folder = { path, sources: {}, otherFiles: [], folders: [] };
  const orNothing = <T>(name: string, work: () => Promise<T>): Promise<T | undefined> =>
    reading(name, work).catch((failure: unknown) => void (folder.failure ??= failure as Failure));
  const entries = (await orNothing(path, () => readdir(path, { withFileTypes: true }))) ?? [];
  for (const entry of entries.sort((one, other) => (one.name < other.name ? -1 : 1))) {
    const inner = join(path, entry.name);
    const what = entry.isSymbolicLink() ? await stat(inner).catch(() => entry) : entry;
    if (what.isDirectory()) {
      if (!SKIPPED.test(entry.name)) folder.folders.push(inner);
    } else if (GO_SOURCE.test(entry.name)) {
      const text = await orNothing(inner, () => Promise.resolve(readSource(inner)));
      if (text === undefined) folder.hasUnreadableSource = true;
      else folder.sources[entry.name] = text;
    } else if (what.isFile()) folder.otherFiles.push(inner);
  }
  return folder;
}

/** The Go files of a package without tests. A folder that does not exist has none. */
export async function sourcesOf(path: string): Promise<Sources> {
  if (!existsSync(path)) return {};
  const { sources, failure } = await readFolder(path);
  if (failure) throw failure;
  return sources;
}
