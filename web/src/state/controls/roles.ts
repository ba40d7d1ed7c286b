/** Who votes, and how many voters make a majority. */
import { MEMBERSHIP } from '../../engine/protocol/protocol';

/** A replica's membership. In a joint configuration, `old` votes only in the outgoing set, and `both` in both. */
export type Member = 'voter' | 'learner' | 'outside' | 'old' | 'both';

/** Reads the flags that `membershipOf` returns. */
export function memberOf(packed: number): Member {
  if (packed & MEMBERSHIP.OUTGOING) return packed & MEMBERSHIP.VOTER ? 'both' : 'old';
  if (packed & MEMBERSHIP.VOTER) return 'voter';
  return packed & MEMBERSHIP.LEARNER ? 'learner' : 'outside';
}

/** How many of `voters` are a majority (§5.2). With that rule off, half of them is enough. */
export const majority = (voters: number, rulesOff: readonly string[] = []): number =>
  rulesOff.includes('MajorityOfVoters') ? Math.ceil(voters / 2) : Math.floor(voters / 2) + 1;
