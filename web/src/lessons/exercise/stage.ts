/** The current exercise's run: its scenario, and where the student is in it. */
import { computed, effect, signal } from '@preact/signals';
import type { BadInput, Stamped } from '../../engine/protocol/protocol';
import { openText } from '../../state/run/open-text';
import { actions, frame, play, playing } from '../../state/run/run';
import { objectIn } from '../../state/browser/saved-work';
import type { ExerciseDraft } from '../answers/exercise-draft';
import { exercise, holdBack, type CurrentExercise } from '../state/current';
import { isRunOf, stamped } from './watch-progress';
import { actsOnRun, kindOf } from './kinds/all';
import { awaitsName, nameFirst } from './owner';
import { scenarioOf, type Scenario } from './scenario';
import { revealed, toggleRemaining } from './student-work';

/** The text of the scenario that belongs on the stage. */
export const stage = computed(() => (exercise.value ? stageOf(exercise.value) : ''));

export const isOnStage = computed(() => exercise.value !== null && isRunOf(stage.value));

/** The core leaves the view out of the scenario that it returns, because the view does not affect the run. */
function viewOf({ of }: CurrentExercise): unknown {
  return (objectIn(of.exercise)['scenario'] as Scenario | undefined)?.['view'];
}

function stageOf(at: CurrentExercise): string {
  return JSON.stringify({
    ...scenarioOf(at),
    title: at.title,
    view: viewOf(at),
    ...kindOf(at).onStage?.(at),
  });
}

effect(() => {
  const at = exercise.value;
  // Closing an unanswered exercise keeps its run on hold.
  if (at === null) return;
  const { predict, seed } = at;
  const toDo = awaitsName(at) ? nameFirst(at) : 'Answer first, then the run continues.';
  holdBack(predict && !revealed.value ? { seed, last: predict.shownUntilMs * 1000 } : null, toDo);
});

const openings = signal(0);

/** Whether an exercise is being opened. Until then, the card and the stage may not belong together. */
export const isOpening = computed(() => openings.value > 0);

export async function whileOpening<Result>(open: () => Promise<Result>): Promise<Result> {
  openings.value = openings.peek() + 1;
  try {
    return await open();
  } finally {
    openings.value = openings.peek() - 1;
  }
}

/** Opens the run paused: at its start or, for a prediction, at the end of its visible part. */
export function openStage(): Promise<BadInput | null> {
  const at = exercise.peek();
  const toMs = at?.predict?.shownUntilMs ?? at?.startMs ?? 0;
  return openText(stage.peek(), null, { to: Math.round(toMs * 1000) });
}

interface RunPosition {
  stage: string;
  actions: Stamped[];
  to: number;
}

/** For each exercise: the time and actions of its run when it was last on the stage. */
const runPositions = new WeakMap<CurrentExercise, RunPosition>();

const positionOnStage = (): RunPosition => ({
  stage: stage.value,
  actions: [...actions.value],
  to: frame.value?.now ?? 0,
});

effect(() => {
  const at = isOnStage.value && !isOpening.value ? exercise.value : null;
  if (at) runPositions.set(at, positionOnStage());
});

/** Makes `resumeStage` open the run of the current exercise's draft. */
export function setPosition(at: CurrentExercise, draft: ExerciseDraft): void {
  const own = actsOnRun(at) ? (draft.actions ?? []) : [];
  const untilMs = kindOf(at).opensAtMs?.(at, draft) ?? Math.max(draft.until_ms ?? 0, at.startMs ?? 0);

  runPositions.set(at, { stage: stage.peek(), actions: stamped(own), to: Math.round(untilMs * 1000) });
}

const positionIn = (at: CurrentExercise | null): RunPosition | undefined =>
  at ? runPositions.get(at) : undefined;

export const positionOf = (at: CurrentExercise): RunPosition | undefined =>
  isOnStage.value ? positionOnStage() : positionIn(at);

/** Reopens the run where the student left it. */
export function resumeStage(): Promise<BadInput | null> {
  const there = positionIn(exercise.peek());
  if (there?.stage !== stage.peek()) return openStage();
  const { actions, to } = there;
  return openText(there.stage, null, { actions, to });
}

export async function playStage(): Promise<void> {
  if ((await openStage()) === null) play();
}

/** Removes an action from a shrink exercise, or puts it back. */
export async function toggleAction(nth: number): Promise<void> {
  toggleRemaining(nth);
  await (playing.peek() ? playStage() : openStage());
}
