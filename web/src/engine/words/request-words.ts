/** Spells requests that the core has not run, such as those of a history, as `crate/src/explain/words.rs` does. */

export type Shorten = (text: string) => string;

export const NOT_SET = 'not set';

/** A key or a value, in quotes if it would otherwise read as another one. */
export function labelOf(text: string, shorten: Shorten): string {
  const isAmbiguous = text !== text.trim() || text === NOT_SET;
  return isAmbiguous ? `"${shorten(text)}"` : shorten(text);
}

interface Cas {
  key: string;
  value?: string | null | undefined;
  expected?: string | null | undefined;
}

/** "cas lock=me if not set", "cas x=2 if it is 1", "delete lock if it is me". */
export function casText({ key, value, expected }: Cas, shorten: Shorten): string {
  const condition = expected ? `it is ${labelOf(expected, shorten)}` : NOT_SET;
  const name = labelOf(key, shorten);
  return value ? `cas ${name}=${labelOf(value, shorten)} if ${condition}` : `delete ${name} if ${condition}`;
}

/** "failed: lock was already set". */
export function casFailureText({ key, expected }: Cas, shorten: Shorten): string {
  const found = expected ? `not "${shorten(expected)}"` : 'already set';
  return `failed: ${labelOf(key, shorten)} was ${found}`;
}
