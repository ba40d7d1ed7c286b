/**
 * Test files of CS 3700 that a person has opened on the stage or added to the list of tests. They are in
 * that list and in the menu of scenarios, beside those that come with the page. The browser keeps them
 * until the person removes them.
 */
import { signal } from '@preact/signals';
import { isTestFile } from '../../files/test-file';
import { embedded, writeStorage, readStorage } from '../browser/storage';
import { readOnly } from '../read-only';

export interface OwnTest {
  /** A new text gets a new id, even if the name is the same. */
  id: string;
  name: string;
  text: string;
}

const STORAGE_KEY = 'raft-playground.own-tests';

/** Max characters of all tests together, as JSON. Browsers allow about 5 million for the whole site. */
const MAX_CHARACTERS = 2_000_000;
const LONGEST_NAME = 200;

let lastNumber = 0;

/** The stored text when this tab last read it: another tab may add or remove tests. */
let lastStoredText = readStoredText();

const state = {
  ownTests: signal<readonly OwnTest[]>(parseTests(lastStoredText, [])),
};

export const { ownTests } = readOnly(state);

/** Adds a test, which replaces one of the same name. Adding the same test again does nothing. */
export function storeTest(name: string, text: string): void {
  const before = currentTests();
  if (before.some((test) => test.name === name && test.text === text)) return;
  storeTests([...before.filter((test) => test.name !== name), withNewId({ name, text })]);
}

export function removeTest(id: string): void {
  storeTests(currentTests().filter((test) => test.id !== id));
}

/**
 * Adds a test that came with a link. It never replaces one of the person's own tests: if the
 * name is taken, it gets another.
 */
export function storeSharedTest(name: string, text: string): void {
  if (!isTestFile(text)) return;
  storeTest(
    name === '' ? nameOfPasted(text) : nameOf(text, (nth) => (nth === 1 ? name : `${name}-${nth}`)),
    text,
  );
}

/** A name for a test that came without one. */
export const nameOfPasted = (text: string): string => nameOf(text, (nth) => `pasted-${nth}`);

/** The name that this text already has in the list, or else the first free one. */
function nameOf(text: string, named: (nth: number) => string): string {
  const before = ownTests.peek();
  const known = before.find((test) => test.text === text);
  if (known) return known.name;
  const isFree = (name: string): boolean => before.every((test) => test.name !== name);
  let nth = 1;
  while (!isFree(named(nth))) nth++;
  return named(nth);
}

/** Keeps fields that a later version has added. */
function withNewId(test: Omit<OwnTest, 'id'>): OwnTest {
  lastNumber += 1;
  return { ...test, id: `own:${lastNumber}` };
}

/** The current list, with the changes of other tabs. */
function currentTests(): readonly OwnTest[] {
  const now = readStoredText();
  return now === lastStoredText ? ownTests.peek() : parseTests(now, ownTests.peek());
}

/** Stores the tests. If there is no room for all, the oldest go, but never the newest. */
function storeTests(tests: readonly OwnTest[]): void {
  const written = tests.map((test) => JSON.stringify({ ...test, id: undefined }));
  let first = 0;
  for (let room = written.join().length; room > MAX_CHARACTERS && first < tests.length - 1; first++) {
    room -= written[first]!.length + 1;
  }
  state.ownTests.value = tests.slice(first);
  writeStorage(STORAGE_KEY, `[${written.slice(first).join()}]`);
  // Storage may have refused it.
  lastStoredText = readStoredText();
}

function readStoredText(): string | null {
  return embedded ? null : readStorage(STORAGE_KEY);
}

/** Parses the stored text, which another version or the user may have written. Known tests keep their ids. */
function parseTests(json: string | null, known: readonly OwnTest[]): readonly OwnTest[] {
  let found: unknown;
  try {
    found = JSON.parse((json ?? '').length <= MAX_CHARACTERS + 2 ? (json ?? '[]') : '[]');
  } catch {
    return [];
  }
  if (!Array.isArray(found)) return [];
  const tests = (found as unknown[]).filter(isNamedTest);
  return tests.map(
    (one) => known.find(({ name, text }) => name === one.name && text === one.text) ?? withNewId(one),
  );
}

function isNamedTest(value: unknown): value is Omit<OwnTest, 'id'> {
  if (typeof value !== 'object' || value === null || !('name' in value && 'text' in value)) return false;
  const { name, text } = value;
  if (typeof name !== 'string' || name.length > LONGEST_NAME || typeof text !== 'string') return false;
  try {
    return isTestFile(text);
  } catch {
    return false;
  }
}
