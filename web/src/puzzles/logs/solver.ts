/** Asks the core about log puzzles, in workers. Nothing on the page decides an answer by itself. */
import type { Refusable } from '../../engine/core/core';
import { CoreWorker } from '../../engine/jobs/core-client';
import type { BadInput } from '../../engine/protocol/protocol';
import { reasonOf } from '../../workers/serve';
import type { DrawnQuestion } from '../../share/puzzle-questions';
import type { Puzzle, PuzzleAnswer, PuzzleLimits, PuzzleMove, PuzzleSpec } from './types';

type Call<T> = (worker: CoreWorker) => Promise<Refusable<T>>;

const failure = (thrown: unknown): { refused: BadInput } => ({
  refused: { place: 'The solver failed', message: reasonOf(thrown) },
});

let quickWorker: CoreWorker | undefined;

/** Calls that take milliseconds share one worker, and are answered in order. */
export function quickly<T>(call: Call<T>): Promise<Refusable<T>> {
  if (!quickWorker?.isOpen) quickWorker = new CoreWorker();
  return call(quickWorker).catch(failure);
}

export const loadLimits = (): Promise<Refusable<PuzzleLimits>> =>
  quickly((worker) => worker.call('puzzleLimits', []));

export const readLogs = (text: string) => quickly((worker) => worker.call('readPuzzle', [text]));

/** How the reader understood a text: what it left out, and which notation it saw. */
export async function readNotes(text: string): Promise<string[]> {
  const notes = await quickly((worker) => worker.call('puzzleNotes', [text]));
  return 'answer' in notes ? notes.answer : [];
}

export const pose = ({ logs, question }: DrawnQuestion) =>
  quickly((worker) => worker.call('posePuzzle', [logs, question]));

export const writeLogs = (puzzle: Puzzle) => quickly((worker) => worker.call('writePuzzle', [puzzle]));

export const playMoves = (puzzle: Puzzle, moves: PuzzleMove[]) =>
  quickly((worker) => worker.call('playPuzzle', [puzzle, moves]));

export const generate = (spec: PuzzleSpec) => quickly((worker) => worker.call('generatePuzzle', [spec]));

export const grade = (spec: PuzzleSpec, answer: PuzzleAnswer) =>
  quickly((worker) => worker.call('gradePuzzle', [spec, answer]));

/** Runs one search at a time. A search cannot be interrupted, so cancelling it ends its worker. */
export class Searcher {
  #worker: CoreWorker | undefined;
  #isBusy = false;

  /** Cancels the search under way. Resolves to null if this search is cancelled in turn. */
  async search<T>(call: Call<T>): Promise<Refusable<T> | null> {
    this.cancel();
    if (!this.#worker?.isOpen) this.#worker = new CoreWorker();
    const worker = this.#worker;
    this.#isBusy = true;
    const result = await call(worker).catch(failure);
    if (worker !== this.#worker) return null;
    this.#isBusy = false;
    return result;
  }

  cancel(): void {
    if (this.#isBusy) this.close();
  }

  /** Ends the worker even if it is idle, which frees its memory. */
  close(): void {
    this.#worker?.close();
    this.#worker = undefined;
    this.#isBusy = false;
  }
}

export const refusalText = ({ place, message }: BadInput): string => `${place}: ${message}`;

export const randomSeed = (): number => crypto.getRandomValues(new Uint32Array(1))[0]!;
