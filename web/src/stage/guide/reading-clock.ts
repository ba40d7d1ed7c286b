/** How long a sentence stays. All times are in ms of real time, which passes only while the run plays. */

import { textOf } from './sentence';
import type { Progress } from './step-choice';
import { TIME_TO_READ, type Step } from '../steps/step';

/** How long time holds on a decisive step. */
const HOLD = { least: 2000, perLetter: 28, most: 8000 };

/** A wait up to this long is not shown as a hold. */
const SHORT_WAIT = 400;

const PAUSE_BEFORE_SUMMARY = 700;

export class ReadingClock {
  now = 0;
  #readAt = 0;
  #settledAt = 0;
  #isHeld = false;

  get progress(): Progress {
    if (this.now < this.#readAt) return 'unread';
    return this.now < this.#settledAt ? 'read' : 'settled';
  }

  begin(step: Step): void {
    const hold = Math.min(Math.max(HOLD.least, HOLD.perLetter * textOf(step).length), HOLD.most);
    this.#readAt = this.now + (step.isDecisive ? hold : TIME_TO_READ);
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
