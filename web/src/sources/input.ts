/** Files as people have them, read piece by piece: a log may be larger than the memory of a tab. */
import { isUnmarkedUtf16, NOT_TEXT, tolerantDecoder } from '../files/decoded';
import { CheckedGunzip } from './gunzip';

/** What is wrong with a file, in words for the person who has it. */
export class Unreadable extends Error {}

/** A file, pasted text or standard input. */
export interface Input {
  /** With the folders in which it lies. */
  name: string;
  bytes: AsyncIterable<Uint8Array>;
}

/** gzip can shrink a log a thousandfold, so it is unpacked in small steps. */
const PACKED_STEP = 16_384;

/** fflate cannot tell these apart. For each, it reports only an error such as "unexpected EOF". */
const ARCHIVES: [name: string, offset: number, magic: string][] = [
  ['a zip archive: unpack it first', 0, 'PK\x03\x04'],
  ['a tar archive: unpack it first', 257, 'ustar'],
  ['compressed with xz: unpack it first', 0, '\xfd7zXZ'],
  ['compressed with zstd: unpack it first', 0, '\x28\xb5\x2f\xfd'],
  ['compressed with bzip2: unpack it first', 4, '1AY&SY'],
  ['a binary journal: print it with journalctl --file', 0, 'LPKSHHRH'],
];

const hasMagic = (bytes: Uint8Array, offset: number, magic: string): boolean =>
  String.fromCharCode(...bytes.subarray(offset, offset + magic.length)) === magic;

/**
 * The text of a file in pieces. Broken characters become U+FFFD: a log may be cut anywhere. If a packed file is damaged,
 * `onDamage` is called at the end, and any part of the text may be wrong or missing.
 */
export async function* textOf({ bytes }: Input, onDamage: () => void): AsyncGenerator<string, void> {
  let decoder: ReturnType<typeof tolerantDecoder> | undefined;
  for await (const piece of unpacked(bytes, onDamage)) {
    if (piece.length === 0) continue;
    if (!decoder) {
      const archive = ARCHIVES.find(([, offset, magic]) => hasMagic(piece, offset, magic));
      if (archive) throw new Unreadable(`this is ${archive[0]}`);

      const firstLetters = tolerantDecoder(piece).decode(piece.subarray(0, 16));
      if (isUnmarkedUtf16(firstLetters)) throw new Unreadable(NOT_TEXT);
      decoder = tolerantDecoder(piece);
    }
    yield decoder.decode(piece, { stream: true });
  }
}

async function* unpacked(bytes: Input['bytes'], onDamage: () => void): AsyncGenerator<Uint8Array> {
  const ready: Uint8Array[] = [];
  const gunzip = new CheckedGunzip((piece) => ready.push(piece));
  const succeeds = (step: () => void): boolean => {
    try {
      step();
      return true;
    } catch {
      onDamage();
      return false;
    }
  };

  let isPacked: boolean | undefined;
  for await (const piece of bytes) {
    isPacked ??= hasMagic(piece, 0, '\x1f\x8b');
    if (!isPacked) yield piece;
    for (let at = 0; isPacked && at < piece.length; at += PACKED_STEP) {
      const isIntact = succeeds(() => gunzip.push(piece.subarray(at, at + PACKED_STEP)));
      yield* ready.splice(0);
      if (!isIntact) return;
    }
  }
  if (isPacked) succeeds(() => gunzip.end());
  yield* ready;
}

const BLOB_STEP = 1 << 20;

/** `onRead` gets the size of each piece, for a progress bar. */
export async function* bytesOfBlob(blob: Blob, onRead?: (bytes: number) => void): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < blob.size; at += BLOB_STEP) {
    const piece = await blob
      .slice(at, at + BLOB_STEP)
      .arrayBuffer()
      .catch(() => {
        throw new Unreadable('it cannot be read. If it is still being written, open a copy');
      });
    onRead?.(piece.byteLength);
    yield new Uint8Array(piece);
  }
}
