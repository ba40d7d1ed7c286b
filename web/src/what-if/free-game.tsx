/** A game that starts with an empty cluster, whose size the player chooses. */
import { useRef } from 'preact/hooks';
import type { WhatIfGame, WhatIfMove } from '../engine/pkg/raft_playground';
import { Segments } from '../ui/fields';
import { Game } from './figure/game';
import { SIZES } from './sizes';

const LOSE_DATA = 'Can you get one write committed, and then a different one at the same index?';
const GET_STUCK = 'Or can you get the cluster stuck while a majority is up?';

interface Props {
  game: WhatIfGame;
  onChange(game: WhatIfGame): void;
  hasHelp: boolean;
}

export function FreeGame({ game, onChange, hasHelp }: Props) {
  // Trying another size must not cost the player their run.
  const movesBySize = useRef(new Map<number, WhatIfMove[]>()).current;
  const resize = (replicas: number): void => {
    movesBySize.set(game.replicas, game.moves);
    onChange({ ...game, replicas, moves: movesBySize.get(replicas) ?? [] });
  };
  const sizes = (
    <Segments
      label="Cluster size"
      value={String(game.replicas)}
      options={SIZES.map((size) => [String(size), `${size} replicas`])}
      set={(size) => resize(Number(size))}
    />
  );
  return (
    <Game
      game={game}
      onMoves={(moves) => onChange({ ...game, moves })}
      hasHelp={hasHelp}
      head={sizes}
      goal={hasHelp ? `${LOSE_DATA} ${GET_STUCK}` : LOSE_DATA}
    />
  );
}
