/** Above the form: the teacher's assignments, and the buttons that add and delete one. */
import { AskFirst } from '../../ui/fields';
import {
  copyOfAssignment,
  deleteAssignment,
  isFormEmpty,
  knownIdentity,
  newAssignment,
  editAssignment,
  otherAssignments,
  switchTo,
} from './assignments';
import { title } from './form';

export function AssignmentPicker() {
  const others = otherAssignments();
  const open = { id: knownIdentity() ?? '', title: title.value };
  const all = [open, ...others].sort((one, other) =>
    one.title.localeCompare(other.title, 'en', { numeric: true }),
  );

  return (
    <div class="assignment-picker">
      {others.length > 0 ? (
        <select
          aria-label="Your assignments"
          value={open.id}
          onChange={(event) => editAssignment(event.currentTarget.value)}
        >
          {all.map((one) => (
            <option key={one.id} value={one.id}>
              {one.title.trim() || 'Untitled'}
            </option>
          ))}
        </select>
      ) : null}
      <button onClick={() => switchTo(newAssignment())}>New assignment</button>
      <button class="quiet" disabled={isFormEmpty()} onClick={() => switchTo(copyOfAssignment())}>
        Duplicate
      </button>
      <AskFirst
        look="quiet"
        question="Delete it for good?"
        loses={() => !isFormEmpty()}
        press={deleteAssignment}
      >
        Delete
      </AskFirst>
    </div>
  );
}
