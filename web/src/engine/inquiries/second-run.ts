import type { Core, Instance } from '../core/core';
import type { Settings } from '../protocol/protocol';
import type { Queue } from '../run/queue';
import type { Timeline } from '../run/timeline';

/** The run on screen. */
export interface Subject {
  text: string;
  settings: Settings;
  core: Core;
  queue: Queue;
  timeline: Timeline;
}

/** Events between two clock checks. */
const BATCH = 256;

/**
 * Replays the recording of a branch in a second core, to look at each event. It goes on when the branch does; another
 * branch needs another second run.
 */
export class SecondRun {
  readonly core: Core;
  readonly queue: Queue;
  readonly #instance: Instance;
  readonly #of: Subject;
  readonly #branch: number;
  /** How many of the branch's actions it has scheduled. */
  #actions = 0;

  constructor(instance: Instance, of: Subject) {
    this.#instance = instance;
    this.#of = of;
    this.#branch = of.timeline.branch.number;
    this.core = instance.open(of.text, of.settings.seed);
    this.queue = of.queue.another(this.core, instance.memory);
    this.queue.last = of.queue.last;
  }

  /** Whether it can keep up with this run: same branch, and no new action in the part that was already replayed. */
  isOf(run: Subject): boolean {
    const { timeline } = run;
    const next = timeline.branch.actions[this.#actions];
    return (
      run.core === this.#of.core &&
      timeline.branch.number === this.#branch &&
      (next === undefined || next.at > this.queue.now)
    );
  }

  /** Schedules the actions that were added to the branch since the last call. */
  follow(): void {
    const { actions } = this.#of.timeline.branch;
    for (const { at, action, endsScript } of actions.slice(this.#actions)) {
      this.core.enqueue(action, at);
      if (endsScript) this.core.end_script(at);
    }
    this.#actions = actions.length;
  }

  /** Whether the recording goes further than this replay. */
  get isBehind(): boolean {
    return this.queue.processed < this.#of.timeline.branch.end.processed;
  }

  /** Runs events one by one while `goesOn` holds and there is `more` time, and reports each match of the core's. */
  watch(goesOn: () => boolean, more: () => boolean, onMatch: () => void): void {
    while (goesOn() && more()) {
      for (let left = BATCH; left > 0 && goesOn(); left--) {
        this.queue.runUntil(Infinity, 1);
        if (this.core.becomes_true()) onMatch();
      }
    }
  }

  /** Runs until this many events have happened, while there is `more` time. */
  runUpTo(events: number, more: () => boolean): void {
    const { queue } = this;
    while (queue.processed < events && more())
      queue.runUntil(Infinity, Math.min(BATCH, events - queue.processed));
  }

  /** Frees the core, unless its instance has failed and is already gone. */
  end(instance: Instance): void {
    if (instance === this.#instance) this.core.free();
  }
}
