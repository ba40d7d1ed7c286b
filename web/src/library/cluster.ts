import { newRun } from '../engine/run/new-run';
import { leaderRow } from '../engine/protocol/packed';
import type { History } from '../engine/pkg/raft_playground.js';
import type { Action } from '../engine/protocol/protocol';
import { fragmentOf, readLink } from '../share/link';
import type { SharedRun } from '../share/shared-run';
import {
  checkDuration,
  checkNoMore,
  checkReplica,
  checkReplicas,
  checkText,
  extraArguments,
  isObject,
  jsonCopy,
} from './arguments';
import { clientOf, DEFAULT_TIMEOUT_MS, type Call, type CallResult, type ClusterClient } from './client';
import { waitFor, waitUntil, type WaitOptions } from './conditions';
import { configure } from './configure';
import { core } from './core';
import { Driver } from './driver';
import { elect } from './elect';
import { Refused, refusing } from './refused';
import { withTimeStopped } from './turns';

/**
 * A simulated Raft cluster with a key-value store, on the same engine as the page.
 *
 * Virtual time passes only while the program waits, so the same program and seed give the same run. That no longer
 * holds if one task awaits a real timer or a file while another waits for the cluster.
 *
 * The run ends if it breaks an invariant, or reaches `end_ms`, one day, 10 million events, 500,000 requests or 50 MB of
 * keys and values. Calls then fail with an `Error` that says why, but `history` still works, and so does `link` if the
 * run fits.
 */
export class Cluster {
  /** `S1`, `S2` and so on. */
  readonly replicas: readonly string[];
  readonly clients: readonly ClusterClient[];
  readonly #scenario: string;
  readonly #driver: Driver;
  /** The stores that `store` has read last, by replica. A condition may ask for one after every event. */
  readonly #stores = new Map<string, { digest: string; store: Map<string, string> }>();
  /** When `leader` last returned, in µs. */
  #leaderFoundAt = -1;

  /**
   * Takes a scenario's keys. By default, there are five replicas, and one client that retries and has a session.
   * Throws a `Refused` if a key is unknown or its value is invalid.
   */
  constructor(scenario: object = {}) {
    this.#scenario = JSON.stringify(withDefaults(jsonCopy(scenario, 'scenario')));
    refusing(() => core.checkNewValues(this.#scenario, 'scenario'));
    this.#driver = new Driver(this.#scenario);

    const { replicas, clients } = this.#driver.read((run) => run.settings());
    this.replicas = Object.freeze(names('S', replicas));
    this.clients = Object.freeze(
      names('C', clients).map((name) => clientOf(name, (call) => serve(this.#driver, name, call))),
    );
  }

  /** The virtual time, in ms. */
  get now(): number {
    return this.#driver.now / 1000;
  }

  /** The hash of the trace so far. Equal runs have equal hashes. */
  get hash(): string {
    return this.#driver.read((run) => run.hash());
  }

  /**
   * Fires a replica's election timer, again if needed, and resolves at the event that makes it the leader. Does nothing
   * if it leads already, and has not been replaced. If it cannot win, rejects with an `Unavailable` that says why.
   *
   * With `pre_vote`, `check_quorum` or leases, voters refuse candidates for one election timeout after they heard a
   * leader. This call waits that out if the leader is gone, and rejects if it is alive.
   */
  elect(replica: string): Promise<void>;
  async elect(replica: string, ...rest: unknown[]): Promise<void> {
    checkOneReplica(replica, rest, 'elect');
    await elect(this.#driver, replica);
  }

  /** Stops a replica, which loses everything that is not durable. */
  crash(replica: string): void;
  crash(replica: string, ...rest: unknown[]): void {
    checkOneReplica(replica, rest, 'crash');
    this.act({ do: 'crash', replica });
  }

  /** Starts a replica again from its disk. If it is running or paused, it crashes first. */
  restart(replica: string): void;
  restart(replica: string, ...rest: unknown[]): void {
    checkOneReplica(replica, rest, 'restart');

    const isUp = this.replicas.includes(replica) && this.evaluate(`${replica}.up`) === 'true';
    if (isUp) this.act({ do: 'crash', replica });
    this.act({ do: 'restart', replica });
  }

  /** Stops a replica's process. It keeps its memory, and messages to it wait. Throws a `Refused` if it is down. */
  pause(replica: string): void;
  pause(replica: string, ...rest: unknown[]): void {
    checkOneReplica(replica, rest, 'pause');
    this.act({ do: 'pause', replica });
  }

  /** Lets a paused replica go on. */
  resume(replica: string): void;
  resume(replica: string, ...rest: unknown[]): void {
    checkOneReplica(replica, rest, 'resume');
    this.act({ do: 'resume', replica });
  }

  /** Cuts the link from one replica to another, in that direction only. `heal` or a new `partition` ends that. */
  cut(from: string, to: string): void;
  cut(from: string, to: string, ...rest: unknown[]): void {
    checkNoMore(rest, 'cut', 'only the two ends of one link');
    checkReplica(from, 'from');
    checkReplica(to, 'to');
    if (from === to) throw new Refused({ place: 'to', message: `expected another replica than ${from}` });

    this.act({ do: 'cut', links: [[from, to]] });
  }

  /**
   * Cuts each list of replicas off from all others, instead of any earlier partition. The replicas in no list stay
   * together. Clients still reach every replica.
   */
  partition(side: readonly string[], ...otherSides: (readonly string[])[]): void {
    const sides = [side, ...extraArguments(otherSides)] as string[][];
    for (const one of sides) checkReplicas(one, 'side');

    const named = new Set(sides.flat());
    const others = this.replicas.filter((replica) => !named.has(replica));
    const groups = others.length > 0 ? [...sides, others] : sides;
    if (groups.length < 2 || sides.some((one) => one.length === 0)) {
      throw new Refused({ place: 'side', message: 'expected some of the replicas, but not all' });
    }
    this.act({ do: 'partition', groups });
  }

  /** Heals all links. */
  heal(): void;
  heal(...rest: unknown[]): void {
    checkNoMore(rest, 'heal', 'no arguments, and heals all links');
    this.act({ do: 'heal' });
  }

  /**
   * Makes exactly these replicas the members, all as voters, and waits until that configuration is committed. Asks
   * again after a refusal or a change of leader. After 10 s, rejects with an `Unavailable`, but the change may still
   * happen. A removed replica keeps running.
   */
  configure(voters: readonly string[]): Promise<void>;
  async configure(voters: readonly string[], ...rest: unknown[]): Promise<void> {
    checkNoMore(rest, 'configure', 'only one array of voters');
    checkReplicas(voters, 'voters');
    if (voters.length === 0) throw new Refused({ place: 'voters', message: 'expected at least one replica' });

    const unknown = voters.find((voter) => !this.replicas.includes(voter));
    if (unknown !== undefined) {
      const message = `there is no replica ${JSON.stringify(unknown)}: expected S1 to S${this.replicas.length}`;
      throw new Refused({ place: 'voters', message });
    }

    const inOrder = this.replicas.filter((replica) => voters.includes(replica));
    await configure(this.#driver, this.replicas, inOrder);
  }

  /**
   * Runs any action of a scenario now, so without `at_ms`. Throws a `Refused` if it is invalid, if Raft refuses
   * it at once, or if it has no effect. To change the members, use `configure`.
   */
  act(action: Action): void;
  act(action: Action, ...rest: unknown[]): void {
    checkNoMore(rest, 'act', 'only one action');

    const copy = jsonCopy(action, 'action');
    if (copy.do === 'tune') refusing(() => core.checkNewValues(copy, 'action'));
    this.#driver.act(copy);
  }

  /** Waits in virtual time. */
  async sleep(ms: number): Promise<void> {
    checkDuration(ms, 'ms');
    await this.#driver.wait(ms);
  }

  /**
   * Waits until `condition` returns true. It is called after each event, and may look at the cluster, but neither act
   * nor wait. If it throws, this call rejects with that error. At its timeout, it rejects with an `Unavailable`.
   */
  async waitUntil(condition: () => boolean, options: WaitOptions = {}): Promise<void> {
    const given: unknown = condition;
    if (typeof given !== 'function')
      throw new Refused({ place: 'condition', message: 'expected a function' });

    await waitUntil(this.#driver, condition, options);
  }

  /**
   * Waits until an expression in the page's language for predicates is true: `S2.commitIndex = 3`. At its timeout,
   * it rejects with an `Unavailable`.
   */
  async waitFor(expression: string, options: WaitOptions = {}): Promise<void> {
    checkText(expression, 'expression', 'pass one such as "S1.term = 2"');
    await waitFor(this.#driver, expression, options);
  }

  /**
   * The leader of the highest term. A leader that is cut off counts until another is elected. Waits up to 10 s for
   * one, and then rejects with an `Unavailable`.
   */
  async leader(): Promise<string> {
    // A loop that polls for another leader would never end if no time passed.
    if (this.#leaderFoundAt === this.#driver.now) await this.#driver.wait(1);

    let leader: string | undefined;
    const isReached = () => {
      leader = this.#currentLeader();
      return leader !== undefined;
    };
    await this.#driver.wait(DEFAULT_TIMEOUT_MS, { isReached });

    if (leader === undefined) throw this.#driver.giveUp(`no leader after ${DEFAULT_TIMEOUT_MS} ms`, 'fail');

    this.#driver.lastCall.endWait();
    this.#leaderFoundAt = this.#driver.now;
    return leader;
  }

  /** What one replica has applied so far. This sends no message, and takes no time. */
  store(replica: string): Map<string, string> {
    checkReplica(replica, 'replica');
    const digest = this.#driver.read((run) => refusing(() => run.store_digest(replica)));
    const last = this.#stores.get(replica);
    if (last?.digest === digest) return new Map(last.store);

    const texts = this.#driver.read((run) => run.keys_and_values(replica));
    const store = new Map<string, string>();
    for (let nth = 0; nth < texts.length; nth += 2) store.set(texts[nth]!, texts[nth + 1]!);

    this.#stores.set(replica, { digest, store });
    return new Map(store);
  }

  /** The value of an expression in the page's language for predicates, as text: `S4.voter` gives `'true'`. */
  evaluate(expression: string): string {
    checkText(expression, 'expression', 'pass one such as "S1.term"');
    return this.#driver.read((run) => refusing(() => run.evaluate(expression)));
  }

  /**
   * Stops virtual time for good, so that a program with loops in the background can end. Calls that wait for the
   * cluster never settle, and actions do nothing. `store`, `evaluate`, `history` and `link` still work.
   */
  stop(): void {
    this.#driver.stop();
  }

  /** All requests and answers so far, for `checkLinearizable`. */
  history(): History {
    const history = this.#driver.read((run) => run.history());

    // The store answers with an empty value if the key is not set, and `get` returns `null` for that.
    for (const operation of history.operations) {
      if (operation.result === '') operation.result = null;
    }
    return history;
  }

  /**
   * An address that opens this run, at this moment, in the playground at `site`. If a call has failed, the page
   * says why. Rejects with a `Refused` if the run is too long for a link, which holds 2 million events and about 4,000
   * short requests (under 1,000 with UUIDs).
   */
  async link(site: string): Promise<string> {
    const page = pageAt(site);

    const { title, seed, revision } = this.#driver.read((run) => run.settings());
    const { processed } = this.#driver.read((run) => run.counters());
    const violation = this.#driver.read((run) => run.violation());
    const shared: SharedRun = {
      scenario: { text: this.#scenario, name: title },
      seed,
      actions: [...this.#driver.actions],
      moment: { now: this.#driver.now, processed, hash: this.hash },
      // An invariant usually breaks before any client notices, so the history would still say "Linearizable".
      view: violation ? {} : { foot: 'history' },
      revision,
    };

    const failure = this.#driver.lastCall.failureAt(this.hash);
    if (failure) shared.failure = failure;

    const fragment = await withTimeStopped(() => checkedFragmentOf(shared));
    return new URL(fragment, page).href;
  }

  #currentLeader(): string | undefined {
    const replicas = this.#driver.read((run) => run.replicas());
    return this.replicas[leaderRow({ replicas })];
  }
}

async function serve(driver: Driver, client: string, { op, to, timeoutMs }: Call): Promise<CallResult> {
  // The rejection takes a turn. Otherwise a loop that catches it would block everything, even a test's timeout.
  if (driver.hasEnded) await driver.wait(0);

  const number = driver.act({ do: 'request', client, to: to ?? 'leader', ...op });
  await driver.wait(timeoutMs, { request: number });
  const result = driver.read((run) => run.answer(number)!);

  if (result.outcome === 'ok' || result.outcome === 'fail') driver.lastCall.succeed();
  else driver.lastCall.fail({ kind: 'request', request: number, at: driver.now });

  // To the caller, a request that an action has given up is like one without an answer.
  return { ...result, outcome: result.outcome === 'given up' ? '' : result.outcome };
}

function checkOneReplica(replica: string, rest: readonly unknown[], call: string): void {
  checkReplica(replica, 'replica');
  checkNoMore(rest, call, 'only one replica, so call it once for each');
}

function names(letter: string, count: number): string[] {
  return Array.from({ length: count }, (_, nth) => `${letter}${nth + 1}`);
}

function withDefaults(scenario: object): object {
  const merged: Record<string, unknown> = newRun('Your program’s run');

  for (const [key, value] of Object.entries(scenario) as [string, unknown][]) {
    // With one of these keys, the core would read the scenario as a test file.
    if (key === 'lifetime' || key === 'requests') {
      throw new Refused({
        place: 'scenario',
        message: `unknown key "${key}": only CS 3700 test files have it`,
      });
    }

    // A section such as `network` keeps the defaults of its other keys.
    const usual = merged[key];
    merged[key] = isObject(usual) && isObject(value) ? { ...usual, ...value } : value;
  }
  return merged;
}

function pageAt(site: string): URL {
  try {
    const page = new URL(site);
    // "localhost:8080" is a valid address too, with the protocol "localhost:".
    if (page.protocol === 'http:' || page.protocol === 'https:') return page;
  } catch {
    // It is refused below.
  }
  throw new Refused({ place: 'site', message: 'expected an address such as http://localhost:8080/' });
}

/** Reads the link as the page will, so that nobody gets a link that does not open. */
async function checkedFragmentOf(run: SharedRun): Promise<string> {
  const fragment = await fragmentOf(run);
  const read = await readLink(fragment);
  if (!('place' in read)) return fragment;

  throw new Refused({ place: 'run', message: `it is too long for a link: ${read.place} ${read.message}` });
}
