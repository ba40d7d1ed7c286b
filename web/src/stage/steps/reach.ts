/** Reads from a frame who can talk to whom. The core decides that, as it does for "Why?". */

import { isDeposed, isFrozen, isUp, leaderRow } from '../../engine/protocol/packed';
import type { Frame } from '../../engine/protocol/protocol';
import { voterSets } from '../labels/side-labels';
import { isBlocked } from '../layout/partition';
import { share } from './sentence';

/** Whether a set of replicas, as bits, has this one. */
export const hasRow = (set: number | undefined, row: number): boolean => (((set ?? 0) >>> row) & 1) === 1;

const isRunning = (frame: Frame, row: number): boolean => isUp(frame, row) && !isFrozen(frame, row);

/** Whether a message from one replica can reach the other, and be answered. */
export function reaches(frame: Frame, from: number, to: number): boolean {
  if (frame.situation) return hasRow(frame.situation.reach[from], to);

  // A playback has no core behind it.
  return isRunning(frame, to) && !isBlocked(frame.cuts, from, to) && !isBlocked(frame.cuts, to, from);
}

export const lacksMajority = ({ situation }: Frame, row: number): boolean =>
  situation !== undefined && !hasRow(situation.withMajority, row);

/** Whether the cluster's trouble will not end by itself. */
export const isLasting = ({ situation }: Frame): boolean =>
  situation?.cause.rank === 'impossible' || situation?.cause.rank === 'slow';

/** Whether a request waits for more than an ordinary election or its next retry. */
export function hasLastingWait(frame: Frame): boolean {
  const kind = frame.situation?.wait?.kind;
  if (kind === undefined || kind === 'retry') return false;
  return kind !== 'cluster' || isLasting(frame);
}

/** Whether a replica could win an election, or commit as a leader. */
export const canSucceed = (frame: Frame, row: number): boolean =>
  isRunning(frame, row) && !lacksMajority(frame, row);

/** The row of the newest leader if it can commit, or else −1. */
export function workingLeader(frame: Frame): number {
  const leader = leaderRow(frame);
  return leader >= 0 && !isDeposed(frame, leader) && canSucceed(frame, leader) ? leader : -1;
}

export const reachedCount = (frame: Frame, row: number): number =>
  voterSets(frame, row)[0]!.filter((voter) => reaches(frame, row, voter)).length;

/** "two of five", for the voters that a replica reaches. A joint configuration has no single number. */
export function reachedShare(frame: Frame, row: number): string | undefined {
  const [voters = [], outgoing] = voterSets(frame, row);
  if (outgoing) return undefined;

  const text = share(reachedCount(frame, row), voters.length);
  return voters.length < frame.cuts.length ? `${text} voters` : text;
}

/** "only two of five", for a replica without a majority. */
export function tooFew(frame: Frame, row: number): string {
  const reached = reachedShare(frame, row);
  return reached && reachedCount(frame, row) > 0 ? `only ${reached}` : 'too few voters';
}
