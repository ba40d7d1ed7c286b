/** Opens the zip files among what is dropped on "Hand-ins". */
import { isZipName } from '../../files/decoded';
import { BadZip, Budget, unpackMany, type Bytes, type Unpacked } from '../../files/zip';
import type { MetadataFile } from '../../grading/class/gradescope-metadata';
import { firstDateIn } from '../../lessons/answers/record-file';
import { beginningOf, type Dropped, type Found } from '../../panels/dropped';
import { isMetadataFile, isRecordFile, MAX_READ_BYTES, parentOf } from '../../share/hand-in-files';
import { handInsOfZip, orAsOneResult } from '../../share/zipped-hand-ins';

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
    const zipped = await orAsOneResult(name, () => handInsOfZip(name, file, budget, onOpened));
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

/** Takes out each record, and gives its date to the files beside it. */
async function withDates(files: readonly Dropped[]): Promise<DatedFile[]> {
  const dates = new Map<string, number | undefined>();
  for (const record of files.filter(({ name }) => isRecordFile(name))) {
    const text = await beginningOf(record);
    if (typeof text === 'string') dates.set(parentOf(record.name), firstDateIn(text));
  }

  const others = files.filter(({ name }) => !isRecordFile(name));
  return others.map((file) => ({ ...file, startedAt: dates.get(parentOf(file.name)) }));
}
