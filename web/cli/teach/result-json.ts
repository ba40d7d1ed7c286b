/** A result as a line of `--json`, which `merge` reads. A line has the student's name under the key `tag`. */
import { isObject, withKeyRenamed } from '../../src/files/json-object';
import type { Result } from '../../src/grading/results';

export const resultAsJson = (result: Result): string =>
  JSON.stringify(withKeyRenamed(result, 'studentName', 'tag'));

/** Takes a parsed line. The caller still has to check that it is a result. */
export const resultInJson = (line: unknown): unknown =>
  isObject(line) ? withKeyRenamed(line, 'tag', 'studentName') : line;
