import type { Simulation } from '../pkg/raft_playground';
import type { BadInput } from '../protocol/protocol';

/** The fields of the header at `header_ptr()`, where the core leaves what the queue needs after each call. */
export const HEADER = {
  /** The earliest deadline of a replica, client or disk; Infinity if none. */
  NEXT_DEADLINE: 0,
  /** The time of the next action of the script; Infinity if none. */
  NEXT_ACTION: 1,
  /** How many messages the last call sent. */
  SENDS: 2,
  /** The byte offset of the outbox, with a `TICKET` per message. It moves when it grows. */
  OUTBOX: 3,
  /** The `OUTCOME` of the last delivery. */
  OUTCOME: 4,
  /** Events in the trace. */
  EVENTS: 5,
  /** 1 once an invariant is broken. */
  VIOLATED: 6,
  /** A `VERB`: what the last action asks the queue to do. */
  VERB: 7,
  /** The id of the message that the verb is about. */
  MESSAGE: 8,
  /** The delay in µs; negative to deliver earlier. */
  BY: 9,
  /** 1 once the run has ended early, at a CS 3700 test's limit on messages. */
  OVER: 10,
  /**
   * The byte offset of the message records: `FLIGHT.STRIDE` numbers per slot, once written. They move when they
   * grow.
   */
  FLIGHTS: 11,
  LENGTH: 12,
} as const;

/** A message in the queue: its slot, when it is due, and its id. */
export const TICKET = { SLOT: 0, DUE: 1, ID: 2, STRIDE: 3 } as const;

/** What an action can ask the queue to do. */
export const VERB = { NONE: 0, DELIVER: 1, DELAY: 2, DROP: 3, DUPLICATE: 4 } as const;

/** The core's WebAssembly memory. `buffer` changes when it grows. */
export interface Memory {
  readonly buffer: ArrayBufferLike;
}

/** One cluster in virtual time, without a queue; `crate/src/wasm` documents it. */
export type Core = Omit<Simulation, typeof Symbol.dispose>;

/** One instance of the WebAssembly module. Do not use it after a panic, or once a newer one exists. */
export interface Instance {
  readonly memory: Memory;
  /** Whether this is still the current instance: a module has one at a time. */
  isNewest(): boolean;
  /** A cluster at time 0, in which nothing has happened yet. Throws a BadInput. */
  open(text: string, seed: number | undefined): Core;
  /** Throws a BadInput if a new scenario or action has a value that only saved runs may have. */
  checkNewValues(input: object | string, place: string): void;
  freshSeed(): number;
}

export type BadInputTest = typeof isBadInput;

/** Whether the core threw an input error, as opposed to crashing. */
export function isBadInput(thrown: unknown): thrown is BadInput {
  return (
    typeof thrown === 'object' &&
    thrown !== null &&
    !(thrown instanceof Error) &&
    'place' in thrown &&
    'message' in thrown
  );
}

/** An answer, or what is wrong with the input. */
export type Refusable<T> = { answer: T } | { refused: BadInput };

export function refusable<Args extends unknown[], T>(call: (...args: Args) => T) {
  return (...args: Args): Refusable<T> => {
    try {
      return { answer: call(...args) };
    } catch (thrown) {
      if (!isBadInput(thrown)) throw thrown;

      const { place, message, missingKey } = thrown;
      return { refused: { place, message, ...(missingKey && { missingKey }) } };
    }
  };
}
