/** What the place of log puzzles should show next. Links and lessons ask for it before the place has loaded. */
import { signal } from '@preact/signals';

export type PuzzleRequest =
  | { show: 'drawing' }
  | { show: 'stage' }
  | { show: 'exam' }
  | { show: 'practice'; question?: 'possible' | 'winners' | 'safe' | undefined }
  | { show: 'link'; fragment: string };

/** The place resets it once it has followed the request. */
export const puzzleRequest = signal<PuzzleRequest | null>(null);

/** The fragment that opens the place as it is now. */
export const puzzleAddress = signal('#puzzles');
