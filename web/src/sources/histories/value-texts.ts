/** The checker compares strings, so each value in a Jepsen history becomes a text. */
import { Unreadable } from '../input';
import { Atom, untyped } from './edn';
import { MAX_HISTORY_BYTES } from './limits';

const TOO_LONG = `its values take more than ${MAX_HISTORY_BYTES / 1e6} MB as text. Each level of nested maps or sets doubles a value's text`;

/** Converts the values of one history, or its keys. */
export class ValueTexts {
  readonly #distinct: ReadonlySet<string>;
  readonly #strings: string[] = [];
  /** For the text of each other value, how that value is spelled, or null if there are several. */
  readonly #spellings = new Map<string, string | null>();
  #length = 0;

  /** Values whose text is in `distinct` get different texts unless they are equal in Clojure. */
  constructor(distinct: ReadonlySet<string> = new Set()) {
    this.#distinct = distinct;
  }

  /** Null for nil. */
  of(value: unknown): string | null {
    if (value === null || value === undefined) return null;
    if (typeof value === 'string') {
      this.#length += value.length;
      this.#strings.push(value);
      return value;
    }

    const isName = typeof untyped(value) === 'string' || typeof value === 'bigint';
    const text = isName ? String(untyped(value)) : shown(value, MAX_HISTORY_BYTES - this.#length);
    this.#length += text.length;

    const spelling = spellingOf(value);
    const isFirst = !this.#spellings.has(text);
    this.#spellings.set(text, isFirst || this.#spellings.get(text) === spelling ? spelling : null);

    if (!this.#distinct.has(text)) return text;
    return `the ${/^-?\d/.test(spelling) ? 'number' : 'value'} ${spelling}`;
  }

  /** The texts that came from different values, such as "4" from `4`, `4.0` and `"4"`. */
  ambiguous(): Set<string> {
    const texts = new Set(this.#strings.filter((text) => this.#spellings.has(text)));
    for (const [text, spelling] of this.#spellings) if (spelling === null) texts.add(text);
    return texts;
  }
}

/** A value as EDN, in one form for all values that are equal. */
function spellingOf(value: unknown): string {
  if (value instanceof Atom) return value.spelling;
  if (Array.isArray(value)) return `[${value.map(spellingOf).join(' ')}]`;
  if (value instanceof Set) return `#{${[...value].map(spellingOf).sort().join(' ')}}`;
  if (value instanceof Map) return `{${[...value].map(spellingOf).sort().join(' ')}}`;
  return typeof value === 'string'
    ? JSON.stringify(value)
    : String((value as number | bigint | boolean | null) ?? 'nil');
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
