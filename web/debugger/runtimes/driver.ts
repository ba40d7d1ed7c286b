/** Steps the processes of a program as the core asks for it. `crate/programs/src` decides everything else. */
import type { Launch, ProcessCall, ProgramNames } from '../core/pkg/raft_debugger.js';
import type { Guest, Process, GuestStep } from './guest';
import type { StepCall } from './replay/trace';

type OnStep = (call: StepCall, step: GuestStep) => void;

export class Driver {
  readonly #guest: Guest;
  readonly #names: ProgramNames;
  readonly #options: Launch;
  readonly #onStep: OnStep | undefined;
  readonly #processes = new Map<number, Process>();

  constructor(guest: Guest, names: ProgramNames, options: Launch, onStep?: OnStep) {
    this.#onStep = onStep;
    [this.#guest, this.#names, this.#options] = [guest, names, options];
  }

  async drive(next: () => ProcessCall | undefined, took: (step: GuestStep) => void): Promise<void> {
    for (let call = next(); call !== undefined; call = next()) {
      if (call.do === 'kill') await this.#kill(call.process, call.slowDisk);
      else {
        const { process, now, datagram, seed } = call;
        if (seed !== null) {
          // Clients come after the replicas, and know all of them.
          const { members, clients } = this.#names;
          const [id, peers] = [[...members, ...clients][process]!, members.toSpliced(process, 1)];
          this.#processes.set(process, this.#guest.start({ ...this.#options, id, peers, seed, now }));
        }
        const step = this.#processes.get(process)!.step(now, datagram);
        const taken = step instanceof Promise ? await step : step;
        this.#onStep?.(call, taken);
        took(taken);
      }
    }
  }

  /** A guest can only be replaced once all its processes are killed. */
  async close(): Promise<void> {
    for (const process of [...this.#processes.keys()]) await this.#kill(process, false);
  }

  async #kill(process: number, slowDisk: boolean): Promise<void> {
    await this.#processes.get(process)?.kill(slowDisk);
    this.#processes.delete(process);
  }
}
