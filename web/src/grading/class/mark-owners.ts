/**
 * An override belongs to a student and an answer, whether the file came in an export or by itself. A single file has
 * only a name. So if two uploaders share that name, an override stays where the teacher gave it.
 */
import { indexBy } from './index-by';
import { isOverride, latestMarks, taskId, type Mark, type Markable, type Marks } from './marks';
import { keyOfName } from './names';

interface Named {
  assignment: string;
  name: string;
  uploader?: string | undefined;
}

/** Moodle numbers its students anew for each assignment. */
export const keyOfStudent = ({ assignment, name }: Named): string =>
  JSON.stringify([assignment, keyOfName(name)]);

export const accountsOf = (same: readonly Named[] = []): string[] => [
  ...new Set(same.flatMap(({ uploader }) => uploader ?? [])),
];

/** Gives a student's latest override to the answer in the export, and to the same answer in a single file. */
export function marksForClass(files: readonly Markable[], marks: Marks): Marks {
  const overrides = [...marks.values()].filter(isOverride);
  if (overrides.length === 0) return marks;

  const byStudent = indexBy([...files.map(taskId), ...overrides], (id) => [keyOfStudent(id)]);
  const copies = overrides.flatMap((mark): Mark[] => {
    const same = byStudent.get(keyOfStudent(mark))!;
    const accounts = accountsOf(same);
    if (accounts.length > 1 || same.some(({ namesake }) => namesake)) return [];

    return [undefined, ...accounts].map((uploader) => ({ ...mark, uploader }));
  });
  return latestMarks([...marks.values(), ...copies]);
}
