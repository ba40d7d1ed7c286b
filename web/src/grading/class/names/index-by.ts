/** Lists each item under each of its keys, in the order of the items. */
export function indexBy<Key, Item>(
  items: Iterable<Item>,
  keysOf: (item: Item) => readonly Key[],
): Map<Key, Item[]> {
  const index = new Map<Key, Item[]>();
  for (const item of items) {
    for (const key of new Set(keysOf(item))) {
      const listed = index.get(key);
      if (listed) listed.push(item);
      else index.set(key, [item]);
    }
  }
  return index;
}

/** The items that have any of these keys, each once. */
export const lookUp = <Key, Item>(index: ReadonlyMap<Key, Item[]>, keys: readonly Key[]): Item[] => [
  ...new Set(keys.flatMap((key) => index.get(key) ?? [])),
];
