import type { History } from '../../engine/pkg/raft_playground.js';
import type { Address, Request } from '../../engine/protocol/wire';
import { checkAddress, checkObject, checkSize } from '../arguments';
import { clientOf, Unavailable } from '../client';
import type { Call, CallResult, Client, ClusterClient } from '../client';
import { Refused } from '../refused';
import { continueAfter, recorded } from './recording';
import { Requests, type Body, type Ending } from './requests';
import { Sessions } from './sessions';
import { Slots } from './slots';

interface RemoteClientOptions {
  /** This client's own ID, to which the replicas address their answers. */
  id: Address;
  /** All replicas that may become the leader. */
  replicas: readonly Address[];
  /** Sends a message to the replica `message.dst`. It may lose the message. Throw at once only if nothing was sent. */
  send: (message: Request) => unknown;
}

/**
 * A client of real replicas, with the same calls as the clients of a `Cluster`. It has no socket of its own: it calls
 * `send` for each message, and you pass each incoming one to `receive`.
 *
 * It finds the leader and retries, and each write takes effect at most once. In a call's options, `to` is a replica's ID,
 * and `timeout_ms` is real time. After a timeout, the client sends that request no more. An idle client holds no timer.
 */
export class RemoteClient implements Client {
  /** The option `id`. */
  readonly name: string;

  // Like those of a `Cluster`'s client, these calls also work if they are copied to another object.
  readonly get: Client['get'];
  readonly put: Client['put'];
  readonly delete: Client['delete'];
  /** Sets the key only if its value is `expect`, and returns whether it did. A `value` of `null` removes the key. */
  readonly compareAndSet: ClusterClient['compareAndSet'];

  readonly #replicas: readonly Address[];
  readonly #requests: Requests;
  readonly #sessions: Sessions;
  readonly #slots = new Slots();
  #history: History | undefined;

  /** Throws a `Refused` if an option is invalid. */
  constructor(options: RemoteClientOptions) {
    checkOptions(options);

    this.name = options.id;
    this.#replicas = [...new Set(options.replicas)];
    this.#requests = new Requests(options.id, this.#replicas, options.send);
    this.#sessions = new Sessions(this.#requests);

    const calls = clientOf(options.id, (call) =>
      this.#history ? recorded(this.#history, this.name, call, () => this.#serve(call)) : this.#serve(call),
    );
    this.get = calls.get.bind(calls);
    this.put = calls.put.bind(calls);
    this.delete = calls.delete.bind(calls);
    this.compareAndSet = calls.compareAndSet.bind(calls);
  }

  /** Takes a message: an object, or its JSON text. Ignores whatever is not an answer that this client waits for. */
  receive(message: unknown): void {
    this.#requests.receive(message);
  }

  /**
   * Records this client's calls from now on, and returns the history, for `checkLinearizable`. Pass that history to the
   * `record` of every other client in this process.
   */
  record(history: History = { operations: [] }): History {
    checkObject(history, 'history');
    if (!Array.isArray(history.operations))
      throw new Refused({ place: 'history.operations', message: 'expected an array' });

    continueAfter(history);
    this.#history = history;
    return history;
  }

  async #serve(call: Call): Promise<CallResult> {
    const { op: type, ...texts } = call.op;
    for (const [place, text] of Object.entries(texts)) checkSize(text, place);
    if (call.to !== undefined && !this.#replicas.includes(call.to)) {
      const message = `there is no replica ${JSON.stringify(call.to)}: expected one of ${this.#replicas.join(', ')}`;
      throw new Refused({ place: 'options.to', message });
    }

    const timeout = new AbortController();
    const timer = setTimeout(() => timeout.abort(), call.timeoutMs);
    const release = await this.#slots.take(timeout.signal, call.timeoutMs);

    try {
      if (release === undefined)
        throw notSent(call, `too many other calls were waiting for ${call.timeoutMs} ms`);

      const body = { type, ...texts } as Body;
      if (type !== 'get') return await this.#write(call, body, timeout.signal, release);

      // Executing a get twice does no harm, so it needs no session.
      const ending = await this.#requests.ask(() => body, {
        to: call.to,
        signal: timeout.signal,
        onSilence: release,
      });
      return resultOf(call, ending);
    } finally {
      clearTimeout(timer);
      release?.();
    }
  }

  async #write(call: Call, body: Body, signal: AbortSignal, onSilence: () => void): Promise<CallResult> {
    const session = await this.#sessions.current(signal);
    if ('kind' in session) {
      if (session.kind === 'send failed') throw sendFailed(call, session.cause, 'fail');
      if (session.kind === 'answer') throw notSent(call, `${session.answer.src} refused to open a session`);
      throw notSent(call, `no session could be opened in ${call.timeoutMs} ms`);
    }

    const sequence = session.begin();
    const numbered = () => ({ ...body, ...session.headerOf(sequence) });
    const ending = await this.#requests.ask(numbered, { to: call.to, signal, onSilence });
    session.end(sequence);

    const result = resultOf(call, ending);
    if (result.outcome === 'expired') this.#sessions.expire(session);
    return result;
  }
}

function resultOf(call: Call, ending: Ending): CallResult {
  if (ending.kind === 'timeout') return { outcome: '' };

  const isGet = call.op.op === 'get';
  if (ending.kind === 'send failed') {
    throw sendFailed(call, ending.cause, ending.mayHaveLeft && !isGet ? 'unknown' : 'fail');
  }

  const { answer } = ending;
  if (answer.type === 'ok') return { outcome: 'ok', value: answer.value };

  if (answer.type === 'fail') {
    if (answer.sessionExpired) return { outcome: 'expired' };
    if (answer.error === undefined && call.op.op === 'compare_and_set') return { outcome: 'fail' };
  }

  // The network may repeat a write, and the replica may serve that copy.
  if (answer.type === 'redirect') {
    if (isGet) return { outcome: 'redirect' };
    throw new Unavailable(
      `${call.what} was redirected by ${answer.src}, but a copy may still take effect`,
      'unknown',
    );
  }
  const reason = typeof answer.error === 'string' ? `: ${answer.error}` : '';
  throw new Unavailable(`${call.what} was refused by ${answer.src}${reason}`, isGet ? 'fail' : 'unknown');
}

function notSent({ what }: Call, reason: string): Unavailable {
  return new Unavailable(`${what} was not sent, because ${reason}`, 'fail');
}

function sendFailed({ what }: Call, cause: unknown, outcome: Unavailable['outcome']): Unavailable {
  const happened =
    outcome === 'fail' ? 'could not be sent' : 'may still take effect, although sending it failed';
  const reason = cause instanceof Error ? `: ${cause.message}` : '';

  const error = new Unavailable(`${what} ${happened}${reason}`, outcome);
  error.cause = cause;
  return error;
}

function checkOptions(options: RemoteClientOptions): void {
  checkObject(options, 'options');
  const { id, replicas, send, ...others } = options as Record<keyof RemoteClientOptions, unknown>;

  const [unknown] = Object.keys(others);
  if (unknown !== undefined) {
    throw new Refused({ place: `options.${unknown}`, message: 'unknown key: expected id, replicas or send' });
  }

  checkAddress(id, 'options.id');
  if (!Array.isArray(replicas) || replicas.length === 0) {
    throw new Refused({ place: 'options.replicas', message: 'expected an array with at least one ID' });
  }
  for (const [nth, replica] of replicas.entries()) checkAddress(replica, `options.replicas[${nth}]`);

  if (replicas.includes(id)) throw new Refused({ place: 'options.id', message: 'a replica has the same ID' });
  if (typeof send !== 'function')
    throw new Refused({ place: 'options.send', message: 'expected a function' });
}
