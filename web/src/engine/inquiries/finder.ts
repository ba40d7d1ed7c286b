import type { Instance } from '../core/core';
import type { Found, Inquiry, InquiryAnswer } from '../protocol/find-protocol';
import { SecondRun, type Subject } from './second-run';

/** More matches than anyone can use. */
const MAX_MATCHES = 10_000;

/** Searches one branch of a run for a predicate. It keeps its matches: when the run goes on, so does the search. */
export class Search extends SecondRun {
  readonly predicate: string;
  readonly #number: number;
  readonly #found: Found[] = [];

  constructor(number: number, instance: Instance, on: Subject, predicate: string) {
    super(instance, on);
    this.#number = number;
    this.predicate = predicate;
    try {
      if (this.core.begin_search(predicate)) this.#note();
    } catch (refused) {
      this.end(instance);
      throw refused;
    }
  }

  answer({ search, known, beyond = 0 }: Inquiry & { ask: 'find' }, more: () => boolean): InquiryAnswer {
    const all = this.#found;
    const first = search === this.#number ? known : 0;
    const isBehind = (): boolean => this.isBehind && all.length < MAX_MATCHES;
    this.follow();
    this.watch(isBehind, more, () => this.#note());
    // Beyond the end of the branch, only the next match counts.
    const { length } = all;
    const looksOn = (): boolean => all.length === length && this.queue.nextTime() <= beyond;
    if (length <= first && !isBehind()) this.watch(looksOn, more, () => this.#note());
    const [found, full] = [all.slice(first), all.length >= MAX_MATCHES];
    const done = full || (!isBehind() && (found.length > 0 || this.queue.nextTime() > beyond));
    return { ask: 'find', search: this.#number, found, upTo: this.queue.now, done, full };
  }

  #note(): void {
    const { now, processed } = this.queue;
    this.#found.push({ at: now, processed, description: this.core.describe_match() });
  }
}
