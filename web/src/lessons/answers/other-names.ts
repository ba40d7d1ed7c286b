/**
 * Some tasks are generated from the student's name, so their answers are stored by name. An answer given as "Annie"
 * is not in the submission of "Ann Lee". This finds such other names, so that the page can tell the student.
 */
import type { Assignment } from '../../share/assignment';
import { workKeys } from '../../state/browser/saved-work';
import { answerOf } from './store';
import { answerKey, isSameTypedName, legacyKey, PERSONAL_KINDS, type Answerable } from './task';
import { isHeir, ORIGINAL_OWNER, ownerIn } from './owner';
import { studentNameIn } from './student-name';
import { withTaskName } from './task-name';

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
    const used = withTaskName({ ...task, studentName }).studentName!;
    for (const name of namesInKeys(task, keys)) {
      if (name === '' || isSameTypedName(name, used)) continue;

      const answer = answerOf({ ...task, studentName: name });
      if (answer === null) continue;

      // The key has the name in lower case, and the file has it as typed.
      names.set(name, studentNameIn(answer.text) ?? name);
    }
  }
  return [...names.values()];
}

/** An answer's key ends with the student's name. So the task's key without a name is a prefix of all the others. */
function namesInKeys(unnamed: Answerable, keys: readonly string[]): string[] {
  const prefixes: string[] = [answerKey(unnamed)];
  if (isHeir(unnamed.owner))
    prefixes.push(answerKey({ ...unnamed, owner: ORIGINAL_OWNER }), legacyKey(unnamed));

  return prefixes.flatMap((prefix) =>
    keys.filter((key) => key.startsWith(prefix)).map((key) => key.slice(prefix.length)),
  );
}
