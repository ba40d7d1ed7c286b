/**
 * Puts the logs of several machines on one clock, by the elections in which they took part together.
 *
 * For each pair of members, `byTerms`, `byRefusals` and `byZone` estimate the offset between their clocks. For example,
 * if m2 grants a vote at 10:00:02 that m1 asks for at 10:00:05, m2's clock is at least 3 s behind.
 */
import { grouped, indexAt, type Fact } from '../facts/facts';
import { syslog } from '../dialects/lines';
import { listed, span } from '../facts/words';

/** Clocks that differ by less are left alone: a message may take as long. */
const CLOSE = 250;
/** Time zones differ by multiples of a quarter of an hour, and by at most 26 hours. */
const ZONE_STEP = 900_000;
const FARTHEST = 26 * 3_600_000;
/** How far a clock may be off beyond its zone, where no term ties two lines together. */
const DRIFT = 60_000;
const YEAR = 365.25 * 86_400_000;

/** Brings the lines of one stream into the order of time, and completes times without a year or a fraction. */
export function tidy(facts: Fact[], reference: Fact): void {
  const inYear = (at: number): number => {
    const date = new Date(at);
    return date.setUTCFullYear(date.getUTCFullYear() + Math.round((reference.at - at) / YEAR)) + (at % 1);
  };
  // The journal has local time, the program perhaps UTC. A line with both tells the difference.
  const dated = facts.find(({ hasYear, isUntimed }) => hasYear && !isUntimed);
  const journal = dated && syslog(dated.text.slice(0, 30));
  for (const fact of facts) {
    if (fact.hasYear) continue;
    fact.at = inYear(fact.at);
    if (!journal) continue;
    fact.at += zoneIn(dated.at - inYear(journal.at));
    fact.zone = dated.zone;
  }
  // Log viewers and `journalctl -r` print the newest line first.
  const steps = facts
    .slice(1)
    .map((fact, i) => Math.sign(Math.floor(fact.at / 1000) - Math.floor(facts[i]!.at / 1000)));
  const isOneLog = new Set(facts.map(({ self }) => self).filter(Boolean)).size <= 1;
  if (steps.reduce((sum, step) => sum + step, 0) < (isOneLog ? 0 : -3)) {
    if (facts.at(-1)?.kind === 'ends') facts.pop();
    facts.sort((one, other) => other.line - one.line);
  }
  const zone = facts.find((fact) => fact.zone !== undefined)?.zone;
  for (const [i, fact] of facts.entries()) {
    if (fact.zone === undefined && zone !== undefined) fact.at -= zone * 60_000;
    const previous = facts[i - 1]?.at ?? 0;
    if (fact.at < previous && previous - fact.at < (fact.isCoarse ? 1000 : 5)) fact.at = previous;
  }
}

interface Offset {
  /** How far the second member's clock is ahead of the first's. */
  ms: number;
  /** How good the evidence is: 3 for a request with its answer, 2 for one message, 1 for events at similar times. */
  weight: number;
}

const slackOf = (...facts: Fact[]) => CLOSE + (facts.some(({ isCoarse }) => isCoarse) ? 1000 : 0);
/** The nearest offset that time zones alone could cause. */
const zoneIn = (ms: number) => Math.round(ms / ZONE_STEP) * ZONE_STEP;

/** Rounds an offset to a zone's if it is within `slack` of one: the rest is only the time that a message took. */
const settled = (ms: number, slack: number) => (Math.abs(ms - zoneIn(ms)) <= slack ? zoneIn(ms) : ms);

/** From the terms in which the first member was a candidate. No message arrives before it is sent. */
function byTerms(own: readonly Fact[], theirs: readonly Fact[]): Offset[] {
  const [self, other] = [own[0]!.self, theirs[0]!.self];
  const heard = grouped(
    theirs.filter(({ peer }) => peer === self),
    ({ term }) => term,
  );
  const offsets: Offset[] = [];
  for (const [term, sent] of grouped(own, (fact) => fact.term)) {
    const got = term === undefined ? undefined : heard.get(term);
    if (!got) continue;
    const [asked, won] = ['candidate', 'leader'].map((kind) => sent.find((fact) => fact.kind === kind));
    const [granted, followed] = ['grants', 'follows'].map((kind) => got.find((fact) => fact.kind === kind));
    const counted = sent.find(({ kind, peer }) => kind === 'counts' && peer === other);
    const max = Math.min(
      asked && granted ? granted.at - asked.at : Infinity,
      won && followed ? followed.at - won.at : Infinity,
    );
    if (Math.abs(max) > FARTHEST) continue;
    const slack = slackOf(sent[0]!, got[0]!);
    const zone = zoneIn(max);
    if (granted && counted) {
      const fits = granted.at - counted.at - slack <= zone && zone <= max + slack;
      offsets.push({ ms: fits ? zone : max, weight: 3 });
    } else if (max < slack || (granted && !hasStalled(theirs, granted.at))) {
      offsets.push({ ms: settled(max, slack), weight: 2 });
    }
  }
  return offsets;
}

/** A member that stood still reads its messages late, which looks like a clock that is ahead. */
const hasStalled = (facts: readonly Fact[], at: number): boolean =>
  facts
    .slice(indexAt(facts, at - 1000), indexAt(facts, at + 1000))
    .some(
      ({ kind, self, peer }) =>
        kind === 'slow-sync' || kind === 'late-heartbeat' || (kind === 'lost' && peer === self),
    );

/** A refusal needs no write to disk, so it comes this soon. */
const PROMPT = 50;

/** How many of the newest lines are compared with each other where no term pairs them. */
const SAMPLE = 40;

/** HashiCorp's raft logs no granted votes, but a refusal follows a candidacy at once. */
function byRefusals(own: readonly Fact[], theirs: readonly Fact[]): Offset[] {
  const asked = own.filter(({ kind }) => kind === 'candidate');
  const refusals = theirs
    // A leader that stood still refuses late.
    .filter(
      ({ kind, peer, term }, i) =>
        kind === 'refuses' && term === undefined && peer === own[0]!.self && !isDeposed(theirs, i),
    )
    .slice(-SAMPLE);
  const last = refusals.at(-1);
  if (!last) return [];
  const slack = last.isCoarse ? slackOf(last) : PROMPT;
  const matches = (ms: number) =>
    refusals.filter(({ at }) => indexAt(asked, at - ms - slack) < indexAt(asked, at - ms + slack)).length;
  if (2 * matches(0) > refusals.length) return [{ ms: 0, weight: 2 }];
  const fitting = asked
    .map(({ at }) => last.at - at)
    .filter(
      (ms) =>
        Math.abs(ms) < FARTHEST &&
        Math.abs(ms - (isZoned(own, theirs) ? 0 : zoneIn(ms))) < DRIFT &&
        matches(ms) === refusals.length,
    );
  // A rival that gives up does so at a candidacy too, which decides between several that fit.
  const yields = theirs.filter(({ kind }) => kind === 'follower');
  const confirmed = fitting.filter((ms) =>
    asked
      .slice(-SAMPLE)
      .some(({ at }) => indexAt(yields, at + ms - slack) < indexAt(yields, at + ms + slack)),
  );
  const best = fitting.length > 1 ? confirmed : fitting;
  return best.length === 1 ? [{ ms: settled(best[0]!, slackOf(last)), weight: 2 }] : [];
}

const isDeposed = (facts: readonly Fact[], i: number): boolean =>
  facts
    .slice(Math.max(0, i - 8), i + 8)
    .some(
      ({ kind, at }) => (kind === 'follower' || kind === 'no-contact') && Math.abs(at - facts[i]!.at) < CLOSE,
    );

const isZoned = (...logs: (readonly Fact[])[]) => logs.every(([first]) => first!.zone !== undefined);

/** Members change their roles at about the same time, which is enough to find the zone of a log that names none. */
function byZone(own: readonly Fact[], theirs: readonly Fact[]): Offset[] {
  if (isZoned(own, theirs)) return [];
  const [mine, its] = [own, theirs].map((log) =>
    log.filter(({ kind }) => /^(?:follower|leader|lost)$/.test(kind)).slice(-SAMPLE),
  );
  const gaps = mine!.flatMap((one) => its!.map(({ at }) => at - one.at));
  const zones = new Set(
    gaps.filter((ms) => Math.abs(ms) < FARTHEST && Math.abs(ms - zoneIn(ms)) < DRIFT / 3).map(zoneIn),
  );
  return zones.size === 1 && !zones.has(0) ? [{ ms: [...zones][0]!, weight: 1 }] : [];
}

function offsetBetween(one: readonly Fact[], other: readonly Fact[]): Offset | undefined {
  const all = [byTerms, byRefusals, byZone].flatMap((by) => [
    ...by(one, other),
    ...by(other, one).map(({ ms, weight }) => ({ ms: -ms, weight })),
  ]);
  const weight = all.reduce((max, offset) => Math.max(max, offset.weight), 0);
  const best = all.filter((offset) => offset.weight === weight).sort((a, b) => a.ms - b.ms);
  return best[best.length >> 1];
}

/** Moves the times of facts, which are sorted by time, to the clock that most members have. Returns a fact on that clock. */
export function align(facts: readonly Fact[], notes: string[]): Fact {
  const logs = [...grouped(facts, ({ self }) => self).values()].sort((a, b) =>
    a[0]!.self.localeCompare(b[0]!.self),
  );
  const clocks = logs.map((log, group) => ({ log, group, ahead: 0 }));
  const pairs = clocks.flatMap((one, i) =>
    clocks.slice(i + 1).flatMap((other) => {
      const offset = offsetBetween(one.log, other.log);
      return offset ? [{ one, other, ...offset }] : [];
    }),
  );
  // A group has the clocks whose offsets to each other are known. Join groups, starting with the best evidence.
  for (const { one, other, ms } of pairs.sort((a, b) => b.weight - a.weight)) {
    if (one.group === other.group) continue;
    const by = one.ahead + ms - other.ahead;
    for (const clock of clocks.filter(({ group }) => group === other.group)) {
      clock.ahead += by;
      clock.group = one.group;
    }
  }

  // In each group, move all logs to the clock that most of its members agree with.
  const groups = [...grouped(clocks, ({ group }) => group).values()].sort((a, b) => b.length - a.length);
  const references = groups.map((group) => {
    const agreeing = (ahead: number) =>
      group.filter((clock) => Math.abs(clock.ahead - ahead) <= CLOSE).length;
    const reference = group.reduce((best, clock) =>
      agreeing(clock.ahead) > agreeing(best.ahead) ? clock : best,
    );
    for (const { log, ahead } of group) {
      const by = ahead - reference.ahead;
      if (Math.abs(by) <= CLOSE) continue;
      for (const fact of log) fact.at -= by;
      notes.push(
        `${log[0]!.self}’s clock seems to be ${span(Math.abs(by))} ${by > 0 ? 'ahead of' : 'behind'} ${reference.log[0]!.self}’s; its times are corrected.`,
      );
    }
    return reference.log[0]!;
  });
  if (references.length > 1) {
    notes.push(
      `We could not find out whether the clocks of ${listed(references.map(({ self }) => self))} agree; their times are taken as written.`,
    );
  }
  return references[0]!;
}
