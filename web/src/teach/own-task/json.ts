/** Edits JSON one value at a time and formats it readably. Untouched values stay as they are. */
import { isObject } from '../../files/json-object';

export type Json = string | number | boolean | null | Json[] | JsonObject;
export interface JsonObject {
  [key: string]: Json;
}

/** Object keys and list indices that lead to a value. */
export type Path = readonly (string | number)[];

/** The max line width, where a value can be split. */
const WIDTH = 120;

/** Parses a JSON object. Returns null for anything else. */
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

/** Returns a copy with the value at a path replaced, or removed if `value` is undefined. */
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

/** Formats a path as the core does: `exercise.goal[0].says`. */
export const placeOf = (path: Path): string =>
  `exercise${path.map((key) => (typeof key === 'number' ? `[${key}]` : `.${key}`)).join('')}`;

/** The inverse of `placeOf`. */
export const pathTo = (place: string): Path =>
  [...place.matchAll(/\.(\w+)|\[(\d+)\]/g)].map(([, key, nth]) => key ?? Number(nth));

/** Puts a value on one line if it fits, and otherwise one item per line. */
export function laidOut(json: Json, indent = '', before = indent.length): string {
  const line = inLine(json);
  // Leave room for a comma.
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

export interface ClusterSize {
  replicas: number;
  clients: number;
}

const DEFAULT_SIZE: ClusterSize = { replicas: 5, clients: 1 };

/** Clamps the counts to the simulator's limits, since a draft can hold any number. */
export const clusterSizeOf = ({ replicas, clients }: JsonObject, max: ClusterSize): ClusterSize => ({
  replicas: within(replicas, DEFAULT_SIZE.replicas, max.replicas),
  clients: within(clients, DEFAULT_SIZE.clients, max.clients),
});

const within = (given: Json | undefined, usual: number, max: number): number =>
  typeof given === 'number' ? Math.min(given, max) : usual;
