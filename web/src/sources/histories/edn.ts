import { Unreadable } from '../input';

// EDN as Clojure prints it, read value by value: a history may be too long to hold all of its maps at once.

/** Deeper values are refused, before the stack runs out. */
const MAX_DEPTH = 200;

const CLOSING = { '(': ')', '[': ']', '{': '}' } as const;
const BLANK = /[\s,]/;
const ENDS_TOKEN = /[\s,;"()[\]{}]/;
const WHOLE = /^[+-]?\d+N?$/;
const DECIMAL = /^[+-]?\d+(\.\d*)?([eE][+-]?\d+)?M?$/;
const CHARACTERS: Readonly<Record<string, string>> = { newline: '\n', space: ' ', tab: '\t', return: '\r' };
const ESCAPED: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', b: '\b', f: '\f' };

/** For each character of ASCII whether it matches. */
const table = (characters: RegExp) =>
  Uint8Array.from({ length: 128 }, (_, code) => Number(characters.test(String.fromCharCode(code))));
const blank = table(BLANK);
const endsToken = table(ENDS_TOKEN);

/** A keyword, symbol, character or decimal number. Clojure tells it from the string or whole number that looks alike. */
export class Atom {
  /** Its name or number, such as "a" for `:a`. */
  readonly value: string | number;
  /** Equal only for atoms that are equal in Clojure. */
  readonly spelling: string;

  constructor(value: string | number, spelling: string) {
    this.value = value;
    this.spelling = spelling;
  }

  toJSON(): string | number {
    return this.value;
  }
}

export const untyped = (value: unknown): unknown => (value instanceof Atom ? value.value : value);

/**
 * The values of a text. Lists and vectors are arrays, and a value behind a tag is the
 * value. Whole numbers that JavaScript cannot hold are bigints.
 */
export class Edn {
  /** Where the next value begins, or what stands before it. */
  at: number;
  readonly #text: string;
  #depth = 0;

  constructor(text: string, at = 0) {
    this.#text = text;
    this.at = at;
  }

  /** Whether there is another value before the end, or before a closing bracket. */
  hasNext(): boolean {
    this.#skipBlanks();
    while (this.#text.startsWith('#_', this.at)) {
      this.at += 2;
      this.next();
      this.#skipBlanks();
    }
    return this.at < this.#text.length && !')]}'.includes(this.#text[this.at]!);
  }

  /** Goes behind this character, if it stands here. */
  pass(character: string): boolean {
    const isHere = this.#text[this.at] === character;
    if (isHere) this.at++;
    return isHere;
  }

  next(): unknown {
    if (!this.hasNext()) {
      const what = this.at < this.#text.length ? 'unmatched closing bracket' : 'a value is missing';
      throw this.wrong(this.at, what);
    }
    const first = this.#text[this.at]!;
    switch (first) {
      case '(':
      case '[':
        return this.#items(first);
      case '{':
        return this.#map();
      case '"':
        return this.#string();
      case '\\': {
        const character = this.#character();
        return new Atom(character, `\\${character}`);
      }
      case '#':
        return this.#tagged();
      case '^':
        // Metadata, and then what it is about.
        this.at++;
        this.next();
        return this.next();
      default:
        return this.#atom();
    }
  }

  /** An error about what stands at a place of the text. */
  wrong(at: number, message: string): Unreadable {
    const before = this.#text.slice(0, at);
    const line = before.split('\n').length;
    return new Unreadable(`line ${line}, column ${at - before.lastIndexOf('\n')}: ${message}`);
  }

  #skipBlanks(): void {
    for (;;) {
      const code = this.#text.charCodeAt(this.at);
      if (code === 0x3b) {
        const end = this.#text.indexOf('\n', this.at);
        this.at = end < 0 ? this.#text.length : end;
      } else if (code < 128 ? blank[code] === 1 : BLANK.test(this.#text.charAt(this.at))) {
        this.at++;
      } else {
        return;
      }
    }
  }

  /** What stands between a bracket and the one that closes it. */
  #items(bracket: keyof typeof CLOSING): unknown[] {
    const begin = this.at++;
    if (++this.#depth > MAX_DEPTH) throw this.wrong(begin, `more than ${MAX_DEPTH} brackets are open here`);
    const items: unknown[] = [];
    while (this.hasNext()) items.push(this.next());
    if (!this.pass(CLOSING[bracket]))
      throw this.wrong(begin, `no ${CLOSING[bracket]} closes this ${bracket}`);
    this.#depth--;
    return items;
  }

  #map(): Map<unknown, unknown> {
    const begin = this.at;
    const items = this.#items('{');
    if (items.length % 2 === 1) throw this.wrong(begin, 'a key in this map has no value');
    const map = new Map<unknown, unknown>();
    for (let i = 0; i < items.length; i += 2) map.set(items[i], items[i + 1]);
    return map;
  }

  #string(): string {
    const begin = this.at + 1;
    let end = begin;
    let isPlain = true;
    for (let code; (code = this.#text.charCodeAt(end)) !== 0x22; end++) {
      if (Number.isNaN(code)) throw this.wrong(this.at, 'this quote is never closed');
      if (code === 0x5c) {
        isPlain = false;
        end++;
      }
    }
    this.at = end + 1;
    const text = this.#text.slice(begin, end);
    return isPlain
      ? text
      : text.replace(/\\(u[0-9a-fA-F]{4}|[0-7]{1,3}|[^])/g, (_, what: string) => unescaped(what));
  }

  /** `\a`, `\newline`. */
  #character(): string {
    const begin = this.at + 1;
    this.at = begin + 1;
    this.#token();
    const name = this.#text.slice(begin, this.at);
    return CHARACTERS[name] ?? (/^u[0-9a-fA-F]{4}$/.test(name) ? unescaped(name) : name);
  }

  /** Behind a `#`: a set, a regular expression, or a value with a tag. */
  #tagged(): unknown {
    this.at++;
    const next = this.#text[this.at];
    if (next === '{') return new Set(this.#items('{'));
    if (next === '"') return this.#string();
    const tag = this.#token();
    // `##NaN` and `#'name` are whole.
    return /^[#']/.test(tag) ? tag.slice(1) : this.next();
  }

  #token(): string {
    const begin = this.at;
    for (;;) {
      const code = this.#text.charCodeAt(this.at);
      if (Number.isNaN(code) || (code < 128 ? endsToken[code] === 1 : BLANK.test(this.#text.charAt(this.at))))
        break;
      this.at++;
    }
    return this.#text.slice(begin, this.at);
  }

  #atom(): unknown {
    const token = this.#token();
    if (token.startsWith(':')) return new Atom(token.slice(1), token);
    if (token === 'nil') return null;
    if (token === 'true' || token === 'false') return token === 'true';
    if (WHOLE.test(token)) {
      const digits = token.replace(/^\+|N$/g, '');
      return Number.isSafeInteger(Number(digits)) ? Number(digits) : BigInt(digits);
    }
    if (!DECIMAL.test(token)) return new Atom(token, token);

    const number = parseFloat(token);
    const digits = Number.isInteger(number) ? number.toFixed(1) : String(number);
    return new Atom(number, token.endsWith('M') ? `${digits}M` : digits);
  }
}

function unescaped(what: string): string {
  if (/^u./.test(what)) return String.fromCharCode(parseInt(what.slice(1), 16));
  return /^[0-7]/.test(what) ? String.fromCharCode(parseInt(what, 8)) : (ESCAPED[what] ?? what);
}
