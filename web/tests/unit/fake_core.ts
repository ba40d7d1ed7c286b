import schema from '../../docs/scenario.schema.json';
import { HEADER, TICKET, VERB, type Core, type Instance } from '../../src/engine/core';
import {
  FLIGHT,
  KIND,
  MEMBERSHIP,
  REPLICA,
  ROLE,
  type Action,
  type BadInput,
  type Counters,
  type Explanation,
  type Fault,
  type History,
  type HistoryOperation,
  type LinearizabilityReport,
  type MessageView,
  type ReplicaView,
  type Settings,
} from '../../src/engine/protocol';
import { MARKED } from '../../src/engine/marks';
import { OUTCOME } from '../../src/engine/deaths';

/**
 * A core that stands in for the WebAssembly module: replicas that chatter, with nothing of Raft in
 * them, deterministic by seed. What is asked of it is told by its scenario text, a JSON of `Plan`.
 */
export interface Plan {
  seed?: number;
  replicas?: number;
  /** Neither chatter nor answers: only what the plan says happens. */
  quiet?: boolean;
  /** One-shot deadlines of a quiet plan. */
  deadlines?: number[];
  /** Messages that are in flight from the start, with ids 1, 2, …, sent at 0. */
  messages?: { due: number; arrives?: number }[];
  script?: { at: number; action: Action }[];
  /** Every time is a multiple of it, so that a large one makes many ties. */
  grain?: number;
  /** The core fails at the first event at or after this time … */
  failsAt?: number;
  /** … or at a crash of this replica. */
  failsAtCrashOf?: string;
  /** The first event at or after this time breaks an invariant. */
  violatesAt?: number;
  /** The run is over with the first event at or after this time. */
  overAt?: number;
  /** The first replica leads from the first event at or after this time. */
  leadsAt?: number;
  end_ms?: number;
}

interface Body {
  id: number;
  arrives: number;
  lost: boolean;
}

interface State {
  random: number;
  lastId: number;
  deadlines: number[];
  script: { at: number; action: Action; added?: boolean }[];
  /** Actions that were put into the script and are done. */
  addedDone: number;
  bodies: (Body | null)[];
  free: number[];
  crashed: string[];
  now: number;
  events: number;
  violated: boolean;
  log: string[];
  /** A running hash of `log`, since every frame asks for it. */
  hash: number;
}

const WORD = 8;
/** So many messages are in flight at most. */
const SLOTS = 512;
/** Memory grows with every so many-th event, as that of the real core does now and then. */
const GROWS_EVERY = 97;

/** Memory that grows as a WebAssembly memory does: the old buffer is detached, views of it have no length. */
class FakeMemory {
  buffer: ArrayBuffer = new ArrayBuffer(WORD);
  grow(bytes: number): void {
    const old = this.buffer;
    this.buffer = new ArrayBuffer(old.byteLength + bytes);
    new Uint8Array(this.buffer).set(new Uint8Array(old));
    structuredClone(old, { transfer: [old] });
  }
}

export class FakeInstance implements Instance {
  readonly memory = new FakeMemory();
  /** The cores made, oldest first. */
  readonly cores: FakeCore[] = [];

  open(text: string, seed: number | undefined): FakeCore {
    const core = new FakeCore(this.memory, readPlan(text), seed);
    this.cores.push(core);
    return core;
  }

  isNewest(): boolean {
    return true;
  }

  freshSeed(): number {
    return 4242;
  }
}

/** The settings of a section where a scenario says nothing. */
function usual<Name extends 'raft' | 'disk' | 'workload' | 'asking'>(name: Name): Settings[Name] {
  const declared = schema.properties[name].properties as Record<string, { default?: unknown }>;
  const defaults = Object.entries(declared).flatMap(([key, { default: value }]) =>
    value === undefined ? [] : [[key, value]],
  );
  return Object.fromEntries(defaults) as Settings[Name];
}

/** The settings of a run of which a test says nothing else. */
export const USUAL_SETTINGS: Settings = {
  title: '',
  about: '',
  replicas: 3,
  clients: 1,
  most: { replicas: 21, clients: 26 },
  seed: 1,
  voters: null,
  raft: usual('raft'),
  network: { latency_ms: [1, 2], loss: 0, duplication: 0 },
  disk: usual('disk'),
  own_disks: [],
  workload: usual('workload'),
  asking: usual('asking'),
  rules: [],
  end_ms: null,
  warnings: [],
};

export class FakeCore implements Core {
  freed = false;
  readonly #memory: FakeMemory;
  readonly #plan: Plan;
  readonly #header: number;
  readonly #seed: number;
  #state: State;
  readonly #first: State;
  /** The records of messages that are not written yet, by their slots. */
  readonly #unwritten = new Map<number, number[]>();
  readonly #saved = new Map<number, State & { logged: number }>();
  #saves = 0;
  /** What it is searched for: every so many-th event. */
  #every = 1;

  constructor(memory: FakeMemory, plan: Plan, seed: number | undefined) {
    this.#memory = memory;
    this.#plan = plan;
    this.#seed = seed ?? plan.seed ?? 1;
    this.#header = memory.buffer.byteLength;
    memory.grow((HEADER.LENGTH + SLOTS * (TICKET.STRIDE + FLIGHT.STRIDE)) * WORD);
    this.#state = {
      random: this.#seed,
      lastId: 0,
      deadlines: plan.deadlines ?? [],
      script: [...(plan.script ?? [])],
      addedDone: 0,
      bodies: [],
      free: [],
      crashed: [],
      now: 0,
      events: 0,
      violated: false,
      log: [],
      hash: 0,
    };
    this.#begin();
    if (plan.quiet !== true) {
      this.#state.deadlines = Array.from({ length: this.#size }, () => this.#later(0));
    }
    for (const { due, arrives } of plan.messages ?? []) this.#send(0, due, arrives ?? due);
    this.#first = structuredClone(this.#state);
    this.#finish();
  }

  /** What was asked of the core, one line a call. */
  get log(): readonly string[] {
    return this.#state.log;
  }

  deliver(slot: number, now: number): number {
    this.#event(now);
    const { id, lost } = this.#release(slot);
    this.#note(`deliver ${id}${lost ? ' lost' : ''}`);
    this.#set(HEADER.OUTCOME, lost ? OUTCOME.LOST : OUTCOME.DELIVERED);
    if (lost) this.#write(slot);
    else this.#unwritten.delete(slot);
    if (!lost && this.#plan.quiet !== true && this.#draw(5) < 2) this.#send(now, this.#later(now));
    this.#finish();
    const grew = this.#state.events % GROWS_EVERY === 0;
    if (lost || grew || this.#state.violated || this.#get(HEADER.OVER) === 1) return -1;
    return Math.min(this.#get(HEADER.NEXT_ACTION), this.#get(HEADER.NEXT_DEADLINE));
  }

  wake(now: number): void {
    this.#event(now);
    const { deadlines } = this.#state;
    const who = deadlines.indexOf(Math.min(...deadlines));
    if (deadlines[who] !== now) throw new Error(`nothing is due at ${now}`);
    this.#note(`wake ${who}`);
    if (this.#plan.quiet === true) {
      deadlines.splice(who, 1);
    } else {
      deadlines[who] = this.#later(now);
      for (let count = this.#draw(4); count > 0; count--) this.#send(now, this.#later(now));
    }
    this.#finish();
  }

  act(now: number): void {
    this.write_flights();
    this.#event(now);
    const next = this.#state.script.shift();
    if (next?.at !== now) throw new Error(`no action is to run at ${now}`);
    const { action } = next;
    if (next.added === true) this.#state.addedDone++;
    this.#note(`act ${JSON.stringify(action)}`);
    if (action.do === 'crash') {
      if (action.replica === this.#plan.failsAtCrashOf) throw new Error('unreachable');
      this.#state.crashed.push(action.replica);
    }
    if ('message' in action) {
      const body = this.#state.bodies.find((other) => other?.id === action.message);
      if (body && (action.do === 'deliver' || action.do === 'delay')) {
        body.lost = false;
        const later = action.do === 'delay' ? body.arrives + action.by_ms * 1000 : now;
        body.arrives = Math.max(now, later);
      }
      this.#set(HEADER.VERB, VERB[action.do.toUpperCase() as keyof typeof VERB]);
      this.#set(HEADER.MESSAGE, action.message);
      this.#set(HEADER.BY, action.do === 'delay' ? action.by_ms * 1000 : 0);
    }
    this.#finish();
  }

  drop(slot: number): void {
    this.#event(this.#state.now);
    this.#note(`drop ${this.#release(slot).id}`);
    this.#finish();
  }

  duplicate(slot: number): void {
    const { now } = this.#state;
    this.#event(now);
    const { id, arrives } = this.#body(slot);
    this.#note(`duplicate ${id}`);
    this.#send(now, arrives, arrives, true);
    this.#finish();
  }

  missing(id: number): void {
    this.#event(this.#state.now);
    this.#note(`missing ${id}`);
    this.#finish();
  }

  enqueue(text: string, at: number): void {
    const action = JSON.parse(text) as Action;
    if ('replica' in action && !/^S\d+$/.test(action.replica)) {
      const refused: BadInput = { place: 'action.replica', message: 'there is no such replica' };
      throw refused as unknown as Error;
    }
    const { script } = this.#state;
    const after = script.findIndex((other) => other.at > at);
    script.splice(after === -1 ? script.length : after, 0, { at, action, added: true });
    this.#set(HEADER.NEXT_ACTION, script[0]?.at ?? Infinity);
  }

  write_flights(): void {
    for (const slot of [...this.#unwritten.keys()]) this.#write(slot);
  }

  header_ptr(): number {
    return this.#header;
  }

  replicas(): Float64Array {
    const packed = new Float64Array(this.#size * REPLICA.STRIDE);
    for (let i = 0; i < this.#size; i++) {
      const leads = i === 0 && this.#state.now >= (this.#plan.leadsAt ?? Infinity);
      packed[i * REPLICA.STRIDE + REPLICA.UP] = this.#state.crashed.includes(`S${i + 1}`) ? 0 : 1;
      packed[i * REPLICA.STRIDE + REPLICA.MEMBERSHIP] = MEMBERSHIP.VOTER;
      packed[i * REPLICA.STRIDE + REPLICA.ROLE] = leads ? ROLE.LEADER : ROLE.FOLLOWER;
    }
    return packed;
  }
  cuts(): Uint32Array {
    return new Uint32Array(this.#size);
  }
  progress(): Float64Array {
    return new Float64Array(0);
  }
  hash(): string {
    return this.#state.hash.toString(16).padStart(16, '0');
  }
  log_terms(_first: number, count: number): Float64Array {
    return new Float64Array(count * this.#size);
  }
  replica(name: string): ReplicaView {
    if (name === 'S666') throw new Error('looking at it fails');
    return { name, up: !this.#state.crashed.includes(name) } as ReplicaView;
  }
  message(slot: number): MessageView {
    const { id } = this.#body(slot);
    return { id, from: 'S1', to: 'S2', name: 'chatter', sent: 0, due: 0, fields: [] };
  }
  entry(): undefined {
    return undefined;
  }
  events(): [] {
    return [];
  }
  caption(): undefined {
    return undefined;
  }
  answers(): [] {
    return [];
  }
  /** It knows no reasons, only what was asked. */
  explain(question: string): Explanation {
    return { verdict: question, reasons: [] };
  }
  counters(): Counters {
    const { events } = this.#state;
    return { processed: events, messages: 0, requests: 0, ok: 0, failed: 0, redirected: 0, committed: 0 };
  }
  violation(): undefined | { invariant: string; at: number; text: string; replicas: string[] } {
    if (!this.#state.violated) return undefined;
    return { invariant: 'ElectionSafety', at: this.#plan.violatesAt!, text: 'two leaders', replicas: [] };
  }
  settings(): Settings {
    const { end_ms = null } = this.#plan;
    return { ...USUAL_SETTINGS, title: 'A fake', replicas: this.#size, seed: this.#seed, end_ms };
  }
  export(): string {
    return JSON.stringify({ ...this.#plan, script: this.#state.script });
  }
  /** Its clients do nothing: what it tells of them is an operation for each event, all done. */
  history(): History {
    const done = (invoked: number): HistoryOperation => ({
      client: 'C1',
      op: 'get',
      key: 'x',
      invoked,
      returned: invoked + 1,
      outcome: 'ok',
      result: null,
    });
    return { operations: Array.from({ length: this.#state.events }, (_, i) => done(i)) };
  }
  linearizability(): LinearizabilityReport {
    return { verdict: 'linearizable', keys: [] };
  }
  history_entries(): Float64Array {
    return new Float64Array(0);
  }

  faults(): Exclude<Fault, { what: 'band' }>[] {
    return this.#state.crashed.map((replica) => ({ at: 0, what: 'crash', replica }));
  }
  marks(now: number): Float64Array {
    return Float64Array.from(this.#state.crashed.flatMap(() => [MARKED.CRASH, now, now]));
  }
  first_landmark(): number | undefined {
    return undefined;
  }
  last_landmark(): number | undefined {
    return undefined;
  }
  /** A predicate is a number: it becomes true with each so many-th event. A value tells the number of events. */
  ask(question: string, text: string): unknown {
    if (question === 'complete') return { begun: text.length, words: [{ word: `${text}…`, about: 'more' }] };
    if (question === 'told') return `event ${this.#state.events}`;
    const every = Number(text);
    if (!(every > 0)) {
      const refused: BadInput = { place: 'column 1', message: 'a number is allowed' };
      throw refused as unknown as Error;
    }
    if (question === 'value') return String(this.#state.events);
    this.#every = every;
    return false;
  }

  becomes_true(): boolean {
    return this.#state.events % this.#every === 0;
  }

  save(): number {
    // The log only grows, so its length says what it was.
    const { log, ...rest } = this.#state;
    this.#saved.set(this.#saves, { ...structuredClone(rest), log, logged: log.length });
    return this.#saves++;
  }

  restore(checkpoint: number): void {
    const saved = this.#saved.get(checkpoint);
    if (saved === undefined) throw new Error(`checkpoint ${checkpoint} is not kept`);
    const { log, logged, ...rest } = saved;
    this.#state = { ...structuredClone(rest), log: log.slice(0, logged) };
    this.#state.script = this.#state.script.filter(({ added }) => added !== true);
    this.#unwritten.clear();
    this.#begin();
    this.#finish();
  }

  rewind(): void {
    this.#state = structuredClone(this.#first);
    this.#unwritten.clear();
    this.#begin();
    this.#finish();
  }

  added_done(): number {
    return this.#state.addedDone;
  }

  forget(checkpoint: number): void {
    this.#saved.delete(checkpoint);
  }

  script_len(): number {
    return this.#state.script.length;
  }
  keep_journal(): void {}
  take_journal(): string {
    return '';
  }
  free(): void {
    this.freed = true;
  }

  get #outbox(): number {
    return this.#header + HEADER.LENGTH * WORD;
  }

  get #flights(): number {
    return this.#outbox + SLOTS * TICKET.STRIDE * WORD;
  }

  get #size(): number {
    return this.#plan.replicas ?? 3;
  }

  #event(now: number): void {
    if (now >= (this.#plan.failsAt ?? Infinity)) throw new Error('unreachable');
    if (now < this.#state.now) throw new Error(`time runs backwards to ${now}`);
    if (now >= (this.#plan.violatesAt ?? Infinity)) this.#state.violated = true;
    this.#state.now = now;
    this.#state.events++;
    if (this.#state.events % GROWS_EVERY === 0) this.#memory.grow(WORD);
    this.#begin();
  }

  #begin(): void {
    this.#set(HEADER.SENDS, 0);
    this.#set(HEADER.VERB, VERB.NONE);
  }

  #finish(): void {
    const { deadlines, script, events, violated } = this.#state;
    this.#set(HEADER.NEXT_DEADLINE, Math.min(Infinity, ...deadlines));
    this.#set(HEADER.NEXT_ACTION, script[0]?.at ?? Infinity);
    this.#set(HEADER.OUTBOX, this.#outbox);
    this.#set(HEADER.FLIGHTS, this.#flights);
    this.#set(HEADER.EVENTS, events);
    this.#set(HEADER.VIOLATED, violated ? 1 : 0);
    this.#set(HEADER.OVER, this.#state.now >= (this.#plan.overAt ?? Infinity) ? 1 : 0);
  }

  #note(what: string): void {
    const line = `${this.#state.now} ${what}`;
    this.#state.log.push(line);
    for (let at = 0; at < line.length; at++)
      this.#state.hash = (Math.imul(this.#state.hash, 31) + line.charCodeAt(at)) >>> 0;
  }

  #send(now: number, due: number, arrives = due, spared = false): void {
    const id = ++this.#state.lastId;
    const slot = this.#state.free.pop() ?? this.#state.bodies.length;
    const drawn = this.#plan.quiet !== true && this.#draw(8) === 0;
    this.#state.bodies[slot] = { id, arrives, lost: !spared && (drawn || arrives !== due) };
    const sends = this.#get(HEADER.SENDS);
    const outbox = new Float64Array(this.#memory.buffer, this.#outbox);
    outbox.set([slot, due, id], sends * TICKET.STRIDE);
    this.#unwritten.set(slot, [id, slot, 0, 1, KIND.APPEND, 0, 1, now, due, arrives, 0]);
    this.#set(HEADER.SENDS, sends + 1);
  }

  /** Writes the record of a message, if it is not written yet. */
  #write(slot: number): void {
    const record = this.#unwritten.get(slot) ?? [];
    new Float64Array(this.#memory.buffer, this.#flights).set(record, slot * FLIGHT.STRIDE);
    this.#unwritten.delete(slot);
  }

  #body(slot: number): Body {
    const body = this.#state.bodies[slot];
    if (body === undefined || body === null) throw new Error(`slot ${slot} holds no message`);
    return body;
  }

  #release(slot: number): Body {
    const body = this.#body(slot);
    this.#state.bodies[slot] = null;
    this.#state.free.push(slot);
    return body;
  }

  #later(now: number): number {
    return now + (1 + this.#draw(9)) * (this.#plan.grain ?? 7);
  }

  /** A number below `limit`, by Lehmer's generator. */
  #draw(limit: number): number {
    this.#state.random = (this.#state.random * 48271) % 2147483647;
    return this.#state.random % limit;
  }

  #get(field: number): number {
    return new Float64Array(this.#memory.buffer, this.#header)[field]!;
  }

  #set(field: number, value: number): void {
    new Float64Array(this.#memory.buffer, this.#header)[field] = value;
  }
}

/** The plan as the text of a scenario. */
export function scenarioText(plan: Plan): string {
  return JSON.stringify(plan);
}

function readPlan(text: string): Plan {
  try {
    return JSON.parse(text) as Plan;
  } catch {
    const refused: BadInput = { place: 'line 1, column 1', message: 'this is not JSON' };
    throw refused as unknown as Error;
  }
}
