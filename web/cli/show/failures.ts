import { openCourseFailure } from '../cs3700/show';
import { openGoFailure } from '../go-test/show/open';
import { Failure } from '../status';
import type { FailureOpener } from './open-failure';

const refuse: FailureOpener<{ kind: string; reason: string }> = ({ reason }) =>
  Promise.reject(new Failure(reason));

/** How to open each kind of stored failure. */
export const OPENERS = new Map<string, FailureOpener<never>>([
  ['cs3700', openCourseFailure],
  ['go-test', openGoFailure],
  ['no replay', refuse],
]);
