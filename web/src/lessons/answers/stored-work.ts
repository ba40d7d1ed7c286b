/**
 * Finds the keys in the browser's storage that belong to one student.
 *
 * Most keys contain the student's ID. The exception is the browser's first student, who still uses the keys of releases
 * up to 1.1. Several people may have shared those, so the name in a task's key or answer decides whose it is.
 */
import { objectIn, readWork, workKeys } from '../../state/browser/saved-work';
import { FIRST_STUDENT, nameOfStudent, readLearnerKey, student } from '../../state/learner/student';
import { isEarlierName } from './earlier-names';
import { answerIn, nameIn } from './store';
import { isSameTypedName } from './task';

type LearnerEntry = NonNullable<ReturnType<typeof readLearnerKey>>;

export const allLearnerKeys = (): LearnerEntry[] => workKeys().flatMap((key) => readLearnerKey(key) ?? []);

/** All of a student's keys. */
export const storedKeysOf = (id: string): LearnerEntry[] =>
  allLearnerKeys().filter((one) => belongsTo(one, id));

/** Opening an exercise stores a blank draft, which is no work yet. */
const isWork = ({ key, row }: LearnerEntry): boolean =>
  row.isWork === true && !(row.travels === 'draft' && objectIn(readWork(key))['blank'] === true);

export const hasStoredWork = (id = student.value): boolean => storedKeysOf(id).some(isWork);

/** Everyone who has a name or some work. */
export function allStudents(): string[] {
  const ids = new Set(allLearnerKeys().flatMap(({ id }) => id ?? []));
  return [...ids].filter((id) => nameOfStudent(id) !== '' || hasStoredWork(id)).sort();
}

const isNameOfFirstStudent = (name: string): boolean =>
  isSameTypedName(name, nameOfStudent(FIRST_STUDENT)) || isEarlierName(name, FIRST_STUDENT);

/**
 * Matches the key of an answer or a draft that has no student's ID in it, and captures the name at its end:
 * "raft-playground.task-answer exercise 1a2b ann lee" gives "ann lee". The name is empty unless the task depends on it.
 * A coding step's key does not match, because it ends with the step's title.
 */
const TASK_KEY =
  /^raft-playground\.(?:task-answer|task-draft|answer) (?!step )(?:exercise \w+|\w* (?:puzzles|replica)-\S+|\w* \{.*\}|\S+) (.*)$/s;

function belongsTo({ key, id: keyOwner }: LearnerEntry, id: string): boolean {
  const nameInKey = TASK_KEY.exec(key)?.[1];
  if (nameInKey === undefined) return keyOwner === id;

  if (nameInKey !== '') {
    if (isNameOfFirstStudent(nameInKey)) return id === FIRST_STUDENT;
    return isSameTypedName(nameInKey, nameOfStudent(id));
  }

  // This key is never another student's, even if she gave the answer: the first student's submissions still use it.
  if (id !== FIRST_STUDENT) return false;

  // Release 1.0 stored the answer itself, and later releases store it in the field `answer`.
  const stored = objectIn(readWork(key));
  const author = nameIn(answerIn(stored['answer'] ?? stored));
  return author === '' || isNameOfFirstStudent(author);
}
