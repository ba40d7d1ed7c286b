/** A recorded run of a figure, as plain data. The models and the Raft engine both produce it. Times are in ms. */
import type { Count } from '../../engine/protocol/mechanisms';
import type { CommandEntry } from '../../engine/pkg/raft_playground';
import type { Action } from '../../engine/protocol/protocol';
import type { Stub } from '../../stage/scene/scene';

/** Whether a figure's rule is in force. A figure without a rule only has `on`. */
export type Variant = 'off' | 'on';

export interface TimedAction {
  at: number;
  action: Action;
}

export type Entry = CommandEntry;

export interface Replica {
  name: string;
  up: boolean;
  /** Null in a design without a leader. */
  role: 'follower' | 'candidate' | 'leader' | null;
  member: 'voter' | 'learner' | 'outside';
  term: number;
  votes: number;
  votedFor?: string | null;
  /** What a leader knows of the others. */
  progress?: { replica: string; nextIndex: number; matchIndex: number }[];
  /** The latest configuration in its log, and that entry's index. A joint one has the old voters in `outgoing`. */
  configuration?: { voters: string[]; outgoing: string[]; index: number } | null;
  /** The votes or copies that it is counting. */
  counts?: Count[];
  /** A leader's entry from an earlier term, which it leaves uncommitted although a majority has it (§5.4.2). */
  heldBack?: number;
  /** The number of each client's last request that its store has applied. */
  sessions?: { id: number; client: string; last: number }[];
  /** The value of the key x in its store. */
  x: string | null;
  /** How many commands the store has carried out. */
  applied: number;
  /** The entries after the snapshot. */
  log: Entry[];
  commit: number;
  /** The last index that is on disk. */
  durable: number;
  /** The last index that the snapshot covers; 0 without one. */
  snapshot: number;
  /** The election timer, if it runs. */
  timer: { set: number; due: number } | null;
}

export interface Request {
  client: string;
  op: 'put' | 'get';
  /** What a put writes, or what a get has returned. */
  value: string | null;
  status: 'waiting' | 'ok' | 'refused';
  asked: number;
  answered: number | null;
}

/** The state from `at` until the next moment. */
export interface FilmMoment {
  at: number;
  replicas: Replica[];
  /** All requests so far, oldest first. */
  requests: Request[];
  /** Pairs of replicas that cannot reach each other. */
  cuts: [string, string][];
}

export type MessageKind =
  | 'put'
  | 'get'
  | 'ok'
  | 'value'
  | 'refusal'
  | 'copy'
  | 'heartbeat'
  | 'stored'
  | 'rejected'
  | 'ask-vote'
  | 'vote'
  | 'denied'
  | 'snapshot';

export interface Message {
  from: string;
  to: string;
  kind: MessageKind;
  /** The value that is written or read. */
  value: string | undefined;
  sent: number;
  arrives: number;
  /** Why it never arrives, if so. */
  lost?: 'on-the-way' | 'receiver-down';

  // Only Raft's messages have the rest.
  term?: number;
  /** The number of a client's request in its session. */
  sequence?: number;
  entries?: Entry[];
  /** The entry before the new ones, or a candidate's last entry. */
  named?: Stub;
  /** The sender's commitIndex. */
  commit?: number;
  /** The leader sent it because of a rejection. */
  isRepair?: boolean;
  /** The receiver will deny or reject it. */
  isRefused?: boolean;
  /** For a denial or rejection: its cause. */
  reason?: 'term' | 'voted' | 'log';
  /** If the cause is the log: the entry that the request named, and the receiver's own. */
  compared?: { named: Stub; own: Stub };
}

export interface Film {
  moments: FilmMoment[];
  messages: Message[];
  clients: string[];
}

/** The time that every message takes. */
export const LATENCY = 20;

/** The engine counts in microseconds. */
export const MICROS = 1000;

export const isInFlight = ({ sent, arrives }: Message, time: number): boolean =>
  sent <= time && time < arrives;

export const momentAt = (film: Film, time: number): FilmMoment =>
  film.moments.findLast(({ at }) => at <= time) ?? film.moments[0]!;

export const lastRequestOf = (moment: FilmMoment, client: string): Request | undefined =>
  moment.requests.findLast((request) => request.client === client);

export const isCut = ({ cuts }: Pick<FilmMoment, 'cuts'>, a: string, b: string): boolean =>
  cuts.some((pair) => pair.includes(a) && pair.includes(b));

export const replicaIn = ({ replicas }: FilmMoment, name: string): Replica =>
  replicas.find((replica) => replica.name === name)!;

/** The running replicas that one can reach, including itself. */
export const reachedBy = (moment: FilmMoment, name: string): Replica[] =>
  moment.replicas.filter((other) => other.up && (other.name === name || !isCut(moment, name, other.name)));

export const names = (letter: 'S' | 'C', count: number): string[] =>
  Array.from({ length: count }, (_, i) => `${letter}${i + 1}`);

/** Every pair of the items, once. */
export const pairsOf = <T>(items: readonly T[]): [T, T][] =>
  items.flatMap((a, i) => items.slice(i + 1).map((b): [T, T] => [a, b]));
