/** Passes the decisions in one step from the process that records them to the one that follows. See `patches/decisions.go`. */

const KIND = { role: 10, turn: 11, nextTurn: 12 };
const ROLE = { records: 1, follows: 2 };

/** Go reads this clock from the host, so it has no kind there. */
export const WALL_CLOCK = -1;

interface Turn {
  start: Uint8Array;
  /** The decisions during this turn, by their kind. */
  queues: Map<number, { values: Uint8Array[]; taken: number }>;
}

const newTurn = (start: Uint8Array): Turn => ({ start, queues: new Map() });

export class Decisions {
  /** The first one is for what happens before the scheduler runs. */
  readonly #turns = [newTurn(new Uint8Array())];
  #followed = 0;

  record(kind: number, buffer: Uint8Array): number {
    if (kind === KIND.role) return ROLE.records;

    if (kind === KIND.turn) {
      this.#turns.push(newTurn(buffer.slice()));
    } else {
      const { queues } = this.#turns.at(-1)!;
      if (!queues.has(kind)) queues.set(kind, { values: [], taken: 0 });
      queues.get(kind)!.values.push(buffer.slice());
    }
    return buffer.length;
  }

  /** Fills the buffer, or returns 0 if no such decision is left. */
  follow(kind: number, buffer: Uint8Array): number {
    if (kind === KIND.role) return ROLE.follows;

    const value = this.#take(kind);
    if (value?.length !== buffer.length) return 0;

    buffer.set(value);
    return buffer.length;
  }

  #take(kind: number): Uint8Array | undefined {
    if (kind === KIND.nextTurn) return this.#turns[this.#followed + 1]?.start;
    if (kind === KIND.turn) return this.#turns[++this.#followed]?.start;

    const queue = this.#turns[this.#followed]?.queues.get(kind);
    return queue?.values[queue.taken++];
  }
}
