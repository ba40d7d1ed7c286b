/** Above the table: the assignments that some submissions were made for, but that are not being graded. */
import { computed } from '@preact/signals';
import { misplacedIn } from '../../grading/class/submissions/chosen-assignment';
import { isDerived } from '../../share/assignment-id';
import { plural } from '../../ui/format';
import {
  droppedAssignments,
  gradedIdentity,
  gradedNames,
  isReadyHomework,
  results,
} from '../assignment/graded-assignment';
import { chooseDropped, chooseOwn, chooseReady } from '../submissions/submissions';
import { assignmentsAmong, type NamedAssignment } from '../assignment/named-assignments';
import { isComplete, lacksAssignment } from '../submissions/class-table-state';
import { chosenFiles } from '../submissions/submitted-files';
import { gradeAll } from '../submissions/grade-all';

/** Students' files can name any number of them. */
const MAX_LISTED = 5;

/** A teacher's edit of a homework's file keeps its identity, so only she knows which of the two she shared. */
const isAmbiguous = ({ isOwn, ready }: NamedAssignment): boolean => isOwn && ready !== undefined;

const isSetAside = ({ identity }: { identity: string }): boolean =>
  chosenFiles.value.aside.some(({ made_for }) => made_for?.identity === identity);

const droppedFileOf = ({ name }: NamedAssignment) => droppedAssignments.value.get(name.identity);

const others = computed(() => {
  const graded = gradedIdentity();
  const named = assignmentsAmong(results.value.flatMap(({ made_for }) => made_for ?? []));

  // An unknown derived identity may be a practice link, or the graded assignment under an earlier title.
  return named
    .filter((one) => one.name.identity !== graded || isAmbiguous(one))
    .filter(
      ({ name, isOwn, ready }) =>
        isOwn ||
        ready !== undefined ||
        !isDerived(name.identity) ||
        lacksAssignment.value ||
        isSetAside(name),
    );
});

async function gradeInstead(other: NamedAssignment): Promise<void> {
  const { name, isOwn, ready } = other;
  const dropped = droppedFileOf(other);

  if (dropped && !isOwn) await chooseDropped(dropped);
  else if (ready && !(isOwn && isReadyHomework.value)) chooseReady(ready);
  else chooseOwn(name.identity);
  await gradeAll();
}

function labelOf(other: NamedAssignment): string {
  if (!isAmbiguous(other)) return 'Grade that assignment instead';
  return isReadyHomework.value ? 'Grade your own version instead' : 'Grade the unchanged homework instead';
}

export function OtherAssignments() {
  if (!isComplete.value || others.value.length === 0) return null;

  const misplaced = misplacedIn(chosenFiles.value, gradedNames.value);
  return (
    <ul class="other-assignments" aria-label="Other assignments">
      {others.value.slice(0, MAX_LISTED).map((other) => (
        <li key={other.name.identity}>
          You dropped {plural(other.files, 'answer')} for “{other.name.title}”.{' '}
          {other.name.identity !== gradedIdentity() && isSetAside(other.name)
            ? 'That work is set aside. '
            : ''}
          {other.isOwn || other.ready || droppedFileOf(other) ? (
            <button class="go" onClick={() => void gradeInstead(other)}>
              {labelOf(other)}
            </button>
          ) : (
            'This browser doesn’t have its tasks and points, so it cannot give their totals. Drop the assignment’s file here by itself, and enter its salt.'
          )}
        </li>
      ))}
      {misplaced.slice(0, MAX_LISTED).map((path) => (
        <li key={path}>
          “{path}” is for this assignment, but came in another one’s download. To count it, drop it by itself.
        </li>
      ))}
    </ul>
  );
}
