/** "Why did we lose the leader?", from the lines that a scan has kept. */
import { Unreadable } from '../input';
import { causeOf, CAUSES, missingLogs, type Change, type Finding } from './causes';
import { align, tidy } from './clocks';
import { grouped, indexAt, type Cluster, type Fact, type Kind } from './facts';
import { leadershipsIn, withoutFalseLeaders, type Leadership } from './leaders';
import { identify } from './members';
import type { Scan } from './scan';
import { counted, listed, span } from './words';

export interface Loss extends Omit<Finding, 'evidence'> {
  /** In ms since 1970. */
  at: number;
  /** Undefined if the logs begin without a leader. */
  leader: string | undefined;
  successor: string | undefined;
  /** When the successor was elected. */
  elected: number | undefined;
  /** For how many ms nobody led, if the logs tell. */
  leaderless: number | undefined;
  /** The same in a sentence. */
  outcome: string;
  help: string | undefined;
  evidence: (Pick<Fact, 'at' | 'file' | 'line' | 'text'> & { member: string })[];
}

export interface Report extends Omit<Cluster, 'facts'> {
  lines: number;
  hasPreVote: boolean;
  /** In the order of time. */
  losses: Loss[];
  /** One sentence on all of them, or on there being none. */
  summary: string;
}

/** More writers than this are not one cluster, and comparing their clocks would take long. */
const MOST_LOGS = 64;

export function clusterOf(scan: Scan, notes: string[]): Cluster {
  const size = (streams: Scan['streams']) => streams.reduce((sum, { facts }) => sum + facts.length, 0);
  const [streams, ...others] = [...grouped(scan.streams, ({ dialect }) => dialect).values()].sort(
    (a, b) => size(b) - size(a),
  );
  const { dialect } = streams![0]!;
  for (const [other] of others)
    notes.push(`Lines of ${other!.dialect.name} were left out: open them on their own.`);
  const all = streams!.flatMap(({ facts }) => facts);
  const dated = all.find(({ hasYear }) => hasYear) ?? all[0]!;
  for (const { facts } of streams!) tidy(facts, dated);
  const byTime = (one: Fact, other: Fact) => one.at - other.at;
  const facts = withoutFalseLeaders(withoutCopies(identify(streams!, notes).sort(byTime)));
  const sorted = (names: Iterable<string>) =>
    [...names].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  const logged = new Set(facts.map(({ self }) => self));
  if (logged.size > MOST_LOGS)
    throw new Unreadable(`these logs come from more than ${MOST_LOGS} members: open those of one cluster`);
  const { zone } = align(facts, notes);
  facts.sort(byTime);
  const members = new Set(logged);
  for (const { kind, peer } of facts)
    if (peer !== undefined && kind !== 'name' && kind !== 'removed' && members.size < MOST_LOGS)
      members.add(peer);
  const setting = (name: 'heartbeat' | 'timeout') =>
    facts.findLast(({ kind }) => kind === name)?.ms || dialect[name];
  return {
    program: dialect.name,
    facts,
    members: sorted(members),
    logged: sorted(logged),
    heartbeat: setting('heartbeat'),
    timeout: timeoutByLease(facts) ?? setting('timeout'),
    clock: { zone, hasYear: dated.hasYear },
  };
}

/** HashiCorp's raft complains as soon as a follower is silent for half a timeout. Its users scale that in whole steps. */
function timeoutByLease(facts: readonly Fact[]): number | undefined {
  const lease = facts.reduce(
    (least, { kind, ms }) => (kind === 'no-contact' ? Math.min(least, ms!) : least),
    Infinity,
  );
  return lease >= 500 && lease < 5500 && lease % 500 < 20 ? Math.floor(lease / 500) * 1000 : undefined;
}

/** Logs often overlap, as a file and its packed copy do, or two exports that were joined. */
function withoutCopies(facts: Fact[]): Fact[] {
  const seen = new Map<string, Fact>();
  return facts.filter((fact, i) => {
    if (fact.at !== facts[i - 1]?.at) seen.clear();
    const first = seen.get(fact.text);
    if (first?.self === fact.self) return first.file === fact.file && first.line === fact.line;
    seen.set(fact.text, fact);
    return true;
  });
}

type Index = Pick<Change, 'cluster' | 'lines' | 'first'>;

function indexOf(cluster: Cluster): Index {
  const kinds = grouped(cluster.facts, ({ kind }) => kind);
  const writers = new Map([...kinds].map(([kind, facts]) => [kind, grouped(facts, ({ self }) => self)]));
  return {
    cluster,
    lines(kind, from, to) {
      const facts = kinds.get(kind) ?? [];
      return facts.slice(indexAt(facts, from), indexAt(facts, to + 0.001));
    },
    first(kind, member, from) {
      const facts = writers.get(kind)?.get(member) ?? [];
      return facts[indexAt(facts, from)];
    },
  };
}

export function reportOn(cluster: Cluster, lines: number): Report {
  const index = indexOf(cluster);
  const leaderships = leadershipsIn(cluster);
  const losses = leaderships.flatMap((one, i) => {
    const next = leaderships[i + 1];
    const noticed = noticedAt(one, next, index);
    return noticed ? lossOf({ ...one, ...index, next, noticed }) : [];
  });
  losses.unshift(...leaderlessAtFirst(index, leaderships[0]));
  const { program, members, logged, heartbeat, timeout, clock } = cluster;
  return {
    program,
    members,
    logged,
    heartbeat,
    timeout,
    clock,
    lines,
    hasPreVote: cluster.facts.some(({ kind }) => kind === 'pre-candidate'),
    losses,
    summary: summaryOf(losses, leaderships.at(-1), index),
  };
}

/** The line from which on the cluster had no leader. One member's doubt is no loss while the leader carries on. */
function noticedAt(
  { leader, ended, doubts }: Leadership,
  next: Leadership | undefined,
  index: Index,
): Fact | undefined {
  const { timeout, logged } = index.cluster;
  const elected = next?.began;
  const until = Math.min(elected ? elected.at + 1000 : Infinity, ended?.at ?? Infinity);
  const before = [...doubts.values()].filter(({ at }) => at <= until).sort((a, b) => a.at - b.at);
  const isGone = ended === undefined || ended.kind === 'starts';
  if (!isGone && ended.at <= (elected?.at ?? Infinity) && before.length < 2) return ended;
  const doubt = before.find(({ at }) => at >= before.at(-1)!.at - 3 * timeout);
  if (ended || next) return doubt ?? (elected && elected.at < (ended?.at ?? Infinity) ? elected : ended);
  return doubt && logged.includes(leader) && before.length < 2 && index.first('ends', leader, doubt.at)
    ? undefined
    : doubt;
}

function quoted(facts: (Fact | undefined)[]): Loss['evidence'] {
  const lines = new Map(
    facts.filter((fact) => fact !== undefined).map((fact) => [fact.self + fact.text, fact]),
  );
  return [...lines.values()]
    .sort((a, b) => a.at - b.at)
    .map(({ at, self, file, line, text }) => ({ at, member: self, file, line, text }));
}

/** The campaigns of the member that tried most often. */
function campaigns({ lines }: Index, from: number, to: number): Fact[] {
  const tries = (['candidate', 'pre-candidate'] as const).flatMap((kind) => [
    ...grouped(lines(kind, from, to), ({ self }) => self).values(),
  ]);
  return tries.sort((a, b) => b.length - a.length)[0] ?? [];
}

/** So many campaigns in a row are more than a split vote. */
const FUTILE = 3;

function lossOf(change: Change): Loss {
  const { leader, next, noticed, cluster } = change;
  const found = causeOf(change);
  const elected = next?.began;
  // A leader that is dead or silent serves nobody, even before the others notice.
  const from =
    found.cause === 'later-term' ? noticed.at : Math.min(found.fault?.from ?? Infinity, noticed.at);
  const leaderless = elected && elected !== noticed ? Math.max(0, elected.at - from) : undefined;
  const failed =
    campaigns(change, noticed.at, next?.at ?? Infinity).length > FUTILE
      ? ' Election after election found no majority.'
      : '';
  const left = cluster.facts.at(-1)!.at - noticed.at;
  let outcome =
    left < 1000
      ? 'The logs end there.'
      : `No new leader appears in the remaining ${span(left)} of these logs.${failed}`;
  if (left >= 1000 && cluster.logged.length < Math.max(2, cluster.members.length))
    outcome += ' Another member’s log may show one.';
  if (next) {
    const won = `${next.leader} was elected${next.leader === leader ? ' again' : ''}${next.term === undefined ? '' : ` for term ${next.term}`}`;
    const nobody =
      elected?.kind === 'leader' && cluster.logged.length > 1
        ? 'Nobody led'
        : `${elected?.self ?? ''} saw no leader`;
    const long = (ms: number) =>
      (noticed.isCoarse || elected?.isCoarse) && ms < 1000
        ? 'a second or less'
        : `about ${span(Math.max(ms, 1))}`;
    outcome =
      leaderless === undefined
        ? `${won}; the logs do not tell for how long nobody led.`
        : `${nobody} for ${long(leaderless)}, until ${won}.${failed}`;
  }
  return {
    ...found,
    at: noticed.at,
    leader,
    successor: next?.leader,
    elected: elected?.at,
    leaderless,
    outcome,
    help: CAUSES[found.cause][1],
    evidence: quoted([...found.evidence, noticed, elected]),
  };
}

/** Logs that begin in the middle of an outage. */
function leaderlessAtFirst(index: Index, first: Leadership | undefined): Loss[] {
  const tries = campaigns(index, -Infinity, first?.at ?? Infinity);
  if (tries.length < (first ? 2 * FUTILE : FUTILE) || (first && !first.began)) return [];
  const { cluster, lines } = index;
  const [{ at, self }, last] = [tries[0]!, tries.at(-1)!];
  const failures = (['peer-closed', 'peer-silent'] as const).flatMap((kind) => lines(kind, at, last.at));
  const unreached = [
    ...grouped(
      failures.filter((fact) => fact.self === self && fact.peer),
      ({ peer }) => peer,
    ).values(),
  ].map(([one]) => one!);
  const reason =
    unreached.length > 0 ? `: it could not reach ${listed(unreached.map(({ peer }) => peer!))}` : '';
  const long = (first?.at ?? last.at) - at;
  return [
    {
      cause: 'no-majority',
      why: `${self} stood for election again and again, and found no majority${reason}.`,
      at,
      leader: undefined,
      successor: first?.leader,
      elected: first?.at,
      leaderless: first && long,
      outcome: `It saw no leader for at least ${span(long)}${first ? `, until ${first.leader} was elected` : ''}.`,
      missing: `earlier lines, which show how it began${cluster.logged.length < 2 ? ', and the logs of the other members' : ''}.`,
      help: CAUSES['no-majority'][1],
      evidence: quoted([tries[0], ...unreached, last, first?.began]),
    },
  ];
}

function summaryOf(losses: Loss[], last: Leadership | undefined, { cluster, lines }: Index): string {
  if (losses.length > 0) {
    const causes = [...grouped(losses, ({ cause }) => cause)].sort((a, b) => b[1].length - a[1].length);
    const named = causes.map(
      ([cause, { length }]) => CAUSES[cause][0].toLowerCase() + (length > 1 ? ` (${length})` : ''),
    );
    return `The leader was lost ${losses.length === 1 ? 'once' : counted(losses.length, 'time')}: ${named.join(', ')}.`;
  }
  const warnings: [Kind, string][] = [
    ['slow-sync', 'a slow disk'],
    ['slow-write', 'slow writes'],
    ['late-heartbeat', 'late heartbeats'],
    ['no-contact', 'followers that do not answer'],
  ];
  const seen = warnings
    .filter(([kind]) => lines(kind, -Infinity, Infinity).length > 0)
    .map(([, words]) => words);
  const warned = seen.length > 0 ? ` They do warn of ${listed(seen)}.` : '';
  const absent = missingLogs(cluster, cluster.members);
  return last
    ? `These logs show no lost leader: ${last.leader} leads to their end.${warned}${absent ? ` Missing: ${absent}` : ''}`
    : `These logs do not tell who led.${warned} Missing: the lines around an election, at level info${absent ? `, and ${absent}` : '.'}`;
}
