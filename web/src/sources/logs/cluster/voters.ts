/** Finds out who votes, and when. A learner writes a log too, and so does a server that has failed to join. */
import { grouped, isRole, NEAR, type Fact, type Voters } from '../facts/facts';
import { serversIn } from './member-lists';

/** The smallest cluster that survives a failure. Two logs that name nobody else may well be two of three. */
const MIN_CLOSED = 3;

interface Scope {
  /** Sorted by time. */
  facts: readonly Fact[];
  /** All that the lines name. */
  members: ReadonlySet<string>;
  /** Those of them that have not been removed. */
  current: ReadonlySet<string>;
  nameOf: (id: string) => string;
}

/** The voters in the order of time. Empty if the lines do not even establish how many there may be. */
export function votersIn(
  facts: readonly Fact[],
  members: ReadonlySet<string>,
  nameOf: Scope['nameOf'],
): Voters[] {
  const current = new Set(members);
  for (const { kind, self, peer } of facts) {
    if (kind === 'removed') current.delete(peer ?? self);
    else if (kind === 'address' && members.has(peer!)) current.add(peer!);
  }

  for (const find of [listedVoters, configuredVoters, askedVoters, expectedVoters, possibleVoters]) {
    const found = find({ facts, members, current, nameOf });
    if (found.length > 0 && !isOutdated(found.at(-1)!, facts)) return found;
  }
  return [];
}

/** Only a voter is elected. A server with a configuration of its own would have replaced this one. */
function isOutdated({ since, nonVoters }: Voters, facts: readonly Fact[]): boolean {
  return facts.some(
    ({ kind, self, at }) => kind === 'leader' && at > since + NEAR && nonVoters.includes(self),
  );
}

function only(names: readonly string[], members: ReadonlySet<string>, since: number): Voters {
  const nonVoters = [...members].filter((member) => !names.includes(member));
  return { since, size: names.length, nonVoters, isListed: true };
}

/** The lists of HashiCorp's raft. The last one is out of date if it lacks a member, or if a non-voter starts an election. */
function listedVoters({ facts, current, nameOf }: Scope): Voters[] {
  const lists = facts.filter(({ kind }) => kind === 'members');

  // A non-voter seldom signs a line. Unless we have found its log, its lines may be among another member's.
  const writers = new Set(facts.map(({ self }) => self));
  const known = serversIn(lists.at(-1)?.text ?? '').filter(
    ({ isVoter, address }) => isVoter || writers.has(nameOf(address)),
  );
  if (known.length < current.size) return [];

  const found = lists.flatMap(({ text, at }) => {
    const servers = serversIn(text);
    const nonVoters = servers.filter(({ isVoter }) => !isVoter).map(({ address }) => nameOf(address));
    const size = servers.length - nonVoters.length;
    return size > 0 ? { since: at, size, nonVoters, isListed: true } : [];
  });

  const last = found.at(-1);
  const isPromoted = ({ kind, self, at }: Fact) =>
    kind === 'candidate' && at > last!.since && last!.nonVoters.includes(self);
  return last && !facts.some(isPromoted) ? found : [];
}

/**
 * etcd logs each configuration that it applies. After a start, it goes through all earlier ones, and may end at one that
 * is out of date. So a line counts only if no other follows at once, and if its writer has a leader or becomes one.
 */
function configuredVoters({ facts, members, nameOf }: Scope): Voters[] {
  const passing = passingConfigurations(facts);
  const own = new Map<string, Fact>();
  const withLeader = new Set<string>();
  const found: Voters[] = [];
  let adopted: Fact | undefined;

  function adopt(line: Fact | undefined, since: number): void {
    if (!line || passing.has(line) || line.detail === adopted?.detail) return;
    adopted = line;
    found.push(only(line.detail!.split(' ').map(nameOf), members, since));
  }

  for (const fact of facts) {
    const { kind, self, at } = fact;
    if (kind === 'starts') withLeader.delete(self);
    if (kind === 'voters') own.set(self, fact);
    if (kind === 'follows' || kind === 'leader') withLeader.add(self);

    const isNews = kind === 'voters' && withLeader.has(self);
    const isFirst = !adopted && (kind === 'follows' || kind.endsWith('candidate'));
    if (isNews || isFirst || kind === 'leader') adopt(own.get(self), at);
  }
  return found;
}

function passingConfigurations(facts: readonly Fact[]): Set<Fact> {
  const lines = facts.filter(({ kind }) => kind === 'voters');
  const logs = [...grouped(lines, ({ self }) => self).values()];
  return new Set(logs.flatMap((own) => own.filter(({ at }, i) => (own[i + 1]?.at ?? Infinity) - at < NEAR)));
}

/** A candidate of etcd asks every voter. Its requests are all there if its role changes before and after them. */
function askedVoters({ facts, members }: Scope): Voters[] {
  const rounds = new Map<string, Set<string>>();
  let last: Voters | undefined;

  for (const fact of facts) {
    const { kind, self, peer, at } = fact;
    if (kind === 'asks' && peer !== undefined) rounds.get(self)?.add(peer);
    if (!isRole(fact)) continue;

    const asked = rounds.get(self) ?? new Set();
    if (asked.size > 0) last = only([self, ...asked], members, at);
    if (kind.endsWith('candidate')) rounds.set(self, new Set());
    else rounds.delete(self);
  }

  // The candidate's configuration is out of date if another member takes part in elections.
  const takesPart = ({ kind, self }: Fact) => kind.endsWith('candidate') && last!.nonVoters.includes(self);
  return last && !facts.some(takesPart) ? [last] : [];
}

/** `bootstrap_expect` is the size of a new cluster only. An older one may have grown. */
function expectedVoters({ facts, current }: Scope): Voters[] {
  const isNew = facts.some(({ kind, detail }) => kind === 'starts' && detail === 'empty');
  const size = Number(facts.findLast(({ kind }) => kind === 'expects')?.detail ?? 0);
  const servers = new Set(facts.flatMap(({ kind, peer }) => (kind === 'name' && peer) || []));

  const fits = size > 0 && servers.size <= size && current.size <= size;
  return isNew && fits ? [{ since: -Infinity, size, nonVoters: [], isListed: true }] : [];
}

/** If every member that is named has a log here, the voters are among them. */
function possibleVoters({ facts, members, current }: Scope): Voters[] {
  const writers = new Set(facts.map(({ self }) => self));
  if (writers.size < MIN_CLOSED || [...current].some((member) => !writers.has(member))) return [];

  return [{ ...only([...current], members, Infinity), isListed: false }];
}
