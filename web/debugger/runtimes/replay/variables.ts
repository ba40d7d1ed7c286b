/** Follows one process's variables through the changes that its runtime reports. */
import type { VariableChange } from '../../../src/engine/playback/events';

type Key = number | string;

/** A change of a plain variable, or of one item. A value that does not exist is undefined. */
export interface Difference {
  key?: Key;
  before: string | undefined;
  after: string | undefined;
}

const MAX_SHOWN_ITEMS = 5;

export class Variables {
  readonly #plain = new Map<string, string>();
  readonly #collections = new Map<string, Map<Key, string>>();

  apply({ name, text, size, items = [], whole = false }: VariableChange): Difference[] {
    const known = this.#collections.get(name) ?? new Map<Key, string>();
    const changed = new Map(items);
    this.#collections.set(name, known);

    // A list reports only its new size when it gets shorter.
    for (let index = size ?? 0; known.has(index); index++) changed.set(index, null);
    if (whole || size === undefined)
      for (const key of known.keys()) if (!changed.has(key)) changed.set(key, null);

    const differences: Difference[] = [];
    for (const [key, item] of changed) {
      differences.push({ key, before: known.get(key), after: item ?? undefined });
      if (item === null) known.delete(key);
      else known.set(key, item);
    }

    const after = size === undefined ? (text ?? undefined) : undefined;
    differences.push({ before: this.#plain.get(name), after });
    if (after === undefined) this.#plain.delete(name);
    else this.#plain.set(name, after);

    return differences.filter((one) => one.before !== one.after);
  }
}

export const itemName = (name: string, { key }: Difference): string =>
  key === undefined ? name : `${name}[${key}]`;

/** A whole variable. A long collection shows its size and its last items. */
export function variableText({ text, size, items = [] }: VariableChange): string {
  if (size === undefined) return text ?? '';
  if (size === 0) return 'empty';

  const isList = typeof items[0]?.[0] === 'number';
  if (size <= MAX_SHOWN_ITEMS && items.every(([, item]) => item!.length < 12)) {
    const parts = items.map(([key, item]) => (isList ? item! : `${key}: ${item!}`)).join(', ');
    return isList ? `[${parts}]` : `{${parts}}`;
  }

  const last = items.slice(-MAX_SHOWN_ITEMS).reverse();
  const parts = last.map(([key, item]) => `[${key}] = ${item!}`).join(', ');
  return `${size} ${size === 1 ? 'item' : 'items'}, last ${parts}`;
}
