/** The faults that the page offers for the host of a replica: freezes, wrong clocks and lost disks. */
import {
  durableIndexOf,
  fieldOf,
  firstIndexOf,
  isFrozen,
  isUp,
  membershipOf,
  replicaName,
  rowOf,
  termOf,
  upRowsOf,
} from '../../engine/protocol/packed';
import { MEMBERSHIP, NOTE, REPLICA, type Frame } from '../../engine/protocol/protocol';
import type { Offer } from './offers';

/** Files call this `pause`. On the page, "Pause" stops the whole run. */
export function freezeOffer(now: Frame, replica: string): Offer {
  if (isFrozen(now, rowOf(replica))) {
    return { text: 'Unfreeze', does: { do: 'resume', replica } };
  }
  const not = isUp(now, rowOf(replica)) ? undefined : `${replica} is down.`;
  return { text: 'Freeze', does: { do: 'pause', replica }, not };
}

export const clockOffers = (replica: string): Offer[] => [
  { text: 'Run at half speed', does: { do: 'clock', replica, rate: 0.5 } },
  { text: 'Run at normal speed', does: { do: 'clock', replica, rate: 1 } },
  { text: 'Run at double speed', does: { do: 'clock', replica, rate: 2 } },
  { text: 'Jump back 500 ms', does: { do: 'clock', replica, jump_ms: -500 } },
  { text: 'Jump ahead 500 ms', does: { do: 'clock', replica, jump_ms: 500 } },
];

export function diskOffers(now: Frame, replica: string): Offer[] {
  const isEmpty = durableIndexOf(now, rowOf(replica)) < firstIndexOf(now, rowOf(replica));
  return [
    { text: 'Wipe its disk', does: { do: 'wipe', replica } },
    {
      text: 'Damage last entry',
      does: { do: 'corrupt', replica },
      not: isEmpty ? `${replica} has no entry on its disk.` : undefined,
    },
    { text: 'Back up its disk', does: { do: 'backup', replica } },
    { text: 'Restore older disk', does: { do: 'restore', replica } },
  ];
}

export const refusesToStart = (note: number | undefined): boolean =>
  note === NOTE.EMPTY_DISK || note === NOTE.DAMAGED_LOG;

/**
 * What an operator does about a member that refuses to start: a spare takes its place, if there is one. A removed replica
 * can come back with an empty disk.
 */
export function repairOffers(now: Frame, replica: string): Offer[] {
  const own = rowOf(replica);
  const refuses = refusesToStart(fieldOf(now, own, REPLICA.NOTE));

  if (membershipOf(now, own) === 0) {
    if (refuses || durableIndexOf(now, own) > 0) {
      return [{ text: 'Rejoin with an empty disk', does: { do: 'rejoin', replica } }];
    }

    // Unlike a spare, a replica that has rejoined already knows a term.
    return termOf(now, own) > 0 ? [{ text: 'Add it again', does: { do: 'add', replica } }] : [];
  }
  if (!refuses) return [];

  const spare = upRowsOf(now).find((row) => membershipOf(now, row) === 0);
  if (spare === undefined || !(membershipOf(now, own) & MEMBERSHIP.VOTER))
    return [{ text: 'Remove it', does: { do: 'remove', replica } }];
  const by = replicaName(spare);
  return [{ text: `Replace it with ${by}`, does: { do: 'replace', replica, by } }];
}
