/** Shows a stored draft in the open exercise, and builds a draft from the student's work on the screen. */
import { storedDraft, workIn, type ExerciseDraft } from '../answers/exercise-draft';
import { dropPendingName } from '../answers/people';
import { showExercise, type CurrentExercise } from '../state/current';
import { kindOf, KINDS } from './kinds/all';
import { awaitsName, taskOf } from './owner';
import { isOnStage, positionOf } from './stage';
import { forgetResults } from './verdict';
import { hintsShown, showWork } from './student-work';

/** For each exercise: the work in its stored draft when this tab last read or wrote that. */
export const seenWork = new WeakMap<CurrentExercise, string>();

/** Whether another tab, or a dropped submission, has changed the draft. */
export function isDraftStale(at: CurrentExercise): boolean {
  if (at.back) return false;
  const stored = storedDraft(taskOf(at));

  // If the browser's data was cleared, keep the work on the screen. A prediction is the exception: its draft is removed
  // when another tab reveals the run while the storage is full.
  if (stored === null && at.kind !== 'predict') return false;
  return workIn(stored) !== (seenWork.get(at) ?? '');
}

export function showDraft(at: CurrentExercise, draft: ExerciseDraft): void {
  // The other kinds still hold the work on an earlier exercise.
  for (const kind of Object.values(KINDS)) kind.showDraft?.(at, kind === kindOf(at) ? draft : {});
  showWork({ hintsShown: draft.hints ?? 0 });
  makeCurrent(at);
}

/** Shows an exercise without the verdict and the question about a name that belonged to the one before. */
export function makeCurrent(at: CurrentExercise): void {
  dropPendingName();
  forgetResults();
  showExercise(at);
}

/** Everything that is needed to open the exercise again as it is. */
export function currentDraft(at: CurrentExercise): ExerciseDraft {
  const position = positionOf(at);
  const work = kindOf(at).draftOf(at, position?.actions ?? []);

  return {
    until_ms: (position?.to ?? 0) / 1000,
    hints: hintsShown.value,
    ...work,
    blank: work.blank ?? !hasBegun(at),
  };
}

/** Whether starting over would lose work. */
export const hasBegun = (at: CurrentExercise): boolean =>
  !awaitsName(at) && kindOf(at).hasBegun(at, isOnStage.peek());
