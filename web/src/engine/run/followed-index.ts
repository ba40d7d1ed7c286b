/** Which entries the logs keep in view while they follow the run. */
import { highestOf, lastIndexOf, leaderRow, type Packed } from '../protocol/packed';
import { REPLICA } from '../protocol/protocol';

/** The first index of trays with `count` slots. Most slots are for the leader's last entries. */
export function firstInTrays(frame: Packed, count: number): number {
  const longest = highestOf(frame, REPLICA.LAST);

  // A leader that is cut off can grow a long log, so the newest leader counts.
  const leader = leaderRow(frame);
  const followed = leader < 0 ? longest : lastIndexOf(frame, leader) + Math.floor(count / 4);
  return Math.max(1, Math.min(longest, followed) - count + 1);
}
