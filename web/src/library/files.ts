/** Reads a file of the site that this module belongs to. The package's main export uses `inlined-files.ts` instead. */
export async function bytesAt(name: string): Promise<BufferSource> {
  const address = new URL(`.${name}`, import.meta.url);
  // Node cannot fetch files.
  if (address.protocol === 'file:') {
    const { readFile } = await import('node:fs/promises');
    return readFile(address);
  }
  const answer = await fetch(address);
  if (!answer.ok) throw new Error(`${address.href} could not be fetched`);
  return answer.arrayBuffer();
}
