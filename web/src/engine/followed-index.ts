/** Which entries the logs keep in view while they follow the run. */
import { REPLICA, ROLE } from './protocol';

/** Enough to see that another log is longer than the leader's. */
const BEYOND_LEADER = 2;

/** The last index in view, at most `last`. A leader that is cut off can grow a long log, so the newest leader counts. */
export function followedIndex(replicas: Float64Array, last: number, beyond = BEYOND_LEADER): number {
  let newestTerm = -Infinity;
  let followed = last;

  for (let at = 0; at < replicas.length; at += REPLICA.STRIDE) {
    const term = replicas[at + REPLICA.TERM]!;
    const leads = replicas[at + REPLICA.UP] === 1 && replicas[at + REPLICA.ROLE] === ROLE.LEADER;
    if (!leads || term <= newestTerm) continue;

    newestTerm = term;
    followed = Math.min(last, replicas[at + REPLICA.LAST]! + beyond);
  }
  return followed;
}

/** The first of the `count` indexes in view. The entry after the followed one is partly visible. */
export function firstFollowed(replicas: Float64Array, count: number): number {
  const last = longestLog(replicas);
  const end = Math.min(last, followedIndex(replicas, last) + 1);
  return Math.max(1, end - count + 1);
}

/** The first index of trays with `count` slots. Most slots are for the leader's last entries. */
export function firstInTrays(replicas: Float64Array, count: number): number {
  const end = followedIndex(replicas, longestLog(replicas), Math.floor(count / 4));
  return Math.max(1, end - count + 1);
}

const longestLog = (replicas: Float64Array): number =>
  Math.max(0, ...replicas.filter((_, at) => at % REPLICA.STRIDE === REPLICA.LAST));
