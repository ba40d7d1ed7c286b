/**
 * What went wrong in the program that made a link. It is the link's field `failure`, which changes nothing in the run,
 * so pages that do not know it open the link too. `crate/cluster/src/report/link.rs` writes the same JSON.
 */
import { quotationOf, unlessInvalid } from './quotation';
import { RUN_LIMITS, type SharedRun } from './shared-run';
import { integerAt, objectAt, textAt, ValidationError } from './untrusted';

/** A request or a membership change that has failed. Times are in µs, and `at` is when the program gave up. */
export type EarlierCall =
  /** `request` is its place among all requests of the run. */
  | { kind: 'request'; request: number; at: number }
  | { kind: 'configure'; voters: string[]; from: number; at: number };

/** Any other wait, such as `leader`, has only its error, which the page quotes. */
export type FailedCall = EarlierCall | { kind: 'wait'; text: string; at: number };

/** A link keeps this many earlier failures. */
export const MAX_EARLIER = 20;

/** The panic of a Rust test. */
export interface Panic {
  message: string;
  /** `tests/store.rs:12`. */
  place?: string;
  /** Whether the failed call caused it. */
  isOfCall: boolean;
  /** Whether it is the program's own, such as a failed assertion: neither a failed call nor our crate caused it. */
  isOfProgram?: true;
}

/** What the search of a Rust test with `faults()` has found. */
interface FoundFaults {
  /** "The test fails with seed 1 and one fault: …" */
  sentence: string;
  /** When the request was sent at which the first fault started, unless the test fails without one. */
  firstAt?: number;
}

export interface Failure {
  /** The hash of the link's moment. A page that shares the run again keeps this field, even if the run has changed. */
  hash: string;
  /** The last call that ended, if it failed. */
  call?: FailedCall;
  /** The last of the other failed requests and changes, oldest first. */
  earlier?: EarlierCall[];
  /** How many of those there were in all. */
  earlierCount?: number;
  panic?: Panic;
  faults?: FoundFaults;
}

/** The failure of a link at its own moment. A part that is damaged, or that a later version wrote, is left out. */
export function failureOf({ failure, moment }: SharedRun): Failure | null {
  const read = unlessInvalid(() => objectAt(failure, 'failure'));
  if (read?.['hash'] !== moment.hash) return null;

  const call = unlessInvalid(() => callOf(read['call'], moment.now));
  const panic = unlessInvalid(() => panicOf(read['panic']));
  const earlier = unlessInvalid(() => earlierOf(read, moment.now));
  if (!call && !panic && !earlier) return null;

  const faults = panic && unlessInvalid(() => faultsOf(read['faults'], moment.now));
  return {
    hash: moment.hash,
    ...(call && { call }),
    ...earlier,
    ...(panic && { panic }),
    ...(faults && { faults }),
  };
}

function faultsOf(value: unknown, now: number): FoundFaults {
  const { sentence, firstAt } = objectAt(value, 'faults');
  const faults: FoundFaults = { sentence: quotationOf(sentence, MAX_SENTENCE) };
  if (firstAt !== undefined) faults.firstAt = integerAt(firstAt, 'firstAt', now);
  return faults;
}

function earlierOf(
  { earlier: list, earlierCount }: Record<string, unknown>,
  now: number,
): Pick<Failure, 'earlier' | 'earlierCount'> | undefined {
  if (!Array.isArray(list) || list.length === 0) return undefined;

  const earlier: EarlierCall[] = [];
  for (const value of list.slice(-MAX_EARLIER)) {
    const call = callOf(value, now);
    if (!call || call.kind === 'wait') return undefined;
    earlier.push(call);
  }

  const count = integerAt(earlierCount, 'earlierCount', RUN_LIMITS.processed);
  return count < list.length ? undefined : { earlier, earlierCount: count };
}

function callOf(value: unknown, now: number): FailedCall | undefined {
  const call = objectAt(value, 'call');
  const at = integerAt(call['at'], 'at', now);

  switch (call['kind']) {
    case 'request':
      return { kind: 'request', request: integerAt(call['request'], 'request', RUN_LIMITS.processed), at };
    case 'configure':
      return {
        kind: 'configure',
        voters: votersOf(call['voters']),
        from: integerAt(call['from'], 'from', at),
        at,
      };
    case 'wait':
      return { kind: 'wait', text: quotationOf(call['text']), at };
    default:
      return undefined;
  }
}

function votersOf(value: unknown): string[] {
  if (!Array.isArray(value) || value.length === 0) throw new ValidationError('voters', 'is not a list');
  return value.map((voter: unknown) => textAt(voter, 'voters', 3));
}

function panicOf(value: unknown): Panic {
  const { message, place, isOfCall, isOfProgram } = objectAt(value, 'panic');
  const panic: Panic = { message: quotationOf(message), isOfCall: isOfCall === true };
  if (isOfProgram === true) panic.isOfProgram = true;
  if (place !== undefined) panic.place = quotationOf(place);
  return panic;
}

/** That is enough for four faults. */
const MAX_SENTENCE = 1000;
