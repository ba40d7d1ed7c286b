import { computed, signal } from '@preact/signals';
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import { countUnusedMarks } from '../grading/class/marks/marks';
import { byVerdict } from '../grading/results';
import { importOrNotify } from '../state/browser/parts';
import { Intro } from '../site/cards';
import { Segments, Switch } from '../ui/fields';
import { Icon } from '../ui/icons';
import { count, plural } from '../ui/format';
import { DropHere } from '../ui/drop-here';
import { filesOfDrop, filesOfInput } from '../panels/files/dropped';
import {
  addDroppedFiles,
  clear,
  dropErrors,
  editNote,
  marksRead,
  preparing,
  regradeAfterEdits,
  showErrors,
} from './submissions/submissions';
import { VersionQuestions } from './assignment/version-questions';
import {
  droppedAssignment,
  gradedNames,
  isReadyHomework,
  results,
  setUpAssignment,
} from './assignment/graded-assignment';
import { choices, choose } from './assignment/grading-choices';
import { ClassAnswers, hasClassAnswers } from './marking/class-answers';
import { chooseView, view, type View } from './marking/queue';
import { SaveMarksButton } from './marking/status';
import { OtherAssignments } from './class-table/other-assignments';
import { Feedback, FilePicker, GRADING_FILES } from './assignment/parts';
import { ClassListPart } from './class-table/class-list-part';
import { SaltField } from './assignment/salt-field';
import {
  canExport,
  canSaveTotals,
  exportFiles,
  exportClassTable,
  rows,
} from './submissions/class-table-state';
import { gradingSalt, typeSalt } from './submissions/grading-salt';
import { droppedTasks } from './submissions/task-texts';
import { chosenResults } from './submissions/submitted-files';
import {
  allUseAnotherSalt,
  cancel,
  gradeAll,
  judgedWith,
  lacksSalt,
  notJudged,
  progress,
  wrongSalt,
} from './submissions/grade-all';
import { ClassTableView } from './class-table/class-table';
import { Table } from './class-table/table';

const VIEWS = { students: ClassTableView, answers: ClassAnswers, files: Table };

const isBusy = computed(() => progress.value !== null || preparing.value !== null);

const takeDrop = (transfer: DataTransfer): void => void filesOfDrop(transfer).then(addDroppedFiles);
const takePicked = (input: HTMLInputElement): void => void addDroppedFiles(filesOfInput(input));

export function Submissions() {
  useLayoutEffect(regradeAfterEdits, []);

  const busy = isBusy.value;
  const left = busy ? 0 : notJudged.value;
  const stale = !busy && results.value.length > 0 && judgedWith.value !== gradingSalt.value;
  const views: [View, string][] = [
    ['students', 'Students'],
    ['files', 'Files'],
  ];
  if (hasClassAnswers()) views.splice(1, 0, ['answers', 'Answers']);
  const shown = views.some(([one]) => one === view.value) ? view.value : 'students';
  const Shown = VIEWS[shown];

  return (
    <DropHere take={takeDrop} isGrader>
      {results.value.length === 0 && (
        <Intro title="Grade your students’ files">
          Every answer is checked again on your machine, so you don’t have to trust what a student’s page
          said.
        </Intro>
      )}
      <div class="submissions">
        {isReadyHomework.value ? (
          <div class="submissions-title">
            <p class="eyebrow">Ready homework</p>
            <h3>{droppedAssignment.value?.title}</h3>
          </div>
        ) : (
          <SaltField
            value={gradingSalt.value}
            set={typeSalt}
            explained="Your own assignment’s secret. A ready homework has none."
          />
        )}
        <div>
          <div class="submissions-buttons">
            <FilePicker
              label="Choose a folder…"
              folder
              primary={results.value.length === 0}
              picked={takePicked}
            />
            <FilePicker label="Choose files…" accept={GRADING_FILES} picked={takePicked} />
            {!busy &&
            !stale &&
            left === 0 &&
            chosenResults.value.some(({ verdict }) => verdict === 'unjudged') ? (
              <button onClick={() => void gradeAll()}>Grade again</button>
            ) : null}
            {stale || left > 0 ? (
              <button class="primary" onClick={() => void gradeAll()}>
                {stale ? 'Regrade with this salt' : 'Grade all'}
              </button>
            ) : null}
            {results.value.length > 0 ? (
              <button class="quiet" onClick={clear}>
                Clear
              </button>
            ) : null}
          </div>
          <p class="quiet-text">
            Or drop the submissions here.
            {isReadyHomework.value
              ? ''
              : ' If you created the assignment in another browser, drop its private file first, by itself.'}
          </p>
        </div>
      </div>
      <AssignmentInfo />
      <VersionQuestions />
      {editNote.value ? <Feedback of={editNote.value} /> : null}
      <OtherAssignments />
      <ul class="wrong" role="alert">
        {dropErrors.value.map((line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
      <SaltWarning stale={stale} />
      <UnusedMarksWarning />
      <div class="submissions-bar">
        {results.value.length > 0 ? (
          <Segments<View> label="View" value={shown} options={views} set={chooseView} />
        ) : null}
        <Progress />
        {results.value.length > 0 ? (
          <div class="submissions-exports">
            <SaveMarksButton />
            <button disabled={!canSaveTotals.value} onClick={exportClassTable}>
              <Icon name="save" />
              Grades as CSV
            </button>
            <button disabled={busy || stale} onClick={exportFiles}>
              <Icon name="save" />
              Files as CSV
            </button>
            <FeedbackButton />
            <Switch on={choices.value.showsAnswers} set={(on) => choose({ showsAnswers: on })}>
              With answers and reasons
            </Switch>
          </div>
        ) : null}
      </div>
      <ClassListPart />
      {results.value.length === 0 ? null : <Shown />}
      {results.value.length === 0 && busy ? (
        <div class="submissions-none">
          <p>
            <b>Replaying each submission</b>
          </p>
          <p class="quiet-text">
            Code takes longest, since it runs on many schedules. Grades appear as results arrive.
          </p>
        </div>
      ) : null}
      {results.value.length === 0 && !busy ? (
        <div class="submissions-none">
          <Icon name="save" size={28} />
          <p>
            <b>Drop the submissions here</b>
          </p>
          <p>Files, a folder, or the zip from Canvas, Moodle, Blackboard, Brightspace or Gradescope</p>
          <p class="quiet-text">
            The page replays each one and builds a class table. Drop your gradebook too, and get it back
            filled in. Nothing leaves this browser.
          </p>
        </div>
      ) : null}
    </DropHere>
  );
}

/** Shows one warning at a time, and drops warnings about a salt that has since changed. */
function SaltWarning({ stale }: { stale: boolean }) {
  const of = judgedWith.value === gradingSalt.value;
  const missing =
    'No salt entered: puzzles, predictions, bug hunts and timeouts are graded as if the assignment had none.';
  const changed = 'The salt has changed since these were graded. Grade them again.';
  const another = isReadyHomework.value
    ? 'These puzzles were made with a salt. If you added one to this homework, drop your assignment’s file by itself.'
    : 'All puzzles, predictions and bug hunts were made with a different salt. Did you enter the right one?';
  const wrong = wrongSalt.value ?? (lacksSalt.value ? missing : allUseAnotherSalt.value && another);
  const said = stale ? changed : of && wrong;
  return said ? (
    <p class="wrong" role="status">
      {said}
    </p>
  ) : null;
}

function UnusedMarksWarning() {
  if (!canExport.value || marksRead.value.length === 0) return null;

  const unused = countUnusedMarks(results.value, marksRead.value);
  if (unused === 0) return null;
  return (
    <p class="wrong" role="status">
      Your file has {plural(unused, 'mark')} for a task or question that none of these submissions has.
    </p>
  );
}

/** Names the assignment and custom exercises that were dropped. */
function AssignmentInfo() {
  const ids = [...droppedTasks.value.keys()];
  const parts = [
    ...(droppedAssignment.value?.file
      ? [`Assignment: ${droppedAssignment.value.title} (${droppedAssignment.value.file})`]
      : []),
    ...(setUpAssignment.value
      ? [`Assignment: ${setUpAssignment.value.title} (created in this browser)`]
      : []),
    ...(ids.length > 0 ? [`Your own exercises and steps: ${ids.join(', ')}`] : []),
    ...(marksRead.value.length > 0 ? [`Read ${plural(marksRead.value.length, 'mark')} from your file`] : []),
  ];
  return parts.length > 0 ? <p class="quiet-text">{parts.join(' · ')}</p> : null;
}

/** The progress in words, while feedback is being written. */
const writing = signal<string | null>(null);

async function saveFeedback(): Promise<void> {
  writing.value = 'Writing…';
  try {
    const loaded = await importOrNotify(() => import('./feedback/save'));
    await loaded?.saveFeedback(
      (done, all) => (writing.value = `Writing ${count(done + 1)} of ${count(all)}…`),
    );
  } catch (failure) {
    showErrors([`No feedback was saved: ${(failure as Error).message}.`]);
  }
  writing.value = null;
}

function FeedbackButton() {
  return (
    <button disabled={!canSaveTotals.value || writing.value !== null} onClick={() => void saveFeedback()}>
      <Icon name="save" />
      {writing.value ?? 'Feedback per student'}
    </button>
  );
}

function Progress() {
  if (preparing.value !== null) {
    return (
      <div class="submissions-progress">
        <progress aria-label="Reading the files" />
        <span>{preparing.value}</span>
      </div>
    );
  }
  const now = progress.value;
  return now === null ? <Summary /> : <Judging {...now} />;
}

function Judging(now: { done: number; all: number }) {
  // A submission of code takes many seconds, in which only the clock shows life.
  const [seconds, setSeconds] = useState(0);
  useEffect(() => {
    const began = performance.now();
    const ticker = setInterval(() => setSeconds(Math.round((performance.now() - began) / 1000)), 1000);
    return () => clearInterval(ticker);
  }, []);
  return (
    <div class="submissions-progress">
      <progress max={now.all} value={now.done} aria-label="Submissions graded" />
      <span>
        {count(now.done)} of {count(now.all)} graded{seconds > 0 ? ` · ${count(seconds)} s` : null}
      </span>
      <button onClick={cancel}>Cancel</button>
    </div>
  );
}

function Summary() {
  const all = rows.value;
  const left = notJudged.value;
  if (all.length + left === 0) return null;
  return (
    <p role="status" class="submissions-summary">
      {plural(all.length, 'file')}: {byVerdict(all, gradedNames.value) || 'none'}
      {left > 0 ? `. Not graded after canceling: ${count(left)}` : ''}
    </p>
  );
}
