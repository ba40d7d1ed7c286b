/** The search for what a change breaks, and its progress bar. */
import { useState } from 'preact/hooks';
import type { WhatIfAnswer, WhatIfProgress } from '../engine/pkg/raft_playground';
import { refusalText } from '../puzzles/logs/solver';
import { count } from '../ui/format';
import { useSearcher } from './model';

/** The command line's default too, so a link shows everyone the same run. */
const SEED = 1;

/** The most effort that the core accepts, as a multiple of the first search's. */
export const MAX_EFFORT = 64;

export const longer = (effort: number): number => Math.min(4 * effort, MAX_EFFORT);

type OnEarly = (answer: WhatIfAnswer) => void;

export interface Search {
  /** Set while it runs. */
  progress?: WhatIfProgress;
  /** Why the last search gave no answer. */
  failure?: string;
  /**
   * Resolves to null if the search fails or is stopped. The first size that loses data ends the search, unless
   * `onEarly` takes that answer while the other sizes go on.
   */
  start(change: string, effort: number, onEarly?: OnEarly): Promise<WhatIfAnswer | null>;
  stop(): void;
}

export function useSearch(): Search {
  const searcher = useSearcher();
  const [status, setStatus] = useState<Pick<Search, 'progress' | 'failure'>>({});

  async function start(change: string, effort: number, onEarly?: OnEarly): Promise<WhatIfAnswer | null> {
    setStatus({ progress: { runs: 0, fraction: 0 } });
    const result = await searcher.search<WhatIfAnswer>(async (worker) => {
      const begun = await worker.call('beginWhatIf', [change, SEED, effort]);
      if ('refused' in begun) return begun;
      for (;;) {
        const progress = await worker.call('continueWhatIf', []);
        if (progress.answer) return { answer: progress.answer };
        if (progress.early) {
          if (!onEarly) return { answer: progress.early };
          onEarly(progress.early);
        }
        setStatus({ progress });
      }
    });
    if (result === null) return null;
    setStatus('refused' in result ? { failure: refusalText(result.refused) } : {});
    return 'answer' in result ? result.answer : null;
  }

  function stop(): void {
    searcher.cancel();
    setStatus({ failure: 'You stopped the search before it was finished.' });
  }

  return { ...status, start, stop };
}

export function SearchStatus({ search: { progress, failure, stop } }: { search: Search }) {
  if (!progress) return failure ? <p role="alert">{failure}</p> : null;
  return (
    <div class="whatif-progress">
      <span>Searching with 3, 4 and 5 replicas: {count(progress.runs)} runs so far</span>
      <progress aria-label="Search" value={progress.fraction} />
      <button type="button" onClick={stop}>
        Stop
      </button>
    </div>
  );
}
