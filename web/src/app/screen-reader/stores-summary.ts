/** The sentence above the table of stores. */
import { count, plural } from '../../ui/format';

export function allKeysSummary(total: number, differing: number): string {
  const keys = plural(total, 'key');
  if (differing > 0) return `The stores differ on ${count(differing)} of ${keys}.`;
  return `The stores are equal, with ${keys}.`;
}

/** A playback tells only of the keys that were used last, and cuts long values. So it never shows equal stores. */
export function recentKeysSummary(total: number, differing: number): string {
  const keys = plural(total, 'recently used key');
  const finding =
    differing > 0
      ? `The stores differ on ${count(differing)} of ${keys}.`
      : `No difference shows in ${keys}.`;
  return `${finding} Other keys are not compared.`;
}
