/**
 * Reads zip files (PKWARE's APPNOTE) piece by piece. fflate inflates, but its own `unzip` needs the whole file in memory,
 * believes the sizes that it states, and checks no checksum.
 */
import { Inflate } from 'fflate';
import { NoText } from './decoded';

/** In bytes, for all zip files that are opened together. Only the files that are read count. */
export const MAX_UNPACKED = 500_000_000;

const MAX_ENTRIES = 50_000;
/** The list of entries, in bytes. */
const LARGEST_DIRECTORY = 20_000_000;

/** Why a zip file, or one file in it, cannot be read. */
export class BadZip extends NoText {}

class TooLarge extends BadZip {}

/** Counts what is unpacked. A zip in a zip has a budget of its own, and also uses up that of the outer one. */
export class Budget {
  readonly #most: number;
  readonly #outer: Budget | undefined;
  #spent = 0;

  constructor(most = MAX_UNPACKED, outer?: Budget) {
    this.#most = most;
    this.#outer = outer;
  }

  /** Throws, and spends nothing, if these bytes are too many. */
  spend(bytes: number): void {
    if (this.#spent + bytes > this.#most)
      throw new TooLarge(`it unpacks to more than the ${this.#most / 1e6} MB limit. Unpack it yourself`);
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

const sizeOf = (bytes: Bytes): number => ('size' in bytes ? bytes.size : bytes.length);

const damaged = (): BadZip => new BadZip('this is not a zip file, or it is damaged or truncated');

async function read(zip: Bytes, from: number, length: number): Promise<DataView<ArrayBuffer>> {
  if (from < 0 || from + length > sizeOf(zip)) throw damaged();
  if (!('size' in zip)) return new DataView(zip.slice(from, from + length).buffer);
  const buffer = await zip
    .slice(from, from + length)
    .arrayBuffer()
    .catch(() => {
      throw new BadZip('it cannot be read');
    });
  return new DataView(buffer);
}

const u16 = (view: DataView, at: number): number => view.getUint16(at, true);
const u32 = (view: DataView, at: number): number => view.getUint32(at, true);
const u64 = (view: DataView, at: number): number => Number(view.getBigUint64(at, true));

const SIGNATURE = { local: 0x04034b50, central: 0x02014b50, end: 0x06054b50, zip64Locator: 0x07064b50 };

/** The files in a zip, sorted by path. Leaves out the metadata that macOS adds. Unpacks nothing. */
export async function entriesOf(zip: Bytes, { withFolders = false } = {}): Promise<Entry[]> {
  try {
    const { count, directory } = await directoryOf(zip);
    const entries: Entry[] = [];
    for (let [nth, at] = [0, 0]; nth < count; nth++) {
      const header = headerAt(directory, at);
      const { path, size, isLink, modifiedAt } = header;
      const isWanted = path.endsWith('/') ? withFolders : path !== '';
      if (isWanted && !/(^|\/)__MACOSX\//.test(path))
        entries.push({
          path,
          size,
          isLink,
          modifiedAt,
          pieces: () => checked(inflated(zip, header), header),
        });
      at = header.next;
    }
    return entries.sort((one, other) => Number(one.path > other.path) - Number(one.path < other.path));
  } catch (failure) {
    // A field lies beyond the end of its record.
    throw failure instanceof RangeError ? damaged() : failure;
  }
}

async function directoryOf(zip: Bytes): Promise<{ count: number; directory: DataView<ArrayBuffer> }> {
  // The end record has 22 bytes. Zip64's locator comes before it, and a comment may follow.
  const tailSize = Math.min(sizeOf(zip), 20 + 22 + 0xffff);
  const tail = await read(zip, sizeOf(zip) - tailSize, tailSize);
  let end = tailSize - 22;
  while (u32(tail, end) !== SIGNATURE.end) end -= 1;
  let [count, size, offset] = [u16(tail, end + 10), u32(tail, end + 12), u32(tail, end + 16)];
  if (end >= 20 && u32(tail, end - 20) === SIGNATURE.zip64Locator) {
    const wide = await read(zip, u64(tail, end - 12), 56);
    [count, size, offset] = [u64(wide, 32), u64(wide, 40), u64(wide, 48)];
  }
  if (count > MAX_ENTRIES || size > LARGEST_DIRECTORY)
    throw new BadZip(`it exceeds the limit of ${MAX_ENTRIES.toLocaleString('en')} files. Unpack it yourself`);
  return { count, directory: await read(zip, offset, size) };
}

interface Header extends Omit<Entry, 'pieces'> {
  isEncrypted: boolean;
  method: number;
  crc: number;
  packedSize: number;
  /** Of its local header in the zip. */
  offset: number;
  /** Of the next header in the directory. */
  next: number;
}

function headerAt(directory: DataView<ArrayBuffer>, at: number): Header {
  if (u32(directory, at) !== SIGNATURE.central) throw damaged();
  const extra = at + 46 + u16(directory, at + 28);
  const comment = extra + u16(directory, at + 30);
  const name = new Uint8Array(directory.buffer, at + 46, extra - at - 46);
  const extras = new DataView(directory.buffer, extra, comment - extra);
  // Zip64's extra field has those of the three numbers that do not fit in 32 bits.
  const zip64 = fieldOf(extras, EXTRA.zip64);
  let wide = -8;
  const numberAt = (position: number): number =>
    u32(directory, position) === 0xffffffff && zip64 ? u64(zip64, (wide += 8)) : u32(directory, position);
  return {
    path: pathOf(unicodeName(name, extras) ?? name),
    size: numberAt(at + 24),
    packedSize: numberAt(at + 20),
    offset: numberAt(at + 42),
    isLink: u16(directory, at + 40) >> 12 === 0o12,
    modifiedAt: dosTime(u16(directory, at + 14), u16(directory, at + 12)),
    isEncrypted: (u16(directory, at + 8) & 1) === 1,
    method: u16(directory, at + 10),
    crc: u32(directory, at + 16),
    next: comment + u16(directory, at + 32),
  };
}

/** MS-DOS counts years from 1980, and seconds in pairs. */
function dosTime(date: number, time: number): number {
  const day = new Date(1980 + (date >> 9), ((date >> 5) & 15) - 1, date & 31);
  return day.setHours(time >> 11, (time >> 5) & 63, (time & 31) * 2);
}

const EXTRA = { zip64: 1, unicodePath: 0x7075 };

/** The data of the extra field with this number, as far as `extras` holds it. */
function fieldOf(extras: DataView<ArrayBuffer>, number: number): DataView<ArrayBuffer> | undefined {
  for (let at = 0; at + 4 <= extras.byteLength; at += 4 + u16(extras, at + 2)) {
    const size = Math.min(u16(extras, at + 2), extras.byteLength - at - 4);
    if (u16(extras, at) === number) return new DataView(extras.buffer, extras.byteOffset + at + 4, size);
  }
  return undefined;
}

/**
 * WinRAR and 7-Zip write a name in the system's code page, and again as UTF-8 in an extra field (APPNOTE 4.6.9). That
 * field has a version, and the checksum of the first name: another program may have renamed the file since.
 */
function unicodeName(name: Uint8Array, extras: DataView<ArrayBuffer>): Uint8Array<ArrayBuffer> | undefined {
  const field = fieldOf(extras, EXTRA.unicodePath);
  if (!field || field.byteLength <= 5 || field.getUint8(0) !== 1) return undefined;
  if (u32(field, 1) !== ~crcAfter(-1, name) >>> 0) return undefined;
  return new Uint8Array(field.buffer, field.byteOffset + 5, field.byteLength - 5);
}

/** The upper half of code page 437, the format's own encoding of names. */
const CP437 =
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\u00a0';

/** macOS writes UTF-8 without setting the flag for it, and PowerShell 5 writes backslashes. */
function pathOf(bytes: Uint8Array<ArrayBuffer>): string {
  let path = new TextDecoder().decode(bytes);
  if (path.includes('\ufffd'))
    path = Array.from(bytes, (byte) => CP437[byte - 0x80] ?? String.fromCharCode(byte)).join('');
  return path.replaceAll('\\', '/').replace(/^(\.?\/)+/, '');
}

const METHOD = { stored: 0, deflate: 8 };

/** More than the largest block that inflates only as a whole, which has 64 kB. */
const READ_STEP = 131_072;
/** Deflate can shrink a file a thousandfold, so one step gives at most about 4 MB. */
const INFLATE_STEP = 4_096;

async function* inflated(zip: Bytes, header: Header): AsyncGenerator<Uint8Array<ArrayBuffer>, void> {
  const { method, offset, packedSize } = header;
  if (header.isEncrypted) throw new BadZip('it is password-protected. Unpack it yourself');
  if (method !== METHOD.stored && method !== METHOD.deflate)
    throw new BadZip(`it is compressed with method ${method}, not with deflate. Unpack it yourself`);
  const local = await read(zip, offset, 30);
  if (u32(local, 0) !== SIGNATURE.local) throw damagedEntry();
  const start = offset + 30 + u16(local, 26) + u16(local, 28);
  const ready: Uint8Array<ArrayBuffer>[] = [];
  const inflate = new Inflate((piece) => {
    if (piece.length > 0) ready.push(piece);
  });
  for (let at = 0; at < packedSize; at += READ_STEP) {
    const packed = new Uint8Array((await read(zip, start + at, Math.min(READ_STEP, packedSize - at))).buffer);
    if (method === METHOD.stored) {
      yield packed;
      continue;
    }
    let pieces = 0;
    for (let from = 0; from < packed.length; from += INFLATE_STEP) {
      try {
        inflate.push(packed.subarray(from, from + INFLATE_STEP));
      } catch {
        throw damagedEntry();
      }
      pieces += ready.length;
      yield* ready.splice(0);
    }
    // fflate would go on collecting whatever follows the end of the stream.
    if (pieces === 0 && packed.length === READ_STEP) throw damagedEntry();
  }
}

const damagedEntry = (): BadZip => new BadZip('it is damaged in the zip file');

const CRC_TABLE = Int32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  return crc;
});

/** A checksum begins with -1, and its bits are inverted at the end. */
function crcAfter(before: number, bytes: Uint8Array): number {
  let crc = before;
  for (let at = 0; at < bytes.length; at++) crc = CRC_TABLE[(crc ^ bytes[at]!) & 0xff]! ^ (crc >>> 8);
  return crc;
}

/** A hand-in that was damaged on its way must not be judged as tampered with. */
async function* checked(
  pieces: AsyncIterable<Uint8Array<ArrayBuffer>>,
  header: Header,
): AsyncGenerator<Uint8Array<ArrayBuffer>, void> {
  let [size, crc] = [0, -1];
  for await (const piece of pieces) {
    size += piece.length;
    // Not just this file: a zip that understates its sizes gets around the budget with every entry.
    if (size > header.size) throw new TooLarge('it unpacks to more than its declared size, so it is damaged');
    crc = crcAfter(crc, piece);
    yield piece;
  }
  if (size !== header.size || ~crc >>> 0 !== header.crc) throw damagedEntry();
}

/** A file that was unpacked, or why it could not be. */
export interface Unpacked<Content = Blob> {
  path: string;
  content: Content | BadZip;
}

/**
 * Unpacks the first `most` bytes of each entry. Throws before it unpacks any if they exceed the budget. One damaged
 * file does not stop the others.
 */
export const unpack = (entries: readonly Entry[], budget: Budget, most = Infinity): Promise<Unpacked[]> =>
  unpackWith(blobOf, entries, budget, most);

/** The same for thousands of files. The small ones stay in memory. */
export const unpackMany = (
  entries: readonly Entry[],
  budget: Budget,
  most = Infinity,
): Promise<Unpacked<Bytes>[]> => unpackWith(bytesOf, entries, budget, most);

async function unpackWith<Content>(
  contentOf: (entry: Entry, most: number) => Promise<Content>,
  entries: readonly Entry[],
  budget: Budget,
  most: number,
): Promise<Unpacked<Content>[]> {
  budget.spend(entries.reduce((sum, { size }) => sum + Math.min(size, most), 0));
  const files: Unpacked<Content>[] = [];
  for (const entry of entries) {
    const content = await contentOf(entry, most).catch((failure: unknown) => {
      if (failure instanceof BadZip && !(failure instanceof TooLarge)) return failure;
      throw failure;
    });
    files.push({ path: entry.path, content });
  }
  return files;
}

const SMALL_FILE_BYTES = 16_000;

async function bytesOf(entry: Entry, most: number): Promise<Bytes> {
  if (entry.size > Math.min(SMALL_FILE_BYTES, most)) return blobOf(entry, most);
  const bytes = new Uint8Array(entry.size);
  let length = 0;
  for await (const piece of entry.pieces()) {
    bytes.set(piece, length);
    length += piece.length;
  }
  return bytes;
}

async function blobOf(entry: Entry, most: number): Promise<Blob> {
  // A browser keeps blobs outside the tab's heap.
  const parts: Blob[] = [];
  let left = most;
  for await (const piece of entry.pieces()) {
    parts.push(new Blob([piece.subarray(0, left)]));
    left -= piece.length;
    if (left <= 0 && entry.size > most) break;
  }
  return new Blob(parts);
}
