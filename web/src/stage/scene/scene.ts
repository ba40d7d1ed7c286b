/**
 * One moment of a cluster as plain data. `layOutScene` places it. Whatever is left out is not
 * drawn, and nothing is inferred. Replica i is slot i, and client k is slot `replicas.length + k`.
 */

import type { Ink } from '../draw/shapes';

export interface Scene {
  replicas: SceneReplica[];
  clients: SceneClient[];
  /** The index in the first column of every tray. */
  first: number;
  flights: Flight[];
  /** The pairs of replicas between which nothing passes. */
  cuts?: (readonly [number, number])[] | undefined;
  comparison?: Comparison | undefined;
  /** The column that a consistency check compares, which a table highlights. */
  checked?: { index: number; ink: Ink } | undefined;
  /** Leaves out tilts and bounces. */
  reducedMotion?: boolean | undefined;
}

/** A log entry. Without a term it is gray, and without a command it shows only its term. */
export interface Tile {
  term?: number | undefined;
  command?: string | undefined;
  /** Whether it repeats an earlier entry, because a client sent its request again. */
  isRetry?: boolean;
  /** `pending`: its holder does not know that it is committed. `snapshot`: a snapshot has replaced it. */
  state: 'committed' | 'pending' | 'unsynced' | 'snapshot' | 'removed';
}

/** The index and term of an entry, which is all that Raft compares. Term 0 means that there is no such entry, and −1 that its term is unknown. */
export interface Stub {
  index: number;
  term: number;
  /** Its holder does not know that the entry is committed. */
  isPending?: boolean | undefined;
}

export interface SceneLog {
  /** From `Scene.first` on, with null for an empty slot. */
  tiles: (Tile | null)[];
  /** The last entry, even if it is out of view. Null for an empty log. */
  last: Stub | null;
  /** The last entry of a log that ends before `Scene.first`. A tray with its own line of indexes shows it. */
  lastTile?: Tile | null;
  /** Rings around entries or empty slots. A mark with a word, such as "nextIndex", is a tag instead. */
  marks?: { index: number; ink: Ink; word?: string }[] | undefined;
  /** Only a table draws these. */
  markers?: Marker[] | undefined;
}

/** A pointer at one corner of a slot. One log in a table names each kind. */
export interface Marker {
  name: 'matchIndex' | 'nextIndex' | 'lastApplied' | 'commitIndex';
  index: number;
  isNamed: boolean;
}

export interface Note {
  text: string;
  ink?: Ink | undefined;
}

/** One seat for each yes that a majority takes. */
export interface Seats {
  has: number;
  needs: number;
  text?: string | undefined;
}

export interface SceneReplica {
  name: string;
  /** A deposed leader has been replaced, but does not know it yet. An outsider has no vote. */
  role: 'follower' | 'candidate' | 'leader' | 'deposed' | 'outsider' | 'down';
  term?: number | undefined;
  /** The share of its election timer that is left. */
  timer?: number | undefined;
  log?: SceneLog | undefined;
  /** Before its log in a table: its letter in a figure of the paper, such as "(a)". */
  letter?: string | undefined;
  /** Below the tray: "Leader". */
  label?: string | undefined;
  /** Below the tray: "x is 2". */
  store?: { text: string; isWrong?: boolean | undefined } | undefined;
  /** Above the tray. A joint configuration has two sets. */
  seats?: Seats[] | undefined;
  /** Above the tray, unless there are seats: "voted for S1". */
  note?: Note | undefined;
}

export interface SceneClient {
  name: string;
  note?: Note | undefined;
}

export type MessageContent =
  /** `first` is the first tile's index, which chooses its slot. `count` includes entries that are not listed; with 0, only the stub flies. */
  | {
      kind: 'entries';
      tiles: Tile[];
      first?: number | undefined;
      count?: number | undefined;
      previous?: Stub | undefined;
    }
  | { kind: 'vote-request'; last?: Stub | undefined; isPreVote?: boolean | undefined }
  /** `messageKind` is a `KIND`, which chooses the color. By default, it is a reply to AppendEntries. */
  | { kind: 'reply'; isYes: boolean; word: string; messageKind?: number }
  | { kind: 'heartbeat' | 'heartbeat-reply' | 'snapshot' }
  | { kind: 'pill'; text: string; ink?: Ink | undefined };

export interface Flight {
  from: number;
  to: number;
  /** From 0 to 1. At 1, tiles lie exactly in their slots. */
  progress: number;
  content: MessageContent;
  /** Above the message: "AppendEntries". */
  title?: string | undefined;
  /** Its title shows all the way. */
  isPointedAt?: boolean | undefined;
  /** A vote request that says only "Vote?", because another one shows the same in full. */
  isBrief?: boolean | undefined;
  /** At rest, it has found no room for what it carries. */
  isDot?: boolean | undefined;
  /** In a table, it leaves its link early for the receiver's row, so that tiles sent together do not pile up. */
  fansOut?: boolean | undefined;
  /** At rest, tiles neither leave a slot nor land in one. */
  staysOnLink?: boolean | undefined;
  /** Its link is cut, so it says so, and heads for no slot. */
  isBlocked?: boolean | undefined;
  /** From 0 to 1, after the receiver has rejected the tiles: they jump out of their slots and fade. */
  bounce?: number | undefined;
  /** From 0 to 1, after the message was lost at `progress`: it fades under a cross. */
  loss?: number | undefined;
}

/** The two entries that a replica compares before it answers. */
export interface Comparison {
  replica: number;
  left: { title: string; stub: Stub };
  right: { title: string; stub: Stub };
  sign: '<' | '>' | '=' | '≠' | '?';
  verdict: string;
  ink: 'bad' | 'ok' | 'accent';
}

/** The words that the scene adds by itself. A figure passes their translation. */
export const WORDS = {
  term: 'term {x}',
  shortTerm: 't{x}',
  index: 'index',
  noEntry: 'none',
  down: 'down',
  committed: 'committed',
  notYet: 'not yet',
  notKnown: 'not known',
  notCommitted: 'not committed',
  notKnownCommitted: 'not known to be committed',
  rejected: 'rejected',
  deleted: 'deleted',
  deletedMany: '{x} deleted',
  more: '{x} more',
  endsAt: 'ends at {x}',
  snapshot: 'snapshot',
  saving: 'saving',
  entries: '{x} entries',
  vote: 'Vote?',
  preVote: 'Pre-vote?',
  voteFor: 'Vote for {x}?',
  logEndsAt: 'My log ends at',
  logIsEmpty: 'My log is empty',
  cut: 'cut',
};

export type Words = typeof WORDS;

export const filled = (template: string, value: string | number): string =>
  template.replace('{x}', () => String(value));
