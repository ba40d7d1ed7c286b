/** The page's language and the coding language once shared a key. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { storeCodingLanguage, storedCodingLanguage } from '../../../src/state/learner/coding-language';
import { CHINESE, storePageLanguage, storedPageLanguage } from '../../../src/state/browser/language';

const OLD_KEY = 'raft-playground.language';
const stored = new Map<string, string>();

beforeEach(() => {
  stored.clear();
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: (key: string, text: string) => stored.set(key, text),
  });
});

afterEach(() => void vi.unstubAllGlobals());

const choices = () => [storedPageLanguage(), storedCodingLanguage()];

test('neither choice replaces the other', () => {
  storeCodingLanguage('python');
  expect(choices()).toEqual([undefined, 'python']);

  storePageLanguage(CHINESE);
  expect(choices()).toEqual([CHINESE, 'python']);

  storeCodingLanguage('javascript');
  expect(choices()).toEqual([CHINESE, 'javascript']);
  expect(stored.get('raft-playground.page-language')).toBe(CHINESE);
  expect(stored.get(OLD_KEY)).toBe('javascript');
});

test.for(['en', CHINESE])(
  '%s under the old key counts, also after a coding language is chosen',
  (language) => {
    stored.set(OLD_KEY, language);
    expect(choices()).toEqual([language, undefined]);

    storeCodingLanguage('python');
    expect(choices()).toEqual([language, 'python']);
  },
);

test('a new choice of the page language beats the old one', () => {
  stored.set(OLD_KEY, CHINESE);
  storePageLanguage('en');
  storeCodingLanguage('python');
  expect(choices()).toEqual(['en', 'python']);
});
