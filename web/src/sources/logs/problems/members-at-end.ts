/**
 * Works out each member's state at the end of the logs: whether it runs, whether it has a leader, and whom it cannot
 * reach. `membersAtEnd` goes through the lines in order, and each `note…` function updates a member from one line.
 */
import { mayComeFromDialled } from '../cluster/addresses';
import { hasNetworkError } from '../facts/errors';
import { etcd } from '../dialects/etcd';
import { blocksMajority, runsEtcd, NEAR, type Cluster, type Fact, type Kind } from '../facts/facts';
import type { Leadership } from '../facts/leaders';
import { sorted } from '../facts/words';

/** Failures to reach one peer, with no sign of contact between them. */
export interface Failure {
  first: Fact;
  last: Fact;
  /** The best line to quote: the newest that names a reason, or else the newest. */
  clearest: Fact;
  /** The first line with the kind and reason of `clearest`. */
  firstClearest: Fact;
  /** The log goes on for more than `RECENT` without this failure, but no line shows that it has ended. */
  isOld?: boolean;
}

export interface Member {
  name: string;
  /** Its last line, if its log is here. */
  last?: Fact;
  /** The line that shows it down: its own last words, or another member's failed connection. */
  down?: Fact | undefined;
  /** Whether its own lines show that it had a leader at any time. */
  hadLeader: boolean;
  /** Its last start, if it had no Raft state then. */
  emptyStart?: Fact | undefined;
  /** It had a leader before that start. */
  wasWiped: boolean;
  /** The lines that show it without a leader since it last had one. */
  seeking: Fact[];
  /** The same lines before a gap in its log. */
  beforeGap: Fact[];
  /** No line shows that it has found a leader, but its last lines do not show that it still seeks one. */
  isUnsure: boolean;
  /** The terms between its last entry and its candidacy. Each leader writes an entry, so none has reached it in these. */
  emptyTerms: number;
  /** The time of the last line that shows it with a leader. */
  ledAt: number;
  /** The time at which another member last heard from it. */
  heardAt: number;
  /** The line in which it learns that it was removed, unless it has joined again. */
  removed?: Fact | undefined;
  /** By peer, or by kind for lines that name none. */
  failures: Map<string, Failure>;
}

export const namesOf = (members: readonly Member[]) => sorted(members.map(({ name }) => name));

/** Servers repeat the warnings about a lasting fault at least this often, in ms. */
export const RECENT = 60_000;

/** etcd's probe reports an error up to this many ms after it has occurred. */
const PROBE = 30_000;

const ELECTION = new Set<Kind>(['lost', 'pre-candidate', 'candidate']);
const SEEKS = new Set<Kind>([...ELECTION, 'no-leader', 'no-peers', 'non-voter']);
const ROLES = new Set<Kind>(['follower', 'pre-candidate', 'candidate', 'leader']);
const CONTACTS = new Set<Kind>([
  'peer-back',
  'counts',
  'refused',
  'grants',
  'refuses',
  'later-term',
  'lags',
  'follows',
  'clock-drift',
]);
/** These lines show that the member's own connection to a peer works, not only that the peer runs. */
const ANSWERS = new Set<Kind>(['peer-back', 'counts', 'refused', 'lags']);
const LEADS_OR_FOLLOWS = new Set<Kind>(['leader', 'follows', 'joined', 'has-leader']);
const FAILURES = new Set<Kind>([
  'peer-closed',
  'peer-silent',
  'wrong-cluster',
  'bad-certificate',
  'rejects-certificate',
  'cannot-join',
]);

/** Whether a line says why a connection failed, by its reason or by its kind, such as "wrong-cluster". */
const isSpecific = ({ kind, reason }: Fact) => reason !== undefined || !/^peer-|^cannot-join/.test(kind);

function noteFailure({ failures }: Member, fact: Fact): void {
  const key = fact.peer ?? fact.kind;
  const known = failures.get(key);
  // A line without an error of its own does not replace one that has an error, however old.
  const isNews = isSpecific(fact) || hasNetworkError(fact.text);
  if (!known || (isNews && fact.at - known.last.at > RECENT && !fact.followsRepeats)) {
    failures.set(key, { first: fact, last: fact, clearest: fact, firstClearest: fact });
    return;
  }
  const { clearest } = known;
  known.last = fact;
  if (!isSpecific(fact) && isSpecific(clearest) && (!isNews || fact.at - clearest.at <= RECENT)) return;
  if (!isNews && hasNetworkError(clearest.text)) return;
  if (fact.kind !== clearest.kind || fact.reason !== clearest.reason) known.firstClearest = fact;
  known.clearest = fact;
}

function noteUpOrDown(member: Member, fact: Fact): void {
  const { kind, detail, at } = fact;
  const { down } = member;
  if (kind === 'starts') {
    member.down = undefined;
    forgetSeeking(member);
    member.failures.clear();
    if (detail === 'empty') member.removed = undefined;
    member.emptyStart = detail === 'empty' ? fact : undefined;
    member.wasWiped = detail === 'empty' && member.hadLeader;
  } else if (kind === 'stops') member.down ??= fact;
  else if (kind === 'dies') {
    // One death takes several lines, and the first that has an error says most.
    const isNews = detail === 'error' && (down?.detail !== 'error' || at - down.at > NEAR);
    if (!down || (isNews && !fact.text.includes('context canceled'))) member.down = fact;
  } else if (down && ROLES.has(kind) && at - down.at > (down.kind === 'stops' ? RECENT : NEAR)) {
    // The lines of its start are missing.
    member.down = undefined;
  }
}

function forgetSeeking(member: Member): void {
  if (member.seeking.length + member.beforeGap.length > 0) [member.seeking, member.beforeGap] = [[], []];
  member.isUnsure = false;
  member.emptyTerms = 0;
}

function noteSeeking(member: Member, fact: Fact, { longestSilence }: Cluster): void {
  const { kind, peer, at } = fact;
  const previous = member.seeking.at(-1);
  if (kind === 'lost' && peer !== undefined) {
    // It had a leader until now. etcd logs the loss just after the candidacy.
    member.seeking = member.seeking.filter((line) => at - line.at < NEAR);
    [member.beforeGap, member.ledAt] = [[], at - NEAR];
  } else if (
    previous &&
    at - previous.at > RECENT + longestSilence &&
    !fact.followsRepeats &&
    kind !== 'no-leader'
  ) {
    // It may have had a leader in the gap, so the time without one counts from here.
    [member.beforeGap, member.seeking] = [[...member.beforeGap, ...member.seeking].slice(-IN_VAIN * 4), []];
  }
  member.seeking.push(fact);
  member.isUnsure = false;
}

/** `otherEnd` is the time at which the other member's log ends. */
function noteContact(
  member: Member,
  other: Member | undefined,
  { kind, peer, at }: Fact,
  otherEnd = -Infinity,
): void {
  const key = peer ?? 'cannot-join';
  const failure = member.failures.get(key);
  // etcd's probe measures a clock only by an answer, but repeats the last result along with each failure.
  if (kind === 'clock-drift' && failure && at - failure.last.at < NEAR) return;
  // A peer may well reach a member that cannot reach it, because of a wrong address or certificate.
  const isOneWay =
    failure && (failure.clearest.reason === 'loopback' || !failure.clearest.kind.startsWith('peer-'));
  if (!isOneWay || ANSWERS.has(kind)) member.failures.delete(key);
  if (!other || kind === 'clock-drift') return;
  other.heardAt = at;

  // A member takes a while to stop, but logs until then. So one that answers after its log has ended runs again.
  if (other.down && (at - other.down.at > RECENT || at - otherEnd > NEAR)) other.down = undefined;
}

export function membersAtEnd(cluster: Cluster, latest: Leadership | undefined): Member[] {
  const members = new Map<string | undefined, Member>(
    cluster.members.map((name) => [
      name,
      {
        name,
        hadLeader: false,
        wasWiped: false,
        seeking: [],
        beforeGap: [],
        isUnsure: false,
        emptyTerms: 0,
        ledAt: -Infinity,
        heardAt: -Infinity,
        failures: new Map(),
      },
    ]),
  );
  const ends = new Map<string | undefined, number>(cluster.facts.map(({ self, at }) => [self, at]));
  const leading = new Set<string>();
  const refusedAt = new Map<string, number>();
  for (const fact of cluster.facts) {
    const { kind, self, peer, term, at } = fact;
    const member = members.get(self)!;
    member.last = fact;
    noteUpOrDown(member, fact);
    if (kind === 'leader') leading.add(self);
    else if (ROLES.has(kind) || kind === 'starts') leading.delete(self);
    if (SEEKS.has(kind) || (kind === 'cannot-join' && fact.detail === 'raft')) {
      if (!leading.has(self) || kind !== 'no-leader') noteSeeking(member, fact, cluster);
    } else if (LEADS_OR_FOLLOWS.has(kind)) {
      [member.hadLeader, member.ledAt] = [true, at];
      forgetSeeking(member);
      member.failures.delete('cannot-join');
      // A removed member runs on for a moment.
      if (member.removed && at - member.removed.at > 2 * NEAR) member.removed = undefined;
    } else if (kind === 'follower' && term === undefined) {
      // A later term makes a follower without a leader. If it then votes, HashiCorp's raft does not log who wins.
      member.isUnsure = at - (refusedAt.get(self) ?? -Infinity) > NEAR;
    } else if (kind === 'refuses') refusedAt.set(self, at);
    else if (kind === 'asks' && term !== undefined && fact.detail !== undefined)
      member.emptyTerms = term - Number(fact.detail) - 1;
    else if (kind === 'removed') {
      // In Consul and Nomad, a leader also removes itself when it merely leaves.
      if (peer === undefined && runsEtcd(cluster.product)) member.removed ??= fact;
      if (peer !== undefined) member.failures.delete(peer);
    }
    if (FAILURES.has(kind) && peer !== self) noteFailure(member, fact);
    else if (CONTACTS.has(kind) && fact.detail !== 'gossip')
      noteContact(member, members.get(peer), fact, ends.get(peer));
  }
  const all = [...members.values()];
  for (const member of all) dropOutdated(member, members, cluster, latest);
  for (const member of all) member.down ??= closedTo(member, all, cluster);
  for (const member of all) if (member.down ?? member.removed) forgetSeeking(member);
  return all;
}

/**
 * Forgets a member's search for a leader and its failures, if later lines show that they are over. Silence alone ends
 * nothing, because the lines in between may have been left out.
 */
function dropOutdated(
  member: Member,
  members: ReadonlyMap<string | undefined, Member>,
  { facts, product, longestSilence, timeout }: Cluster,
  latest: Leadership | undefined,
): void {
  const { name, last, seeking, failures } = member;
  if (!last) return;
  if (member.removed) failures.clear();
  const sign = seeking.at(-1);
  const hasLeader = latest !== undefined && !latest.ended && !latest.doubts.has(name);
  // These are logged once; a member that stands for election keeps saying so.
  const isSaidOnce = seeking.some(({ kind }) => kind === 'no-peers' || kind === 'non-voter');
  if (sign && last.at - sign.at > RECENT + longestSilence && (hasLeader || !isSaidOnce))
    member.isUnsure = true;
  // etcd starts an election within two timeouts. A log that ends earlier than the others says nothing about their end.
  if (sign && runsEtcd(product) && facts.at(-1)!.at - last.at > 2 * timeout + NEAR) member.isUnsure = true;
  // A request that began before the election may fail just after it.
  const slack = seeking.every(({ kind }) => kind === 'no-leader') ? NEAR : 0;
  if ((member.isUnsure && hasLeader) || (sign && latest?.began && sign.at < latest.began.at + slack))
    forgetSeeking(member);
  for (const [key, failure] of failures) {
    const other = members.get(key);
    const isWell = other && !other.down && other.hadLeader && other.seeking.length === 0;
    // A peer that is well has started again since. That explains nothing to a member that still has no leader.
    const isOver =
      isWell &&
      other.last!.at > failure.last.at &&
      (member.seeking.length === 0 || failure.last.kind === 'peer-closed');
    failure.isOld = last.at - failure.last.at > RECENT;
    if (isOver || (failure.isOld && member.ledAt > failure.last.at)) failures.delete(key);
  }
}

/**
 * The first line in the others' logs that shows this member down. A refused connection shows that, unless the member's
 * own log goes on. So does one that stays closed: etcd dials many times a second, but reports refusals only every 30 s.
 */
function closedTo(
  { name, last, heardAt }: Member,
  all: readonly Member[],
  { program, timeout }: Cluster,
): Fact | undefined {
  const alive = last?.at ?? -Infinity;
  const isAfter = ({ at }: Fact) => at + NEAR >= alive;
  return all
    .flatMap((other) => {
      const failure = other.failures.get(name);
      if (!failure || heardAt > failure.last.at) return [];
      // An old refusal still explains why a member finds no majority, and nothing else.
      if (failure.isOld && other.seeking.length === 0) return [];
      const { first, clearest, firstClearest } = failure;
      // A peer that is rejected for its certificate runs, though no line has its id.
      const rejected = other.failures.get('rejects-certificate')?.last;
      if (rejected && rejected.at >= clearest.at - PROBE && mayComeFromDialled(rejected, clearest)) return [];
      const isClosed = first.kind === 'peer-closed' && isAfter(first);
      if (clearest.reason === 'refused' && isAfter(firstClearest) && clearest.at > alive)
        return isClosed ? first : firstClearest;
      const staysClosed =
        program === etcd.name && !isSpecific(clearest) && other.last!.at - first.at > 3 * timeout;
      return isClosed && staysClosed ? first : [];
    })
    .sort((a, b) => a.at - b.at)[0];
}

/** This many failed elections show a real problem. One or two may fail by a split vote. */
export const IN_VAIN = 3;

/**
 * Whether a member lacks a leader for a worse reason than an ordinary election that is under way when the log ends.
 * One refused connection does not show that: in an ordinary election, the old leader is out of reach too.
 */
export function seeksInVain({ seeking, beforeGap, failures, emptyTerms }: Member, cluster: Cluster): boolean {
  if (seeking.length === 0) return false;
  const signs = [...beforeGap, ...seeking];
  const count = (kind: Kind) => signs.filter((line) => line.kind === kind).length;
  const hasError = [...failures.values()].some(
    ({ clearest }) => isSpecific(clearest) && clearest.reason !== 'refused',
  );
  return (
    signs.some(({ kind }) => !ELECTION.has(kind)) ||
    Math.max(count('pre-candidate'), count('candidate'), emptyTerms) >= IN_VAIN ||
    hasError ||
    blocksMajority(cluster, failures.keys())
  );
}
