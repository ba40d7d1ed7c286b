/** Decides whose work a progress file is. A name alone never does, if there is work to mix up. */
import { digest } from '../../share/digest';
import { FIRST_STUDENT, nameOfStudent, student } from '../../state/learner/student';
import { studentsNamed, type Author } from '../answers/people';
import { profileIdsOf } from '../answers/profile-id';
import { canonicalJson } from '../answers/same-json';
import { allLearnerKeys, storedKeysOf } from '../answers/stored-work';
import { normalizeName } from '../answers/task';
import type { SavedProgress } from './format';

/** A file of release 2.0 has no profile's ID. Its content stands in, so that the same file is asked about only once. */
export const idOfFile = (saved: SavedProgress): string =>
  saved.profile ?? `file-${digest(canonicalJson(saved))}`;

export function authorOf(saved: SavedProgress, hasWork: (id: string) => boolean): Author {
  const current = student.peek();
  const everyone = [current, ...new Set(allLearnerKeys().flatMap(({ id }) => id ?? []))];

  // She may have said in the other browser that the two profiles are hers.
  const fileIds = [idOfFile(saved), ...(saved.work['joined-profiles']?.split(' ') ?? [])];
  const known = everyone.find((id) => profileIdsOf(id).some((one) => fileIds.includes(one)));
  if (known !== undefined) return { is: 'known', id: known };

  const namesakes = studentsNamed(saved.name);
  if (namesakes.some(hasWork)) return { is: 'unclear', ids: namesakes.filter(hasWork) };
  if (namesakes[0] !== undefined) return { is: 'known', id: namesakes[0] };

  const isNamed = nameOfStudent(current) !== '';
  if (isNamed && saved.name !== '') return { is: 'known', id: newAuthorOf(saved) };
  if (isNamed || hasWork(current)) return { is: 'unclear', ids: [current] };

  // The first student's assignments inherit practice answers, which the file's author may not have had.
  const isFree = current !== FIRST_STUDENT && profileIdsOf(current).length === 0;
  return { is: 'known', id: isFree ? current : newAuthorOf(saved) };
}

/** Not random, so that two tabs that open one person's files at the same moment add the same student. */
export function newAuthorOf(saved: SavedProgress): string {
  let id = digest(normalizeName(saved.name) || idOfFile(saved));
  while (storedKeysOf(id).length > 0) id = digest(id);
  return id;
}
