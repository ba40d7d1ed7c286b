/** A student's names: the ones that she has corrected, and a number that tells her from her namesakes. */
import { readWork, writeWork } from '../../state/browser/saved-work';
import { learnerKey, nameOfStudent, renameStudent } from '../../state/learner/student';
import { allStudents, earlierNamesOf } from './stored-work';
import { normalizeTag } from './task';

const orderOf = (id: string): number => Number(readWork(learnerKey('namesake-order', id))) || 0;

/** The page shows several spaces as one. */
const asSeen = (name: string): string => normalizeTag(name).replace(/\s+/g, ' ');

/** Everyone whose name looks like this one, in the order in which they got it. */
export function lookAlikesOf(name: string): string[] {
  const alike = allStudents().filter((id) => asSeen(nameOfStudent(id)) === asSeen(name));
  return alike.sort((one, other) => orderOf(one) - orderOf(other));
}

/** Such as " (2)", or nothing if only this student has her name. */
export function numberOf(id: string): string {
  const alike = lookAlikesOf(nameOfStudent(id));
  return alike.length > 1 && alike.includes(id) ? ` (${alike.indexOf(id) + 1})` : '';
}

/** Empty for a student without a name. */
export function shownNameOf(id: string): string {
  const name = nameOfStudent(id);
  return name === '' ? '' : name + numberOf(id);
}

export function giveName(name: string, id: string): void {
  const before = nameOfStudent(id);

  // Her answers state the name under which she gave them, and stay hers.
  if (before !== '' && normalizeTag(before) !== normalizeTag(name)) {
    const names = new Set([...earlierNamesOf(id), normalizeTag(before)]);
    const words = new URLSearchParams([...names].map((one) => ['name', one])).toString().replaceAll('&', ' ');
    writeWork(learnerKey('earlier-names', id), words, { asksBeforeClosing: false });
  }

  // She comes last, so that the others keep their numbers.
  const last = asSeen(before) === asSeen(name) ? undefined : lookAlikesOf(name).at(-1);
  if (last !== undefined)
    writeWork(learnerKey('namesake-order', id), String(orderOf(last) + 1), { asksBeforeClosing: false });

  renameStudent(name, id);
}
