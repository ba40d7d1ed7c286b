/** How long a client waits for an answer before it sends the request again. */

const MIN_PAUSE_MS = 300;
const MAX_PAUSE_MS = 2000;
const PAUSE_GROWTH = 1.5;

/** The first pause is this many times as long as answers usually take, so that a slow leader gets no extra work. */
const PAUSE_IN_LATENCIES = 3;

/** How much the latest answer counts in the average latency. TCP uses the same weight. */
const LATENCY_WEIGHT = 1 / 8;

export const nextPause = (pauseMs: number): number => Math.min(PAUSE_GROWTH * pauseMs, MAX_PAUSE_MS);

export class Latency {
  #averageMs = 0;
  /** A pause that would have been long enough for the latest answer. The average alone adapts too slowly. */
  #enoughMs = 0;
  #wasLastRepeated = false;

  firstPause(): number {
    const usual = Math.min(PAUSE_IN_LATENCIES * this.#averageMs, MAX_PAUSE_MS);
    return Math.max(MIN_PAUSE_MS, usual, this.#enoughMs);
  }

  /** Notes an answer that came `ms` after the first attempt at that replica. */
  note(ms: number, { wasRepeated, firstPauseMs }: { wasRepeated: boolean; firstPauseMs: number }): void {
    // A single repeated request was more likely lost than slow.
    const wasProbablyLost = wasRepeated && !this.#wasLastRepeated;
    this.#wasLastRepeated = wasRepeated;

    // The delay may have been an outage, so one answer can at most double the pause.
    if (!wasProbablyLost) this.#enoughMs = Math.min(PAUSE_GROWTH * ms, 2 * firstPauseMs);

    // Karn's rule: nobody knows which copy of a repeated request was answered.
    if (!wasRepeated) this.#averageMs += LATENCY_WEIGHT * (ms - this.#averageMs);
  }
}
