/** People mask addresses before they post a log. A masked address may stand for any member, so it names nobody. */
import { grouped, type Fact } from '../facts/facts';
import { isWholeList } from './member-lists';
import type { Stream } from '../facts/stream';

const MASK = /(?:^|[.:[_-])(?:x+|#+|\?+|<[^>]*>?)(?:[.:\]]|$)|xxx|[*…]|\.\.|redact|masked|hidden|scrubbed/i;

/** A name that consists of one x is rather a name than a mask. */
export const isMasked = (word: string): boolean => word.length > 1 && MASK.test(word);

/** Some versions of Vault sign with the address that they listen on, which can be the same on every server. */
const WILDCARD = /^(?:\[::\]|0\.0\.0\.0):\d+$/;

/** etcd lists its members within this many ms. */
const ONE_LIST = 1000;

const addressesIn = ({ detail = '' }: Fact) =>
  [...detail.matchAll(/ Address:([^\s}]+)/g)].map(([, address]) => address!);

/** The addresses that one list gives to several members, as after every address was replaced with the same one. */
function sharedAddresses(facts: readonly Fact[]): string[] {
  const shared: string[] = [];
  for (const fact of facts.filter(({ kind }) => kind === 'members')) {
    const addresses = addressesIn(fact);
    shared.push(...addresses.filter((address, i) => addresses.indexOf(address) < i || isMasked(address)));
  }
  const added = facts.filter(({ kind }) => kind === 'address');
  const isAnyRemoved = facts.some(({ kind }) => kind === 'removed');
  for (const [address, [first, ...rest]] of isAnyRemoved ? [] : grouped(added, ({ peer }) => peer!))
    if (rest.some(({ alias, at }) => alias !== first!.alias && Math.abs(at - first!.at) < ONE_LIST))
      shared.push(address);
  const named = facts.filter(({ kind, peer, detail }) => kind === 'name' && peer && detail);
  for (const [address, lines] of grouped(named, ({ peer }) => peer!))
    if (new Set(lines.map(({ detail }) => detail!.split('.')[0])).size > 1) shared.push(address);
  return shared;
}

/** Takes masked names out of the facts. Returns whether a line has lost its writer or its peer by that. */
export function withoutMasks(streams: readonly Stream[]): boolean {
  const shared = new Set(streams.flatMap(({ facts }) => sharedAddresses(facts)));
  const lists = streams.flatMap(({ facts }) => facts.filter(({ kind }) => kind === 'members'));
  const inLists = new Set(lists.flatMap(addressesIn));
  const isWildcard = (word: string) => WILDCARD.test(word) && !inLists.has(word);
  const known = new Map<string, boolean>();
  const namesNobody = (word: string | undefined): boolean => {
    if (word === undefined) return false;
    if (!known.has(word)) known.set(word, shared.has(word) || isMasked(word) || isWildcard(word));
    return known.get(word)!;
  };
  const isUseless = (fact: Fact) =>
    fact.kind === 'members'
      ? addressesIn(fact).some(namesNobody)
      : (fact.kind === 'name' && (namesNobody(fact.peer) || namesNobody(fact.detail))) ||
        (fact.kind === 'address' && (namesNobody(fact.peer) || namesNobody(fact.alias)));
  let hasMasks = false;
  for (const stream of streams) {
    // Such a line only ties names together. It stays as a sign of life, so that no stream becomes empty.
    for (const fact of stream.facts.filter(isUseless)) {
      const kind = isWholeList(fact) ? 'masked-list' : 'name';
      Object.assign(fact, { kind, peer: undefined, alias: undefined, detail: undefined });
    }
    for (const fact of stream.facts) {
      if (namesNobody(fact.alias)) fact.alias = undefined;
      if (namesNobody(fact.self)) [fact.self, hasMasks] = ['', true];
      if (!namesNobody(fact.peer)) continue;
      // Without a peer, this line would say that the writer itself was removed.
      if (fact.kind === 'removed') fact.kind = 'name';
      [fact.peer, hasMasks] = [undefined, true];
    }
  }
  return hasMasks;
}
