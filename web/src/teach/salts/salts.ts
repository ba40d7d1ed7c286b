/**
 * Stores the salts of a teacher's assignments. A salt is a secret that hides an assignment's answers, so what students
 * get never contains it. By default the browser stores it, because submissions arrive weeks later, and predictions,
 * bugs and timeouts cannot be graded without it.
 */
import { computed, effect, signal, untracked } from '@preact/signals';
import { examine } from '../../lessons/exercise/examiner';
import type { Assignment } from '../../share/assignment';
import { spellingFor } from '../../share/salt-spellings';
import { markDownloaded } from '../../state/browser/saved-work';
import { readOnly } from '../../state/read-only';
import { isFilesOnly, readSecret, SALT_LIST_KEY, SALT_PREFIX, saltKeys, writeSecret } from './secret-storage';
import { sharedVersion } from './shared-version';

const CURRENT_KEY = SALT_PREFIX;
const PUBLISHED_KEY = SALT_LIST_KEY;

/** The max number of stored salts. The oldest are dropped. */
const MAX_SALTS = 200;

const storedSalt = computed(() => readSecret(CURRENT_KEY) ?? '');

const state = {
  /** The salt of the assignment being set up. */
  formSalt: signal(storedSalt.peek()),
};

export const { formSalt } = readOnly(state);

// All tabs share the salt: it follows the stored one, and a change in this tab is stored.
effect(() => changeFormSalt(storedSalt.value));
effect(() => {
  const typed = formSalt.value;
  if (typed !== storedSalt.peek()) untracked(() => writeSecret(CURRENT_KEY, typed || null));
});

export function changeFormSalt(salt: string): void {
  state.formSalt.value = salt;
}

export const generateFormSalt = (): void => changeFormSalt(freshSalt());

/** Holds the salt of an assignment that is not in the form. */
export const saltKeyOf = (identity: string) => `${CURRENT_KEY} ${identity}` as const;

const otherSaltKeys = () => saltKeys().filter((key) => key.startsWith(saltKeyOf('')));

export const markSaltDownloaded = (): void => markDownloaded([CURRENT_KEY, PUBLISHED_KEY]);

/** Whitespace around a salt is ignored. An assignment without a salt has no secrets. */
export const isBlank = (text: string): boolean => text.trim() === '';

/** 20 letters and digits: about 100 bits. Letters that look like others are left out. */
export function freshSalt(): string {
  const letters = 'abcdefghijkmnpqrstuvwxyz23456789';
  const random = crypto.getRandomValues(new Uint8Array(20));
  return Array.from(random, (byte) => letters[byte % letters.length]).join('');
}

/** The salt of a published assignment. */
export interface PublishedSalt {
  title: string;
  /** The assignment key derived from the salt. */
  key: string;
  salt: string;
}

export const publishedSalts = computed(read);

/** Rereads storage first: other tabs may have added or cleared salts. */
export function storeSalt(title: string, key: string, salt: string): void {
  const each = new Map(read().map((one) => [one.key, one]));
  // Preserve fields that a later version has added.
  const its = { ...each.get(key), title, key, salt };
  // Move it to the end, as the newest.
  each.delete(key);
  writeSecret(PUBLISHED_KEY, JSON.stringify([...each.set(key, its).values()].slice(-MAX_SALTS)));
}

/** Every salt that this browser has, for any assignment. */
export const knownSalts = (): string[] => [
  formSalt.value,
  ...publishedSalts.value.map((one) => one.salt),
  ...otherSaltKeys().flatMap((key) => readSecret(key) ?? []),
];

export const hasStoredSalts = (): boolean =>
  formSalt.value !== '' || publishedSalts.value.length > 0 || otherSaltKeys().length > 0;

/** Clears all stored salts, for shared computers. */
export function forgetSalts(): void {
  changeFormSalt('');
  for (const key of otherSaltKeys()) writeSecret(key, null);
  writeSecret(PUBLISHED_KEY, null);
}

/** The salt of an assignment published from this browser. */
export const saltOf = ({ key }: Assignment): string | undefined =>
  publishedSalts.value.find((one) => one.key === key)?.salt;

/** The shared version of the assignment in the form, if only a file has its salt. */
export function awaitingSalt(): Assignment | null {
  const shared = sharedVersion.value;
  return isFilesOnly.value && shared?.key !== undefined && saltOf(shared) === undefined ? shared : null;
}

/** The spelling of this salt in an assignment published from this browser. */
export const storedSpelling = (text: string): string | undefined =>
  publishedSalts.value.findLast((one) => one.salt.trim().normalize() === text.trim().normalize())?.salt;

/** The spelling of the salt that produces `key`. If the core fails, shows an error and assumes a match. */
export const spellingOfKey = (key: string, text: string): Promise<string | undefined> =>
  spellingFor(key, text, async (salt) => (await examine({ ask: 'key', salt })) ?? key);

function read(): PublishedSalt[] {
  try {
    const found: unknown = JSON.parse(readSecret(PUBLISHED_KEY) ?? '[]');
    return Array.isArray(found) ? (found as unknown[]).filter(isPublishedSalt) : [];
  } catch {
    return [];
  }
}

function isPublishedSalt(value: unknown): value is PublishedSalt {
  const { title, key, salt } = (value ?? {}) as Partial<PublishedSalt>;
  return [title, key, salt].every((text) => typeof text === 'string');
}

/** Whether this browser knows that the assignment was made with another salt than `typed`. */
export function isOtherSalt(assignment: Assignment, typed: string): boolean {
  const now = typed.trim().normalize();
  if (assignment.key === undefined) return now !== '';

  const earlier = saltOf(assignment);
  return earlier !== undefined && earlier.trim().normalize() !== now;
}
