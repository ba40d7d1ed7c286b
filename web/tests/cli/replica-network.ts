/** Three `Replica`s and their `RemoteClient`s in one process, on a seeded network. Needs fake timers. */
import { vi } from 'vitest';
import type * as Library from '../../src/library/index';
import { BUILT } from '../built-files';

export const library = (await import(new URL('raft-playground.mjs', BUILT).href)) as typeof Library;

export const REPLICAS = ['0000', '0001', '0002'];
const STEP_MS = 10;

type Message = Library.Message | Library.Request;

export class ReplicaNetwork {
  /** The chances that a message is lost and that it is repeated. Random delays also reorder messages. */
  loss = 0;
  repetition = 0;
  delayOf: (message: Message) => number = () => STEP_MS;
  /** Changes each request before it leaves its client. */
  rewrite = (request: Library.Request) => request;
  readonly requests: Library.Request[] = [];

  readonly #replicas = new Map<string, Library.Replica>();
  readonly #disks = new Map(REPLICAS.map((id) => [id, [] as Library.Write[]]));
  readonly #clients = new Map<string, Library.RemoteClient>();
  readonly #options: Partial<Library.ReplicaOptions>;
  #inFlight: { due: number; message: Message }[] = [];
  #state: number;

  constructor(seed = 1, options: Partial<Library.ReplicaOptions> = {}) {
    this.#state = seed;
    this.#options = options;
    for (const id of REPLICAS) this.restart(id);
  }

  /** A seeded number from 0 to 1. */
  random(): number {
    this.#state = (Math.imul(this.#state, 1_664_525) + 1_013_904_223) >>> 0;
    return this.#state / 2 ** 32;
  }

  pick<T>(items: readonly T[]): T {
    return items[Math.floor(this.random() * items.length)]!;
  }

  client(id = '00C1'): Library.RemoteClient {
    const send = (request: Library.Request) => {
      this.requests.push(request);
      this.#post(this.rewrite(request));
    };
    const client = new library.RemoteClient({ id, replicas: REPLICAS, send });
    this.#clients.set(id, client);
    return client;
  }

  leader(): string | undefined {
    return REPLICAS.find((id) => this.#replicas.get(id)?.status().role === 'leader');
  }

  crash(id: string): void {
    this.#replicas.get(id)?.free();
    this.#replicas.delete(id);
  }

  restart(id: string): void {
    const peers = REPLICAS.filter((other) => other !== id);
    const seed = Math.floor(this.random() * 1e9);
    const durable = this.#disks.get(id)!;

    // These disks are never lost.
    const options = { id, peers, seed, durable, create: durable.length === 0, ...this.#options };
    this.#replicas.set(id, new library.Replica(options, performance.now()));
  }

  /** Returns a function that restores all disks to their present state, as an operator does from a backup. */
  backUp(): () => void {
    const backup = structuredClone(this.#disks);

    return () => {
      // The replicas' messages do not outlast a restore, but the clients' may.
      this.#inFlight = this.#inFlight.filter(({ message }) => !REPLICAS.includes(message.src));
      for (const [id, writes] of backup) {
        this.crash(id);
        this.#disks.set(id, [...writes]);
        this.restart(id);
      }
    };
  }

  /** Lets time pass until the promise settles. */
  async run<T>(promise: Promise<T>): Promise<T> {
    const progress = { isSettled: false };
    void Promise.allSettled([promise]).then(() => (progress.isSettled = true));

    while (!progress.isSettled) {
      this.#step(performance.now());
      await vi.advanceTimersByTimeAsync(STEP_MS);
    }
    return promise;
  }

  #step(now: number): void {
    const arrived = this.#inFlight.filter(({ due }) => due <= now);
    this.#inFlight = this.#inFlight.filter(({ due }) => due > now);

    for (const { message } of arrived) {
      this.#clients.get(message.dst)?.receive(JSON.stringify(message));
      const replica = this.#replicas.get(message.dst);
      if (replica) this.#carryOut(message.dst, replica.receive(message, now));
    }
    for (const [id, replica] of this.#replicas) {
      if ((replica.deadline() ?? Infinity) <= now) this.#carryOut(id, replica.tick(now));
    }
  }

  #carryOut(id: string, { writes, messages, refused }: Library.Output): void {
    if (refused) throw new Error(`${id} refused a message: ${refused.place}: ${refused.message}`);

    this.#disks.get(id)!.push(...writes);
    for (const message of messages) this.#post(message);
  }

  #post(message: Message): void {
    const copies = this.random() < this.repetition ? 2 : 1;
    for (let copy = 0; copy < copies; copy++) {
      if (this.random() < this.loss) continue;
      this.#inFlight.push({ due: performance.now() + this.delayOf(message), message });
    }
  }
}
