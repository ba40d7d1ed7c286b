/** Removes what mail and chat programs add to a link. Only a link that fails to open loads this. */

/** Enough for punctuation, a few words, or the parameters that a newsletter appends. */
const MAX_ENDINGS = 24;

/** What the payload's base64 may have been, the longest first. All are without line breaks and quoting marks. */
export function repairsOf(payload: string): string[] {
  const text = payload
    // A link that passed through a redirect may be escaped twice.
    .replace(/%(?:25)*([\da-f]{2})/gi, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)))
    .replace(/<w?br ?\/?>|&#?\w{2,6};/g, ' ');

  // "-" and "_" may be either letters of base64 or punctuation.
  const ends = Array.from(text.matchAll(/[^\w-]+|[_-]|$/g), ({ index }) => index);
  const lastEnds = ends.slice(-MAX_ENDINGS).reverse();
  return lastEnds.map((end) => text.slice(0, end).replace(/[^\w-]/g, ''));
}
