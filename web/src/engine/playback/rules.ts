/** Checks the shape of JSON that comes from a file or from the sandbox. */
import { isObject } from '../../files/json-object';

/** What a field may hold, in words and as a test. */
export type Rule = readonly [allowed: string, fits: (value: unknown) => boolean];
export type Fields = Record<string, Rule>;

export const TEXT: Rule = ['a string', (value) => typeof value === 'string'];
export const FLAG: Rule = ['true or false', (value) => typeof value === 'boolean'];
export const WHOLE: Rule = [
  'a whole number, 0 or more',
  (value) => Number.isSafeInteger(value) && Number(value) >= 0,
];
export const NULL: Rule = ['null', (value) => value === null];

export const fitsRule = (value: unknown, [, fits]: Rule): boolean => fits(value);

export const wholeNumber = (min: number, max = Number.MAX_SAFE_INTEGER): Rule => [
  `a whole number from ${min} to ${max}`,
  (value) => Number.isInteger(value) && Number(value) >= min && Number(value) <= max,
];
export const optional = ([allowed, fits]: Rule): Rule => [
  allowed,
  (value) => value === undefined || fits(value),
];
export const either = (a: Rule, b: Rule): Rule => [
  `${a[0]} or ${b[0]}`,
  (value) => a[1](value) || b[1](value),
];
export const oneOf = (...words: string[]): Rule => [
  `one of ${JSON.stringify(words)}`,
  (value) => words.includes(value as string),
];
export const listOf = ([allowed, fits]: Rule, minLength = 0): Rule => [
  `a list, each item ${allowed}`,
  (value) => Array.isArray(value) && value.length >= minLength && value.every(fits),
];
export const pairOf = (a: Rule, b: Rule): Rule => [
  `[${a[0]}, ${b[0]}]`,
  (value) => Array.isArray(value) && a[1](value[0]) && b[1](value[1]),
];
export const objectOf = (fields: Fields): Rule => [
  `an object with ${Object.keys(fields).join(', ')}`,
  (value) => mistakeInFields(value, fields) === null,
];

export function mistakeInFields(value: unknown, fields: Fields): string | null {
  if (!isObject(value)) return 'must be one JSON object';
  for (const name in fields) {
    const [allowed, fits] = fields[name]!;
    if (!fits(value[name])) return `"${name}" must be ${allowed}`;
  }
  return null;
}

const LINE = { file: TEXT, line: WHOLE, function: optional(TEXT) };

export const PLACE: Rule = [
  'an object with file, line and, if known, function and callers',
  objectOf({ ...LINE, callers: optional(listOf(objectOf(LINE))) })[1],
];

export const CHANGE = objectOf({
  name: TEXT,
  text: either(TEXT, NULL),
  size: optional(WHOLE),
  items: optional(listOf(pairOf(either(WHOLE, TEXT), either(TEXT, NULL)))),
  whole: optional(FLAG),
});
