/**
 * Advances a cluster's virtual time in turns. A turn starts once the program is only waiting (see `turns.ts`). It
 * processes events until a wait is over or `EVENTS_PER_TURN` is reached, and then lets the program continue.
 */
import type { Core } from '../engine/core/core';
import { isOutOfMemory, tooLongText } from '../engine/core/out-of-memory';
import type { Action, Stamped } from '../engine/protocol/protocol';
import { EVENTS_PER_CHECK, reachedLimit } from '../engine/run/limits';
import { Queue } from '../engine/run/queue';
import { RUN_LIMITS } from '../share/shared-run';
import { ByDeadline } from './by-deadline';
import { Unavailable } from './client';
import { core } from './core';
import { LastCall } from './last-call';
import { Refused, refusing } from './refused';
import { whenAllWait } from './turns';

/** A run keeps every request's key and values, in about six copies. */
const MAX_TEXT_MB = 50;

const encoder = new TextEncoder();

/** A long wait takes several turns, so that a page stays responsive. */
const EVENTS_PER_TURN = 10_000;

/** A number that no request has. */
const NO_REQUEST = -1;

/** What ends a wait before its time is up. */
interface Goal {
  /** The number of a request whose answer is awaited. */
  request?: number;
  /** A condition, which is checked after each event. If it throws, only its own wait fails. */
  isReached?: () => boolean;
}

interface Acted {
  /** The request's number. It means nothing for other actions, and is -1 after `stop()` and 0 if no action ran. */
  request: number;
  /** Why it had no effect, if it had none. */
  refusal?: string | undefined;
}

interface Waiter extends Goal {
  /** In µs. */
  deadline: number;
  resolve: () => void;
  reject: (error: unknown) => void;
}

/** The run behind a `Cluster`. It advances virtual time until the first of the program's waits is over. */
export class Driver {
  readonly actions: Stamped[] = [];
  readonly lastCall = new LastCall();
  readonly #run: Core;
  readonly #queue: Queue;
  readonly #clients: number;

  /** All waiters, by deadline. The two collections below index them, because thousands may wait at once. */
  readonly #waiters = new ByDeadline<Waiter>();
  readonly #byRequest = new Map<number, Waiter>();
  readonly #withCondition = new Set<Waiter>();
  #hasTurn = false;
  #isStopped = false;
  #isInCondition = false;

  /** The size of all requests' keys and values so far. */
  #textBytes = 0;
  /** The limit that has ended the run. */
  #limit: string | undefined;

  /** Why the core has failed. The run cannot even be read after that. */
  #failure: Error | undefined;

  constructor(scenario: string) {
    // The bindings free the run's memory when it is garbage collected.
    this.#run = open(scenario);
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

  get isStopped(): boolean {
    return this.#isStopped;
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

  /**
   * Runs an action now, as the page does. If it is a request, returns its number. Throws if it has no effect, except
   * after `stop()`, when it does nothing and returns -1.
   */
  act(action: Action): number {
    const { request, refusal } = this.tryAct(action);
    if (refusal !== undefined) throw new Refused({ place: 'action', message: refusal });
    return request;
  }

  /** Like `act`, for a caller that tries again. It returns why the action had no effect. */
  tryAct(action: Action): Acted {
    this.#refuseInCondition();
    // An error would end the program from a loop in the background, which `stop` is meant to end quietly.
    if (this.#isStopped) return { request: NO_REQUEST };

    const textBytes = this.#textBytes + bytesOfTexts(action);
    if (textBytes > MAX_TEXT_MB * 1e6) this.#limit ??= `the limit of ${MAX_TEXT_MB} MB of keys and values`;

    const ended = this.#endError();
    if (ended) throw ended;

    const queue = this.#queue;
    if ('message' in action && queue.slotOf(action.message) === -1) {
      throw new Refused({ place: 'action.message', message: 'it is not in flight' });
    }

    return this.read((run) => {
      // `check_loss` rejects a link's loss setting that can hit no message. It checks no other kind of action.
      if (action.do === 'link') refusing(() => run.check_loss(action));

      const at = queue.stamp();
      refusing(() => run.enqueue(action, at));
      this.actions.push({ at, action });
      this.#textBytes = textBytes;

      // The scenario's own requests may be due too. Ours is the last action.
      let last: Acted = { request: 0 };
      while (queue.nextTime() <= at) {
        // Requests and events are numbered from 0, so their counts before the step are the next numbers.
        const { acted: actionsBefore, events: nextEvent } = queue;
        const { requests: nextRequest } = run.counters();
        this.#step();
        if (queue.acted > actionsBefore)
          last = { request: nextRequest, refusal: run.why_no_effect(nextEvent) };
      }
      return last;
    });
  }

  /** Resolves when the goal is reached or the time is up. Rejects if the run ends first. */
  wait(ms: number, goal: Goal = {}): Promise<void> {
    return this.waitUpTo(this.after(ms), goal);
  }

  /** When a wait of this length is over, in µs. */
  after(ms: number): number {
    // Some time must pass, or a loop of waits for 0 ms would starve all other waiters.
    return this.now + Math.max(Math.round(ms * 1000), 1);
  }

  /** Like `wait`, with a deadline in µs. */
  waitUpTo(deadline: number, goal: Goal): Promise<void> {
    this.#refuseInCondition();

    return new Promise((resolve, reject) => {
      if (this.#isStopped) return;

      const waiter = { ...goal, deadline, resolve, reject };
      this.#waiters.add(waiter);

      if (goal.request !== undefined) this.#byRequest.set(goal.request, waiter);
      if (goal.isReached) this.#withCondition.add(waiter);
      this.#requestTurn();
    });
  }

  /** The error of a wait such as `leader` that has timed out. A link quotes its message, without the details. */
  giveUp(message: string, outcome: Unavailable['outcome'], details?: string): Unavailable {
    this.lastCall.fail({ kind: 'wait', text: message, at: this.now });
    return new Unavailable(details === undefined ? message : `${message}\n${details}`, outcome);
  }

  /** Calls a program's condition. That happens in the middle of a step, so it must not start another. */
  onlyLooking(condition: () => unknown): unknown {
    this.#isInCondition = true;
    try {
      return condition();
    } finally {
      this.#isInCondition = false;
    }
  }

  /** No wait settles from now on, and no action runs. */
  stop(): void {
    this.#refuseInCondition();
    this.#isStopped = true;
    this.#takeWaiters();
  }

  #refuseInCondition(): void {
    if (!this.#isInCondition) return;
    throw new Refused({
      place: 'condition',
      message: 'it may look at the cluster, but neither act nor wait',
    });
  }

  #takeWaiters(): Waiter[] {
    this.#byRequest.clear();
    this.#withCondition.clear();
    return this.#waiters.takeAll();
  }

  #requestTurn(): void {
    if (this.#hasTurn || this.#waiters.size === 0) return;
    this.#hasTurn = true;

    whenAllWait(() => {
      this.#hasTurn = false;
      try {
        this.read(() => this.#advance());
      } catch (thrown) {
        for (const waiter of this.#takeWaiters()) waiter.reject(thrown);
      }
      this.#requestTurn();
    });
  }

  /** Runs until a wait is over. Its caller continues before any more time passes. */
  #advance(): void {
    const queue = this.#queue;
    const waiters = this.#waiters;
    const waiting = waiters.size;
    if (waiting === 0) return;

    if (!this.hasEnded) this.#wakeSatisfied();
    for (let left = EVENTS_PER_TURN; left > 0 && waiters.size === waiting; left--) {
      const ended = this.#endError();
      if (ended) {
        // A sleep may last exactly until the end.
        if (!queue.violated) this.#wakeOverdue();
        throw ended;
      }

      const { deadline } = waiters.first!;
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
    if (this.#queue.processed % EVENTS_PER_CHECK === 0) this.#limit ??= reachedLimit(this.#run, this.#queue);
    this.#wakeSatisfied();
  }

  #wakeOverdue(): void {
    const waiters = this.#waiters;
    while (waiters.first && waiters.first.deadline <= this.now) this.#wake(waiters.first);
  }

  #wakeSatisfied(): void {
    // No result can be trusted any more.
    if (this.#queue.violated) return;

    // An event answers at most one request, so it is enough to look at each client's last answer.
    for (let client = 0; client < this.#clients; client++) {
      const waiter = this.#byRequest.get(this.#run.last_answered(client) ?? NO_REQUEST);
      if (waiter) this.#wake(waiter);
    }

    for (const waiter of this.#withCondition) {
      try {
        if (waiter.isReached!()) this.#wake(waiter);
      } catch (thrown) {
        this.#remove(waiter);
        waiter.reject(thrown);
      }
    }
  }

  #wake(waiter: Waiter): void {
    this.#remove(waiter);
    waiter.resolve();
  }

  #remove(waiter: Waiter): void {
    this.#waiters.remove(waiter);
    this.#byRequest.delete(waiter.request ?? NO_REQUEST);
    this.#withCondition.delete(waiter);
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
    if (this.#limit !== undefined) return `it reached ${this.#limit}`;

    if (queue.now < queue.last) return undefined;
    return queue.last < RUN_LIMITS.now ? 'it reached end_ms' : 'it reached the limit of one day';
  }
}

function bytesOfTexts(action: Action): number {
  const { key, value, expect } = action as Partial<Record<'key' | 'value' | 'expect', unknown>>;
  const texts = [key, value, expect].filter((text) => typeof text === 'string');
  return encoder.encode(texts.join('')).length;
}

function open(scenario: string): Core {
  try {
    return refusing(() => core.open(scenario, undefined));
  } catch (thrown) {
    if (!isOutOfMemory(thrown, core.memory)) throw thrown;
    throw new Error('memory ran out: earlier clusters have used all of it, so shorten their runs', {
      cause: thrown,
    });
  }
}
