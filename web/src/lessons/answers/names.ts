/** Sets and shows a student's name. Students whose names look the same get numbers: "Ann Lee (1)", "Ann Lee (2)". */
import { readWork, writeWork } from '../../state/browser/saved-work';
import { learnerKey, nameOfStudent, renameStudent } from '../../state/learner/student';
import { addEarlierName } from './earlier-names';
import { allStudents } from './stored-work';
import { isSameTypedName, normalizeName } from './task';

/** The number is stored, so that it does not change when another student with the same name is removed. */
const storedNumberOf = (id: string): number => Number(readWork(learnerKey('namesake-number', id))) || 1;

/** The page shows several spaces as one. */
const asDisplayed = (name: string): string => normalizeName(name).replace(/\s+/g, ' ');

/** The number of each student whose name looks like this one, by ID. The lowest number comes first. */
function numbersForName(name: string): Map<string, number> {
  const alike = allStudents().filter((id) => asDisplayed(nameOfStudent(id)) === asDisplayed(name));
  alike.sort((one, other) => storedNumberOf(one) - storedNumberOf(other));

  // Earlier releases stored no numbers, so several students may have the default of 1. They become 1, 2, 3 and so on.
  const numbers = new Map<string, number>();
  let last = 0;
  for (const id of alike) {
    last = Math.max(last + 1, storedNumberOf(id));
    numbers.set(id, last);
  }
  return numbers;
}

export const lookAlikesOf = (name: string): string[] => [...numbersForName(name).keys()];

/** Such as " (2)", or nothing if only this student has her name. */
export function numberOf(id: string): string {
  const numbers = numbersForName(nameOfStudent(id));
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

  if (asDisplayed(before) !== asDisplayed(name)) {
    const last = Math.max(0, ...numbersForName(name).values());
    const number = last === 0 ? null : String(last + 1);
    writeWork(learnerKey('namesake-number', id), number, { asksBeforeClosing: false });
  }

  renameStudent(name, id);
}
