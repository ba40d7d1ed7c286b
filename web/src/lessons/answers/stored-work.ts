/** Which keys of the browser's storage are one student's. A name is a key without the part that says whose it is. */
import { objectIn, readWork, workKeys } from '../../state/browser/saved-work';
import {
  FIRST_STUDENT,
  isProgressName,
  nameOfStudent,
  prefixOfStudent,
  progressKey,
  SITE,
  studentKey,
} from '../../state/learner/student';
import { answerIn, nameIn } from './store';
import { isSameTag } from './task';

/** The key under which the student's page looks for this name. */
export function keyOfName(name: string, id: string): string {
  if (isProgressName(name)) return progressKey(name, id);
  return name.startsWith('in ') ? prefixOfStudent(id) + name : studentKey(name, id);
}

/** All of a student's keys. */
export function storedKeysOf(id: string): string[] {
  const name = nameOfStudent(id);
  const isProgress = (key: string): boolean =>
    isProgressName(nameOfKey(key)) && key === progressKey(nameOfKey(key), id);

  return workKeys().filter(
    (key) => key.startsWith(prefixOfStudent(id)) || isProgress(key) || isOriginalKeyOf(key, id, name),
  );
}

export const nameOfKey = (key: string): string => key.slice(SITE.length).replace(/^student \w+ /, '');

const PROGRESS_KEY = /^raft-playground\.(tag$|lessons$|steps-solved$|step-passed |task-\w+ step )/;

/** Ends with a name, if the task depends on one. */
const TASK_KEY =
  /^raft-playground\.(?:task-answer|task-draft|answer) (?:exercise \w+|\w* (?:puzzles|replica)-\S+|\w* \{.*\}|\S+) (.*)$/s;

/** Under earlier releases, several people may have written to these keys. The answers of the others stay. */
function isOriginalKeyOf(key: string, id: string, name: string): boolean {
  if (PROGRESS_KEY.test(key)) return id === FIRST_STUDENT;

  const nameInKey = TASK_KEY.exec(key)?.[1];
  if (nameInKey === undefined) return false;
  if (nameInKey !== '') return isSameTag(nameInKey, name);

  // The first student's submissions contain this answer, whoever gave it.
  if (id !== FIRST_STUDENT) return false;
  const stored = objectIn(readWork(key));
  const author = nameIn(answerIn(stored['answer'] ?? stored));
  return author === '' || isSameTag(author, name);
}
