/** Reports how the fields of a JavaScript object change. `python/_playground/variables.py` does the same for Python. */
import type { VariableChange } from '../../../src/engine/playback/events';
import { withoutProxy } from './proxies';

const MAX_DEPTH = 3;
const LONGEST_TEXT = 300;
const MAX_INLINE_ITEMS = 12;
/** A larger collection is shown as one value, since following each item would take more memory than the program. */
const MAX_ITEMS = 20_000;

const isCompound = (value: unknown): value is object => typeof value === 'object' && value !== null;

const isHuge = (value: object): boolean =>
  (Array.isArray(value)
    ? value.length
    : value instanceof Map
      ? Reflect.get(Map.prototype, 'size', value)
      : ArrayBuffer.isView(value)
        ? value.byteLength
        : 0) > MAX_ITEMS;

/** A subclass may have its own iterator, and `slice` would call its constructor. */
function entriesOf(value: object, limit = Infinity): [number | string, unknown][] {
  if (Array.isArray(value))
    return Array.from({ length: Math.min(value.length, limit) }, (_, index) => [index, value[index]]);
  if (value instanceof Set) return [...[...Set.prototype.values.call(value)].entries()];
  if (value instanceof Map)
    return Array.from(Map.prototype.entries.call(value), ([key, item]) => [textOf(key), item]);
  return fieldsOf(value);
}

/** Skips getters, which would run the program's code. */
function fieldsOf(object: object): [string, unknown][] {
  const fields: [string, unknown][] = [];
  for (const key of Object.keys(object)) {
    const field = Object.getOwnPropertyDescriptor(object, key)!;
    if ('value' in field) fields.push([key, withoutProxy(field.value)]);
  }
  return fields;
}

export function textOf(given: unknown, depth = 0): string {
  const value = withoutProxy(given);
  if (typeof value === 'string') return JSON.stringify(value.slice(0, LONGEST_TEXT));
  if (typeof value === 'function') return value.name;
  if (!isCompound(value)) return String(value);
  if (depth === MAX_DEPTH) return '…';
  if (isHuge(value) && !Array.isArray(value)) return `${classOf(value)}(…)`;
  const entries = entriesOf(value, MAX_INLINE_ITEMS + 1);
  const parts = entries
    .slice(0, MAX_INLINE_ITEMS)
    .map(([key, item]) => (typeof key === 'number' ? '' : `${key}: `) + textOf(item, depth + 1));
  const inner = (entries.length > parts.length ? [...parts, '…'] : parts).join(', ');
  return (Array.isArray(value) ? `[${inner}]` : `{${inner}}`).slice(0, LONGEST_TEXT);
}

/** An item as it was last reported. `parts` shows a change far faster than its text would. */
interface Seen {
  text: string;
  parts: unknown[];
}

const END = Symbol('end');

/** Lists a value and all that is in it, as deep as its text goes. */
function addParts(given: unknown, parts: unknown[], depth = 0): unknown[] {
  const value = withoutProxy(given);
  // Nothing equals NaN, so a Map or a Set always counts as changed.
  parts.push(value instanceof Map || value instanceof Set ? NaN : value);
  if (!isCompound(value) || depth === MAX_DEPTH || isHuge(value)) return parts;

  const fields = fieldsOf(value);
  // This keeps `afterSame` from reading a getter, which may also be inherited.
  let keys = 0;
  for (const _ in value) keys += 1;
  if (fields.length < keys) parts[parts.length - 1] = NaN;
  for (const [, item] of fields) addParts(item, parts, depth + 1);
  parts.push(END);
  return parts;
}

/** The position in `parts` after the value, or -1 if the value has changed. */
function afterSame(given: unknown, parts: unknown[], from = 0, depth = 0): number {
  const value = withoutProxy(given);
  if (parts[from] !== value) return -1;
  let at = from + 1;
  if (!isCompound(value) || depth === MAX_DEPTH || isHuge(value)) return at;
  // `for … in` is slow on arrays.
  if (Array.isArray(value))
    for (let index = 0; index < value.length && at >= 0; index++)
      at = afterSame(value[index], parts, at, depth + 1);
  else for (const key in value) if (at >= 0) at = afterSame(value[key as keyof object], parts, at, depth + 1);
  return at >= 0 && parts[at] === END ? at + 1 : -1;
}

/** The names that suggest Raft's state, in lower case and without underscores. */
const STATE =
  /^((cur|curr|current|my|election)?term(num|number|id)?|(raft|my|command|entry)?(logs?|(log)?entries)|voted(for|to|candidate)(id)?|myvote|(last)?commit(t?ed)?(index|idx|length|len))$/;
const MAX_FIELDS_OF_RECORD = 40;

/** Whether a plain object holds Raft's state under fixed keys. A message does not count, nor does a store of strings. */
function isRecord(value: object, depth = 0): boolean {
  const keys = Object.keys(value);
  if (keys.length > MAX_FIELDS_OF_RECORD || depth === MAX_DEPTH) return false;
  if (!keys.every((key) => /^(?!src$|dst$)[a-z_$][\w$]*$/i.test(key))) return false;
  return fieldsOf(value).some(([key, item]) =>
    isCompound(item) && classOf(item) === 'Object'
      ? isRecord(item, depth + 1)
      : typeof item !== 'string' && STATE.test(key.replaceAll('_', '').toLowerCase()),
  );
}

/** Whether each field of a value is a variable of its own. */
function hasFields(value: unknown): value is object {
  if (!isCompound(value) || value instanceof Set || isHuge(value)) return false;
  const kind = classOf(value);
  return kind === 'Object' ? isRecord(value) : kind !== 'Array' && kind !== 'Map';
}

/** Some programs have a class for each role. Of such a variable, the class is watched. */
const isInstance = (value: unknown): value is object =>
  isCompound(value) && !Array.isArray(value) && classOf(value) !== 'Object' && hasFields(value);

const MISSING = Symbol('missing');

function valueAt(root: object, path: readonly string[]): unknown {
  let value: unknown = withoutProxy(root);
  for (const key of path) {
    const field = isCompound(value) ? Object.getOwnPropertyDescriptor(value, key) : undefined;
    if (!field || !('value' in field)) return MISSING;
    value = withoutProxy(field.value);
  }
  return value;
}

export class Watcher {
  readonly #known = new Map<
    string,
    { text: string; items: Map<number | string, Seen>; hasFields: boolean }
  >();
  readonly #watched: Map<string, string[]>;

  constructor(watch: readonly string[] = []) {
    this.#watched = new Map(watch.map((name) => [name, name.split('.')]));
  }

  /** Of all variables. */
  changes(root: object): VariableChange[] {
    const changes: VariableChange[] = [];
    const names = new Set(this.#watched.keys());
    const visit = (object: object, prefix: string, parents: object[]): void => {
      for (const [key, value] of fieldsOf(object)) {
        if (typeof value === 'function' || parents.includes(value as object)) continue;
        const name = prefix + key;
        const opens = this.#watched.has(name) ? isInstance(value) : hasFields(value);
        names.add(name);
        this.#compare(name, value, opens, changes);
        if (opens && isCompound(value) && parents.length <= MAX_DEPTH)
          visit(value, `${name}.`, [...parents, value]);
      }
    };
    const replica = withoutProxy(root);
    visit(replica, '', [replica]);
    for (const name of this.#known.keys()) if (!names.has(name)) this.#compare(name, MISSING, false, changes);
    return [...changes, ...this.watchedChanges(root)];
  }

  watchedChanges(root: object): VariableChange[] {
    const changes: VariableChange[] = [];
    for (const [name, path] of this.#watched) {
      const value = valueAt(root, path);
      this.#compare(name, value, isInstance(value), changes);
    }
    return changes;
  }

  /** After a write whose target has these keys. It looks at all variables only if it must. */
  changesAfter(root: object, keys: readonly string[]): VariableChange[] {
    const found: [string, unknown][] = [];
    const unmatched = new Set(keys);
    for (const [name, known] of this.#known) {
      const key = name.slice(name.lastIndexOf('.') + 1);
      if (!keys.includes(key) || known.hasFields) continue;
      unmatched.delete(key);
      found.push([name, valueAt(root, name.split('.'))]);
    }
    if (keys.length === 0 || unmatched.size > 0 || found.some(([, value]) => hasFields(value)))
      return this.changes(root);
    const changes: VariableChange[] = [];
    for (const [name, value] of found) this.#compare(name, value, false, changes);
    return changes;
  }

  #compare(name: string, value: unknown, opens: boolean, changes: VariableChange[]): void {
    if (value === MISSING) {
      if (this.#known.delete(name)) changes.push({ name, text: null });
      return;
    }
    const isCollection =
      !opens && isCompound(value) && !isHuge(value) && ['Array', 'Map', 'Object'].includes(classOf(value));
    const text = opens || isCollection ? classOf(value as object) : textOf(value);
    let known = this.#known.get(name);
    const whole = known?.text !== text || known.hasFields !== opens;
    if (whole) this.#known.set(name, (known = { text, items: new Map(), hasFields: opens }));
    if (isCollection) {
      const items = update(known!.items, value);
      if (whole || items.length > 0) changes.push({ name, text, size: known!.items.size, items, whole });
    } else if (whole) changes.push({ name, text });
  }
}

const classOf = (value: object): string =>
  (Object.getPrototypeOf(value) as object | null)?.constructor.name ?? 'Object';

function update(known: Map<number | string, Seen>, collection: object) {
  const items: [number | string, string | null][] = [];
  const compare = (key: number | string, value: unknown): void => {
    const seen = known.get(key);
    if (seen !== undefined && afterSame(value, seen.parts) >= 0) return;
    const text = textOf(value);
    known.set(key, { text, parts: addParts(value, []) });
    if (text !== seen?.text) items.push([key, text]);
  };
  // The log is compared after every step, so an array is not copied.
  const entries = Array.isArray(collection) ? null : entriesOf(collection);
  const { length } = entries ?? (collection as unknown[]);
  if (entries) for (const [key, value] of entries) compare(key, value);
  else for (let index = 0; index < length; index++) compare(index, (collection as unknown[])[index]);
  if (known.size > length) {
    const keys = new Set(entriesOf(collection).map(([key]) => key));
    for (const key of known.keys()) if (!keys.has(key) && known.delete(key)) items.push([key, null]);
  }
  return items;
}
