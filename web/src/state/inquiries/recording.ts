/** Keeps data about the whole recording up to date while it is on screen. */
import { signal } from '@preact/signals';
import type { Frame, Past } from '../../engine/protocol/protocol';
import { poll } from '../run/poll';
import { ask, changes, frame, playback } from '../run/run';
import { readOnly } from '../read-only';

interface SyncOptions {
  /** While the run plays, fetches at most this often, in ms. */
  pace: number;
  /** Which recording the data belongs to, as counted by `changes`, and up to which time. */
  known(): { run: number; upTo: number };
  /** The time up to which the data is wanted when this frame is on screen. */
  wanted(frame: Frame): number;
  /** Fetches the data for this recording. Returns false if that is impossible now. */
  fetch(run: number): Promise<boolean>;
}

/** Fetches the data when the run has gone beyond it, or has become another one. Returns a function that stops it. */
export function syncWithRun({ pace, known, wanted, fetch }: SyncOptions): () => void {
  return poll({
    pace,
    query: () => {
      const [now, run] = [frame.value, changes.value];
      const { run: of, upTo } = known();
      return now === null || (run === of && wanted(now) <= upTo) ? null : run;
    },
    // Data for another recording is wanted at once.
    urgent: (run) => run !== known().run,
    ask: fetch,
  });
}

const state = {
  /** What clients did in the run, and its faults. It covers the whole recording, also beyond the moment on screen. */
  past: signal<Past | null>(null),
};

export const { past } = readOnly(state);

// Checking a playback can take seconds; meanwhile the previous run's verdict must not show.
playback.subscribe(() => (state.past.value = null));

/** The recording that `past` belongs to. */
let of = -1;

export function syncPast(): () => void {
  return syncWithRun({
    pace: 700,
    known: () => ({ run: of, upTo: past.peek()?.at ?? -1 }),
    wanted: ({ now }) => now,
    fetch: async (run) => {
      const answer = await ask({ type: 'past' });
      if (answer?.type !== 'past') return run !== changes.peek();
      of = run;
      state.past.value = answer.past;
      return true;
    },
  });
}
