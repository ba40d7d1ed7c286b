/**
 * Why a leader was lost: one function for each cause, tried in order. A wrong answer sends an engineer the wrong way,
 * so each asks for lines that show its cause at the right time, and says "probably" where they only suggest it.
 *
 * Each function gets a `Change`, which has the lines that frame the loss: `noticed` first shows the cluster without its
 * leader, `ended` is the leader's own line, and `doubts` has the line in which each follower gave the leader up.
 *
 * The election timeout comes from etcd's startup lines or HashiCorp's `failed to contact`, and otherwise defaults
 * to 1 s.
 */
import { advice } from '../advice/advice';
import {
  about,
  around,
  atEnd,
  BEFORE,
  by,
  closed,
  endedFirst,
  isBack,
  missingLogs,
  othersOf,
  outage,
  outlived,
  SAME_MOMENT,
  type Change,
  type Finding,
} from './change';
import { crash, died, withEarlierFailures } from './crashes';
import { errorIn } from '../facts/errors';
import { blocksMajority, NEAR, votersAmong, type Fact, type Kind } from '../facts/facts';
import { agreeing, listed, span } from '../facts/words';

/** A time in whole seconds may be this many ms too early. */
const COARSE = 1000;
/** The lines of one event on two members lie at most this many ms apart: a message and a write to disk. */
const IN_FLIGHT = 250;
/** A member takes up to this many ms to act on a message from a new leader. Its lines until then belong to that news. */
const SETTLING = 500;
/** A delay is logged when it is over, which may be long after the election that it caused. */
const LONGEST_DELAY = 3 * BEFORE;
/** A start within ten minutes of a shutdown counts as a restart: enough for a reboot or a new pod. */
const RESTART = 30 * BEFORE;
/** Consul and Nomad wait this many ms after a failed takeover before they try again. */
const TAKEOVER_RETRY = 5000;
/** Clocks that no votes have set may differ by this many ms. */
const CLOCK_ERROR = BEFORE / 2;
/** One or two slow writes occur on any disk. This many before a late heartbeat make the disk the likely cause. */
const MANY_SLOW_WRITES = 3;
/** Each follower waits for a random time between one and two election timeouts. */
const MEAN_TIMEOUTS = 1.5;
const MAX_TIMEOUTS = 2;
/** A fault shows within this many election timeouts: one in which the leader still counts as alive, then the longest wait. */
const TIMEOUTS_TO_NOTICE = 1 + MAX_TIMEOUTS;
/** etcd logs by how much a pause between two heartbeats exceeded this many intervals. */
const ALLOWED_INTERVALS = 2;
/** A clock that is ahead looks like a stall to one member, but not to two. */
const WITNESSES = 2;
/** Added to a time in ms, skips the lines that were written along with the line at that time. */
const NEXT_LINE = 1;

const longest = (facts: Fact[]) => facts.toSorted((one, other) => (other.ms ?? 0) - (one.ms ?? 0))[0];

/** A delay is logged when it is over. It counts if it lasted for `min`, and began at least half of that before the loss. */
function delay(change: Change, kind: Kind, member: string, min: number): Fact | undefined {
  const { noticed, ended, cluster } = change;
  const slack = noticed.isCoarse ? COARSE : 0;
  const lines = change.lines(
    kind,
    noticed.at - MAX_TIMEOUTS * cluster.timeout,
    Math.max(noticed.at, ended?.at ?? 0) + LONGEST_DELAY,
  );
  return longest(
    lines.filter(
      ({ self, at, ms = 0 }) => self === member && ms >= min && at - ms < noticed.at + slack - min / 2,
    ),
  );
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

/** The line in which the leader transfers its leadership, or another member takes it over. */
const handOver = (change: Change) =>
  around(change, 'hands-over', change.cluster.timeout + NEAR).find(by(change.leader)) ??
  around(change, 'takes-over').find(about(change.leader));

function shutdown(change: Change): Finding | undefined {
  const { leader, ended, cluster } = change;
  if (ended?.kind !== 'stops') return undefined;
  // Closed connections tie a shutdown to the loss even if the leader's clock is ahead.
  if (ended.at > change.noticed.at + (closed(change, leader) ? CLOCK_ERROR : NEAR)) return undefined;
  const stops = around(change, 'stops');
  if (cluster.members.length > 1 && cluster.members.every((member) => stops.some(by(member)))) {
    return {
      cause: 'shutdown',
      why: `The whole cluster was shut down while ${leader} was the leader.`,
      evidence: stops,
      fault: outage(change, cluster.members, ended.at),
    };
  }
  const back = around(change, 'starts', 0, RESTART).find(by(leader));
  const others = stops.map(({ self }) => self).filter((member) => member !== leader);
  const handed = change.next && handOver(change);
  const how =
    others.length > 0
      ? ` together with ${listed(others)}`
      : handed
        ? ', and transferred leadership first'
        : '';
  return {
    cause: 'shutdown',
    why: `The leader ${leader} was ${ended.reason === 'sealed' ? 'sealed or shut down' : back ? 'restarted' : 'shut down'}${how}.`,
    evidence: [ended, handed, back],
    fault: outage(change, [...new Set([leader, ...others])], ended.at),
  };
}

/** Consul and Nomad hand the leadership over when a new leader cannot begin its work. Vault gives up its lock. */
function notEstablished(change: Change): Finding | undefined {
  const { leader, noticed } = change;
  const lines = around(change, 'not-established', TAKEOVER_RETRY + NEAR);
  const own = lines.findLast(
    (line) => line.self === leader && line.at >= change.at && line.at <= noticed.at + SAME_MOMENT,
  );
  const line = own ?? (lines.length > 1 && noticed.at - change.at < NEAR ? lines[0] : undefined);
  return (
    line && {
      cause: 'not-established',
      why: own
        ? `The new leader ${leader} failed to establish leadership, and stepped down: ${errorIn(line.text)}.`
        : `${leader} was the leader only briefly, probably because the new leaders fail to establish leadership: ${errorIn(line.text)}.`,
      evidence: [line],
    }
  );
}

function transfer(change: Change): Finding | undefined {
  const line = handOver(change);
  const gone = line && !change.cluster.logged.includes(change.leader) && closed(change, change.leader, 0);
  if (gone) {
    return {
      cause: 'shutdown',
      why: `The leader ${change.leader} was probably shut down: it transferred leadership, and then its connections closed.`,
      evidence: [line, gone],
      missing: missingLogs(change.cluster, [change.leader]),
      fault: { members: [change.leader], from: line.at },
    };
  }
  const to = line?.kind === 'takes-over' ? line.self : line?.peer;
  return (
    line && {
      cause: 'transfer',
      why: `${change.leader} ${change.next || change.ended ? 'transferred' : 'began to transfer'} leadership${to === undefined ? '' : ` to ${to}`}.`,
      evidence: [line],
      missing: missingLogs(change.cluster, [change.leader]),
      // Consul and Nomad write the same line when they give up by themselves.
      help: /successfully transferred/.test(line.text)
        ? advice(
            'Nothing, if somebody asked for it. If it repeats, look for “failed to establish leadership” just before.',
          )
        : undefined,
    }
  );
}

function diskError(change: Change): Finding | undefined {
  const line = around(change, 'disk-error', TIMEOUTS_TO_NOTICE * change.cluster.timeout).find(
    by(change.leader),
  );
  return (
    line && {
      cause: 'disk-error',
      why: `The leader ${change.leader} could not write to its disk${line.reason === 'full-disk' ? ', which is full' : ''}: ${errorIn(line.text)}.`,
      evidence: [line],
      fault: { members: [change.leader], from: line.at, to: change.ended?.at },
    }
  );
}

/**
 * etcd's warning about a pause between heartbeats that could cause an election: one timeout, less one heartbeat interval.
 * With a timeout of 1000 ms and an interval of 100 ms, that is a pause of 900 ms, which etcd logs as 700 ms too long.
 */
const lateHeartbeat = (change: Change) =>
  delay(
    change,
    'late-heartbeat',
    change.leader,
    change.cluster.timeout - (ALLOWED_INTERVALS + 1) * change.cluster.heartbeat,
  );

const during = (members: string[], { at }: Fact, ms: number) => ({ members, from: at - ms, to: at });

function slowDisk(change: Change): Finding | undefined {
  const { leader, cluster } = change;
  const sync = delay(change, 'slow-sync', leader, cluster.timeout - cluster.heartbeat);
  return (
    sync && {
      cause: 'slow-disk',
      why: `The leader ${leader}’s disk took ${span(sync.ms!)} for one write, which held up its heartbeats.`,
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
  const pause = late.ms! + ALLOWED_INTERVALS * cluster.heartbeat;
  const fault = during([leader], late, pause);
  const slow = (['slow-sync', 'slow-write'] as const)
    .flatMap((kind) => change.lines(kind, fault.from - BEFORE, fault.from))
    .filter(by(leader));
  const silent = `The leader ${leader} sent no heartbeat for ${span(pause)}`;
  return slow.length >= MANY_SLOW_WRITES
    ? {
        cause: 'slow-disk',
        why: `${silent}, probably because of its disk: its writes had been taking up to ${span(longest(slow)!.ms ?? 0)}.`,
        evidence: [longest(slow), late],
        fault,
      }
    : {
        cause: 'stalled',
        why: `${silent}: its process stalled, was overloaded or was waiting for its disk.`,
        evidence: [late],
        fault,
      };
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
    why: `The leader ${leader} probably stalled: when it next checked on its followers, their answers were long overdue.`,
    evidence: [contacts.at(-1), ended],
    fault: { members: [leader], from: noticed.at - MEAN_TIMEOUTS * cluster.timeout, to: ended.at },
  };
}

/** A leader that runs but is cut off steps down by itself. One that only learns of its successor was not running. */
function noticedLate(change: Change): Finding | undefined {
  const { leader, ended, next, cluster, noticed } = change;
  if (
    ended?.kind !== 'follower' ||
    next?.began?.kind !== 'leader' ||
    ended.at < next.began.at + cluster.timeout
  )
    return undefined;
  const kinds = ['peer-silent', 'peer-closed', 'no-contact', 'slow-read', 'times-out', 'refuses'] as const;
  if (kinds.some((kind) => change.lines(kind, noticed.at, ended.at - SETTLING).some(by(leader))))
    return undefined;
  if (change.doubts.size < WITNESSES) return undefined;
  return {
    cause: 'stalled',
    why: `The leader ${leader} probably stalled: it noticed only ${span(ended.at - next.began.at)} after the election that it had been replaced.`,
    evidence: [ended],
    fault: { members: [leader], from: noticed.at - cluster.timeout, to: ended.at },
  };
}

/** The leader stepped down because no majority answered. Finds out whether the others were down, slow or cut off. */
function noQuorum(change: Change): Finding | undefined {
  const { leader, ended, cluster, next, doubts } = change;
  if (ended?.kind !== 'no-quorum') return undefined;
  const others = votersAmong(cluster, othersOf(change));
  const steps = `The leader ${leader} stepped down`;
  const isBlocking = (lines: Fact[]) =>
    blocksMajority(
      cluster,
      lines.map(({ self, peer }) => peer ?? self),
    );
  const from = ended.at - (atEnd(change, 'no-contact').at(-1)?.ms ?? MEAN_TIMEOUTS * cluster.timeout);
  const down = others.flatMap((member) => {
    const stops = [...around(change, 'dies', BEFORE), ...around(change, 'stops', BEFORE)].filter(by(member));
    const stop = stops.find((line) => !isBack(change, line, from));
    return stop ?? (outlived(change, member, ended.at) ? [] : (closed(change, member) ?? []));
  });
  if (isBlocking(down)) {
    const members = down.map(({ self, peer }) => peer ?? self);
    const missing = missingLogs(cluster, members);
    return {
      cause: 'no-majority',
      why: `${steps} without a majority: ${agreeing(members, 'was', 'were')} ${missing ? 'probably ' : ''}down.`,
      evidence: [...down, ended],
      missing,
      fault: outage(change, members, Math.max(...down.map(({ at }) => at))),
    };
  }
  const slow = others.flatMap((member) => delay(change, 'slow-sync', member, cluster.timeout) ?? []);
  if (isBlocking([...slow, ...down])) {
    const [members, worst] = [slow.map(({ self }) => self), longest(slow)!];
    return {
      cause: 'slow-disk',
      why: `${steps} because no majority answered: one write to disk took up to ${span(worst.ms!)} on ${listed(members)}.`,
      evidence: [...slow, ...down, ended],
      fault: during(members, worst, worst.ms!),
    };
  }
  const full = around(change, 'buffer-full', TIMEOUTS_TO_NOTICE * cluster.timeout).find(by(leader));
  const evidence = [...atEnd(change, 'no-contact').slice(-2), full, ended];
  const heard = next && change.first('later-term', next.leader, next.at + NEXT_LINE);
  const follows = change.first('follower', leader, ended.at + NEAR);
  const back = heard?.peer === leader && heard.at < (follows?.at ?? Infinity) ? heard : follows;
  // Followers give a leader up after it has stepped down in any case. Only an election without it shows a partition.
  const isCutOff =
    next?.began?.kind === 'leader' &&
    next.leader !== leader &&
    doubts.size > 0 &&
    (['candidate', 'pre-candidate'] as const).some((kind) =>
      change.lines(kind, next.at + SETTLING, next.at + BEFORE).some(by(leader)),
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
        why: `${steps} because no majority answered it in time; we could not find out whether the network or a machine was at fault.`,
        evidence,
        missing:
          missingLogs(cluster, others) ??
          (cluster.logged.length < 2 ? 'the other members’ logs.' : undefined),
        fault: { members: [leader], from, to: ended.at },
      };
}

/** One member came with a later term, which made a working leader step down. */
function laterTerm(change: Change): Finding | undefined {
  const { leader, next, cluster } = change;
  const line = atEnd(change, 'later-term')[0];
  const peer = line?.peer;
  if (!line || peer === undefined || !endedFirst(change) || !/Resp$|^Vote$/.test(line.detail!))
    return undefined;
  // If that term has a leader, a majority had given up on the old one: the message only brought the news.
  if (line.term !== undefined && line.term === next?.term && line.detail !== 'Vote') return undefined;

  // If another follower had given the leader up before, the trouble did not begin with this member.
  const clearlyBefore = line.at - (line.isCoarse ? COARSE : IN_FLIGHT);
  if ([...change.doubts.values()].some(({ self, at }) => self !== peer && at < clearlyBefore))
    return undefined;

  const candidacy = around(change, 'candidate', BEFORE, 0).findLast(by(peer));
  if (
    line.term === undefined &&
    candidacy?.term !== undefined &&
    candidacy.term + 1 >= (next?.term ?? Infinity) &&
    change.doubts.size > 1
  )
    return undefined;
  const campaign =
    candidacy ??
    around(change, 'refuses', BEFORE, 0).findLast((fact) => fact.peer === peer && fact.detail !== 'pre-vote');
  const away = change.doubts.get(peer);
  const term = line.term ?? campaign?.term;
  const later = `a later term${term === undefined ? '' : ` (${term})`}`;
  return {
    cause: 'later-term',
    why: campaign
      ? `${peer} ${away ? `had heard nothing from the leader ${leader} and came back` : 'started an election'} with ${later}, which made ${leader} step down.`
      : `The leader ${leader} stepped down when ${peer} ${line.detail === 'Vote' ? `asked for votes in ${later}` : `answered with ${later}; we did not find who began that term`}.`,
    evidence: [away, campaign, line],
    missing: missingLogs(cluster, [peer]),
    fault: {
      members: [peer],
      from: Math.min(away?.at ?? line.at, line.at) - MAX_TIMEOUTS * cluster.timeout,
      to: line.at,
    },
  };
}

/** HashiCorp's raft logs a transfer at level debug only. But nothing else makes a follower start an election without a timeout. */
function silentTransfer(change: Change): Finding | undefined {
  const { leader, next, ended } = change;
  const won = next?.began;
  if (won?.kind !== 'leader' || won.term !== undefined || won.self === leader || change.doubts.size > 0)
    return undefined;
  const candidacies = change.lines('candidate', won.at - BEFORE, won.at).filter(by(won.self));
  if (
    candidacies.length !== 1 ||
    change.lines('lost', won.at - BEFORE, won.at).some(by(won.self)) ||
    ended?.kind !== 'follower'
  )
    return undefined;
  return {
    cause: 'transfer',
    why: `${leader} probably transferred leadership: ${won.self} started an election without having missed a heartbeat.`,
    evidence: [candidacies[0], ended],
    missing: `${leader}’s log at debug level, which records transfers.`,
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
    why: `${what}, and we did not find out why${ended || next?.began ? '' : ', or whether it still led the others'}.`,
    evidence: [around(change, 'peer-silent', BEFORE, CLOCK_ERROR).find(about(leader)), ended],
    missing:
      missingLogs(cluster, [leader]) ??
      (isCovered
        ? (missingLogs(cluster, othersOf(change)) ??
          `${leader}’s log at debug level, and its machine’s metrics.`)
        : `${leader}’s log at that time. If it has none, its machine probably went down or hung.`),
  };
}

/** Deliberate actions come first, then the leader's own troubles, then the effects that those have on other members. */
const IN_ORDER = [
  removed,
  shutdown,
  died,
  notEstablished,
  transfer,
  diskError,
  slowDisk,
  stalled,
  crash,
  silentTransfer,
  missedChecks,
  noticedLate,
  noQuorum,
  laterTerm,
];

export function causeOf(change: Change): Finding {
  for (const find of IN_ORDER) {
    const found = find(change);
    if (found) return withEarlierFailures(change, found);
  }
  return unknown(change);
}
