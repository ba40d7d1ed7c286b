/** Gives a student her name, and a number that tells her from her namesakes. */
import { readWork, writeWork } from '../../state/browser/saved-work';
import { learnerKey, nameOfStudent, renameStudent } from '../../state/learner/student';
import { addEarlierName } from './earlier-names';
import { allStudents } from './stored-work';
import { isSameTypedName, normalizeName } from './task';

/** It is stored once a name is shared, so that it stays when a namesake leaves. */
const storedNumberOf = (id: string): number => Number(readWork(learnerKey('namesake-number', id))) || 1;

/** The page shows several spaces as one. */
const asSeen = (name: string): string => normalizeName(name).replace(/\s+/g, ' ');

/** Everyone whose name looks like this one, with their numbers, in that order. */
function numbered(name: string): Map<string, number> {
  const alike = allStudents().filter((id) => asSeen(nameOfStudent(id)) === asSeen(name));
  alike.sort((one, other) => storedNumberOf(one) - storedNumberOf(other));

  // Earlier releases stored no numbers.
  const numbers = new Map<string, number>();
  let last = 0;
  for (const id of alike) {
    last = Math.max(last + 1, storedNumberOf(id));
    numbers.set(id, last);
  }
  return numbers;
}

export const lookAlikesOf = (name: string): string[] => [...numbered(name).keys()];

/** Such as " (2)", or nothing if only this student has her name. */
export function numberOf(id: string): string {
  const numbers = numbered(nameOfStudent(id));
  return numbers.size > 1 && numbers.has(id) ? ` (${numbers.get(id)})` : '';
}

/** Empty for a student without a name. */
export function shownNameOf(id: string): string {
  const name = nameOfStudent(id);
  return name === '' ? '' : name + numberOf(id);
}

export function giveName(name: string, id: string): void {
  const before = nameOfStudent(id);
  if (before !== '' && !isSameTypedName(before, name)) addEarlierName('corrected', before, id);

  if (asSeen(before) !== asSeen(name)) {
    const last = Math.max(0, ...numbered(name).values());
    const number = last === 0 ? null : String(last + 1);
    writeWork(learnerKey('namesake-number', id), number, { asksBeforeClosing: false });
  }

  renameStudent(name, id);
}
