/** The world of the designs before Raft: a clock, messages, crashes and partitions. It records what happens. */
import { isCut, LATENCY, names, pairsOf } from './film';
import type { Film, Message, MessageKind, Replica, Request, TimedAction } from './film';

/** A message with the request that it belongs to. */
export interface Packet extends Message {
  request: Request | undefined;
}

/** What the replicas of a design do. */
export interface Behavior {
  receive(replica: Replica, packet: Packet): void;
}

/** A client that addresses this tries the replicas in turn. */
export const ANY_REPLICA = 'any';

const CLIENT_PATIENCE = 50;

export class ModelNetwork {
  now = 0;
  readonly replicas: Replica[];
  readonly #requests: Request[] = [];
  readonly #film: Film;
  readonly #events: { at: number; run: () => void }[] = [];
  #cuts: [string, string][] = [];
  #behavior: Behavior | undefined;

  constructor(replicas: number, clients: number) {
    this.replicas = names('S', replicas).map(newReplica);
    this.#film = { moments: [], messages: [], clients: names('C', clients) };
  }

  run(behavior: Behavior, script: readonly TimedAction[], end: number): Film {
    this.#behavior = behavior;
    for (const { at, action } of script) this.after(at, () => this.#act(action));
    this.#record();
    for (let event = this.#events.shift(); event && event.at <= end; event = this.#events.shift()) {
      this.now = event.at;
      event.run();
      this.#record();
    }
    return this.#film;
  }

  /** Events that are due together run in the order in which they were added. */
  after(delay: number, run: () => void): void {
    this.#events.push({ at: this.now + delay, run });
    this.#events.sort((a, b) => a.at - b.at);
  }

  send(from: string, to: string, kind: MessageKind, request?: Request, value?: string | null): void {
    const message: Message = {
      from,
      to,
      kind,
      value: value ?? undefined,
      sent: this.now,
      arrives: this.now + LATENCY,
    };
    this.#film.messages.push(message);
    this.after(LATENCY, () => {
      const replica = this.replicas.find(({ name }) => name === to);
      if (isCut({ cuts: this.#cuts }, from, to)) message.lost = 'on-the-way';
      else if (replica?.up === false) message.lost = 'receiver-down';
      else if (replica) this.#behavior!.receive(replica, { ...message, request });
      else Object.assign(request!, { status: 'ok', answered: this.now, value: value ?? request!.value });
    });
  }

  sendToOthers(from: Replica, kind: MessageKind, request?: Request): void {
    for (const { name } of this.replicas) {
      if (name !== from.name) this.send(from.name, name, kind, request, request?.value);
    }
  }

  #act(action: TimedAction['action']): void {
    if (action.do === 'crash') {
      this.replicas.find(({ name }) => name === action.replica)!.up = false;
    } else if (action.do === 'isolate') {
      const pairs = pairsOf(this.replicas.map(({ name }) => name));
      this.#cuts = pairs.filter((pair) => pair.includes(action.replica));
    } else if (action.do === 'request') {
      const request: Request = {
        client: action.client,
        op: action.op === 'get' ? 'get' : 'put',
        value: action.value ?? null,
        status: 'waiting',
        asked: this.now,
        answered: null,
      };
      this.#requests.push(request);
      this.#ask(request, action.to === ANY_REPLICA ? this.replicas.map(({ name }) => name) : [action.to]);
    } else {
      throw new Error(`the models have no action "${action.do}"`);
    }
  }

  #ask(request: Request, [first, ...others]: string[]): void {
    if (first === undefined || request.status !== 'waiting') return;
    this.send(request.client, first, request.op, request, request.value);
    this.after(CLIENT_PATIENCE, () => this.#ask(request, others));
  }

  #record(): void {
    const state = { at: this.now, replicas: this.replicas, requests: this.#requests, cuts: this.#cuts };
    this.#film.moments.push(structuredClone(state));
  }
}

function newReplica(name: string): Replica {
  return {
    name,
    up: true,
    role: null,
    member: 'voter',
    term: 0,
    votes: 0,
    x: null,
    applied: 0,
    log: [],
    commit: 0,
    durable: 0,
    snapshot: 0,
    timer: null,
  };
}
