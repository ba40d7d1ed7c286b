import type {
  Action,
  AnswerView,
  InputError,
  CountersView,
  EntryView as CoreEntry,
  EventView as CoreEvent,
  Explanation,
  FaultView,
  StallView,
  HistoryOperation,
  LayoutView,
  LinearizabilityReport,
  MemberGoalView,
  MessageView,
  Question,
  ReadWay,
  ReplicaView,
  SettingsView,
  SituationView,
  TilesView,
  SettingsChange,
  ViolationView,
} from '../pkg/raft_playground';
import type { Mechanisms } from './mechanisms';

export type { Action, AnswerView, Explanation, MessageView, Question, ReadWay, ReplicaView, SettingsChange };
export type {
  ConfigurationView,
  EntryKind,
  ProgressView,
  ReasonView as Reason,
  SnapshotView,
} from '../pkg/raft_playground';
export type Layout = LayoutView;
export type Settings = SettingsView;
export type Counters = CountersView;
export type Violation = ViolationView;

/**
 * The protocol between the page and the worker that runs the cluster.
 *
 * Times are microseconds of virtual time. Objects refer to replicas and clients by display name ("S1", "C1");
 * packed records by number (replica i is `i`, client k is `CLIENT_BASE + k`, both from 0).
 */

export const CLIENT_BASE = 32;

/** The layout of a message in `Frame.flights`: `FLIGHT.STRIDE` numbers each. */
export const FLIGHT = {
  ID: 0,
  SLOT: 1,
  FROM: 2,
  TO: 3,
  /** A `Kind`. */
  KIND: 4,
  /** For an append, the number of entries; for a reply, 1 if granted or accepted and 0 if refused; else 0. */
  NOTE: 5,
  TERM: 6,
  SENT: 7,
  /** When the queue handles it: on arrival, or when it is lost. */
  DUE: 8,
  /**
   * When it arrives if nothing happens to it. Its position is (now − sent) / (arrives − sent), or the far end for 0
   * / 0. A message that the user delayed reports a `SENT` that keeps it in place.
   */
  ARRIVES: 9,
  /** For an append, the index of its first entry; for a reply, the last matching index; else 0. */
  INDEX: 10,
  STRIDE: 11,
} as const;

/** The kind of message in a packed record. The numbers match the core's. */
export const KIND = {
  REQUEST_VOTE: 0,
  VOTE: 1,
  APPEND: 2,
  HEARTBEAT: 3,
  APPEND_ANSWER: 4,
  CLIENT_REQUEST: 5,
  CLIENT_ANSWER: 6,
  PRE_VOTE: 7,
  PRE_VOTE_ANSWER: 8,
  TIMEOUT_NOW: 9,
  INSTALL_SNAPSHOT: 10,
  SNAPSHOT_ANSWER: 11,
} as const;

/** With more messages in flight than this, names are hidden: there would be too many to read. */
export const MAX_NAMED = 14;

/** With more messages in flight than this, even if most are heartbeats, a frame does not tell what they all carry. */
export const MAX_WHOLE = 64;

/** Whether a message is between a client and a replica. */
export const isClients = (kind: number): boolean =>
  kind === KIND.CLIENT_REQUEST || kind === KIND.CLIENT_ANSWER;

/** The layout of a replica in `Frame.replicas`. −1 means "none". */
export const REPLICA = {
  UP: 0,
  /** A `ROLE`. */
  ROLE: 1,
  TERM: 2,
  VOTED_FOR: 3,
  LEADER: 4,
  COMMIT: 5,
  APPLIED: 6,
  FIRST: 7,
  LAST: 8,
  /** The last log index that is durable on its disk. */
  DURABLE: 9,
  /** The election (follower, candidate) or heartbeat (leader) timer: set at, due at. */
  TIMER_SET: 10,
  TIMER_DUE: 11,
  /** Disk writes that a crash would lose. */
  UNSYNCED: 12,
  /** When it crashed, if it is down. */
  DOWN_SINCE: 13,
  /** Its `MEMBERSHIP` flags in the newest configuration; 0 for a non-member. */
  MEMBERSHIP: 14,
  /** A `NOTE`. */
  NOTE: 15,
  /** For a leader: 1 if a later term has had a leader meanwhile, even one that is gone again. */
  REPLACED: 16,
  /** If it is down: how far it knew its log to be committed. */
  COMMIT_AT_CRASH: 17,
  STRIDE: 18,
} as const;

/** What the stage says about a replica beside its role. `Note` in `crate/src/wasm/views/hosts.rs` has them all. */
export const NOTE = { WAITS_FOR_DISK: 1, PAUSED: 2, EMPTY_DISK: 10, DAMAGED_LOG: 11 } as const;

/** OUTGOING: a voter in the old configuration. If any replica has this flag, the configuration is joint. */
export const MEMBERSHIP = { LEARNER: 1, VOTER: 2, OUTGOING: 4 } as const;

export const ROLE = { FOLLOWER: 0, PRE_CANDIDATE: 1, CANDIDATE: 2, LEADER: 3 } as const;

/** The details that the page wants in each frame. */
export interface Watch {
  replica?: string;
  /** A message in flight, by id. */
  message?: number;
  /** The log indexes on the stage. Without `first`, they follow the end of the log. */
  trays?: { count: number; first?: number | undefined };
  /** The newest `count` events that pass the filter and have a number below `before`. */
  events?: { count: number; before?: number; replica?: string; kinds?: EventKind[] };
}

/** Only playbacks have output: lines that a program printed. */
export type EventKind = CoreEvent['kind'] | 'output';
export type EventView = Omit<CoreEvent, 'kind'> & { kind: EventKind };

/** In a playback, `short` is the command of an entry whose text is a whole record. */
export type EntryView = CoreEntry;

/** An entry in full. The page says "cas" where a trace says "compare-and-set". */
export const entryText = ({ text, short }: EntryView): string =>
  short !== undefined && /^cas |^delete .* if /.test(short) ? short : text;

/** Everything that the page draws of one moment. */
export interface Frame {
  now: number;
  /** The furthest time reached on this branch. */
  end: number;
  /** The branch's number. Acting in the past starts a new branch. */
  branch: number;
  /** The rolling hash of the run so far: 16 hex digits. */
  hash: string;
  /** Nothing happens before this time unless the user acts, so the page can advance the clock by itself. */
  next: number;
  replicas: Float64Array;
  clients: number;
  flights: Float64Array;
  /** The label of each message in flight, if its record does not tell enough: "put x=1", or a playback's own name. */
  names?: (string | undefined)[];
  mechanisms?: Mechanisms;
  /** The facts for the sentence below the stage. A playback has none. */
  situation?: SituationView;
  /** Once a change of members may be under way. The frame after such an action says if it was refused. */
  memberGoal?: MemberGoalView & { refusal?: string | undefined };
  dropped: Float64Array;
  /** Bit `to` of `cuts[from]`: nothing passes from `from` to `to`. */
  cuts: Uint32Array;
  /** The regions and links, unless all replicas and links are alike. */
  layout?: Layout;
  /** The entries of `watch.trays`, and the last command of each log that ends before them. */
  trays?: { first: number; logs: (TilesView & { lastCommand?: string | undefined })[] };
  /** Along with the trays: what messages carry, by id, and the one that is drawn whole in a crowd. */
  messageContents?: Record<number, TilesView>;
  followed?: number;
  /** The term of each message's first entry, or 0, in the order of `flights`. */
  entryTerms?: number[];
  /** A playback that never tells of an entry. */
  hasNoLogs?: boolean;
  /** nextIndex and matchIndex of the newest leader, pairs in replica order; empty without one. */
  progress: Float64Array;
  /** Events in the trace so far. */
  events: number;
  counters: Counters;
  violation: Violation | null;
  /** The run has ended, because it reached the test file's limit on messages. */
  over: boolean;
  replica?: ReplicaView;
  message?: MessageView | null;
  eventList?: EventView[];
  answers: AnswerView[];
  /** The newest event worth a caption under the stage, if any. */
  caption: EventView | null;
}

/** A client's operation. */
export type Op = Omit<Extract<Action, { do: 'request' }>, 'do' | 'client' | 'to'>;

/** Why an input was refused: where, and what is allowed there. */
export type BadInput = InputError & {
  /** If an exercise was opened: the key that the object at `place` lacks. */
  missingKey?: string | undefined;
};

/** A user's action and the virtual time at which it ran. Scenario, seed and actions determine the whole run. */
export interface Stamped {
  at: number;
  action: Action;
  /** Whether it cancels the scenario's later actions, as the reader of a story does by acting. */
  endsScript?: true;
}

/** Jump targets: a leader is elected, the cluster's commit index moves, an invariant breaks, the user acts. */
export type Landmark = 'election' | 'commit' | 'violation' | 'action';

/** One path that the run took. Acting in the past starts another. */
export interface BranchView {
  number: number;
  /** The branch that it forked from, and when; null for the first branch. */
  parent: number | null;
  from: number;
  /** How far it was run. */
  end: number;
  name?: string;
  actions: Stamped[];
  /** `MARK.STRIDE` numbers each. */
  marks: Float64Array;
  /** `LEADERSHIP.STRIDE` numbers each. */
  leaderships?: Float64Array | undefined;
}

export interface TimelineView {
  current: number;
  branches: BranchView[];
}

/** Part of a `Frame`, for another moment. */
export type Glance = Pick<Frame, 'now' | 'hash' | 'replicas' | 'cuts' | 'trays'>;

/** Runs with this seed go no further than `last`, even if they are changed: the student has to predict the rest. */
export interface Hold {
  seed: number;
  last: number;
}

// A run's client history and whether it is linearizable. Operations are identified by their index in `operations`;
// times are microseconds of virtual time.

export type { History, HistoryOperation, KeyReport, LinearizabilityReport } from '../pkg/raft_playground';
export type Fault = FaultView;
export type Linearizability = LinearizabilityReport['verdict'];

export type PastOperation = HistoryOperation & {
  /** To the checker, a redirect or an expired session is only "fail" or "unknown". This is the real answer. */
  rejection?: Pick<AnswerView, 'outcome' | 'result'>;
  /** A link's program stopped waiting for it. Only the page knows that. */
  hasTimedOut?: boolean;
  /** It shows the cause of a link's failure, so its label is always drawn. */
  standsOut?: boolean;
  /** What a fault did to it, such as "lost", and when its program stopped waiting. */
  fault?: { text: string; ended: number | undefined };
};

/** Everything that the history view draws of a run, up to a time. */
export interface Past {
  at: number;
  operations: PastOperation[];
  /** The log index of each operation; 0 if it has no entry, or no answer yet. */
  entries: Float64Array;
  faults: Fault[];
  /** Only of our own replicas. */
  stalls?: StallView[];
  /** The troubles that will not end by themselves, each with its remedy. */
  notes?: string[];
  report: LinearizabilityReport;
}

/** The message to show when the simulation has failed and the recording was replayed. */
export function restoredText(why: string, now: number): string {
  const done =
    now === 0 ? 'The run restarted from 0 ms.' : `The run was rewound to ${(now / 1000).toFixed(1)} ms.`;
  return `The simulation failed: ${why}. ${done}`;
}
