import type { Instance } from '../core/core';
import type { InquiryAnswer, JournalFormat } from '../protocol/find-protocol';
import { SecondRun, type Subject } from './second-run';

/** Writes the journal of the run on screen up to the current moment, part by part. */
export class Journal extends SecondRun {
  readonly number: number;
  readonly #events: number;

  constructor(number: number, instance: Instance, on: Subject, format: JournalFormat) {
    super(instance, on);
    this.number = number;
    this.#events = on.queue.processed;
    this.follow();
    this.core.keep_journal(format);
  }

  answer(more: () => boolean): InquiryAnswer & { ask: 'journal' } {
    this.runUpTo(this.#events, more);
    const done = this.queue.processed >= this.#events;
    const share = done ? 1 : this.queue.processed / this.#events;
    return { ask: 'journal', journal: this.number, text: this.core.take_journal(), share, done };
  }
}
