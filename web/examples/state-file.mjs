// A replica's durable state in one file. The first line is a header, and every other line is one write as JSON.
//
// The header says whose file this is, and has the length and the checksum of the writes. New writes are synced first, then
// the header is updated in place and synced, and only then does the replica send messages. So:
//
// - Whatever follows the header's length was never acknowledged. It is a torn write, and is safe to drop.
// - Whatever is wrong or missing within that length is damage, and the replica must not start.
//
// The header fits into one sector, which disks write atomically. If one does not, the header's own checksum shows it.
//
// A file may be larger than any string or buffer, so it is always read in chunks.
//
// This damage cannot be detected:
//
// - A file is replaced by an older copy of itself, or a file of release 1.1.0 was changed before its conversion.
// - The disk loses both a synced write and its header update.
// - All remaining files come from one other cluster, and `raft-example.created` does too or has no ID yet, as in
//   release 1.2.0.
// - Someone changes a file and computes new checksums.
// - `udp-replica.mjs` runs by itself, and its file is deleted or comes from the same replica of another cluster.

import { isUtf8 } from 'node:buffer';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import { dirname } from 'node:path';

const FORMAT = 2;
const HEADER_BYTES = 256;
const CHUNK_BYTES = 64 * 1024;

/** Release 1.1.0 wrote the same lines, but no header. */
const HEADERLESS_START = '{"write":';
const isHeaderless = (bytes) => bytes.toString('utf8', 0, HEADERLESS_START.length) === HEADERLESS_START;

/** UTF-8 and both kinds of UTF-16, read as Latin-1. */
const BYTE_ORDER_MARKS = ['\xEF\xBB\xBF', '\xFF\xFE', '\xFE\xFF'];

/** The file does not have what its replica has acknowledged. */
export class DamagedFile extends Error {}

const hashOf = (data) => createHash('sha256').update(data);
const checksumOf = (hash) => hash.copy().digest('hex').slice(0, 16);

/** A replica stores `sessions_kept` only with its first write, so until then it needs the header's. */
function encodeHeader({ cluster, replica, sessions_kept, join }, length, checksum) {
  const fields = { format: FORMAT, cluster, replica, sessions_kept, join, length, checksum };
  const headerChecksum = checksumOf(hashOf(JSON.stringify(fields)));

  const text = JSON.stringify({ ...fields, headerChecksum });
  const bytes = Buffer.from(`${text.padEnd(HEADER_BYTES - 1)}\n`);
  if (bytes.length !== HEADER_BYTES) throw new Error('The ID of the replica or its cluster is not valid.');
  return bytes;
}

/** The header at the start of these bytes, or `undefined` if there is no intact one. */
export function decodeHeader(bytes) {
  const stored = bytes.subarray(0, HEADER_BYTES);
  try {
    const header = JSON.parse(stored.toString());
    return encodeHeader(header, header.length, header.checksum).equals(stored) ? header : undefined;
  } catch {
    return undefined;
  }
}

/** Creates a file in one step, so that a crash leaves either all of it, or whatever had its name before. */
export function createState(file, owner, lines = Buffer.alloc(0)) {
  createFromChunks(file, owner, [lines]);
}

/** Returns the length and the hash of the chunks. */
function createFromChunks(file, owner, chunks) {
  const hash = hashOf('');
  let length = 0;

  replaceAtomically(file, (descriptor) => {
    for (const chunk of chunks) {
      writeAt(descriptor, chunk, HEADER_BYTES + length);
      hash.update(chunk);
      length += chunk.length;
    }
    writeAt(descriptor, encodeHeader(owner, length, checksumOf(hash)), 0);
  });
  return { length, hash };
}

/** Adds a header to a file of release 1.1.0. Leaves any other file as it is, including a damaged one. */
export function migrateState(file, owner) {
  if (needsMigration(file)) createFromChunks(file, owner, headerlessLines(file));
}

/** Whether this is an intact file of release 1.1.0. */
export function needsMigration(file) {
  if (!isHeaderless(readStart(file))) return false;

  try {
    const writes = readWrites(file);
    let count = 0;
    while (!writes.next().done) count++;
    return count > 0;
  } catch (error) {
    if (error instanceof DamagedFile) return false;
    throw error;
  }
}

/** The writes in a file with this header, or with none. Unlike `streamState`, this ignores the checksum and changes nothing. */
export function readWrites(file, header) {
  if (header === undefined) return parseWrites(file, headerlessLines(file));
  return parseWrites(file, splitLines(readChunks(file, HEADER_BYTES, header.length)));
}

/** In a file without a header, only an unfinished last line shows a torn write. */
function* headerlessLines(file) {
  for (const line of splitLines(readChunks(file, 0, Infinity))) {
    if (line.includes('\n')) {
      yield line;
    } else if (parseWrite(line) !== undefined) {
      // An editor may have removed the line break after an acknowledged write. Keeping a whole write is always safe.
      yield Buffer.concat([line, Buffer.from('\n')]);
    }
  }
}

/** Like `streamState`, but `kept` is an array, so all writes are in memory at once. */
export function openState(file, owner) {
  const state = streamState(file, owner);
  return { ...state, kept: [...state.kept] };
}

/**
 * Opens the file of `owner`, which has the IDs `replica` and `cluster`. Returns the options `kept`, `keep`, `size`,
 * `sessions_kept` and `join` for `host`. Throws a `DamagedFile`, and changes nothing, if the replica must not start from this file.
 */
export function streamState(file, owner = {}) {
  // A cluster prepares its replicas' files. A replica that runs by itself cannot tell a lost file from a first start.
  if (owner.cluster === undefined) {
    if (fs.existsSync(file)) migrateState(file, owner);
    else createState(file, owner);
  }

  const header = checkHeader(file, readStart(file), owner);
  let { length } = header;
  let hash = checkWrites(file, header);

  // Drop a torn write. Sync even if there is none, because a killed process may have left its last header unsynced.
  changeAndSync(file, 'r+', (descriptor) => fs.ftruncateSync(descriptor, HEADER_BYTES + length));

  // It may also have renamed the file without syncing the folder. A power failure would then bring the old file back.
  syncFolder(dirname(fs.realpathSync(file)));

  /** Makes writes durable. A `whole` write replaces the file. If this throws, the replica must stop. */
  function keep(writes) {
    const added = Buffer.from(writes.map((write) => `${JSON.stringify(write)}\n`).join(''));
    if (writes[0]?.whole) {
      // The file may be a link to another disk, and must stay there.
      ({ length, hash } = createFromChunks(fs.realpathSync(file), header, [added]));
      return;
    }
    changeAndSync(file, 'r+', (descriptor) => writeAt(descriptor, added, HEADER_BYTES + length));

    length += added.length;
    const updated = encodeHeader(header, length, checksumOf(hash.update(added)));
    changeAndSync(file, 'r+', (descriptor) => writeAt(descriptor, updated, 0));
  }

  // Each iteration reads the file again. A generator would be empty the second time, like a lost disk.
  const kept = {
    [Symbol.iterator]: () => parseWrites(file, splitLines(readChunks(file, HEADER_BYTES, length))),
  };
  return { kept, keep, size: () => length, sessions_kept: header.sessions_kept, join: header.join };
}

/** The bytes where a header belongs. */
export function readStart(file) {
  return Buffer.concat([...readChunks(file, 0, HEADER_BYTES)]);
}

/** Reads `length` bytes from `start` on, or fewer if the file ends. */
function* readChunks(file, start, length) {
  let descriptor;
  try {
    descriptor = fs.openSync(file, 'r');

    for (let done = 0; done < length;) {
      const chunk = Buffer.allocUnsafe(Math.min(CHUNK_BYTES, length - done));
      const count = fs.readSync(descriptor, chunk, 0, chunk.length, start + done);
      if (count === 0) return;

      done += count;
      yield chunk.subarray(0, count);
    }
  } catch (error) {
    if (error.code === 'ENOENT') throw new DamagedFile(`${file} is missing.`, { cause: error });
    if (error.code === 'EISDIR') throw new DamagedFile(`${file} is a folder, not a file.`);
    if (error.code === 'EIO') throw new DamagedFile(`${file} is damaged: the disk cannot read it.`);
    throw error;
  } finally {
    if (descriptor !== undefined) fs.closeSync(descriptor);
  }
}

/** The lines in these chunks, with their line breaks. The last one may have none. */
function* splitLines(chunks) {
  let parts = [];

  for (let rest of chunks) {
    for (let end = rest.indexOf('\n'); end !== -1; end = rest.indexOf('\n')) {
      yield Buffer.concat([...parts, rest.subarray(0, end + 1)]);
      parts = [];
      rest = rest.subarray(end + 1);
    }
    if (rest.length > 0) parts.push(rest);
  }

  if (parts.length > 0) yield Buffer.concat(parts);
}

/** Checks the completed writes against the header, and returns their hash. */
function checkWrites(file, header) {
  const hash = hashOf('');
  let length = 0;
  for (const chunk of readChunks(file, HEADER_BYTES, header.length)) {
    hash.update(chunk);
    length += chunk.length;
  }

  if (length < header.length) {
    throw new DamagedFile(
      `${file} is damaged: only ${length} of its ${header.length} bytes of completed writes are left.`,
    );
  }
  if (checksumOf(hash) !== header.checksum)
    throw new DamagedFile(`${file} is damaged: its checksum is wrong.`);
  return hash;
}

function checkHeader(file, bytes, owner) {
  if (bytes.length === 0) throw new DamagedFile(`${file} is empty.`);

  const header = decodeHeader(bytes);
  if (header === undefined) throw new DamagedFile(`${file} is damaged: ${whyNoHeader(file, bytes)}.`);

  if (owner.cluster !== undefined && header.cluster !== owner.cluster) {
    throw new DamagedFile(`${file} belongs to another cluster.`);
  }
  if (owner.replica !== undefined && header.replica !== undefined && header.replica !== owner.replica) {
    throw new DamagedFile(`${file} belongs to replica ${header.replica}, not to ${owner.replica}.`);
  }
  return header;
}

function whyNoHeader(file, bytes) {
  const start = bytes.toString('latin1', 0, HEADER_BYTES);

  if (BYTE_ORDER_MARKS.some((mark) => start.startsWith(mark))) return 'it was saved with a byte order mark';
  if (isHeaderless(bytes)) {
    return needsMigration(file)
      ? 'it has lost its header, or is an old copy from release 1.1.0'
      : 'a write is unreadable or missing';
  }
  if (start.endsWith('\r')) return 'its line endings were changed';
  return 'it has no valid header';
}

/** The writes in these lines. Throws a `DamagedFile` if one is unreadable or missing. */
function* parseWrites(file, lines) {
  let previous = 0;

  for (const line of lines) {
    const isOnlyLineBreak = line.length === 1;
    if (isOnlyLineBreak) continue;

    const write = parseWrite(line);
    const isNext = write?.whole || write?.write === previous + 1;
    if (!isNext) throw new DamagedFile(`${file} is damaged: a write is unreadable or missing.`);

    previous = write.write;
    yield write;
  }
}

function parseWrite(line) {
  try {
    return isUtf8(line) ? JSON.parse(line.toString()) : undefined;
  } catch {
    return undefined;
  }
}

/** Why a file could not be read or written, in plain words. */
export function reasonOf(error) {
  if (error.code === 'ENOSPC' || error.code === 'EDQUOT')
    return 'the disk is full. Free some space, and try again.';
  if (error.code === 'EFBIG') return 'the file has reached the largest size that this system allows.';
  return error.message;
}

/** Has `write` fill a temporary file, which takes the place of `file` once it is durable. */
export function replaceAtomically(file, write) {
  const temporary = `${file}.new`;

  // A crash may have left a copy that we cannot write, such as one of another user.
  fs.rmSync(temporary, { force: true });

  try {
    changeAndSync(temporary, 'w', (descriptor) => {
      // A private file must stay private.
      const old = fs.statSync(file, { throwIfNoEntry: false });
      if (old !== undefined && old.mode !== fs.fstatSync(descriptor).mode)
        fs.fchmodSync(descriptor, old.mode | fs.constants.S_IWUSR);
      write(descriptor);
    });
  } catch (error) {
    fs.rmSync(temporary, { force: true });
    throw error;
  }

  fs.renameSync(temporary, file);
  syncFolder(dirname(file));
}

/** A file's new name is durable only once its folder is. Node cannot sync a folder on Windows. */
export function syncFolder(folder) {
  if (process.platform !== 'win32') changeAndSync(folder, 'r', () => {});
}

function changeAndSync(path, flags, change) {
  const descriptor = fs.openSync(path, flags);
  try {
    change(descriptor);
    fs.fsyncSync(descriptor);
  } finally {
    fs.closeSync(descriptor);
  }
}

function writeAt(descriptor, bytes, position) {
  // A disk that is almost full takes only some of the bytes, and reports its error on the next call.
  let written = 0;
  while (written < bytes.length) {
    written += fs.writeSync(descriptor, bytes, written, bytes.length - written, position + written);
  }
}
