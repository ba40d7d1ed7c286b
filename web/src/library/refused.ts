import { isBadInput } from '../engine/core/core';

/** Why an input was refused. */
export interface BadInput {
  /** The path to the bad value: `message.entries[0].term`, `options.raft.heartbeat_ms`. */
  place: string;
  /** What was found there, and what is allowed. */
  message: string;
}

/** Thrown on invalid input by calls that cannot return it as a value. */
export class Refused extends Error implements BadInput {
  override readonly name = 'Refused';
  readonly place: string;

  constructor({ place, message }: BadInput) {
    super(`${place}: ${message}`);
    this.place = place;
  }
}

/** Calls the core, and turns its refusal into a {@link Refused}. */
export function refusing<T>(call: () => T): T {
  try {
    return call();
  } catch (thrown) {
    throw isBadInput(thrown) ? new Refused(thrown) : thrown;
  }
}
