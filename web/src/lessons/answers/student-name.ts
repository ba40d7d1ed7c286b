/** The student's name in the file of an answer, which has it under the key `tag`. */
import { objectIn } from '../../state/browser/saved-work';

/** The name as it was typed. Undefined if the file has none. */
export function studentNameIn(file: string | undefined): string | undefined {
  const { tag } = objectIn(file);
  return typeof tag === 'string' ? tag : undefined;
}

export const withStudentName = (file: string, studentName: string): string =>
  JSON.stringify({ ...objectIn(file), tag: studentName });
