/** What the table of a machine shows beside the record itself. */
import type { MachineRecord } from '../../engine/protocol/machine';
import { isUp, lastAppliedOf, replicaCount, replicaName, type Packed } from '../../engine/protocol/packed';

interface Positions {
  /** For each entry, the running replicas whose last command it is. */
  replicas: Record<number, string[]>;
  /** The last entry that any of them has applied. */
  newest: number;
}

export function positionsOf(record: MachineRecord | null, frame: Packed | null): Positions {
  const positions: Positions = { replicas: {}, newest: 0 };
  if (!record || !frame) return positions;

  for (let row = 0; row < replicaCount(frame); row++) {
    if (!isUp(frame, row)) continue;

    const applied = lastAppliedOf(frame, row);
    const entry = record.entries.findLast(({ index }) => index <= applied);
    if (!entry) continue;
    positions.newest = Math.max(positions.newest, entry.index);

    // The replica may be at a command that the link leaves out.
    if (record.after > 0 && entry === record.entries.at(-1) && applied > entry.index) continue;
    (positions.replicas[entry.index] ??= []).push(replicaName(row));
  }
  return positions;
}

/** Splits a text around the whole words in which it differs from another. */
export function differingPart(text: string, other: string): [string, string, string] {
  const [own, others] = [wordsOf(text), wordsOf(other)];
  const shorter = Math.min(own.length, others.length);

  let start = 0;
  while (start < shorter && own[start] === others[start]) start++;

  let end = 0;
  while (start + end < shorter && own.at(-1 - end) === others.at(-1 - end)) end++;

  const stop = own.length - end;
  return [own.slice(0, start).join(''), own.slice(start, stop).join(''), own.slice(stop).join('')];
}

const wordsOf = (text: string): string[] => text.match(/"[^"]{0,30}"|\w+|./gu) ?? [];
