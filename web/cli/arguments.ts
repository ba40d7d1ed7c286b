/** Reads and checks the values of options and operands. */
import { isBadInput } from '../src/engine/core/core';
import { Failure } from './status';

/** The single file argument of a command. */
export function oneFile(command: string, what: string, [file, ...more]: string[]): string {
  if (file === undefined || more.length > 0) {
    throw new Failure(`${command} needs one ${what}: a file, or -`);
  }
  return file;
}

/** The latest time in any run, in ms. Scenarios have the same limit. */
const LATEST = 1e9;

/** Such as 5s or 250ms. */
export const TIME_WITH_UNIT = /^(\d*\.?\d+) ?(ms|s)$/;

/** Parses an option that holds a time in ms. */
export function moment(name: string, text: string | undefined): number | undefined {
  if (text === undefined) return undefined;

  const [, amount = text, unit] = TIME_WITH_UNIT.exec(text) ?? [];
  const value = unit === 's' ? Number(`${amount}e3`) : numeral(amount);
  if (value >= 0 && value <= LATEST) return value;
  throw new Failure(`--${name} is "${text}": expected a number from 0 to ${LATEST}`);
}

/** Round and do not truncate: 1029.12 ms become 1029119.99… µs in floating point. */
export const microseconds = (ms: number): number => Math.round(ms * 1000);

/** Parses an option that holds a whole number within limits. */
export function whole(name: string, text: string, min: number, max: number): number {
  const value = numeral(text);
  if (Number.isInteger(value) && value >= min && value <= max) return value;
  throw new Failure(`--${name} is "${text}": expected a whole number from ${min} to ${max}`);
}

export function seedOf(text: string | undefined): number | undefined {
  return text === undefined ? undefined : whole('seed', text, 0, Number.MAX_SAFE_INTEGER);
}

const numeral = (text: string): number => (text.trim() === '' ? NaN : Number(text));

/** Runs `work`, and turns the core's BadInput into a Failure that names the file. */
export function reading<T>(file: string, work: () => T): T {
  try {
    return work();
  } catch (thrown) {
    if (isBadInput(thrown)) throw new Failure(`${file}: ${thrown.place}: ${thrown.message}`);
    throw thrown;
  }
}
