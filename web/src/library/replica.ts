import { Replica as Core } from '../engine/pkg/raft_playground.js';
import type {
  Invitation,
  Membership,
  Output,
  RaftSettings as Settings,
  ReplicaOptions,
  Status,
} from '../engine/pkg/raft_playground.js';
import type { Address, Write } from '../engine/protocol/wire';
import { core } from './core';
import { Refused, refusing } from './refused';

/** Timing and batching, with the same fields and defaults as a scenario's `raft` key. */
export type RaftSettings = Partial<Settings>;

/** The options of a replica, with its writes in any iterable, such as a generator that reads a large file. */
type Options = Omit<ReplicaOptions, 'durable'> & { durable?: Iterable<Write> };

/** The output of {@link Replica.requestInvitation}. Carry it out like any other. */
export interface InvitationOutput extends Output {
  /** The option `join` for the replica; `null` if there is none yet. */
  invitation: Invitation | null;
}

/** The heartbeat round that was started for each request. It is kept here so that a host cannot copy it to another. */
const rounds = new WeakMap<InvitationRequest, [term: number, round: number]>();

/** An answered request must start no more rounds. One of them could confirm a deposed leader for a later disk. */
const answered = new WeakSet<InvitationRequest>();

/** One empty disk's request for an invitation. Pass it to {@link Replica.requestInvitation}. */
export class InvitationRequest {
  readonly id: Address;

  /** A request for the replica `id`, which has stopped and will never use its old disk again. */
  constructor(id: Address) {
    if (typeof id !== 'string') throw new Refused({ place: 'id', message: "expected a replica's address" });
    this.id = id;
    rounds.set(this, [0, 0]);
  }
}

/**
 * One replica of a Raft cluster with a key-value store. The host owns the clock, the network and the disk.
 *
 * The host reports each event with the current time: milliseconds on a monotonic clock, such as
 * `performance.now()`. Each call returns an {@link Output}. Carry out outputs one at a time: first make the
 * `writes` durable, then send the `messages`. Safety needs nothing else, except for `lease` reads, which also need
 * good clocks. Messages may be lost, duplicated and reordered.
 *
 * An invalid message is refused in the output and changes nothing; `receive` does not throw.
 */
export class Replica {
  readonly #core: Core;
  #deadline: number | null;

  /**
   * Starts a replica at time `now`. Throws a `Refused` if the options are invalid.
   *
   * It needs its earlier writes as `durable`, an invitation as `join`, or `create` at a new cluster's first start. After
   * `create`, store {@link durable} at once, so that even a replica that has not voted yet can restart.
   */
  constructor(options: Options, now: number) {
    this.#core = refusing(() => startCore(options, now));
    this.#deadline = this.hello().deadline;
  }

  /** A replica's first message, `hello`, which tells the CS 3700 grader that it is running. */
  hello(): Output {
    return this.#noted(this.#core.hello());
  }

  /**
   * Handles a message: an object, or its JSON text from a datagram.
   *
   * Another Raft implementation may leave these fields out of an `AppendEntriesResponse`:
   *
   * - `round` defaults to the oldest unanswered request's.
   * - On success, `matchIndex` defaults to the last index of whichever unanswered request ends earliest.
   * - On rejection, `prevLogIndex` defaults to the newest request's. `rejectHint`, the last index that may match,
   *   defaults to one less. `logTerm`, the follower's term at that index, defaults to the response's `term`.
   */
  receive(message: unknown, now: number): Output {
    return this.#noted(this.#core.receive(message, now));
  }

  /** Fires the timers that are due. An early tick does nothing. */
  tick(now: number): Output {
    return this.#noted(this.#core.tick(now));
  }

  /** Hands the leadership over (dissertation §3.10), if this replica leads. */
  transfer(to: Address, now: number): Output {
    return this.#noted(this.#core.transfer(to, now));
  }

  /** Changes the membership to exactly these replicas (§6), if this replica leads. */
  configure(configuration: Membership, now: number): Output {
    return this.#noted(this.#core.configure(configuration, now));
  }

  /** The voters of the committed configuration; `null` unless this replica leads and is ready for a membership change. */
  voters(): Address[] | null {
    return this.#core.voters();
  }

  /**
   * Asks for the option `join` for a replica with an empty disk. Repeat the call with the same request, and carry out
   * each output, until one has an `invitation`. You may ask any replica at any time.
   *
   * Only a leader invites, after the replica's removal is committed and a round of heartbeats has confirmed that it still
   * leads. An invitation is only for the disk that asked, so a request is answered only once, and is `refused` after
   * that. Throws a `Refused` if there is no such replica.
   */
  requestInvitation(request: InvitationRequest, now: number): InvitationOutput {
    const round = rounds.get(request);
    if (round === undefined)
      throw new Refused({ place: 'request', message: 'expected a new InvitationRequest(id)' });

    if (answered.has(request)) {
      const refused = {
        place: 'request',
        message: 'it was already answered: each disk needs a new InvitationRequest',
      };
      return { writes: [], messages: [], deadline: this.#deadline, refused, invitation: null };
    }

    const [output, invitation, nextRound] = refusing(() =>
      this.#core.request_invitation(request.id, ...round, now),
    );
    rounds.set(request, nextRound);
    if (invitation !== null) answered.add(request);
    return { ...this.#noted(output), invitation };
  }

  /**
   * Replaces the applied entries by a snapshot of the store (§7). To shrink your file too, store {@link durable} instead
   * of all earlier writes.
   *
   * A large snapshot is costly, so this does nothing if the keys and values exceed 64 MiB, or if they exceed both 1 MiB
   * and half of the log.
   */
  compact(now: number): Output {
    return this.#noted(this.#core.compact(now));
  }

  /** When the replica needs a `tick`, in ms; `null` if no timer is running. */
  deadline(): number | null {
    return this.#deadline;
  }

  /** The whole durable state as one write. A host may store it instead of all earlier writes. */
  durable(): Write {
    return this.#core.durable();
  }

  status(): Status {
    return this.#core.status();
  }

  /** Frees the replica's memory. Do not use it afterwards. */
  free(): void {
    this.#core.free();
  }

  #noted(output: Output): Output {
    this.#deadline = output.deadline;
    return output;
  }
}

/** Passes the writes one by one, because a long log does not fit into one string. */
function startCore(options: Options, now: number): Core {
  const { durable = [], create = false, ...others } = { ...options };
  core.checkNewValues(others, 'options');
  if (typeof create !== 'boolean')
    throw new Refused({ place: 'options.create', message: 'expected true or false' });

  let writeCount = 0;
  function* writes(): Generator<Write> {
    for (const write of durable) {
      writeCount++;
      yield write;
    }
  }

  // The core says what is wrong with an invalid `durable`.
  const forCore = isIterable(durable) ? others : { ...others, durable };
  const started = new Core(forCore, isIterable(durable) ? writes() : [], core.freshSeed(), now);

  const message = whyNoStart(create, writeCount > 0 || Boolean(others.join));
  if (message === undefined) return started;

  started.free();
  throw new Refused({ place: 'options.create', message });
}

/** A former member that starts empty has forgotten its votes and its log, and can elect a leader that lacks a put. */
function whyNoStart(creates: boolean, hasPast: boolean): string | undefined {
  if (creates && hasPast) {
    return 'this replica has writes or an invitation, so its cluster exists. Set create only for the first start';
  }
  if (!creates && !hasPast) {
    return 'this replica has no earlier writes in durable, and no invitation in join. If it has lost its disk, it must join again. Only for the first start of a new cluster, set create: true';
  }
  return undefined;
}

function isIterable(value: unknown): value is Iterable<unknown> {
  return typeof value === 'object' && value !== null && Symbol.iterator in value;
}
