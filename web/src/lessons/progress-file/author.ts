/**
 * Decides which student in this browser a progress file belongs to.
 *
 * A file carries the random ID of the profile that saved it, and a known ID settles the question. A name does not,
 * because two people may share one. So if a student with that name (a namesake) already has work, the page must ask.
 */
import { digest } from '../../share/digest';
import { FIRST_STUDENT, nameOfStudent, student } from '../../state/learner/student';
import { studentsNamed, type Author } from '../answers/people';
import { profileIdsOf } from '../answers/profile-id';
import { canonicalJson } from '../answers/same-json';
import { allLearnerKeys, storedKeysOf } from '../answers/stored-work';
import { normalizeName } from '../answers/task';
import type { SavedProgress } from './format';

/** A file of release 2.0 has no profile ID. The file's digest serves as one, so that the page asks only once. */
export const idOfFile = (saved: SavedProgress): string =>
  saved.profile ?? `file-${digest(canonicalJson(saved))}`;

export function authorOf(saved: SavedProgress, hasWork: (id: string) => boolean): Author {
  const current = student.peek();
  const everyone = [current, ...new Set(allLearnerKeys().flatMap(({ id }) => id ?? []))];

  // The file also lists the other profiles that its author has confirmed as hers.
  const fileIds = [idOfFile(saved), ...(saved.work['joined-profiles']?.split(' ') ?? [])];
  const known = everyone.find((id) => profileIdsOf(id).some((one) => fileIds.includes(one)));
  if (known !== undefined) return { is: 'known', id: known };

  const namesakes = studentsNamed(saved.name);
  if (namesakes.some(hasWork)) return { is: 'unclear', ids: namesakes.filter(hasWork) };
  if (namesakes[0] !== undefined) return { is: 'known', id: namesakes[0] };

  // No student here has the file's name. Two different names mean two people, but an empty name could be anyone's.
  const isNamed = nameOfStudent(current) !== '';
  if (isNamed && saved.name !== '') return { is: 'known', id: newAuthorOf(saved) };
  if (isNamed || hasWork(current)) return { is: 'unclear', ids: [current] };

  // The current profile has no name and no work, so the author can take it, unless it already has a profile ID. But she
  // never becomes the first student, whose assignments inherit practice answers. She might gain answers that way.
  const isFree = current !== FIRST_STUDENT && profileIdsOf(current).length === 0;
  return { is: 'known', id: isFree ? current : newAuthorOf(saved) };
}

/** An unused student ID. It is not random, so two tabs that open one person's files at once add the same student. */
export function newAuthorOf(saved: SavedProgress): string {
  let id = digest(normalizeName(saved.name) || idOfFile(saved));
  while (storedKeysOf(id).length > 0) id = digest(id);
  return id;
}
