/**
 * The submissions in a zip file, on the page as on the command line. Canvas exports them side by side, as
 * `name_user_attachment_file.json`, and leaves a student's own zip packed. Gradescope has a folder for each submission.
 */
import { isZipName, tooLarge } from '../files/decoded';
import {
  BadZip,
  Budget,
  entriesOf,
  unpack,
  unpackMany,
  type Bytes,
  type Unpacked,
  type Entry,
} from '../files/zip';
import {
  isJsonFile,
  isMetadataFile,
  isRecordFile,
  isSystemFile,
  MAX_METADATA_BYTES,
  MAX_READ_BYTES,
} from './submission-files';

/** Limits a student's zip, packed and unpacked, so that one student cannot use up the class's budget. */
const MAX_INNER_ZIP_BYTES = 20_000_000;

/** Enough for a student's zip of zips, in an export that was zipped again. */
const MAX_DEPTH = 5;

export interface Zipped {
  /** Each path begins with the zip's name. */
  files: Unpacked<Bytes>[];
  /** Gradescope's lists of uploaders. */
  metadata: Unpacked[];
  /** The files with the answers' dates. They are still packed, because only the page reads them. */
  records?: Entry[];
  /** The paths of the other files. */
  skipped: string[];
}

/** Reads a zip of moderate size in one go. If that fails, `entriesOf` reports why. */
async function loaded(zip: Bytes): Promise<Bytes> {
  if (!('size' in zip) || zip.size > MAX_INNER_ZIP_BYTES) return zip;
  const buffer = await zip.arrayBuffer().catch(() => null);
  return buffer ? new Uint8Array(buffer) : zip;
}

/** Throws a `BadZip` if the zip as a whole cannot be read. Calls `onOpened` for each zip within it. */
export async function submissionsOfZip(
  name: string,
  zip: Bytes,
  budget: Budget,
  onOpened?: () => Promise<void> | void,
  depth = 1,
): Promise<Zipped> {
  const listed = await entriesOf(await loaded(zip));
  const all = listed.filter(({ path }) => isMetadataFile(path) || !isSystemFile(path));
  // Skip the teacher's autograder, which often sits beside the submissions.
  if (all.some(({ path }) => path === 'run_autograder')) return { files: [], metadata: [], skipped: [name] };
  // Whoever uploaded an empty zip must still be listed.
  if (all.length === 0 && depth > 1) return { files: [], metadata: [], skipped: [name] };
  const withZipName = (entry: Entry): Entry => ({ ...entry, path: `${name}/${entry.path}` });
  const entries = all.map(withZipName);
  const submissions = entries.filter(({ path, isLink }) => !isLink && isJsonFile(path));
  const zips = entries.filter(({ path }) => depth < MAX_DEPTH && isZipName(path));
  const lists = entries.filter(({ path }) => isMetadataFile(path));
  const used = new Set([...submissions, ...zips, ...lists]);
  const found = {
    files: await unpackMany(submissions, budget, MAX_READ_BYTES),
    metadata: await unpack(lists, budget, MAX_METADATA_BYTES + 1),
    records: listed.filter(({ path }) => isRecordFile(path)).map(withZipName),
    skipped: entries.filter((entry) => !used.has(entry)).map(({ path }) => path),
  };
  for (const entry of zips) {
    const {
      files,
      metadata,
      records = [],
      skipped,
    } = await orAsOneResult(entry.path, async () => {
      if (entry.size > MAX_INNER_ZIP_BYTES) throw new BadZip(`it ${tooLarge(MAX_INNER_ZIP_BYTES)}`);
      const [{ content }] = (await unpackMany([entry], budget)) as [Unpacked<Bytes>];
      if (content instanceof BadZip) throw content;
      return submissionsOfZip(
        entry.path,
        content,
        new Budget(MAX_INNER_ZIP_BYTES, budget),
        onOpened,
        depth + 1,
      );
    });
    found.files.push(...files);
    found.metadata.push(...metadata);
    found.records.push(...records);
    found.skipped.push(...skipped);
    await onOpened?.();
  }
  return found;
}

/** Turns an unreadable zip into one failed result, so that it does not block the other submissions. */
export const orAsOneResult = (path: string, read: () => Promise<Zipped>): Promise<Zipped> =>
  read().catch((failure: unknown) => {
    if (failure instanceof BadZip) return { files: [{ path, content: failure }], metadata: [], skipped: [] };
    throw failure;
  });
