/** Hints for a game. The core searches from the current position, and the next move cancels that search. */
import { useLayoutEffect, useState } from 'preact/hooks';
import type { WhatIfGame, WhatIfHint } from '../../engine/pkg/raft_playground';
import { refusalText } from '../../puzzles/logs/solver';
import { useSearcher } from '../model';
import { hintText } from './captions';
import { useWords } from './words';

interface Status {
  /** A level's first hint in each position, which gives no move away. */
  idea?: string;
  isSearching?: boolean;
  hint?: WhatIfHint;
  error?: string;
}

export interface Hints extends Status {
  find(): Promise<WhatIfHint | null>;
  /** Shows the idea, or else finds the next move. */
  next(): Promise<WhatIfHint | null>;
  cancel(): void;
}

export const isShown = (status: Status): boolean =>
  Boolean(status.idea ?? status.isSearching ?? status.hint ?? status.error);

export function useHints(game: WhatIfGame, level: string | undefined): Hints {
  const ideas: Record<string, string> = useWords().ideas;
  const searcher = useSearcher();
  const [status, setStatus] = useState<Status>({});

  function cancel(): void {
    searcher.cancel();
    setStatus({});
  }

  async function find(): Promise<WhatIfHint | null> {
    if (status.hint) return status.hint;
    setStatus({ isSearching: true });
    const result = await searcher.search((worker) => {
      if (level === undefined) return worker.call('whatIfHint', [game]);
      return worker.call('whatIfLevelHint', [{ level, moves: game.moves, isRuleOn: false }]);
    });
    if (result === null) return null;
    setStatus('answer' in result ? { hint: result.answer } : { error: refusalText(result.refused) });
    return 'answer' in result ? result.answer : null;
  }

  async function next(): Promise<WhatIfHint | null> {
    const idea = level && ideas[level];
    if (!idea || isShown(status)) return find();

    setStatus({ idea });
    return null;
  }

  useLayoutEffect(cancel, [JSON.stringify(game)]);
  return { ...status, find, next, cancel };
}

export function HintCaption({ hints, undo }: { hints: Hints; undo: (count: number) => void }) {
  const { idea, isSearching, hint, error, cancel } = hints;
  const words = useWords();
  if (!isShown(hints)) return null;

  if (idea) {
    return (
      <p class="whatif-callout" data-tone="accent">
        {idea} <small>{words.game.nextHint}</small>
      </p>
    );
  }
  return (
    <p class="whatif-callout" data-tone="accent">
      {hint ? hintText(hint, words) : (error ?? words.game.thinking)}{' '}
      {hint && hint.undo > 0 && (
        <button type="button" class="primary" onClick={() => undo(hint.undo)}>
          {words.game.goBack}
        </button>
      )}
      {isSearching && (
        <button type="button" onClick={cancel}>
          {words.game.stop}
        </button>
      )}
    </p>
  );
}
