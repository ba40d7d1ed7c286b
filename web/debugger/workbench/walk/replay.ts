/** Repeats a run with a probe. It goes on from where it is if it can, and otherwise starts over. */
import type { Stamped } from '../../../src/engine/protocol/protocol';
import type { ProbedStep, Query } from '../../runtimes/probe';
import type { Runner, Setup } from '../../runtimes/service';

/** A search for the steps of a line ends once it has this many. */
export const MAX_STEPS = 1000;

export interface Found {
  steps: ProbedStep[];
  /** The search has covered the run up to here. */
  upTo: number;
}

export class Replay {
  readonly #runner: Runner;
  readonly #setup: Setup;
  /** How far the runner has come, and with which actions. Null if that is not known. */
  #reached: { now: number; done: Stamped[]; over: boolean } | null = null;
  #turn: Promise<unknown> = Promise.resolve();

  constructor(runner: Runner, setup: Setup) {
    this.#runner = runner;
    this.#setup = setup;
  }

  /** `goesOn` hears how far it has come, and may end the search. */
  find(
    query: Query,
    actions: readonly Stamped[],
    until: number,
    goesOn: (now: number) => boolean,
  ): Promise<Found> {
    const found = this.#turn.then(() => this.#find(query, actions, until, goesOn));
    this.#turn = found.catch(() => (this.#reached = null));
    return found;
  }

  async #find(
    query: Query,
    actions: readonly Stamped[],
    until: number,
    goesOn: (now: number) => boolean,
  ): Promise<Found> {
    const runner = this.#runner;
    const reached = await this.#goBefore('at' in query ? query.at : 0, actions);
    const steps: ProbedStep[] = [];
    await runner.probe(query);
    let isThere = false;
    while (!isThere && !reached.over && steps.length <= MAX_STEPS && goesOn(reached.now)) {
      const next = actions[reached.done.length];
      const { now, over } = await runner.run(Math.min(until, next?.at ?? Infinity), false);
      Object.assign(reached, { now, over });
      if (next !== undefined && next.at <= now) {
        await runner.act(next.action);
        reached.done.push(next);
      } else isThere = now >= until;
      for (const step of await runner.probe(query)) steps.push(step);
    }
    const left = steps[MAX_STEPS];
    const upTo = left ? left.at - 1 : reached.over ? until : reached.now;
    return { steps: steps.filter(({ at }) => at <= upTo), upTo };
  }

  async #goBefore(at: number, actions: readonly Stamped[]) {
    const reached = this.#reached;
    const isSamePast = (now: number, done: Stamped[]): boolean =>
      JSON.stringify(actions.filter((one) => one.at <= now)) === JSON.stringify(done);
    if (reached !== null && reached.now < at && isSamePast(reached.now, reached.done)) return reached;
    await this.#runner.startProbed(this.#setup);
    return (this.#reached = { now: -1, done: [] as Stamped[], over: false });
  }
}
