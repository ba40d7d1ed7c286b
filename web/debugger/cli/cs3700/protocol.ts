import type { Protocol } from '../protocol';
import { COURSE_CHECK } from './check';
import { submissionIn } from './folder';
import { COURSE_SEARCH } from './search';

export const COURSE: Protocol = {
  matches: async (path) => (await submissionIn(path)) !== undefined,
  here: () => submissionIn('.'),
  search: COURSE_SEARCH,
  check: COURSE_CHECK,
};

/** A single file, a zip or a nested folder. Its reader finds the program, or says why there is none. */
export const ANYTHING_ELSE: Protocol = {
  matches: () => Promise.resolve(true),
  search: COURSE_SEARCH,
  check: COURSE_CHECK,
};
