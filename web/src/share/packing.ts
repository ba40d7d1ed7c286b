/** Compresses text into URL-safe base64 with the browser's own compression. */
import { base64Of, bytesOfBase64 } from '../files/base64';

/** The zlib format: its checksum detects lost or changed characters. */
const FORMAT = 'deflate';

export async function packed(text: string): Promise<string> {
  const stream = new Blob([text]).stream().pipeThrough(new CompressionStream(FORMAT));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  return base64Of(bytes).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/** Returns undefined for damaged input, and null as soon as the output exceeds `max` bytes. */
export async function unpacked(letters: string, max: number): Promise<string | null | undefined> {
  const text = await inflated(letters, max);
  if (text !== undefined) return text;

  // Mail wraps, quotes and escapes a link, and appends to it. The checksum tells whether undoing that worked.
  const repair = await import('./link-repair').catch(() => null);
  for (const repaired of repair?.repairsOf(letters) ?? []) {
    const found = await inflated(repaired, max);
    if (found !== undefined) return found;
  }
  return undefined;
}

async function inflated(letters: string, max: number): Promise<string | null | undefined> {
  const bytes = bytesOf(letters);
  if (!bytes) return undefined;

  const reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream(FORMAT)).getReader();
  const decoder = new TextDecoder('utf-8', { fatal: true });
  let [text, length] = ['', 0];
  try {
    for (;;) {
      const { done, value } = await reader.read();
      if (done) return text + decoder.decode();
      length += value.length;
      if (length > max) {
        await reader.cancel();
        return null;
      }
      text += decoder.decode(value, { stream: true });
    }
  } catch {
    return undefined;
  }
}

function bytesOf(letters: string): Uint8Array<ArrayBuffer> | undefined {
  if (!/^[\w-]*$/.test(letters)) return undefined;
  try {
    return bytesOfBase64(letters.replaceAll('-', '+').replaceAll('_', '/'));
  } catch {
    return undefined;
  }
}
