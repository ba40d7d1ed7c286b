/** The checker compares strings, so each value in a Jepsen history becomes a text. */
import { Unreadable } from '../input';
import { MAX_HISTORY_BYTES } from './limits';

const TOO_LONG = `its values take more than ${MAX_HISTORY_BYTES / 1e6} MB as text. Each level of nested maps or sets doubles a value's text`;

/** Converts the values of one history, or its keys. */
export class ValueTexts {
  /** The texts that came from both a number and a string. */
  readonly ambiguous = new Set<string>();

  readonly #distinct: ReadonlySet<string>;
  readonly #typeByNumeral = new Map<string, string>();
  #length = 0;

  /** A number whose text is in `distinct` gets another text than the equal string. */
  constructor(distinct: ReadonlySet<string> = new Set()) {
    this.#distinct = distinct;
  }

  /** Null for nil. */
  of(value: unknown): string | null {
    if (value === null || value === undefined) return null;

    const isPlain = typeof value === 'string' || typeof value === 'bigint';
    const text = isPlain ? String(value) : shown(value, MAX_HISTORY_BYTES - this.#length);
    this.#length += text.length;

    if (/^-?\d/.test(text)) {
      const type = typeof value === 'string' ? 'string' : 'number';
      const earlier = this.#typeByNumeral.get(text) ?? type;
      if (earlier !== type) this.ambiguous.add(text);
      this.#typeByNumeral.set(text, type);
      if (type === 'number' && this.#distinct.has(text)) return `the number ${text}`;
    }
    return text;
  }
}

/** A value as JSON. A few bytes of EDN can give a gigabyte, so the text is measured before it is built. */
export function shown(value: unknown, limit = MAX_HISTORY_BYTES): string {
  if (value === undefined) return 'missing';
  if (typeof value === 'object' && lengthOf(value, 1) > limit) throw new Unreadable(TOO_LONG);
  return jsonOf(value);
}

const jsonOf = (value: unknown): string => JSON.stringify(value, distinct);

/** Maps and sets would all be "{}" in JSON, which also has no bigint. */
function distinct(_: string, value: unknown): unknown {
  if (typeof value === 'bigint') return String(value);
  if (value instanceof Map) return { map: [...value].map(jsonOf).sort() };
  return value instanceof Set ? { set: [...value].map(jsonOf).sort() } : value;
}

/** The length of a value's JSON, if each quote or backslash in it is escaped to `escapedLength` characters. */
function lengthOf(value: unknown, escapedLength: number): number {
  const escaped = (json: string): number =>
    json.length + json.replace(/[^"\\]+/g, '').length * (escapedLength - 1);

  if (Array.isArray(value)) {
    const brackets = '[]'.length;
    const commas = Math.max(value.length - 1, 0);
    return value.reduce<number>((sum, item) => sum + lengthOf(item, escapedLength), brackets + commas);
  }

  if (value instanceof Map || value instanceof Set) {
    // Each item is JSON inside a string, so it is escaped once more.
    return escaped('{"map":}') + value.size * escaped('""') + lengthOf([...value], 2 * escapedLength);
  }
  return escaped(jsonOf(value));
}
