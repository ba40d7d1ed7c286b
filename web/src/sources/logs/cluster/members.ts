/**
 * Finds out who wrote each line, and gives members the names by which their operators know them.
 *
 * A stream is the lines of one program on one host in one file. A line is signed if it names its writer (`self`).
 * The other lines get their writer from the signed lines around them, or else from the name of their host or file.
 */
import { grouped, type Fact } from '../facts/facts';
import { anyProgram } from '../dialects/fatal';
import { isMasked, withoutMasks } from './masks';
import { followMoves } from './member-lists';
import { isOfClient } from '../dialects/servers';
import type { Stream } from '../facts/stream';
import { UNKNOWN_WRITER } from '../facts/words';

/** More peers than any cluster has. */
const MAX_COMPARED = 64;

export interface Identified {
  facts: Fact[];
  /** Whether the lines say which member wrote each of them. */
  areWritersKnown: boolean;
  /** The facts of logs that show no sign of a member, such as a client's. */
  bystanders: Set<Fact>;
  /** The name of the member with this id or address. */
  nameOf: (id: string) => string;
}

/** Sets `self` and `peer` of all facts to names. */
export function identify(streams: readonly Stream[]): Identified {
  const hasMasks = withoutMasks(streams);
  const facts = streams.flatMap((stream) => stream.facts);
  completeCutNames(facts);
  const aliases = aliasesIn(facts);
  for (const fact of facts) {
    const word = fact.peer ?? fact.alias;
    if (word !== undefined) fact.peer = aliases.get(word) ?? fact.peer;
    // etcd signs with its id, and so does Vault while it is being initialized.
    fact.self = aliases.get(fact.self) ?? fact.self;
  }
  for (const stream of streams) followMoves(stream);
  const sameMembers = joinNamesakes(facts);
  for (const stream of streams) spreadWriters(stream);
  const titles = titlesOf(streams);
  adoptAnonymous(streams, titles, new Set([...aliases.values(), ...facts.flatMap(({ peer }) => peer ?? [])]));

  const names = namesOf(facts, aliases, titles);
  const bystanders = new Set<Fact>();
  let areWritersKnown = !hasMasks;
  for (const stream of streams) {
    const unsigned = stream.facts.filter(({ self }) => self === '');
    const isMixed = unsigned.length < stream.facts.length || runsOf(stream).length > 1;
    if (isMixed) stream.facts = stream.facts.filter(({ self, kind }) => self !== '' || kind !== 'ends');
    if (!isMixed && !unsigned.some(isOfMember)) for (const fact of unsigned) bystanders.add(fact);
    else if (unsigned.some(({ kind }) => kind !== 'ends')) areWritersKnown = false;
    const title = titles.get(stream)!;
    const name = isMixed ? (stream.label && title) || UNKNOWN_WRITER : nameless(stream, title);
    for (const fact of stream.facts) {
      fact.self = fact.self === '' ? name : (names.get(fact.self) ?? fact.self);
      if (fact.peer !== undefined) fact.peer = names.get(fact.peer) ?? fact.peer;
    }
  }

  function nameOf(id: string): string {
    const known = aliases.get(id) ?? id;
    const address = sameMembers.get(known) ?? known;
    return names.get(address) ?? address;
  }
  return { facts: streams.flatMap((stream) => stream.facts), areWritersKnown, bystanders, nameOf };
}

/** A terminal cuts long lines, perhaps within the id or address of a peer. That is no further member. */
function completeCutNames(facts: readonly Fact[]): void {
  const isCut = ({ peer, text }: Fact) =>
    peer !== undefined && text.replace(/[>$…]$|\.{3}$/, '').endsWith(peer);
  const ending = new Set(facts.filter(isCut));
  if (ending.size === 0) return;
  const whole = new Set(facts.flatMap((fact) => (ending.has(fact) ? [] : (fact.peer ?? []))));
  const known = [...whole].slice(0, MAX_COMPARED);
  for (const fact of ending) {
    if (whole.has(fact.peer!)) continue;
    const longer = known.filter((peer) => peer.startsWith(fact.peer!));
    if (longer.length > 0) fact.peer = longer.length === 1 ? longer[0] : undefined;
  }
}

/** Addresses by server id and by name. */
function aliasesIn(facts: readonly Fact[]): Map<string, string> {
  const aliases = new Map<string, string>();
  for (const { kind, peer, alias, detail } of facts) {
    if (peer !== undefined && alias !== undefined) aliases.set(alias, peer);
    if (detail === undefined) continue;
    if (kind === 'name' && peer !== undefined) aliases.set(detail, peer);
    if (kind === 'members')
      for (const [, id, address] of detail.matchAll(/ID:(\S+) Address:([^\s}]+)(?=\})/g))
        aliases.set(id!, address!);
  }
  return aliases;
}

/** Members may know a member by different addresses. If only one of these has a log, all mean that one. */
function joinNamesakes(facts: readonly Fact[]): Map<string | undefined, string> {
  const writers = new Set(facts.map(({ self }) => self));
  const named = facts.filter(({ kind, peer, detail }) => kind === 'name' && peer !== undefined && detail);
  const same = new Map<string | undefined, string>();
  for (const group of grouped(named, ({ detail }) => detail).values()) {
    const addresses = [...new Set(group.map(({ peer }) => peer!))];
    const logged = addresses.filter((address) => writers.has(address));
    if (addresses.length > 1 && logged.length <= 1)
      for (const address of addresses) same.set(address, logged[0] ?? addresses[0]!);
  }
  if (same.size > 0) for (const fact of facts) fact.peer = same.get(fact.peer) ?? fact.peer;
  return same;
}

/** The lines of one log are out of order by less than this many ms. */
const JUMP = 2000;

/** Splits a text without labels where its time jumps back: there the log of another member may begin. */
function runsOf({ facts, label }: Stream): Fact[][] {
  if (label !== '') return [facts];
  const runs: Fact[][] = [];
  for (const [i, fact] of facts.entries()) {
    if (i === 0 || fact.at < facts[i - 1]!.at - JUMP) runs.push([]);
    runs.at(-1)!.push(fact);
  }
  return runs;
}

/** No member writes these lines about itself. */
const ABOUT_OTHERS = /^(?:peer-|no-contact|lags|refuses|wrong-cluster|bad-certificate)/;

/** Only some messages name their writer. The others belong to the same, unless the text mixes several members. */
function spreadWriters(stream: Stream): void {
  const runs = runsOf(stream);
  const signers = runs.map((run) => [...new Set(run.map(({ self }) => self).filter(Boolean))]);
  for (const [i, run] of runs.entries()) {
    const isEnclosed = signers[i]!.length === 0 && signers[i - 1]?.join() === signers[i + 1]?.join();
    const [signer, other] = (isEnclosed ? signers[i - 1] : signers[i]) ?? [];
    if (signer === undefined || other !== undefined) continue;
    const isAboutSigner = ({ self, peer, kind }: Fact) =>
      self === '' && peer === signer && ABOUT_OTHERS.test(kind);
    if (!run.some(isAboutSigner)) for (const fact of run) fact.self = signer;
  }
}

/** What a stream is called: its host or pod, or the part of its path that differs from the other paths. */
function titlesOf(streams: readonly Stream[]): Map<Stream, string> {
  const partsOf = (path: string) =>
    path.replace(/(?:\.(?:log|txt|out|jsonl?)(?:[.-][\d-]+)?)?(?:\.gz)?$/, '').split(/[/\\]/);
  const paths = streams.map(({ file }) => partsOf(file));
  const isDistinctive = (part: string) => !/^\d*$/.test(part) && !paths.every((path) => path.includes(part));
  return new Map(
    streams.map((stream, i) => [
      stream,
      (isMasked(stream.label) ? '' : partsOf(stream.label).at(-1)) ||
        (paths[i]!.findLast(isDistinctive) ?? ''),
    ]),
  );
}

/** Lines that a client of the cluster does not write. */
const OF_MEMBERS =
  /^(?:follower|candidate|starts|timeout|won|deposed|no-peers|non-voter|not-established|wrong-cluster|(?:supervisor-)?dies)$/;

const isOfMember = ({ kind, detail }: Fact) =>
  OF_MEMBERS.test(kind) || ['raft', 'vote', 'replication'].includes(detail ?? '');

/** What to call the writer of a stream that no line signs. */
function nameless({ dialect, facts }: Stream, title: string): string {
  if (dialect === anyProgram) return 'a process';
  const said = facts.filter(({ kind }) => kind !== 'ends');
  return (
    title || (said.length > 0 && said.every(({ text }) => isOfClient(text)) ? 'a client' : 'this member')
  );
}

/** Finds the writer of a stream in which no line names it: a rotated file, or JSON from HashiCorp's raft. */
function adoptAnonymous(streams: readonly Stream[], titles: Map<Stream, string>, named: Set<string>): void {
  const all = streams.flatMap(({ facts }) => facts);
  const signed = new Set(all.map(({ self }) => self));
  const names = all.filter(({ kind, peer, detail }) => kind === 'name' && peer && detail);
  // The only member that is left over wrote the lines, but only if a line lists all members.
  const areAllNamed = all.some(({ kind, detail }) => kind === 'members' && detail!.includes('}]'));
  for (const [title, group] of grouped(streams, (stream) => titles.get(stream)!)) {
    const anonymous = group.filter(({ facts }) => facts.every(({ self }) => self === ''));
    const facts = anonymous.flatMap((stream) => (runsOf(stream).length > 1 ? [] : stream.facts));
    const others = new Set(
      facts
        .filter(
          ({ kind, detail }) =>
            ABOUT_OTHERS.test(kind) || kind === 'lost' || (kind === 'name' && detail === undefined),
        )
        .flatMap(({ peer }) => peer ?? []),
    );
    const left = [...named].filter((member) => !signed.has(member) && !others.has(member));
    const signers = new Set(group.flatMap((stream) => stream.facts.map(({ self }) => self).filter(Boolean)));
    let self = names.find(({ detail }) => detail!.split('.')[0] === title)?.peer;
    if (signers.size === 1) [self] = signers;
    else if (areAllNamed && left.length === 1 && others.size > 0) [self] = left;
    if (self !== undefined && !others.has(self)) for (const fact of facts) fact.self = self;
  }
}

/** The best name that no other member has: its own, its server id, its host or file. */
function namesOf(
  facts: readonly Fact[],
  aliases: Map<string, string>,
  titles: Map<Stream, string>,
): Map<string, string> {
  const ids = new Set<string>();
  for (const { self, peer } of facts) ids.add(self).add(peer ?? self);
  ids.delete('');
  // Best first: the name in its log, an id that is not hexadecimal, its stream's title, its host name, a hexadecimal id.
  const offers: (readonly [id: string, name: string])[][] = [
    facts.filter(({ kind }) => kind === 'name').map(({ self, peer, detail }) => [peer ?? self, detail ?? '']),
    [...aliases].filter(([alias]) => !/^[0-9a-f-]{8,36}$/.test(alias)).map(([alias, id]) => [id, alias]),
    [...titles].flatMap(([stream, title]) =>
      [...new Set(stream.facts.map(({ self }) => self).filter(Boolean))].map((id) => [id, title] as const),
    ),
    [...ids].map((id) => [id, /^([a-z][\w-]*)[\w.-]*:\d+$/i.exec(id.slice(0, 200))?.[1] ?? '']),
    [...aliases].filter(([alias]) => /^[0-9a-f]{8,16}$/.test(alias)).map(([alias, id]) => [id, alias]),
  ];
  const names = new Map<string, string>();
  const taken = new Set(['', ...ids]);
  for (const offered of offers) {
    for (const [name, pairs] of grouped(offered, ([, one]) => one)) {
      const [id] = pairs[0]!;
      if (id === '' || taken.has(name) || names.has(id) || pairs.some(([other]) => other !== id)) continue;
      names.set(id, name);
      taken.add(name);
    }
  }
  return names;
}
