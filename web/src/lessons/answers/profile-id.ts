/**
 * A profile is a student's name and work in one browser. The files that she saves carry the profile's random ID, so
 * that the page can recognize them as hers. If she works in two browsers, she has two profiles, and can join them.
 *
 * The parameter `id` is another ID: the student's in this browser. Files cannot use that one, because it is the same
 * for the first student of every browser.
 */
import { randomId } from '../../share/assignment-id';
import { isProfileId } from '../../share/profile-id';
import { readWork, writeWork } from '../../state/browser/saved-work';
import { learnerKey, student } from '../../state/learner/student';

const profileIdKey = (id: string) => learnerKey('profile-id', id);
const joinedKey = (id: string) => learnerKey('joined-profiles', id);

/** Undefined until the student has saved or opened a file. */
export function storedProfileId(id = student.peek()): string | undefined {
  const stored = readWork(profileIdKey(id));
  return isProfileId(stored) ? stored : undefined;
}

/** Her own ID, and those of the other profiles whose work she has joined with hers. */
export function profileIdsOf(id: string): string[] {
  const joined = readWork(joinedKey(id))?.split(' ') ?? [];
  return [storedProfileId(id) ?? '', ...joined].filter((one) => one !== '');
}

/** From now on, the page treats a file with this profile ID as hers, without asking. */
export function joinProfile(profileId: string, id: string): void {
  const joined = readWork(joinedKey(id))?.split(' ') ?? [];
  if (!joined.includes(profileId))
    writeWork(joinedKey(id), [...joined, profileId].join(' '), { asksBeforeClosing: false });
}

export function setProfileId(profileId: string, id = student.peek()): void {
  // Her earlier files stay hers.
  const before = storedProfileId(id);
  if (before !== undefined && before !== profileId) joinProfile(before, id);

  writeWork(profileIdKey(id), profileId, { asksBeforeClosing: false });
}

/** Creates the ID when a file first needs it, so a profile from an earlier release gets one too. */
export function profileIdOf(id = student.peek()): string {
  const stored = storedProfileId(id);
  if (stored !== undefined) return stored;

  const created = randomId();
  setProfileId(created, id);
  return created;
}
