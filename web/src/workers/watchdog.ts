/** A time limit that a sleeping or suspended computer does not use up. */

/** However long a pause is, it ends only one of this many timers in a row. */
const SLICES = 10;

/** Returns the function that stops it. */
export function startWatchdog(ms: number, onExpired: () => void): () => void {
  let slicesLeft = SLICES;
  let timer = setTimeout(endSlice, ms / SLICES);

  function endSlice(): void {
    slicesLeft -= 1;
    if (slicesLeft === 0) onExpired();
    else timer = setTimeout(endSlice, ms / SLICES);
  }

  return () => clearTimeout(timer);
}
