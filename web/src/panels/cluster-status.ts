/** The cluster's status: its leader, and whether a majority is up. */
import { MEMBERSHIP, REPLICA, type Frame } from '../engine/protocol';
import { isLeader, majority } from '../state/roles';
import { rulesOff } from '../state/rules-off';
import { replicaCount } from './packed';

/** The index of "S3" in the packed records, or −1 if there is no such replica. */
export function replicaIndex(frame: Frame | null, name: string): number {
  const i = Number(name.slice(1)) - 1;
  return name.startsWith('S') && i >= 0 && i < replicaCount(frame) ? i : -1;
}

/** Whether a replica is up and leads. */
export const leads = ({ replicas }: Frame, replica: number): boolean => isLeader(replicas, replica);

export interface Quorum {
  voters: number;
  up: number;
  needed: number;
}

/** The voter set that lacks a majority, if any. A joint configuration needs a majority of both sets (§6). */
export function lostQuorum(replicas: Float64Array, off = rulesOff.value): Quorum | null {
  for (const set of [MEMBERSHIP.VOTER, MEMBERSHIP.OUTGOING]) {
    let [voters, up] = [0, 0];
    for (let at = 0; at < replicas.length; at += REPLICA.STRIDE) {
      if (!(replicas[at + REPLICA.MEMBERSHIP]! & set)) continue;
      voters += 1;
      up += replicas[at + REPLICA.UP]!;
    }
    const needed = majority(voters, off);
    if (voters > 0 && up < needed) return { voters, up, needed };
  }
  return null;
}
