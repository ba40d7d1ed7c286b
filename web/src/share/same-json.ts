/** Compares JSON values. The page and the core may write an object's keys in different orders. */

export const canonicalJson = (value: unknown): string => JSON.stringify(value, withSortedKeys);

export const isSameJson = (one: unknown, other: unknown): boolean =>
  canonicalJson(one) === canonicalJson(other);

function withSortedKeys(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)));
}
