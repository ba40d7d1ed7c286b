/** Salts as files, in the format of `--salt-file`. */
import { textOf } from '../../files/decoded';
import { uploadersOf } from '../../grading/class/submissions/uploaders';
import { examine } from '../../lessons/exercise/examiner';
import type { Dropped } from '../../panels/files/dropped';
import { ASSIGNMENT_LIMITS } from '../../share/assignment';
import { readAssignmentAndSalt } from '../../share/assignment-link';
import { isPrivateName, isSaltName, MAX_SALT_LENGTH, spellingFor } from '../../share/salt-spellings';
import { notify } from '../../state/browser/notices';
import { importOrNotify } from '../../state/browser/parts';
import { askBeforeLeaving } from '../../state/browser/leaving';
import { download, fileName } from '../../ui/download';
import { isFilesOnly, setFilesOnly } from './secret-storage';
import { changeFormSalt, markSaltDownloaded, publishedSalts, saltOf, storeSalt } from './salts';
import { sharedVersion } from './shared-version';

/** A larger file cannot be a salt. */
const MAX_BYTES = 10_000;

/** The salts that this tab has saved to a file or read from one. */
const inFiles = new Set<string>();

export function noteSaltInFile(salt: string): void {
  if (salt.trim() !== '') inFiles.add(salt.trim());
}

const nameFor = (title: string): string => `${fileName(title, 'assignment')}.salt.txt`;

/** A file with an uploader in its name is a student's. */
export function isSaltFile({ name }: Dropped): boolean {
  return isSaltName(name) && uploadersOf([{ file: name, studentName: '' }]).flat().length === 0;
}

/** Returns the file's name. */
export function saveSaltFile(title: string, salt: string): string {
  download(nameFor(title), 'text/plain', `${salt.trim()}\n`);
  inFiles.add(salt.trim());
  markSaltDownloaded();
  return nameFor(title);
}

async function saltInPrivateFile(file: File): Promise<string> {
  const read = readAssignmentAndSalt(await textOf(file, ASSIGNMENT_LIMITS.bytes));
  if ('place' in read) throw new Error(`${read.place}: ${read.message}`);
  return read.salt.trim();
}

/** Null, with a notice, if the file holds no salt. */
export async function saltInFile(file: File): Promise<string | null> {
  try {
    const salt = isPrivateName(file.name)
      ? await saltInPrivateFile(file)
      : (await textOf(file, MAX_BYTES)).trim();
    if (salt === '' || salt.length > MAX_SALT_LENGTH || /[\r\n]|^\{"/.test(salt))
      throw new Error('this is not a salt. Choose the file whose name ends in .private.json or .salt.txt');
    inFiles.add(salt);
    return salt;
  } catch (failure) {
    notify(`${file.name}: ${(failure as Error).message}`, 'bad');
    return null;
  }
}

/** The first of these salts that fits an assignment's key, as the key spells it. By default, they are this tab's files. */
export async function fittingSalt(
  key: string | undefined,
  salts: Iterable<string> = inFiles,
): Promise<string | undefined> {
  if (key === undefined) return undefined;

  for (const text of salts) {
    const spelling = await spellingFor(key, text, (salt) => examine({ ask: 'key', salt }));
    if (spelling !== undefined) return spelling;
  }
  return undefined;
}

/** Gives the assignment in the form the salt that it lacks, and returns whether one fits. */
export async function fillInSalt(salts?: Iterable<string>): Promise<boolean> {
  const shared = sharedVersion.peek();
  if (shared?.key === undefined || saltOf(shared) !== undefined) return false;

  const spelling = await fittingSalt(shared.key, salts);
  if (spelling === undefined || sharedVersion.peek()?.key !== shared.key) return false;

  storeSalt(shared.title, shared.key, spelling);
  changeFormSalt(spelling);
  return true;
}

/** For shared computers. */
export const forgetSaltFiles = (): void => inFiles.clear();

const unsavedSalts = () => publishedSalts.peek().filter(({ salt }) => !inFiles.has(salt.trim()));

/** First saves the salts of all shared assignments, because the browser may have their only copy. */
export async function keepInFilesOnly(): Promise<void> {
  const salts = unsavedSalts();
  if (salts.length === 1) {
    notify(
      `Saved the salt as ${saveSaltFile(salts[0]!.title, salts[0]!.salt)}. You need it to grade.`,
      'good',
    );
  } else if (salts.length > 1) {
    const zip = await importOrNotify(() => import('./salt-zip'));
    if (zip === null) return;

    zip.saveSaltZip(salts.map(({ title, salt }) => ({ name: nameFor(title), salt })));
    for (const { salt } of salts) inFiles.add(salt.trim());
    notify(`Saved ${salts.length} salts in salts.zip. You need them to grade.`, 'good');
  }
  setFilesOnly(true);
}

askBeforeLeaving(() => isFilesOnly.peek() && unsavedSalts().length > 0);
