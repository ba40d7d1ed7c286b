/** Checks of what programs pass, whatever the types say. Each throws a `Refused`. */
import { Refused } from './refused';

/** One day. */
const MAX_DURATION_MS = 86_400_000;

const MAX_TEXT_BYTES = 10_000;

export function checkDuration(ms: number, place: string): void {
  if (Number.isFinite(ms) && ms >= 0 && ms <= MAX_DURATION_MS) return;
  throw new Refused({ place, message: `expected a number from 0 to ${MAX_DURATION_MS}` });
}

export function checkText(text: unknown, place: string, adviceIfEmpty: string): void {
  if (typeof text !== 'string') throw new Refused({ place, message: 'expected a string' });
  if (/\p{Surrogate}/u.test(text)) throw new Refused({ place, message: 'it has half of a surrogate pair' });
  if (text === '') throw new Refused({ place, message: `it is empty: ${adviceIfEmpty}` });
}

/** For a request that does not pass through the core, which has the same limit. */
export function checkSize(text: string, place: string): void {
  const bytes = new TextEncoder().encode(text).length;
  if (bytes <= MAX_TEXT_BYTES) return;
  throw new Refused({ place, message: `${bytes} bytes are not allowed: at most ${MAX_TEXT_BYTES}` });
}

/** The ID of a real replica or client. `FFFF` stands for nobody. */
export function checkAddress(id: unknown, place: string): void {
  if (typeof id === 'string' && /^[\dA-F]{4}$/.test(id) && id !== 'FFFF') return;
  throw new Refused({ place, message: 'expected four uppercase hex digits other than FFFF, such as "00C1"' });
}

/** The core checks whether the replica exists. It only sees JSON, in which a promise is `{}`. */
export function checkReplica(name: unknown, place: string): void {
  if (name instanceof Promise) throw new Refused({ place, message: 'it is a promise: await it first' });
  checkText(name, place, 'pass a name such as "S1"');
}

export function checkReplicas(names: unknown, place: string): void {
  if (!Array.isArray(names)) throw new Refused({ place, message: 'expected an array of replicas' });
  for (const [nth, name] of names.entries()) checkReplica(name, `${place}[${nth}]`);
}

/** The arguments after a call's own, without the key and the collection that `forEach` and `map` add. */
export function extraArguments(rest: readonly unknown[]): unknown[] {
  const [key, collection] = rest;
  const isOfArray = typeof key === 'number' && Array.isArray(collection);
  const isCallback =
    rest.length === 2 && (isOfArray || collection instanceof Set || collection instanceof Map);

  return isCallback ? [] : rest.filter((argument) => argument !== undefined);
}

/** A call that ignored an argument would let a test pass without the fault that it names. */
export function checkNoMore(rest: readonly unknown[], call: string, takes: string): void {
  if (extraArguments(rest).length > 0) throw new Refused({ place: call, message: `it takes ${takes}` });
}

/** A promise and the text "false" are both truthy, so a wait for either would be over at once. */
export function checkedBoolean(result: unknown, place: string): boolean {
  if (typeof result === 'boolean') return result;

  if (result instanceof Promise) {
    // Nobody else has this promise, so its rejection would end the program.
    result.catch(() => undefined);
    throw new Refused({ place, message: 'it returned a promise: pass a function that is not async' });
  }
  throw new Refused({
    place,
    message: `it must return true or false, but its result has the type ${typeof result}`,
  });
}

/** False for an array, a map or a promise, whose contents JSON would not keep. */
export function isObject(value: unknown): value is object {
  return Object.prototype.toString.call(value) === '[object Object]';
}

export function checkObject(value: unknown, place: string): void {
  if (!isObject(value)) throw new Refused({ place, message: 'expected an object' });
}

/** An object as JSON keeps it. Keys that are `undefined` are gone, and the caller's later changes do not reach it. */
export function jsonCopy<T extends object>(value: T, place: string): T {
  checkObject(value, place);

  try {
    return JSON.parse(JSON.stringify(value)) as T;
  } catch (thrown) {
    throw new Refused({ place, message: `it cannot be written as JSON: ${String(thrown)}` });
  }
}
