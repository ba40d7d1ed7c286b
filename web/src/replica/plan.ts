/** The order of the cases. */
import type { ReplicaBranch } from '../engine/pkg/raft_playground';
import { neededFor } from './progress';

/** A number from 0 up to, but not including, 1. */
export type Random = () => number;

export interface Planned {
  branch: ReplicaBranch;
  seed: number;
}

const SEEDS = 2 ** 32;

export const caseOf = (branch: ReplicaBranch, random: Random): Planned => ({
  branch,
  seed: Math.floor(random() * SEEDS),
});

/** One case for each item of `branches`, in random order. */
export function roundOf(branches: ReplicaBranch[], random: Random): Planned[] {
  const round: Planned[] = [];
  for (const branch of branches) {
    round.splice(Math.floor(random() * (round.length + 1)), 0, caseOf(branch, random));
  }
  return round;
}

/** The cases that would pass these branches, if all were answered right. */
export function neededCasesOf(branches: ReplicaBranch[], random: Random): Planned[] {
  const needed = branches.flatMap((branch) => Array.from({ length: neededFor(branch) }, () => branch));
  return roundOf(needed, random);
}

/** Each returning case follows one or two others while they last, so that the last explanation does not answer it. */
export function withReturning(others: Planned[], returning: Planned[], random: Random): Planned[] {
  const left = [...others];
  const mixed = returning.flatMap((one) => [...left.splice(0, random() < 0.5 ? 1 : 2), one]);
  return [...mixed, ...left];
}
