/** A game from a prepared position. */
import { useState } from 'preact/hooks';
import type { WhatIfChallenge } from '../../engine/pkg/raft_playground';
import { Game } from './game';
import type { Endings } from './player';

export interface ChallengeText extends Endings {
  title: string;
  goal: string;
}

export function Challenge({ challenge, text }: { challenge: WhatIfChallenge; text: ChallengeText }) {
  const { change, replicas, setup } = challenge;
  const [moves, setMoves] = useState(setup);
  return (
    <Game
      game={{ change, replicas, moves }}
      onMoves={setMoves}
      setup={setup.length}
      challenge={challenge.id}
      hasHelp
      head={<strong>{text.title}</strong>}
      goal={text.goal}
      endings={text}
    />
  );
}
