/** A game of "Repair these logs". The page keeps the moves, and the core judges them. */
import { signal } from '@preact/signals';
import { onAnotherStudent } from '../../state/learner/student';
import { notify, notifyError } from '../../state/browser/notices';
import { readOnly } from '../../state/read-only';
import { highestTerm } from '../../share/puzzle-words';
import { playMoves, Searcher } from '../logs/solver';
import type { Puzzle, PuzzleGame, PuzzleLimits, PuzzleMove } from '../logs/types';

export type Role = 'leader' | 'follower';

export interface Turn {
  /** All moves so far, including the computer's. */
  moves: PuzzleMove[];
  /** Right after the user's move. */
  judged: PuzzleGame;
  /** The same, or after the computer has sent its next AppendEntries. */
  state: PuzzleGame;
}

export interface Game {
  role: Role;
  start: Puzzle;
  /** The first turn is the start. */
  turns: Turn[];
}

const state = {
  game: signal<Game | null>(null),
};

export const { game } = readOnly(state);

export function endGame(): void {
  state.game.value = null;
}

onAnotherStudent(endGame);

export async function startGame(start: Puzzle, role: Role): Promise<void> {
  const turn = await turnAfter(start, role, []);
  if (turn) state.game.value = { role, start, turns: [turn] };
}

export async function makeMove(move: PuzzleMove): Promise<void> {
  const now = game.peek();
  if (now === null) return;
  const turn = await turnAfter(now.start, now.role, [...now.turns.at(-1)!.moves, move]);
  if (turn && game.peek() === now) state.game.value = { ...now, turns: [...now.turns, turn] };
}

export function takeBackMove(): void {
  const now = game.peek();
  if (now && now.turns.length > 1) state.game.value = { ...now, turns: now.turns.slice(0, -1) };
}

async function turnAfter(start: Puzzle, role: Role, moves: PuzzleMove[]): Promise<Turn | null> {
  const judged = await stateAfter(start, moves);
  if (judged === null) return null;
  if (role === 'leader' || judged.pending || judged.done) return { moves, judged, state: judged };
  const more: PuzzleMove[] = [...moves, { do: 'next', to: null }];
  const answered = await stateAfter(start, more);
  return answered && { moves: more, judged, state: answered };
}

async function stateAfter(start: Puzzle, moves: PuzzleMove[]): Promise<PuzzleGame | null> {
  const played = await playMoves(start, moves);
  if ('answer' in played) return played.answer;
  notifyError(played.refused);
  return null;
}

export const leaderSearcher = new Searcher();

/** Makes a replica the leader of the first new term that it can have won. Some logs use up a term that no entry shows. */
export async function withNewLeader(
  puzzle: Puzzle,
  replica: number,
  limits: PuzzleLimits,
): Promise<Puzzle | null> {
  // The solver tries fewer undrawn terms than there are replicas.
  const last = Math.min(highestTerm(puzzle) + puzzle.replicas.length, limits.highest_term);
  for (let term = highestTerm(puzzle) + 1; term <= last; term++) {
    const led = { ...puzzle, leader: { replica, term } };
    const found = await leaderSearcher.search((worker) => worker.call('solvePuzzle', [led]));
    if (found === null) return null;
    if ('refused' in found) {
      notifyError(found.refused);
      return null;
    }
    if (found.answer.occurrence.possible !== false) return led;
  }
  const { name } = puzzle.replicas[replica]!;
  notify(`${name} cannot lead a new term up to term ${last}.`, 'bad');
  return null;
}
