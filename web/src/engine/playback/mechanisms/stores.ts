/** Each member's store: as a `store` event tells it, or as a variable shows the values that clients have put. */
import type { StoreFacts } from '../../protocol/mechanisms';
import type { EventOf, VariableChange } from '../events';
import { countBy, lastBy, type ReplicaState, type PlaybackIndex } from '../playback-index';
import { onStage } from '../words';
import { isUp } from './replica-states';

const MAX_KEYS = 3;
/** How far back we look for the keys that were used last, and for the entry that holds a value. */
const MAX_LOOKED_AT = 200;

/** A map of the puts that wait for their commit has the same keys and values as the store. */
const WAITING = /pend|wait|uncommit|queue|buffer|stag/i;

interface Store {
  /** The changes of each key's value. */
  values: Map<string, { at: number; text: string }[]>;
  applied: { at: number; index: number }[];
  /** When the member first showed each of its variables. */
  variables: Map<string, number>;
  /** The variables that hold each key now. A program may also keep a put in some other map for a while. */
  holders: Map<string, Set<string>>;
}

/** Variables are written as in the program's language, so a string has quotes. */
const unquoted = (text: string): string => text.replace(/^(['"])(.*)\1$/s, '$2');

export class Stores {
  readonly #playbackIndex: PlaybackIndex;
  readonly #stores: Store[];
  /** The values that clients have put, by key. */
  readonly #put = new Map<string, Set<string>>();
  /** When a store was first seen. Before that, we do not know that the program has one. */
  #seenAt = Infinity;
  /** The variables that have turned out to be a store. */
  readonly #names = new Set<string>();
  /** Whether the source reports its stores itself. */
  #isReported = false;

  constructor(playbackIndex: PlaybackIndex) {
    this.#playbackIndex = playbackIndex;
    this.#stores = playbackIndex.replicaStates.map(() => ({
      values: new Map(),
      applied: [],
      variables: new Map(),
      holders: new Map(),
    }));
  }

  asks({ key, value }: EventOf<'request'>): void {
    if (value !== undefined) this.#put.set(key, (this.#put.get(key) ?? new Set<string>()).add(value));
  }

  restarts({ at, member }: EventOf<'crash' | 'restart'>): void {
    const store = this.#stores[this.#playbackIndex.addressOf(member)]!;
    store.applied.push({ at, index: 0 });
    store.holders.clear();
    for (const changes of store.values.values()) changes.push({ at, text: '' });
  }

  reports({ at, member, key, value = '', version, applied }: EventOf<'store'>): void {
    const row = this.#playbackIndex.addressOf(member);
    this.#isReported = true;
    if (applied !== undefined) this.#stores[row]!.applied.push({ at, index: applied });
    if (key !== undefined)
      this.#set(row, at, key, onStage(value) + (version === undefined ? '' : ` ver ${version}`));
  }

  /** A map that holds a client's value under that client's key is the store. */
  changes({ at, member, changes }: EventOf<'variables'>): void {
    if (this.#isReported) return;
    const row = this.#playbackIndex.addressOf(member);
    const { variables, holders } = this.#stores[row]!;
    for (const change of changes) {
      const { name, items = [] } = change;
      if (!variables.has(name)) variables.set(name, at);
      if (WAITING.test(name)) continue;
      for (const [written, item] of items) {
        if (typeof written !== 'string' || item === null) continue;
        const [key, value] = [unquoted(written), unquoted(item)];
        if (!this.#put.get(key)?.has(value)) continue;
        this.#names.add(name);
        holders.set(key, (holders.get(key) ?? new Set<string>()).add(name));
        this.#set(row, at, key, onStage(value));
        this.#noteApplied(row, at, value);
      }
      if (this.#names.has(name)) this.#unsetRemoved(row, at, change);
    }
  }

  #unsetRemoved(row: number, at: number, { name, size, items = [], whole }: VariableChange): void {
    const { holders } = this.#stores[row]!;
    const changed = new Map(items.map(([written, item]) => [unquoted(String(written)), item]));

    // A source may list only the first items of a large map.
    const listsAll = whole === true && items.length === size;
    for (const key of listsAll ? holders.keys() : changed.keys()) {
      if (typeof changed.get(key) === 'string') continue;

      const names = holders.get(key);
      if (names?.delete(name) && names.size === 0) this.#set(row, at, key, '');
    }
  }

  #set(row: number, at: number, key: string, text: string): void {
    const { values } = this.#stores[row]!;
    if (!values.has(key)) values.set(key, []);
    values.get(key)!.push({ at, text });
    this.#seenAt = Math.min(this.#seenAt, at);
  }

  /** The member has applied at least the entry that holds this value. */
  #noteApplied(row: number, at: number, value: string): void {
    const { log, length, commitIndex = length } = lastBy(this.#playbackIndex.replicaStates[row]!, at)!;
    const { applied } = this.#stores[row]!;
    const from = applied.at(-1)?.index ?? 0;
    const entries = log.slice(from, Math.min(length, commitIndex, from + MAX_LOOKED_AT));
    const nth = entries.findIndex(
      (entry) => entry?.text.includes(`'${value}'`) || entry?.text.includes(`"${value}"`),
    );
    if (nth >= 0) applied.push({ at, index: from + nth + 1 });
  }

  #isObserved(row: number, now: number): boolean {
    const { variables, applied } = this.#stores[row]!;
    if (this.#isReported)
      return (
        (this.#playbackIndex.variables[row]![0]?.at ?? Infinity) <= now || lastBy(applied, now) !== undefined
      );

    // A replica of ours among the program's shows its log, but not its store.
    return [...this.#names].some((name) => (variables.get(name) ?? Infinity) <= now);
  }

  at(now: number, all: ReplicaState[]): { keys: string[]; stores: StoreFacts[] } | undefined {
    if (now < this.#seenAt) return undefined;
    const { operations } = this.#playbackIndex;
    const count = countBy(operations, now);
    const recent = operations
      .slice(Math.max(0, count - MAX_LOOKED_AT), count)
      .map(({ request }) => request.key);
    const keys = [...new Set(recent.reverse())].slice(0, MAX_KEYS);
    const stores = this.#stores.flatMap(({ values, applied }, replica): StoreFacts[] => {
      if (!isUp(all[replica]!) || !this.#isObserved(replica, now)) return [];
      const texts = keys.map((key) => lastBy(values.get(key) ?? [], now)?.text ?? '');
      return [{ replica, values: texts, applied: lastBy(applied, now)?.index ?? 0 }];
    });
    return { keys: keys.map(onStage), stores };
  }
}
