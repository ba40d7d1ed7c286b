/** A stall in words, for the page and the command line. The core finds them (`crate/sim/src/check/stalls.rs`). */
import type { StallView } from '../pkg/raft_playground';

export type Stall = StallView;

const ms = (us: number): string => `${Math.round(us / 1000).toLocaleString('en')} ms`;

/** `end` is the time up to which the run is known. */
export function stallText({ from, until, majority, writes }: Stall, end: number): string {
  const who = majority.length === 0 ? '' : ` (${majority.join(', ')})`;
  const waited = `${writes.toLocaleString('en')} ${writes === 1 ? 'write' : 'writes'} waited`;
  return `For ${ms(until - from)}, from ${ms(from)} to ${until >= end ? 'the end' : ms(until)}, a majority${who} could talk and ${waited}, but nothing was committed.`;
}

/** The longest first. */
export const byLength = (stalls: readonly Stall[]): Stall[] =>
  stalls.toSorted((one, other) => other.until - other.from - (one.until - one.from));
