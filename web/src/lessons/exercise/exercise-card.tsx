/** The card of the current exercise: its task, the status of its goal, and the submission. */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { AskFirst } from '../../ui/fields';
import { count, ms } from '../../ui/format';
import { Menu } from '../../ui/menu';
import { statusOf } from '../answers/status';
import { answerKey } from '../answers/task';
import { view } from '../../panels/layout/open-panels';
import { room } from '../../state/browser/screen-size';
import { presenting } from '../../state/places/presenting';
import { showOnly } from '../../stage/labels/layers';
import { findActivity } from '../../site/catalog';
import { ActivityFrame } from '../../site/frame';
import { CHAPTERS } from '../../state/learner/essay';
import { slowFrame } from '../../state/run/paced-frame';
import { playing } from '../../state/run/run';
import { ActionLimit } from './action-limit';
import { visitCount } from '../state/resume';
import type { CurrentExercise } from '../state/current';
import { leaveExercise } from '../state/current';
import { hasBegun } from './draft';
import { actsOnRun, isPersonal, kindOf } from './kinds/all';
import { beginExercise } from './open';
import { awaitsName, isInAssignment, taskOf } from './owner';
import { hasQuestions } from './scenario';
import { isOnStage, isOpening, resumeStage } from './stage';
import { goalProgress, judgement, partsOf } from './verdict';
import { watchExercise } from './watch';
import { Work } from './exercise-work';
import { ExerciseName, Submission, offersFile, UnsavedExercise } from './submission';
import { hintsShown, remainingActions, showNextHint } from './student-work';
import { isSolved } from '../state/progress';
import { Prose } from '../card/prose';
import { Questions } from '../questions/questions';
import { TaskText } from '../questions/task-text';
import { watchQuestions } from '../questions/work';

export function ExerciseCard({ exercise }: { exercise: CurrentExercise }) {
  useEffect(() => watchExercise(exercise), [exercise]);
  useEffect(() => watchQuestions(exercise), [exercise]);
  useEffect(() => (isOnStage.value ? hideUntaughtSymbols(exercise) : undefined), [exercise, isOnStage.value]);

  // A phone has room for either the whole text or the stage. There, the goal comes first while a panel is open.
  const whole = useSignal(false);
  const panel = room.value === 'phone' ? view.value : null;
  useEffect(() => {
    whole.value = hasQuestions(exercise) && !panel;
    if (!panel) return;

    // Check's advice ends with what to do next, which may be in this panel.
    const body = document.querySelector('.guide > .guide-body');
    body?.scrollTo(0, body.querySelector('.advice') ? body.scrollHeight : 0);
  }, [panel, exercise.id]);

  const wantsFile = useSignal(false);
  const offerFile = (): void => {
    wantsFile.value = true;
    requestAnimationFrame(() => document.getElementById('student-name')?.focus());
  };

  const tools = (
    <>
      {exercise.back ? (
        <button class="go" onClick={exercise.back}>
          Back to editing
        </button>
      ) : null}
      <button class="go guide-whole" onClick={() => (whole.value = !whole.value)}>
        {whole.value ? 'Show stage' : 'Read all'}
      </button>
      {(actsOnRun(exercise) || !exercise.questions) && (
        <AskFirst
          look="quiet"
          key={exercise.id}
          question={hasQuestions(exercise) ? 'Clear your run?' : 'Clear your work?'}
          loses={() => hasBegun(exercise)}
          press={() => void beginExercise(exercise.of, exercise.back)}
        >
          Start over
        </AskFirst>
      )}
      {!(exercise.back && exercise.questions) && (
        <Menu name="Options" icon="more" groups={[[{ text: 'Save a submission…', run: offerFile }]]} />
      )}
    </>
  );

  const task = taskOf(exercise);
  const isAssigned = isInAssignment(exercise);
  const hidesStage = exercise.noRun && (isOnStage.value || isOpening.value);
  const waits = awaitsName(exercise);
  const showsFile = offersFile(exercise, wantsFile.value);

  return (
    <ActivityFrame
      kind="exercise"
      id={exercise.back ? null : exercise.id}
      class={['guide', exercise.questions && 'has-questions', hidesStage && 'no-run']
        .filter(Boolean)
        .join(' ')}
      data={{ 'data-kind': exercise.kind, 'data-whole': whole.value && !presenting.value }}
      label={exercise.section && room.value !== 'phone' ? `Exercise · ${exercise.section}` : 'Exercise'}
      title={exercise.title}
      isDone={isAssigned || hasQuestions(exercise) ? statusOf(task).isDone : isSolved(task)}
      // Typing a name changes the run, but must not move the scroll position or the focus.
      focusKey={`${exercise.id} ${visitCount.value}`}
      tools={tools}
      lead={<UnsavedExercise exercise={exercise} />}
      onClose={leaveExercise}
    >
      {isOnStage.value || hidesStage || kindOf(exercise).isJudgedOnOtherRuns ? null : (
        <p class="guide-task" role="status">
          <span>
            Another run is on the stage.{' '}
            <button class="go" onClick={() => void resumeStage()}>
              Return to the exercise’s run
            </button>
          </span>
        </p>
      )}
      {/* Above the text, or it would be below the fold on phones and tablets. */}
      {exercise.questions ? null : <Goal exercise={exercise} />}
      {isPersonal(exercise) && showsFile ? (
        <ExerciseName
          explained={
            waits ? 'Type it first, and press Enter: your run depends on it.' : 'Your run depends on it.'
          }
        />
      ) : null}
      <TaskText of={exercise.text} />
      {isPersonal(exercise) && !showsFile ? (
        <p class="budget">
          Will you submit this? Your run depends on your name.{' '}
          <button class="go" onClick={offerFile}>
            Enter it first
          </button>
        </p>
      ) : null}
      {exercise.questions && (
        <Questions
          key={answerKey(task)}
          exercise={exercise}
          goal={
            <>
              <Goal exercise={exercise} />
              <Work exercise={exercise} />
            </>
          }
        />
      )}
      {waits || exercise.questions ? null : <Work exercise={exercise} />}
      <Hints hints={exercise.hints} />
      {waits ? null : <Submission exercise={exercise} showsFile={showsFile} />}
    </ActivityFrame>
  );
}

const CHAPTERS_BEFORE_LOG = CHAPTERS.slice(
  0,
  CHAPTERS.findIndex(({ id }) => id === 'log'),
);

/** The path's first exercises come before the log's indexes are taught. Returns a function that shows them again. */
function hideUntaughtSymbols({ id }: CurrentExercise): (() => void) | undefined {
  const activity = findActivity(`exercise ${id}`);
  const isEarly =
    activity?.exerciseKind === 'schedule' && CHAPTERS_BEFORE_LOG.some(({ id }) => id === activity.topic);
  if (!isEarly) return undefined;

  return showOnly({ nextIndex: false });
}

/** The marks, for screen readers. Visible words would move the text whenever a part changes. */
const STATUS_TEXTS = {
  met: <span class="unseen">: met</span>,
  unmet: <span class="unseen">: not met yet</span>,
  holds: <span class="unseen">: true for now</span>,
  fails: <span class="unseen">: not true now</span>,
};

function Goal({ exercise }: { exercise: CurrentExercise }) {
  const { goal } = exercise;
  if (goal.length === 0) return null;
  return (
    <>
      <h3 hidden={exercise.questions !== undefined}>
        Goal
        {goal.length > 1 && actsOnRun(exercise) ? (
          <span class="condition"> · a gray check means “true for now”</span>
        ) : null}
      </h3>
      <ul class="goal" aria-label="Goal">
        {partsOf(exercise).map((stands, nth) => {
          const measured = judgement.value?.parts[nth]?.measured;
          return (
            <li
              key={nth}
              class={`guide-task ${stands === 'met' ? 'done' : stands === 'holds' ? 'holds' : ''}`}
            >
              <span>
                {exercise.goalSteps?.includes(nth) && <b>Then: </b>}
                {goal[nth]} {measured ? <b>{measured}</b> : null}
                {stands && STATUS_TEXTS[stands]}
              </span>
            </li>
          );
        })}
      </ul>
      <GoalsMet exercise={exercise} />
      <BudgetUsed exercise={exercise} />
      <ActionLimit exercise={exercise} />
    </>
  );
}

/** Tells a screen reader of progress. The last goal has its own notice. */
function GoalsMet({ exercise }: { exercise: CurrentExercise }) {
  const parts = partsOf(exercise);
  const met = parts.filter((stands) => stands === 'met').length;
  const isPartlyMet = met > 0 && met < parts.length;

  return (
    <p class="unseen" aria-live="polite">
      {isPartlyMet && `Goals met: ${met} of ${parts.length}.`}
    </p>
  );
}

function BudgetUsed({ exercise }: { exercise: CurrentExercise }) {
  const { kind, budget } = exercise;
  if (!budget || awaitsName(exercise)) return null;
  if (kind === 'shrink') {
    const { length } = remainingActions.value.filter(Boolean);
    return (
      <p class="budget">
        {length} of {budget.actions} actions are left
      </p>
    );
  }
  // The clock of another run does not count.
  if (!isOnStage.value) return null;
  const now = slowFrame.value?.now ?? 0;
  return (
    <>
      <p class="budget">
        {count(goalProgress.value?.used ?? 0)} of {count(budget.actions)} actions, {ms(now)} of{' '}
        {count(budget.timeMs)} ms
        {playing.value ? '' : now > 0 ? '; the run is paused' : '; press Play to begin'}
      </p>
      {now >= budget.timeMs * 1000 ? (
        <p class="refused" role="alert">
          Time is up. Go back on the timeline, or start over.
        </p>
      ) : null}
    </>
  );
}

function Hints({ hints }: { hints: string[] }) {
  const shown = hintsShown.value;
  if (hints.length === 0) return null;
  return (
    <div class="hints">
      {hints.slice(0, shown).map((hint) => (
        <div key={hint} class="hint-text">
          <Prose of={hint} />
        </div>
      ))}
      {shown < hints.length ? (
        <button onClick={showNextHint}>
          Hint {shown + 1} of {hints.length}
        </button>
      ) : null}
    </div>
  );
}
