/**
 * Unicode spells "é" as one character or as two, and editors and keyboards differ. The core hashes a salt's bytes, so
 * the spelling is chosen here, where the platform has Unicode's tables.
 */

/** The core's limit, in characters. */
export const MAX_SALT_LENGTH = 1_000;

/** The spellings of one salt. The first decides the hidden seeds. */
export type Spellings = readonly [string, ...string[]];

/**
 * NFC comes first, as in new assignments. Older assignments derived their key from the salt as typed: `known` is that
 * spelling, if it matched the assignment's key.
 */
export function spellingsOf(salt: string, known?: string): Spellings {
  const first = known ?? salt.normalize('NFC');
  const others = new Set([salt.normalize('NFC'), salt.normalize('NFD'), salt]);
  return [first, ...[...others].filter((one) => one !== first && one.length <= MAX_SALT_LENGTH)];
}

/** The spelling of the salt from which an assignment's key was made, if there is one. */
export async function spellingFor(
  key: string,
  salt: string,
  keyOf: (salt: string) => string | null | Promise<string | null>,
): Promise<string | undefined> {
  for (const spelling of spellingsOf(salt)) if ((await keyOf(spelling)) === key) return spelling;
  return undefined;
}

/** Judges with the first spelling, and with the others only if the submission shows that it was made with another key. */
export async function judgedWithAny<T>(
  [first, ...others]: Spellings,
  judge: (salt: string) => T | Promise<T>,
  hasWrongSeed: (judged: T) => boolean,
): Promise<T> {
  const judged = await judge(first);
  for (const spelling of hasWrongSeed(judged) ? others : []) {
    const again = await judge(spelling);
    if (!hasWrongSeed(again)) return again;
  }
  return judged;
}

export const PRIVATE_FILE_ENDING = '.private.json';

/** The file with an assignment and its salt. */
export const isPrivateName = (name: string): boolean => /\.private[ (\d)-]*\.json$/i.test(name);

/** A browser numbers a second download. A file in a folder may be a student's. */
export const isSaltName = (name: string): boolean => !name.includes('/') && /salt[ (\d)-]*\.txt$/i.test(name);
