import type { Instance } from '../core/core';
import type { ActionEffect } from '../protocol/find-protocol';
import type { Stamped } from '../protocol/protocol';
import { SecondRun, type Subject } from './second-run';

/** Events between two clock checks. */
const BATCH = 256;

/** Runs all actions of a branch, also those that are still ahead, to see what each one does. */
export class ActionEffects extends SecondRun {
  readonly text: string;
  readonly #actions: readonly Stamped[];
  readonly #effects: ActionEffect[] = [];

  constructor(instance: Instance, of: Subject) {
    super(instance, of);
    this.text = of.text;
    this.#actions = of.timeline.branch.actions;
    this.follow();
  }

  answer(more: () => boolean) {
    const effects = this.#effects;
    while (effects.length < this.#actions.length && more()) {
      const next = this.#actions[effects.length]!;
      if (this.queue.runUntil(next.at - 1, BATCH)) effects.push(this.#run(next));
    }
    return { ask: 'effects', done: effects.length === this.#actions.length, effects } as const;
  }

  #run({ action }: Stamped): ActionEffect {
    const { core, queue } = this;

    // The scenario's own actions at that time come first.
    for (;;) {
      const message = 'message' in action ? this.#describe(action.message) : '';
      const { events } = queue;
      if (!queue.step()) return null;
      if (core.added_done() <= this.#effects.length) continue;

      if (core.has_refusal(events)) return null;

      // These two may leave no event: a request can wait for its session.
      if ('message' in action || action.do === 'request') return message;
      return queue.events > events ? '' : null;
    }
  }

  /** Messages are numbered as they are sent, so in another run a number may belong to another message. */
  #describe(id: number): ActionEffect {
    const slot = this.queue.slotOf(id);
    if (slot === -1) return null;

    const { name, from, to } = this.core.message(slot);
    return `${name} from ${from} to ${to}`;
  }
}
