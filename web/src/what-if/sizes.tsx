/** The verdict for each cluster size. Choosing a size shows its run. */
import type { WhatIfAnswer } from '../engine/pkg/raft_playground';
import { choiceOf } from './verdicts';

export const SIZES = [3, 4, 5];

interface Props {
  answers: WhatIfAnswer[];
  chosen: number | undefined;
  isSearching: boolean;
  choose(replicas: number): void;
}

export function Sizes({ answers, chosen, isSearching, choose }: Props) {
  function labelOf(answer: WhatIfAnswer | undefined): string {
    if (!answer) return isSearching ? 'Searching…' : 'No answer';
    return answer.run ? answer.headline : 'Nothing found';
  }

  return (
    <div class="whatif-sizes" role="group" aria-label="Verdict for each cluster size">
      {SIZES.map((size) => {
        const answer = answers.find(({ replicas }) => replicas === size);
        return (
          <button
            key={size}
            data-tone={answer ? choiceOf(answer.verdict).tone : 'plain'}
            aria-pressed={size === chosen}
            disabled={!answer}
            onClick={() => choose(size)}
          >
            <span>{size} replicas</span> <strong>{labelOf(answer)}</strong>
          </button>
        );
      })}
    </div>
  );
}
