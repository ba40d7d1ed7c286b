/** Whether parsed JSON is an object, and so neither a list nor null. */
export const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** A copy in which one key has another name. It keeps its place, because the order of keys shows in a file. */
export function withKeyRenamed(object: object, from: string, to: string): object {
  const entries = Object.entries(object).map(([key, value]) => [key === from ? to : key, value] as const);
  return Object.fromEntries(entries);
}
