/** Says of each side of a partition whether it has a majority. */

import {
  isFrozen,
  isLeader,
  isUp,
  lastIndexOf,
  membershipOf,
  rowsOf,
  termOf,
} from '../../engine/protocol/packed';
import { MEMBERSHIP } from '../../engine/protocol/protocol';
import { majority } from '../../state/controls/roles';
import { sidesOf } from '../layout/partition';
import type { Tone } from './cards';
import { namerOf, shareText, type FactFrame, type FactOptions } from './facts';

export interface SideLabel {
  members: number[];
  /** The members that are up. */
  up: number[];
  /** The voters among them that are not frozen. */
  counted: number[];
  verdict: string;
  /** "3 of 5 replicas". */
  share: string;
  /** "in S4's configuration", if the side goes by another one than the cluster's newest. */
  source: string | undefined;
  tone: Tone;
}

export function sideLabels(frame: FactFrame, options: FactOptions): SideLabel[] {
  const { rulesOff = [] } = options;
  if (frame.cuts.every((bits) => bits === 0)) return [];
  const sides = sidesOf(frame.cuts);
  if (sides.length < 2) return [];

  // Where all are down, no majority matters.
  const living = sides.filter((members) => members.some((row) => isUp(frame, row)));
  return living.map((members) => {
    const up = members.filter((row) => isUp(frame, row));
    const owner = configurationOwner(frame, up);
    const sets = voterSets(frame, owner);
    const differs = owner !== undefined && sets.join(';') !== voterSets(frame).join(';');
    const source = differs ? `in ${namerOf(options)(owner)}'s configuration` : undefined;

    // A frozen replica neither votes nor confirms.
    const running = up.filter((row) => !isFrozen(frame, row));
    const counts = sets.map((set) => ({
      has: running.filter((row) => set.includes(row)).length,
      of: set.length,
    }));
    const state = running.length < up.length ? ' running' : ' up';
    const share = shareText(counts, frame) + (running.length < members.length ? state : '');
    const counted = running.filter((row) => sets.some((set) => set.includes(row)));
    const side = { members, up, counted, share, source };

    if (counts.every(({ has, of }) => has >= majority(of))) {
      return { ...side, verdict: 'Majority', tone: 'ok' };
    }
    if (counts.every(({ has, of }) => has >= majority(of, rulesOff))) {
      return { ...side, verdict: 'Half counts as a majority', tone: 'warn' };
    }
    return { ...side, verdict: 'No majority', tone: 'bad' };
  });
}

/**
 * A side may not have heard of a membership change, so it goes by its own configuration (§6): that of its
 * leader, or else of its longest log. If it has none, the cluster's newest one counts.
 */
function configurationOwner(frame: FactFrame, up: number[]): number | undefined {
  const voters = frame.mechanisms?.voters ?? [];
  const leadsTerm = (row: number) => (isLeader(frame, row) ? termOf(frame, row) : 0);
  const length = (row: number) => lastIndexOf(frame, row);
  const [best] = up
    .filter((row) => voters[2 * row])
    .sort((a, b) => leadsTerm(b) - leadsTerm(a) || length(b) - length(a));
  return best;
}

/** The voters of a replica's configuration, or else of the cluster's newest. A joint one has two sets. */
export function voterSets(frame: FactFrame, owner?: number): number[][] {
  const rows = rowsOf(frame);
  const voters = frame.mechanisms?.voters ?? [];
  const sets = [MEMBERSHIP.VOTER, MEMBERSHIP.OUTGOING].map((flag, nth) => {
    if (owner === undefined) return rows.filter((row) => membershipOf(frame, row) & flag);
    return rows.filter((row) => (voters[2 * owner + nth]! >> row) & 1);
  });
  return sets.filter((set, nth) => nth === 0 || set.length > 0);
}
