/** Starts a game on the drawn logs. If they have no leader, the user picks one of the possible winners. */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { Select } from '../../ui/select';
import type { Solved } from './board';
import { leaderSearcher, startGame, withNewLeader, type Role } from '../repair/game';
import type { PuzzleLimits } from '../logs/types';

export function GameSetup({ puzzle, answers, limits }: Solved & { limits: PuzzleLimits }) {
  const picked = useSignal(-1);
  useEffect(() => () => leaderSearcher.cancel(), [puzzle]);
  const { leader, replicas } = puzzle;
  const { winners, occurrence } = answers;
  if (occurrence.possible === false) return <p>These logs cannot occur. Change them to play.</p>;
  const hasLeader = leader !== null && !replicas[leader.replica]!.down;
  const winner = winners.includes(picked.value) ? picked.value : winners[0];
  if (!hasLeader && winner === undefined)
    return <p>A game needs a leader, and no replica is certain to win an election on these logs.</p>;
  const start = async (role: Role): Promise<void> => {
    const led = hasLeader ? puzzle : await withNewLeader(puzzle, winner!, limits);
    if (led) await startGame(led, role);
  };
  return (
    <>
      <p>
        As the leader, you choose each AppendEntries and decide when to commit. As the follower, you accept or
        reject each one. Every move that the paper allows is accepted.
      </p>
      {!hasLeader && (
        <Select
          label="Who wins the next election?"
          value={String(winner)}
          options={winners.map((replica) => [String(replica), replicas[replica]!.name])}
          set={(replica) => (picked.value = Number(replica))}
        />
      )}
      <div class="puzzle-row">
        <button class="primary" onClick={() => void start('leader')}>
          Play the leader
        </button>
        <button onClick={() => void start('follower')}>Play the follower</button>
      </div>
    </>
  );
}
