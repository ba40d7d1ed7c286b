/** Opens each lesson and exercise where the student left it. */
import { batch, effect, signal } from '@preact/signals';
import type { ForWhom } from '../../engine/protocol/exercise-protocol';
import { closeAllPanels, hideFrontPanel } from '../../panels/layout/open-panels';
import { closeWorkbench } from '../../panels/layout/workbench';
import { presenting } from '../../state/places/presenting';
import { closeDialog } from '../../ui/dialogs';
import { openText } from '../../state/run/open-text';
import { importOrNotify } from '../../state/browser/parts';
import { actions, frame, type At } from '../../state/run/run';
import '../answers/autosave';
import { storedDraft } from '../answers/exercise-draft';
import { beginLesson, exercise, lesson, resetView, showLesson, step, type CurrentExercise } from './current';
import { makeCurrent, seenWork } from '../exercise/draft';
import { continueExercise } from '../exercise/open';
import { kindOf } from '../exercise/kinds/all';
import { isForCurrentStudent, taskOf } from '../exercise/owner';
import { isOnStage, resumeStage, setPosition } from '../exercise/stage';
import { isRunOf } from '../exercise/watch-progress';
import { showWork, type ExerciseWork } from '../exercise/student-work';
import { loadLesson } from '../lesson/lesson';
import { goToStep } from '../lesson/play-task';
import { doneIn } from './progress';
import { ownerOfTask } from '../answers/owner';
import { leaveTask } from '../../panels/tasks/leave-task';
import { onAnotherStudent } from '../../state/learner/student';
import { readOnly } from '../../state/read-only';

/** Makes an exercise the current one again after a reload. If the stored draft is no longer `base`, that draft wins. */
export function restoreExercise(at: CurrentExercise, done: ExerciseWork, base: string): void {
  batch(() => {
    showWork(done);
    makeCurrent(at);
  });

  seenWork.set(at, base);
  setPosition(at, storedDraft(taskOf(at)) ?? {});
}

const keyOf = ({ exercise, key = '' }: ForWhom): string => key + exercise;

const state = {
  /** Counts returns to the current lesson or exercise. Its card takes the focus on each. */
  visitCount: signal(0),
};

export const { visitCount } = readOnly(state);

function showCard(): void {
  batch(() => {
    closeDialog();
    hideFrontPanel();
    closeWorkbench();
    state.visitCount.value += 1;
  });
}

/** Opens an exercise where the student left it, or at its start. */
export async function goToExercise(of: ForWhom): Promise<void> {
  const at = exercise.peek();
  const isHere =
    at !== null &&
    !at.back &&
    keyOf(at.of) === keyOf(of) &&
    isForCurrentStudent(at) &&
    at.of.owner === ownerOfTask(at.id);
  if (!isHere) return continueExercise(of);

  showCard();
  if (isOnStage.peek() || kindOf(at).isJudgedOnOtherRuns) return;
  resetView();
  await resumeStage();
}

/** For each lesson: the step, and the position of its run when it was last on the stage. */
const savedLessons = new Map<string, { stepIndex: number; run: At }>();

onAnotherStudent(() => {
  savedLessons.clear();
  // An exercise reopens with the new student's work, but a lesson would go on from the last one's step.
  if (lesson.peek()) void leaveTask().then(() => savedLessons.clear());
});

effect(() => {
  const at = lesson.value;
  if (!at) return;
  const run = isRunOf(at.scenario)
    ? { actions: [...actions.value], to: frame.value?.now ?? 0 }
    : savedLessons.get(at.id)?.run;
  savedLessons.set(at.id, { stepIndex: step.value, run: run ?? {} });
});

/** Opens a lesson at its first open step. Only the finished steps are stored, so their tasks are done again. */
async function continueLesson(id: string): Promise<void> {
  await beginLesson(id);
  const begun = lesson.peek();
  if (begun?.id !== id) return;
  const firstOpen = begun.steps.findIndex((_, index) => !doneIn(id).includes(index));
  if (firstOpen > 0 && !presenting.peek()) await goToStep(begun, firstOpen);
}

/** Opens a lesson at the step where the student left it. A new or finished lesson opens at its start. */
export async function goToLesson(id: string): Promise<void> {
  const here = lesson.peek();
  const isHere = here?.id === id;
  const before = savedLessons.get(id);
  if (isHere && isRunOf(here.scenario)) {
    showCard();
    return;
  }
  if (!before) return continueLesson(id);
  const found = await importOrNotify(() => loadLesson(id));
  const last = (found?.steps.length ?? 0) - 1;
  if (!found || (!isHere && before.stepIndex === last && doneIn(id).includes(last))) return beginLesson(id);
  resetView();
  closeAllPanels();
  if (await openText(found.scenario, null, before.run)) return;
  batch(() => {
    showLesson(found, before.stepIndex);
    showCard();
  });
}
