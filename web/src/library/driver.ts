import type { Core } from '../engine/core';
import { isOutOfMemory, tooLongText } from '../engine/out-of-memory';
import type { Action, Stamped } from '../engine/protocol';
import { Queue } from '../engine/queue';
import { RUN_LIMITS } from '../share/shared-run';
import { core } from './core';
import { Refused, refusing } from './refused';
import { whenAllWait } from './turns';

/** A run keeps its whole trace. This many events take about 1 GB, of the 4 GB that all clusters share. */
const MAX_EVENTS = 10_000_000;

/** A long wait takes several turns, so that a page stays responsive. */
const EVENTS_PER_TURN = 10_000;

/** What ends a wait before its time is up. */
interface Goal {
  /** The number of a request whose answer is awaited. */
  request?: number;
  /** A condition, which is checked after each event. */
  isReached?: () => boolean;
}

interface Waiter extends Goal {
  /** In µs. */
  deadline: number;
  resolve: () => void;
  reject: (error: Error) => void;
}

/** The run behind a `Cluster`. It advances virtual time until the first of the program's waits is over. */
export class Driver {
  readonly actions: Stamped[] = [];
  readonly #run: Core;
  readonly #queue: Queue;
  readonly #clients: number;

  /** All waiters, by deadline. The two collections below index them, because thousands may wait at once. */
  readonly #waiters: Waiter[] = [];
  readonly #byRequest = new Map<number, Waiter>();
  readonly #withCondition = new Set<Waiter>();
  #hasTurn = false;

  /** Why the core has failed. The run cannot even be read after that. */
  #failure: Error | undefined;

  constructor(scenario: string) {
    // The bindings free the run's memory when it is garbage collected.
    this.#run = refusing(() => core.open(scenario, undefined));
    this.#queue = new Queue(this.#run, core.memory);

    const { clients, end_ms: endMs } = this.#run.settings();
    this.#clients = clients;
    this.#queue.last = Math.min(Math.round((endMs ?? Infinity) * 1000), RUN_LIMITS.now);
  }

  /** In µs. */
  get now(): number {
    return this.#queue.now;
  }

  get hasEnded(): boolean {
    return this.#endError() !== undefined;
  }

  /** Calls the core, and turns its failure into a clear error. */
  read<T>(call: (run: Core) => T): T {
    if (this.#failure) throw this.#failure;

    try {
      return call(this.#run);
    } catch (thrown) {
      if (!(thrown instanceof WebAssembly.RuntimeError)) throw thrown;

      const isFull = isOutOfMemory(thrown, core.memory);
      const message = isFull ? tooLongText(this.now) : `the simulation failed: ${thrown.message}`;
      this.#failure = new Error(message, { cause: thrown });
      throw this.#failure;
    }
  }

  /** Runs an action now, as the page does. If it is a request, returns its number. */
  act(action: Action): number {
    const ended = this.#endError();
    if (ended) throw ended;

    const queue = this.#queue;
    if ('message' in action && queue.slotOf(action.message) === -1) {
      throw new Refused({ place: 'action.message', message: 'it is not in flight' });
    }

    return this.read((run) => {
      const at = queue.stamp();
      refusing(() => run.enqueue(action, at));
      this.actions.push({ at, action });

      // The scenario's own requests may be due too. Ours is the last action.
      let number = 0;
      while (queue.nextTime() <= at) {
        const { acted } = queue;
        const { requests } = run.counters();
        this.#step();
        if (queue.acted > acted) number = requests;
      }
      return number;
    });
  }

  /** Resolves when the goal is reached or the time is up. Rejects if the run ends first. */
  wait(ms: number, goal: Goal = {}): Promise<void> {
    // Some time must pass, or a loop of waits for 0 ms would starve all other waiters.
    const deadline = this.now + Math.max(Math.round(ms * 1000), 1);

    return new Promise((resolve, reject) => {
      const waiter = { ...goal, deadline, resolve, reject };
      const before = this.#waiters.findLastIndex((other) => other.deadline <= deadline);
      this.#waiters.splice(before + 1, 0, waiter);

      if (goal.request !== undefined) this.#byRequest.set(goal.request, waiter);
      if (goal.isReached) this.#withCondition.add(waiter);
      this.#requestTurn();
    });
  }

  #requestTurn(): void {
    if (this.#hasTurn || this.#waiters.length === 0) return;
    this.#hasTurn = true;

    whenAllWait(() => {
      this.#hasTurn = false;
      try {
        this.read(() => this.#advance());
      } catch (thrown) {
        for (const waiter of this.#waiters.splice(0)) waiter.reject(thrown as Error);
        this.#byRequest.clear();
        this.#withCondition.clear();
      }
      this.#requestTurn();
    });
  }

  /** Runs until a wait is over. Its caller continues before any more time passes. */
  #advance(): void {
    const queue = this.#queue;
    const waiters = this.#waiters;
    const waiting = waiters.length;
    if (waiting === 0) return;

    if (!this.hasEnded) this.#wakeSatisfied();
    for (let left = EVENTS_PER_TURN; left > 0 && waiters.length === waiting; left--) {
      const ended = this.#endError();
      if (ended) {
        // A sleep may last exactly until the end.
        if (!queue.violated) this.#wakeOverdue();
        throw ended;
      }

      const { deadline } = waiters[0]!;
      if (queue.nextTime() <= deadline) {
        this.#step();
      } else {
        queue.runUntil(deadline);
        this.#wakeOverdue();
      }
    }
  }

  #step(): void {
    this.#queue.step();
    this.#wakeSatisfied();
  }

  #wakeOverdue(): void {
    const waiters = this.#waiters;
    while (waiters[0] && waiters[0].deadline <= this.now) this.#wake(waiters[0]);
  }

  #wakeSatisfied(): void {
    // No result can be trusted any more.
    if (this.#queue.violated) return;

    // An event answers at most one request, so it is enough to look at each client's last answer.
    for (let client = 0; client < this.#clients; client++) {
      const waiter = this.#byRequest.get(this.#run.last_answered(client) ?? -1);
      if (waiter) this.#wake(waiter);
    }

    for (const waiter of this.#withCondition) {
      if (waiter.isReached!()) this.#wake(waiter);
    }
  }

  #wake(waiter: Waiter): void {
    this.#waiters.splice(this.#waiters.indexOf(waiter), 1);
    this.#byRequest.delete(waiter.request ?? -1);
    this.#withCondition.delete(waiter);
    waiter.resolve();
  }

  /** Why the run cannot go on. This is no `Unavailable`, because a program may retry those forever. */
  #endError(): Error | undefined {
    if (this.#failure) return this.#failure;

    const reason = this.#endReason();
    if (reason === undefined) return undefined;
    return new Error(`the run ended at ${this.now / 1000} ms, because ${reason}`);
  }

  #endReason(): string | undefined {
    const queue = this.#queue;
    if (queue.violated) {
      const { invariant, text } = this.#run.violation()!;
      return `it broke the invariant ${invariant}: ${text}`;
    }
    if (queue.over) return 'it reached the workload’s message limit (max_packets)';
    if (queue.processed >= MAX_EVENTS) {
      return `it reached the limit of ${MAX_EVENTS.toLocaleString('en')} events`;
    }

    if (queue.now < queue.last) return undefined;
    return queue.last < RUN_LIMITS.now ? 'it reached end_ms' : 'it reached the limit of one day';
  }
}
