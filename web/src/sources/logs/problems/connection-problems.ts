/** Finds the problems in which members cannot connect, such as bad certificates or names that do not resolve. */
import { ADVERTISE, type ProblemCause } from '../advice/advice';
import { ageOf, failuresOf, peers, writers, type Case, type Found } from './case';
import { missingLogs } from '../losses/change';
import { dnsAdvice, joinAdvice, peerAdvice, tlsAdvice } from '../advice/error-advice';
import { errorIn, hasError } from '../facts/errors';
import { NEAR, type Fact } from '../facts/facts';
import type { Failure, Member } from './members-at-end';
import { agreeing, listed } from '../facts/words';

/** The lasting failures of a kind. A member that has a leader may well reject strangers, so it must name a peer. */
function failing({ members, seekers, end }: Case, isOfKind: (line: Fact) => boolean): Fact[] {
  const isDown = (name: string | undefined) => end.down.some(({ member }) => member === name);
  const lines = members
    .filter(({ down }) => !down)
    .flatMap((member) =>
      failuresOf([member]).filter(
        (line) =>
          isOfKind(line) &&
          !isDown(line.peer) &&
          (line.peer !== undefined || !member.hadLeader || seekers.includes(member)),
      ),
    );
  // The view of the members without a leader is enough.
  const own = lines.filter(({ self }) => end.seeking.includes(self));
  const all = own.length > 0 ? own : lines;
  return peers(all).length > 0 ? all.filter(({ peer }) => peer !== undefined) : all;
}

/** "m1 cannot connect to m2 and m3", or the same of several members. */
export function between(lines: readonly Fact[], verb: string): string {
  const [who, whom] = [writers(lines), peers(lines)];
  const isMutual = who.length > 1 && whom.length > 0 && whom.every((peer) => who.includes(peer));

  return `${listed(who)} ${verb} ${isMutual ? 'each other' : listed(whom) || 'a peer'}`;
}

/** An error that is not the network's may be the peer's own answer. */
export const failingBetween = (lines: readonly Fact[]): string =>
  between(lines, peerAdvice(lines) ? 'cannot exchange messages with' : 'cannot reach');

type Words = Pick<Found, 'why' | 'help' | 'isDoubtful'>;

function problemOf(one: Case, cause: ProblemCause, lines: Fact[], words: (first: Fact) => Words): Found[] {
  if (lines.length === 0) return [];
  const age = ageOf(one, lines);
  const { why, help, isDoubtful = age !== '' } = words(lines[0]!);
  const isHarmless = one.seekers.length === 0 && (one.end.state === 'leader' || isDoubtful);
  const severity = isHarmless ? 'warning' : 'error';
  return [{ cause, severity, members: writers(lines), why: why + age, evidence: lines, help, isDoubtful }];
}

function clusterId(one: Case): Found[] {
  const lines = failing(one, ({ kind }) => kind === 'wrong-cluster');
  return problemOf(one, 'cluster-id', lines, ({ text }) => ({
    why: `${between(lines, 'cannot talk to')}, because their cluster IDs differ: ${errorIn(text, true)}.`,
  }));
}

function certificates(one: Case): Found[] {
  const lines = failing(one, ({ kind, reason }) => kind.endsWith('-certificate') || reason === 'certificate');
  return problemOf(one, 'certificate', lines, (first) => {
    // The side that refuses a certificate says why; the other only reports "bad certificate".
    const best = lines.find(({ text }) => !text.includes('remote error')) ?? first;
    const help = tlsAdvice(best, one.cluster.product);
    if (lines.some(({ kind }) => kind !== 'rejects-certificate'))
      return {
        why: `${between(lines, 'cannot connect to')}, because TLS fails: ${errorIn(best.text)}.`,
        help,
      };
    // etcd checks the address of a caller only on its peer port.
    const isPeerPort = /on peer endpoint|does not match any of/.test(best.text);
    const why = `TLS fails on some incoming connections to ${listed(writers(lines))}: ${errorIn(best.text)}. They ${isPeerPort ? 'come in on its peer port' : 'may come from clients or from peers'}.`;
    return { why, help, ...(one.seekers.length === 0 && { isDoubtful: true }) };
  });
}

function unresolved(one: Case): Found[] {
  const lines = failing(one, ({ reason }) => reason === 'unresolved');
  return problemOf(one, 'unresolved', lines, (first) => ({
    // etcd also resolves its own name.
    why: `${peers(lines).length > 0 ? `${between(lines, 'cannot reach')}, because a name does not resolve` : `${listed(writers(lines))} cannot resolve a name`}: ${errorIn(first.text)}.`,
    help: dnsAdvice(first),
  }));
}

function loopback(one: Case): Found[] {
  const lines = failing(one, ({ reason }) => reason === 'loopback');
  return problemOf(one, 'wrong-address', lines, ({ text }) => ({
    why: `${agreeing(writers(lines), 'looks', 'look')} for a peer at a loopback address, while other members have real ones. Such a connection never leaves the machine: ${errorIn(text)}.`,
    help: ADVERTISE,
  }));
}

function nodeId(one: Case): Found[] {
  const lines = failing(one, ({ reason }) => reason === 'node-id');
  return problemOf(one, 'node-id', lines, ({ text }) => ({
    why: `${listed(writers(lines))} cannot join a peer, because two agents have the same node ID: ${errorIn(text)}.`,
  }));
}

/** The failures whose error names their cause. */
export const namedFailures = (one: Case): Found[] =>
  [clusterId, certificates, unresolved, loopback, nodeId].flatMap((find) => find(one));

export function cannotJoin(one: Case): Found[] {
  const lines = failing(
    one,
    ({ kind, reason }) =>
      kind === 'cannot-join' && !['certificate', 'unresolved', 'node-id'].includes(reason!),
  );
  return problemOf(one, 'cannot-join', lines, (first) => ({
    why: `${agreeing(writers(lines), 'fails', 'fail')} to join another server: ${errorIn(first.text)}.`,
    help: joinAdvice(first),
  }));
}

/** Peers that do not answer. Leaves out those that their own log, a lost leader or a problem in `reported` explains. */
export function silentPeers(one: Case, reported: readonly Found[]): Found[] {
  const { cluster, members, losses } = one;
  const explained = new Set([
    ...reported.flatMap(({ evidence }) => evidence.map((line) => line?.peer)),
    ...reported.flatMap((found) => (found.severity === 'warning' ? [] : found.members)),
    ...losses.flatMap(({ cause, fault }) =>
      /^(?:crash|gone|shutdown)$/.test(cause) && fault?.to === undefined ? (fault?.members ?? []) : [],
    ),
    ...members.flatMap(({ name, down, removed }) => (down?.self === name || removed ? name : [])),
  ]);
  const lasts = ({ ledAt }: Member, { first, last, clearest }: Failure) => {
    const { kind, peer, reason, text } = clearest;
    if (!kind.startsWith('peer-') || peer === undefined || explained.has(peer) || !hasError(text))
      return false;
    // The member itself has closed these connections.
    if (/context canceled|shutdown|stopped|use of closed/.test(text)) return false;
    // One closed connection is usually open again at once.
    if (kind === 'peer-closed' && !reason && last.at - first.at < NEAR) return false;
    // A peer whose own log goes on may be back, and so may one that only a past election has missed.
    const isAlive = (members.find(({ name }) => name === peer)?.last?.at ?? -Infinity) > last.at;
    return !isAlive && !(ledAt > last.at && last.detail === 'vote');
  };
  const lines = members.flatMap((member) =>
    member.down
      ? []
      : [...member.failures.values()]
          .filter((failure) => lasts(member, failure))
          .map(({ clearest }) => clearest),
  );
  if (lines.length === 0) return [];
  return [
    {
      cause: 'peer-unreachable',
      severity: 'warning',
      members: peers(lines),
      why: `${failingBetween(lines)}: ${errorIn(lines[0]!.text)}.${ageOf(one, lines)}`,
      evidence: lines,
      missing: missingLogs(cluster, peers(lines)),
      help: peerAdvice(lines),
    },
  ];
}
