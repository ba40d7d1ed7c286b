/** Finds answers that a submission leaves out because they were given under another name. */
import type { Course } from '../../share/course';
import { objectIn, workKeys } from '../../state/saved-work';
import { answerOf } from './store';
import { answerKey, isSameTag, legacyKey, PERSONAL_KINDS, type Answerable } from './task';

export function otherNamesIn({ exercises, key = '' }: Course, tag: string): string[] {
  const tasks = exercises.flatMap((one) => {
    const exercise = 'id' in one ? one.id : one.text;
    return PERSONAL_KINDS.map((kind) => ({ exercise, key, kind }));
  });
  const keys = workKeys();

  const names = new Map<string, string>();
  for (const task of tasks) {
    for (const student of studentsOf(task, keys)) {
      if (student === '' || isSameTag(student, tag)) continue;
      const answer = answerOf({ ...task, tag: student });
      if (answer === null) continue;

      // The key has the name in lower case, and the file has it as typed.
      const typed = objectIn(answer.text)['tag'];
      names.set(student, typeof typed === 'string' ? typed : student);
    }
  }
  return [...names.values()];
}

/** A key ends with the student's name. */
function studentsOf(unnamed: Answerable, keys: readonly string[]): string[] {
  return [answerKey(unnamed), legacyKey(unnamed)].flatMap((prefix) =>
    keys.filter((key) => key.startsWith(prefix)).map((key) => key.slice(prefix.length)),
  );
}
