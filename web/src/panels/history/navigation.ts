/** Arrow-key navigation among operations. */
import type { HistoryOperation } from '../../engine/protocol/protocol';
import type { Rows } from './rows';

export type NavigationKey = 'ArrowLeft' | 'ArrowRight' | 'ArrowUp' | 'ArrowDown' | 'Home' | 'End';

export const isNavigationKey = (key: string): key is NavigationKey =>
  ['ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown', 'Home', 'End'].includes(key);

/** Left and right stay with one client. Up and down go to the next client's closest operation in time. */
export function stepFrom(
  from: number | null,
  step: NavigationKey,
  rows: Rows,
  operations: readonly HistoryOperation[],
): number | null {
  const place = from === null ? undefined : rows.places[from];
  if (from === null || place === undefined) return ofRow(rows, 0, operations)[0] ?? null;
  const own = ofRow(rows, place.row, operations);
  const at = own.indexOf(from);
  switch (step) {
    case 'ArrowLeft':
      return own[at - 1] ?? null;
    case 'ArrowRight':
      return own[at + 1] ?? null;
    case 'Home':
      return own[0] ?? null;
    case 'End':
      return own.at(-1) ?? null;
    case 'ArrowUp':
    case 'ArrowDown':
      return nearest(
        ofRow(rows, place.row + (step === 'ArrowUp' ? -1 : 1), operations),
        operations[from]!.invoked,
        operations,
      );
  }
}

/** A client's operations in time order. */
function ofRow({ rows }: Rows, row: number, operations: readonly HistoryOperation[]): number[] {
  const own = rows[row]?.lanes.flatMap((lane) => lane.operations) ?? [];
  return own.sort((a, b) => operations[a]!.invoked - operations[b]!.invoked || a - b);
}

function nearest(
  of: readonly number[],
  time: number,
  operations: readonly HistoryOperation[],
): number | null {
  const distance = (i: number) => Math.abs(operations[i]!.invoked - time);
  return of.reduce<number | null>(
    (best, i) => (best === null || distance(i) < distance(best) ? i : best),
    null,
  );
}
