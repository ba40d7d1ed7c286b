/** Reports how the fields of a JavaScript object change. `_playground/variables.py` does the same for Python. */
import type { VariableChange } from '../engine/playback/events';
import type { Output } from './guest';

const DEEPEST = 3;
const LONGEST_TEXT = 300;
const MOST_INLINE_ITEMS = 12;

const isCompound = (value: unknown): value is object => typeof value === 'object' && value !== null;

function entriesOf(value: object): [number | string, unknown][] {
  if (Array.isArray(value) || value instanceof Set) return [...[...(value as Iterable<unknown>)].entries()];
  return value instanceof Map
    ? Array.from(value, ([key, item]) => [textOf(key), item])
    : Object.entries(value);
}

export function textOf(value: unknown, depth = 0): string {
  if (typeof value === 'string') return JSON.stringify(value.slice(0, LONGEST_TEXT));
  if (typeof value === 'function') return value.name;
  if (!isCompound(value)) return String(value);
  if (depth === DEEPEST) return '…';
  const entries = entriesOf(value);
  const parts = entries
    .slice(0, MOST_INLINE_ITEMS)
    .map(([key, item]) => (typeof key === 'number' ? '' : `${key}: `) + textOf(item, depth + 1));
  const inner = (entries.length > parts.length ? [...parts, '…'] : parts).join(', ');
  return (Array.isArray(value) ? `[${inner}]` : `{${inner}}`).slice(0, LONGEST_TEXT);
}

/** An item as it was last reported. If it is flat, `parts` shows a change far faster than its text would. */
interface Seen {
  text: string;
  value: unknown;
  parts: unknown[] | null;
}

function flatParts(value: unknown): unknown[] | null {
  if (!isCompound(value)) return [];
  const parts = Object.values(value);
  return value instanceof Map || value instanceof Set || parts.some(isCompound) ? null : parts;
}

function isUnchanged({ value, parts }: Seen, now: unknown): boolean {
  if (value !== now || parts === null) return false;
  let at = 0;
  if (isCompound(now)) for (const key in now) if (now[key as keyof object] !== parts[at++]) return false;
  return at === parts.length;
}

export class Watcher {
  #known = new Map<string, { text: string; items: Map<number | string, Seen> }>();

  changes(root: object): Output[] {
    const changes: VariableChange[] = [];
    const before = this.#known;
    this.#known = new Map();
    const visit = (object: object, prefix: string, parents: object[]): void => {
      for (const [key, value] of Object.entries(object) as [string, unknown][]) {
        if (typeof value === 'function' || parents.includes(value as object)) continue;
        const name = prefix + key;
        const opens = isCompound(value) && !(value instanceof Set);
        const text = opens ? classOf(value) : textOf(value);
        const whole = before.get(name)?.text !== text;
        const known = whole ? { text, items: new Map<number | string, Seen>() } : before.get(name)!;
        this.#known.set(name, known);
        if (opens && ['Array', 'Map', 'Object'].includes(text)) {
          const items = update(known.items, entriesOf(value));
          if (whole || items.length > 0) changes.push({ name, text, size: known.items.size, items, whole });
        } else {
          if (whole) changes.push({ name, text });
          if (opens && parents.length < DEEPEST) visit(value, `${name}.`, [...parents, value]);
        }
      }
    };
    visit(root, '', [root]);
    for (const name of before.keys()) if (!this.#known.has(name)) changes.push({ name, text: null });
    return changes.length > 0 ? [['variables', changes]] : [];
  }
}

const classOf = (value: object): string =>
  (Object.getPrototypeOf(value) as object | null)?.constructor.name ?? 'Object';

function update(known: Map<number | string, Seen>, entries: [number | string, unknown][]) {
  const items: [number | string, string | null][] = [];
  for (const [key, value] of entries) {
    const seen = known.get(key);
    if (seen !== undefined && isUnchanged(seen, value)) continue;
    const text = textOf(value);
    known.set(key, { text, value, parts: flatParts(value) });
    if (text !== seen?.text) items.push([key, text]);
  }
  if (known.size > entries.length) {
    const keys = new Set(entries.map(([key]) => key));
    for (const key of known.keys()) if (!keys.has(key) && known.delete(key)) items.push([key, null]);
  }
  return items;
}
