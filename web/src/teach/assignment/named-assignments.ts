/** The assignments that dropped submissions say they were made for. */
import { indexBy } from '../../grading/class/names/index-by';
import { readyHomeworkNamed } from '../../grading/ready-homework';
import type { AssignmentName } from '../../share/assignment-id';
import type { Assignment } from '../../share/assignment';
import { knownIdentity, storedTeacherAssignment } from './assignments';

export interface NamedAssignment {
  name: AssignmentName;
  /** How many files name it. */
  files: number;
  /** Whether it was created in this browser. */
  isOwn: boolean;
  ready: Assignment | undefined;
}

/** The most frequent comes first. The teacher's own wins a tie, because a student can name any homework. */
export function assignmentsAmong(names: readonly AssignmentName[]): NamedAssignment[] {
  const all = Array.from(
    indexBy(names, ({ identity }) => [identity]),
    ([identity, same]) => ({
      name: same[0]!,
      files: same.length,
      isOwn: identity === knownIdentity() || storedTeacherAssignment(identity) !== null,
      ready: readyAmong(same),
    }),
  );
  return all.sort((one, other) => other.files - one.files || Number(other.isOwn) - Number(one.isOwn));
}

/** One edited file must not decide for the class. */
function readyAmong(names: readonly AssignmentName[]): Assignment | undefined {
  const matches = names.flatMap((name) => readyHomeworkNamed(name) ?? []);
  return matches.length > names.length / 2 ? matches[0] : undefined;
}
