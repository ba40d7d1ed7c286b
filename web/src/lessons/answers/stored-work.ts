/** Which keys of the browser's storage are one student's. */
import { objectIn, readWork, workKeys } from '../../state/browser/saved-work';
import { FIRST_STUDENT, nameOfStudent, readLearnerKey, student } from '../../state/learner/student';
import { isEarlierName } from './earlier-names';
import { answerIn, nameIn } from './store';
import { isSameTypedName } from './task';

type Stored = NonNullable<ReturnType<typeof readLearnerKey>>;

export const allLearnerKeys = (): Stored[] => workKeys().flatMap((key) => readLearnerKey(key) ?? []);

/** All of a student's keys. */
export const storedKeysOf = (id: string): Stored[] => allLearnerKeys().filter((one) => belongsTo(one, id));

export const hasStoredWork = (id = student.value): boolean => storedKeysOf(id).some(({ row }) => row.isWork);

/** Everyone who has a name or some work. */
export function allStudents(): string[] {
  const ids = new Set(allLearnerKeys().flatMap(({ id }) => id ?? []));
  return [...ids].filter((id) => nameOfStudent(id) !== '' || hasStoredWork(id)).sort();
}

const isFirstStudents = (name: string): boolean =>
  isSameTypedName(name, nameOfStudent(FIRST_STUDENT)) || isEarlierName(name, FIRST_STUDENT);

/** A task's key ends with a name, if the task depends on one. A coding step's ends with its title instead. */
const TASK_KEY =
  /^raft-playground\.(?:task-answer|task-draft|answer) (?!step )(?:exercise \w+|\w* (?:puzzles|replica)-\S+|\w* \{.*\}|\S+) (.*)$/s;

/** Under earlier releases, several people may have written to the first student's tasks. Each keeps their answers. */
function belongsTo({ key, id: owner }: Stored, id: string): boolean {
  const nameInKey = TASK_KEY.exec(key)?.[1];
  if (nameInKey === undefined) return owner === id;

  if (nameInKey !== '')
    return isFirstStudents(nameInKey) ? id === FIRST_STUDENT : isSameTypedName(nameInKey, nameOfStudent(id));

  // The first student's submissions contain this answer, whoever gave it.
  if (id !== FIRST_STUDENT) return false;
  const stored = objectIn(readWork(key));
  const author = nameIn(answerIn(stored['answer'] ?? stored));
  return author === '' || isFirstStudents(author);
}
