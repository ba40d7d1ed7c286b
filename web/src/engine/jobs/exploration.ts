/** The one exploration of a worker. It goes on in slices, so that the caller can show progress. */
import { Explorer, type Bounds, type ExploreReport } from '../pkg/raft_playground.js';

/** The usual limit of memory, in MB. */
export const MEGABYTES = 500;

/** States per slice: about a tenth of a second. */
export const SLICE = 20_000;

let explorer: Explorer | undefined;

export function beginExploration(bounds: Bounds, rulesOff: readonly string[]): void {
  explorer = new Explorer(bounds, rulesOff, MEGABYTES);
}

export function continueExploration(): ExploreReport {
  if (explorer === undefined) throw new Error('no exploration has begun');
  return explorer.advance(SLICE);
}
