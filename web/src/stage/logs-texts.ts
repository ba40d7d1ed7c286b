/** The texts of the visible log entries. Frames carry only terms, so the texts are fetched once and cached. */
import type { Frame } from '../engine/protocol';
import { entry } from '../state/moment';
import { frame, playback, playing, runsSeen, settings, speed } from '../state/run';
import { commandText } from './draw/frame-logs';
import { replicaName } from './geometry';

/** The least room for a command in a cell, in characters: "x=1". */
const MIN_LETTERS = 3;

export class EntryTexts {
  /** The longest text of this run so far. It never shrinks, so that cells seldom change their width. */
  letters = MIN_LETTERS;
  /** Incremented on each change, so that the canvas redraws. */
  version = 0;
  #texts = new Map<string, string>();
  #run = -1;
  #branch = -1;
  #busy = false;
  #first = 1;
  /**
   * Whether term and index identify an entry across logs (Log Matching, §5.3): true for our Raft with all rules on.
   */
  #logsMatch = true;

  readonly of = (row: number, term: number, index: number): string | undefined =>
    this.#texts.get(this.#key(row, term, index));

  #key(row: number, term: number, index: number): string {
    return `${this.#logsMatch ? 0 : row} ${term} ${index}`;
  }

  /** Fetches the missing texts of a frame and forgets those out of sight. Resolves to whether it asked for any. */
  async fetch({ logs, branch }: Frame): Promise<boolean> {
    const run = runsSeen.peek();
    if (run !== this.#run) this.letters = MIN_LETTERS;
    if (run !== this.#run || branch !== this.#branch) this.#texts = new Map();
    [this.#run, this.#branch] = [run, branch];
    if (!logs || this.#busy) return false;
    // Skip entries that scroll past faster than anyone can read them.
    const isRushing = playing.peek() && speed.peek() > 1 && logs.first - this.#first > logs.count / 2;
    this.#first = logs.first;
    if (isRushing) return false;
    // A lost disk can break Log Matching although every rule is on.
    this.#logsMatch =
      !playback.peek() &&
      frame.peek()?.violation === null &&
      (settings.peek()?.rules.every(({ on }) => on) ?? true);
    const texts = new Map<string, string>();
    const asked: Promise<void>[] = [];
    logs.terms.forEach((term, at) => {
      const [row, index] = [Math.floor(at / logs.count), logs.first + (at % logs.count)];
      const key = this.#key(row, term, index);
      if (term === 0 || texts.has(key)) return;
      const known = this.#texts.get(key);
      texts.set(key, known ?? '');
      if (known) return;
      asked.push(
        entry(replicaName(row), index).then((found) => {
          // The run may have moved on.
          if (found?.term === term)
            texts.set(key, commandText(found.short ?? found.text, found.text.startsWith('configuration ')));
        }),
      );
    });
    this.#texts = texts;
    if (asked.length === 0) return false;
    this.#busy = true;
    await Promise.all(asked);
    this.#busy = false;
    for (const text of this.#texts.values()) this.letters = Math.max(this.letters, text.length);
    this.version++;
    return true;
  }
}

/** The texts of the logs on the page. */
export const entryTexts = new EntryTexts();
