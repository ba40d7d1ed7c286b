/**
 * Describes each loss of a leader: when it was, its cause, and for how long nobody led.
 * A doubt is a line in which a follower gives up on its leader. A campaign is one attempt to get elected.
 */
import { CAUSES, worded } from '../advice/advice';
import { causeOf } from './causes';
import { BEFORE, outlived, SAME_MOMENT, type Change, type Finding } from './change';
import { blocksMajority, clusterAt, grouped, NEAR, type Fact } from '../facts/facts';
import type { Leadership } from '../facts/leaders';
import { quoted, type LineIndex, type Quote } from '../facts/line-index';
import type { DocLink } from '../advice/vendor-docs';
import { capitalized, listed, span } from '../facts/words';

export interface Loss extends Omit<Finding, 'evidence' | 'help'> {
  /** In ms since 1970. */
  at: number;
  /** Undefined if the logs begin without a leader. */
  leader: string | undefined;
  successor: string | undefined;
  /** When the successor was elected. */
  elected: number | undefined;
  /** For how many ms nobody led, if the logs tell; the upper bound if `isStartUnknown`. */
  leaderless: number | undefined;
  /** The same in a sentence. */
  outcome: string;
  help: string | undefined;
  /** The vendor's pages on which `help` rests. */
  docs: DocLink[];
  evidence: Quote[];
}

/** In the order of time. */
export function lossesIn(index: LineIndex, leaderships: readonly Leadership[]): Loss[] {
  const losses = leaderships.flatMap((one, i) => {
    const next = leaderships[i + 1];
    const noticed = noticedAt(one, next, index);
    if (!noticed) return [];

    return lossOf({ ...one, ...index, cluster: clusterAt(index.cluster, noticed.at), next, noticed });
  });
  return [...leaderlessAtFirst(index, leaderships[0]), ...losses];
}

/** The first line that shows the cluster without this leader, if any. One member's doubt alone is not a loss. */
function noticedAt(
  { leader, ended, doubts }: Leadership,
  next: Leadership | undefined,
  index: LineIndex,
): Fact | undefined {
  const { cluster } = index;
  const { timeout } = cluster;
  const elected = next?.began;
  const until = Math.min(elected ? elected.at + 1000 : Infinity, ended?.at ?? Infinity);
  const before = [...doubts.values()].filter(({ at }) => at <= until).sort((a, b) => a.at - b.at);
  const isGone = ended === undefined || ended.kind === 'starts';
  if (!isGone && ended.at <= (elected?.at ?? Infinity) && before.length < 2) return ended;
  const doubt = before.find(({ at }) => at >= before.at(-1)!.at - 3 * timeout);
  if (ended || next) return doubt ?? (elected && elected.at < (ended?.at ?? Infinity) ? elected : ended);
  if (!doubt) return undefined;
  // A follower that is cut off writes the same line. It takes a majority's word, or a leader that refuses connections.
  const isClosed = index
    .lines('peer-closed', doubt.at - BEFORE, doubt.at + BEFORE)
    .some(({ peer, at }) => peer === leader && !outlived(index, leader, at));
  return isClosed ||
    blocksMajority(
      cluster,
      before.map(({ self }) => self),
    )
    ? doubt
    : undefined;
}

/** The campaigns of the member that tried most often. */
function campaigns({ lines }: LineIndex, from: number, to: number): Fact[] {
  const tries = (['candidate', 'pre-candidate'] as const).flatMap((kind) => [
    ...grouped(lines(kind, from, to), ({ self }) => self).values(),
  ]);
  return tries.sort((a, b) => b.length - a.length)[0] ?? [];
}

/** So many campaigns in a row are more than a split vote. */
const FUTILE = 3;

/**
 * The length of a silence between two times that no outage explains. Members without a leader keep logging elections, and
 * members that were down log their start, so such a silence means that lines are missing.
 */
function gapIn({ cluster, lines, first }: LineIndex, from: number, to: number): number | undefined {
  if (to - from <= cluster.longestSilence) return undefined;
  const signs = (['candidate', 'pre-candidate', 'no-leader', 'starts'] as const)
    .flatMap((kind) => lines(kind, from, to))
    .sort((a, b) => a.at - b.at);
  let previous = from;
  for (const { at, followsRepeats } of [...signs, { at: to, followsRepeats: false }]) {
    if (at - previous > cluster.longestSilence && !followsRepeats) {
      const restarted = cluster.logged.filter(
        (member) => (first('starts', member, at)?.at ?? Infinity) <= to,
      );
      if (!blocksMajority(cluster, restarted)) return at - previous;
    }
    previous = at;
  }
  return undefined;
}

/** When the cluster was last known to have its leader. One that is dead or silent serves nobody, even before the others notice. */
function startOf({ leader, noticed, cluster, last }: Change, { cause, fault }: Finding): number {
  if (cause === 'later-term') return noticed.at;
  if (fault) return Math.min(fault.from, noticed.at);

  // A follower starts an election only after a whole timeout without a heartbeat.
  const hasTimedOut = (['pre-candidate', 'candidate'] as const).some(
    (kind) =>
      noticed.at - (last(kind, noticed.self, noticed.at + SAME_MOMENT)?.at ?? -Infinity) < SAME_MOMENT,
  );
  return cause === 'unknown' && noticed.self !== leader && hasTimedOut
    ? noticed.at - cluster.timeout
    : noticed.at;
}

/** A member that was down learns of an election long after it. */
const isLateNews = ({ last }: Change, elected: Fact, from: number): boolean =>
  elected.kind === 'follows' && (last('starts', elected.self, elected.at)?.at ?? -Infinity) > from - NEAR;

function lossOf(change: Change): Loss {
  const { leader, next, noticed, cluster } = change;
  const { size } = cluster.voters;
  const found = causeOf(change);
  const elected = next?.began;
  const from = startOf(change, found);
  const gap = elected && gapIn(change, noticed.at, elected.at);
  const isTimed = elected && elected !== noticed && !gap && !isLateNews(change, elected, from);
  const leaderless = isTimed ? Math.max(0, elected.at - from) : undefined;
  const failed =
    campaigns(change, noticed.at, next?.at ?? Infinity).length > FUTILE
      ? ' Repeated elections failed to reach a majority.'
      : '';

  const remainingMs = cluster.facts.at(-1)!.at - noticed.at;
  let outcome =
    remainingMs < 1000
      ? 'The logs end there.'
      : `We found no new leader in the remaining ${span(remainingMs)} of these logs.${failed}`;
  // A leader needs the vote of a member whose log is here, unless those are too few to block a majority.
  if (remainingMs >= 1000 && !blocksMajority(cluster, cluster.logged))
    outcome += ' Another member’s log may show one.';
  if (next) {
    const won = `${next.leader} was elected${next.leader === leader ? ' again' : ''}${next.term === undefined ? '' : ` for term ${next.term}`}`;
    const nobody =
      elected?.kind === 'leader' && (cluster.logged.length > 1 || size === 1)
        ? 'There was no leader'
        : `${elected?.self ?? ''} saw no leader`;
    // The leader may have failed well before a vote request found that, or before the members with a log here did.
    const isNoticedLate =
      cluster.logged.length < size || found.evidence.some((line) => line?.detail === 'vote');
    const isLowerBound = found.cause === 'unknown' || (isNoticedLate && /^(?:crash|gone)$/.test(found.cause));
    const bound = found.isStartUnknown ? 'up to' : isLowerBound ? 'at least' : 'about';
    const durationText = (ms: number) =>
      (noticed.isCoarse || elected?.isCoarse) && ms < 1000
        ? 'a second or less'
        : `${bound} ${span(Math.max(ms, 1))}`;
    outcome =
      leaderless === undefined
        ? `${won}; we ${gap ? `found no election for ${span(gap)} before that, and ` : ''}could not find out how long there was no leader.`
        : `${nobody} for ${durationText(leaderless)}, until ${won}.${failed}`;
  }

  const help = worded(found.help ?? CAUSES[found.cause].advice, cluster.product);
  return {
    ...found,
    at: noticed.at,
    leader,
    successor: next?.leader,
    elected: elected?.at,
    leaderless,
    outcome: capitalized(outcome),
    help: help.text,
    docs: help.docs,
    evidence: quoted([...found.evidence, noticed, elected]),
  };
}

/** Logs that begin in the middle of an outage and show its end. A new cluster that waits for its members has lost nothing. */
function leaderlessAtFirst(index: LineIndex, first: Leadership | undefined): Loss[] {
  if (!first?.began) return [];
  const tries = campaigns(index, -Infinity, first.at);
  if (tries.length < 2 * FUTILE) return [];
  const { cluster, lines } = index;
  const [{ at, self }, last] = [tries[0]!, tries.at(-1)!];
  if (index.last('starts', self, at)?.detail === 'empty' || gapIn(index, at, first.at)) return [];
  // A member that finds a leader of its own term again was only cut off.
  if (last.kind === 'pre-candidate' && first.began.kind === 'follows' && first.term === last.term) return [];
  const failures = (['wrong-cluster', 'bad-certificate', 'peer-closed', 'peer-silent'] as const).flatMap(
    (kind) => lines(kind, at, last.at),
  );
  const unreached = [
    ...grouped(
      failures.filter((fact) => fact.self === self && fact.peer),
      ({ peer }) => peer,
    ).values(),
  ].map(([one]) => one!);
  const reason =
    unreached.length > 0 ? `: it could not reach ${listed(unreached.map(({ peer }) => peer!))}` : '';
  const long = first.at - at;
  const help = worded(CAUSES['no-majority'].advice, cluster.product);
  return [
    {
      cause: 'no-majority',
      why: `${self} kept starting elections, and we found none that it won${reason}.`,
      at,
      leader: undefined,
      successor: first.leader,
      elected: first.at,
      leaderless: long,
      outcome: `It saw no leader for at least ${span(long)}, until ${first.leader} was elected.`,
      missing: `earlier lines, which show how it began${cluster.logged.length < 2 ? ', and the other members’ logs' : ''}.`,
      help: help.text,
      docs: help.docs,
      evidence: quoted([tries[0], ...unreached, last, first.began]),
    },
  ];
}
