/**
 * What the stage draws of stores, votes, repairs and commits, from a playback index. Whatever the events do not establish is left
 * out. Each event is read once, when a frame first needs it.
 */
import type { Commit, Mechanisms } from '../../protocol/mechanisms';
import type { TilesView } from '../../pkg/raft_playground';
import { KIND, MAX_WHOLE } from '../../protocol/protocol';
import type { EventOf, PlaybackEvent } from '../events';
import { lastBy, type Message, type ReplicaState, type PlaybackIndex } from '../playback-index';
import { appendContent, voteContent } from './message-content';
import { Clients } from './clients';
import { Elections } from './elections';
import { Exchanges, isAppend, isBetweenMembers } from './exchanges';
import { Replication } from './replication';
import { isUp, termAt } from './replica-states';
import { Stores } from './stores';

const readers = new WeakMap<PlaybackIndex, Reader>();

function readerAt(playbackIndex: PlaybackIndex, now: number): Reader {
  const reader = readers.get(playbackIndex) ?? new Reader(playbackIndex);
  readers.set(playbackIndex, reader);
  reader.readUpTo(now);
  return reader;
}

export const mechanismsAt = (playbackIndex: PlaybackIndex, now: number): Mechanisms =>
  readerAt(playbackIndex, now).at(now);

/** What the messages in flight carry, by id, as far as the playback tells. */
export function messageContentsAt(
  playbackIndex: PlaybackIndex,
  now: number,
  flying: Message[],
): Record<number, TilesView> {
  const reader = readerAt(playbackIndex, now);
  const messageContents: Record<number, TilesView> = {};

  for (const message of flying.slice(-MAX_WHOLE)) {
    const carried = reader.contentOf(message);
    if (carried) messageContents[message.event.id] = carried;
  }
  return messageContents;
}

/** The leaders that are up, the one with the highest term first. */
function leadersIn(all: ReplicaState[]): number[] {
  const rows = all.flatMap((replicaState, row) =>
    replicaState.role === 'leader' && isUp(replicaState) ? row : [],
  );
  return rows.sort((one, other) => (all[other]!.term ?? 0) - (all[one]!.term ?? 0));
}

/** A source states what its leader counts among all members. The logs tell which copies exist. */
function withCopies(commit: Omit<Commit, 'stored'>, all: ReplicaState[]): Commit {
  const stored = all.flatMap((own, row) => (termAt(own, commit.index) === commit.term ? row : []));
  const counts = commit.counts.map((count) => ({ ...count, exist: Math.min(stored.length, count.of) }));
  return { ...commit, stored, counts };
}

class Reader {
  readonly #playbackIndex: PlaybackIndex;
  readonly #exchanges = new Exchanges();
  readonly #elections: Elections;
  readonly #replication: Replication;
  readonly #stores: Stores;
  readonly #clients: Clients;
  readonly #flying = new Map<number, Message>();
  readonly #messageContents = new WeakMap<Message, TilesView | undefined>();
  readonly #quorums: EventOf<'quorums'>[] = [];
  /** How many of the playback index's events and messages it has read. */
  #events = 0;
  #messages = 0;
  /** From when on the requests have shown how many entries they carry. */
  #seesEntriesFrom = Infinity;

  constructor(playbackIndex: PlaybackIndex) {
    this.#playbackIndex = playbackIndex;
    this.#elections = new Elections(playbackIndex);
    this.#replication = new Replication(playbackIndex);
    this.#stores = new Stores(playbackIndex);
    this.#clients = new Clients(playbackIndex);
  }

  readUpTo(now: number): void {
    const { events } = this.#playbackIndex;
    while ((events[this.#events]?.at ?? Infinity) <= now) this.#take(events[this.#events++]!);
  }

  /** Reads the body of an AppendEntries when a frame first shows it. */
  contentOf(message: Message): TilesView | undefined {
    const append = this.#replication.appendOf(message);
    if (append && !this.#messageContents.has(message))
      this.#messageContents.set(message, appendContent(message, append, this.#senderOf(message)));
    return this.#messageContents.get(message);
  }

  #senderOf({ from, at }: Message): ReplicaState {
    return lastBy(this.#playbackIndex.replicaStates[from]!, at)!;
  }

  at(now: number): Mechanisms {
    const all = this.#playbackIndex.replicaStatesAt(now);
    const leaders = leadersIn(all);
    const { clients, staleOf } = this.#clients.at(now);
    const stores = this.#stores.at(now, all);
    for (const store of stores?.stores ?? []) {
      const { stale, read } = staleOf.get(store.replica) ?? {};
      // The mark goes once the store has moved on.
      const value = store.values[stores!.keys.indexOf(stale?.key ?? '')];
      if (stale && value?.replace(/ ver \d+$/, '') === read) store.stale = stale;
    }
    const stated = lastBy(this.#quorums, now);
    if (stated) {
      const { tallies, denials } = stated;
      const commits = stated.commits.map((commit) => withCopies(commit, all));
      return { ...stores, clients, tallies, denials, commits };
    }
    const counting = now >= this.#seesEntriesFrom ? leaders : [];
    return {
      ...stores,
      clients,
      ...this.#elections.at(now, all),
      repairs: leaders[0] === undefined ? [] : this.#replication.repairsAt(now, all, leaders[0]),
      commits: counting.flatMap((leader) => this.#replication.commitAt(now, all, leader) ?? []),
    };
  }

  #take(event: PlaybackEvent): void {
    switch (event.type) {
      case 'send':
        this.#sends(this.#playbackIndex.messages[this.#messages++]!);
        break;
      case 'receive':
        this.#arrives(event.id, event.at);
        break;
      case 'lose':
        this.#flying.delete(event.id);
        break;
      case 'request':
        this.#clients.asks(event);
        this.#stores.asks(event);
        break;
      case 'answer':
        this.#clients.hears(event);
        break;
      case 'store':
        this.#stores.reports(event);
        break;
      case 'variables':
        this.#stores.changes(event);
        break;
      case 'quorums':
        this.#quorums.push(event);
        break;
      case 'restart':
        this.#stores.restarts(event);
        break;
      default:
    }
  }

  #sends(message: Message): void {
    if (!isBetweenMembers(message)) return;
    this.#flying.set(message.event.id, message);
    this.#elections.sends(message);
    if (message.kind === KIND.REQUEST_VOTE || message.kind === KIND.PRE_VOTE)
      this.#messageContents.set(
        message,
        voteContent(message, this.#senderOf(message), this.#exchanges.offset),
      );
    if (message.kind === KIND.INSTALL_SNAPSHOT) this.#replication.sendsSnapshot(message);
    const append = isAppend(message) ? this.#exchanges.read(message) : undefined;
    if (append) this.#replication.sends(message, append);
    if (append?.entries) this.#seesEntriesFrom = Math.min(this.#seesEntriesFrom, message.at);
    const exchange = this.#exchanges.answeredBy(message);
    if (exchange && message.kind === KIND.APPEND_ANSWER) this.#replication.answers(exchange);
    else if (exchange) this.#elections.answers(exchange);
  }

  #arrives(id: number, at: number): void {
    const message = this.#flying.get(id);
    if (message === undefined) return;
    this.#flying.delete(id);
    this.#exchanges.arrives(message, at);
    this.#elections.arrives(message, at);
    if (message.kind === KIND.APPEND_ANSWER) this.#replication.arrives(message, at);
  }
}
