/** Runs jobs on several workers, one job on each at a time. */

export interface Closable {
  readonly isOpen: boolean;
  close(): void;
}

/** If this many workers die in a row, another one will not help. */
const HOPELESS = 3;

/** How many results `inOrder` may hold back while it waits for an earlier one. */
const SPREAD = 64;

/** A worker that is closed is replaced before its next job. */
export class Pool<Worker extends Closable> {
  readonly workers: Worker[];
  readonly #spawn: () => Worker;
  /** Indices of `workers`. */
  readonly #free: number[];
  readonly #waiting: ((index: number) => void)[] = [];
  #isClosed = false;

  /** Starts a worker for each core of the machine, but at most `max`. */
  constructor(spawn: () => Worker, max: number, cores = navigator.hardwareConcurrency) {
    this.#spawn = spawn;
    this.workers = Array.from({ length: Math.max(Math.min(cores, max), 1) }, () => spawn());
    this.#free = [...this.workers.keys()];
  }

  /** Runs a job on the next free worker. It does not wait for the remaining items of `each`. */
  async run<T>(job: (worker: Worker) => Promise<T>): Promise<T> {
    const index = this.#free.shift() ?? (await new Promise<number>((take) => this.#waiting.push(take)));
    try {
      if (!this.workers[index]!.isOpen && !this.#isClosed) this.workers[index] = this.#spawn();
      return await job(this.workers[index]!);
    } finally {
      const next = this.#waiting.shift();
      if (next) next(index);
      else this.#free.push(index);
    }
  }

  /**
   * Runs a job for each item, and takes an item only when a worker is free. Ends when a job throws or the pool is
   * closed. If workers keep dying, the remaining jobs get a closed one, and so fail at once.
   */
  async each<Item>(items: Iterable<Item>, job: (worker: Worker, item: Item) => Promise<void>): Promise<void> {
    // When one loop leaves it early, a generator ends for all.
    const shared = (function* () {
      yield* items;
    })();
    const loop = async (): Promise<void> => {
      let dead: Worker[] = [];
      for (const item of shared) {
        if (this.#isClosed) return;
        const work = async (worker: Worker): Promise<void> => {
          await job(worker, item);
          dead = worker.isOpen ? [] : [...dead, worker];
        };
        await (dead.length < HOPELESS ? this.run(work) : job(dead.at(-1)!, item));
      }
    };
    await Promise.all(this.workers.map(loop));
  }

  /** The first of `count` attempts that has a result. It does not depend on the number or the speed of the workers. */
  async firstOf<T>(
    count: number,
    attempt: (worker: Worker, nth: number) => Promise<T | null>,
  ): Promise<{ nth: number; result: T } | null> {
    let best = null as { nth: number; result: T } | null;
    let next = 0;
    const loop = async (): Promise<void> => {
      while (next < (best?.nth ?? count)) {
        const nth = next++;
        const result = await this.run((worker) => attempt(worker, nth));
        if (result !== null && nth < (best?.nth ?? count)) best = { nth, result };
      }
    };
    await Promise.all(this.workers.map(loop));
    return best;
  }

  /** Yields the result of a job for each item, in the order of the items, and closes the pool at the end. */
  async *inOrder<Item, T>(
    items: Iterable<Item>,
    job: (worker: Worker, item: Item) => Promise<T>,
  ): AsyncGenerator<T> {
    const results: Promise<T>[] = [];
    try {
      for (const item of items) {
        const result = this.run((worker) => job(worker, item));
        // A failure is thrown when its turn comes.
        result.catch(() => undefined);
        if (results.push(result) === SPREAD) yield results.shift()!;
      }
      yield* results;
    } finally {
      this.close();
    }
  }

  /** Closes all workers, so that the calls of running jobs fail. */
  close(): void {
    this.#isClosed = true;
    for (const worker of this.workers) worker.close();
  }
}
