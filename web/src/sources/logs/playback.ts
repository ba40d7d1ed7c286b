/** Server logs as a playback: roles, terms, votes and warnings, with the quiet stretches between elections left out. */
import {
  MAX_MEMBERS,
  type MemberState,
  type Playback,
  type PlaybackEvent,
} from '../../engine/playback/events';
import type { EventKind } from '../../engine/protocol/protocol';
import { Axis } from './axis';
import { bandsOf } from './bands';
import { errorIn } from './facts/errors';
import { NEAR, type Cluster, type Fact, type Kind, type Reason } from './facts/facts';
import { RECENT } from './problems/members-at-end';
import type { Loss, Report } from './answer/why';
import { span } from './facts/words';

/** The stage shows this many of the newest lines. The answer rests on all. */
const MAX_SHOWN = 30_000;

const REFUSALS: Partial<Record<Reason, string>> = {
  'has-leader': ': it still has a leader',
  'older-log': ', whose log is older',
  voted: ': it has voted for another member',
  'not-member': ', which is not in its configuration',
  'not-voter': ', which is not a voter',
};

const NOTES: Partial<Record<Kind, [EventKind, (peer: string, long: string, fact: Fact) => string]>> = {
  asks: ['vote', (peer) => `asks ${peer} for its vote`],
  refuses: [
    'vote',
    (peer, _, { detail = 'vote', reason }) =>
      `denies its ${detail} to ${peer}${(reason && REFUSALS[reason]) ?? ''}`,
  ],
  refused: ['vote', (peer) => `is rejected by ${peer}`],
  'no-leader': ['election', () => 'knows of no leader'],
  'no-peers': ['election', () => 'does not start an election: it knows no other member'],
  'non-voter': ['election', () => 'does not start an election: it is not a voter'],
  'not-established': ['fault', () => 'fails to establish leadership'],
  'supervisor-dies': ['fault', () => 'loses its rke2 process'],
  quota: ['fault', () => 'has the NOSPACE alarm'],
  'clock-drift': ['network', (peer, long) => `reports that ${peer}’s clock is ${long} behind`],
  'buffer-full': ['network', (peer) => `drops a message to ${peer}: its send buffer is full`],
  'wrong-cluster': ['network', (peer) => `has a different cluster ID from ${peer}`],
  'bad-certificate': ['network', (peer) => `cannot connect to ${peer}: TLS fails`],
  'rejects-certificate': ['network', () => 'rejects a connection: TLS fails'],
  'cannot-join': ['network', () => 'cannot join the others'],
  counts: ['vote', (peer) => `receives a vote from ${peer}`],
  'later-term': ['election', (peer) => `learns of a later term from ${peer}`],
  'no-quorum': ['election', () => 'steps down: no majority answers it'],
  'hands-over': ['election', (peer) => `transfers leadership to ${peer}`],
  'takes-over': ['election', (peer) => `is asked by ${peer} to take over`],
  'disk-error': ['fault', () => 'cannot write to its disk'],
  'slow-sync': ['fault', (_, long) => `has waited ${long} for its disk`],
  'slow-write': ['disk', (_, long) => `took ${long} to apply a request`],
  'slow-read': ['client', (_, long) => `took ${long} to answer a read`],
  'late-heartbeat': ['fault', (_, long) => `sends a heartbeat ${long} late`],
  'no-contact': ['network', (peer, long) => `has not heard from ${peer} for ${long}`],
  'peer-closed': ['network', (peer) => `finds its connection to ${peer} closed`],
  'peer-silent': ['network', (peer) => `cannot reach ${peer}`],
  'peer-back': ['network', (peer) => `is connected to ${peer}`],
};

function stateIn({ kind, self, peer, term }: Fact): (MemberState & { text?: string }) | undefined {
  const inTerm = term === undefined ? {} : { term };
  switch (kind) {
    case 'follower':
      return { role: kind, leader: null, votedFor: null, ...inTerm };
    case 'pre-candidate':
    case 'candidate':
      return { role: kind, leader: null, ...inTerm };
    case 'leader':
    case 'won':
      return { role: 'leader', leader: self, ...inTerm };
    case 'deposed':
      return { role: 'follower', leader: null };
    case 'grants':
      return { votedFor: peer ?? null, ...inTerm };
    case 'follows':
      return peer === undefined || peer === self
        ? undefined
        : { leader: peer, text: `${self} follows ${peer}`, ...inTerm };
    case 'lost':
      return peer === self
        ? undefined
        : {
            leader: null,
            text: `${self} ${peer === undefined ? 'does not hear from a leader' : `gives up on the leader ${peer}`}`,
          };
    default:
      return undefined;
  }
}

/** An excerpt may lack the lines of a start. Then the first line of the next process must end the time as down. */
function* signsOfRestart(facts: readonly Fact[]): Generator<Fact> {
  const quietUntil = new Map<string, number>();
  for (const fact of facts) {
    const { kind, self, at } = fact;
    const until = quietUntil.get(self);
    if (kind === 'stops' || kind === 'dies') quietUntil.set(self, at + (kind === 'stops' ? RECENT : NEAR));
    else if (kind === 'starts') quietUntil.delete(self);
    else if (until !== undefined && (kind === 'service-starts' || (kind !== 'ends' && at > until))) {
      quietUntil.delete(self);
      yield fact;
    }
  }
}

export const momentsOf = ({ at, fault }: Loss): number[] => [at, (fault?.from ?? at) - 1000, fault?.to ?? at];

export function playbackOfLogs(cluster: Cluster, report: Report, notes: string[]): Playback {
  const present = new Set([...new Set([...cluster.logged, ...cluster.members])].slice(0, MAX_MEMBERS));
  const members = cluster.members.filter((member) => present.has(member));
  const facts = cluster.facts.slice(-MAX_SHOWN);
  if (members.length < cluster.members.length) notes.push(`The stage shows ${MAX_MEMBERS} of the members.`);
  if (facts.length < cluster.facts.length)
    notes.push('The stage shows the last 30,000 events; the answers are based on all of them.');
  // The stage infers nothing from an excerpt.
  const losses = report.excerpt ? [] : report.losses.filter(({ at }) => at >= facts[0]!.at);
  const revivals = new Set(report.excerpt ? signsOfRestart(facts) : []);
  const marked = facts.filter(
    (fact, i) => !NOTES[fact.kind] || revivals.has(fact) || i === 0 || i === facts.length - 1,
  );
  const reported = report.excerpt?.annotations ?? [...losses, ...report.problems];
  const axis = new Axis(
    [...marked, ...reported.flatMap(({ evidence }) => evidence)]
      .map(({ at }) => at)
      .filter((at) => at >= facts[0]!.at)
      .concat(losses.flatMap(momentsOf)),
  );
  const events = axis.skips.map(([at, long]): PlaybackEvent => ({
    at,
    type: 'note',
    kind: 'setting',
    text: `${span(long / 1000)} without an election are skipped`,
  }));
  for (const fact of facts) {
    const { kind, self: member, peer, file, line } = fact;
    if (!present.has(member) || !present.has(peer ?? member) || axis.isSkipped(fact.at)) continue;
    const common = { at: axis.of(fact.at), member, place: { file, line } };
    const [state, note] = [stateIn(fact), NOTES[kind]];
    if (revivals.has(fact)) events.push({ type: 'restart', ...common, text: `${member} is running again` });
    if (state) events.push({ type: 'state', ...common, ...state });
    else if (kind === 'starts') events.push({ type: 'restart', ...common, text: `${member} starts` });
    else if (kind === 'stops' || kind === 'dies')
      events.push({
        type: 'crash',
        ...common,
        text: `${member} ${kind === 'stops' ? 'shuts down' : fact.detail === 'error' ? `dies: ${errorIn(fact.text)}` : 'exits'}`,
      });
    else if (note && peer !== member)
      events.push({
        type: 'note',
        ...common,
        kind: note[0],
        text: `${member} ${note[1](peer ?? 'another member', fact.ms === undefined ? 'long' : span(fact.ms), fact)}`,
      });
  }
  const guessed = [
    ...inferred(cluster, losses, report.end, members, axis),
    ...bandsOf(losses, report.end, axis),
  ].filter((event) => !('member' in event) || present.has(event.member));
  const { zone = 0 } = cluster.clock;
  const header = {
    title: `Logs of ${cluster.program}`,
    members,
    epoch: axis.epoch,
    zone,
    skips: axis.skips,
    end: axis.of(facts.at(-1)!.at + 1000),
  };
  return { header, events: [...guessed, ...events].sort((one, other) => one.at - other.at) };
}

/** What no line of the member itself says: that it led before its log begins, that it died, that it was cut off. */
function* inferred(
  cluster: Cluster,
  losses: readonly Loss[],
  end: Report['end'],
  members: string[],
  axis: Axis,
): Generator<PlaybackEvent> {
  const down = new Set<string>();
  for (const [i, { leader, successor, cause, fault, at, elected }] of losses.entries()) {
    const role = (member: string, wall: number, is: 'leader' | 'follower'): PlaybackEvent => ({
      at: axis.of(wall),
      type: 'state',
      member,
      role: is,
      inferred: true,
    });
    if (i === 0 && leader !== undefined) {
      const first = cluster.facts.find(
        ({ kind, self, peer }) => (kind === 'leader' ? self : kind === 'follows' && peer) === leader,
      );
      if (!first || first.at >= at) yield role(leader, axis.epoch, 'leader');
      else if (!cluster.logged.includes(leader)) yield role(leader, first.at, 'leader');
    }
    if (leader !== undefined && elected !== undefined && !cluster.logged.includes(leader))
      yield role(leader, elected, 'follower');
    if (successor !== undefined && elected !== undefined && !cluster.logged.includes(successor)) {
      if (down.delete(successor))
        yield { at: axis.of(elected), type: 'restart', member: successor, inferred: true };
      yield role(successor, elected, 'leader');
    }
    if (!fault) continue;
    const from = axis.of(fault.from);
    if (cause === 'crash' || cause === 'gone' || cause === 'no-majority') {
      for (const member of fault.members) {
        down.add(member);
        yield { at: from, type: 'crash', member, inferred: true };
      }
    } else if (cause === 'cut-off' && members.includes(leader!)) {
      const cut = members
        .filter((other) => other !== leader)
        .flatMap((other): [string, string][] => [
          [leader!, other],
          [other, leader!],
        ]);
      yield { at: from, type: 'links', cut, text: `${leader!} is cut off`, inferred: true };
      if (fault.to !== undefined) yield { at: axis.of(fault.to), type: 'links', cut: [], inferred: true };
    }
  }
  for (const { member, how, since } of end.down) {
    const isShown = losses.some(({ fault }) => fault?.members.includes(member) && fault.to === undefined);
    if (how === 'inferred' && !isShown) yield { at: axis.of(since), type: 'crash', member, inferred: true };
  }
}
