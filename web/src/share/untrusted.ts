/**
 * Validates untrusted JSON. Each function returns the expected value, or reports what is wrong and where. `valibot`
 * would take a list for an object, and drop some unknown fields.
 */
import { isObject } from '../files/json-object';
import type { BadInput } from '../engine/protocol/protocol';

/** Thrown by validators and caught by `readJson`. */
export class ValidationError extends Error {
  readonly place: string;

  constructor(place: string, message: string) {
    super(message);
    this.place = place;
  }
}

/** Parses JSON of up to `max` bytes. Refuses missing, invalid or oversized values, and names their place. */
export function readJson<T>(
  json: string,
  place: string,
  max: number,
  read: (value: unknown, place: string) => T,
): T | BadInput {
  if (json.length > max) return { place, message: `exceeds the limit of ${max} bytes` };
  let value: unknown;
  try {
    value = JSON.parse(json);
  } catch {
    return { place, message: 'is damaged: it is not valid JSON' };
  }
  try {
    return read(value, place);
  } catch (thrown) {
    if (thrown instanceof ValidationError) return { place: thrown.place, message: thrown.message };
    throw thrown;
  }
}

export function objectAt(value: unknown, place: string): Readonly<Record<string, unknown>> {
  if (!isObject(value)) throw new ValidationError(place, 'is missing or not an object');
  return value;
}

/** An object that has at least these keys. */
export function objectWith(
  value: unknown,
  place: string,
  needed: readonly string[],
): Readonly<Record<string, unknown>> {
  const object = objectAt(value, place);
  const missing = needed.find((key) => !Object.hasOwn(object, key));
  if (missing !== undefined) throw new ValidationError(`${place}.${missing}`, 'is missing');
  return object;
}

/** Fields that a later version may have added. They are written back, so an older page loses nothing. */
export type UnknownFields = Readonly<Record<string, unknown>>;

/** The max nesting of unknown fields, because they are serialized recursively. */
const MAX_DEPTH = 32;

export function unknownFields(object: UnknownFields, place: string, known: readonly string[]): UnknownFields {
  const others = Object.entries(object).filter(([key]) => !known.includes(key));
  for (const [key, part] of others) {
    if (isDeeper(part, MAX_DEPTH)) {
      throw new ValidationError(`${place}.${key.slice(0, 40)}`, `is nested more than ${MAX_DEPTH} deep`);
    }
  }
  return Object.fromEntries(others);
}

export function isDeeper(value: unknown, than: number): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return than === 0 || Object.values(value).some((inner) => isDeeper(inner, than - 1));
}

export function listAt<Item>(
  value: unknown,
  place: string,
  read: (item: unknown, place: string) => Item,
  max = Infinity,
): Item[] {
  if (!Array.isArray(value)) throw new ValidationError(place, 'is missing or not a list');
  if (value.length > max) throw new ValidationError(place, `has more than ${max} items`);
  return value.map((item: unknown, nth) => read(item, `${place}[${nth}]`));
}

export function integerAt(value: unknown, place: string, max: number): number {
  if (typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= max) return value;
  throw new ValidationError(place, `is not a whole number from 0 to ${max}`);
}

export function textAt(value: unknown, place: string, max: number): string {
  if (typeof value !== 'string') throw new ValidationError(place, 'is not a string');
  if (value.length > max) throw new ValidationError(place, `has more than ${max} characters`);
  return value;
}
