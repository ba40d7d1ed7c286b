/** Browsers' own DecompressionStream refuses joined .gz files, and may drop what precedes a damaged end. */
import { Gunzip } from 'fflate';

/** A part's trailer lies among this many of the last bytes, even if a header or some padding follows it. */
const RECENT_BYTES = 65_536;

const CRC_TABLE = Int32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb8_8320 : 0);
  return crc;
});

/** Unpacks gzip piece by piece. fflate ignores the trailer with each part's CRC-32 and length, so this checks it. */
export class CheckedGunzip {
  readonly #gunzip: Gunzip;
  #recent: Uint8Array[] = [];
  #crc = ~0;
  #length = 0;

  constructor(onPiece: (piece: Uint8Array) => void) {
    this.#gunzip = new Gunzip((piece) => {
      this.#count(piece);
      onPiece(piece);
    });

    // This is called when the next part begins.
    this.#gunzip.onmember = () => this.#checkPart();
  }

  /** Throws if the bytes are damaged. */
  push(bytes: Uint8Array): void {
    let kept = 0;
    this.#recent = [bytes, ...this.#recent.filter(({ length }) => (kept += length) - length < RECENT_BYTES)];
    this.#gunzip.push(bytes);
  }

  /** Throws if the bytes are damaged or incomplete. */
  end(): void {
    this.#gunzip.push(new Uint8Array(), true);
    this.#checkPart();
  }

  #count(piece: Uint8Array): void {
    let crc = this.#crc;
    for (let at = 0; at < piece.length; at++) crc = (crc >>> 8) ^ CRC_TABLE[(crc ^ piece[at]!) & 0xff]!;
    this.#crc = crc;
    this.#length += piece.length;
  }

  #checkPart(): void {
    const trailer = [~this.#crc, this.#length].flatMap((word) =>
      [0, 8, 16, 24].map((bit) => (word >>> bit) & 0xff),
    );
    [this.#crc, this.#length] = [~0, 0];

    // The bytes are compared from the end, because the trailer is near it.
    const last: number[] = [];
    for (const bytes of this.#recent) {
      for (let at = bytes.length - 1; at >= 0; at--) {
        last.unshift(bytes[at]!);
        if (last.length > trailer.length) last.pop();
        if (trailer.every((byte, nth) => byte === last[nth])) return;
      }
    }
    throw new Error('the checksum is wrong');
  }
}
