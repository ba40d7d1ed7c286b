/**
 * Why a leader was lost: one function for each cause, tried in order. A wrong answer sends an engineer the wrong way,
 * so each asks for lines that show its cause at the right time, and says "probably" where they only suggest it.
 */
import type { Cluster, Fact, Kind } from './facts';
import type { Leadership } from './leaders';
import { listed, span } from './words';

/** Each cause with its label, and what helps. */
export const CAUSES = {
  removed: ['Removed', 'Nothing, if it was meant. Transfer the leadership before you remove a leader.'],
  shutdown: [
    'Shut down',
    'Nothing, if it was meant. If not, find out who stopped it: a service manager, a failed liveness probe, a deployment.',
  ],
  transfer: ['Hand-over', 'Nothing: somebody asked for it.'],
  'disk-error': ['Disk error', 'Free some space on that disk, or replace it.'],
  'slow-disk': ['Slow disk', 'A fast disk for the Raft log alone, or a longer election timeout.'],
  stalled: [
    'Late heartbeat',
    'Look for a paused machine, swapping, CPU limits or a busy disk at that time. A longer election timeout hides short stalls.',
  ],
  crash: ['Crash', 'Look for the reason in the machine’s journal: the OOM killer, a panic, a reboot.'],
  'no-majority': [
    'No majority',
    'Bring members back, or repair the network between them, until more than half can talk to each other.',
  ],
  'cut-off': [
    'Cut off',
    'Check that member’s network at that time. The cluster did what it should: the majority elected another leader.',
  ],
  'no-quorum': [
    'Lost quorum',
    'Check the network between the members at that time, and the load on their machines.',
  ],
  'later-term': [
    'Later term',
    'PreVote (etcd: --pre-vote, the default since 3.5; HashiCorp’s raft: since 1.7). Then find out why that member heard no heartbeats.',
  ],
  unknown: ['Cause unknown', undefined],
} as const;

export type Cause = keyof typeof CAUSES;

export interface Finding {
  cause: Cause;
  /** One sentence. */
  why: string;
  evidence: (Fact | undefined)[];
  missing?: string | undefined;
  /** Who had the fault, and when, as far as the lines show. */
  fault?: { members: string[]; from: number; to?: number | undefined };
}

/** The end of a leadership. */
export interface Change extends Leadership {
  cluster: Cluster;
  next: Leadership | undefined;
  /** The line at which the cluster was without this leader. */
  noticed: Fact;
  /** The lines of a kind between two times. */
  lines(kind: Kind, from: number, to: number): Fact[];
  /** A member's first line of a kind from a time on. */
  first(kind: Kind, member: string, from: number): Fact | undefined;
}

/** Lines this close belong together, even if they have whole seconds only. */
const NEAR = 1500;
/** How long before an election its cause may lie: Consul and Vault wait for up to 15 s. */
const BEFORE = 20_000;

const around = (change: Change, kind: Kind, before = NEAR, after = NEAR) =>
  change.lines(kind, change.noticed.at - before, change.noticed.at + after);
const by = (member: string | undefined) => (fact: Fact) => fact.self === member;
const about = (member: string) => (fact: Fact) => fact.peer === member;
const longest = (facts: Fact[]) => facts.toSorted((one, other) => (other.ms ?? 0) - (one.ms ?? 0))[0];
const othersOf = ({ cluster, leader }: Change) => cluster.members.filter((member) => member !== leader);

/** The leader's own lines at the moment at which it stepped down. */
const atEnd = ({ ended, leader, lines }: Change, kind: Kind) =>
  ended ? lines(kind, ended.at - NEAR, ended.at + NEAR).filter(by(leader)) : [];

/** Whether the leader gave up before another was elected. */
const endedFirst = ({ ended, next }: Change) =>
  ended !== undefined && ended.at <= (next?.began?.at ?? Infinity);

/** A delay is logged when it is over. It counts if it lasted for `least`, and covers the time before the loss. */
function delay(change: Change, kind: Kind, member: string, least: number): Fact | undefined {
  const { noticed, ended, cluster } = change;
  const slack = noticed.isCoarse ? 1000 : 0;
  const lines = change.lines(
    kind,
    noticed.at - 2 * cluster.timeout,
    Math.max(noticed.at, ended?.at ?? 0) + 3 * BEFORE,
  );
  return longest(
    lines.filter(
      ({ self, at, ms = 0 }) => self === member && ms >= least && at - ms < noticed.at + slack - least / 2,
    ),
  );
}

export function missingLogs({ logged }: Cluster, members: string[]): string | undefined {
  const absent = members.filter((member) => !logged.includes(member));
  if (absent.length === 0) return undefined;
  return `the ${absent.length === 1 ? 'log' : 'logs'} of ${listed(absent)}.`;
}

/** Members are down until the first of them starts again. */
function outage({ first }: Change, members: string[], from: number): NonNullable<Finding['fault']> {
  const starts = members.flatMap((member) => first('starts', member, from)?.at ?? []);
  return { members, from, to: starts.length > 0 ? Math.min(...starts) : undefined };
}

function removed(change: Change): Finding | undefined {
  const { leader } = change;
  const line = around(change, 'removed', BEFORE).find(({ self, peer }) => (peer ?? self) === leader);
  return (
    line && {
      cause: 'removed',
      why: `The leader ${leader} was removed from the cluster.`,
      evidence: [line],
      fault: { members: [leader], from: line.at },
    }
  );
}

const handOver = (change: Change) =>
  around(change, 'hands-over', change.cluster.timeout + NEAR).find(by(change.leader)) ??
  around(change, 'takes-over').find(about(change.leader));

function shutdown(change: Change): Finding | undefined {
  const { leader, ended, cluster } = change;
  if (ended?.kind !== 'stops') return undefined;
  // Closed connections tie a shutdown to the loss even if the leader's clock is ahead.
  if (ended.at > change.noticed.at + (closed(change, leader) ? BEFORE / 2 : NEAR)) return undefined;
  const stops = around(change, 'stops');
  if (cluster.members.length > 1 && cluster.members.every((member) => stops.some(by(member)))) {
    return {
      cause: 'shutdown',
      why: `The whole cluster was shut down while ${leader} led.`,
      evidence: stops,
      fault: outage(change, cluster.members, ended.at),
    };
  }
  const back = around(change, 'starts', 0, 30 * BEFORE).find(by(leader));
  const others = stops.map(({ self }) => self).filter((member) => member !== leader);
  const handed = change.next && handOver(change);
  const how =
    others.length > 0 ? ` together with ${listed(others)}` : handed ? ', and handed over first' : '';
  return {
    cause: 'shutdown',
    why: `The leader ${leader} was ${back ? 'restarted' : 'shut down'}${how}.`,
    evidence: [ended, handed, back],
    fault: outage(change, [...new Set([leader, ...others])], ended.at),
  };
}

function transfer(change: Change): Finding | undefined {
  const line = handOver(change);
  const to = line?.kind === 'takes-over' ? line.self : line?.peer;
  return (
    line && {
      cause: 'transfer',
      why: `${change.leader} handed the leadership over${to === undefined ? '' : ` to ${to}`}.`,
      evidence: [line],
      missing: missingLogs(change.cluster, [change.leader]),
    }
  );
}

function diskError(change: Change): Finding | undefined {
  const line = around(change, 'disk-error', 3 * change.cluster.timeout).find(by(change.leader));
  return (
    line && {
      cause: 'disk-error',
      why: `The leader ${change.leader} could not write to its disk.`,
      evidence: [line],
      fault: { members: [change.leader], from: line.at, to: change.ended?.at },
    }
  );
}

/** etcd reports by how much the pause between two heartbeats exceeded two intervals. */
const lateHeartbeat = (change: Change) =>
  delay(change, 'late-heartbeat', change.leader, change.cluster.timeout - 3 * change.cluster.heartbeat);

const during = (members: string[], { at }: Fact, ms: number) => ({ members, from: at - ms, to: at });

function slowDisk(change: Change): Finding | undefined {
  const { leader, cluster } = change;
  const sync = delay(change, 'slow-sync', leader, cluster.timeout - cluster.heartbeat);
  return (
    sync && {
      cause: 'slow-disk',
      why: `The disk of the leader ${leader} took ${span(sync.ms!)} for one write, which held up its heartbeats.`,
      evidence: [sync, lateHeartbeat(change), delay(change, 'slow-write', leader, 0)],
      fault: during([leader], sync, sync.ms!),
    }
  );
}

/** etcd's own warning blames the disk for every late heartbeat, even when the process was merely paused. */
function stalled(change: Change): Finding | undefined {
  const { leader, cluster } = change;
  const late = lateHeartbeat(change);
  if (!late) return undefined;
  const pause = late.ms! + 2 * cluster.heartbeat;
  const fault = during([leader], late, pause);
  const slow = (['slow-sync', 'slow-write'] as const)
    .flatMap((kind) => change.lines(kind, fault.from - BEFORE, fault.from))
    .filter(by(leader));
  const silent = `The leader ${leader} sent no heartbeat for ${span(pause)}`;
  return slow.length >= 3
    ? {
        cause: 'slow-disk',
        why: `${silent}, probably because of its disk: its writes had been taking up to ${span(longest(slow)!.ms ?? 0)}.`,
        evidence: [longest(slow), late],
        fault,
      }
    : {
        cause: 'stalled',
        why: `${silent}: its process stood still or was overloaded.`,
        evidence: [late],
        fault,
      };
}

/** The first of the lines that show a member's connections closed, unless they worked again before the loss. */
function closed(change: Change, member: string, since = BEFORE): Fact | undefined {
  const back = around(change, 'peer-back', since, 0).findLast(about(member))?.at ?? -Infinity;
  return around(change, 'peer-closed', since).find((fact) => fact.peer === member && fact.at > back);
}

/** Whether a member's log goes on after a time, without a new start. */
function outlived({ first }: Change, member: string, at: number): boolean {
  const start = first('starts', member, at - NEAR)?.at ?? Infinity;
  return (['ends', 'follower', 'candidate', 'pre-candidate'] as const).some(
    (kind) => (first(kind, member, at + NEAR)?.at ?? Infinity) < start - NEAR,
  );
}

function crash(change: Change): Finding | undefined {
  const { leader, ended, cluster, noticed } = change;
  if (ended && ended.kind !== 'starts' && ended.kind !== 'dies') return undefined;
  const gone = closed(change, leader);
  const from = Math.min(
    gone?.at ?? Infinity,
    ended?.kind === 'dies' ? ended.at : noticed.at - cluster.timeout,
  );
  const fault = { members: [leader], from, to: ended?.kind === 'starts' ? ended.at : undefined };
  const found = (why: string, line?: Fact, missing?: string): Finding => ({
    cause: 'crash',
    why,
    evidence: [line, gone],
    fault,
    missing,
  });
  if (ended?.kind === 'dies' && ended.at < noticed.at + NEAR)
    return found(`The process of the leader ${leader} died.`, ended);
  if (ended) {
    const what = gone || ended === noticed ? 'crashed or was killed' : 'crashed or hung';
    return found(`The leader ${leader} ${what}: it started again without having logged a shutdown.`, ended);
  }
  if (!gone || outlived(change, leader, noticed.at + BEFORE / 2)) return undefined;
  const last = change.lines('ends', change.began?.at ?? -Infinity, Infinity).findLast(by(leader));
  if (last)
    return found(
      `The leader ${leader} probably crashed or was killed: its connections closed, and its log ends without a shutdown.`,
      last,
    );
  return found(
    `The leader ${leader} probably crashed or was stopped: its connections closed.`,
    undefined,
    `the log of ${leader} at that time.`,
  );
}

/**
 * A leader on HashiCorp's raft checks its quorum many times a second, and warns of each silent follower unless the
 * silence has lasted three times too long. So if it gives up without that warning, it has missed its checks.
 */
function missedChecks(change: Change): Finding | undefined {
  const { leader, ended, noticed, cluster, began } = change;
  if (ended?.detail !== 'lease' || (!began && ended.at < noticed.at + NEAR)) return undefined;
  const contacts = change.lines('no-contact', ended.at - BEFORE, ended.at + NEAR).filter(by(leader));
  if (contacts.some(({ text }) => !/debug/i.test(text))) return undefined;
  return {
    cause: 'stalled',
    why: `The leader ${leader} probably stood still: when it next checked on its followers, their answers were long overdue.`,
    evidence: [contacts.at(-1), ended],
    fault: { members: [leader], from: noticed.at - 1.5 * cluster.timeout, to: ended.at },
  };
}

/** A leader that runs but is cut off steps down by itself. One that only learns of its successor was not running. */
function overslept(change: Change): Finding | undefined {
  const { leader, ended, next, cluster, noticed } = change;
  if (
    ended?.kind !== 'follower' ||
    next?.began?.kind !== 'leader' ||
    ended.at < next.began.at + cluster.timeout
  )
    return undefined;
  const kinds = ['peer-silent', 'peer-closed', 'no-contact', 'slow-read', 'refuses'] as const;
  if (kinds.some((kind) => change.lines(kind, noticed.at, ended.at - 500).some(by(leader)))) return undefined;
  // A clock that is ahead looks the same, so one member's word is not enough.
  if (change.doubts.size < 2) return undefined;
  return {
    cause: 'stalled',
    why: `The leader ${leader} probably stood still: it noticed only ${span(ended.at - next.began.at)} after the election that it had been replaced.`,
    evidence: [ended],
    fault: { members: [leader], from: noticed.at - cluster.timeout, to: ended.at },
  };
}

function noQuorum(change: Change): Finding | undefined {
  const { leader, ended, cluster, next, doubts } = change;
  if (ended?.kind !== 'no-quorum') return undefined;
  const others = othersOf(change);
  const steps = `The leader ${leader} stepped down`;
  const isBlocking = (count: number) => count > 0 && 2 * count >= Math.max(cluster.members.length, 3);
  const from = ended.at - (atEnd(change, 'no-contact').at(-1)?.ms ?? 1.5 * cluster.timeout);
  const down = others.flatMap((member) => {
    const stop = around(change, 'stops', BEFORE).find(by(member));
    return stop ?? (outlived(change, member, ended.at) ? [] : (closed(change, member) ?? []));
  });
  if (isBlocking(down.length)) {
    const members = down.map(({ self, peer }) => peer ?? self);
    const missing = missingLogs(cluster, members);
    return {
      cause: 'no-majority',
      why: `${steps} without a majority: ${listed(members)} were ${missing ? 'probably ' : ''}down.`,
      evidence: [...down, ended],
      missing,
      fault: outage(change, members, Math.max(...down.map(({ at }) => at))),
    };
  }
  const slow = others.flatMap((member) => delay(change, 'slow-sync', member, cluster.timeout) ?? []);
  if (isBlocking(slow.length + down.length)) {
    const [members, worst] = [slow.map(({ self }) => self), longest(slow)!];
    return {
      cause: 'slow-disk',
      why: `${steps} because no majority answered: one write to disk took up to ${span(worst.ms!)} on ${listed(members)}.`,
      evidence: [...slow, ...down, ended],
      fault: during(members, worst, worst.ms!),
    };
  }
  const evidence = [...atEnd(change, 'no-contact').slice(-2), ended];
  const heard = next && change.first('later-term', next.leader, next.at + 1);
  const follows = change.first('follower', leader, ended.at + NEAR);
  const back = heard?.peer === leader && heard.at < (follows?.at ?? Infinity) ? heard : follows;
  // Followers give a leader up after it has stepped down in any case. Only an election without it shows a cut.
  const isCutOff =
    next?.began?.kind === 'leader' &&
    next.leader !== leader &&
    doubts.size > 0 &&
    (['candidate', 'pre-candidate'] as const).some((kind) =>
      change.lines(kind, next.at + 500, next.at + BEFORE).some(by(leader)),
    );
  return isCutOff
    ? {
        cause: 'cut-off',
        why: `${steps} because it was cut off: no majority answered it, while the others could still reach each other.`,
        evidence,
        fault: { members: [leader], from, to: back?.at },
      }
    : {
        cause: 'no-quorum',
        why: `${steps} because no majority answered it in time; the logs do not tell whether the network or a machine was at fault.`,
        evidence,
        missing:
          missingLogs(cluster, others) ??
          (cluster.logged.length < 2 ? 'the logs of the other members.' : undefined),
        fault: { members: [leader], from, to: ended.at },
      };
}

function laterTerm(change: Change): Finding | undefined {
  const { leader, next, cluster } = change;
  const line = atEnd(change, 'later-term')[0];
  const peer = line?.peer;
  if (!line || peer === undefined || !endedFirst(change) || !/Resp$|^Vote$/.test(line.detail!))
    return undefined;
  // If that term has a leader, a majority had given up on the old one: the message only brought the news.
  if (line.term !== undefined && line.term === next?.term && line.detail !== 'Vote') return undefined;
  if (
    [...change.doubts.values()].some(
      ({ self, at }) => self !== peer && at < line.at - (line.isCoarse ? 1000 : 250),
    )
  )
    return undefined;
  const stood = around(change, 'candidate', BEFORE, 0).findLast(by(peer));
  if (
    line.term === undefined &&
    stood?.term !== undefined &&
    stood.term + 1 >= (next?.term ?? Infinity) &&
    change.doubts.size > 1
  )
    return undefined;
  const campaign = stood ?? around(change, 'refuses', BEFORE, 0).findLast(about(peer));
  const away = change.doubts.get(peer);
  const term = line.term ?? campaign?.term;
  const later = `a later term${term === undefined ? '' : ` (${term})`}`;
  return {
    cause: 'later-term',
    why: campaign
      ? `${peer} had heard nothing from the leader ${leader} and came back with ${later}, which made ${leader} step down.`
      : `The leader ${leader} stepped down when ${peer} answered with ${later}; the logs do not tell who began that term.`,
    evidence: [away, campaign, line],
    missing: missingLogs(cluster, [peer]),
    fault: {
      members: [peer],
      from: Math.min(away?.at ?? line.at, line.at) - 2 * cluster.timeout,
      to: line.at,
    },
  };
}

/** HashiCorp's raft logs a transfer at level debug only. But nothing else makes a follower stand without a timeout. */
function silentTransfer(change: Change): Finding | undefined {
  const { leader, next, ended } = change;
  const won = next?.began;
  if (won?.kind !== 'leader' || won.term !== undefined || won.self === leader || change.doubts.size > 0)
    return undefined;
  const stood = change.lines('candidate', won.at - BEFORE, won.at).filter(by(won.self));
  if (
    stood.length !== 1 ||
    change.lines('lost', won.at - BEFORE, won.at).some(by(won.self)) ||
    ended?.kind !== 'follower'
  )
    return undefined;
  return {
    cause: 'transfer',
    why: `${leader} probably handed the leadership over: ${won.self} stood for election without having missed a heartbeat.`,
    evidence: [stood[0], ended],
    missing: `the log of ${leader} at level debug, which names transfers.`,
  };
}

function unknown(change: Change): Finding {
  const { leader, cluster, doubts, ended, next } = change;
  const what =
    doubts.size > 0
      ? `${listed(doubts.keys())} lost the leader ${leader}`
      : `${leader} ${ended ? 'stepped down' : 'was replaced'}`;
  const isCovered = ended !== undefined || outlived(change, leader, change.noticed.at);
  return {
    cause: 'unknown',
    why: `${what}, and these logs do not tell why${ended || next?.began ? '' : ', or whether it still led the others'}.`,
    evidence: [around(change, 'peer-silent', BEFORE, BEFORE / 2).find(about(leader)), ended],
    missing:
      missingLogs(cluster, [leader]) ??
      (isCovered
        ? (missingLogs(cluster, othersOf(change)) ??
          `the log of ${leader} at level debug, and the metrics of its machine.`)
        : `the log of ${leader} at that time. If it has none, its machine probably went down or hung.`),
  };
}

/** What somebody asked for comes first, then the leader's own troubles, then what these bring about in the others. */
const IN_ORDER = [
  removed,
  shutdown,
  transfer,
  diskError,
  slowDisk,
  stalled,
  crash,
  silentTransfer,
  missedChecks,
  overslept,
  noQuorum,
  laterTerm,
];

export function causeOf(change: Change): Finding {
  for (const find of IN_ORDER) {
    const found = find(change);
    if (found) return found;
  }
  return unknown(change);
}
