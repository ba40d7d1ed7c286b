import type { Op } from '../engine/protocol/protocol';
import { checkDuration, checkObject, checkReplica, checkText } from './arguments';
import { Refused } from './refused';

export interface RequestOptions {
  /**
   * Asks only this replica, once. A follower fails the request, but keeps it waiting while it knows no leader.
   * By default, the client looks for the leader and retries.
   */
  to?: string;
  /** In virtual time. The default is 10,000. */
  timeout_ms?: number;
}

/**
 * A client of a `Cluster`. Keys and values are strings of 1 to 10,000 bytes, and a key that is not set is `null`.
 * A call rejects with a `Refused` if an argument is invalid, and with an `Unavailable` if the cluster does not serve it.
 * Calls that overlap can take effect in any order, even those of one client.
 */
export interface Client {
  /** `C1`, `C2` and so on. */
  readonly name: string;
  get(key: string, options?: RequestOptions): Promise<string | null>;
  put(key: string, value: string, options?: RequestOptions): Promise<void>;
  delete(key: string, options?: RequestOptions): Promise<void>;
  /** Sets the key only if its value is `expect`, and returns whether it did. */
  compareAndSet(
    key: string,
    expect: string | null,
    value: string,
    options?: RequestOptions,
  ): Promise<boolean>;
}

/** What `cluster.clients` holds. Programs may implement `Client`, so new abilities go here. */
export interface ClusterClient extends Client {
  /** Sets the key only if its value is `expect`, and returns whether it did. A `value` of `null` removes the key. */
  compareAndSet(
    key: string,
    expect: string | null,
    value: string | null,
    options?: RequestOptions,
  ): Promise<boolean>;
}

/** The cluster did not serve a call. */
export class Unavailable extends Error {
  override readonly name = 'Unavailable';
  /** "fail": the request never takes effect. "unknown": it may have taken effect, or may still do so. */
  readonly outcome: 'fail' | 'unknown';

  constructor(message: string, outcome: 'fail' | 'unknown') {
    super(message);
    this.outcome = outcome;
  }
}

export const DEFAULT_TIMEOUT_MS = 10_000;

/** A call whose arguments are checked. */
export interface Call {
  op: Op;
  /** The only replica to ask, if there is one. */
  to: string | undefined;
  timeoutMs: number;
  /** The call in words, for errors. */
  what: string;
}

/** How a call ended. The store has executed it if the outcome is "ok" or "fail", and "" means a timeout. */
export interface CallResult {
  outcome: 'ok' | 'fail' | 'redirect' | 'expired' | '';
  value?: string | null | undefined;
}

type Serve = (call: Call) => Promise<CallResult>;

/** The four calls, with their checks, results and errors. `serve` takes a call to a simulated or a real cluster. */
export function clientOf(name: string, serve: Serve): ClusterClient {
  return {
    name,

    async get(key, options) {
      const { value } = await request(serve, name, { op: 'get', key }, options);
      // The store answers with an empty value if the key is not set.
      return value || null;
    },

    async put(key, value, options) {
      checkText(value, 'value', 'to remove a key, call delete');
      await request(serve, name, { op: 'put', key, value }, options);
    },

    async delete(key, options) {
      await request(serve, name, { op: 'delete', key }, options);
    },

    async compareAndSet(key, expect, value, options) {
      if (expect !== null) checkText(expect, 'expect', 'for a key that is not set, pass null');
      if (value !== null) checkText(value, 'value', 'to remove the key, pass null');

      const op: Op = { op: 'compare_and_set', key, expect: expect ?? '', value: value ?? '' };
      const { outcome } = await request(serve, name, op, options);
      return outcome === 'ok';
    },
  };
}

/** Sends a request, and returns its answer if the store has executed it. */
async function request(serve: Serve, client: string, op: Op, options: RequestOptions = {}) {
  checkText(op.key, 'key', 'a key needs at least one character');
  const { to, timeoutMs } = readOptions(options);

  const what = `${client}'s ${op.op} of ${JSON.stringify(op.key)}`;
  const result = await serve({ op, to, timeoutMs, what });

  switch (result.outcome) {
    case 'ok':
    case 'fail':
      return result;
    case 'redirect':
      throw new Unavailable(`${what} failed: ${to} redirected it to another replica`, 'fail');
    case 'expired':
      throw new Unavailable(`${what} may have taken effect, but its session has expired`, 'unknown');
    case '':
      throw new Unavailable(`${what} got no answer in ${timeoutMs} ms, and may still take effect`, 'unknown');
  }
}

function readOptions(options: RequestOptions): Pick<Call, 'to' | 'timeoutMs'> {
  checkObject(options, 'options');
  const { to = 'leader', timeout_ms: timeoutMs = DEFAULT_TIMEOUT_MS, ...others } = options;

  const [unknown] = Object.keys(others);
  if (unknown !== undefined) {
    throw new Refused({ place: `options.${unknown}`, message: 'unknown key: expected to or timeout_ms' });
  }
  checkReplica(to, 'options.to');
  checkDuration(timeoutMs, 'options.timeout_ms');
  return { to: to === 'leader' ? undefined : to, timeoutMs };
}
