/** JSON that is changed in one place and laid out as a person would. What nobody touched stays as it was. */

export type Json = string | number | boolean | null | Json[] | JsonObject;
export interface JsonObject {
  [key: string]: Json;
}

/** The way to a value: keys of objects, and places in lists. */
export type Path = readonly (string | number)[];

/** A line has so many characters, where what is in it can be parted. */
const WIDTH = 120;

export const isObject = (json: Json | undefined): json is JsonObject =>
  typeof json === 'object' && json !== null && !Array.isArray(json);

/** The object that a text holds; null if it holds none. */
export function objectIn(text: string): JsonObject | null {
  try {
    const json = JSON.parse(text) as Json;
    return isObject(json) ? json : null;
  } catch {
    return null;
  }
}

function childOf(json: Json | undefined, key: string | number): Json | undefined {
  if (typeof key === 'number') return Array.isArray(json) ? json[key] : undefined;
  return isObject(json) && Object.hasOwn(json, key) ? json[key] : undefined;
}

export const valueAt = (json: Json | undefined, path: Path): Json | undefined => path.reduce(childOf, json);

/** The same with another value at a place, or with nothing there. */
export function withValue(json: Json | undefined, [key, ...rest]: Path, value: Json | undefined): Json {
  if (key === undefined) return value ?? null;
  const child = rest.length === 0 ? value : withValue(childOf(json, key), rest, value);
  if (typeof key === 'number') {
    const list = Array.isArray(json) ? json : [];
    return list.toSpliced(key, 1, ...(child === undefined ? [] : [child]));
  }
  const object = isObject(json) ? json : {};
  if (child !== undefined) return { ...object, [key]: child };
  return Object.fromEntries(Object.entries(object).filter(([other]) => other !== key));
}

/** A place as the core names it: `exercise.goal[0].says`. */
export const placeOf = (path: Path): string =>
  `exercise${path.map((key) => (typeof key === 'number' ? `[${key}]` : `.${key}`)).join('')}`;

/** The way that a place names. */
export const pathTo = (place: string): Path =>
  [...place.matchAll(/\.(\w+)|\[(\d+)\]/g)].map(([, key, nth]) => key ?? Number(nth));

/** What fits into a line stands in one; anything else has a line for each of its parts. */
export function laidOut(json: Json, indent = '', before = indent.length): string {
  const line = inLine(json);
  // A comma may follow.
  if (before + line.length < WIDTH || typeof json !== 'object' || json === null) return line;
  const inner = `${indent}  `;
  const [open, close, lines] = Array.isArray(json)
    ? ['[', ']', json.map((item) => inner + laidOut(item, inner))]
    : ['{', '}', Object.entries(json).map(([key, value]) => property(key, value, inner))];
  return `${open}\n${lines.join(',\n')}\n${indent}${close}`;
}

function property(key: string, value: Json, indent: string): string {
  const name = `${indent}${JSON.stringify(key)}: `;
  return name + laidOut(value, indent, name.length);
}

function inLine(json: Json): string {
  if (Array.isArray(json)) return `[${json.map(inLine).join(', ')}]`;
  if (!isObject(json)) return JSON.stringify(json);
  const pairs = Object.entries(json).map(([key, value]) => `${JSON.stringify(key)}: ${inLine(value)}`);
  return pairs.length === 0 ? '{}' : `{ ${pairs.join(', ')} }`;
}

// Who takes part in a scenario.

export interface Cast {
  replicas: number;
  clients: number;
}

const USUAL: Cast = { replicas: 5, clients: 1 };

/** As many as it says, but never more than any run has: while it is being written it may say anything. */
export const castOf = ({ replicas, clients }: JsonObject, most: Cast): Cast => ({
  replicas: within(replicas, USUAL.replicas, most.replicas),
  clients: within(clients, USUAL.clients, most.clients),
});

const within = (given: Json | undefined, usual: number, most: number): number =>
  typeof given === 'number' ? Math.min(given, most) : usual;
