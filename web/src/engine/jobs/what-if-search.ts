/** A worker's one "What if?" search. It runs in slices, so that the caller can show progress. */
import { WhatIfSearch, type WhatIfProgress } from '../pkg/raft_playground.js';

let search: WhatIfSearch | undefined;

export function beginWhatIf(change: string, seed: number, effort: number): void {
  const previous = search;
  search = new WhatIfSearch(change, seed, effort);
  previous?.free();
}

export function continueWhatIf(): WhatIfProgress {
  if (search === undefined) throw new Error('no search has begun');
  return search.advance();
}
