/** Warns that the form no longer fits the assignment that students may be working on. */
import type { Assignment } from '../../share/assignment';
import { ASSIGNMENT_FILE_ENDING, assignmentFileOf } from '../../share/assignment-link';
import { download, fileName } from '../../ui/download';
import { isOtherSalt, formSalt } from '../salts/salts';
import { bundled, tasksInForm } from './set-up';
import { dismissShared, sharedVersion } from '../salts/shared-version';
import { taskChanges } from './task-changes';
import { ensureIdentity } from './assignments';

const MAX_LINES = 4;

function saveEarlier(shared: Assignment): void {
  const name = `${fileName(shared.title, 'assignment')}-earlier${ASSIGNMENT_FILE_ENDING}`;
  download(name, 'application/json', assignmentFileOf(shared));
}

function dismiss(): void {
  // The identity of an earlier release's assignment is derived from its shared version.
  dismissShared(ensureIdentity());
}

export function EditWarning() {
  const shared = sharedVersion.value;
  if (shared === null || bundled.value.length === 0) return null;

  const changes = taskChanges(shared, tasksInForm(bundled.value), bundled.value);
  if (isOtherSalt(shared, formSalt.value)) changes.unshift('Changed: the salt');
  if (changes.length === 0) return null;

  return (
    <section class="edit-warning" aria-label="Changes since you shared" aria-live="polite">
      <p>
        <b>Do students already have “{shared.title}”?</b> Their link won’t change. Your own questions are
        graded as they saw them. For other changes, keep the earlier version to grade their work. For other
        homework, press “New assignment”.
      </p>
      <ul>
        {changes.slice(0, MAX_LINES).map((change, nth) => (
          <li key={nth}>{change}</li>
        ))}
        {changes.length > MAX_LINES ? <li>and {changes.length - MAX_LINES} more</li> : null}
      </ul>
      <p>
        <button class="go" onClick={() => saveEarlier(shared)}>
          Save the earlier version
        </button>
        {' · '}
        <button class="go" onClick={dismiss}>
          Dismiss
        </button>
      </p>
    </section>
  );
}
