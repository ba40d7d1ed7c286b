/**
 * The facts from which the stage draws Raft's mechanisms. They depend only on the moment of the run, so going back in
 * time shows the same picture. A source leaves out what it has not observed. Replicas and clients are counted from 0.
 */
export interface Mechanisms {
  /** Up to three recently used keys, the latest first, and then those of `StoreFacts.lacks`. */
  keys?: string[];
  stores?: StoreFacts[];
  clients?: ClientFacts[];
  leases?: Lease[];
  tallies?: Tally[];
  denials?: Denial[];
  repairs?: Repair[];
  commits?: Commit[];
  /** Two numbers for each replica: the new and the old voters of its own configuration, as bits. */
  voters?: number[];
}

/** A write that a client was told is done, but that an answer or a store does not reflect. */
export interface Missed {
  key: string;
  value: string;
}

/** The store of a replica that is up. */
export interface StoreFacts {
  replica: number;
  /** The value of each of `Mechanisms.keys`; "" if it has none. */
  values: string[];
  /** How many keys it has. A playback does not tell. */
  size?: number;
  /** The place in `Mechanisms.keys` of the most recently written key on which it differs from the newest store. */
  lacks?: number;
  /** Its lastApplied. The store that has applied the most entries has the newest values. */
  applied: number;
  /** It has restarted, and has yet to apply the entries of its log that it had applied before. */
  rebuilds?: boolean;
  /** It has just answered a get with an outdated value. */
  stale?: Missed;
  /** The write will never reach this store. */
  lost?: Missed;
}

/** A request, and what its client knows of the outcome. */
export interface RequestRow {
  /** Its place among all requests of the run. A playback has none. */
  number?: number;
  /** "put x=1". */
  op: string;
  /** Empty until the answer has reached the client, or a fault has made it give up. */
  outcome: '' | 'ok' | 'fail' | 'redirect' | 'expired' | 'given up';
  /** The outcome in words: "waiting", "ok", the value of a get, "not the leader, ask S3". */
  result: string;
  /** The replica that was asked by name, or that gave a stale answer. */
  to?: number;
  /** The write that a get should have seen. */
  stale?: Missed;
}

/** A client that has sent a request. */
export interface ClientFacts {
  client: number;
  /** Its last answer. Unless that is stale, a newer request that waits takes its place. */
  current: RequestRow;
  /** Its last three requests, in the order sent. There are none under load, or in a playback. */
  recent?: RequestRow[];
  /** Its program's state, while a fault lasts. */
  program?: 'dead' | 'paused' | 'cut off';
}

export interface Lease {
  replica: number;
  /** When it ends or ended, in µs of virtual time. */
  until: number;
}

/** Votes or copies among one set of voters. A joint configuration has two sets: the new one, then the old one. */
export interface Count {
  /** How many the candidate or leader has counted. */
  has: number;
  /** For copies: how many exist, whether or not the leader knows. */
  exist?: number;
  needs: number;
  of: number;
}

/** The votes that a candidate has received, including its own. */
export interface Tally {
  candidate: number;
  counts: Count[];
}

/** A vote or pre-vote that was denied to a replica that is still a candidate. */
export interface Denial {
  voter: number;
  candidate: number;
  /**
   * The voter has voted, has a more up-to-date log, is in a later term, still hears from a leader, or follows a rule
   * that "What if?" has changed.
   */
  reason: 'voted' | 'log' | 'term' | 'leader' | 'changed-rule' | 'unknown';
  /** For `voted`: who got the vote. */
  votedFor?: number;
  /** For `log`: index and term of the last entries that were compared. An empty log has 0 and 0. */
  candidateLast?: [number, number];
  voterLast?: [number, number];
}

/** The latest step in which the current leader makes one follower's log match its own (§5.3). */
export interface Repair {
  leader: number;
  follower: number;
  /**
   * - `check`: an AppendEntries is on its way to a follower whose log differs.
   * - `rejected`: the consistency check failed, and the leader does not know yet.
   * - `retry`: the leader has moved nextIndex back.
   * - `accepted`: the check passed, and the follower has changed its log.
   */
  step: 'check' | 'rejected' | 'retry' | 'accepted';
  /** When the follower first rejected or removed entries, and when it last took a step, in µs. Not for `check`. */
  began?: number;
  at?: number;
  /** prevLogIndex, and the term of the entry that each log has there; 0 if it has none. */
  index: number;
  leaderTerm: number;
  followerTerm: number;
  /** For `retry`: nextIndex before it moved back to `index + 1`. */
  nextWas?: number;
  /** For `retry`: whether the follower lacks every entry of the leader that nextIndex has passed. */
  skipsOnlyMismatches?: boolean;
  /** For `accepted`: the first and last index of the removed entries, and the first of these entries. */
  removed?: [number, number];
  removedEntries?: { term: number; text: string }[];
  /** For `accepted`: the first and last index of the new entries. */
  appended?: [number, number];
}

/** The entry whose copies a leader is counting, or the one that it committed last while a follower still lacks it. */
export interface Commit {
  leader: number;
  index: number;
  term: number;
  /** The replicas whose copy the leader knows about, including itself. */
  holders: number[];
  /** The replicas that really have the entry. */
  stored: number[];
  counts: Count[];
  /** `earlier-term`: however many copies it has, it waits for an entry of the leader's term (§5.4.2). */
  state: 'counting' | 'earlier-term' | 'committed';
}
