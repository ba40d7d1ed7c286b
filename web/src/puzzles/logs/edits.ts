/** Changes to drawn logs. Each returns a new puzzle, or the same one if nothing changes. */
import { replicaName } from '../../engine/protocol/packed';
import type { Puzzle, PuzzleMark, PuzzleReplica } from './types';

export const logOf = ({ replicas }: Puzzle, replica: number): number[] => replicas[replica]?.log ?? [];

export const longestLog = ({ replicas }: Puzzle): number =>
  Math.max(0, ...replicas.map(({ log }) => log?.length ?? 0));

export function withReplica(puzzle: Puzzle, replica: number, change: Partial<PuzzleReplica>): Puzzle {
  return { ...puzzle, replicas: puzzle.replicas.with(replica, { ...puzzle.replicas[replica]!, ...change }) };
}

/** A log has no gaps, so the places before `index` are filled with the same term. */
export function withTerm(puzzle: Puzzle, { replica, index }: PuzzleMark, term: number): Puzzle {
  const log = [...logOf(puzzle, replica)];
  if (log[index - 1] === term) return puzzle;
  while (log.length < index) log.push(term);
  log[index - 1] = term;
  return withReplica(puzzle, replica, { log });
}

/** Later entries move up by one. */
export function withoutEntry(puzzle: Puzzle, { replica, index }: PuzzleMark): Puzzle {
  const log = logOf(puzzle, replica);
  if (index < 1 || index > log.length) return puzzle;
  return withReplica(puzzle, replica, { log: log.toSpliced(index - 1, 1) });
}

export function withNewReplica(puzzle: Puzzle): Puzzle {
  let number = puzzle.replicas.length + 1;
  const names = new Set(puzzle.replicas.map(({ name }) => name.toUpperCase()));
  while (names.has(`S${number}`)) number += 1;
  return { ...puzzle, replicas: [...puzzle.replicas, { name: `S${number}`, log: [], down: false }] };
}

export function withoutReplica(puzzle: Puzzle, replica: number): Puzzle {
  const { replicas, leader } = puzzle;
  const rest = replicas.toSpliced(replica, 1);
  if (leader === null || leader.replica === replica) return { ...puzzle, replicas: rest, leader: null };
  const position = leader.replica > replica ? leader.replica - 1 : leader.replica;
  return { ...puzzle, replicas: rest, leader: { replica: position, term: leader.term } };
}

export function emptied({ replicas }: Puzzle): Puzzle {
  return {
    replicas: replicas.map((_, at) => ({ name: replicaName(at), log: [], down: false })),
    leader: null,
  };
}
