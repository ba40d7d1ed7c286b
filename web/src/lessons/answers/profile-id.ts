/**
 * The random ID that a student's files carry. Her ID in this browser cannot serve, because every browser's first
 * student has the same one.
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

/** From now on, a file with this ID is hers without a question. */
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

/** Draws the ID when a file first needs it, so a profile from an earlier release gets one too. */
export function profileIdOf(id = student.peek()): string {
  const stored = storedProfileId(id);
  if (stored !== undefined) return stored;

  const drawn = randomId();
  setProfileId(drawn, id);
  return drawn;
}
