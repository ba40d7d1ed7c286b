import { openCourseFailure } from '../cs3700/show';
import { openGoFailure } from '../go-test/show/open';
import type { FailureOpener } from './open-failure';

/** How to open each kind of stored failure. */
export const OPENERS = new Map<string, FailureOpener<never>>([
  ['cs3700', openCourseFailure],
  ['go-test', openGoFailure],
]);
