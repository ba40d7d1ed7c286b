/** The sentence above the table of stores. */
import { count, plural } from '../../ui/format';

export function allKeysSummary(total: number, differing: number): string {
  const keys = plural(total, 'key');
  if (differing > 0) return `The stores differ on ${count(differing)} of ${keys}.`;
  return `The stores are equal, with ${keys}.`;
}

/** A playback has only the most recently used keys, and shortens long values. So this never says that the stores are equal. */
export function recentKeysSummary(total: number, differing: number): string {
  const keys = plural(total, 'recently used key');
  const finding =
    differing > 0
      ? `The stores differ on ${count(differing)} of ${keys}.`
      : `No difference shows in ${keys}.`;
  return `${finding} Other keys are not compared.`;
}
