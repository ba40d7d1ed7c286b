/** Removes what mail and chat programs add to a link. Only a link that fails to open loads this. */
import { Unzlib } from 'fflate';

/** The base64 in a payload, without line breaks, quoting marks and punctuation. Appended words remain. */
export function base64In(payload: string): string {
  const letters = payload
    // A link that passed through a redirect may be escaped twice.
    .replace(/%(?:25)*([\da-f]{2})/gi, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)))
    .replace(/<w?br ?\/?>|&#?\w{2,6};|[^\w-]/g, '');

  // A single letter at the end holds no whole byte.
  return letters.length % 4 === 1 ? letters.slice(0, -1) : letters;
}

/** This many bytes unpack to at most a megabyte. */
const CHUNK_BYTES = 1000;

const ADLER_MODULUS = 65_521;

/**
 * Cuts a zlib stream after its Adler-32 checksum (RFC 1950). Browsers refuse trailing bytes, but don't say where they
 * start. Returns null if it unpacks to more than `maxBytes`, and throws if it is damaged.
 */
export function withoutTrailingBytes(
  bytes: Uint8Array<ArrayBuffer>,
  maxBytes: number,
): Uint8Array<ArrayBuffer> | null {
  let low = 1;
  let high = 0;
  let length = 0;
  const stream = new Unzlib((chunk) => {
    length += chunk.length;
    for (const byte of chunk) {
      low = (low + byte) % ADLER_MODULUS;
      high = (high + low) % ADLER_MODULUS;
    }
  });

  for (let start = 0; start < bytes.length; start += CHUNK_BYTES) {
    stream.push(bytes.subarray(start, start + CHUNK_BYTES));
    if (length > maxBytes) return null;
  }

  const checksum = [high >> 8, high & 0xff, low >> 8, low & 0xff];
  const position = bytes.findIndex((_, start) => checksum.every((byte, nth) => bytes[start + nth] === byte));
  if (position < 0) throw new Error('the checksum does not match');
  return bytes.subarray(0, position + checksum.length);
}
