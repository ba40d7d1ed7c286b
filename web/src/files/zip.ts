/** Reads zip files piece by piece, within our limits. */
import type { Entry as ZipEntry, FileEntry } from '@zip.js/zip.js';
import { NoText } from './decoded';

/** In bytes, for all zip files that are opened together. Only the files that are read count. */
export const MAX_UNPACKED = 500_000_000;

const MAX_ENTRIES = 50_000;

/** Why a zip file, or one file in it, cannot be read. */
export class BadZip extends NoText {}

class TooLarge extends BadZip {}

/** Counts what is unpacked. A zip in a zip has a budget of its own, and also uses up that of the outer one. */
export class Budget {
  readonly #max: number;
  readonly #outer: Budget | undefined;
  #spent = 0;

  constructor(max = MAX_UNPACKED, outer?: Budget) {
    this.#max = max;
    this.#outer = outer;
  }

  /** Throws, and spends nothing, if these bytes are too many. */
  spend(bytes: number): void {
    if (this.#spent + bytes > this.#max)
      throw new TooLarge(`it unpacks to more than the ${this.#max / 1e6} MB limit. Unpack it yourself`);
    this.#outer?.spend(bytes);
    this.#spent += bytes;
  }
}

/** A file in a zip. */
export interface Entry {
  /** With its folders, separated by "/". */
  path: string;
  /** Unpacked, as the zip states it. `pieces` throws before it gives more. */
  size: number;
  /** A symbolic link: its content is the path of its target. */
  isLink: boolean;
  /** In ms since 1970, if the zip was made in this time zone. */
  modifiedAt: number;
  pieces(): AsyncGenerator<Uint8Array<ArrayBuffer>, void>;
}

/** In a browser, each use of a blob is a round trip to another process. Small files are faster in memory. */
export type Bytes = Blob | Uint8Array<ArrayBuffer>;

const library = () => import('./zip-library');

const OPTIONS = {
  // A submission that was damaged on its way must not be graded as tampered with.
  checkCrc32: true,
  // One student's odd path must not block the whole class.
  strictness: 'tolerant',
} as const;

/** The files in a zip, sorted by path. Leaves out the metadata that macOS adds. Unpacks nothing. */
export async function entriesOf(zip: Bytes, { withFolders = false } = {}): Promise<Entry[]> {
  const all = (await listed(zip)).map(entryOf);

  const isWanted = ({ path }: Entry): boolean =>
    (path.endsWith('/') ? withFolders : path !== '') && !/(^|\/)__MACOSX\//.test(path);
  return all
    .filter(isWanted)
    .sort((one, other) => Number(one.path > other.path) - Number(one.path < other.path));
}

async function listed(zip: Bytes): Promise<ZipEntry[]> {
  const { BlobReader, Uint8ArrayReader, ZipReader } = await library().catch(() => {
    throw new BadZip('the reader for zip files could not be loaded. Try again');
  });
  const reader = new ZipReader('size' in zip ? new BlobReader(zip) : new Uint8ArrayReader(zip), OPTIONS);

  const entries: ZipEntry[] = [];
  try {
    for await (const entry of reader.getEntriesGenerator()) {
      if (entries.push(entry) > MAX_ENTRIES) throw tooMany();
    }
  } catch (failure) {
    if (failure instanceof BadZip) throw failure;
    if ((failure as Error).name === 'NotReadableError') throw new BadZip('it cannot be read');
    throw new BadZip('this is not a zip file, or it is damaged or truncated');
  }
  return entries;
}

const tooMany = (): BadZip =>
  new BadZip(`it exceeds the limit of ${MAX_ENTRIES.toLocaleString('en')} files. Unpack it yourself`);

const entryOf = (entry: ZipEntry): Entry => ({
  // PowerShell 5 writes backslashes.
  path: entry.filename.replaceAll('\\', '/').replace(/^(\.?\/)+/, ''),
  size: entry.uncompressedSize,
  isLink: entry.symlink,
  modifiedAt: entry.lastModDate.getTime(),
  pieces: () => piecesOf(entry as FileEntry),
});

async function* piecesOf(entry: FileEntry): AsyncGenerator<Uint8Array<ArrayBuffer>, void> {
  const { readable, writable } = new TransformStream<Uint8Array<ArrayBuffer>, Uint8Array<ArrayBuffer>>();
  const reader = readable.getReader();

  // The library can fail before it touches the stream.
  const written = entry.getData(writable);
  written.catch(() => reader.cancel().catch(() => {}));

  try {
    for (let piece = await reader.read(); !piece.done; piece = await reader.read()) yield piece.value;
    await written;
  } catch (failure) {
    throw await refusalOf(entry, failure as Error);
  } finally {
    reader.cancel().catch(() => {});
  }
}

async function refusalOf({ encrypted, compressionMethod }: FileEntry, { message }: Error): Promise<BadZip> {
  const { ERR_INVALID_UNCOMPRESSED_SIZE, ERR_UNSUPPORTED_COMPRESSION } = await library();

  if (encrypted) return new BadZip('it is password-protected. Unpack it yourself');
  if (message === ERR_UNSUPPORTED_COMPRESSION)
    return new BadZip(
      `it is compressed with method ${compressionMethod}, not with deflate. Unpack it yourself`,
    );

  // Not just this file: a zip that understates its sizes gets around the budget with every entry.
  if (message === ERR_INVALID_UNCOMPRESSED_SIZE)
    return new TooLarge('it does not unpack to its declared size, so it is damaged');
  return new BadZip('it is damaged in the zip file');
}

/** A file that was unpacked, or why it could not be. */
export interface Unpacked<Content = Blob> {
  path: string;
  content: Content | BadZip;
}

/**
 * Unpacks the first `max` bytes of each entry. Throws before it unpacks any if they exceed the budget. One damaged
 * file does not stop the others.
 */
export const unpack = (entries: readonly Entry[], budget: Budget, max = Infinity): Promise<Unpacked[]> =>
  unpackWith(blobOf, entries, budget, max);

/** The same for thousands of files. The small ones stay in memory. */
export const unpackMany = (
  entries: readonly Entry[],
  budget: Budget,
  max = Infinity,
): Promise<Unpacked<Bytes>[]> => unpackWith(bytesOf, entries, budget, max);

async function unpackWith<Content>(
  contentOf: (entry: Entry, max: number) => Promise<Content>,
  entries: readonly Entry[],
  budget: Budget,
  max: number,
): Promise<Unpacked<Content>[]> {
  budget.spend(entries.reduce((sum, { size }) => sum + Math.min(size, max), 0));
  const files: Unpacked<Content>[] = [];
  for (const entry of entries) {
    const content = await contentOf(entry, max).catch((failure: unknown) => {
      if (failure instanceof BadZip && !(failure instanceof TooLarge)) return failure;
      throw failure;
    });
    files.push({ path: entry.path, content });
  }
  return files;
}

const SMALL_FILE_BYTES = 16_000;

async function bytesOf(entry: Entry, max: number): Promise<Bytes> {
  if (entry.size > Math.min(SMALL_FILE_BYTES, max)) return blobOf(entry, max);
  const bytes = new Uint8Array(entry.size);
  let length = 0;
  for await (const piece of entry.pieces()) {
    bytes.set(piece, length);
    length += piece.length;
  }
  return bytes;
}

async function blobOf(entry: Entry, max: number): Promise<Blob> {
  // A browser keeps blobs outside the tab's heap.
  const parts: Blob[] = [];
  let left = max;
  for await (const piece of entry.pieces()) {
    parts.push(new Blob([piece.subarray(0, left)]));
    left -= piece.length;
    if (left <= 0 && entry.size > max) break;
  }
  return new Blob(parts);
}
