import type { Protocol } from '../protocol';
import { CS3700_CHECK } from './check';
import { submissionIn } from './folder';
import { CS3700_SEARCH } from './search';

export const CS3700: Protocol = {
  matches: async (path) => (await submissionIn(path)) !== undefined,
  here: () => submissionIn('.'),
  search: CS3700_SEARCH,
  check: CS3700_CHECK,
};

/** A single file, a zip or a nested folder. Its reader finds the program, or says why there is none. */
export const ANYTHING_ELSE: Protocol = {
  matches: () => Promise.resolve(true),
  search: CS3700_SEARCH,
  check: CS3700_CHECK,
};
