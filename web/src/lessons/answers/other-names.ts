/** Finds the answers that a student gave before correcting their name, to tasks that depend on it. */
import type { Assignment } from '../../share/assignment';
import { workKeys } from '../../state/browser/saved-work';
import { answerOf } from './store';
import { answerKey, isSameTypedName, legacyKey, PERSONAL_KINDS, type Answerable } from './task';
import { isHeir, ORIGINAL_OWNER, ownerIn } from './owner';
import { studentNameIn } from './student-name';

export function otherNamesIn(assignment: Assignment, studentName: string): string[] {
  const { exercises, key = '' } = assignment;
  const owner = ownerIn(assignment);
  const tasks = exercises.flatMap((one) => {
    const exercise = 'id' in one ? one.id : one.text;
    return PERSONAL_KINDS.map((kind) => ({ exercise, key, kind, owner }));
  });
  const keys = workKeys();

  const names = new Map<string, string>();
  for (const task of tasks) {
    for (const student of studentsOf(task, keys)) {
      if (student === '' || isSameTypedName(student, studentName)) continue;
      const answer = answerOf({ ...task, studentName: student });
      if (answer === null) continue;

      // The key has the name in lower case, and the file has it as typed.
      names.set(student, studentNameIn(answer.text) ?? student);
    }
  }
  return [...names.values()];
}

/** A key ends with the student's name. */
function studentsOf(unnamed: Answerable, keys: readonly string[]): string[] {
  const prefixes: string[] = [answerKey(unnamed)];
  if (isHeir(unnamed.owner))
    prefixes.push(answerKey({ ...unnamed, owner: ORIGINAL_OWNER }), legacyKey(unnamed));

  return prefixes.flatMap((prefix) =>
    keys.filter((key) => key.startsWith(prefix)).map((key) => key.slice(prefix.length)),
  );
}
