import { HEADER, VERB } from '../core/core';
import type { Core, Memory } from '../core/core';
import { FLIGHT } from '../protocol/protocol';
import { Tickets } from './tickets';
import { DROPPED_FLIGHT, OUTCOME } from '../protocol/outcomes';

/** Max dropped messages to keep for the next frame, newest first: already more than anyone can see. */
const MAX_DROPPED = 512;

/** How far a duplicate is drawn behind its original, as a fraction of the path. */
const BEHIND = 0.05;

const STRIDE = FLIGHT.STRIDE;
const WORD = Float64Array.BYTES_PER_ELEMENT;

/** A saved state of the queue. The records of the messages in flight determine their order. */
export interface QueueState {
  now: number;
  processed: number;
  acted: number;
  lastEvent: number;
  flights: Float64Array;
}

/**
 * The network of the page: every message in flight, and what happens next.
 *
 * The core decides what a message contains and when it would arrive. The queue holds the message until then, and lets
 * a person deliver, delay, drop or duplicate it. What happens next is the earliest of the next action of the script,
 * the first message and the next deadline; ties go in that order, and messages due together by id. The headless
 * driver in Rust (`sim::run`) uses the same order, so both give the same trace.
 *
 * To be fast, the loop uses only three numbers of each message, in typed arrays, and allocates nothing per message.
 * For showing or moving a message there is a record of `FLIGHT.STRIDE` numbers at its slot. The core writes it once,
 * on request; from then on it belongs to the queue.
 */
export class Queue {
  /** The virtual time. Everything before it has happened. */
  now = 0;
  /** Events that have happened in this queue, including actions. */
  processed = 0;
  /** Actions that have run. */
  acted = 0;
  /** The run stops at this time. */
  last = Infinity;

  readonly #core: Core;
  readonly #memory: Memory;
  /** The core's memory as numbers, and the index at which the header begins. */
  #words: Float64Array = new Float64Array(0);
  #header = 0;

  #tickets = new Tickets();
  /** The time of the last event. `now` is later if nothing has happened since. */
  #lastEvent = -1;

  /** A ring buffer of the newest dropped messages. */
  readonly #dropped = new Float64Array(MAX_DROPPED * DROPPED_FLIGHT.STRIDE);
  #droppedCount = 0;

  constructor(core: Core, memory: Memory) {
    this.#core = core;
    this.#memory = memory;
    this.#attach();
    this.#collect();
  }

  /**
   * A queue for another core. The parts that the worker loads on demand get their queues here, since they must not
   * import the worker's own script (`web/build/config/worker-entries.ts`).
   */
  another(core: Core, memory: Memory): Queue {
    return new Queue(core, memory);
  }

  /** Saves the state of the queue, for `restore`. */
  save(): QueueState {
    const { now, processed, acted } = this;
    return { now, processed, acted, lastEvent: this.#lastEvent, flights: this.flights() };
  }

  /** Restores a saved state. The core must be at the same moment again. */
  restore(saved: QueueState): void {
    ({ now: this.now, processed: this.processed, acted: this.acted } = saved);
    this.#lastEvent = saved.lastEvent;
    this.#droppedCount = 0;
    this.#tickets = new Tickets();
    this.#attach();
    const { flights } = saved;
    for (let from = 0; from < flights.length; from += STRIDE) {
      const slot = flights[from + FLIGHT.SLOT]!;
      this.#words.set(flights.subarray(from, from + STRIDE), this.#record(slot));
      this.#tickets.push(slot, flights[from + FLIGHT.DUE]!, flights[from + FLIGHT.ID]!);
    }
  }

  /** When the next event happens; Infinity if there is none. */
  nextTime(): number {
    if (this.over) return Infinity;
    const next = Math.min(
      this.#read(HEADER.NEXT_ACTION),
      this.#tickets.min,
      this.#read(HEADER.NEXT_DEADLINE),
    );
    return next > this.last ? Infinity : next;
  }

  /** Nothing happens by itself before this time. Once the run is over, this is `now`. */
  get quietUntil(): number {
    return this.over ? this.now : Math.min(this.nextTime(), this.last);
  }

  /** Events in the trace. */
  get events(): number {
    return this.#read(HEADER.EVENTS);
  }

  get violated(): boolean {
    return this.#read(HEADER.VIOLATED) === 1;
  }

  /** Whether the run ended early. Then nothing happens any more, and time stands still. */
  get over(): boolean {
    return this.#read(HEADER.OVER) === 1;
  }

  /**
   * The time to give to a person's action, so that a replay produces the same trace. A replay runs an action before
   * everything else at its time. So if something has already happened at `now`, the action is a microsecond later.
   */
  stamp(): number {
    return this.#lastEvent === this.now ? this.now + 1 : this.now;
  }

  /** Runs one event. Returns false if there is none. */
  step(): boolean {
    const before = this.processed;
    this.runUntil(Infinity, 1);
    return this.processed > before;
  }

  /**
   * Runs everything up to and including `until`, in order. Returns false if it stopped early: after `max` events, or
   * because an event was the first to break an invariant.
   */
  runUntil(until: number, max = Infinity): boolean {
    const violatedBefore = this.violated;
    const end = Math.min(until, this.last);
    for (let left = max; ;) {
      left -= this.#deliverInTurn(end, left);
      if (this.violated !== violatedBefore) return false;
      const at = this.nextTime();
      if (at > end || at === Infinity) break;
      if (left-- <= 0) return false;
      if (at < this.now) throw new Error(`an event at ${at} is earlier than the current time, ${this.now}`);
      this.now = at;
      this.#lastEvent = at;
      this.processed++;
      if (this.#read(HEADER.NEXT_ACTION) === at) this.#act();
      else if (this.#tickets.min === at) this.#deliver(this.#tickets.pop());
      else this.#wake();
      if (this.violated !== violatedBefore) return false;
    }
    if (!this.over && until !== Infinity && end > this.now) this.now = end;
    return true;
  }

  /**
   * The fast path. Delivers messages for as long as a delivery comes next and the core reports nothing but new
   * messages, which is most of the time. Returns how many it delivered.
   */
  #deliverInTurn(until: number, max: number): number {
    const core = this.#core;
    const tickets = this.#tickets;
    let ahead = this.over ? -1 : Math.min(this.#read(HEADER.NEXT_ACTION), this.#read(HEADER.NEXT_DEADLINE));
    // None of these change until the core says so.
    const words = this.#words;
    const sends = this.#header + HEADER.SENDS;
    const outbox = (this.#read(HEADER.OUTBOX) / WORD) | 0;
    let count = 0;
    while (tickets.min < ahead && tickets.min <= until && count < max) {
      const now = tickets.min;
      const slot = tickets.pop();
      this.now = now;
      count++;
      ahead = core.deliver(slot, now);
      if (ahead < 0) {
        this.#afterDelivery(slot);
        break;
      }
      this.#enqueue(words[sends]! | 0, outbox);
    }
    if (count > 0) this.#lastEvent = this.now;
    this.processed += count;
    return count;
  }

  /** The slot of a message in flight, by id; −1 if there is none. */
  slotOf(id: number): number {
    return this.#tickets.slotOf(id);
  }

  /** When a message in flight is due, including the user's delays. */
  dueOf(slot: number): number {
    return this.#tickets.dueOf(slot);
  }

  /** A copy of the records in flight, ordered by slot. A message keeps its slot, so the order is stable. */
  flights(): Float64Array<ArrayBuffer> {
    this.#core.write_flights();
    const slots = this.#tickets.slots();
    const copy = new Float64Array(slots.length * STRIDE);

    // A view for each of thousands of records would cost more than copying their numbers.
    slots.forEach((slot, nth) => {
      const from = this.#record(slot);
      for (let field = 0; field < STRIDE; field++) copy[nth * STRIDE + field] = this.#words[from + field]!;
    });
    return copy;
  }

  /** The messages dropped since the last call, oldest first; at most the newest `MAX_DROPPED`. */
  takeDropped(): Float64Array<ArrayBuffer> {
    const count = Math.min(this.#droppedCount, MAX_DROPPED);
    const copy = new Float64Array(count * DROPPED_FLIGHT.STRIDE);
    for (let i = 0; i < count; i++) {
      const from = ((this.#droppedCount - count + i) % MAX_DROPPED) * DROPPED_FLIGHT.STRIDE;
      copy.set(this.#dropped.subarray(from, from + DROPPED_FLIGHT.STRIDE), i * DROPPED_FLIGHT.STRIDE);
    }
    this.#droppedCount = 0;
    return copy;
  }

  #deliver(slot: number): void {
    this.#core.deliver(slot, this.now);
    this.#afterDelivery(slot);
  }

  /** Handles the outcome of a delivery. */
  #afterDelivery(slot: number): void {
    const outcome = this.#read(HEADER.OUTCOME);
    // The record is still there: a message that does not arrive causes no other that could take its slot.
    if (outcome !== OUTCOME.DELIVERED) this.#recordDrop(slot, outcome);
    this.#collect();
  }

  #wake(): void {
    this.#core.wake(this.now);
    this.#collect();
  }

  #act(): void {
    this.#core.act(this.now);
    this.acted++;
    const verb = this.#read(HEADER.VERB);
    const id = this.#read(HEADER.MESSAGE);
    const by = this.#read(HEADER.BY);
    this.#collect();
    if (verb === VERB.NONE) return;
    const slot = this.slotOf(id);
    if (slot === -1) {
      this.#core.missing(id);
      this.#collect();
    } else if (verb === VERB.DELIVER) {
      this.#arriveAt(slot, this.now);
    } else if (verb === VERB.DELAY) {
      this.#arriveAt(slot, Math.max(this.now, this.#recordOf(slot)[FLIGHT.ARRIVES]! + by));
    } else if (verb === VERB.DROP) {
      this.#drop(slot);
    } else {
      this.#duplicate(slot);
    }
  }

  /**
   * Makes a message arrive at `time`; the network can no longer lose it. Its whole trip shifts in time, so it keeps
   * its speed and goes on from where the person put it.
   */
  #arriveAt(slot: number, time: number): void {
    const record = this.#recordOf(slot);
    record[FLIGHT.SENT]! += time - record[FLIGHT.ARRIVES]!;
    record[FLIGHT.DUE] = time;
    record[FLIGHT.ARRIVES] = time;
    this.#tickets.move(slot, time);
  }

  /** The copy arrives with the original. It is shown slightly behind it, so that both are visible. */
  #duplicate(slot: number): void {
    const progress = this.#progressOf(slot);
    this.#core.duplicate(slot);
    this.#collect();
    const copy = this.#words[this.#read(HEADER.OUTBOX) / WORD]!;
    this.#setProgress(copy, Math.max(0, progress - BEHIND));
  }

  /** The fraction of its path that a message has covered, from 0 to 1. */
  #progressOf(slot: number): number {
    const record = this.#recordOf(slot);
    const sent = record[FLIGHT.SENT]!;
    const arrives = record[FLIGHT.ARRIVES]!;
    return arrives > this.now ? (this.now - sent) / (arrives - sent) : 1;
  }

  /** Sets the time of sending so that the message, at an even pace until its arrival, is at `progress` now. */
  #setProgress(slot: number, progress: number): void {
    const record = this.#recordOf(slot);
    const left = record[FLIGHT.ARRIVES]! - this.now;
    if (progress < 1) record[FLIGHT.SENT] = this.now - (progress / (1 - progress)) * left;
  }

  #drop(slot: number): void {
    this.#tickets.remove(slot);
    this.#core.write_flights();
    this.#core.drop(slot);
    this.#recordDrop(slot, OUTCOME.DROPPED);
    this.#collect();
  }

  #recordDrop(slot: number, outcome: number): void {
    const to = (this.#droppedCount++ % MAX_DROPPED) * DROPPED_FLIGHT.STRIDE;
    this.#dropped.set(this.#written(slot), to);
    this.#dropped[to + DROPPED_FLIGHT.AT] = this.now;
    this.#dropped[to + DROPPED_FLIGHT.OUTCOME] = outcome;
  }

  /** Enqueues the messages that the last call of the core sent. */
  #collect(): void {
    this.#enqueue(this.#read(HEADER.SENDS), (this.#read(HEADER.OUTBOX) / WORD) | 0);
  }

  /** Enqueues `sends` messages from the outbox. */
  #enqueue(sends: number, outbox: number): void {
    const words = this.#words;
    // The numbers of a ticket are read in order and not by `TICKET`, whose properties engines look up every time.
    for (let at = outbox; sends > 0; sends--) {
      this.#tickets.push(words[at++]! | 0, words[at++]!, words[at++]!);
    }
  }

  /** Where the record of a message begins in memory. */
  #record(slot: number): number {
    return this.#read(HEADER.FLIGHTS) / WORD + slot * STRIDE;
  }

  /** The record of a message. The view is valid until the next call of the core. */
  #recordOf(slot: number): Float64Array {
    this.#core.write_flights();
    return this.#written(slot);
  }

  /** Like `#recordOf`, for a message whose record is already written. */
  #written(slot: number): Float64Array {
    const at = this.#record(slot);
    return this.#words.subarray(at, at + STRIDE);
  }

  /** Reads a number of the header. If memory has grown, the old view is detached and empty, and is replaced. */
  #read(field: number): number {
    if (this.#words.length === 0) this.#attach();
    return this.#words[this.#header + field]!;
  }

  #attach(): void {
    this.#words = new Float64Array(this.#memory.buffer);
    this.#header = this.#core.header_ptr() / WORD;
  }
}
