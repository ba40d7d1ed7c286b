/**
 * Limits the memory of a JavaScript process. No engine lets a worker ask for its use of memory at a fixed point of a
 * run, so this estimates the size of what the program stores. The estimate is the same on every machine.
 *
 * We can't measure memory that only closures or `#private` fields hold. Such a run ends when the browser runs out
 * of memory, or at 1.2 GB on the command line, and the report names no line.
 */
import type { SourceLocation } from '../../../src/engine/playback/events';

export const MAX_MEGABYTES = 100;
const MAX_BYTES = MAX_MEGABYTES * 1e6;

/** In bytes: a field or an item, an entry of a Map or a Set, and an object without its fields. */
const [SLOT, ENTRY, HEADER] = [8, 32, 48];

/** A stored value is measured this deep, and only into collections this small, so that storing stays fast. */
const [MAX_DEPTH, MAX_ITEMS] = [2, 16];

/** The size of a value without the values in it. The fields of a plain object are left to the caller. */
function ownSize(value: unknown): number {
  if (typeof value === 'string') return value.length;
  if (typeof value !== 'object' || value === null) return 0;
  if (Array.isArray(value)) return HEADER + SLOT * value.length;
  if (value instanceof Map || value instanceof Set) return HEADER + ENTRY * value.size;
  return HEADER + (isBinary(value) ? value.byteLength : 0);
}

const isBinary = (value: unknown): value is ArrayBuffer | ArrayBufferView =>
  value instanceof ArrayBuffer || ArrayBuffer.isView(value);

/** Calls `visit` with each value in an object, and returns the size of its fields. No getter of the program runs. */
function forEachIn(object: object, max: number, visit: (value: unknown) => void): number {
  if (isBinary(object)) return 0;
  if (Array.isArray(object) || object instanceof Set || object instanceof Map) {
    const count = Array.isArray(object) ? object.length : object.size;
    if (count <= max) for (const value of object.values()) visit(value);
    return 0;
  }
  const keys = Object.keys(object);
  if (keys.length <= max) for (const key of keys) visit(Object.getOwnPropertyDescriptor(object, key)!.value);
  return SLOT * keys.length;
}

function shallowSize(value: unknown, depth = 0): number {
  let size = ownSize(value);
  if (typeof value !== 'object' || value === null || depth === MAX_DEPTH) return size;
  const fields = forEachIn(value, MAX_ITEMS, (inner) => (size += shallowSize(inner, depth + 1)));
  return size + fields;
}

/** The size of all that the roots lead to. Counting stops at the limit. */
function deepSize(roots: unknown[]): number {
  const seen = new Set<object>();
  let size = 0;
  const visit = (value: unknown): void => {
    const isObject = typeof value === 'object' && value !== null;
    if (size > MAX_BYTES || (isObject && seen.has(value))) return;
    size += ownSize(value);
    if (isObject) seen.add(value);
  };
  roots.forEach(visit);
  // A Set also iterates over what is added meanwhile.
  for (const object of seen) {
    if (size > MAX_BYTES) break;
    const fields = forEachIn(object, Infinity, visit);
    size += fields;
  }
  return size;
}

export class Memory {
  readonly #place: () => SourceLocation | null;
  readonly #stop: (place: SourceLocation | null) => never;
  #globals: () => unknown[] = () => [];
  /** What this step has added to collections. */
  #added = 0;
  /** How much more the process can store before it may be over the limit. Much of that is garbage by then. */
  #room = MAX_BYTES;
  /** The line that used up the room. */
  #suspect: SourceLocation | null = null;

  /** `stop` ends the process, and names that line. */
  constructor(place: () => SourceLocation | null, stop: (place: SourceLocation | null) => never) {
    [this.#place, this.#stop] = [place, stop];
  }

  /** `instrument` calls these. Each returns its value. */
  readonly hooks = {
    /** The value becomes one more item of a collection. */
    $adds: (value: unknown): unknown => {
      const size = SLOT + shallowSize(value);
      this.#store(size, (this.#added += size));
      return value;
    },
    /** The value replaces that of a variable or a field. */
    $holds: (value: unknown): unknown => {
      const size = shallowSize(value);
      this.#store(size, size);
      return value;
    },
    $globals: (read: () => unknown[]): void => void (this.#globals = read),
  };

  #store(size: number, held: number): void {
    if (held > MAX_BYTES) this.#stop(this.#place());
    if (this.#room >= 0 && (this.#room -= size) < 0) this.#suspect = this.#place();
  }

  endStep(replica: object): void {
    this.#added = 0;
    if (this.#room >= 0) return;
    const size = deepSize([replica, ...this.#globals()]);
    if (size > MAX_BYTES) this.#stop(this.#suspect);
    // A process near the limit is not measured after every step.
    this.#room = Math.max(MAX_BYTES - size, MAX_BYTES / 4);
  }
}
