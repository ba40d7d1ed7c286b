/**
 * The types for what server logs say, in the same terms for every program. A fact is a log line that we recognize.
 * Its writer (`self`) is the member that logged it, and `peer` is the other member that it names.
 */

/** What a line says. In the comments below, "it" is the line's writer. */
export type Kind =
  // The writer's new role, in `term`.
  | 'follower'
  | 'pre-candidate'
  | 'candidate'
  | 'leader'
  /** It learns that `peer` leads. */
  | 'follows'
  /** It refuses a vote, because it takes `peer` for the leader. */
  | 'has-leader'
  /** Consul's and Nomad's own words for becoming the leader, and for ceasing to be it. */
  | 'won'
  | 'deposed'
  /** It has heard from a leader, or has found the servers with which to elect one. `detail` is "behind" if it lacks entries. */
  | 'joined'
  /** It says that it knows no leader. `detail` is "election" if one of its own has failed. */
  | 'no-leader'
  /** It starts no election, because it knows no other member, or because it has no vote. */
  | 'no-peers'
  | 'non-voter'
  /** It was elected, but cannot begin its work. */
  | 'not-established'
  /** It no longer takes `peer` for the leader. */
  | 'lost'
  /** It asks `peer` for a vote, grants or refuses `peer` one, or receives the vote or the refusal of `peer`. A request has the term of its last entry as `detail`. */
  | 'asks'
  | 'grants'
  | 'refuses'
  | 'counts'
  | 'refused'
  /** A message of type `detail` from `peer` has the later `term`. */
  | 'later-term'
  | 'no-quorum'
  /** It hands the leadership to `peer`, or is handed it by `peer`. */
  | 'hands-over'
  | 'takes-over'
  /** `peer`, or else the writer, leaves the cluster. */
  | 'removed'
  /** k3s or rke2 does not find its own name and address among etcd's members. */
  | 'not-listed'
  /** `detail` is "empty" if it has no Raft state yet. */
  | 'starts'
  | 'stops'
  /** systemd has started the service. The server's own first lines may come before or after this. */
  | 'service-starts'
  /** Vault warns of its storage backend `detail`, which is not its own Raft. */
  | 'backend-fails'
  /** Vault has made its first keys, on a Raft node that runs only for that. */
  | 'initializes'
  /** The process dies. `detail` is "error" if it says why, and undefined if only its service manager reports it. */
  | 'dies'
  /** rke2 exits. Its etcd runs in a pod of its own, and outlives it. */
  | 'supervisor-dies'
  | 'disk-error'
  /** etcd raises its NOSPACE alarm, or clears it. */
  | 'quota'
  | 'quota-cleared'
  /** The clock of `peer` is `ms` behind. */
  | 'clock-drift'
  | 'buffer-full'
  /** A request gets no answer through Raft. `detail` is "publish" for the first write after a start. */
  | 'times-out'
  /** The member with the id `detail` connects, but is not in the writer's list. */
  | 'stranger'
  /** The writer leads, and `peer` lacks the entry that its new ones follow. */
  | 'lags'
  /** The agent `detail` does not answer gossip probes. It may be a client, and so is no `peer`. */
  | 'suspects'
  /** A request to a server fails outside Raft. That server may be in another cluster. */
  | 'request-fails'
  /** A server's last line before systemd reports its exit. */
  | 'last-words'
  // Something took `ms`, up to the time of the line.
  | 'slow-sync'
  | 'slow-write'
  | 'slow-read'
  | 'late-heartbeat'
  | 'no-contact'
  /** The connection to `peer` was closed or refused, fails otherwise, or works again. `detail` is "replication" or "vote" if the line says what was sent. */
  | 'peer-closed'
  | 'peer-silent'
  | 'peer-back'
  /** `peer`, or else some member, has another cluster ID. */
  | 'wrong-cluster'
  /** TLS fails on a connection to `peer`, or on one that comes in. */
  | 'bad-certificate'
  | 'rejects-certificate'
  /** It cannot join the addresses in its configuration: their Raft cluster if `detail` is "raft", else their gossip. */
  | 'cannot-join'
  /** It waits for as many servers as `detail` says. */
  | 'expects'
  /** The member with the id `alias` has the address `peer`. */
  | 'address'
  /** `peer`, or else the writer, is called `detail`. */
  | 'name'
  /** `detail` lists members as `{Suffrage:Voter ID:… Address:…}`. */
  | 'members'
  /** A member list whose addresses are masked. It still shows how many servers vote. */
  | 'masked-list'
  /** The address in this line is missing from the writer's own member list, which is `detail`. */
  | 'unlisted-address'
  /** The writer has no vote, although its member list has a voter at its address. `detail` is that voter's ID. */
  | 'other-id'
  /** The writer's member list has a server that gossip does not know as alive. `detail` is its stored address. */
  | 'absent-server'
  /** The writer and `peer` lead clusters that share no server. `detail` describes both. */
  | 'separate-cluster'
  /** A leader does not add a server, because that one and another are both in bootstrap mode. */
  | 'two-bootstraps'
  /** It does not bootstrap, because a server has another bootstrap_expect, or is in bootstrap mode if `detail` is "mode". */
  | 'other-expect'
  /** `detail` has the ids of the voters in etcd's configuration, with spaces between them. */
  | 'voters'
  // Settings, in `ms`.
  | 'heartbeat'
  | 'timeout'
  /** The last line of a log, or the last before a restart, whatever it says. */
  | 'ends';

/** Why a connection failed, a vote was refused, or a process died. */
export type Reason =
  | 'refused'
  | 'unresolved'
  | 'certificate'
  | 'cluster-id'
  | 'sealed'
  | 'has-leader'
  | 'older-log'
  | 'voted'
  | 'not-member'
  | 'not-voter'
  | 'full-disk'
  | 'lost-data'
  | 'damaged'
  | 'member-list'
  | 'node-id'
  | 'loopback'
  | 'quota'
  | 'lease';

/** What one line says. Members are ids or addresses here; `members.ts` replaces them with names. */
export interface Said {
  kind: Kind;
  self?: string | undefined;
  peer?: string | undefined;
  /** Another word for `peer`. */
  alias?: string | undefined;
  term?: number | undefined;
  ms?: number | undefined;
  detail?: string | undefined;
  reason?: Reason | undefined;
}

export interface Stamp {
  /** Milliseconds since 1970. A time without a zone is read as UTC. */
  at: number;
  /** Minutes east of UTC, if the line says. */
  zone: number | undefined;
  hasYear: boolean;
  /** It has whole seconds only. */
  isCoarse: boolean;
}

export interface Fact extends Said, Stamp {
  /** The writer; empty until known. */
  self: string;
  file: string;
  line: number;
  text: string;
  /** The line has no time, as a panic has none, and takes that of a line nearby. */
  isUntimed: boolean;
  /** Lines of this kind were left out before it, so the silence before it is no gap in the log. */
  followsRepeats: boolean;
}

/** The log messages of one program. */
export interface Dialect {
  name: string;
  /** Its defaults, in ms. */
  heartbeat: number;
  timeout: number;
  /** A member without a leader logs an election at least this often, in ms, with any usual timeout. */
  longestSilence: number;
  /**
   * Readers by a few words of their message, in lower case. The first such words in a line decide, so that a key which
   * a warning quotes cannot pass for a message. A reader gets the line, and the parts before and after these words.
   * It returns undefined if they belong to another message, and the next such words then decide.
   */
  messages: Record<string, (line: string, before: string, after: string) => Said | Said[] | undefined>;
}

/** A reader of the first of these fields, written as `"name":"value"` or `name=value`. A value that is cut is none. */
export function field(...names: string[]): (line: string) => string | undefined {
  const pattern = new RegExp(
    `[ "](?:${names.join('|')})(?:": ?|=)(?:"((?:[^"\\\\]|\\\\.)*)"|(?!")([^\\s,}]*))`,
  );
  return (line) => {
    const found = pattern.exec(line);
    return found?.[1] || found?.[2] || undefined;
  };
}

const UNITS: Record<string, number> = {
  h: 3_600_000,
  m: 60_000,
  s: 1000,
  ms: 1,
  µs: 1e-3,
  us: 1e-3,
  ns: 1e-6,
};

/** The first duration in a text, as Go prints it (`1m2.5s`), in ms. */
export function duration(text = ''): number | undefined {
  const found = /\b(?:(\d+)h)?(?:(\d+)m)?(\d+(?:\.\d+)?)([mµun]?s)\b/.exec(text);
  if (!found) return undefined;
  const [, hours = 0, minutes = 0, rest, unit] = found;
  return Number(hours) * UNITS.h! + Number(minutes) * UNITS.m! + Number(rest) * UNITS[unit!]!;
}

export const numberOf = (text?: string): number | undefined =>
  /^\d{1,15}$/.test(text ?? '') ? Number(text) : undefined;

/** The index of the first item at or after a time, in a list sorted by time. */
export function indexAt(items: readonly { at: number }[], at: number): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (items[middle]!.at < at) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Only a leader writes these lines. Those of a replication may go on for some seconds after it has stepped down. */
export const isLeaderOnly = ({ kind, detail }: Said): boolean =>
  kind === 'no-contact' || kind === 'late-heartbeat' || kind === 'lags' || detail === 'replication';

export const isRole = ({ kind }: Said): boolean =>
  kind === 'follower' || kind === 'pre-candidate' || kind === 'candidate' || kind === 'leader';

export function grouped<T, K>(items: Iterable<T>, keyOf: (item: T) => K): Map<K, T[]> {
  const groups = new Map<K, T[]>();
  for (const item of items) {
    const key = keyOf(item);
    const group = groups.get(key);
    if (group) group.push(item);
    else groups.set(key, [item]);
  }
  return groups;
}

/** "hashicorp" is any program on HashiCorp's raft. */
export type Product = 'etcd' | 'k3s' | 'rke2' | 'consul' | 'nomad' | 'vault' | 'hashicorp' | 'unknown';

export const runsEtcd = (product: Product): boolean => ['etcd', 'k3s', 'rke2'].includes(product);

/** What a verdict on the cluster needs. `contradictions.ts` checks "consistency", and `basis.ts` the others. */
export type Lack =
  | 'writers'
  | 'roles'
  | 'membership'
  | 'majority'
  | 'times'
  | 'continuity'
  | 'integrity'
  | 'context'
  | 'consistency';

/** Who votes, from a time on. */
export interface Voters {
  since: number;
  /** How many members vote. Unless `isListed`, this is only how many may. */
  size: number;
  /** The members that do not vote: learners, removed members, and servers that have never joined. */
  nonVoters: string[];
  /** Whether a line states who votes. Only then does an answer give a count. */
  isListed: boolean;
}

/** The logs of a cluster, on one clock. */
export interface Cluster {
  program: string;
  product: Product;
  /** Sorted by time. */
  facts: Fact[];
  /** All that are named, and those of them whose log is here. */
  members: string[];
  logged: string[];
  /** At the end of the logs. */
  voters: Voters;
  /** In the order of time. */
  earlierVoters: Voters[];
  /** What the lines lack for a verdict on the cluster. If anything, they are an excerpt. */
  lacks: Lack[];
  heartbeat: number;
  /** The shortest election timeout. */
  timeout: number;
  longestSilence: number;
  /** How times are shown. `isUnknown` if no line has one. */
  clock: Pick<Stamp, 'zone' | 'hasYear'> & { isUnknown?: true };
}

/** The same logs, with the voters of an earlier time. */
export function clusterAt(cluster: Cluster, at: number): Cluster {
  const all = [...cluster.earlierVoters, cluster.voters];
  return { ...cluster, voters: all.findLast(({ since }) => since <= at) ?? all[0]! };
}

export const votersAmong = ({ voters }: Pick<Cluster, 'voters'>, members: Iterable<string>): string[] =>
  [...new Set(members)].filter((member) => !voters.nonVoters.includes(member));

/** Whether the others are too few to elect a leader without these members. */
export const blocksMajority = (cluster: Pick<Cluster, 'voters'>, members: Iterable<string>): boolean =>
  2 * votersAmong(cluster, members).length >= cluster.voters.size;

export const isMajority = (cluster: Pick<Cluster, 'voters'>, members: Iterable<string>): boolean =>
  2 * votersAmong(cluster, members).length > cluster.voters.size;

/** Lines this close belong together, even if they have whole seconds only. */
export const NEAR = 1500;
