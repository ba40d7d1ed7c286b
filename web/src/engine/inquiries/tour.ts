import type { Instance } from '../core/core';
import type { CaptionMoment, CaptionView, InquiryAnswer } from '../protocol/find-protocol';
import { SecondRun, type Subject } from './second-run';

/** How long to wait for captions after the last scripted event, in µs of virtual time, if the scenario has no end. */
const FAR = 10_000_000;

/** The most events beyond those of the run in which to search for captions. */
const MAX_EXTRA_EVENTS = 100_000;

/** Finds out when the captions of a scenario come on one branch. It runs ahead, so the page knows them in advance. */
export class Tour extends SecondRun {
  readonly #captions: readonly CaptionView[];
  readonly #actions: readonly number[];
  readonly #come: CaptionMoment[] = [];
  /** The time, and the number of events, at which the search for captions ends. */
  readonly #until: number;
  readonly #max: number;

  constructor(instance: Instance, run: Subject) {
    super(instance, run);
    const { captions, actions } = this.core.begin_tour();
    this.#captions = captions;
    this.#actions = actions;
    const { end } = run.timeline.branch;
    const scripted = Math.max(end.now, ...actions, ...captions.map(({ at = 0 }) => at));
    this.#until = (run.settings.end_ms ?? Infinity) * 1000;
    if (this.#until === Infinity) this.#until = scripted + FAR;
    this.#max = end.processed + MAX_EXTRA_EVENTS;
    // Captions may come at the start, before the first event.
    this.core.becomes_true();
    this.#note();
  }

  /** Searches on while there is time. */
  answer(more: () => boolean): InquiryAnswer & { ask: 'tour' } {
    this.follow();
    this.watch(
      () => !this.#isDone(),
      more,
      () => this.#note(),
    );
    if (this.#isDone()) this.#takeTimed();
    const captions = this.#captions.map(({ text }, nth) => this.#come[nth] ?? { text, at: null });
    return { ask: 'tour', captions, actions: [...this.#actions], done: this.#isDone() };
  }

  #isDone(): boolean {
    const { queue } = this;
    const all = this.#come.length === this.#captions.length;
    return all || queue.nextTime() > this.#until || queue.processed >= this.#max;
  }

  /** Adds the next captions that have a time: they come even if no event is left to bring them. */
  #takeTimed(): void {
    for (const { text, at } of this.#captions.slice(this.#come.length)) {
      if (at === undefined || at > this.#until) break;
      this.#come.push({ text, at });
    }
  }

  #note(): void {
    const { queue } = this;
    const many = this.core.captions_reached();
    while (this.#come.length < many) {
      const { text, at } = this.#captions[this.#come.length]!;
      const before = this.#come.at(-1)?.at ?? 0;
      this.#come.push(
        at !== undefined && at >= before ? { text, at } : { text, at: queue.now, processed: queue.processed },
      );
    }
  }
}
