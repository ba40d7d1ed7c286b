/**
 * The random ID that a student's files carry. Her ID in this browser cannot serve, because every browser's first
 * student has the same one.
 */
import { randomId } from '../../share/assignment-id';
import { isProfileId } from '../../share/profile-id';
import { readWork, writeWork } from '../../state/browser/saved-work';
import { prefixOfStudent, student } from '../../state/learner/student';

const profileIdKey = (id: string): string => `${prefixOfStudent(id)}profile-id`;

/** Undefined until the student has saved or opened a file. */
export function storedProfileId(id = student.peek()): string | undefined {
  const stored = readWork(profileIdKey(id));
  return isProfileId(stored) ? stored : undefined;
}

export function setProfileId(profileId: string, id = student.peek()): void {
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
