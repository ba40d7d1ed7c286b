/** The cluster's status: its leader, and whether a majority is up. */
import { membershipOf, replicaCount, rowOf, rowsOf, upRowsOf } from '../../engine/protocol/packed';
import { MEMBERSHIP, type Frame } from '../../engine/protocol/protocol';
import { majority } from '../../state/controls/roles';
import { rulesOff } from '../../state/controls/rules-off';

/** The index of "S3" in the packed records, or −1 if there is no such replica. */
export function replicaIndex(frame: Frame | null, name: string): number {
  const i = rowOf(name);
  return name.startsWith('S') && i >= 0 && i < replicaCount(frame) ? i : -1;
}

export interface Quorum {
  voters: number;
  up: number;
  needed: number;
}

/** The voter set that lacks a majority, if any. A joint configuration needs a majority of both sets (§6). */
export function lostQuorum(frame: Frame, off = rulesOff.value): Quorum | null {
  for (const set of [MEMBERSHIP.VOTER, MEMBERSHIP.OUTGOING]) {
    const isVoter = (row: number) => membershipOf(frame, row) & set;
    const voters = rowsOf(frame).filter(isVoter).length;
    const up = upRowsOf(frame).filter(isVoter).length;
    const needed = majority(voters, off);
    if (voters > 0 && up < needed) return { voters, up, needed };
  }
  return null;
}
