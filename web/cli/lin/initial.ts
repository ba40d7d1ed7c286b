import type { InitialValues } from '../../src/engine/pkg/raft_playground.js';
import { isObject } from '../../src/files/json-object';
import { MAX_HISTORY_BYTES } from '../../src/sources/histories/limits';
import { readText } from '../files';
import { Failure } from '../status';

/** Parses `--initial` (VALUE, KEY=VALUE or @FILE): the keys' values before the first operation. */
export async function readInitial(said: readonly string[]): Promise<InitialValues> {
  const [first] = said;
  if (said.length === 1 && first !== undefined && !/^@|=/.test(first)) return first;
  const values = new Map<string, string | null>();
  for (const one of said) {
    if (one.startsWith('@')) {
      for (const [key, value] of Object.entries(await readValues(one.slice(1)))) values.set(key, value);
      continue;
    }
    const equals = one.indexOf('=');
    if (equals < 0) throw new Failure(`--initial ${one} sets every key, so it must be the only --initial`);
    values.set(one.slice(0, equals), one.slice(equals + 1));
  }
  return Object.fromEntries(values);
}

async function readValues(file: string): Promise<Record<string, string | null>> {
  const text = await readText(file, MAX_HISTORY_BYTES);
  let values: unknown;
  try {
    values = JSON.parse(text);
  } catch {
    // Reported below.
  }
  const isValue = (value: unknown) => value === null || typeof value === 'string';
  if (isObject(values) && Object.values(values).every(isValue))
    return values as Record<string, string | null>;
  throw new Failure(`${file}: expected a JSON object of keys and values, such as {"x": "1"}`);
}
