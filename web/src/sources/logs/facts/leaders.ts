/**
 * Works out who led when. The logs may begin and end anywhere, and some members' logs may be missing. So we learn of a
 * leadership in three ways: a line shows its election, mentions its end, or names the leader while it leads.
 */
import { isLeaderOnly, isRole, NEAR, type Cluster, type Fact, type Kind } from './facts';

/** One member's time as the leader. */
export interface Leadership {
  leader: string;
  term: number | undefined;
  /** Its election, or the first member's learning of it. Undefined if the logs only mention its end. */
  began: Fact | undefined;
  /** The first line that tells of it. */
  at: number;
  /** The first line of the leader's own that shows that it no longer leads. */
  ended: Fact | undefined;
  /** By follower, the line in which that follower gave up on this leader. */
  doubts: Map<string, Fact>;
}

/** A member that writes one of these lines does not lead, or no longer does. */
const ENDINGS = new Set<Kind>([
  'follower',
  'pre-candidate',
  'candidate',
  'no-quorum',
  'starts',
  'stops',
  'dies',
]);

/** Lines that only a leader writes, just before it steps down. */
const isOfLeader = ({ kind, detail = '' }: Fact): boolean =>
  kind === 'no-quorum' ||
  (kind === 'disk-error' && detail === 'commit') ||
  (kind === 'later-term' && /^(?:App|Heartbeat)Resp$/.test(detail));

/** Times are not exact, so a follower's news of an election may be sorted before the winner's own lines. */
function isBeforeElection(line: Fact, { term, at }: Leadership): boolean {
  if (!isRole(line) || line.at - at > NEAR || line.term === undefined || term === undefined) return false;
  return line.kind === 'candidate' ? line.term <= term : line.term < term;
}

/** For this many ms after an election, a line about the previous leader is only late news, not a new leadership. */
const LATE = 30_000;

/** In old versions of etcd, a member logs any peer that answers with a later term as its leader. This drops those lines. */
export function withoutFalseLeaders(facts: readonly Fact[]): Fact[] {
  const answers = new Map<string, Fact>();
  const believed = new Map<string, string | undefined>();
  return facts.filter((fact) => {
    const { kind, self, peer, term, at } = fact;
    if (kind === 'later-term' && term !== undefined && fact.detail!.endsWith('Resp')) answers.set(self, fact);
    // Also drop the one line in which the member loses that false leader again.
    if (kind === 'lost') return believed.get(self) !== peer || !believed.delete(self);
    if (kind !== 'follows') return true;
    const answer = answers.get(self);
    const isFalse =
      answer !== undefined &&
      answer.peer === peer &&
      answer.term === term &&
      at - answer.at < 5 &&
      !fact.text.includes('{"');
    if (isFalse) believed.set(self, peer);
    return !isFalse;
  });
}

/**
 * In old versions of etcd, a pre-candidate still refuses votes because its "lease is not expired" (etcd-io/etcd#8334).
 * It has given up its leader, so such a refusal loses that reason.
 */
export function dropFalseLeases(facts: readonly Fact[]): void {
  const preCandidates = new Set<string>();

  for (const fact of facts) {
    const { kind, self, reason } = fact;
    if (kind === 'pre-candidate') preCandidates.add(self);
    else if (isRole(fact) || kind === 'follows' || kind === 'starts') preCandidates.delete(self);

    if (reason === 'has-leader' && preCandidates.has(self)) fact.reason = undefined;
  }
}

export function leadershipsIn({ facts, logged }: Cluster): Leadership[] {
  const all: Leadership[] = [];
  // By member: its latest leadership, the term of its last candidacy or later-term message, and a recent `ENDINGS` line.
  const latest = new Map<string, Leadership>();
  const terms = new Map<string, number | undefined>();
  const endings = new Map<string, Fact>();

  /** `isEarlier` puts the new leadership before the current one. */
  function add(leader: string, { at }: Fact, began?: Fact, term?: number, isEarlier = false): Leadership {
    const one: Leadership = { leader, term, began, at, ended: undefined, doubts: new Map() };
    all.splice(all.length - Number(isEarlier), 0, one);
    latest.set(leader, one);
    return one;
  }

  /** Handles a line that shows an election: it confirms a known leadership, or begins a new one. */
  function elected(leader: string, fact: Fact, term: number | undefined): void {
    const [known, current] = [latest.get(leader), all.at(-1)];
    // If the line has no term and its writer alone had lost the leader, assume that it found the same leader again.
    const isAlone =
      fact.kind === 'follows' && fact.detail !== 'gossip' && known?.doubts.has(fact.self) === true;
    const isSame =
      term === undefined ? known === current && known?.doubts.size === Number(isAlone) : known?.term === term;
    if (known && isSame && fact.kind === 'follows') known.doubts.delete(fact.self);
    else if (known && isSame && known.began?.kind === 'follows')
      Object.assign(known, { began: fact, ended: undefined });
    else if (
      known &&
      known === current &&
      !known.began &&
      term !== undefined &&
      known.doubts.get(fact.self)?.term === term &&
      terms.get(fact.self) === undefined
    ) {
      // A pre-vote failed, and the member has found the same leader again.
      known.doubts.delete(fact.self);
      known.term = term;
    } else {
      const isLateNews = (term ?? Infinity) < (current?.term ?? 0) && fact.at - current!.at < LATE;
      add(leader, fact, fact, term, isLateNews);
    }
  }

  /** Finds or adds the leadership whose end this line mentions. */
  function mentioned(leader: string, fact: Fact): Leadership {
    const [known, current] = [latest.get(leader), all.at(-1)];
    const isOngoing =
      current !== undefined &&
      (logged.includes(current.leader)
        ? !current.ended
        : current.doubts.size === 0 && fact.at - current.at < LATE);
    if (!known) return add(leader, fact, undefined, undefined, isOngoing);
    if (logged.includes(leader)) return known;
    return !known.doubts.has(fact.self) && (known === current || isOngoing || fact.at - current!.at < LATE)
      ? known
      : add(leader, fact);
  }

  /** A member names its leader when it refuses a vote. That counts only if no election has told us already. */
  function named(leader: string, fact: Fact): void {
    const current = all.at(-1);
    if (!current) add(leader, fact);
    else if (current.leader === leader) {
      if (!current.ended) current.doubts.delete(fact.self);
    } else if (
      !logged.includes(leader) &&
      (current.leader === fact.self ? current.ended : current.doubts.has(fact.self))
    )
      add(leader, fact);
  }

  for (const fact of facts) {
    const { kind, self, peer, term } = fact;
    // The logs may begin long after the election.
    if (all.length === 0 && isLeaderOnly(fact) && !endings.has(self)) add(self, fact);
    if (kind === 'has-leader' && peer !== undefined) named(peer, fact);
    if (kind === 'candidate' || kind === 'later-term') terms.set(self, term);
    if (kind === 'leader') elected(self, fact, term ?? terms.get(self));
    // Consul's gossip repeats old announcements, so a leader's own log counts for more.
    if (kind === 'follows' && peer !== undefined && (term !== undefined || !logged.includes(peer)))
      elected(peer, fact, term);
    else if (
      kind === 'follows' &&
      fact.detail !== 'gossip' &&
      all.at(-1)?.leader === peer &&
      !all.at(-1)!.ended
    )
      all.at(-1)!.doubts.delete(self);
    if (isOfLeader(fact)) mentioned(self, fact);
    if (kind === 'lost' && peer !== undefined) {
      const one = mentioned(peer, fact);
      if (peer !== self) one.doubts.set(self, fact);
      const ending = endings.get(peer);
      if (!one.began && ending && ending.kind !== 'starts' && fact.at - ending.at < LATE)
        one.ended ??= ending;
      if (peer === self) one.ended ??= fact;
    }
    if (ENDINGS.has(kind) || (kind === 'removed' && (peer ?? self) === self)) {
      if (fact.at - (endings.get(self)?.at ?? -Infinity) > LATE) endings.set(self, fact);
      const own = latest.get(self);
      if (own && !isBeforeElection(fact, own)) own.ended ??= fact;
    }
  }
  return all;
}
