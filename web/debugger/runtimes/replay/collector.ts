/** Collects the facts about variables and messages from a replay's steps. */
import type { ReplayWatch, Site, ValueSighting, VariableWrite, When } from '../../core/pkg/raft_debugger.js';
import type { SourceLocation, VariableChange } from '../../../src/engine/playback/events';
import type { GuestStep } from '../guest';
import { messageText, patternFor, readMessage, shortened } from './texts';
import { itemName, Variables, type Difference } from './variables';

type Place = SourceLocation | null | undefined;

export interface TakenStep extends Omit<When, 'message'> {
  datagram: string | null;
}

export function whenOf({ datagram, ...when }: TakenStep): When {
  return datagram === null ? when : { ...when, message: messageText(datagram, 'from') };
}

export function isWatched(
  { replica, from = 0, to = Infinity, step, lastStep = Infinity }: ReplayWatch,
  taken: TakenStep,
): boolean {
  if (step !== undefined) return step === taken.step;
  if (taken.step > lastStep) return false;
  return (replica ?? taken.replica) === taken.replica && from <= taken.at && taken.at <= to;
}

/** The runtimes cut a long value, and what they cut off may still be there. */
const isCut = (text: string): boolean => text.includes('…') || text.length >= 300;

interface Life {
  variables: Variables;
  /** For each variable, the keys of its items that have the watched value. */
  holders: Map<string, Set<Difference['key']>>;
}

export class Collector {
  readonly #watch: ReplayWatch;
  readonly #sites: readonly Site[];
  readonly #pattern: RegExp | undefined;
  readonly #lives = new Map<string, Life>();
  readonly #writes: { taken: TakenStep; place: Place; name: string; difference: Difference }[] = [];
  readonly #sightings: ValueSighting[] = [];
  readonly #errors: string[] = [];
  #dropped = 0;

  constructor(watch: ReplayWatch, sites: readonly Site[]) {
    this.#watch = watch;
    this.#sites = sites;
    this.#pattern = watch.value === undefined ? undefined : patternFor(watch.value);
  }

  add(taken: TakenStep, { output, probed }: GuestStep): void {
    if (probed) {
      for (const change of probed.before) this.#lifeOf(taken).variables.apply(change);
      for (const { changes, place } of probed.lines)
        for (const change of changes) this.#change(taken, change, place);
    }

    if (taken.datagram !== null && this.#pattern?.test(taken.datagram)) {
      const { type, src } = readMessage(taken.datagram);
      this.#see(taken, null, { kind: 'received', holder: type, peer: src });
    }

    for (const one of output) {
      if (one[0] === 'variables') for (const change of one[1]) this.#change(taken, change, one[2]);

      if (
        taken.step === this.#watch.step &&
        (one[0] === 'error' || one[0] === 'exit' || one[0] === 'stuck')
      ) {
        const [, text, place] = one;
        this.#errors.push(place ? `${text} (${place.file}:${place.line})` : text);
      }

      if (one[0] === 'send' && (probed || this.#pattern?.test(one[1]))) {
        const { type, dst } = readMessage(one[1]);
        this.#see(taken, null, { kind: 'sent', holder: type, peer: dst, text: messageText(one[1], 'to') });
      }
    }
  }

  crash(taken: TakenStep): void {
    const holders = [...this.#lifeOf(taken).holders.values()];
    if (holders.some((keys) => keys.size > 0)) this.#see(taken, null, { kind: 'crashed', holder: '' });
    this.#lives.delete(taken.replica);
  }

  finish(): { writes: VariableWrite[]; sightings: ValueSighting[]; errors: string[]; dropped: number } {
    const writes = this.#writes.map(({ taken, place, name, difference }) => ({
      when: whenOf(this.#pattern ? { ...taken, datagram: null } : taken),
      ...this.#siteAt(place),
      name: shortened(itemName(name, difference)),
      ...(difference.before !== undefined && { before: shortened(difference.before) }),
      value: shortened(difference.after ?? '(removed)'),
    }));
    return { writes, sightings: this.#sightings, errors: this.#errors, dropped: this.#dropped };
  }

  #lifeOf({ replica }: TakenStep): Life {
    if (!this.#lives.has(replica))
      this.#lives.set(replica, { variables: new Variables(), holders: new Map() });
    return this.#lives.get(replica)!;
  }

  #change(taken: TakenStep, change: VariableChange, place: Place): void {
    const { name } = change;
    const differences = this.#lifeOf(taken).variables.apply(change);
    if (this.#pattern) this.#followValue(taken, name, differences, place);
    if (!isWatched(this.#watch, taken)) return;

    for (const difference of differences) {
      const isFull = this.#writes.length === this.#watch.keep;
      if (this.#pattern) {
        // The report of a lost value compares how the replicas' counters went on after it.
        const isCounter = difference.key === undefined && /^\d+$/.test(difference.after ?? '');
        if (isFull || !isCounter || this.#sightings.length === 0) continue;
      } else if (isFull) {
        this.#writes.shift();
        this.#dropped += 1;
      }
      this.#writes.push({ taken, place, name, difference });
    }
  }

  #followValue(taken: TakenStep, name: string, differences: Difference[], place: Place): void {
    const { holders } = this.#lifeOf(taken);
    const keys = holders.get(name) ?? new Set();
    const had = keys.size;
    holders.set(name, keys);

    let entered: Difference | undefined;
    for (const difference of differences) {
      const { key, after } = difference;
      if (after !== undefined && this.#pattern!.test(typeof key === 'string' ? `${key} ${after}` : after)) {
        keys.add(key);
        entered = difference;
      } else if (after === undefined || key !== undefined || !isCut(after)) keys.delete(key);
    }

    // An item that only moves inside its list is no news, but a second copy is.
    if (entered && keys.size > had) {
      const text = shortened(`${itemName(name, entered)} = ${entered.after!}`);
      this.#see(taken, place, { kind: 'entered', holder: name, text });
    }
    if (had > 0 && keys.size === 0) this.#see(taken, place, { kind: 'left', holder: name });
  }

  #see(taken: TakenStep, place: Place, sighting: Omit<ValueSighting, 'when' | 'site'>): void {
    if (!isWatched(this.#watch, taken)) return;

    if (this.#sightings.length === this.#watch.keep) this.#dropped += 1;
    else
      this.#sightings.push({
        when: whenOf({ ...taken, datagram: null }),
        ...this.#siteAt(place),
        ...sighting,
      });
  }

  #siteAt(place: Place): { site?: number } {
    if (!place) return {};

    const site = this.#sites.findLastIndex(
      ({ kind, file, line, last = line }) =>
        line <= place.line &&
        place.line <= last &&
        file === place.file &&
        kind !== 'test' &&
        kind !== 'function',
    );
    return site < 0 ? {} : { site };
  }
}
