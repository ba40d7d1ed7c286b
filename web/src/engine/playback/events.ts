/**
 * A playback: what happened in a cluster, whoever ran it. A source reports what it knows and leaves out the rest.
 *
 * Times are whole microseconds from the start. Members and clients have the names that the source gives them.
 */
import type { Commit, Denial, Tally } from '../protocol/mechanisms';
import type { InitialValues } from '../pkg/raft_playground';
import type { EventKind, HistoryOperation, ReplicaView } from '../protocol/protocol';

export interface Playback {
  header: Header;
  /** In the order of time. */
  events: PlaybackEvent[];
}

export interface Header {
  title: string;
  about?: string;
  members: string[];
  clients?: string[];
  seed?: number;
  /** When it ends; at the last event by default. */
  end?: number;
  /** The time at which the file opens, paused. By default, it plays from the start. */
  opensAt?: number;
  /** The members that run the reader's own code. */
  yours?: string[];
  /** The wall-clock time of the start, in ms since 1970, if the source has one. */
  epoch?: number;
  /** The zone in which the wall clock is shown, in minutes east of UTC. */
  zone?: number;
  /** Stretches that are left out, in the order of time: after `at`, the wall clock jumps ahead by `length`. */
  skips?: [at: number, length: number][];
  /** What keys hold before the first request: one value for all, or one for each. */
  initial?: InitialValues;
  /** Why the history gets no verdict. */
  doubt?: string;
  /** The explanation of a recorded `go test`. `debugger/formats/recorded-test.ts` checks and reads it. */
  test?: unknown;
  /** The report of a failed step of the Rust lab. `debugger/formats/lab-report.ts` checks and reads it. */
  rustLab?: unknown;
}

/** "14:03:07.250": the wall clock at a time of the playback, if it has one. */
export function wallClock({ epoch, zone = 0, skips = [] }: Header, now: number): string | undefined {
  if (epoch === undefined) return undefined;
  const passed = skips.reduce((sum, [at, length]) => (at < now ? sum + length : sum), now);
  return new Date((epoch + passed / 1000 + zone * 60_000) % 86_400_000 || 0).toISOString().slice(11, 23);
}

/** The time of the playback for one of the wall clock, in ms since 1970. */
export function timeOfWall({ epoch = 0, skips = [] }: Header, wall: number): number {
  const passed = Math.max(0, Math.round((wall - epoch) * 1000));
  return skips.reduce((now, [at, length]) => (at < now ? Math.max(at, now - length) : now), passed);
}

/** A history has no members and so no stage, and may have any number of clients. */
export const clientsOnStage = ({ members, clients = [] }: Header): number =>
  members.length > 0 ? clients.length : 0;

/** As many as the stage can show. */
export const MAX_MEMBERS = 21;
export const MAX_CLIENTS = 26;

export type Role = ReplicaView['role'];

/** What is known about a member. A missing field is unknown; null means nobody. */
export interface MemberState {
  role?: Role;
  term?: number;
  votedFor?: string | null;
  leader?: string | null;
  commitIndex?: number;
  /** The last entry on its disk. A leader counts its own copy only up to there. */
  durableIndex?: number;
  /** Without it, every member votes. */
  membership?: 'voter' | 'learner' | 'none';
  /** The voters that it goes by itself: one set, or the new and the old set of a joint configuration. */
  voters?: string[][];
}

export interface LogEntry {
  term: number;
  text: string;
}

export const isSameEntry = (one: LogEntry, other: LogEntry): boolean =>
  one.term === other.term && one.text === other.text;

/** Whether entries from index `from` on leave no gap after a log of this length, or after its snapshot. */
export const continuesLog = (from: number, length: number, snapshot: number): boolean =>
  from >= 1 && from <= Math.max(length, snapshot) + 1 && from < 2 ** 32;

/** A line of a program, or of a server's log. */
export interface SourceLocation {
  file: string;
  line: number;
  /** The plain name of the function that holds the line. */
  function?: string;
  /** The program's own calls that led there, innermost first; a few at most. */
  callers?: SourceLocation[];
}

/** How one variable of a program changed. Values are texts, written as in the program's language. */
export interface VariableChange {
  name: string;
  /** The value, or the type of a collection; null once the variable is gone. */
  text: string | null;
  /** Only for collections: how many items there are now. */
  size?: number;
  /** The items that changed, by index in a list, by key otherwise. Null removes a key. */
  items?: [number | string, string | null][];
  /** Whether `items` replaces all earlier ones. */
  whole?: boolean;
}

/** What a message between members means in Raft's terms. */
export interface Rpc {
  kind:
    | 'PreVote'
    | 'RequestVote'
    | 'AppendEntries'
    | 'Heartbeat'
    | 'InstallSnapshot'
    | 'TimeoutNow'
    | 'Other';
  isResponse: boolean;
  /** The sender's term. */
  term?: number;
  accepted?: boolean;
  /** The same for a request and its response. */
  call?: string;
  /** prevLogIndex and prevLogTerm, counted as the program counts. */
  previous?: [number, number];
  /** The index of a log's first entry, if the protocol fixes it. */
  firstIndex?: number;
  entries?: number;
  commit?: number;
  /** The first few entries of an AppendEntries. Without this, they are read from the message's body. */
  carries?: LogEntry[];
  /** lastLogIndex and lastLogTerm of a vote request, with entries counted from 1. */
  last?: [number, number];
}

export type Loss = 'lost' | 'cut' | 'down' | 'dropped';

export type PlaybackEvent = { at: number } & (
  | ({
      /** The fields that changed. `text` replaces the usual sentence; an empty one keeps it out of the list. */
      type: 'state';
      member: string;
      text?: string;
      inferred?: boolean;
      place?: SourceLocation;
    } & MemberState)
  /** The member's log from index `from` (1 is the first) is now these entries. A snapshot has replaced those up to `snapshot`. */
  | {
      type: 'log';
      member: string;
      from: number;
      entries: LogEntry[];
      snapshot?: number;
      place?: SourceLocation;
    }
  /** The member's store now has this value for `key`, or it has applied the entries up to `applied`. */
  | { type: 'store'; member: string; key?: string; value?: string; version?: number; applied?: number }
  /** `name` is the message's type, `body` its JSON. `arrives` holds until a later event says otherwise. */
  | {
      type: 'send';
      id: number;
      from: string;
      to: string;
      name: string;
      arrives?: number;
      body?: string;
      rpc?: Rpc;
      place?: SourceLocation;
    }
  | { type: 'receive'; id: number }
  | { type: 'lose'; id: number; why: Loss }
  | { type: 'delay'; id: number; arrives: number }
  | { type: 'crash' | 'restart'; member: string; text?: string; inferred?: boolean; place?: SourceLocation }
  | { type: 'pause' | 'resume'; member: string }
  /** All links that are cut from now on, each in one direction. */
  | { type: 'links'; cut: [string, string][]; text?: string; inferred?: boolean }
  | {
      type: 'request';
      id: number;
      client: string;
      op: HistoryOperation['op'];
      key: string;
      value?: string;
      expected?: string | null;
      /** The version that the key must have for a put. */
      version?: number;
      /** The name of the call, such as "Start", if the request is a bare command and has no key. */
      call?: string;
    }
  /** `value` and `version` are what a get read. `error` is the source's word for the outcome, such as "ErrNoKey". */
  | {
      type: 'answer';
      id: number;
      outcome: HistoryOperation['outcome'];
      value?: string | null;
      version?: number;
      error?: string;
      from?: string;
    }
  /** A line in the list of events, such as one that a program printed. */
  | {
      type: 'note';
      text: string;
      member?: string;
      kind?: EventKind;
      inferred?: boolean;
      place?: SourceLocation;
    }
  /**
   * A fault of any kind, shown as a band across the history and the diagram. Without `until` it lasts to the end. With
   * `member`, the diagram shows it on that member's line only. An `inferred` band sums up other events, so it is no
   * fault of its own in the history or on the time line.
   */
  | { type: 'band'; text: string; until?: number; member?: string; inferred?: boolean }
  | { type: 'variables'; member: string; changes: VariableChange[]; place?: SourceLocation }
  /** From a source whose rules are not Raft's: these replace the counts and reasons that the stage would derive. */
  | { type: 'quorums'; tallies: Tally[]; denials: Denial[]; commits: Omit<Commit, 'stored'>[] }
  /** Something that must never happen. The stage pauses at the first. */
  | { type: 'violation'; name: string; text: string; members?: string[]; place?: SourceLocation }
);

export type EventOf<Type extends PlaybackEvent['type']> = PlaybackEvent & { type: Type };
