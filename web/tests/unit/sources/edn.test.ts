import { expect, test } from 'vitest';
import { Edn, untyped } from '../../../src/sources/histories/edn';
import { Unreadable } from '../../../src/sources/input';
import { randomBelow, seeds } from '../random';

/** Atoms become their names and numbers. */
function plain(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(plain);
  return value instanceof Map
    ? new Map([...value].map((pair) => pair.map(plain) as [unknown, unknown]))
    : untyped(value);
}

function values(text: string): unknown[] {
  const edn = new Edn(text);
  const found: unknown[] = [];
  while (edn.hasNext()) found.push(plain(edn.next()));
  return found;
}

test('values are read as Clojure prints them', () => {
  for (const [text, value] of [
    ['nil', null],
    [':read', 'read'],
    ['jepsen.core/x', 'jepsen.core/x'],
    ['true', true],
    ['-3', -3],
    ['+4', 4],
    ['7N', 7],
    ['9007199254740993', 9007199254740993n],
    ['1.50', 1.5],
    ['1e3', 1000],
    ['2.5M', 2.5],
    ['1/2', '1/2'],
    ['##Inf', 'Inf'],
    ["#'user/x", 'user/x'],
    ['"a\\n\\"\\u0041\\101 é"', 'a\n"AA é'],
    ['\\a', 'a'],
    ['\\newline', '\n'],
    ['\\u0041', 'A'],
    ['[1 (2, 3) []]', [1, [2, 3], []]],
    [
      '{:a 1, "b" {}}',
      new Map<string, unknown>([
        ['a', 1],
        ['b', new Map()],
      ]),
    ],
    ['#{1 2}', new Set([1, 2])],
    ['#"\\d+"', 'd+'],
    ['#inst "2026-01-01"', '2026-01-01'],
    ['#object[x 0x1f "y"]', ['x', '0x1f', 'y']],
    ['^{:line 1} [1]', [1]],
  ] as const) {
    expect(values(`${text} 0`), text).toEqual([value, 0]);
  }
});

test('comments, commas and discarded forms may separate values', () => {
  expect(values(', ; one\n 1 #_ [2 3] #_#_ 4 5 6 ;')).toEqual([1, 6]);
});

test('errors are reported with their place', () => {
  for (const [text, said] of [
    ['[1\n (2', 'line 2, column 2: no ) closes this ('],
    ['[1 2)', 'line 1, column 1: no ] closes this ['],
    ['{:a}', 'line 1, column 1: a key in this map has no value'],
    ['1 "x', 'line 1, column 3: this quote is never closed'],
    ['#tag', 'line 1, column 5: a value is missing'],
    ['['.repeat(100_000), 'more than 200 brackets are open here'],
  ] as const) {
    expect(() => values(text), text.slice(0, 9)).toThrow(said);
  }
});

test('any text is read or refused', () => {
  const parts = [...Array.from('()[]{}"\\#^;,\n 1a'), '#_', ':a', 'nil'];
  for (const seed of seeds(2_000)) {
    const below = randomBelow(seed);
    const text = Array.from({ length: 12 }, () => parts[below(parts.length)]!).join('');
    try {
      values(text);
    } catch (thrown) {
      expect(thrown, `seed ${seed}: ${text}`).toBeInstanceOf(Unreadable);
    }
  }
});
