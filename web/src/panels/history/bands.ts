/** Turns faults into labelled time intervals. */
import { replicaName, rowOf } from '../../engine/protocol/packed';
import type { Fault } from '../../engine/protocol/protocol';
import { shownName } from '../../state/run/run';

export interface Band {
  kind: 'down' | 'cut';
  from: number;
  /** Infinity while it lasts. */
  to: number;
  text: string;
}

/** A time in which a client's program is dead, paused or cut off. It is drawn on that client's row. */
export type ProgramBand = Extract<Fault, { what: 'program' }>;

export const programBandsOf = (faults: readonly Fault[]): ProgramBand[] =>
  faults.filter((fault) => fault.what === 'program');

/** Sorted by start time. */
export function bandsOf(faults: readonly Fault[]): Band[] {
  const bands: Band[] = [];
  const down = new Map<string, Band>();
  let cut: Band | null = null;
  for (const fault of faults) {
    const { at } = fault;
    if (fault.what === 'band') {
      bands.push({ kind: 'cut', from: at, to: Math.max(fault.until, at + 1), text: fault.text });
    } else if (fault.what === 'crash') {
      const band: Band = { kind: 'down', from: at, to: Infinity, text: `${shownName(fault.replica)} down` };
      down.set(fault.replica, band);
      bands.push(band);
    } else if (fault.what === 'restart') {
      const band = down.get(fault.replica);
      if (band) band.to = at;
      down.delete(fault.replica);
    } else if (fault.what === 'links') {
      if (cut) cut.to = at;
      const text = cutText(fault.cuts);
      cut = text === null ? null : { kind: 'cut', from: at, to: Infinity, text };
      if (cut) bands.push(cut);
    }
  }
  // Skip faults that were healed at the instant they began.
  return bands.filter(({ from, to }) => to > from);
}

/** Like `bandsOf`, but replicas that are down together share a band: "S1, S2 down". */
export function sharedBandsOf(faults: readonly Fault[]): Band[] {
  const bands = bandsOf(faults).filter(({ kind }) => kind !== 'down');
  const down = new Set<string>();
  let current: Band | null = null;

  for (const fault of faults) {
    if (fault.what === 'crash') down.add(fault.replica);
    else if (fault.what === 'restart') down.delete(fault.replica);
    else continue;

    if (current) current.to = fault.at;
    const names = [...down].sort((a, b) => rowOf(a) - rowOf(b)).map((replica) => shownName(replica));
    current =
      down.size === 0
        ? null
        : { kind: 'down', from: fault.at, to: Infinity, text: `${names.join(', ')} down` };
    if (current) bands.push(current);
  }
  return bands.filter(({ from, to }) => to > from).sort((a, b) => a.from - b.from);
}

/** "S1 S2 | S3 S4 S5" for a clean partition, otherwise the number of cut links. Null if none are cut. */
export function cutText(cuts: readonly number[]): string | null {
  const links = cuts.reduce((sum, row) => sum + bits(row), 0);
  if (links === 0) return null;
  const groups = groupsOf(cuts);
  const names = (group: number[]) => group.map((i) => shownName(replicaName(i))).join(' ');
  const between = groups.reduce((sum, group) => sum + group.length * (cuts.length - group.length), 0);
  if (groups.length > 1 && between === links) return groups.map(names).join(' | ');
  return `${links} ${links === 1 ? 'link' : 'links'} cut`;
}

/** Connected components. A link counts if it works in either direction. */
function groupsOf(cuts: readonly number[]): number[][] {
  const group = cuts.map((_, i) => i);
  const passes = (from: number, to: number) => (cuts[from]! & (1 << to)) === 0;
  for (let a = 0; a < cuts.length; a++) {
    for (let b = 0; b < a; b++) {
      if (!passes(a, b) && !passes(b, a)) continue;
      const [target, joined] = [group[b], group[a]];
      for (const [i, own] of group.entries()) if (own === joined) group[i] = target!;
    }
  }
  return [...new Set(group)].map((own) => [...group.keys()].filter((i) => group[i] === own));
}

function bits(row: number): number {
  let count = 0;
  for (let left = row; left !== 0; left &= left - 1) count++;
  return count;
}
