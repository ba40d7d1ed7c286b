/** Learn: the open assignment, the next step, and the map of the essay's chapters. */
import { useEffect, useRef, useState } from 'preact/hooks';
import { addStyles } from '../../add-styles';
import { currentAssignment } from '../../panels/tasks/assignment';
import { openProgress, saveProgress } from '../../state/learner/progress-file';
import { pickFile } from '../../panels/gallery/scenario-list';
import { addressOf, PRACTICE_PREFIX, type Activity } from '../../site/activity';
import { Intro } from '../../site/cards';
import { CORE } from '../../site/catalog';
import { DESTINATIONS } from '../../site/destinations';
import { takePassedProgress } from '../../site/progress-drop';
import { notify } from '../../state/browser/notices';
import { expandAssignmentTask, openAssignmentTask } from '../../state/places/assignment-task';
import { chapterNumber } from '../../state/learner/essay';
import { filterPractice } from '../../state/places/practice-filter';
import { AskFirst } from '../../ui/fields';
import { isFocusFree } from '../../ui/focus';
import { Icon } from '../../ui/icons';
import { ManualLink } from '../../ui/manual-link';
import { StorageNote } from '../answers/storage-note';
import { hasBegunChapter } from './chapter-progress';
import { stopAwaitingLanguage } from './code-steps';
import { CurrentAssignment } from '../assignment/current-assignment';
import css from './learn.css?inline';
import { PathMap } from './path-map';
import { activityToContinue, canSkip, hasBegunPath, resetPath, skip } from './path-progress';
import { PathTotals } from './path-totals';
import { PracticeDialog } from './practice-dialog';
import { AssignmentList } from '../assignment/assignment-list';
import { WorkingAs } from './working-as';

addStyles(css);

const CORE_MINUTES = CORE.reduce((sum, { minutes }) => sum + minutes, 0);

/** To the nearest half hour. */
const CORE_HOURS = Math.round(CORE_MINUTES / 30) / 2;

function openPassedProgress(): void {
  const passed = takePassedProgress();
  if (passed === null) return;

  if (passed.text === null) notify(`${passed.name} could not be opened there. Drop it on this page.`, 'bad');
  else void openProgress(new File([passed.text], passed.name));
}

export function Learn() {
  useEffect(openPassedProgress, []);
  useEffect(() => stopAwaitingLanguage, []);

  // The button that opens an assignment is gone once it is open.
  const assignment = useRef<HTMLHeadingElement>(null);
  const hasAssignment = currentAssignment.value !== null;
  useEffect(() => {
    if (hasAssignment && isFocusFree()) assignment.current?.focus();
  }, [hasAssignment]);

  // The chapter whose practice is open. The essay links to each chapter's.
  const [practiced, setPracticed] = useState<Activity | null>(null);
  const linked = CORE.find(({ id }) => openAssignmentTask.value === PRACTICE_PREFIX + id);
  useEffect(() => {
    if (!linked) return;
    setPracticed(linked);
    expandAssignmentTask(null);
  }, [linked]);

  const next = activityToContinue();

  return (
    <div class="learn">
      <WorkingAs />
      {hasAssignment && (
        <h2 ref={assignment} class="unseen" tabIndex={-1}>
          Your assignment
        </h2>
      )}
      <CurrentAssignment />
      <AssignmentList />
      <div class="learn-head">
        <Intro title="Learn Raft, one idea at a time">
          The {CORE.length} chapters take about {CORE_HOURS} hours.{' '}
          <button class="go" title="Choose the file that your teacher sent you" onClick={pickFile}>
            Open an assignment
          </button>
        </Intro>
        {/* In an assignment, the teacher decides what is next. */}
        {currentAssignment.value ? null : <NextStep next={next} />}
      </div>
      <PathMap next={next} openPractice={setPracticed} />
      <nav class="learn-beyond" aria-label="Beyond the chapters">
        <a class="link-button" href={DESTINATIONS.rules.address}>
          {DESTINATIONS.rules.title}
        </a>
        <a class="link-button" href={DESTINATIONS.practice.address} onClick={() => filterPractice({})}>
          {DESTINATIONS.practice.title}
        </a>
      </nav>
      {practiced && <PracticeDialog chapter={practiced} close={() => setPracticed(null)} />}
      <div class="learn-end">
        <button onClick={() => void saveProgress()}>
          <Icon name="save" />
          Save my progress
        </button>
        <button onClick={pickFile}>Open my progress…</button>
        {hasBegunPath() && (
          <AskFirst look="quiet" question="Reset chapters, levels and questions?" press={resetPath}>
            Reset progress
          </AskFirst>
        )}
        <ManualLink topic="learn" text="How the path works" />
        <StorageNote />
      </div>
    </div>
  );
}

/** It stays the same element when the course is finished, so that a screen reader announces that. */
function NextStep({ next }: { next: Activity | undefined }) {
  return (
    <section class="path-next" aria-label="Next step" data-finished={!next}>
      <div aria-live="polite">{next ? <NextChapter chapter={next} /> : <Finish />}</div>
      <div class="path-next-buttons">
        {next && canSkip(next) && (
          <button class="quiet" onClick={() => skip(next)}>
            Skip
          </button>
        )}
        {next ? (
          <a class="link-button primary" href={next.address}>
            {hasBegunPath() ? 'Continue' : 'Start'}
          </a>
        ) : (
          <a class="link-button primary" href={DESTINATIONS.write.address}>
            {DESTINATIONS.write.title}
          </a>
        )}
      </div>
      <PathTotals />
    </section>
  );
}

function NextChapter({ chapter }: { chapter: Activity }) {
  const { id, title, minutes } = chapter;

  return (
    <>
      <p class="eyebrow">{`Next · Chapter ${chapterNumber(id)} · ${minutes} min`}</p>
      <h3>{title}</h3>
      {/* Continue leads past the chapter's text. */}
      {hasBegunChapter(chapter) && <a href={addressOf('read', id)}>Read the chapter from its start</a>}
    </>
  );
}

function Finish() {
  return (
    <>
      <h3>You finished the course</h3>
      <p>
        Next, write your own Raft, or <a href={DESTINATIONS.play.address}>break a running cluster</a>.
      </p>
    </>
  );
}
