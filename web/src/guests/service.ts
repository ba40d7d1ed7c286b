/** Serves requests to run programs, one run at a time: in the page's sandbox, and in workers of the command line. */
import { isBadInput } from '../engine/core';
import type { Progress } from '../engine/playback/player';
import type { Action, BadInput } from '../engine/protocol';
import { languageOf } from './guest';
import { Host, type Setup } from './host';
import { javascriptGuest } from './javascript';
import type { Python } from './python';
import type { Verdict } from './witness';

/** A call replies with what it has after this much real time, in ms. This never changes the run. */
const PATIENCE = 100;

export class Service {
  readonly #loadPython: () => Promise<Python>;
  #python: Promise<Python> | undefined;
  #host: Host | undefined;

  /** The core must be loaded. */
  constructor(loadPython: () => Promise<Python>) {
    this.#loadPython = loadPython;
  }

  /** Ends the last run and starts another. Without `records` it is the same run, but faster and without events. */
  async start(setup: Setup, records: boolean): Promise<{ members: string[]; clients: string[] } | BadInput> {
    await this.#host?.close();
    this.#host = undefined;
    const { program } = setup;
    const guest =
      languageOf(program) === 'python'
        ? (await (this.#python ??= this.#loadPython())).guest(program)
        : javascriptGuest(program);
    try {
      this.#host = new Host(setup, guest, records);
    } catch (thrown) {
      if (isBadInput(thrown)) return { place: thrown.place, message: thrown.message };
      throw thrown;
    }
    return { members: [...this.#host.members], clients: this.#host.witness.clients };
  }

  async run(to: number, untilEvent: boolean): Promise<Progress> {
    const host = this.#host!;
    const { events } = host.witness;
    const [from, deadline] = [host.now, performance.now() + PATIENCE];
    const hasFault = (): boolean =>
      events.findLast(({ at, type }) => at < host.now || type === 'violation')?.at === host.now;
    await host.runUntil(
      to,
      () =>
        host.now > from && ((untilEvent && events.length > 0) || hasFault() || performance.now() > deadline),
    );
    return { now: host.now, next: host.next, over: host.over, events: events.splice(0) };
  }

  act(action: Action): Promise<BadInput | null> {
    return this.#host!.act(action);
  }

  verdict(): Promise<Verdict> {
    return Promise.resolve(this.#host!.witness.verdict());
  }
}

/** The service, or something that passes calls on to it. */
export type Runner = Pick<Service, 'start' | 'run' | 'act' | 'verdict'>;
