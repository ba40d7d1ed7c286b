/** What the place of log puzzles should show next. Links and lessons ask for it before the place has loaded. */
import { signal } from '@preact/signals';
import type { Puzzle, PuzzleRun } from '../../engine/pkg/raft_playground';
import { importOrNotify } from '../browser/parts';
import { readOnly } from '../read-only';

export type PuzzleRequest =
  | { show: 'drawing' }
  | { show: 'stage' }
  | { show: 'exam' }
  | { show: 'repair' }
  | { show: 'practice'; question?: 'possible' | 'winners' | 'safe' | undefined }
  | { show: 'link'; fragment: string };

const state = {
  /** Null once the place has taken the request. */
  puzzleRequest: signal<PuzzleRequest | null>(null),
  /** The fragment that opens the place as it is now. */
  puzzleAddress: signal('#puzzles'),
};

export const { puzzleRequest, puzzleAddress } = readOnly(state);

export function requestPuzzles(request: PuzzleRequest): void {
  state.puzzleRequest.value = request;
}

export function markRequestTaken(): void {
  state.puzzleRequest.value = null;
}

export function showPuzzleAddress(fragment: string): void {
  state.puzzleAddress.value = fragment;
}

export interface DrawnLogs {
  puzzle: Puzzle;
  /** Null if no run is known that has these logs. */
  run: PuzzleRun | null;
  /** Whether students have to reach the logs. Otherwise they start with them. */
  isGoal: boolean;
}

let loadTaskEditor: () => Promise<{ askAboutLogs(logs: DrawnLogs): Promise<void> }>;

/** The teacher's editor is a layer above the puzzles, so `main.tsx` says how to load it. */
export const setTaskEditorLoader = (loader: typeof loadTaskEditor): void => void (loadTaskEditor = loader);

/** Opens the teacher's editor with a new task about these logs. */
export const askStudentsAbout = async (logs: DrawnLogs): Promise<void> =>
  (await importOrNotify(loadTaskEditor))?.askAboutLogs(logs);
