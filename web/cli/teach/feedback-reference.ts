/**
 * The last line of a feedback file, which says what was graded. A later run reads it to see whether the file may stay.
 * It has only hashes, because the student must not learn the names of paths or accounts.
 */
import { createHash } from 'node:crypto';
import type { Column, Student } from '../../src/grading/class/class-table/class-table';
import type { AssignmentSummary } from '../../src/grading/results';

export interface Reference {
  assignment: string[];
  uploads: string[];
}

/** A student's text is always indented, so it cannot pass for this line. */
const LINE = /^Reference: assignment ([\da-f ]*), uploads ([\da-f ]*)$/m;

const hashOf = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 10);

/** Without an assignment, any common task makes it the same one. */
export function hashesOfAssignment(
  assignment: AssignmentSummary | undefined,
  columns: readonly Column[],
): string[] {
  if (assignment === undefined) return columns.map(({ id }) => hashOf(id));
  if (assignment.names?.length) return assignment.names.map(({ identity }) => hashOf(identity));
  return [hashOf(assignment.tests ?? Object.keys(assignment.points).sort().join())];
}

export function hashesOfUploads({ submitters }: Student): string[] {
  const keys = submitters.flatMap(({ uploads }) => uploads.flatMap((upload) => upload.keys));

  // The path after a work's hash depends on where the command runs.
  const withoutPaths = keys.map((key) => /^work \S+/.exec(key)?.[0] ?? key);
  return [...new Set(withoutPaths.map(hashOf))].sort();
}

export const referenceLine = ({ assignment, uploads }: Reference): string =>
  `Reference: assignment ${assignment.join(' ')}, uploads ${uploads.join(' ')}`;

export function referenceIn(text: string): Reference | undefined {
  const [, assignment, uploads] = LINE.exec(text) ?? [];
  if (assignment === undefined || uploads === undefined) return undefined;
  return { assignment: assignment.split(' '), uploads: uploads.split(' ') };
}
