/** The cluster's status: its leader, and whether a majority is up. */
import { MEMBERSHIP, REPLICA, type Frame } from '../engine/protocol';
import { isDeposed, isLeader, leaderRow, majority } from '../state/roles';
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

const are = (count: number): string => (count === 1 ? 'is' : 'are');

export function clusterStatus(replicas: Float64Array): string {
  const lost = lostQuorum(replicas);
  if (lost)
    return `${lost.up} of ${lost.voters} ${are(lost.up)} up; ${lost.needed} ${are(lost.needed)} needed.`;
  const leader = leaderRow(replicas);
  if (leader < 0) return 'No leader.';
  if (isDeposed(replicas, leader)) return `No leader. S${leader + 1} thinks it still leads.`;
  const leads = `S${leader + 1} leads term ${replicas[leader * REPLICA.STRIDE + REPLICA.TERM]!}.`;
  for (let row = 0; row < replicas.length / REPLICA.STRIDE; row++) {
    if (isDeposed(replicas, row)) return `${leads} S${row + 1} thinks it still leads.`;
    if (row !== leader && isLeader(replicas, row)) return `${leads} So does S${row + 1}.`;
  }
  return leads;
}
