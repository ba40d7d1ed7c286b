/** Sends a client's requests until they are answered: finds the leader, retries, and matches answers to requests. */
import type { Address, Answer, SessionHeader, Operation, Request } from '../../engine/protocol/wire';
import { Latency, nextPause } from './pauses';

/** A request without its addresses and its ID. */
export type Body = (Operation<'type'> & Partial<SessionHeader>) | { type: 'open_session' };

/** A host may refuse a request itself, and say why in `error`. udp-replica.mjs does. */
type Reply = Answer & { error?: unknown };

/** `attempts` counts the calls of `send`. `mayHaveLeft` is false only if the first of them threw at once. */
export type Ending =
  | { kind: 'answer'; answer: Reply; attempts: number }
  | { kind: 'send failed'; cause: unknown; mayHaveLeft: boolean }
  | { kind: 'timeout' };

interface AskOptions {
  /** Asks only this replica, once. */
  to?: Address | undefined;
  /** Ends the request with a timeout. */
  signal: AbortSignal;
  /** Called if a request with `to` seems lost. It still waits for a late answer, but causes no more load. */
  onSilence?: () => void;
}

interface Pending extends AskOptions {
  id: string;
  body: () => Body;
  resolve: (ending: Ending) => void;
  attempts: number;
  /** When the attempts went to each replica. */
  sentAt: Map<Address, number[]>;
  /** Where the last attempt went. */
  target: Address;
  /** How many answers the client had got from leaders by then. */
  answersBefore: number;
  /** How many redirects it has followed since its last pause. */
  redirects: number;
  firstPauseMs: number;
  pauseMs: number;
  timer?: ReturnType<typeof setTimeout>;
}

export class Requests {
  readonly #id: Address;
  readonly #replicas: readonly Address[];
  readonly #send: (message: Request) => unknown;
  readonly #pending = new Map<unknown, Pending>();

  /** An earlier client with the same ID may still get answers, so the IDs of requests must differ from its IDs. */
  readonly #prefix = crypto.getRandomValues(new Uint32Array(2)).join('-');
  #count = 0;

  /** The replica that is most likely the leader. */
  #leader: Address;
  /** The replica that was last tried for lack of a leader. Redirects do not move this, so every replica gets its turn. */
  #turn = 0;
  #answers = 0;
  readonly #latency = new Latency();

  constructor(id: Address, replicas: readonly Address[], send: (message: Request) => unknown) {
    this.#id = id;
    this.#replicas = replicas;
    this.#send = send;
    this.#leader = replicas[0]!;
  }

  /** Sends a request until it ends. `body` is called for each attempt. All attempts have one ID, so a late answer counts. */
  ask(body: () => Body, options: AskOptions): Promise<Ending> {
    if (options.signal.aborted) return Promise.resolve({ kind: 'timeout' });

    return new Promise((resolve) => {
      const pauseMs = this.#latency.firstPause();
      const request: Pending = {
        ...options,
        id: `${this.#prefix}-${++this.#count}`,
        body,
        resolve,
        attempts: 0,
        target: this.#leader,
        sentAt: new Map(),
        answersBefore: 0,
        redirects: 0,
        firstPauseMs: pauseMs,
        pauseMs,
      };
      this.#pending.set(request.id, request);

      options.signal.addEventListener('abort', () => {
        // Without this, calls that time out before their first retry would ask a dead replica forever.
        if (this.#pending.has(request.id)) this.#suspect(request);
        this.#end(request, { kind: 'timeout' });
      });
      this.#attempt(request);
    });
  }

  receive(message: unknown): void {
    const answer = (typeof message === 'string' ? parse(message) : message) as Reply | null | undefined;
    const request = this.#pending.get(answer?.MID);
    if (!answer || !request || answer.dst !== this.#id || !this.#replicas.includes(answer.src)) return;

    const { type } = request.body();
    if (!isAnswerTo(type, answer)) return;

    if (request.to !== undefined) {
      if (answer.src === request.to) this.#end(request, { kind: 'answer', answer, attempts: 1 });
      return;
    }
    if (answer.type === 'redirect') {
      this.#follow(request, answer);
      return;
    }

    // In the CS 3700 protocol, a plain "fail" means "try again". For a compare-and-set, it is the result.
    const isPlainFail = answer.type === 'fail' && !answer.sessionExpired && answer.error === undefined;
    if (isPlainFail && type !== 'compare_and_set') return;

    // Any host can refuse a request, and one that refuses everything must not get the next call too.
    if (answer.error === undefined) this.#noteLeader(request, answer.src);
    else this.#suspect(request);

    this.#end(request, { kind: 'answer', answer, attempts: request.attempts });
  }

  #noteLeader({ sentAt, firstPauseMs }: Pending, leader: Address): void {
    this.#leader = leader;
    this.#answers++;

    const [first, second] = sentAt.get(leader) ?? [];
    if (first === undefined) return;
    this.#latency.note(performance.now() - first, { wasRepeated: second !== undefined, firstPauseMs });
  }

  #attempt(request: Pending): void {
    request.attempts++;
    request.target = request.to ?? this.#leader;
    request.sentAt.set(request.target, [...(request.sentAt.get(request.target) ?? []), performance.now()]);
    request.answersBefore = this.#answers;

    // `send` may pass the answer to `receive` before it returns, so the timer must be set first.
    clearTimeout(request.timer);
    request.timer = setTimeout(() => this.#retry(request), request.pauseMs);

    const fail = (cause: unknown, mayHaveLeft: boolean) => {
      // Over TCP, sending to a dead replica fails. The next call must not try the same one.
      if (this.#pending.has(request.id)) this.#suspect(request);
      this.#end(request, { kind: 'send failed', cause, mayHaveLeft });
    };
    const message = {
      src: this.#id,
      dst: request.target,
      leader: 'FFFF',
      MID: request.id,
      ...request.body(),
    };
    const send = this.#send;
    try {
      // A promise such as that of `fetch` also rejects if the connection breaks after the request has arrived.
      Promise.resolve(send(message)).catch((cause: unknown) => fail(cause, true));
    } catch (cause) {
      fail(cause, request.attempts > 1);
    }
  }

  #retry(request: Pending): void {
    if (request.to !== undefined) {
      request.onSilence?.();
      return;
    }

    this.#suspect(request);
    request.redirects = 0;
    request.pauseMs = nextPause(request.pauseMs);
    this.#attempt(request);
  }

  /** Turns to another replica, unless the one that left this request unanswered has served others meanwhile. */
  #suspect(request: Pending): void {
    if (request.to !== undefined || request.target !== this.#leader) return;
    if (this.#answers > request.answersBefore) return;

    const count = this.#replicas.length;
    this.#turn = (this.#turn + 1) % count;
    if (this.#replicas[this.#turn] === request.target) this.#turn = (this.#turn + 1) % count;
    this.#leader = this.#replicas[this.#turn]!;
  }

  #follow(request: Pending, { src, leader }: Answer): void {
    if (src !== request.target || leader === src || !this.#replicas.includes(leader)) return;

    // Replicas with outdated beliefs may name each other. The request then waits for its pause to end.
    if (++request.redirects >= this.#replicas.length) return;

    this.#leader = leader;
    this.#attempt(request);
  }

  #end(request: Pending, ending: Ending): void {
    clearTimeout(request.timer);
    this.#pending.delete(request.id);
    request.resolve(ending);
  }
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** The message comes from the network, so its fields may be anything. */
function isAnswerTo(asked: Body['type'], answer: Reply): boolean {
  if (answer.type !== 'ok') return ['fail', 'redirect'].includes(answer.type);

  if (asked === 'get') return typeof answer.value === 'string';
  return asked !== 'open_session' || Number.isSafeInteger(answer.session);
}
