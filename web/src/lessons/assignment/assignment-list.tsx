/** The student's assignments, apart from the open one. */
import { currentAssignment, forgetAssignment, openAssignment } from '../../panels/tasks/assignment';
import { identityOf } from '../../share/assignment-id';
import { listedAssignments } from '../../site/assignment';
import { Icon } from '../../ui/icons';

export function AssignmentList() {
  const open = currentAssignment.value && identityOf(currentAssignment.value);
  const others = listedAssignments().filter((one) => identityOf(one) !== open);
  if (others.length === 0) return null;

  return (
    <div class="assignment-list">
      <b id="assignment-list">{open ? 'Your other assignments' : 'Your assignments'}</b>
      <ul aria-labelledby="assignment-list">
        {others.map((one) => (
          <li key={identityOf(one)}>
            <button onClick={() => openAssignment(one)}>{one.title}</button>
            <button
              class="quiet square"
              aria-label={`Remove ${one.title} from this list`}
              title="Remove from this list"
              onClick={() => forgetAssignment(one)}
            >
              <Icon name="close" />
            </button>
          </li>
        ))}
      </ul>
    </div>
  );
}
