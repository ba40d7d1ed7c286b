import { createReadStream, openAsBlob } from 'node:fs';
import { access, constants, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { decoded, NoText, tooLarge } from '../src/files/decoded';
import { backUp, beginsWith, differs } from './backups';
import { harmless, plain, print, warn } from './output';
import { replaceFile } from './replace-file';
import { Failure } from './status';

/** Max bytes of any file: about V8's limit for a string. */
const MAX_FILE_BYTES = 500_000_000;

/** Opens a file for reading on demand. Throws a `NoText` with the reason if it cannot. */
export async function blobOf(name: string): Promise<Blob> {
  try {
    const what = await stat(name);
    if (!what.isFile()) throw new Error('it is not a file');
    await access(name, constants.R_OK);
    const blob = await openAsBlob(name);
    // Node's blob sizes are 32-bit.
    if (blob.size !== what.size) throw new Error(`it ${tooLarge(4_000_000_000)}`);
    return blob;
  } catch (failure) {
    throw new NoText(why(failure));
  }
}

/** Runs `work`, which reads a file or folder, and turns its errors into a Failure. */
export async function reading<T>(name: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (failure) {
    if (failure instanceof Failure) throw failure;
    throw new Failure(`cannot read ${name}: ${failure instanceof NoText ? failure.message : why(failure)}`);
  }
}

/** The text of a file, or of standard input for "-". Refuses more than `max` bytes. */
export const readText = (
  name: string,
  max = MAX_FILE_BYTES,
  decode: (bytes: Uint8Array<ArrayBuffer>) => string = decoded,
): Promise<string> => reading(name, async () => decode(await bytesOf(name, max)));

/** Like `readText`, for a caller that decodes the bytes itself within `reading`. */
export async function bytesOf(name: string, max: number): Promise<Uint8Array<ArrayBuffer>> {
  const refused = new NoText(`it ${tooLarge(max)}`);
  if (name !== '-' && (await stat(name)).size > max) throw refused;
  // A pipe has no size in advance.
  const bytes = await beginningOf(name, max + 1);
  if (bytes.length > max) throw refused;
  return bytes;
}

/** The first `max` bytes of a file or of standard input. */
export async function beginningOf(name: string, max: number): Promise<Uint8Array<ArrayBuffer>> {
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of name === '-' ? process.stdin : createReadStream(name)) {
    chunks.push(chunk as Buffer);
    length += (chunk as Buffer).length;
    if (length >= max) break;
  }
  return new Uint8Array(Buffer.concat(chunks, Math.min(length, max)));
}

/** Checks that an output file is writable before the work starts, without creating it. */
export async function checkWritable(name: string): Promise<void> {
  if (name === '-') return;
  const there = await stat(name).catch(() => null);
  if (there?.isDirectory()) throw new Failure(`cannot write ${name}: it is a folder`);
  // The trailing slash makes `access` fail if the parent is not a folder.
  await writing(name, access(there === null ? `${dirname(name)}/` : name, constants.W_OK));
}

/** Writes a file, or to standard output for "-". */
export async function writeText(name: string, text: string): Promise<void> {
  if (name === '-') await print(text);
  else writeOutput(name, harmless(text));
}

/** Like `writeText`, for a table. If the earlier one differs, it stays as a backup. */
export async function writeTable(name: string, text: string): Promise<void> {
  const backup = name === '-' ? undefined : backUpUnlessEqual(name, text, dirname(name));
  if (backup !== undefined) warn(plain(`The earlier ${name} differs, and is now in ${backup}`));
  await writeText(name, text);
}

/** Returns a function that writes a table after each of its rows. Only the table of an earlier command gets a backup. */
export function growingTableWriter(name: string): (text: string, isLast: boolean) => Promise<void> {
  let hasReplaced = false;

  return async (text, isLast) => {
    // So far, the earlier table has the same rows, and may not differ at all.
    if (!hasReplaced && !isLast && beginsWith(name, harmless(text))) return;

    await (hasReplaced ? writeText : writeTable)(name, text);
    hasReplaced = true;
  };
}

/** Returns the backup's path, if writing this text needs one. */
export function backUpUnlessEqual(name: string, text: string, folder: string): string | undefined {
  try {
    return differs(name, harmless(text)) ? backUp(name, folder) : undefined;
  } catch (failure) {
    throw new Failure(`cannot keep a backup of ${name} in ${folder}, so it stays as it is: ${why(failure)}`);
  }
}

/** Every file that the user names is written here. If this fails, an earlier file of that name stays as it was. */
export function writeOutput(name: string, content: string | Uint8Array): void {
  try {
    replaceFile(name, content);
  } catch (failure) {
    throw new Failure(`cannot write ${name}: ${why(failure)}`);
  }
}

/** Awaits a write, and turns its errors into a Failure. */
export async function writing<T>(name: string, work: Promise<T>): Promise<T> {
  try {
    return await work;
  } catch (failure) {
    throw failure instanceof Failure ? failure : new Failure(`cannot write ${name}: ${why(failure)}`);
  }
}

/** The error's message, without the system call and path that Node appends. */
export function why(failure: unknown): string {
  if (!(failure instanceof Error)) return String(failure);
  return failure.message.replace(/^[A-Z]+: /, '').replace(/, \w+( '.*')?$/, '');
}
