/** Opens the zip files among what is dropped on "Submissions". */
import { isZipName } from '../../files/decoded';
import { BadZip, Budget, unpackMany, type Bytes, type Unpacked } from '../../files/zip';
import type { MetadataFile } from '../../grading/class/submissions/gradescope-metadata';
import { indexBy } from '../../grading/class/names/index-by';
import { uploadersOf } from '../../grading/class/submissions/uploaders';
import { firstDateIn } from '../../lessons/answers/record-file';
import { beginningOf, isSame, type Dropped, type Found } from '../../panels/files/dropped';
import { isMetadataFile, isRecordFile, MAX_READ_BYTES, parentOf } from '../../share/submission-files';
import { submissionsOfZip, orAsOneResult } from '../../share/zipped-submissions';

export interface DatedFile extends Dropped {
  /** The date of the first answer in the file's submission, by the student's clock. */
  startedAt?: number | undefined;
}

export async function withZipsOpened(
  found: Found,
  onOpened: () => Promise<void>,
): Promise<Omit<Found, 'files'> & { files: DatedFile[]; metadata: MetadataFile[] }> {
  const budget = new Budget();
  // Dates must not use up the room for answers.
  const budgetForRecords = new Budget();
  const files: Dropped[] = [];
  const metadata: MetadataFile[] = [];
  const skipped = [...found.skipped];
  for (const one of found.files) {
    const { name, file } = one;
    if (file !== null && isMetadataFile(name)) {
      metadata.push({ path: name, content: file });
      continue;
    }
    if (file === null || !isZipName(name)) {
      files.push(one);
      continue;
    }
    const zipped = await orAsOneResult(name, () => submissionsOfZip(name, file, budget, onOpened));
    await onOpened();
    metadata.push(...zipped.metadata);
    skipped.push(...zipped.skipped);
    const records = await unpackMany(zipped.records ?? [], budgetForRecords, MAX_READ_BYTES).catch(() => []);
    for (const unpacked of [...zipped.files, ...records]) files.push(asDropped(unpacked));
  }
  return { ...found, files: await withDates(files), metadata, skipped };
}

function asDropped({ path, content }: Unpacked<Bytes>): Dropped {
  if (content instanceof BadZip) return { name: path, file: null, wrong: content };
  if ('size' in content) return { name: path, file: new File([content], path) };
  return { name: path, file: null, bytes: content };
}

/** Removes each record (a hidden file with dates and drafts), and gives its first date to the files beside it. */
async function withDates(files: readonly Dropped[]): Promise<DatedFile[]> {
  const dates = new Map<string, number | undefined>();
  for (const record of files.filter(({ name }) => isRecordFile(name))) {
    const text = await beginningOf(record);
    if (typeof text === 'string') dates.set(parentOf(record.name), firstDateIn(text));
  }

  const others = files.filter(({ name }) => !isRecordFile(name));
  return others.map((file) => ({ ...file, startedAt: dates.get(parentOf(file.name)) }));
}

/** Renames a second, different "ann-lee.zip" to "ann-lee (2).zip", because it may be from another Ann Lee. */
export async function withZipsApart(
  files: readonly DatedFile[],
  known: ReadonlyMap<string, DatedFile>,
): Promise<DatedFile[]> {
  const zipOf = (name: string): string => parentOf(name).slice(0, -1);
  const knownZips = new Set([...known.keys()].map(zipOf).filter(isZipName));
  const renamed = new Map<DatedFile, string>();

  const byZip = indexBy(files, ({ name }) => [zipOf(name)]);
  for (const [zip, own] of byZip) {
    if (!knownZips.has(zip)) continue;

    const hasUploader = uploadersOf([{ file: own[0]!.name, studentName: '' }]).flat().length > 0;
    if (hasUploader) continue;

    const nameIn = (other: string, { name }: DatedFile): string => other + name.slice(zip.length);
    async function isKnownAs(other: string): Promise<boolean> {
      const shared = own.filter((file) => known.has(nameIn(other, file)));
      const areSame = await Promise.all(shared.map((file) => isSame(known.get(nameIn(other, file))!, file)));
      return shared.length > 0 && areSame.every(Boolean);
    }

    const isTaken = (other: string): boolean => knownZips.has(other) || byZip.has(other);
    let free = zip;
    for (let nth = 2; isTaken(free) && !(await isKnownAs(free)); nth++)
      free = zip.replace(/\.zip$/i, ` (${nth})$&`);
    for (const file of own) renamed.set(file, nameIn(free, file));
  }
  return files.map((file) => ({ ...file, name: renamed.get(file) ?? file.name }));
}
