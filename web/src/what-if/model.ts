/** Asks the core's model of Figure 2, in workers. Nothing on the page decides a verdict or a move by itself. */
import { useEffect, useMemo, useState } from 'preact/hooks';
import type { Refusable } from '../engine/core/core';
import type { WhatIfCard, WhatIfGallery, WhatIfGame, WhatIfTask } from '../engine/pkg/raft_playground';
import { quickly, refusalText, Searcher } from '../puzzles/logs/solver';

export interface Catalog extends WhatIfGallery {
  card: WhatIfCard;
}

export const loadCatalog = (): Promise<Refusable<Catalog>> =>
  quickly(async (worker) => {
    const card = await worker.call('whatIfCard', []);
    return { answer: { card, ...(await worker.call('whatIfGallery', [])) } };
  });

export const checkChange = (text: string) => quickly((worker) => worker.call('whatIfCheck', [text]));

/** A game, or an attempt at the level with this ID. With `isRuleOn`, its moves play under Raft's own rules. */
export type Played = WhatIfGame & { level?: string | undefined; isRuleOn?: boolean };

export const replay = ({ level, isRuleOn = false, ...game }: Played) =>
  quickly((worker) => {
    if (level !== undefined) return worker.call('whatIfPlayLevel', [{ level, moves: game.moves, isRuleOn }]);
    return worker.call('whatIfPlay', [isRuleOn ? { ...game, change: '' } : game]);
  });

export const checkStall = (game: WhatIfGame) => quickly((worker) => worker.call('whatIfCheckStall', [game]));

export const questionAbout = (change: string) => quickly((worker) => worker.call('whatIfQuestion', [change]));

export const writePlayback = (game: WhatIfGame) => quickly((worker) => worker.call('whatIfPlayback', [game]));

export const describeTask = (task: WhatIfTask) => quickly((worker) => worker.call('whatIfTask', [task]));

/** A call's result, with the input that it belongs to. */
export interface Called<Input, Output> {
  input: Input;
  output?: Output;
  error?: string;
}

/** Calls the model whenever `input` changes. The previous result stays until the new one arrives, so nothing flickers. */
export function useModel<Input, Output>(
  call: (input: Input) => Promise<Refusable<Output>>,
  input: Input,
): Called<Input, Output> {
  const [called, setCalled] = useState<Called<Input, Output>>({ input });
  useEffect(() => {
    let isCurrent = true;
    void call(input).then((result) => {
      if (!isCurrent) return;
      if ('answer' in result) setCalled({ input, output: result.answer });
      else setCalled({ input, error: refusalText(result.refused) });
    });
    return () => void (isCurrent = false);
  }, [JSON.stringify(input)]);
  return called;
}

/** A worker for long calls. It starts with the first call, and ends with the component. */
export function useSearcher(): Searcher {
  const searcher = useMemo(() => new Searcher(), []);
  useEffect(() => () => searcher.close(), []);
  return searcher;
}
