/**
 * Decides which student in this browser a progress file belongs to.
 *
 * A file carries the random ID of the profile that saved it, and a known ID settles the question. A name does not:
 * two people may share one, and one person may type hers in two ways. So if there is work to mix it with, the page asks.
 */
import { digest } from '../../share/digest';
import { FIRST_STUDENT, nameOfStudent, student } from '../../state/learner/student';
import { possibleAuthors, studentNamed, studentWithProfile, type Author } from '../answers/people';
import { profileIdsOf } from '../answers/profile-id';
import { canonicalJson } from '../answers/same-json';
import { storedKeysOf } from '../answers/stored-work';
import { normalizeName } from '../answers/task';
import type { SavedProgress } from './format';

/** A file of release 2.0 has no profile ID. The file's digest serves as one, so that the page asks only once. */
export const idOfFile = (saved: SavedProgress): string =>
  saved.profile ?? `file-${digest(canonicalJson(saved))}`;

export function authorOf(saved: SavedProgress, hasWork: (id: string) => boolean): Author {
  // The file also lists the other profiles that its author has confirmed as hers.
  const fileIds = [idOfFile(saved), ...(saved.work['joined-profiles']?.split(' ') ?? [])];
  const known = studentWithProfile(fileIds, saved.name);
  if (known !== undefined) return { is: 'known', id: known };

  const ids = possibleAuthors(saved.name, hasWork);
  if (ids.length > 0) return { is: 'unclear', ids };

  const namesake = studentNamed(saved.name);
  if (namesake !== undefined) return { is: 'known', id: namesake };

  const current = student.peek();
  if (nameOfStudent(current) !== '')
    return saved.name === '' ? { is: 'unclear', ids: [current] } : { is: 'known', id: newAuthorOf(saved) };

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
