/** The visible stretch of the space–time diagram, kept up to date while someone looks at it. */
import { signal, type ReadonlySignal } from '@preact/signals';
import type { Stretch, StretchInquiry } from '../../engine/protocol/diagram-protocol';
import type { Player } from '../../engine/playback/player';
import { readOnly } from '../read-only';
import { inquire } from './inquire';
import { poll } from '../run/poll';
import { changes, frame } from '../run/run';

/** What is visible, and at what resolution. */
export type Wanted = Omit<StretchInquiry, 'ask'>;

interface Opening {
  player: Player;
  from: number;
  to: number;
}

const state = {
  /** The newest stretch that has arrived. Another one may be visible by now. */
  stretch: signal<Stretch | null>(null),
  /** The times at which the diagram opens for one playback, in µs: those of the messages behind a bug. */
  opening: signal<Opening | null>(null),
};

export const { stretch, opening } = readOnly(state);

export function openDiagramAt(times: Opening): void {
  state.opening.value = times;
}

/** While the run plays, a stretch is fetched at most this often, in ms. */
const PACE = 90;

/** Fetches the wanted stretch, one request at a time, skipping to the newest. Returns a function that stops it. */
export function syncStretch(wanted: ReadonlySignal<Wanted | null>): () => void {
  let of = '';
  return poll({
    pace: PACE,
    query: () => {
      const [query, now, run] = [wanted.value, frame.value, changes.value];
      if (query === null || now === null) return null;
      // For a stretch in the past, it does not matter how far the run has come.
      const reach = Math.min(now.end, query.to);
      const what = `${run} ${reach} ${query.from} ${query.to} ${query.maxArrows} ${query.parts}`;
      return what === of ? null : { query, what, run };
    },
    ask: async ({ query, what, run }, ended) => {
      const answer = await inquire({ ask: 'stretch', ...query });
      if (answer?.ask !== 'stretch' || ended()) return false;
      // Ask again until the whole run has been read.
      of = answer.done ? what : '';
      if (run === changes.peek()) state.stretch.value = answer;
      return true;
    },
  });
}
