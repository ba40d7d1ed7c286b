/** What the member lists of HashiCorp's raft establish. A server prints its list when it starts, and a leader when it changes it. */
import { plural } from '../../../engine/words/grammar';
import { grouped, isRole, NEAR, type Fact, type Product } from '../facts/facts';
import { LONGEST_LINE } from '../dialects/recent-lines';
import { isStepDown, showsLeader } from '../facts/signs';
import type { Stream } from '../facts/stream';
import { listed } from '../facts/words';

/** Vault's first election timeout is up to 30 s. */
const FIRST_TIMEOUT = 35_000;

interface Server {
  id: string;
  address: string;
  isVoter: boolean;
}

/** Empty if the line is cut before the list ends. */
export function serversIn(line: string): Server[] {
  if (!line.includes('}]')) return [];
  const found = line.matchAll(/\{Suffrage:(\w+) ID:(\S+) Address:([^\s}]+)\}/g);
  return [...found].map(([, suffrage, id, address]) => ({
    id: id!,
    address: address!,
    isVoter: suffrage === 'Voter',
  }));
}

/** People put each server of a list on a line of its own. This moves them back, and keeps the lines' numbers. */
export function joinWrappedLists(lines: string[]): void {
  for (let nth = lines.length - 1; nth > 0; nth--) {
    if (!/^\s*\{Suffrage:/.test(lines[nth]!)) continue;
    const before = lines[nth - 1]!.trimEnd();
    if (!before.endsWith('[') && !before.endsWith('}')) continue;
    lines[nth - 1] = `${before} ${lines[nth]!.slice(0, LONGEST_LINE).trim()}`;
    lines[nth] = '';
  }
}

export const isWholeList = ({ kind, text }: Fact): boolean =>
  kind === 'members' && serversIn(text).length > 0;

/** "2 voters (10.0.0.1:8300 and 10.0.0.2:8300) and 1 non-voter (10.0.0.3:8300)" */
export function listText(line: string): string {
  const groups = grouped(serversIn(line), ({ isVoter }) => (isVoter ? 'voter' : 'non-voter'));
  const parts = [...groups].map(
    ([noun, servers]) => `${plural(servers.length, noun)} (${listed(servers.map(({ address }) => address))})`,
  );
  return parts.join(' and ');
}

export const ownAddressIn = (line: string): string | undefined => /Node at (\S+) \[/.exec(line)?.[1];

/** A host name, a wildcard or a masked address may stand for any other address. */
const isComparable = (address: string): boolean => /^(?!0\.0\.0\.0)(?:\d+\.){3}\d+:\d+$/.test(address);

/** A server's last start. */
interface Start {
  list: Fact;
  /** The line with its own address. */
  role: Fact;
  address: string;
  later: Fact[];
}

/** Undefined if the server has found a leader since. */
function leaderlessStart(own: readonly Fact[]): Start | undefined {
  const index = own.findLastIndex(({ kind }) => kind === 'members');
  if (index < 0) return undefined;
  const [list, later] = [own[index]!, own.slice(index + 1)];
  const role = later.find(isRole);
  const address = role && ownAddressIn(role.text);
  if (!role || address === undefined || role.at - list.at > NEAR) return undefined;
  return /initial/i.test(list.text) && !later.some(showsLeader) ? { list, role, address, later } : undefined;
}

/** A server with a stable ID can work at a new address. So this counts only if the server then fails to find a leader. */
function unlistedAddress({ list, role, address, later }: Start, product: Product): Fact[] {
  const servers = serversIn(list.text);
  const addresses = servers.map((server) => server.address);
  if (addresses.length === 0 || addresses.includes(address) || ![address, ...addresses].every(isComparable))
    return [];
  // Consul asks gossip for the address of each ID, so a voter's new address blocks no election.
  const isFoundById = product === 'consul' && servers.every((server) => server.id !== server.address);
  if (isFoundById && !later.some(({ kind }) => kind === 'non-voter')) return [];
  // A candidate that becomes a follower may have found a leader.
  const last = later.findLast(({ kind }) => /^(?:no-leader|non-voter|follower)$/.test(kind));
  return last && last.kind !== 'follower' ? [{ ...role, kind: 'unlisted-address', detail: list.text }] : [];
}

/** Raft looks for its own vote by ID. Only the first timeout counts, since a leader may change the list later. */
function otherId({ list, address, later }: Start): Fact[] {
  const atAddress = serversIn(list.text).filter((server) => server.address === address);
  const timeout = later.find(({ kind }) => kind === 'non-voter' || kind === 'lost' || kind === 'candidate');
  if (timeout?.kind !== 'non-voter' || timeout.at - list.at > FIRST_TIMEOUT) return [];
  if (atAddress.length !== 1 || !atAddress[0]!.isVoter) return [];
  return [{ ...timeout, kind: 'other-id', detail: atAddress[0]!.id }];
}

/** The last election and member list of a server that still leads where its log ends. */
function leadership(own: readonly Fact[]) {
  const line = own.findLast(
    (one) => isRole(one) || isStepDown(one) || /^(?:won|starts|stops|dies)$/.test(one.kind),
  );
  const list = own.findLast(({ kind }) => kind === 'members');
  if ((line?.kind !== 'leader' && line?.kind !== 'won') || !list || !isWholeList(list)) return undefined;
  return { own, line, list, servers: serversIn(list.text) };
}

/** Bootstrapping writes the member list as the log's first entry. */
const isFirstList = ({ kind, text }: Fact): boolean => kind === 'members' && /index(?:=|":)1\b/.test(text);

/** Two servers that both lead at the end, and whose lists share no server. */
function separateClusters(logs: readonly Fact[][]): Fact[] {
  const leaders = logs.flatMap((own) => leadership(own) ?? []);
  const [last, ...others] = leaders.sort((one, other) => other.line.at - one.line.at);
  if (!last) return [];
  const isShared = ({ id, address }: Server) =>
    last.servers.some((own) => own.id === id || own.address === address);
  // One file may hold the lives of one server, which was wiped in between.
  const other = others.find(({ list, servers }) => list.file !== last.list.file && !servers.some(isShared));
  if (!other) return [];
  const overlap = other.own.at(-1)!.at >= last.own[0]!.at;
  // Over time, one cluster can replace all of its servers.
  if (!overlap && !last.own.some(isFirstList)) return [];
  const lists = [other, last].map(({ list }) => `${list.self} listed ${listText(list.text)}`).join(', and ');
  const doubt =
    '. Their logs do not overlap in time, so this may also be one server that started over at a new address';
  return [
    {
      ...last.line,
      kind: 'separate-cluster',
      peer: other.line.self,
      detail: overlap ? lists : lists + doubt,
    },
  ];
}

/** The facts that follow from comparing the lists with other lines. `facts` are sorted by time. */
export function conflictsWithLists(facts: readonly Fact[], product: Product): Fact[] {
  if (!facts.some(({ kind }) => kind === 'members')) return [];
  const logs = [...grouped(facts, ({ self }) => self).values()];
  const starts = logs.flatMap((own) => leaderlessStart(own) ?? []);
  return [
    ...starts.flatMap((start) => unlistedAddress(start, product)),
    ...starts.flatMap(otherId),
    ...separateClusters(logs),
  ];
}

/**
 * Gives a server's earlier lines its new address, so that it does not count as two servers. A log shows a move by a
 * start whose list has the log's previous writer, but not its next one.
 */
export function followMoves({ facts, label }: Stream): void {
  const lastLines = new Map(facts.map((fact) => [fact.self, fact]));
  let signed: Fact[] = [];
  let listedAs: string | undefined;
  let addresses: string[] = [];
  for (const fact of facts) {
    if (fact.kind === 'starts') addresses = serversIn(fact.text).map(({ address }) => address);
    if (fact.self === '') continue;
    const previous = signed.at(-1);
    if (previous?.self !== fact.self) {
      const hasEnded = previous !== undefined && lastLines.get(previous.self) === previous;
      const wasListed = addresses.some((address) => address === listedAs || address === previous?.self);
      // Without a host's prefix, the previous writer may be any other server in the list.
      const isSame = label !== '' || addresses.length === 1;
      if (hasEnded && wasListed && isSame && !addresses.includes(fact.self))
        for (const one of signed) one.self = fact.self;
      else [signed, listedAs] = [[], fact.self];
    }
    signed.push(fact);
    addresses = [];
  }
}
