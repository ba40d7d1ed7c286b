import { vi } from 'vitest';

/** Replaces a browser storage with a map, and returns the map. */
export function stubStorage(
  where: 'localStorage' | 'sessionStorage',
  stored = new Map<string, string>(),
): Map<string, string> {
  vi.stubGlobal(where, {
    get length() {
      return stored.size;
    },
    key: (nth: number) => [...stored.keys()][nth] ?? null,
    getItem: (name: string) => stored.get(name) ?? null,
    setItem: (name: string, text: string) => void stored.set(name, text),
    removeItem: (name: string) => void stored.delete(name),
  });
  return stored;
}
