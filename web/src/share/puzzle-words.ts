/** What a puzzle says besides its logs, for its picture and for a student's feedback. */
import { listed } from '../engine/words/words';
import type { Puzzle } from '../engine/pkg/raft_playground';

export const highestTerm = ({ replicas, leader }: Puzzle): number =>
  Math.max(leader?.term ?? 0, ...replicas.flatMap(({ log }) => log ?? []));

/** "S1, S2 and S4", as the core writes it. */
export const namesOf = ({ replicas }: Puzzle, which: readonly number[]): string =>
  listed(which.map((replica) => replicas[replica]!.name));

export const lastTermOf = (puzzle: Puzzle): string => `No term after ${highestTerm(puzzle)} exists.`;

/** Says what the crown and the crossed-out names mean. */
export function captionOf(puzzle: Puzzle): string {
  const { leader, replicas } = puzzle;
  const down = [...replicas.keys()].filter((replica) => replicas[replica]!.down);
  const sentences = [];
  if (leader) sentences.push(`${replicas[leader.replica]!.name} is the leader of term ${leader.term}.`);
  if (down.length > 0) sentences.push(`${namesOf(puzzle, down)} ${down.length === 1 ? 'is' : 'are'} down.`);
  if (puzzle.no_later_term) sentences.push(lastTermOf(puzzle));
  return sentences.join(' ');
}
