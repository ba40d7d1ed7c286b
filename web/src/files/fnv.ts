/** The 32-bit FNV-1a hash of a text's UTF-16 code units. Stored files hold its results, so they must never change. */

export const EMPTY_HASH = 0x811c9dc5;

const PRIME = 0x01000193;

/** To hash several texts as one, pass the hash of the earlier ones as `start`. */
export function fnv(text: string, start = EMPTY_HASH): number {
  let hash = start;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), PRIME);
  return hash >>> 0;
}
