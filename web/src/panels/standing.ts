/** How a replica stands among the others: whether it leads, and what links it has. */
import type { Frame } from '../engine/protocol';
import { isLeader } from '../state/roles';
import { replicaCount, replicaNames } from './packed';

/** The place of "S3" in the packed records, −1 if there is no such replica. */
export function replicaIndex(frame: Frame | null, name: string): number {
  const i = Number(name.slice(1)) - 1;
  return name.startsWith('S') && i >= 0 && i < replicaCount(frame) ? i : -1;
}

/** Whether a replica is up and leads. */
export const leads = ({ replicas }: Frame, replica: number): boolean => isLeader(replicas, replica);

/** Whether nothing at all passes from or to this replica. */
export function isolated(frame: Frame, replica: number): boolean {
  const all = replicaCount(frame);
  const others = (((1 << all) - 1) & ~(1 << replica)) >>> 0;
  if (all < 2 || ((frame.cuts[replica] ?? 0) & others) >>> 0 !== others) return false;
  for (let i = 0; i < all; i++) {
    if (i !== replica && !((frame.cuts[i] ?? 0) & (1 << replica))) return false;
  }
  return true;
}

/** Every directed link of one replica, both ways. */
export function linksOf(frame: Frame, name: string): [string, string][] {
  return replicaNames(replicaCount(frame))
    .filter((other) => other !== name)
    .flatMap((other): [string, string][] => [
      [name, other],
      [other, name],
    ]);
}
