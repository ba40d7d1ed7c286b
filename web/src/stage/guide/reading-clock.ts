/** How long a sentence stays. All times are in ms of real time, which passes only while the run plays. */

import { textOf } from '../steps/sentence';
import type { Progress } from './step-choice';
import type { NarrationStep } from '../steps/step';

/** 240 words a minute. Most readers have English as a second language. */
const PER_WORD = 250;

/** A sentence may appear late in a tick, which this clock counts in full. */
const MARGIN = 50;

/** However short a sentence is, it stays this long. Time holds on a decisive step. */
const LEAST = { sentence: 1500, hold: 2000 };

/** A wait up to this long is not shown as a hold. */
const SHORT_WAIT = 400;

const PAUSE_BEFORE_SUMMARY = 700;

export class ReadingClock {
  now = 0;
  /** The time to read the current sentence. It goes no sooner, unless the reader acts. */
  readingTime = 0;
  #beganAt = 0;
  #readAt = 0;
  #settledAt = 0;
  #isHeld = false;

  get progress(): Progress {
    if (this.now < this.#readAt) return 'unread';
    return this.now < this.#settledAt ? 'read' : 'settled';
  }

  /** Whether the sentence has stood for as long as a short one would. */
  get hasStood(): boolean {
    return this.now >= this.#beganAt + LEAST.sentence;
  }

  begin(step: NarrationStep): void {
    const words = textOf(step).split(' ').length;
    this.readingTime = Math.max(PER_WORD * words + MARGIN, step.isDecisive ? LEAST.hold : LEAST.sentence);
    this.#beganAt = this.now;
    this.#readAt = this.now + this.readingTime;
  }

  delaySummary(): void {
    this.#settledAt = this.now + PAUSE_BEFORE_SUMMARY;
  }

  release(): void {
    this.#readAt = this.#settledAt = this.now;
  }

  /** Takes in the speed of virtual time, and says whether to show a hold. */
  holdsAt(speed: number): boolean {
    this.#isHeld = speed === 0 && (this.#isHeld || this.#readAt - this.now > SHORT_WAIT);
    return this.#isHeld;
  }
}
