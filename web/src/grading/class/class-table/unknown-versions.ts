/** Detects submissions for a version that the teacher's copy of the assignment lacks. Her keys may be out of date. */
import { isSameAssignment, type AssignmentName } from '../../../share/assignment-id';
import type { Result } from '../../results';

export const UNKNOWN_VERSION =
  'The submission is for a version of the assignment that yours does not know. Your private file may be older.';

export function isFromUnknownVersion({ made_for }: Result, graded: readonly AssignmentName[] = []): boolean {
  if (made_for?.version === undefined) return false;

  const same = graded.filter((one) => isSameAssignment(one, made_for));
  return same.length > 0 && !same.some(({ history }) => history?.includes(made_for.version!));
}

/** Notes the answers whose question may be newer than the teacher's key. */
export function withNewerQuestions<File extends Result>(
  file: File,
  graded: readonly AssignmentName[] = [],
): File {
  if (!file.items?.some(({ changed }) => changed)) return file;

  // A file from an earlier release has no assignment version, and lists only its edited questions. If the teacher's
  // copy knew that version of the question, the item would have been graded, and would not be `changed`.
  const isNewer = (question: string): boolean =>
    file.made_for?.version === undefined
      ? (file.edited_questions?.includes(question) ?? false)
      : isFromUnknownVersion(file, graded);

  const items = file.items.map((item) =>
    item.changed && isNewer(item.id) ? { ...item, newer: true } : item,
  );
  return { ...file, items };
}
