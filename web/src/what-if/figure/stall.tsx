/** "Is it stuck?", and the end of a stuck run. The essay's challenges have neither, so nothing here is translated. */
import { useState } from 'preact/hooks';
import type { WhatIfGame, WhatIfStallCheck, WhatIfWait } from '../../engine/pkg/raft_playground';
import { refusalText } from '../../puzzles/logs/solver';
import { checkStall } from '../model';

interface StallCheck {
  /** Only while the game is still the one that was checked. */
  result: WhatIfStallCheck | undefined;
  check(game: WhatIfGame): Promise<void>;
  dismiss(): void;
}

export function useStallCheck(game: WhatIfGame): StallCheck {
  const [checked, setChecked] = useState<{ game: WhatIfGame; result: WhatIfStallCheck }>();

  async function check(asked: WhatIfGame): Promise<void> {
    const reply = await checkStall(asked);
    const result = 'answer' in reply ? reply.answer : { text: refusalText(reply.refused) };
    setChecked({ game: asked, result });
  }

  const isCurrent = JSON.stringify(checked?.game) === JSON.stringify(game);
  return { result: isCurrent ? checked?.result : undefined, check, dismiss: () => setChecked(undefined) };
}

export function Waits({ waits }: { waits: WhatIfWait[] }) {
  return (
    <div class="whatif-callout" data-tone="warn">
      <strong>The cluster is stuck.</strong> This is what everyone is waiting for:
      <ul>
        {waits.map(({ replica, text }) => (
          <li key={replica}>{text}</li>
        ))}
      </ul>
    </div>
  );
}
