/** The card of the current exercise: its task, the status of its goal, and the hand-in. */
import { useEffect, useRef } from 'preact/hooks';
import { AskFirst } from '../ui/fields';
import { count, ms } from '../ui/format';
import { Icon } from '../ui/icons';
import { manualAddress } from '../ui/manual-topics';
import { Menu } from '../ui/menu';
import { statusOf } from './answers/status';
import { presenting, room, view } from '../panels/view';
import { NextLink, usePathPosition } from '../site/next';
import { slowFrame } from '../state/paced-frame';
import { playing } from '../state/run';
import { visitCount } from './resume';
import type { CurrentExercise } from './current';
import {
  actsOnRun,
  awaitsName,
  beginExercise,
  hasBegun,
  hintsShown,
  isOnStage,
  isPersonal,
  judgement,
  watchExercise,
  leaveExercise,
  keptActions,
  partsOf,
  resumeStage,
  goalProgress,
  taskOf,
} from './current-exercise';
import { Work } from './exercise-work';
import { HandIn, isInAssignment, NameField, UnsavedExercise } from './hand-in';
import { nextAfter } from './next-task';
import { isSolved } from './progress';
import { Prose } from './prose';
import { useSignal } from '@preact/signals';

export function ExerciseCard({ exercise }: { exercise: CurrentExercise }) {
  useEffect(() => watchExercise(exercise), [exercise]);
  const head = useRef<HTMLHeadingElement>(null);
  // A phone has room for either the whole text or the stage.
  const whole = useSignal(false);
  const waits = awaitsName(exercise);
  // Keyed by id: typing a name changes the run, but must not move the scroll position or the focus.
  useEffect(() => {
    head.current?.parentElement?.scrollTo(0, 0);
    head.current?.focus({ preventScroll: true });
  }, [exercise.id, visitCount.value]);
  // On a phone the goal comes first while a panel is open.
  const panel = room.value === 'phone' ? view.value : null;
  useEffect(() => {
    whole.value = false;
    if (panel) head.current?.parentElement?.scrollTo(0, 0);
  }, [panel, exercise.id]);

  const wantsFile = useSignal(false);
  const offerFile = (): void => {
    wantsFile.value = true;
    requestAnimationFrame(() => document.getElementById('tag')?.focus());
  };
  const options = [
    { text: 'Save a submission…', run: offerFile },
    { text: 'Help', run: () => open(manualAddress('learn'), '_blank', 'noopener') },
  ];

  return (
    <section
      class="guide"
      data-kind={exercise.kind}
      data-whole={whole.value && !presenting.value}
      aria-label="Exercise"
      data-region
      tabIndex={-1}
    >
      <header class="guide-head">
        <p class="eyebrow">{['Exercise', exercise.section].filter(Boolean).join(' · ')}</p>
        {exercise.back ? (
          <button class="go" onClick={exercise.back}>
            Back to editing
          </button>
        ) : null}
        <button class="go guide-whole" onClick={() => (whole.value = !whole.value)}>
          {whole.value ? 'Show stage' : 'Read all'}
        </button>
        <AskFirst
          look="quiet"
          key={exercise.id}
          question="Clear your work?"
          loses={() => hasBegun(exercise)}
          press={() => void beginExercise(exercise.of, exercise.back)}
        >
          Start over
        </AskFirst>
        <Menu name="Options" icon="more" groups={[options]} />
        <button
          class="quiet square"
          aria-label="Close the exercise"
          title="Close the exercise"
          onClick={leaveExercise}
        >
          <Icon name="close" />
        </button>
      </header>
      <div class="guide-body">
        <UnsavedExercise exercise={exercise} />
        <h2 ref={head} tabIndex={-1}>
          {exercise.title}
        </h2>
        {/* Not for tuning: it is judged on other runs, and each new setting changes this one. */}
        {isOnStage.value || exercise.kind === 'tune' ? null : (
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
        <Goal exercise={exercise} />
        {isPersonal(exercise) ? (
          <NameField
            explained={
              waits ? 'Type it first, and press Enter: your run depends on it.' : 'Your run depends on it.'
            }
          />
        ) : null}
        <Prose of={exercise.text} />
        {waits ? null : <Work exercise={exercise} />}
        <Hints hints={exercise.hints} />
        {waits ? null : <HandIn exercise={exercise} wantsFile={wantsFile.value} />}
      </div>
      {exercise.back ? null : <Footer exercise={exercise} />}
    </section>
  );
}

function Footer({ exercise }: { exercise: CurrentExercise }) {
  const key = `exercise ${exercise.id}` as const;
  usePathPosition(key);

  const task = taskOf(exercise);
  const isDone = isInAssignment(exercise) ? statusOf(task).isDone : isSolved(task);
  return (
    <footer class="guide-end exercise-end" data-done={isDone}>
      <NextLink to={nextAfter(key)} isDone={isDone} />
    </footer>
  );
}

/** The marks, for screen readers. Visible words would move the text whenever a part changes. */
const STATUS_TEXTS = {
  met: <span class="unseen">: met</span>,
  unmet: <span class="unseen">: not met yet</span>,
  holds: <span class="unseen">: true for now</span>,
  fails: <span class="unseen">: not true now</span>,
};

function Goal({ exercise }: { exercise: CurrentExercise }) {
  const now = goalProgress.value;
  const { goal } = exercise;
  if (goal.length === 0) return null;
  return (
    <>
      <h3>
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
              key={goal[nth]}
              class={`guide-task ${stands === 'met' ? 'done' : stands === 'holds' ? 'holds' : ''}`}
            >
              <span>
                {goal[nth]} {measured ? <b>{measured}</b> : null}
                {stands && STATUS_TEXTS[stands]}
              </span>
            </li>
          );
        })}
      </ul>
      <BudgetUsed exercise={exercise} />
      {now?.refused ? (
        <p class="refused" role="alert">
          {now.refused}
        </p>
      ) : null}
    </>
  );
}

function BudgetUsed({ exercise }: { exercise: CurrentExercise }) {
  const { kind, budget } = exercise;
  if (!budget || awaitsName(exercise)) return null;
  if (kind === 'shrink') {
    const { length } = keptActions.value.filter(Boolean);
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
        <button onClick={() => (hintsShown.value = shown + 1)}>
          Hint {shown + 1} of {hints.length}
        </button>
      ) : null}
    </div>
  );
}
