import { bytesOfBase64 } from '../files/base64';

/** Decodes a `data:` address. `fetch` could do that too, but a page's Content Security Policy may forbid it. */
export function bytesAt(address: string): Promise<BufferSource> {
  const base64 = address.slice(address.indexOf(',') + 1);

  // Node's own decoder is much faster. Some bundlers would add a polyfill for a bare `Buffer`.
  const nodeBuffer = Reflect.get(globalThis, 'Buffer') as typeof Buffer | undefined;
  if (nodeBuffer) return Promise.resolve(nodeBuffer.from(base64, 'base64'));

  return Promise.resolve(bytesOfBase64(base64));
}
