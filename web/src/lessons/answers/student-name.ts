/** The student's name in the file of an answer, which has it under the key `tag`. */
import { objectIn } from '../../state/browser/saved-work';
import { isSameTypedName, needsName, type Answerable } from './task';

/** The name as it was typed. Undefined if the file has none. */
export function studentNameIn(file: string | undefined): string | undefined {
  const { tag } = objectIn(file);
  return typeof tag === 'string' ? tag : undefined;
}

/** Puts the student's present name on her answer. A task that was generated from a name keeps that one as its `tag`. */
export function withStudentName(task: Answerable, file: string, studentName: string): string {
  if (!needsName(task)) return JSON.stringify({ ...objectIn(file), tag: studentName });

  const isCorrected = !isSameTypedName(studentNameIn(file) ?? studentName, studentName);
  return JSON.stringify({ ...objectIn(file), corrected_name: isCorrected ? studentName : undefined });
}
