/** Lists dropped or picked files and folders, and reads only as much of each file as needed. */
import type { NoText } from '../../files/decoded';
import {
  isSystemFile,
  isJsonOrZip,
  isMetadataFile,
  isRecordFile,
  MAX_READ_BYTES,
  textIn,
} from '../../share/submission-files';
import { itemsOf, type DropItem } from './drop-items';

const MAX_DEPTH = 8;

export const MAX_FILES = 5_000;

/** A submission has a file for each task, so a class has many more. */
export const MAX_SUBMISSIONS = 50_000;

const isOfExport = (name: string): boolean => isJsonOrZip(name) || isMetadataFile(name) || isRecordFile(name);

export interface Dropped {
  /** The path, including folders. */
  name: string;
  /** Null if the file no longer exists, or comes as `bytes`. */
  file: File | null;
  /** A small file from a zip. */
  bytes?: Uint8Array<ArrayBuffer>;
  /** Why a file in a zip could not be unpacked. */
  wrong?: NoText;
}

export interface Found {
  /** All loose files, plus the wanted files in folders (by default .json and .zip), sorted by name. */
  files: Dropped[];
  /** The paths of the files that were not wanted. */
  skipped: string[];
  /** Folders that could not be read completely. */
  unread: string[];
}

/** A `Found` whose files are still loading. */
type Scan = Omit<Found, 'files'> & FolderFilter & { files: Promise<Dropped>[]; max: number };

/** Filters for the contents of a folder. */
interface FolderFilter {
  wants(name: string): boolean;
  /** The scan takes one file more, which shows that the limit was exceeded. */
  max?: number;
  /** Whether to enter a subfolder, given its path and the names in it. */
  enters?(path: string, names: string[]): boolean;
}

/** The files of a class's submissions. */
export function filesOfDrop(transfer: DataTransfer): Promise<Found> {
  return filesOfItems(itemsOf(transfer), { wants: isOfExport, max: MAX_SUBMISSIONS });
}

export async function filesOfItems(items: readonly DropItem[], choice: FolderFilter): Promise<Found> {
  const found: Scan = { files: [], skipped: [], unread: [], max: MAX_FILES, ...choice };
  for (const { entry, file } of items) {
    if (entry?.isDirectory) await takeFolder(entry as FileSystemDirectoryEntry, MAX_DEPTH, found);
    else if (file && found.files.length <= found.max)
      found.files.push(Promise.resolve({ name: file.name, file }));
  }
  return { skipped: found.skipped, unread: found.unread, files: await Promise.all(found.files) };
}

/** A picked folder arrives as a flat list of its files. */
export function filesOfInput({ files }: HTMLInputElement): Found {
  const all = [...(files ?? [])].map((file) => ({ name: file.webkitRelativePath || file.name, file }));
  const submitted = all.filter(({ name }) => isOfExport(name) || !isSystemFile(name));
  const lookedAt = submitted.filter(({ name, file }) => name === file.name || isOfExport(name));
  const wanted = new Set(lookedAt);
  lookedAt.sort((one, other) => (one.name < other.name ? -1 : 1));
  return {
    files: lookedAt.slice(0, MAX_SUBMISSIONS + 1),
    skipped: submitted.filter((one) => !wanted.has(one)).map(({ name }) => name),
    unread: [],
  };
}

async function takeFolder(folder: FileSystemDirectoryEntry, levelsLeft: number, found: Scan): Promise<void> {
  const entries: FileSystemEntry[] = [];
  const isWhole = levelsLeft >= 0 && (await readFolder(folder, entries));
  const names = entries.map(({ name }) => name);
  if (levelsLeft < MAX_DEPTH && found.enters?.(nameOf(folder), names) === false) return;
  if (!isWhole) found.unread.push(nameOf(folder));
  for (const entry of inOrder(entries)) {
    if (found.files.length > found.max) return;
    if (entry.isDirectory) await takeFolder(entry as FileSystemDirectoryEntry, levelsLeft - 1, found);
    else if (found.wants(entry.name)) found.files.push(fileOf(entry as FileSystemFileEntry));
    else if (!isSystemFile(entry.name)) found.skipped.push(nameOf(entry));
  }
}

/** Appends a folder's entries. Returns false if some could not be read. */
async function readFolder(folder: FileSystemDirectoryEntry, entries: FileSystemEntry[]): Promise<boolean> {
  const reader = folder.createReader();
  // A reader returns entries in batches, and an empty batch at the end.
  for (;;) {
    const some = await new Promise<FileSystemEntry[] | null>((resolve) =>
      reader.readEntries(resolve, () => resolve(null)),
    );
    if (some === null || some.length === 0) return some !== null;
    entries.push(...some);
  }
}

/** Each call is a round trip to another process, so callers run them concurrently. */
async function fileOf(entry: FileSystemFileEntry): Promise<Dropped> {
  const file = await new Promise<File | null>((resolve) => entry.file(resolve, () => resolve(null)));
  return { name: nameOf(entry), file };
}

const nameOf = ({ fullPath }: FileSystemEntry): string => fullPath.replace(/^\//, '');

const inOrder = (entries: readonly FileSystemEntry[]): FileSystemEntry[] =>
  [...entries].sort((one, other) => (one.name < other.name ? -1 : 1));

/** A file's text, truncated just past the size limit of submissions. Null if it cannot be read. */
export async function beginningOf(dropped: Dropped): Promise<string | NoText | null> {
  const bytes = await bytesOf(dropped);
  return dropped.wrong ?? (bytes && textIn(bytes));
}

/** Whether two files start with the same bytes. */
export async function isSame(one: Dropped, other: Dropped): Promise<boolean> {
  const [mine, its] = await Promise.all([bytesOf(one), bytesOf(other)]);
  return mine?.length === its?.length && (mine?.every((byte, at) => byte === its?.[at]) ?? true);
}

async function bytesOf({ file, bytes }: Dropped): Promise<Uint8Array<ArrayBuffer> | null> {
  if (file === null) return bytes ?? null;
  const buffer = await file
    .slice(0, MAX_READ_BYTES)
    .arrayBuffer()
    .catch(() => null);
  return buffer && new Uint8Array(buffer);
}
