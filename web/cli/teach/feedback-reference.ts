/**
 * The last line of a feedback file, which says what was graded. A later run reads it to see whether the file may stay.
 * It has only hashes, because the student must not learn the names of paths or accounts.
 */
import { createHash } from 'node:crypto';
import type { Column, Student } from '../../src/grading/class/class-table/class-table';
import { indexBy } from '../../src/grading/class/names/index-by';
import { withoutPath } from '../../src/grading/class/submissions/uploads';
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
  return [...new Set(keys.map(withoutPath).map(hashOf))].sort();
}

export const referenceLine = ({ assignment, uploads }: Reference): string =>
  `Reference: assignment ${assignment.join(' ')}, uploads ${uploads.join(' ')}`;

export function referenceIn(text: string): Reference | undefined {
  const [, assignment, uploads] = LINE.exec(text) ?? [];
  if (assignment === undefined || uploads === undefined) return undefined;
  return { assignment: assignment.split(' '), uploads: uploads.split(' ') };
}

/** The lines of the tasks, which follow the first empty line. They do not have the student's name. */
export const linesAboutWork = (feedback: string): string[] =>
  feedback.split('\n\n').slice(1).join('\n').split('\n').filter(Boolean);

/**
 * Files of release 3.0 have no reference, so only the graded work shows their upload. Returns the paths of those that
 * have all lines of one of these works. A teacher may have added more lines, or added to a line.
 */
export function unreferencedCopiesOf(
  works: readonly string[][],
  texts: ReadonlyMap<string, string>,
): Set<string> {
  const unreferenced = [...texts].filter(([, text]) => referenceIn(text) === undefined);
  const found = new Set<string>();

  for (const equal of indexBy(works, (lines) => [lines.join('\n')]).values()) {
    const lines = equal[0]!;
    if (lines.length === 0) continue;

    // If more files have this work than students in this run, it is a common answer, and shows no upload.
    const copies = unreferenced.filter(([, text]) => hasInOrder(text, lines));
    if (copies.length <= equal.length) for (const [path] of copies) found.add(path);
  }
  return found;
}

function hasInOrder(text: string, lines: readonly string[]): boolean {
  let next = 0;
  for (const line of text.split('\n')) if (next < lines.length && line.startsWith(lines[next]!)) next++;
  return next === lines.length;
}
