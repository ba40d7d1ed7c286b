/** A stretch of the run's space–time diagram, as page and worker exchange it. */
import type { DiagramView } from '../pkg/raft_playground';

/**
 * Start and end in whole µs, the max number of arrows, and the resolution in cells. The worker reads the run for a
 * few milliseconds per request: ask again until `done`.
 */
export interface StretchInquiry {
  ask: 'stretch';
  from: number;
  to: number;
  maxArrows: number;
  parts: number;
}

export interface Stretch extends DiagramView {
  ask: 'stretch';
  /** As requested. */
  from: number;
  to: number;
  /** How far the run has been read, in µs, and whether that is all of it. */
  upTo: number;
  done: boolean;
  /** In a playback: what the source calls each arrow. */
  names?: string[];
  /** In a playback: the stretches of time that it names, each on a replica's row, or with −1 across all. */
  labels?: { from: number; to: number; text: string; row: number }[];
}

/** A message, laid out like one in flight (`FLIGHT`). */
export const ARROW = {
  ID: 0,
  /** An `OUTCOME`; −1 while it is in flight. */
  OUTCOME: 1,
  FROM: 2,
  TO: 3,
  KIND: 4,
  NOTE: 5,
  TERM: 6,
  SENT: 7,
  /** When it arrived or was dropped; while it is in flight, when it is due to arrive. */
  ENDS: 8,
  ARRIVES: 9,
  /** As in `FLIGHT`; for a client's request or answer, the `OPERATION.PLACE` of its operation. */
  INDEX: 10,
  STRIDE: 11,
} as const;

/** The state of a replica over some time. */
export const SPAN = { REPLICA: 0, FROM: 1, TO: 2, STATE: 3, TERM: 4, STRIDE: 5 } as const;

/** If the wait is not over, `TO` is when it will be. */
export const WAIT = { REPLICA: 0, FROM: 1, TO: 2, STRIDE: 3 } as const;

/** SEVERAL: one state after the other, each too short to see. */
export const STATE = { FOLLOWER: 0, PRE_CANDIDATE: 1, CANDIDATE: 2, LEADER: 3, DOWN: 4, SEVERAL: 5 } as const;

/** One cell of a row: how many messages it sent, by `KIND`, and how many messages to it were dropped. */
export const SHADE = { LOST: 12, STRIDE: 13 } as const;

/** Where the parts of `cells` begin. */
export const CELLS = { FROM: 0, WIDTH: 1, COUNTS: 2 } as const;

/** An operation: its number among all operations of the run, from 1, and when the client first asked. */
export const OPERATION = { PLACE: 0, ASKED: 1, STRIDE: 2 } as const;
