/** Above the class table: how far the marking is, and whether a file has the marks. */
import { computed } from '@preact/signals';
import { scopeOfMatch } from '../../grading/class/students/hand-matches';
import { assignmentOf } from '../../grading/class/marks/marks';
import { marksFileOf } from '../../grading/class/marks/marks-file';
import { isStorageRefusing } from '../../state/browser/saved-work';
import { download, fileName } from '../../ui/download';
import { EvictionNote } from '../../ui/eviction-note';
import { AskFirst } from '../../ui/fields';
import { count, plural } from '../../ui/format';
import { Icon } from '../../ui/icons';
import { assignmentTitle, rows, classTable } from '../submissions/class-table-state';
import { isUnmarked, nextUnmarked, queue, showAnswer } from './queue';
import { deleteMarksForQuestions, marks as storedMarks, storeFromFile } from '../submissions/stored-marks';

/** Every mark for the table's tasks, also for students whose files are not on the page. */
const classMarks = computed(() => {
  const assignments = new Set(rows.value.map(assignmentOf));
  const tasks = new Set(classTable.value.columns.map(({ id }) => id));
  const scopes = new Set(rows.value.map(scopeOfMatch));
  return [...storedMarks.value.values()].filter(({ kind, assignment, task }) =>
    kind === 'match' ? scopes.has(assignment) : assignments.has(assignment) && tasks.has(task),
  );
});

export const hasMarking = (): boolean => queue.value.length > 0 || classMarks.value.length > 0;

function saveMarks(): void {
  const marks = classMarks.value;
  download(`${fileName(assignmentTitle.value, 'class')}.marks.json`, 'application/json', marksFileOf(marks));
  storeFromFile(marks);
}

export function SaveMarksButton() {
  if (!hasMarking()) return null;
  return (
    <button onClick={saveMarks}>
      <Icon name="save" />
      Save marks
    </button>
  );
}

/** Rows of "Check before you publish". Both stay while the teacher marks, so the table does not move under her. */
export function MarkingRemarks() {
  if (!hasMarking()) return null;
  return (
    <>
      {queue.value.length > 0 ? <Progress /> : null}
      <Backup />
    </>
  );
}

function Progress() {
  const unmarked = queue.value.filter(isUnmarked);
  const [first] = unmarked;
  if (!first) {
    return (
      <>
        <h3 class="settled">All marked</h3>
        <p role="status">You have marked {plural(queue.value.length, 'written answer')}.</p>
      </>
    );
  }

  return (
    <>
      <h3>Not marked yet ({count(unmarked.length)})</h3>
      <p role="status">
        A total stays blank until you mark its written answers.{' '}
        <button class="go" onClick={() => showAnswer(nextUnmarked() ?? first)}>
          Mark the next one
        </button>
      </p>
    </>
  );
}

function Backup() {
  const marks = classMarks.value;
  const unsaved = marks.filter(({ isInFile }) => !isInFile).length;

  if (marks.length === 0) {
    return (
      <>
        <h3 class="settled">No marks yet</h3>
        <p>If you saved marks in another browser, drop their file here by itself.</p>
      </>
    );
  }

  if (unsaved === 0) {
    return (
      <>
        <h3 class="settled">Marks are in a file</h3>
        <p>
          This browser keeps a copy.{' '}
          <AskFirst look="go" question="Delete it for good?" press={() => deleteMarksForQuestions(marks)}>
            Delete the copy
          </AskFirst>
        </p>
      </>
    );
  }

  return (
    <>
      <h3>Marks not in a file ({count(unsaved)})</h3>
      {isStorageRefusing.value ? (
        <p class="wrong" role="alert">
          This browser can’t store them. Press “Save marks” before you close the page.
        </p>
      ) : (
        <EvictionNote of="marks" otherwise="Only this browser has them. Press “Save marks” for a backup." />
      )}
    </>
  );
}
