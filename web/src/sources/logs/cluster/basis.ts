/**
 * Decides whether logs allow a verdict on the cluster: who leads at their end, who is down, and how long an outage was.
 * A verdict reasons from lines that are absent, too. In an excerpt, an absent line proves nothing.
 */
import { grouped, isRole, type Fact, type Kind, type Lack } from '../facts/facts';

const ELECTION = new Set<Kind>(['pre-candidate', 'candidate', 'leader', 'follows']);

/** Servers write these lines at level info, so a log that has one was not filtered by level. */
const AT_INFO = new Set<Kind>([
  ...ELECTION,
  'follower',
  'starts',
  'voters',
  'heartbeat',
  'peer-back',
  'grants',
]);

/** The smallest cluster that survives a failure. Two logs that name nobody else may well be two of three. */
const MIN_CLOSED = 3;

/** The voters in the last list of HashiCorp's raft, if the line is whole. */
function listedVoters(facts: readonly Fact[]): number {
  const list = facts.findLast(({ kind }) => kind === 'members')?.detail ?? '';
  return list.includes('}]') ? (list.match(/Suffrage:Voter/g)?.length ?? 0) : 0;
}

/** etcd builds its configuration one voter at a time when it starts. It is complete once an election has followed. */
function configuredVoters(facts: readonly Fact[]): number {
  const index = facts.findLastIndex(({ kind }) => kind === 'voters');
  if (index < 0) return 0;
  const { self, detail } = facts[index]!;
  const start = facts.findLastIndex((fact, i) => i < index && fact.kind === 'starts' && fact.self === self);
  return facts.slice(start + 1).some((fact) => fact.self === self && ELECTION.has(fact.kind))
    ? Number(detail)
    : 0;
}

/** A candidate of etcd asks every voter. Its requests are all there if its role changes before and after them. */
function askedVoters(facts: readonly Fact[]): number {
  const rounds = new Map<string, Set<string | undefined>>();
  let voters = 0;
  for (const fact of facts) {
    if (fact.kind === 'asks') rounds.get(fact.self)?.add(fact.peer);
    if (!isRole(fact)) continue;
    const asked = rounds.get(fact.self)?.size ?? 0;
    if (asked > 0) voters = asked + 1;
    if (fact.kind.endsWith('candidate')) rounds.set(fact.self, new Set());
    else rounds.delete(fact.self);
  }
  return voters;
}

/** `bootstrap_expect` is the size of a new cluster only. An older one may have grown. */
function expectedVoters(facts: readonly Fact[]): number {
  const isNew = facts.some(({ kind, detail }) => kind === 'starts' && detail === 'empty');
  const expected = Number(facts.findLast(({ kind }) => kind === 'expects')?.detail ?? 0);
  const servers = new Set(facts.flatMap(({ kind, peer }) => (kind === 'name' && peer) || []));
  return isNew && servers.size <= expected ? expected : 0;
}

/** How many members vote, if the lines establish that. `members` are all that they name. */
export function sizeOf(facts: readonly Fact[], members: ReadonlySet<string>): number | undefined {
  const current = new Set(members);
  for (const { kind, self, peer } of facts) {
    if (kind === 'removed') current.delete(peer ?? self);
    else if (kind === 'address' && members.has(peer!)) current.add(peer!);
  }
  const stated = [listedVoters, configuredVoters, askedVoters, expectedVoters].map((count) => count(facts));
  // A list is out of date if the lines name more members than it has.
  const size = stated.find((count) => count > 0 && count >= current.size);
  if (size !== undefined) return size;
  const writers = new Set(facts.map(({ self }) => self));
  const isClosed = writers.size >= MIN_CLOSED && [...current].every((member) => writers.has(member));
  return isClosed ? current.size : undefined;
}

/** A member that cannot reach the others knows nothing of them, unless their machines answer that no server is there. */
function accountedFor(facts: readonly Fact[]): number {
  const refusing = new Set<string>();
  for (const { kind, peer, reason } of facts) {
    if (peer === undefined) continue;
    if (reason === 'refused') refusing.add(peer);
    else if (kind === 'peer-back' || kind === 'follows') refusing.delete(peer);
  }
  return new Set([...facts.map(({ self }) => self), ...refusing]).size;
}

interface Known {
  areWritersKnown: boolean;
  size: number | undefined;
  hasOmission: boolean;
  filesAtInfo: ReadonlySet<string>;
}

export function lacksOf(
  facts: readonly Fact[],
  { areWritersKnown, size, hasOmission, filesAtInfo }: Known,
): Lack[] {
  const logs = [...grouped(facts, ({ self }) => self).values()];
  const roles = facts.filter(isRole);
  const lacks: Lack[] = [];
  if (!areWritersKnown || logs.length === 0) lacks.push('writers');
  if (
    roles.length === 0 ||
    !logs.every((log) => log.some(({ kind, file }) => AT_INFO.has(kind) || filesAtInfo.has(file)))
  )
    lacks.push('roles');
  if (size === undefined) lacks.push('membership');
  else if (2 * accountedFor(facts) <= size) lacks.push('majority');
  if (roles.some(({ isUntimed }) => isUntimed)) lacks.push('times');
  if (hasOmission) lacks.push('continuity');
  return lacks;
}
