/**
 * Writes a file so that a full disk or a killed process leaves its earlier content whole. `write-file-atomic` would
 * replace a named pipe, or a link to a file that does not exist yet, with a regular file.
 */
import { randomUUID } from 'node:crypto';
import fs from 'node:fs';
import { dirname, isAbsolute, sep } from 'node:path';

/** These name an open descriptor. Even if that leads to a regular file, the shell is holding on to it. */
const DESCRIPTOR = /^\/(dev\/(stdout|stderr|fd\/)|proc\/)/;

/** The folder is read-only, the file is mounted into a container, or Windows has it open. */
const CANNOT_RENAME = ['EACCES', 'EPERM', 'EROFS', 'EBUSY'];

/** The folder is not readable, or the system cannot sync folders, like Windows and some network drives. */
const CANNOT_SYNC = ['EACCES', 'EPERM', 'EISDIR', 'EINVAL', 'ENOTSUP', 'ENOSYS', 'EBADF'];

const STANDARD_OUTPUT = /^\/(dev\/stdout|(dev|proc\/self)\/fd\/1)$/;

/** A cycle of links does not exist, and has no target. */
export const isStandardOutput = (path: string): boolean =>
  STANDARD_OUTPUT.test(fs.existsSync(path) ? targetOf(path) : path);

export const isDescriptor = (path: string): boolean => DESCRIPTOR.test(targetOf(path));

/** Keeps symbolic links and permissions. Pipes and devices are written directly. */
export function replaceFile(path: string, content: string | Uint8Array): void {
  // This also throws for a cycle of links.
  const earlier = fs.statSync(path, { throwIfNoEntry: false });
  const target = targetOf(path);
  if (DESCRIPTOR.test(target) || (earlier && !earlier.isFile())) {
    // Truncating would undo the shell's `>>`.
    fs.appendFileSync(path, content);
    return;
  }

  // Renaming would replace even a read-only file.
  if (earlier) fs.accessSync(target, fs.constants.W_OK);

  try {
    writeAndRename(target, content, earlier);
  } catch (failure) {
    if (!earlier || !CANNOT_RENAME.includes((failure as NodeJS.ErrnoException).code ?? '')) throw failure;
    overwrite(target, Buffer.from(content), earlier.size);
  }
}

/** Follows symbolic links, even to a file that does not exist yet. */
function targetOf(path: string): string {
  if (DESCRIPTOR.test(path) || !fs.lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink()) return path;

  // `join` would cancel ".." against a folder that is itself a link.
  const link = fs.readlinkSync(path);
  return targetOf(isAbsolute(link) ? link : dirname(path) + sep + link);
}

function writeAndRename(target: string, content: string | Uint8Array, earlier: fs.Stats | undefined): void {
  const temporary = `${dirname(target)}${sep}.raft-playground-${randomUUID()}.tmp`;
  const file = fs.openSync(temporary, 'wx', earlier?.mode);

  try {
    try {
      if (earlier) copyPermissions(earlier, file);
      fs.writeFileSync(file, content);
      fs.fsyncSync(file);
    } finally {
      fs.closeSync(file);
    }
    fs.renameSync(temporary, target);
  } catch (failure) {
    fs.unlinkSync(temporary);
    throw failure;
  }

  syncFolder(dirname(target));
}

/** A file's new name survives a power failure only once its folder is synced. */
function syncFolder(path: string): void {
  let folder: number | undefined;
  try {
    folder = fs.openSync(path, 'r');
    fs.fsyncSync(folder);
  } catch (failure) {
    if (!CANNOT_SYNC.includes((failure as NodeJS.ErrnoException).code ?? '')) throw failure;
  } finally {
    if (folder !== undefined) fs.closeSync(folder);
  }
}

/** Throws for another user's file, which only keeps its owner if it is overwritten in place. */
function copyPermissions({ uid, gid, mode }: fs.Stats, file: number): void {
  const created = fs.fstatSync(file);
  if (created.uid !== uid || created.gid !== gid) fs.fchownSync(file, uid, gid);
  if (created.mode !== mode) fs.fchmodSync(file, mode & 0o7777);
}

/** Claims the additional space first, so that a full disk shows before any earlier byte changes. */
function overwrite(target: string, bytes: Buffer, earlierSize: number): void {
  try {
    fs.appendFileSync(target, bytes.subarray(earlierSize));
  } catch (failure) {
    fs.truncateSync(target, earlierSize);
    throw failure;
  }

  fs.writeFileSync(target, bytes, { flag: 'r+' });
  fs.truncateSync(target, bytes.length);
}
