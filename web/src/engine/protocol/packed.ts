/** Reads a frame's packed records by name. A replica's row is its place in them: S1 has row 0. */
import {
  CLIENT_BASE,
  FLIGHT,
  KIND,
  NOTE,
  REPLICA,
  ROLE,
  type Action,
  type EventView,
  type Frame,
} from './protocol';

/** A frame, or any part of one that has its replicas. */
export type Packed = Pick<Frame, 'replicas'>;

export const replicaName = (row: number): string => `S${row + 1}`;
export const clientName = (row: number): string => `C${row + 1}`;

export const replicaNames = (count: number): string[] =>
  Array.from({ length: count }, (_, row) => replicaName(row));
export const clientNames = (count: number): string[] =>
  Array.from({ length: count }, (_, row) => clientName(row));

/** The row of "S3" among the replicas, or of "C3" among the clients. */
export const rowOf = (name: string): number => Number(name.slice(1)) - 1;

/** The number of "S3" or "C1" in a message's record. */
const addressOf = (name: string): number => rowOf(name) + (name.startsWith('C') ? CLIENT_BASE : 0);

export const addressName = (address: number): string =>
  address >= CLIENT_BASE ? clientName(address - CLIENT_BASE) : replicaName(address);

export const replicaCount = (frame: Packed | null): number =>
  frame ? frame.replicas.length / REPLICA.STRIDE : 0;

export const rowsOf = (frame: Packed): number[] => [...Array(replicaCount(frame)).keys()];

/** A `REPLICA` field. The common ones have their own functions below. */
export const fieldOf = ({ replicas }: Packed, row: number, field: number): number =>
  replicas[row * REPLICA.STRIDE + field]!;

export const roleOf = (frame: Packed, row: number): number => fieldOf(frame, row, REPLICA.ROLE);
export const termOf = (frame: Packed, row: number): number => fieldOf(frame, row, REPLICA.TERM);
export const voteOf = (frame: Packed, row: number): number => fieldOf(frame, row, REPLICA.VOTED_FOR);
export const commitIndexOf = (frame: Packed, row: number): number => fieldOf(frame, row, REPLICA.COMMIT);
export const lastAppliedOf = (frame: Packed, row: number): number => fieldOf(frame, row, REPLICA.APPLIED);
export const firstIndexOf = (frame: Packed, row: number): number => fieldOf(frame, row, REPLICA.FIRST);
export const lastIndexOf = (frame: Packed, row: number): number => fieldOf(frame, row, REPLICA.LAST);
export const durableIndexOf = (frame: Packed, row: number): number => fieldOf(frame, row, REPLICA.DURABLE);
export const membershipOf = (frame: Packed, row: number): number => fieldOf(frame, row, REPLICA.MEMBERSHIP);

export const isUp = (frame: Packed, row: number): boolean => fieldOf(frame, row, REPLICA.UP) === 1;

/** Unlike `!isUp`, this is false for a client's address. */
export const isDown = (frame: Packed, row: number): boolean => fieldOf(frame, row, REPLICA.UP) === 0;

export const isFrozen = (frame: Packed, row: number): boolean =>
  fieldOf(frame, row, REPLICA.NOTE) === NOTE.PAUSED;

export const upRowsOf = (frame: Packed): number[] => rowsOf(frame).filter((row) => isUp(frame, row));

/** The highest value of a `REPLICA` field over all replicas, and at least 0. */
export function highestOf(frame: Packed, field: number): number {
  let highest = 0;
  for (let row = 0; row < replicaCount(frame); row++) highest = Math.max(highest, fieldOf(frame, row, field));
  return highest;
}

/** Several replicas may lead at once: those of earlier terms are deposed, but do not know it yet (§5.1). */
export const isLeader = (frame: Packed, row: number): boolean =>
  isUp(frame, row) && roleOf(frame, row) === ROLE.LEADER;

/** The leader with the latest term; −1 if there is none. A frame has this leader's nextIndex and matchIndex. */
export function leaderRow(frame: Packed): number {
  let found = -1;
  for (let row = 0; row < replicaCount(frame); row++) {
    if (!isLeader(frame, row)) continue;
    if (found < 0 || termOf(frame, row) > termOf(frame, found)) found = row;
  }
  return found;
}

/**
 * Whether this leader has been replaced by one of a later term. With a rule switched off there may be two leaders of
 * the same term: neither is deposed.
 */
export function isDeposed(frame: Packed, row: number): boolean {
  if (!isLeader(frame, row)) return false;
  const wasReplaced = fieldOf(frame, row, REPLICA.REPLACED) === 1;
  return wasReplaced || termOf(frame, row) < termOf(frame, leaderRow(frame));
}

export function cutCount(frame: Frame): number {
  let cut = 0;
  for (const row of frame.cuts) {
    for (let bits = row; bits !== 0; bits &= bits - 1) cut++;
  }
  return cut;
}

// Reads the records of messages: those in flight, and the arrows of the diagram, which have the same layout.

/** The offset of a message's record; −1 if the message is gone. */
export function flightOf(flights: Float64Array, id: number): number {
  for (let at = 0; at < flights.length; at += FLIGHT.STRIDE) if (flights[at + FLIGHT.ID] === id) return at;
  return -1;
}

/** Whether the message whose record begins at `at` carries the log entry `index`. */
export function carries(flights: Float64Array, at: number, index: number): boolean {
  const first = flights[at + FLIGHT.INDEX]!;
  return (
    flights[at + FLIGHT.KIND] === KIND.APPEND && index >= first && index < first + flights[at + FLIGHT.NOTE]!
  );
}

/** The in-flight message that an event's subject sent at the event's time, to its peer if it has one. */
export function sentWith(
  frame: Frame | null,
  { at: time, subject, peer }: Pick<EventView, 'at' | 'subject' | 'peer'>,
): number | null {
  const { flights } = frame ?? { flights: [] };
  for (let at = 0; at < flights.length; at += FLIGHT.STRIDE) {
    if (
      flights[at + FLIGHT.SENT] === time &&
      flights[at + FLIGHT.FROM] === addressOf(subject) &&
      (peer === undefined || flights[at + FLIGHT.TO] === addressOf(peer))
    )
      return flights[at + FLIGHT.ID]!;
  }
  return null;
}

export const inFlight = (frame: Frame | null, message: number): boolean =>
  frame !== null && flightOf(frame.flights, message) >= 0;

export const isMemberChange = ({ do: what }: Action): boolean =>
  what === 'add' || what === 'remove' || what === 'replace' || what === 'configure';
