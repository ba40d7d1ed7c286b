/** What the member lists of HashiCorp's raft establish. A server prints its list when it starts, and a leader when it changes it. */
import { NEAR } from './change';
import { grouped, isRole, type Fact } from './facts';
import { LONGEST_LINE } from './recent-lines';
import { lastSigns, showsLeader } from './signs';
import { counted, listed } from './words';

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
    ([noun, servers]) =>
      `${counted(servers.length, noun)} (${listed(servers.map(({ address }) => address))})`,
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
function unlistedAddress({ list, role, address, later }: Start): Fact[] {
  const addresses = serversIn(list.text).map((server) => server.address);
  if (addresses.length === 0 || addresses.includes(address) || ![address, ...addresses].every(isComparable))
    return [];
  const fails = later.some(({ kind }) => kind === 'no-leader' || kind === 'non-voter');
  return fails ? [{ ...role, kind: 'unlisted-address', detail: list.text }] : [];
}

/** Raft looks for its own vote by ID. Only the first timeout counts, since a leader may change the list later. */
function otherId({ list, address, later }: Start): Fact[] {
  const atAddress = serversIn(list.text).filter((server) => server.address === address);
  const timeout = later.find(({ kind }) => kind === 'non-voter' || kind === 'lost' || kind === 'candidate');
  if (timeout?.kind !== 'non-voter' || timeout.at - list.at > FIRST_TIMEOUT) return [];
  if (atAddress.length !== 1 || !atAddress[0]!.isVoter) return [];
  return [{ ...timeout, kind: 'other-id', detail: atAddress[0]!.id }];
}

/** Two servers that both lead at the end, and whose lists share no server. */
function separateClusters(facts: readonly Fact[], lists: ReadonlyMap<string, Fact>): Fact[] {
  const leaders = [...lastSigns(facts).values()].flatMap(({ line, shows }) => {
    const list = lists.get(line.self);
    return shows === 'led' && list && isWholeList(list) ? { line, list, servers: serversIn(list.text) } : [];
  });
  leaders.sort((one, other) => other.line.at - one.line.at);
  const [last, ...others] = leaders;
  if (!last) return [];
  const isShared = ({ id, address }: Server) =>
    last.servers.some((own) => own.id === id || own.address === address);
  // One file may hold the lives of one server, which was wiped in between.
  const other = others.find(({ list, servers }) => list.file !== last.list.file && !servers.some(isShared));
  if (!other) return [];
  const detail = [other, last].map(({ list }) => `${list.self} listed ${listText(list.text)}`).join(', and ');
  return [{ ...last.line, kind: 'separate-cluster', peer: other.line.self, detail }];
}

/** The facts that follow from comparing the lists with other lines. `facts` are sorted by time. */
export function conflictsWithLists(facts: readonly Fact[]): Fact[] {
  const lists = new Map(facts.filter(({ kind }) => kind === 'members').map((list) => [list.self, list]));
  if (lists.size === 0) return [];
  const logs = [...grouped(facts, ({ self }) => self).values()];
  const starts = logs.flatMap((own) => leaderlessStart(own) ?? []);
  return [...starts.flatMap(unlistedAddress), ...starts.flatMap(otherId), ...separateClusters(facts, lists)];
}
