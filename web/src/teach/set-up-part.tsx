/** The "Your assignments" tab: tasks, deadline and salt. */
import { Icon } from '../ui/icons';
import { plural } from '../ui/format';
import { ASSIGNMENT_LIMITS, idsOfTasks, pointsOf } from '../share/assignment';
import { Intro } from '../site/cards';
import { importOrNotify } from '../state/browser/parts';
import { DropHere } from '../ui/drop-here';
import { StorageWarning } from '../ui/storage-warning';
import { useId } from '../ui/use-id';
import { EditWarning } from './assignment/edit-warning';
import { CheckedWarning, Feedback } from './assignment/parts';
import { GradingOptions } from './assignment/grading-options';
import { due, editForm, exercises, lessons, ownTasks, steps, title } from './assignment/form';
import { addFiles, saveReminder } from './assignment/read-files';
import { bundled, missing, tasksInForm, unsalted } from './assignment/set-up';
import { copyLink, saveAssignmentFile } from './assignment/share';
import { feedback, showRefusal } from './assignment/form-message';
import { StorageQuestion } from './salts/storage-question';
import { VersionQuestions } from './assignment/version-questions';
import { Tasks } from './task-picker/task-picker';
import { AssignmentPicker } from './assignment/assignment-picker';

// Copy the list: the browser empties it after the event.
const takeDrop = ({ files }: DataTransfer): void => void addFiles([...files]);

export function SetUp() {
  return (
    <DropHere take={takeDrop}>
      <Intro title="Choose tasks, and share one link">
        Students need no accounts. They work in their browsers and submit one file, which you grade here.
      </Intro>
      <StorageQuestion>
        <VersionQuestions />
        <div class="set-up">
          <div class="set-up-what">
            <StorageWarning file="assignment" save={saveIfComplete} />
            <AssignmentPicker />
            <Tasks />
          </div>
          <div class="set-up-about">
            <h3>Your assignment</h3>
            <TextField
              label="Title"
              value={title.value}
              set={(text) => editForm({ title: text })}
              max={ASSIGNMENT_LIMITS.title}
              hint="Distributed systems, week 5"
            />
            <TextField
              label="Due"
              value={due.value}
              set={(text) => editForm({ due: text })}
              max={ASSIGNMENT_LIMITS.due}
              hint="Friday, December 4, 6 p.m."
            />
            <Publish />
            <GradingOptions>
              <AutograderButton />
            </GradingOptions>
          </div>
        </div>
      </StorageQuestion>
    </DropHere>
  );
}

interface TextFieldProps {
  label: string;
  value: string;
  set(text: string): void;
  max: number;
  hint: string;
}

function TextField({ label, value, set, max, hint }: TextFieldProps) {
  const id = useId();
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <input
        id={id}
        type="text"
        autoComplete="off"
        maxLength={max}
        placeholder={hint}
        value={value}
        onInput={(e) => set(e.currentTarget.value)}
      />
    </div>
  );
}

/** An invalid field still holds its previous value, so focus the field instead of publishing that value. */
function ifValid(give: () => Promise<void>): void {
  const field = document.querySelector<HTMLElement>('.set-up [aria-invalid="true"]');
  if (field === null) void give();
  else field.focus();
}

function saveIfComplete(): void {
  if (missing.value === null) ifValid(saveAssignmentFile);
  else showRefusal(missing.value);
}

function Contents() {
  const counts = {
    lesson: lessons.value.length,
    exercise: exercises.value.length + ownTasks.value.length,
    step: steps.value.length,
  };
  const chosen = Object.entries(counts).filter(([, many]) => many > 0);
  const parts = chosen.map(([what, many]) => plural(many, what));
  const tasks = tasksInForm(bundled.value);
  if (tasks.points) {
    const total = idsOfTasks(tasks).reduce((sum, id) => sum + pointsOf(tasks.points, id), 0);
    parts.push(plural(Number(total.toFixed(2)), 'point'));
  }
  return <p class="set-up-contents">{parts.join(' · ') || 'Nothing selected yet'}</p>;
}

async function saveAutograder(): Promise<void> {
  const loaded = await importOrNotify(() => import('./assignment/autograder-download'));
  await loaded?.saveAutograder();
}

function AutograderButton() {
  const isGraded = idsOfTasks(tasksInForm(bundled.value)).length > 0;
  return (
    <button disabled={missing.value !== null || !isGraded} onClick={() => ifValid(saveAutograder)}>
      <Icon name="save" />
      Gradescope autograder
    </button>
  );
}

function Publish() {
  const why = missing.value;
  return (
    <div class="give-away">
      <Contents />
      <EditWarning />
      <CheckedWarning check={saveReminder} />
      <div class="give-away-buttons">
        <button class="primary" disabled={why !== null} onClick={() => ifValid(copyLink)}>
          <Icon name="share" />
          Copy link
        </button>
        <button disabled={why !== null} onClick={() => ifValid(saveAssignmentFile)}>
          <Icon name="save" />
          Save file
        </button>
      </div>
      {unsalted.value.length > 0 ? (
        <p class="wrong" role="status">
          There is no salt yet. Without one, students can look up the answers to{' '}
          {unsalted.value.map((name) => `“${name}”`).join(', ')}.
        </p>
      ) : null}
      <Feedback of={feedback.value ?? { text: why ?? '', good: true }} />
      <p class="quiet-text">
        Students open the link, or drop the assignment’s file on the page. Both buttons also save a private
        file, with which you can grade anywhere.
      </p>
    </div>
  );
}
