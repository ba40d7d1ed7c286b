/** Decodes a `data:` address. `fetch` could do that too, but a page's Content Security Policy may forbid it. */
export function bytesAt(address: string): Promise<BufferSource> {
  const base64 = address.slice(address.indexOf(',') + 1);

  // Node's own decoder is much faster. Some bundlers would add a polyfill for a bare `Buffer`.
  const nodeBuffer = Reflect.get(globalThis, 'Buffer') as typeof Buffer | undefined;
  if (nodeBuffer) return Promise.resolve(nodeBuffer.from(base64, 'base64'));

  const text = atob(base64);
  const bytes = new Uint8Array(text.length);
  for (let at = 0; at < text.length; at++) bytes[at] = text.charCodeAt(at);
  return Promise.resolve(bytes);
}
