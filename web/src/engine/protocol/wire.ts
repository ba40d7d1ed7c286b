/**
 * A replica's messages and durable writes: plain objects, ready for JSON.
 *
 * The CS 3700 protocol fixes the address fields, `hello`, and client requests and answers. The other types are our
 * replicas' own: the RPCs of the paper (Figures 2 and 13) and the dissertation, with their field names, minus the
 * fields that only repeat `src`. All indexes, terms and rounds are whole numbers up to 2^53 − 1.
 */

/** Four upper-case hex digits. `FFFF` means "unknown" as a leader, and "all other replicas" as a receiver. */
export type Address = string;

/** The address fields of every message. */
export interface Envelope {
  src: Address;
  dst: Address;
  /** The leader, as far as the sender knows. */
  leader: Address;
}

/** The first message of a replica, to `FFFF`. */
export interface Hello extends Envelope {
  type: 'hello';
}

export interface RequestVote extends Envelope {
  type: 'RequestVote';
  term: number;
  lastLogIndex: number;
  lastLogTerm: number;
  /** Whether the leader asked the candidate to start this election (dissertation §3.10). */
  campaignTransfer: boolean;
}

export interface RequestVoteResponse extends Envelope {
  type: 'RequestVoteResponse';
  term: number;
  voteGranted: boolean;
}

/** Would I get your vote? (dissertation §9.6) */
export interface PreVote extends Envelope {
  type: 'PreVote';
  /** The term that the candidate would start. */
  term: number;
  lastLogIndex: number;
  lastLogTerm: number;
}

export interface PreVoteResponse extends Envelope {
  type: 'PreVoteResponse';
  /** The voter's term. */
  term: number;
  /** The term of the PreVote that this answers. */
  askedTerm: number;
  voteGranted: boolean;
}

export interface AppendEntries extends Envelope {
  type: 'AppendEntries';
  term: number;
  prevLogIndex: number;
  prevLogTerm: number;
  /** Empty in a heartbeat. */
  entries: Entry[];
  leaderCommit: number;
  /** The leader's heartbeat round, used to confirm reads (dissertation §6.4). */
  round: number;
}

export type AppendEntriesResponse = Envelope & {
  type: 'AppendEntriesResponse';
  term: number;
  round: number;
} & (
    | { success: true; matchIndex: number }
    | {
        success: false;
        /** The rejected index. */
        prevLogIndex: number;
        /** The last index at which the logs may still agree, and the follower's term there. */
        rejectHint: number;
        logTerm: number;
      }
  );

/** Tells the receiver to start an election at once (dissertation §3.10). */
export interface TimeoutNow extends Envelope {
  type: 'TimeoutNow';
  term: number;
}

/** A chunk of a snapshot (§7). */
export interface InstallSnapshot extends Envelope, Configuration {
  type: 'InstallSnapshot';
  term: number;
  lastIncludedIndex: number;
  lastIncludedTerm: number;
  /** The offset of `data` in the snapshot, in bytes. */
  offset: number;
  /** In base64. */
  data: string;
  done: boolean;
}

export type InstallSnapshotResponse = Envelope & {
  type: 'InstallSnapshotResponse';
  term: number;
  lastIncludedIndex: number;
} & (
    | { done: true }
    /** The offset of the answered chunk, and how many bytes the follower has. */
    | { done: false; offset: number; bytesStored: number }
  );

/** Messages between replicas. */
export type RaftMessage =
  | RequestVote
  | RequestVoteResponse
  | PreVote
  | PreVoteResponse
  | AppendEntries
  | AppendEntriesResponse
  | TimeoutNow
  | InstallSnapshot
  | InstallSnapshotResponse;

/** The membership (§6). `outgoing` is empty except in a joint configuration. */
export interface Configuration {
  voters: Address[];
  learners: Address[];
  outgoing: Address[];
}

/** An operation on the store; `K` is the field that holds its name. */
export type Operation<K extends string> =
  | ({ key: string } & Record<K, 'get' | 'delete'>)
  | ({ key: string; value: string } & Record<K, 'put'>)
  | ({ key: string; expect: string; value: string } & Record<K, 'compare_and_set'>);

/** A command's position in its client's session (§8). */
export interface SessionHeader {
  /** The session id from the answer to `open_session`. */
  session: number;
  /** The command's number in the session, from 1. */
  sequence: number;
  /** The lowest number that the client may still retry. */
  unanswered: number;
}

/** A log entry. */
export type Entry = { term: number } & (
  | (Operation<'op'> & (SessionHeader | object))
  | { op: 'open_session'; client: number }
  | { op: 'no_op' }
  | ({ op: 'configuration' } & Configuration)
  /** A command that the store does not know, in base64. */
  | { op: 'unknown'; data: string }
);

/** Identifies a request; the answer repeats it. */
export type MessageId = string | number;

/** A client's request. `read` overrides the replica's read mode for one get. */
export type Request = Envelope & { MID: MessageId } & (
    | (Operation<'type'> & { read?: 'log' | 'read_index' | 'lease' } & (SessionHeader | object))
    | { type: 'open_session' }
  );

/** A replica's answer: success (with the value for a get), failure, or a redirect to `leader`. */
export type Answer = Envelope & { MID: MessageId } & (
    | { type: 'ok'; value?: string; session?: number }
    | { type: 'fail'; sessionExpired?: true }
    | { type: 'redirect' }
  );

/** Everything that a replica sends. */
export type Message = Hello | RaftMessage | Answer;

/** A change that must be durable before the accompanying messages are sent. Unchanged fields are omitted. */
export interface Write {
  /** The sequence number: one more than the previous write's. */
  write: number;
  /** This write replaces all earlier ones. */
  whole?: true;
  /** The replica's option. Its first write has this key, and so does every `whole` one. */
  sessions_kept?: number;
  term?: number;
  votedFor?: Address | null;
  /** The log from this index on is now `entries`. */
  from?: number;
  entries?: Entry[];
  /** Replaces the entries that it covers. */
  snapshot?: Configuration & { lastIncludedIndex: number; lastIncludedTerm: number; data: string };
}
