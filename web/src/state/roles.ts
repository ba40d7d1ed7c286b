/** Reads from the packed replicas of a frame who leads and who votes. */
import { MEMBERSHIP, REPLICA, ROLE } from '../engine/protocol';

// Several replicas may lead at once: those of earlier terms are deposed, but do not know it yet (§5.1).

export const isLeader = (replicas: Float64Array, row: number): boolean =>
  replicas[row * REPLICA.STRIDE + REPLICA.UP] === 1 &&
  replicas[row * REPLICA.STRIDE + REPLICA.ROLE] === ROLE.LEADER;

const termOf = (replicas: Float64Array, row: number): number =>
  replicas[row * REPLICA.STRIDE + REPLICA.TERM]!;

/**
 * The row of the leader with the latest term; −1 if there is none. A frame has nextIndex
 * and matchIndex of this leader.
 */
export function leaderRow(replicas: Float64Array): number {
  let found = -1;
  for (let row = 0; row * REPLICA.STRIDE < replicas.length; row++) {
    if (!isLeader(replicas, row)) continue;
    if (found < 0 || termOf(replicas, row) > termOf(replicas, found)) found = row;
  }
  return found;
}

/**
 * Whether this leader has been replaced by one of a later term. With a rule switched off there may be two leaders of
 * the same term: neither is deposed.
 */
export function isDeposed(replicas: Float64Array, row: number): boolean {
  if (!isLeader(replicas, row)) return false;
  const wasReplaced = replicas[row * REPLICA.STRIDE + REPLICA.REPLACED] === 1;
  return wasReplaced || termOf(replicas, row) < termOf(replicas, leaderRow(replicas));
}

/** A replica's membership. In a joint configuration, `old` votes only in the outgoing set, and `both` in both. */
export type Member = 'voter' | 'learner' | 'outside' | 'old' | 'both';

/** Reads `REPLICA.MEMBERSHIP`. */
export function memberOf(packed: number): Member {
  if (packed & MEMBERSHIP.OUTGOING) return packed & MEMBERSHIP.VOTER ? 'both' : 'old';
  if (packed & MEMBERSHIP.VOTER) return 'voter';
  return packed & MEMBERSHIP.LEARNER ? 'learner' : 'outside';
}

/** How many of `voters` are a majority (§5.2). With that rule off, half of them is enough. */
export const majority = (voters: number, rulesOff: readonly string[] = []): number =>
  rulesOff.includes('MajorityOfVoters') ? Math.ceil(voters / 2) : Math.floor(voters / 2) + 1;
