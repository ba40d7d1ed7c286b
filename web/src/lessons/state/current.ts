/** The current lesson and its step, or the current exercise. */
import { batch, computed, signal } from '@preact/signals';
import type { ForWhom, OpenExercise } from '../../engine/protocol/exercise-protocol';
import { clearForm } from '../../panels/client/next-request';
import { openText } from '../../state/run/open-text';
import { closeAllPanels, hideFrontPanel } from '../../panels/layout/open-panels';
import { closeWorkbench } from '../../panels/layout/workbench';
import { closeSettings } from '../../state/places/settings-sheet';
import { closeDialog } from '../../ui/dialogs';
import { importOrNotify } from '../../state/browser/parts';
import { ask, frame, pause, playing, settings, notifyAboutRun, playControls } from '../../state/run/run';
import { loadLesson, type Lesson } from '../lesson/lesson';
import { startOver } from './progress';
import type { Owner } from '../../state/learner/student';
import { ScopedNotices, type notify } from '../../state/browser/notices';
import type { Frame, Hold } from '../../engine/protocol/protocol';
import { currentAssignment } from '../../site/assignment';
import { held, noteHold } from '../../state/run/limits';
import { readOnly } from '../../state/read-only';

export interface CurrentExercise extends OpenExercise {
  /** A tab that has updated from an earlier release may have no owner. */
  of: ForWhom & { owner?: Owner };
  /** Returns to the editor when an author previews an exercise. */
  back?: () => void;
}

/** A lesson and an exercise are never open together. */
type Activity = { kind: 'lesson'; lesson: Lesson } | { kind: 'exercise'; exercise: CurrentExercise };

const activity = signal<Activity | null>(null);

export const lesson = computed(() => (activity.value?.kind === 'lesson' ? activity.value.lesson : null));
export const exercise = computed(() =>
  activity.value?.kind === 'exercise' ? activity.value.exercise : null,
);

const state = {
  /** The position of the lesson's step that is shown. */
  step: signal(0),
};

export const { step } = readOnly(state);

/** Shows a lesson's card at this step. The caller puts its run on the stage. */
export function showLesson(shown: Lesson, stepIndex: number): void {
  batch(() => {
    activity.value = { kind: 'lesson', lesson: shown };
    state.step.value = stepIndex;
  });
}

/** Changes only the card, and leaves the run as it is. */
export function showStep(index: number): void {
  state.step.value = index;
}

export function leaveLesson(): void {
  if (lesson.peek()) activity.value = null;
}

/** Shows an exercise's card. The caller puts its run on the stage. */
export function showExercise(shown: CurrentExercise): void {
  activity.value = { kind: 'exercise', exercise: shown };
}

export function leaveExercise(): void {
  if (exercise.peek()) activity.value = null;
}

/** Resets the page to what the texts assume: default speeds, an empty request field and no open sheet. */
export function resetView(): void {
  hideFrontPanel();
  closeWorkbench();
  closeSettings();
  playControls.leaveToRule();
  clearForm();
}

/** Opens a lesson at its start, with its scenario on the stage. `anew` also clears its progress. */
export async function beginLesson(id: string, anew = false): Promise<void> {
  const found = await importOrNotify(() => loadLesson(id));
  if (!found) return;
  resetView();
  closeAllPanels();
  // The run waits while the student reads.
  if (await openText(found.scenario, null, { to: found.start })) return;
  batch(() => {
    // Only now: until here the old run was still playing, and could mark steps as done again.
    if (anew) startOver(id);
    showLesson(found, 0);
    closeDialog();
  });
}

/** The limit of the submission format. */
export const MAX_NAME_LENGTH = 100;

export { studentName } from '../../state/learner/student';

const exerciseNotices = new ScopedNotices();

exercise.subscribe(() => exerciseNotices.end());
currentAssignment.subscribe(() => exerciseNotices.end());

/** Shows a notice that closes with the current exercise or its assignment, since it would be wrong for any other. */
export const notifyAboutExercise = (...what: Parameters<typeof notify>): void =>
  exerciseNotices.notify(...what);

// A run stops at the end of its visible part until the student has made a prediction.

/** The task that unlocks the rest of the run. */
let unlockTask = '';

/** Stops runs opened from now on at `hold` until the student has done `toDo`. Null lifts the hold. */
export function holdBack(hold: Hold | null, toDo: string): void {
  unlockTask = toDo;
  noteHold(hold);
  void ask({ type: 'hold', hold });
}

let lastFrame: Frame | null = null;

// Explain why Play does nothing at the end of a held run.
frame.subscribe((now) => {
  const isStill = now !== null && now.now === lastFrame?.now && now.now === held.peek()?.last;
  lastFrame = now;
  if (!isStill || !playing.peek() || settings.peek()?.seed !== held.peek()?.seed) return;
  pause();
  notifyAboutRun(unlockTask);
});
